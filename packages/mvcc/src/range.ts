import { assert, toLatin1 } from '@kontiki/std';
import type { Key, KeyRange } from './types.js';

/** Exactly `key`. */
export function single(key: Key): KeyRange {
  return { start: key, end: `${key}\0`, single: true };
}

/** `[start, end)`; empty if `end <= start`. */
export function between(start: Key, end: Key): KeyRange {
  return { start, end, single: false };
}

/** `start` and all keys above it. */
export function from(start: Key): KeyRange {
  return { start, end: null, single: false };
}

export function all(): KeyRange {
  return { start: '', end: null, single: false };
}

/** All keys that begin with `start`. */
export function prefix(start: Key): KeyRange {
  assert(typeof start === 'string', 'a prefix is a latin1 string: convert bytes with toLatin1(bytes)');
  for (let i = start.length - 1; i >= 0; i--) {
    const code = start.charCodeAt(i);
    if (code < 0xff) return between(start, start.slice(0, i) + String.fromCharCode(code + 1));
  }
  // All keys above a sequence of 0xff begin with it.
  return from(start);
}

/**
 * Converts etcd's (key, range_end): an empty range_end is the single key, one byte 0x00 is no upper bound. 0x00 for both are all keys that clients can
 * write. A restored snapshot may also have an empty key: it holds the revision of `--bump-revision`.
 */
export function fromEtcd(key: Uint8Array, rangeEnd: Uint8Array): KeyRange {
  if (rangeEnd.length === 0) return single(toLatin1(key));
  if (rangeEnd.length !== 1 || rangeEnd[0] !== 0) return between(toLatin1(key), toLatin1(rangeEnd));
  return from(toLatin1(key));
}

/** Checks at run time what the type says: a text or a missing end would be a range without keys, or with all. */
export function checkRange(range: KeyRange): void {
  assert(
    typeof range?.start === 'string' && (range.end === null || typeof range.end === 'string'),
    'a range of keys must be made by single, prefix, between, from or all',
  );
}

/** Whether the range cannot contain a key. */
export function isEmpty(range: KeyRange): boolean {
  return range.end !== null && range.end <= range.start;
}

export function contains(range: KeyRange, key: Key): boolean {
  return key >= range.start && (range.end === null || key < range.end);
}

/**
 * The folder directly below a prefix that contains a key, as the prefix of its keys.
 * @param separator  ends the names of folders. Empty: there are none
 * @returns `undefined` if there is no folder between them
 */
export function folderOf(key: Key, parent: Key, separator: string): Key | undefined {
  if (separator === '') return undefined;
  // Names can begin with a separator: those of Kubernetes are all below `/registry/`.
  const start = parent.length + (key.startsWith(separator, parent.length) ? separator.length : 0);
  const end = key.indexOf(separator, start);
  return end < 0 ? undefined : key.slice(0, end + separator.length);
}
