import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { OrdinalList } from './ordinal-list.js';

const first = fc.oneof(fc.integer({ min: 1, max: 20 }), fc.constant(2 ** 40));

it('has the same elements as an array', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(first, fc.nat(6))), fc.nat(40), fc.nat(40), (runs, from, to) => {
      const twin = runs.flatMap(([start, count]) => Array.from({ length: count }, (_, i) => start + i));
      const list = new OrdinalList();
      for (const ordinal of twin) list.push(ordinal);
      const copied = [7];
      list.copyTo(copied, from, to);
      expect([list.length, copied]).toEqual([twin.length, [7, ...twin.slice(from, to)]]);
    }),
    { numRuns: 1_000 },
  ));
