/*
 * Protobuf's variable-length integers: seven bits in each byte, lowest first, with the high bit set in all bytes but
 * the last.
 *
 * A value has one of three forms: a `number` from 0 to 2^53 - 1, a `bigint` of 64 bits, or those 64 bits as two
 * unsigned words, which need no allocation. The writers check neither the value nor the room in their target.
 */

/** The bytes end before the varint does. */
export const VARINT_TRUNCATED = -1;
/** The varint has more than ten bytes, or its value does not fit the form that was asked for. */
export const VARINT_OVERFLOW = -2;
export const MAX_VARINT_BYTES = 10;

const WORD = 0x1_0000_0000;
/** The high word of 2^53 - 1. */
const MAX_SAFE_HIGH = 0x1f_ffff;

/** The number of bytes that {@link writeVarint} writes. */
export function varintSize(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  if (value < 0x20_0000) return 3;
  if (value < 0x1000_0000) return 4;
  return varint64Size(value >>> 0, Math.floor(value / WORD));
}

/** Writes a number from 0 to 2^53 - 1. @returns the offset behind it */
export function writeVarint(into: Uint8Array, start: number, value: number): number {
  // Shifts are much faster than divisions, but end at 32 bits.
  if (value >= WORD) return writeVarint64(into, start, value >>> 0, Math.floor(value / WORD));
  let at = start;
  let rest = value;
  for (; rest > 0x7f; rest >>>= 7) into[at++] = (rest & 0x7f) | 0x80;
  into[at] = rest;
  return at + 1;
}

/** The number of bytes that {@link writeVarint64} writes. */
export function varint64Size(low: number, high: number): number {
  const bits = high === 0 ? 32 - Math.clz32(low | 1) : 64 - Math.clz32(high);
  return Math.ceil(bits / 7);
}

/** Writes 64 bits, given as two unsigned words. @returns the offset behind them */
export function writeVarint64(into: Uint8Array, start: number, low: number, high: number): number {
  let at = start;
  let lower = low;
  for (let upper = high; upper !== 0 || lower > 0x7f; upper >>>= 7) {
    into[at++] = (lower & 0x7f) | 0x80;
    lower = ((lower >>> 7) | (upper << 25)) >>> 0;
  }
  into[at] = lower;
  return at + 1;
}

/** Converts between a `bigint` and its words, without the intermediate values that shifts allocate. */
const WORDS: DataView = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8));

/** The number of bytes that {@link writeBigVarint} writes. */
export function bigVarintSize(value: bigint): number {
  WORDS.setBigUint64(0, value, true);
  return varint64Size(WORDS.getUint32(0, true), WORDS.getUint32(4, true));
}

/** Writes the lowest 64 bits of a value, a negative one in two's complement. @returns the offset behind them */
export function writeBigVarint(into: Uint8Array, start: number, value: bigint): number {
  WORDS.setBigUint64(0, value, true);
  return writeVarint64(into, start, WORDS.getUint32(0, true), WORDS.getUint32(4, true));
}

/** The signed value of two words. */
export function int64Of(low: number, high: number): bigint {
  return high === 0 ? BigInt(low) : wordsOf(low, high).getBigInt64(0, true);
}

/** The unsigned value of two words. */
export function uint64Of(low: number, high: number): bigint {
  return high === 0 ? BigInt(low) : wordsOf(low, high).getBigUint64(0, true);
}

function wordsOf(low: number, high: number): DataView {
  WORDS.setUint32(0, low, true);
  WORDS.setUint32(4, high, true);
  return WORDS;
}

/**
 * Reads varints without allocating: what a method cannot return stays in a field until the next call.
 *
 * Both methods read from `start` on and never at or beyond `limit`, which must not exceed the length of the bytes. As
 * all protobuf decoders do, they accept varints that are longer than necessary. They report an invalid one by a
 * negative result, {@link VARINT_TRUNCATED} or {@link VARINT_OVERFLOW}.
 */
export class VarintReader {
  /** The offset behind the varint that was read last. */
  end = 0;
  /** The lower and upper 32 bits of the varint that {@link read64} has read last, unsigned. */
  low = 0;
  high = 0;

  /** @returns a value from 0 to 2^53 - 1 */
  read(bytes: Uint8Array, start: number, limit: number): number {
    // Up to four bytes stay a small integer. That covers tags, lengths, and nearly all revisions.
    let value = 0;
    for (let at = start, shift = 0; at < limit && shift < 28; shift += 7) {
      const byte = bytes[at++]!;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) {
        this.end = at;
        return value;
      }
    }
    const end = this.read64(bytes, start, limit);
    if (end < 0) return end;
    return this.high > MAX_SAFE_HIGH ? VARINT_OVERFLOW : this.high * WORD + this.low;
  }

  /** Reads any 64 bits into {@link low} and {@link high}. @returns the offset behind them */
  read64(bytes: Uint8Array, start: number, limit: number): number {
    let low = 0;
    let high = 0;
    for (let at = start, shift = 0; at < limit; shift += 7) {
      const byte = bytes[at++]!;
      const bits = byte & 0x7f;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= bits << 28;
        high = bits >>> 4;
      } else if (shift < 63 || byte <= 1) high |= bits << (shift - 32);
      else return VARINT_OVERFLOW;
      if (byte < 0x80) {
        this.low = low >>> 0;
        this.high = high >>> 0;
        this.end = at;
        return at;
      }
    }
    return VARINT_TRUNCATED;
  }
}
