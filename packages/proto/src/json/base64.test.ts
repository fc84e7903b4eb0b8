import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromBase64 } from './base64.js';

it('reads both alphabets, with and without padding', () =>
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), fc.boolean(), fc.boolean(), (bytes, isUrlSafe, omitPadding) => {
      const text = bytes.toBase64({ alphabet: isUrlSafe ? 'base64url' : 'base64', omitPadding });
      expect(fromBase64(text)).toEqual(bytes);
    }),
  ));

it('reads any other text as Node does, or refuses it with an error of its own', () =>
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...'Az09+/-_=\n\r ?'), maxLength: 12 }), (text) => {
      let bytes: Uint8Array;
      try {
        bytes = fromBase64(text);
      } catch (error) {
        return void expect(String(error)).toMatch(/^Error: (a character that|not a whole number)/);
      }
      expect([...bytes]).toEqual([...Buffer.from(text, 'base64')]);
    }),
    { numRuns: 2000 },
  ));
