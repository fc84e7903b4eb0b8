import { createFolding, type Folding } from '../bytes/crc-folding.js';

/** From this length on, folding saves more time than its calls take. */
const MIN_FOLDED_BYTES = 2048;

/** Loaded by the first call, because most users of this entry point do not need it. */
let zlib: typeof import('node:zlib') | undefined;
/** Created for the first long input. */
let folding: Folding | 'unavailable' | undefined;

/**
 * The result of `crc32` of `node:zlib`, in a half to two thirds of its time for long inputs.
 * @param previous  checksum of the preceding bytes
 */
export function crc32(bytes: Uint8Array, previous = 0): number {
  zlib ??= process.getBuiltinModule('node:zlib');
  let crc = previous;
  let at = 0;
  while (bytes.length - at >= MIN_FOLDED_BYTES) {
    // The polynomial divides x^274 + x^93 + x^75 + x^19 + x^11 + 1.
    folding ??= createFolding([181, 199, 255, 263, 274]) ?? 'unavailable';
    if (folding === 'unavailable') break;
    const length = Math.min(bytes.length - at, folding.input.length);
    folding.input.set(length === bytes.length ? bytes : bytes.subarray(at, at + length));
    // A checksum is the inverted remainder.
    folding.fold(length, ~crc);
    crc = zlib.crc32(folding.output, 0xffff_ffff);
    at += length;
  }
  return at === bytes.length ? crc : zlib.crc32(at === 0 ? bytes : bytes.subarray(at), crc);
}
