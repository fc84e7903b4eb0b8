import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { shrink } from './shrink.js';

it('keeps exactly the items that a failure needs', () =>
  fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 25 }), async (isNeeded) => {
      const items = isNeeded.map((_, i) => i);
      const needed = items.filter((i) => isNeeded[i]);
      expect(await shrink(items, async (kept) => needed.every((i) => kept.includes(i)))).toEqual(needed);
    }),
  ));

it('gives up after the limit of runs, with items that still fail', async () => {
  let runs = 0;
  const kept = await shrink([...Array(100).keys()], async (items) => ++runs > 0 && items.includes(99), 3);
  expect(runs).toBe(3);
  expect(kept).toContain(99);
});
