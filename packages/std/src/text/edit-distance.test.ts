import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { editDistance } from './edit-distance.js';

function naive(a: string, b: string, swaps: boolean): number {
  if (a === '' || b === '') return a.length + b.length;
  const rest = (ofA: number, ofB: number): number => naive(a.slice(ofA), b.slice(ofB), swaps);
  const isSwap = swaps && a[0] === b[1] && a[1] === b[0];
  return Math.min(
    rest(1, 1) + (a[0] === b[0] ? 0 : 1),
    rest(1, 0) + 1,
    rest(0, 1) + 1,
    ...(isSwap ? [rest(2, 2) + 1] : []),
  );
}

const text = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 5 });

it('is the least number of edits, with and without swaps', () =>
  fc.assert(
    fc.property(text, text, (a, b) => {
      expect([editDistance(a, b), editDistance(a, b, { swaps: true })]).toEqual([
        naive(a, b, false),
        naive(a, b, true),
      ]);
    }),
    { examples: [['ab', 'ba']] },
  ));
