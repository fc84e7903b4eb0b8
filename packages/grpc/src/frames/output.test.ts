import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BlockPool, Output } from './output.js';

const step = fc.oneof(
  fc.record({ kind: fc.constant('write' as const), bytes: fc.oneof(fc.nat(100), fc.nat(20_000)) }),
  fc.record({ kind: fc.constant('pass' as const), bytes: fc.nat(100) }),
  fc.record({ kind: fc.constant('take' as const), bytes: fc.constant(0) }),
);

it('returns what was written, in order, with reused blocks', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const pool = new BlockPool(65_536);
      const output = new Output(pool);
      const expected: Buffer[] = [];
      const got: Buffer[] = [];
      let fill = 0;
      const take = (): void => {
        const bytes = output.bytes;
        const batch = output.take();
        got.push(...batch.chunks.map((chunk) => Buffer.from(chunk)));
        expect(batch.bytes).toBe(bytes);
        expect(batch.chunks.reduce((sum, { length }) => sum + length, 0)).toBe(bytes);
        expect(output.bytes).toBe(0);
        for (const block of batch.blocks) pool.release(block);
      };
      for (const { kind, bytes } of steps) {
        const piece = Buffer.alloc(bytes, ++fill);
        if (kind === 'take') take();
        else {
          expected.push(piece);
          if (kind === 'pass') output.appendUncopied(piece);
          else {
            // More may be reserved than used.
            const at = output.reserve(bytes + (fill % 50));
            output.block.set(piece, at);
            output.at = at + bytes;
          }
        }
      }
      take();
      expect(Buffer.concat(got).equals(Buffer.concat(expected))).toBe(true);
    }),
  ));

it('a block has the requested length, and the pool keeps a limited number', () => {
  const pool = new BlockPool(100_000);
  for (const bytes of [1, 16_384, 16_385, 32_768, 32_769, 1 << 20, (1 << 20) + 1]) {
    const block = pool.acquire(bytes);
    expect(block.length).toBeGreaterThanOrEqual(bytes);
    expect(block.length).toBeLessThan(Math.max(2 * bytes, 16_385));
  }
  const blocks = [60_000, 50_000, 20_000].map((bytes) => pool.acquire(bytes));
  for (const block of blocks) pool.release(block);
  expect(pool.acquire(65_536)).toBe(blocks[0]);
  expect(pool.acquire(65_536)).not.toBe(blocks[1]);
  expect(pool.acquire(17_000)).toBe(blocks[2]);
});
