/**
 * Byte strings in two forms: `Uint8Array` for I/O; *latin1 strings* for storing and comparing many of them in memory. These
 * have one UTF-16 unit per byte (V8 stores one byte each) and the same order as the bytes.
 */

import { AssertionError } from '../checks/assert.js';
import { isBytes } from '../checks/value-types.js';

/** An empty array, shared. */
export const EMPTY: Uint8Array = new Uint8Array(0);

/**
 * Checks at run time what the types say, for callers without them: copying a text into an array stores zeros, without an error.
 *
 * @param name  the argument, for the message
 */
export function checkBytes(value: unknown, name: string): asserts value is Uint8Array {
  if (isBytes(value)) return;
  const actual = value === null ? 'null' : typeof value === 'object' ? value.constructor?.name : typeof value;
  const remedy = typeof value === 'string' ? ': convert text with Buffer.from(text)' : '';
  throw new AssertionError(`${name} must be a Uint8Array, not ${actual}${remedy}`);
}

/** Lexicographic order of unsigned bytes; a prefix precedes longer strings. */
export function compare(a: Uint8Array, b: Uint8Array): -1 | 0 | 1 {
  const shorter = Math.min(a.length, b.length);
  for (let i = 0; i < shorter; i++) {
    const difference = a[i]! - b[i]!;
    if (difference !== 0) return difference < 0 ? -1 : 1;
  }
  return a.length === b.length ? 0 : a.length < b.length ? -1 : 1;
}

export function equals(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && compare(a, b) === 0;
}

/** A copy that does not keep the source buffer in memory. */
export function copy(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}

export function concat(parts: readonly Uint8Array[]): Uint8Array {
  let length = 0;
  for (const part of parts) length += part.length;
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/**
 * The first byte string after all that start with `prefix`.
 * @returns undefined if there is none: the prefix is empty or consists of 0xff
 */
export function prefixEnd(prefix: Uint8Array): Uint8Array | undefined {
  for (let i = prefix.length - 1; i >= 0; i--) {
    if (prefix[i]! < 0xff) {
      // Not `slice`, which gives a view where the prefix is a Node buffer: the prefix itself would change.
      const end = new Uint8Array(prefix.subarray(0, i + 1));
      end[i]!++;
      return end;
    }
  }
  return undefined;
}

/** Node's method, which needs no `subarray`. */
const latin1Slice: ((this: Uint8Array, start: number, end: number) => string) | undefined =
  typeof Buffer === 'undefined' ? undefined : Buffer.prototype.latin1Slice;

/** Converts `[start, end)` to a latin1 string. */
export function toLatin1(bytes: Uint8Array, start = 0, end: number = bytes.length): string {
  if (latin1Slice !== undefined) return latin1Slice.call(bytes, start, end);
  let text = '';
  for (let at = start; at < end; at++) text += String.fromCharCode(bytes[at]!);
  return text;
}

/** Converts a latin1 string to bytes. Characters above 0xff are not allowed; they lose their high byte. */
export function fromLatin1(text: string): Uint8Array {
  if (typeof Buffer !== 'undefined') return Buffer.from(text, 'latin1');
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

const latin1Write: ((this: Uint8Array, text: string, at: number) => number) | undefined =
  typeof Buffer === 'undefined' ? undefined : Buffer.prototype.latin1Write;

/** Up to this length a loop takes less time than a call of Node's method. */
const SHORT_TEXT = 32;

/** Writes a latin1 string at an offset, without an array of its own. @returns the offset behind it */
export function putLatin1(bytes: Uint8Array, at: number, text: string): number {
  if (latin1Write !== undefined && text.length > SHORT_TEXT) latin1Write.call(bytes, text, at);
  else for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i);
  return at + text.length;
}

/** A human-readable text: printable ASCII unchanged, other bytes as `\xNN`. */
export function printable(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) {
    text += byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, '0')}`;
  }
  return text;
}

/** The same bytes, to read and write numbers. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Big-endian, unsigned. */
export function readUint32(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0;
}

/** Big-endian. @returns the offset behind it */
export function writeUint32(into: Uint8Array, at: number, value: number): number {
  into[at] = value >>> 24;
  into[at + 1] = value >>> 16;
  into[at + 2] = value >>> 8;
  into[at + 3] = value;
  return at + 4;
}
