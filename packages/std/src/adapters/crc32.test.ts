import { crc32 as zlibCrc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';

const data = Uint8Array.from({ length: 2 ** 18 }, (_, i) => Math.imul(Math.imul(i, i), 0x9e3779b1) >>> 24);

it.each([true, false])('agrees with zlib for any length, offset and initial value (WebAssembly: %s)', async (hasIt) => {
  vi.resetModules();
  const { crc32 } = await import('./crc32.js');
  if (!hasIt) vi.stubGlobal('WebAssembly', undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const nearStep = fc.tuple(fc.nat(40), fc.nat(40)).map(([steps, by]) => Math.max(0, 2048 * steps + by - 20));
  await fc.assert(
    fc.property(fc.nat(1000), fc.oneof(fc.nat(20_000), nearStep), fc.nat(0xffff_ffff), (start, length, previous) => {
      const bytes = data.subarray(start, start + length);
      expect(crc32(bytes, previous)).toBe(zlibCrc32(bytes, previous));
    }),
    { numRuns: 2000 },
  );
});
