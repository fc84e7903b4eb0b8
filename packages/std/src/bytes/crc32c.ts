import { createFolding, type Folding } from './crc-folding.js';

/** The Castagnoli polynomial 0x1edc6f41, bit-reversed. */
const POLYNOMIAL = 0x82f63b78;

/**
 * 16 tables of 256 entries: entry `256 * s + b` is the contribution of byte `b` to the remainder after `s` more zero bytes.
 * This allows 16 independent look-ups for 16 input bytes.
 */
const TABLES: Int32Array = makeTables();

/** From this length on, folding or reading words saves more time than creating a view takes. */
const MIN_LONG_BYTES = 512;

/** Created for the first long input, so that a program without one never compiles it. */
let folding: Folding | 'unavailable' | undefined;

function makeTables(): Int32Array {
  const tables = new Int32Array(16 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let remainder = byte;
    for (let bit = 0; bit < 8; bit++) remainder = remainder & 1 ? (remainder >>> 1) ^ POLYNOMIAL : remainder >>> 1;
    tables[byte] = remainder;
  }
  for (let at = 256; at < tables.length; at++) {
    const before = tables[at - 256]!;
    tables[at] = (before >>> 8) ^ tables[before & 0xff]!;
  }
  return tables;
}

/**
 * CRC-32C (Castagnoli), as used by iSCSI and etcd's files. Long inputs use WebAssembly SIMD where it is available.
 *
 * @param previous checksum of the preceding bytes: `crc32c(b, crc32c(a))` is the checksum of `a` followed by `b`. That of an
 *   empty string is 0.
 * @param start with `end`, the part of `bytes` to use; default: all
 * @returns 0 ≤ checksum < 2^32
 * @see RFC 3720 appendix B.4 for check values
 */
export function crc32c(bytes: Uint8Array, previous = 0, start = 0, end: number = bytes.length): number {
  const table = TABLES;
  const whole = end - 15;
  let crc = ~previous;
  let i = start;
  if (end - start >= MIN_LONG_BYTES && start >= 0 && end <= bytes.length) {
    i = end - ((end - start) % 16);
    crc = updateLong(crc, bytes.buffer, bytes.byteOffset + start, bytes.byteOffset + i);
  }
  for (; i < whole; i += 16) {
    crc =
      table[0xf00 | ((crc ^ bytes[i]!) & 0xff)]! ^
      table[0xe00 | (((crc >>> 8) ^ bytes[i + 1]!) & 0xff)]! ^
      table[0xd00 | (((crc >>> 16) ^ bytes[i + 2]!) & 0xff)]! ^
      table[0xc00 | ((crc >>> 24) ^ bytes[i + 3]!)]! ^
      table[0xb00 | bytes[i + 4]!]! ^
      table[0xa00 | bytes[i + 5]!]! ^
      table[0x900 | bytes[i + 6]!]! ^
      table[0x800 | bytes[i + 7]!]! ^
      table[0x700 | bytes[i + 8]!]! ^
      table[0x600 | bytes[i + 9]!]! ^
      table[0x500 | bytes[i + 10]!]! ^
      table[0x400 | bytes[i + 11]!]! ^
      table[0x300 | bytes[i + 12]!]! ^
      table[0x200 | bytes[i + 13]!]! ^
      table[0x100 | bytes[i + 14]!]! ^
      table[bytes[i + 15]!]!;
  }
  for (; i < end; i++) crc = table[(crc ^ bytes[i]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** The distance from `start` to `end` must be a multiple of 16. */
function updateLong(remainder: number, buffer: ArrayBufferLike, start: number, end: number): number {
  folding ??= createFolding([65, 155, 170, 195, 209]) ?? 'unavailable';
  let crc = remainder;
  let at = start;
  while (folding !== 'unavailable' && end - at >= MIN_LONG_BYTES) {
    const length = Math.min(end - at, folding.input.length);
    folding.input.set(new Uint8Array(buffer, at, length));
    folding.fold(length, crc);
    crc = updateByWords(0, folding.output);
    at += length;
  }
  return at === end ? crc : updateByWords(crc, new DataView(buffer, at, end - at));
}

/** @param view its length must be a multiple of 16 */
function updateByWords(remainder: number, view: DataView): number {
  const table = TABLES;
  const length = view.byteLength;
  let crc = remainder | 0;
  for (let i = 0; i < length; i += 16) {
    const a = view.getInt32(i, true) ^ crc;
    const b = view.getInt32(i + 4, true);
    const c = view.getInt32(i + 8, true);
    const d = view.getInt32(i + 12, true);
    // Only `a` depends on the previous iteration, so it comes last.
    crc =
      table[d >>> 24]! ^
      table[0x100 + ((d >>> 16) & 0xff)]! ^
      table[0x200 + ((d >>> 8) & 0xff)]! ^
      table[0x300 + (d & 0xff)]! ^
      table[0x400 + (c >>> 24)]! ^
      table[0x500 + ((c >>> 16) & 0xff)]! ^
      table[0x600 + ((c >>> 8) & 0xff)]! ^
      table[0x700 + (c & 0xff)]! ^
      table[0x800 + (b >>> 24)]! ^
      table[0x900 + ((b >>> 16) & 0xff)]! ^
      table[0xa00 + ((b >>> 8) & 0xff)]! ^
      table[0xb00 + (b & 0xff)]! ^
      table[0xc00 + (a >>> 24)]! ^
      table[0xd00 + ((a >>> 16) & 0xff)]! ^
      table[0xe00 + ((a >>> 8) & 0xff)]! ^
      table[0xf00 + (a & 0xff)]!;
  }
  return crc;
}
