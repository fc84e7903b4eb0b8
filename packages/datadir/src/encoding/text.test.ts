import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, encodeText } from './text.js';

it('any bytes survive the conversion to a name and back', () =>
  fc.assert(fc.property(fc.uint8Array(), (bytes) => void expect(encodeText(decodeText(bytes))).toEqual(bytes))));

it('UTF-8 is decoded as usual, and keeps its byte order mark', () =>
  fc.assert(
    fc.property(fc.string({ unit: 'binary' }), fc.constantFrom('', '\ufeff'), (text, mark) => {
      expect(decodeText(Buffer.from(mark + text))).toBe(mark + text);
      expect(Buffer.from(encodeText(mark + text))).toEqual(Buffer.from(mark + text));
    }),
  ));
