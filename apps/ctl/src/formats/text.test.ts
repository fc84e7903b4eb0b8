import { isUtf8 } from 'node:buffer';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyBytes, anyText } from '../../test/any-text.js';
import { forCell, forTerminal, toBytes, toText } from './text.js';

describe('bytes as text', () => {
  it('come back as they were, whatever they are', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), anyText, (bytes, text) => {
        expect([...toBytes(toText(bytes))]).toEqual([...bytes]);
        // Among characters, too.
        const mixed = Buffer.concat([bytes, Buffer.from(text), bytes]);
        expect(Buffer.compare(toBytes(toText(mixed)), mixed)).toBe(0);
      }),
    );
  });

  it('are decoded as by trying each character on its own', async () => {
    const naive = (bytes: Uint8Array): string => {
      if (bytes.length === 0) return '';
      const length = [1, 2, 3, 4].find((each) => isUtf8(bytes.subarray(0, each)));
      const first = length
        ? Buffer.from(bytes.subarray(0, length)).toString()
        : String.fromCharCode(0xdc00 + bytes[0]!);
      return first + naive(bytes.subarray(length ?? 1));
    };
    await fc.assert(fc.property(anyBytes, (bytes) => toText(bytes) === naive(bytes)));
  });

  it('are never made of a surrogate that stands for no byte', () => {
    expect([...toBytes('\udcff\ud800a\udc7f')]).toEqual([0xff, ...Buffer.from('\ufffda\ufffd')]);
  });

  it('are what UTF-8 says where they are UTF-8', async () => {
    await fc.assert(fc.property(anyText, (text) => toText(Buffer.from(text)) === text));
  });
});

describe('on a terminal', () => {
  it('stored text cannot move the cursor, change colours or answer for the user', () => {
    const hostile = '\x1b]0;title\x07\x1b[31mred\x9b2J\r\b\x7f';
    expect(forTerminal(hostile)).toBe('\\x1b]0;title\\x07\\x1b[31mred\\x9b2J\\x0d\\x08\\x7f');
    expect(forTerminal(toText(Uint8Array.of(0x9b, 0x41)))).toBe('\\x9bA');
  });

  it('lines and tabs stay, except in the cells of a table', () => {
    expect(forTerminal('a\tb\nç 😀')).toBe('a\tb\nç 😀');
    expect(forCell('a\tb\n😀')).toBe('a\\x09b\\x0a😀');
  });
});
