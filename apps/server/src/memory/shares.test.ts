import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type MemoryShares, maxSnapshotsOf, sharesOf } from './shares.js';

const MIB = 2 ** 20;
const budgets = fc.oneof(fc.integer({ min: 128 * MIB, max: 4096 * MIB }), fc.integer({ min: 128 * MIB, max: 2 ** 40 }));
const NAMES = Object.keys(sharesOf()) as (keyof MemoryShares)[];

describe('the shares of a budget', () => {
  it('do not shrink when it grows, and are largest without one', async () => {
    await fc.assert(
      fc.property(budgets, budgets, (a, b) => {
        const [small, large] = [sharesOf(Math.min(a, b)), sharesOf(Math.max(a, b))];
        for (const name of NAMES) {
          expect(small[name], name).toBeLessThanOrEqual(large[name]);
          expect(large[name], name).toBeLessThanOrEqual(sharesOf()[name]);
        }
      }),
    );
  });

  it('fit into it together', () => {
    for (let budget = 128 * MIB; budget < 2 ** 36; budget = Math.ceil(budget * 1.01)) {
      const shares = sharesOf(budget);
      expect(NAMES.reduce((sum, name) => sum + shares[name], 0)).toBeLessThanOrEqual(budget);
    }
  });

  it('are positive whole numbers, also for a tiny container and without a budget', () => {
    for (const budget of [MIB, 64 * MIB, 1e9 + 1, undefined]) {
      for (const bytes of Object.values(sharesOf(budget))) expect(Number.isSafeInteger(bytes) && bytes > 0).toBe(true);
    }
  });
});

it('fewer snapshots run at a time if values can be long', () => {
  expect([1.5, 4, 8].map((mebibytes) => maxSnapshotsOf(256 * MIB, mebibytes * MIB))).toEqual([2, 1, 0.5]);
});
