/*
 * Fields with one-byte tags, written directly into a send buffer. As usual in protobuf, the number 0 is omitted.
 */
import { varint64Size, varintSize, writeVarint, writeVarint64 } from '@kontiki/std';

/** The encoded length of a field with a non-negative number. */
export function numberFieldBytes(value: number): number {
  return value === 0 ? 0 : 1 + varintSize(value);
}

/** @returns the end of the field */
export function putNumberField(into: Uint8Array, start: number, tag: number, value: number): number {
  return value === 0 ? start : putFieldHead(into, start, tag, value);
}

/** The encoded length of a field with an id, an int64 given as two words. */
export function idFieldBytes(high: number, low: number): number {
  return high === 0 && low === 0 ? 0 : 1 + varint64Size(low, high);
}

/** @returns the end of the field */
export function putIdField(into: Uint8Array, start: number, tag: number, high: number, low: number): number {
  if (high === 0 && low === 0) return start;
  into[start] = tag;
  return writeVarint64(into, start + 1, low, high);
}

/** Writes a tag and a number or length, also 0. @returns their end */
export function putFieldHead(into: Uint8Array, start: number, tag: number, value: number): number {
  into[start] = tag;
  return writeVarint(into, start + 1, value);
}

/** The encoded length of a field with `length` bytes, which may be 0. */
export function bytesFieldBytes(length: number): number {
  return 1 + varintSize(length) + length;
}

/** Writes bytes or an encoded message, also empty ones. @returns the end of the field */
export function putBytesField(into: Uint8Array, start: number, tag: number, bytes: Uint8Array): number {
  const at = putFieldHead(into, start, tag, bytes.length);
  into.set(bytes, at);
  return at + bytes.length;
}

/** The bytes of {@link putFieldHead}. */
export function fieldHead(tag: number, value: number): Uint8Array {
  const head = new Uint8Array(11);
  return head.subarray(0, putFieldHead(head, 0, tag, value));
}

const MIN_SHARED_BYTES = 32 * 1024;

/** Whether many responses should refer to these bytes instead of copying them: they are long, and keep little else in memory. */
export function isWorthSharing(bytes: Uint8Array): boolean {
  return bytes.length >= MIN_SHARED_BYTES && 4 * bytes.length >= bytes.buffer.byteLength;
}
