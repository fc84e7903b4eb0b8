import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LargeMap, LargeSet } from './large-map.js';

type Step = { readonly kind: 'set' | 'delete'; readonly key: number } | { readonly kind: 'clear' };

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    { weight: 20, arbitrary: fc.record({ kind: fc.constant('set' as const), key: fc.nat(30) }) },
    { weight: 12, arbitrary: fc.record({ kind: fc.constant('delete' as const), key: fc.nat(30) }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('clear' as const) }) },
  ),
  { maxLength: 200, size: 'max' },
);

const sorted = <T>(values: Iterable<T>): T[] => [...values].sort((a, b) => (String(a) < String(b) ? -1 : 1));

describe('LargeMap', () => {
  it('has the same entries as a Map', () =>
    fc.assert(
      fc.property(steps, fc.integer({ min: 1, max: 12 }), (list, maxSize) => {
        const map = new LargeMap<number, string>(maxSize);
        const model = new Map<number, string>();
        for (const [i, step] of list.entries()) {
          if (step.kind === 'clear') {
            map.clear();
            model.clear();
            continue;
          }
          if (step.kind === 'set') {
            map.set(step.key, `${i}`);
            model.set(step.key, `${i}`);
          } else expect(map.delete(step.key)).toBe(model.delete(step.key));
          expect(map.size).toBe(model.size);
          expect(map.get(step.key)).toBe(model.get(step.key));
          expect(map.has(step.key)).toBe(model.has(step.key));
        }
        expect(sorted(map)).toEqual(sorted(model));
        expect(sorted(map.keys())).toEqual(sorted(model.keys()));
        expect(sorted(map.values())).toEqual(sorted(model.values()));
      }),
    ));
});

describe('LargeSet', () => {
  it('has the same values as a Set', () =>
    fc.assert(
      fc.property(steps, fc.integer({ min: 1, max: 12 }), (list, maxSize) => {
        const set = new LargeSet<number>([1, 2, 3], maxSize);
        const model = new Set([1, 2, 3]);
        for (const step of list) {
          if (step.kind === 'clear') continue;
          if (step.kind === 'set') {
            set.add(step.key);
            model.add(step.key);
          } else expect(set.delete(step.key)).toBe(model.delete(step.key));
          expect(set.size).toBe(model.size);
          expect(set.has(step.key)).toBe(model.has(step.key));
        }
        expect(sorted(set)).toEqual(sorted(model));
      }),
    ));
});
