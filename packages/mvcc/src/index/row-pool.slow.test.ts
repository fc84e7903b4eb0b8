import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RowPool } from './row-pool.js';

describe('RowPool', () => {
  it('gives each leaf rows of its own, in whatever order they are taken and released', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.integer({ min: 0, max: 200 }), fc.nat()), { maxLength: 20 }), (steps) => {
        const pool = new RowPool();
        const used: Float64Array[] = [];
        for (const [taken, released] of steps) {
          for (let i = 0; i < taken; i++) used.push(pool.take());
          for (let i = 0; i < Math.min(released % 300, used.length); i++) {
            pool.release(used.splice((i * 7) % used.length, 1)[0]!);
          }
          for (const [i, rows] of used.entries()) rows.fill(i);
          for (const [i, rows] of used.entries()) expect([rows[0], rows.at(-1)]).toEqual([i, i]);
        }
      }),
    );
  });

  it('keeps one block of those that nobody uses', () => {
    const pool = new RowPool();
    const take = (): Float64Array[] => Array.from({ length: 1_000 }, () => pool.take());
    const before = take();
    for (const rows of before) pool.release(rows);
    const buffers = new Set(before.map(({ buffer }) => buffer));
    const after = new Set(take().map(({ buffer }) => buffer));
    expect(buffers.size).toBeGreaterThan(10);
    expect([...after].filter((buffer) => buffers.has(buffer))).toHaveLength(1);
  });
});
