/**
 * A hand-written codec for raftpb.Entry. Entries are most of the traffic between members, and are written directly into
 * the frame. Type, term and index are always present; data is omitted if it is empty.
 */
import type { Entry, EntryKind } from '@kontiki/raft';
import { EMPTY } from '@kontiki/std';

/** Indexed by the value of raftpb.EntryType. */
export const ENTRY_KINDS: readonly EntryKind[] = ['normal', 'change', 'changeV2'];

const TYPE_TAG = 0x08;
const TERM_TAG = 0x10;
const INDEX_TAG = 0x18;
const DATA_TAG = 0x22;

/** Number of bytes that {@link writeEntry} writes. */
export function entrySize({ term, index, data }: Entry): number {
  const dataBytes = data.length === 0 ? 0 : 1 + varintSize(data.length) + data.length;
  return 2 + 1 + varintSize(term) + 1 + varintSize(index) + dataBytes;
}

/** @returns the end offset */
export function writeEntry(target: Uint8Array, start: number, { kind, term, index, data }: Entry): number {
  let at = start;
  target[at++] = TYPE_TAG;
  target[at++] = ENTRY_KINDS.indexOf(kind);
  target[at++] = TERM_TAG;
  at = writeVarint(target, at, term);
  target[at++] = INDEX_TAG;
  at = writeVarint(target, at, index);
  if (data.length === 0) return at;
  target[at++] = DATA_TAG;
  at = writeVarint(target, at, data.length);
  target.set(data, at);
  return at + data.length;
}

/**
 * Reads the entry in `[start, end)`. Its data is a view.
 * @returns undefined if {@link writeEntry} would encode it differently: other order, unknown fields, numbers from 2^49
 *   on
 */
export function readEntry(bytes: Uint8Array, start: number, end: number): Entry | undefined {
  const kind = ENTRY_KINDS[bytes[start + 1]!];
  if (bytes[start] !== TYPE_TAG || kind === undefined || bytes[start + 2] !== TERM_TAG) return undefined;
  const term = readVarint(bytes, start + 3);
  const indexTag = start + 3 + varintSize(term);
  if (term < 0 || bytes[indexTag] !== INDEX_TAG) return undefined;
  const index = readVarint(bytes, indexTag + 1);
  const dataTag = indexTag + 1 + varintSize(index);
  if (index < 0) return undefined;
  if (dataTag === end) return { index, term, kind, data: EMPTY };
  if (bytes[dataTag] !== DATA_TAG) return undefined;
  const length = readVarint(bytes, dataTag + 1);
  const data = dataTag + 1 + varintSize(length);
  if (length < 0 || data + length !== end) return undefined;
  return { index, term, kind, data: new Uint8Array(bytes.buffer, bytes.byteOffset + data, length) };
}

/** @param value  a safe integer that is not negative */
export function varintSize(value: number): number {
  let size = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) size++;
  return size;
}

export function writeVarint(target: Uint8Array, start: number, value: number): number {
  let at = start;
  let rest = value;
  while (rest >= 0x80) {
    target[at++] = (rest % 0x80) | 0x80;
    rest = Math.floor(rest / 0x80);
  }
  target[at++] = rest;
  return at;
}

/** @returns -1 if the varint has more than seven bytes or is not minimal; otherwise {@link varintSize} is its length */
export function readVarint(bytes: Uint8Array, start: number): number {
  const first = bytes[start]!;
  if (first < 0x80) return first;
  let value = first & 0x7f;
  let scale = 0x80;
  for (let at = start + 1; at < start + 7; at++) {
    const byte = bytes[at]!;
    value += (byte & 0x7f) * scale;
    if (byte < 0x80) return byte === 0 ? -1 : value;
    scale *= 0x80;
  }
  return -1;
}
