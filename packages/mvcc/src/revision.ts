import { assert } from '@kontiki/std';
import { MvccError } from './errors.js';
import type { Revision } from './types.js';

/*
 * The keys of etcd's bucket of versions, which sort by revision:
 *
 *   main, 8 bytes big-endian | '_' | sub, 8 bytes big-endian [| 't' when the change is a delete]
 */

/** Length of a put's revision key; a tombstone's is one longer. */
export const REVISION_BYTES = 17;

const SEPARATOR = 0x5f;
const TOMBSTONE = 0x74;
const WORD = 2 ** 32;

/** Checks at run time what the type says: comparisons with NaN or a text pass as valid. */
export function checkRevision(revision: number): void {
  assert(Number.isSafeInteger(revision), `a revision must be an integer, not ${String(revision)}`);
}

/** @returns 17 bytes, or 18 for a tombstone */
export function encodeRevision(main: number, sub: number, tombstone: boolean): Uint8Array {
  const bytes = new Uint8Array(tombstone ? REVISION_BYTES + 1 : REVISION_BYTES);
  writeRevision(bytes, main, sub, tombstone);
  return bytes;
}

/** Like {@link encodeRevision}, into existing bytes. */
export function writeRevision(bytes: Uint8Array, main: number, sub: number, tombstone: boolean, at = 0): void {
  writeUint64(bytes, at, main);
  bytes[at + 8] = SEPARATOR;
  writeUint64(bytes, at + 9, sub);
  if (tombstone) bytes[at + REVISION_BYTES] = TOMBSTONE;
}

/** Throws `CORRUPT` if `bytes` are not a revision key. */
export function decodeRevision(bytes: Uint8Array): Revision {
  const marked = bytes.length === REVISION_BYTES + 1 && bytes[REVISION_BYTES] === TOMBSTONE;
  if ((bytes.length !== REVISION_BYTES && !marked) || bytes[8] !== SEPARATOR) {
    throw new MvccError('CORRUPT', `a revision key of ${bytes.length} bytes is malformed`);
  }
  return { main: readUint64(bytes, 0), sub: readUint64(bytes, 9) };
}

/** @param bytes  a valid revision key */
export function isTombstone(bytes: Uint8Array): boolean {
  return bytes.length > REVISION_BYTES;
}

function writeUint64(bytes: Uint8Array, at: number, value: number): void {
  const high = Math.floor(value / WORD);
  bytes[at] = high >>> 24;
  bytes[at + 1] = high >>> 16;
  bytes[at + 2] = high >>> 8;
  bytes[at + 3] = high;
  bytes[at + 4] = value >>> 24;
  bytes[at + 5] = value >>> 16;
  bytes[at + 6] = value >>> 8;
  bytes[at + 7] = value;
}

function readUint64(bytes: Uint8Array, at: number): number {
  const high = ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0;
  const low = ((bytes[at + 4]! << 24) | (bytes[at + 5]! << 16) | (bytes[at + 6]! << 8) | bytes[at + 7]!) >>> 0;
  if (high >= 1 << 21) throw new MvccError('CORRUPT', 'a revision is above 2^53');
  return high * WORD + low;
}
