import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import loadWabt from 'wabt';
import { createFolding, MODULE_BASE64 } from './crc-folding.js';
import type { crc32c } from './crc32c.js';

const real = Reflect.get(globalThis, 'WebAssembly') as { readonly Module: unknown; readonly Instance: unknown };
const data = Uint8Array.from({ length: 2 ** 21 }, (_, i) => Math.imul(Math.imul(i, i), 0x9e3779b1) >>> 24);

afterEach(() => void vi.unstubAllGlobals());

/** A new copy of the function, which has not tried WebAssembly yet. */
async function load(): Promise<typeof crc32c> {
  vi.resetModules();
  return (await import('./crc32c.js')).crc32c;
}

async function loadBoth(): Promise<Record<'byTables' | 'byFolding', typeof crc32c>> {
  const [byTables, byFolding] = [await load(), await load()];
  vi.stubGlobal('WebAssembly', undefined);
  byTables(data);
  vi.unstubAllGlobals();
  byFolding(data);
  return { byTables, byFolding };
}

it('embeds the module that its source assembles to', async () => {
  const source = readFileSync(new URL('crc-folding.wat', import.meta.url), 'utf8');
  const { buffer } = (await loadWabt()).parseWat('crc-folding.wat', source).toBinary({});
  expect(MODULE_BASE64).toBe(Buffer.from(buffer).toString('base64'));
  expect(createFolding([65, 155, 170, 195, 209])).toBeDefined();
});

it('agrees with the tables for any length, offset and initial value', async () => {
  const { byTables, byFolding } = await loadBoth();
  const nearPowerOfTwo = fc.tuple(fc.integer({ min: 9, max: 17 }), fc.nat(40)).map(([bits, by]) => 2 ** bits + by - 20);
  const lengths = fc.oneof(fc.nat(10_000), fc.nat(200_000), nearPowerOfTwo);
  await fc.assert(
    fc.property(fc.nat(2 ** 20), fc.nat(40), lengths, fc.nat(0xffff_ffff), (offset, start, length, previous) => {
      const [bytes, end] = [data.subarray(offset), start + length];
      expect(byFolding(bytes, previous, start, end)).toBe(byTables(bytes, previous, start, end));
    }),
    { numRuns: 3000 },
  );
});

it.each(['Module', 'Instance'])('tries WebAssembly.%s only for long input, and only once', async (step) => {
  const expected = (await load())(data);
  const checksum = await load();
  let attempts = 0;
  class Unavailable {
    constructor() {
      attempts++;
      throw new RangeError('unavailable');
    }
  }
  vi.stubGlobal('WebAssembly', { Module: real.Module, Instance: real.Instance, [step]: Unavailable });
  checksum(data, 0, 0, 100);
  expect(attempts).toBe(0);
  expect([checksum(data), checksum(data)]).toEqual([expected, expected]);
  expect(attempts).toBe(1);
});
