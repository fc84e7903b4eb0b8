import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { AssertionError } from '../checks/assert.js';
import {
  checkBytes,
  compare,
  concat,
  copy,
  EMPTY,
  equals,
  fromLatin1,
  prefixEnd,
  printable,
  putLatin1,
  toLatin1,
} from './bytes.js';

/** Few values, including the limits of signed and unsigned bytes, so that prefixes and equal values are frequent. */
const bytes = fc
  .array(fc.constantFrom(0, 1, 0x7f, 0x80, 0xfe, 0xff), { maxLength: 6 })
  .map((all) => Uint8Array.from(all));
const anyBytes = fc.uint8Array({ maxLength: 300 });

afterEach(() => vi.unstubAllGlobals());

describe('checkBytes', () => {
  it('accepts arrays of any realm', () => {
    const foreign: unknown = runInNewContext('new Uint8Array(2)');
    expect(foreign).not.toBeInstanceOf(Uint8Array);
    for (const value of [EMPTY, Buffer.from('a'), foreign]) expect(() => checkBytes(value, 'it')).not.toThrow();
  });

  it.each([
    ['text', 'it must be a Uint8Array, not string: convert text with Buffer.from(text)'],
    [undefined, 'it must be a Uint8Array, not undefined'],
    [null, 'it must be a Uint8Array, not null'],
    [[1, 2], 'it must be a Uint8Array, not Array'],
    [new ArrayBuffer(2), 'it must be a Uint8Array, not ArrayBuffer'],
  ])('rejects %s', (value, message) => {
    expect(() => checkBytes(value, 'it')).toThrow(new AssertionError(message));
  });
});

describe('compare', () => {
  it('has the same order as Buffer.compare and latin1 strings', async () => {
    await fc.assert(
      fc.property(bytes, bytes, (a, b) => {
        expect(compare(a, b)).toBe(Buffer.compare(a, b));
        const [x, y] = [toLatin1(a), toLatin1(b)];
        expect(compare(a, b)).toBe(x < y ? -1 : x > y ? 1 : 0);
        expect(equals(a, b)).toBe(Buffer.compare(a, b) === 0);
      }),
      { numRuns: 1000 },
    );
  });

  it('sorts a prefix before longer values', () => {
    expect(compare(EMPTY, Uint8Array.of(0))).toBe(-1);
    expect(compare(Uint8Array.of(1, 0), Uint8Array.of(1))).toBe(1);
    expect(equals(Uint8Array.of(1, 2), Uint8Array.of(1, 2))).toBe(true);
    expect(equals(EMPTY, Uint8Array.of(0))).toBe(false);
  });
});

describe('copy and concat', () => {
  it('return new arrays', async () => {
    await fc.assert(
      fc.property(fc.array(anyBytes, { maxLength: 5 }), (parts) => {
        const whole = concat(parts);
        expect(Buffer.from(whole)).toEqual(Buffer.concat(parts));
        const own = copy(whole);
        whole.fill(7);
        expect(Buffer.from(own)).toEqual(Buffer.concat(parts));
      }),
    );
  });

  it('do not keep the buffer of a view in memory', () => {
    const big = new Uint8Array(1000);
    expect(copy(big.subarray(5, 8)).buffer.byteLength).toBe(3);
    expect(copy(Buffer.from('abc')).buffer.byteLength).toBe(3);
    expect(concat([big.subarray(5, 8)]).buffer.byteLength).toBe(3);
  });
});

describe('prefixEnd', () => {
  it('is the end of the range of all keys with the prefix', async () => {
    await fc.assert(
      fc.property(bytes, bytes, (prefix, other) => {
        const end = prefixEnd(prefix);
        const begins = equals(other.subarray(0, prefix.length), prefix);
        expect(compare(other, prefix) >= 0 && (end === undefined || compare(other, end) < 0)).toBe(begins);
      }),
      { numRuns: 2000 },
    );
  });

  it('removes bytes that cannot be incremented, and does not modify its argument', () => {
    const prefix = Uint8Array.of(1, 0xff, 0xff);
    expect(prefixEnd(prefix)).toEqual(Uint8Array.of(2));
    const buffer = Buffer.from('a');
    expect(prefixEnd(buffer)).toEqual(new Uint8Array(Buffer.from('b')));
    expect(buffer.toString()).toBe('a');
    expect(prefix).toEqual(Uint8Array.of(1, 0xff, 0xff));
    expect(prefixEnd(Uint8Array.of(0xff))).toBeUndefined();
    expect(prefixEnd(EMPTY)).toBeUndefined();
  });
});

describe.each([
  ['with Buffer', (): void => {}],
  ['without', (): void => void vi.stubGlobal('Buffer', undefined)],
])('latin1 %s', (_, prepare) => {
  it('converts to text and back, with one character per byte', async () => {
    prepare();
    const all = Uint8Array.from({ length: 256 }, (_, i) => i);
    expect([...toLatin1(all)].map((character) => character.charCodeAt(0))).toEqual([...all]);
    await fc.assert(
      fc.property(anyBytes, fc.nat(10), (whole, from) => {
        const part = whole.subarray(from);
        const text = toLatin1(part);
        expect(text).toHaveLength(part.length);
        expect([...fromLatin1(text)]).toEqual([...part]);
        const into = new Uint8Array(part.length + 2);
        expect(putLatin1(into, 1, text)).toBe(part.length + 1);
        expect([...into]).toEqual([0, ...part, 0]);
      }),
    );
  });

  it('drops the high byte of characters outside latin1', () => {
    prepare();
    expect([...fromLatin1('\u0141')]).toEqual([0x41]);
  });
});

describe('printable', () => {
  it('returns printable characters unchanged and others as numbers', () => {
    expect(printable(Uint8Array.of(0x61, 0x20, 0x7e, 0x7f, 0, 0x0a, 0xff))).toBe('a ~\\x7f\\x00\\x0a\\xff');
    expect(printable(EMPTY)).toBe('');
  });
});
