import { MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BackgroundWriter } from './background-writer.js';

const MIB = 2 ** 20;

async function setUp() {
  const fileSystem = new MemoryFileSystem();
  const writer = new BackgroundWriter(await fileSystem.open('/file', 'create'), true);
  return { fileSystem, writer };
}

it('writes all bytes in order', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(12), fc.boolean()), { maxLength: 8 }), async (steps) => {
      const { fileSystem, writer } = await setUp();
      const parts = steps.map(([size], i) => Buffer.alloc(size * 100_000, i + 1));
      for (const [i, [, flushes]] of steps.entries()) {
        const part = parts[i]!;
        const bytes = i % 3 === 2 ? part : writer.allocate(part.length);
        bytes.set(part);
        await writer.add(bytes);
        if (flushes) await writer.flush();
      }
      await writer.flush();
      expect(Buffer.compare(fileSystem.contents('/file'), Buffer.concat(parts))).toBe(0);
    }),
    { numRuns: 30 },
  ));

it('does not wait for the latest batch, and reports its failure at the next one', async () => {
  const { fileSystem, writer } = await setUp();
  fileSystem.capacityBytes = MIB / 2;
  await writer.add(new Uint8Array(MIB));
  await expect(writer.add(new Uint8Array(MIB))).rejects.toThrow(/ENOSPC/);
  await expect(writer.flush()).rejects.toThrow(/ENOSPC/);
  await writer.close();
});

it('allocates the same memory again and again, but none that is being written', async () => {
  const written: number[][] = [];
  const write = async (batch: readonly Uint8Array[]): Promise<void> => {
    await new Promise(setImmediate);
    written.push(batch.map(([first]) => first!));
  };
  const writer = new BackgroundWriter({ write } as never, false);
  const buffers = new Set<ArrayBufferLike>();
  for (let i = 0; i < 40; i++) {
    const bytes = writer.allocate(MIB / 2).fill(i);
    buffers.add(bytes.buffer);
    await writer.add(bytes);
  }
  await writer.flush();
  expect(written.flat()).toEqual(Array.from({ length: 40 }, (_, i) => i));
  expect(buffers.size).toBeLessThanOrEqual(4);
});
