import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';

/** As loaded in a browser. */
async function withoutBuffer() {
  vi.stubGlobal('Buffer', undefined);
  vi.resetModules();
  try {
    return await import('./base64.js');
  } finally {
    vi.unstubAllGlobals();
    vi.resetModules();
  }
}

it('is the same in Node and in browsers', async () => {
  const inBrowser = await withoutBuffer();
  const inNode = await import('./base64.js');
  expect(inBrowser).not.toBe(inNode);
  const outcome = (read: () => Uint8Array) => {
    try {
      return [...read()];
    } catch (error) {
      return String(error);
    }
  };
  const text = fc.string({ unit: fc.constantFrom(...'Az09+/-_=\n\r ?'), maxLength: 12 });
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), text, (bytes, any) => {
      const encoded = inNode.toBase64(bytes);
      expect(inBrowser.toBase64(bytes)).toBe(encoded);
      for (const each of [encoded, encoded.replaceAll('+', '-').replaceAll('/', '_'), any]) {
        expect(outcome(() => inNode.fromBase64(each))).toEqual(outcome(() => inBrowser.fromBase64(each)));
      }
      expect(inNode.fromBase64(encoded)).toEqual(bytes);
    }),
    { numRuns: 2000 },
  );
});
