/*
 * Many numbers and a string as bytes, in a form that is fast to decode:
 *
 *   number of numbers, 8 bytes | numbers, 8 each | characters, 1 each          64-bit floats in the byte order of the machine
 */
import { putLatin1 } from '@kontiki/std';
import { MvccError } from './errors.js';

const NUMBER_BYTES = 8;

/** @param text  latin1 */
export function encodeColumns(numbers: ArrayLike<number>, text: string): Uint8Array {
  const columns = createColumns(numbers.length, text.length);
  columns.numbers.set(numbers);
  putLatin1(columns.bytes, columns.textAt, text);
  return columns.bytes;
}

/** @returns the bytes for so many numbers and characters, which the caller fills in */
export function createColumns(count: number, characters: number): Columns & { readonly bytes: Uint8Array } {
  const textAt = (1 + count) * NUMBER_BYTES;
  const bytes = new Uint8Array(textAt + characters);
  new Float64Array(bytes.buffer, 0, 1)[0] = count;
  return { bytes, numbers: new Float64Array(bytes.buffer, NUMBER_BYTES, count), textAt };
}

export interface Columns {
  /** Valid as long as the bytes. */
  readonly numbers: Float64Array;
  /** Offset of the text in the bytes. */
  readonly textAt: number;
}

/** Throws `CORRUPT` if a machine with another byte order wrote them. */
export function decodeColumns(bytes: Uint8Array): Columns {
  const [count = -1] = numbersAt(bytes, 0, 1);
  const textAt = (1 + count) * NUMBER_BYTES;
  if (!Number.isInteger(count) || count < 0 || textAt > bytes.length) {
    throw new MvccError('CORRUPT', 'numbers are not in the byte order of this machine');
  }
  return { numbers: numbersAt(bytes, NUMBER_BYTES, count), textAt };
}

/** A view of the bytes if they are aligned, otherwise a copy. */
function numbersAt(bytes: Uint8Array, at: number, count: number): Float64Array {
  const start = bytes.byteOffset + at;
  return start % NUMBER_BYTES === 0
    ? new Float64Array(bytes.buffer, start, count)
    : new Float64Array(bytes.slice(at, at + count * NUMBER_BYTES).buffer);
}
