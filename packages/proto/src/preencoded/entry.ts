import { varintSize } from '@kontiki/std';
import type { EntryType } from '../gen/raft.js';
import { EntryTag } from '../gen/tags.js';
import { bytesFieldBytes, putFieldHead } from './fields.js';

/** A raftpb.Entry without its type. */
export interface EntryContent {
  readonly term: number;
  readonly index: number;
  readonly data: Uint8Array;
}

/** The three tags that every entry has, and its type. */
const FIXED_BYTES = 4;

/** The number of bytes that {@link writeEntry} writes. */
export function entrySize({ term, index, data }: EntryContent): number {
  return FIXED_BYTES + varintSize(term) + varintSize(index) + (data.length === 0 ? 0 : bytesFieldBytes(data.length));
}

/** Writes the bytes that `raft.Entry.encode` has before the entry's data. @returns their end */
export function writeEntryHead(into: Uint8Array, start: number, type: EntryType, entry: EntryContent): number {
  let at = putFieldHead(into, start, EntryTag.Type, type);
  at = putFieldHead(into, at, EntryTag.Term, entry.term);
  at = putFieldHead(into, at, EntryTag.Index, entry.index);
  return entry.data.length === 0 ? at : putFieldHead(into, at, EntryTag.Data, entry.data.length);
}

/** Writes the same bytes as `raft.Entry.encode`, directly into a frame or a record. @returns their end */
export function writeEntry(into: Uint8Array, start: number, type: EntryType, entry: EntryContent): number {
  const at = writeEntryHead(into, start, type, entry);
  into.set(entry.data, at);
  return at + entry.data.length;
}
