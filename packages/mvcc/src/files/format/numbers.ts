/*
 * Numbers in the files: little-endian, or variable-length integers where there are many of them. None is above 2^53.
 */
import { VarintReader } from '@kontiki/std';
import { MvccError } from '../../errors.js';

const WORD = 2 ** 32;

export const UINT64_BYTES = 8;

/** Maximum length of a varint below 2^53. */
export const VARINT_MAX_BYTES = 8;

export function putUint32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
  bytes[at + 2] = value >>> 16;
  bytes[at + 3] = value >>> 24;
}

export function uint32At(bytes: Uint8Array, at: number): number {
  return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
}

export function putUint64(bytes: Uint8Array, at: number, value: number): void {
  // The remainder of 2^32, like `%` but much faster.
  putUint32(bytes, at, value >>> 0);
  putUint32(bytes, at + 4, Math.floor(value / WORD));
}

export function uint64At(bytes: Uint8Array, at: number): number {
  return uint32At(bytes, at + 4) * WORD + uint32At(bytes, at);
}

const varint = new VarintReader();

/** Reads consecutive varints. */
export class VarintCursor {
  readonly #bytes: Uint8Array;
  at: number;

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes;
    this.at = at;
  }

  /** Throws `CORRUPT`. */
  next(): number {
    const value = varint.read(this.#bytes, this.at, this.#bytes.length);
    if (value < 0) throw new MvccError('CORRUPT', 'a stored number is cut off or too large');
    this.at = varint.end;
    return value;
  }
}
