import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyText } from '../../../test/any-text.js';
import { toText } from '../text.js';
import { parseInt64, parseUint64 } from './integer.js';
import { omitEmpty, writeGoJson } from './json.js';
import { quote, unquote } from './quote.js';

describe('quoted text', () => {
  it('is what Go writes', () => {
    expect(quote('a"\\\n\x07\x7f\u00a0é€😀\u{e000}')).toBe('"a\\"\\\\\\n\\a\\x7f\\u00a0é€😀\\ue000"');
    expect(quote(toText(Uint8Array.of(0xff, 0x61)))).toBe('"\\xffa"');
  });

  it('is read back as it was, with whatever follows it', async () => {
    await fc.assert(
      fc.property(anyText, fc.string(), (value, rest) => {
        expect(unquote(quote(value) + rest)).toEqual({ value, rest });
      }),
    );
  });
});

describe('numbers', () => {
  it('of 64 bits are read in every base, and others are refused', async () => {
    await fc.assert(
      fc.property(fc.bigInt({ min: -(2n ** 70n), max: 2n ** 70n }), (value) => {
        const fits = value >= -(2n ** 63n) && value < 2n ** 63n;
        for (const base of [10, 16] as const) {
          expect('value' in parseInt64(value.toString(base), base)).toBe(fits);
          if (fits) expect(parseInt64(value.toString(base), base)).toEqual({ value });
        }
        expect('value' in parseUint64(value.toString())).toBe(value >= 0n && value < 2n ** 64n);
      }),
    );
  });
});

describe('JSON', () => {
  it('keeps all digits, leaves out what is empty, and is safe in HTML', () => {
    const value = { id: 2n ** 63n, none: null, ...omitEmpty({ zero: 0, text: '', list: [], kept: '<&>' }) };
    const pieces: string[] = [];
    writeGoJson(value, (piece) => pieces.push(piece));
    expect(pieces.join('')).toBe('{"id":9223372036854775808,"none":null,"kept":"\\u003c\\u0026\\u003e"}');
  });
});
