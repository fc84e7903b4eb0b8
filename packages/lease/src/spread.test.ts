import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { spread } from './spread.js';

function spreadOf(deadlines: readonly number[], perSecond: number) {
  const moved = Float64Array.from(deadlines);
  spread(moved, perSecond);
  return [...moved];
}

describe('spread', () => {
  it('does not change deadlines that are far enough apart', () => {
    expect(spreadOf([], 1)).toEqual([]);
    expect(spreadOf([5, 5, 1005, 2006], 2)).toEqual([5, 5, 1005, 2006]);
  });

  it('moves excess deadlines to the next seconds', () => {
    expect(spreadOf([0, 0, 0, 0, 0], 2)).toEqual([0, 0, 1000, 1000, 2000]);
    expect(spreadOf([0, 400, 500, 900], 2)).toEqual([0, 400, 1000, 1400]);
  });

  it('keeps the limit per second, and postpones as little as possible', async () => {
    const deadlines = fc.array(fc.nat(5000), { maxLength: 60 }).map((all) => all.sort((a, b) => a - b));
    await fc.assert(
      fc.property(deadlines, fc.integer({ min: 1, max: 7 }), (before, perSecond) => {
        const after = spreadOf(before, perSecond);
        expect(after).toHaveLength(before.length);
        for (const [i, at] of after.entries()) {
          expect(at).toBeGreaterThanOrEqual(Math.max(before[i]!, after[i - 1] ?? 0));
          expect(after.filter((other) => other > at - 1000 && other <= at).length).toBeLessThanOrEqual(perSecond);
          const crowdBefore = after.slice(0, i).filter((other) => other > at - 1 - 1000).length;
          if (at > before[i]!) expect(crowdBefore).toBeGreaterThanOrEqual(perSecond);
        }
      }),
      { numRuns: 500 },
    );
  });
});
