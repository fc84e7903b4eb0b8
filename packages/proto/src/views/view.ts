/*
 * A view finds the fields of a common form of a message in its bytes, without creating objects. It is reused: each
 * `read` overwrites its fields, which have no meaning after one that returned false.
 *
 * All views accept the same numbers: lengths and counts from 0 to 2^53 - 1 and ids of 64 bits, in any valid varint.
 * What a view accepts, the generated code decodes to the same values. What it rejects may still be valid, and is left
 * to the generated code.
 */
import { VarintReader } from '@kontiki/std';

export const varint: VarintReader = new VarintReader();

/**
 * Reads the length of a value at `at`. Its content begins at `varint.end`.
 * @returns the end of the content; -1 if there is no length, or the content extends beyond `end`
 */
export function contentEnd(data: Uint8Array, at: number, end: number): number {
  const length = varint.read(data, at, end);
  return length < 0 || length > end - varint.end ? -1 : varint.end + length;
}
