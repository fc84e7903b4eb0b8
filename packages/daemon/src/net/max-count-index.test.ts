import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MaxCountIndex } from './max-count-index.js';

it('returns a key with the highest count, as a plain map of counts does', async () => {
  const step = fc.record({ key: fc.constantFrom('a', 'b', 'c', 'd'), increments: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const index = new MaxCountIndex();
      const counts = new Map<string, number>();
      for (const { key, increments } of steps) {
        const count = counts.get(key) ?? 0;
        if (increments) index.increment(key);
        else if (count > 0) index.decrement(key);
        counts.set(key, Math.max(0, count + (increments ? 1 : -1)));
        const highest = Math.max(...counts.values());
        if (highest === 0) expect(index.largest).toBeUndefined();
        else expect(counts.get(index.largest!)).toBe(highest);
      }
    }),
  );
});
