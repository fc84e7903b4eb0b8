import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  bigVarintSize,
  int64Of,
  uint64Of,
  VARINT_OVERFLOW,
  VARINT_TRUNCATED,
  VarintReader,
  varint64Size,
  varintSize,
  writeBigVarint,
  writeVarint,
  writeVarint64,
} from './varint.js';

const MAX_SAFE = BigInt(Number.MAX_SAFE_INTEGER);
const UNTOUCHED = 0xee;

function naiveEncode(value: bigint): number[] {
  return value < 128n ? [Number(value)] : [Number(value % 128n) + 128, ...naiveEncode(value / 128n)];
}

/** @returns the value and the length of the varint at the start, or the code of the failure */
function naiveDecode(bytes: readonly number[]): { value: bigint; length: number } | number {
  const length = bytes.slice(0, 10).findIndex((byte) => byte < 128) + 1;
  if (length === 0) return bytes.length < 10 ? VARINT_TRUNCATED : VARINT_OVERFLOW;
  const value = bytes.slice(0, length).reduceRight((sum, byte) => sum * 128n + BigInt(byte % 128), 0n);
  return value < 2n ** 64n ? { value, length } : VARINT_OVERFLOW;
}

/** Both sides of every power of two. */
const EDGES = Array.from({ length: 64 }, (_, bits) => [2n ** BigInt(bits), 2n ** BigInt(bits + 1) - 1n]).flat();
const uint64 = fc.nat({ max: 64 }).chain((bits) => fc.bigInt({ min: 0n, max: 2n ** BigInt(bits) - 1n }));

it('writes every form of a value as the naive encoder does, and nothing around it', async () => {
  const property = fc.property(uint64, (value) => {
    const expected = naiveEncode(value);
    const check = (size: number, write: (into: Uint8Array) => number): void => {
      const into = new Uint8Array(expected.length + 2).fill(UNTOUCHED);
      expect([size, write(into)]).toEqual([expected.length, 1 + expected.length]);
      expect([...into]).toEqual([UNTOUCHED, ...expected, UNTOUCHED]);
    };
    const [low, high] = [Number(value % 2n ** 32n), Number(value / 2n ** 32n)];
    check(varint64Size(low, high), (into) => writeVarint64(into, 1, low, high));
    for (const big of [value, BigInt.asIntN(64, value)]) {
      check(bigVarintSize(big), (into) => writeBigVarint(into, 1, big));
    }
    if (value <= MAX_SAFE) check(varintSize(Number(value)), (into) => writeVarint(into, 1, Number(value)));
  });
  await fc.assert(property, { examples: [0n, ...EDGES].map((value) => [value]), numRuns: 500 });
});

it('reads any bytes as the naive decoder does, and none beyond the limit', async () => {
  const reader = new VarintReader();
  const continued = fc.array(fc.oneof(fc.constant(0x80), fc.integer({ min: 0x80, max: 0xff })), {
    maxLength: 11,
    size: 'max',
  });
  const last = fc.array(fc.oneof(fc.nat({ max: 2 }), fc.nat({ max: 0xff })), { maxLength: 2 });
  const anyBytes = fc.tuple(continued, last).map((parts) => parts.flat());
  const property = fc.property(fc.oneof(uint64.map(naiveEncode), anyBytes), (bytes) => {
    // The byte behind the limit would end a truncated varint.
    const input = [Uint8Array.of(0x80, ...bytes, 0), 1, 1 + bytes.length] as const;
    const expected = naiveDecode(bytes);
    if (typeof expected === 'number') {
      expect([reader.read(...input), reader.read64(...input)]).toEqual([expected, expected]);
      return;
    }
    const { value, length } = expected;
    expect(reader.read(...input)).toBe(value <= MAX_SAFE ? Number(value) : VARINT_OVERFLOW);
    if (value <= MAX_SAFE) expect(reader.end).toBe(1 + length);
    expect([reader.read64(...input), reader.end]).toEqual([1 + length, 1 + length]);
    expect([reader.low, reader.high]).toEqual([Number(value % 2n ** 32n), Number(value / 2n ** 32n)]);
    expect(uint64Of(reader.low, reader.high)).toBe(value);
    expect(int64Of(reader.low, reader.high)).toBe(BigInt.asIntN(64, value));
  });
  await fc.assert(property, { examples: EDGES.map((value) => [naiveEncode(value)]), numRuns: 1000 });
});
