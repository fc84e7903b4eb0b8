import { crc32c } from '@kontiki/std';
import type { Entry, EntryKind, LogIndex, Term } from '../types.js';

const KINDS: readonly EntryKind[] = ['normal', 'change', 'changeV2'];
/** For each entry: its kind, and the length of its data in 4 bytes. */
const HEAD_BYTES = 5;

/** Consecutive entries of one term. A file has the heads of all of them, then their data; the rest is only in memory. */
export interface Chunk {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  readonly position: number;
  readonly length: number;
  /** Set by {@link encodeChunk}. */
  checksum: number;
  /** Until they are in the file. */
  unwritten: readonly Entry[] | undefined;
}

export function createChunk(entries: readonly Entry[], position: number): Chunk {
  const { index: first, term } = entries[0]!;
  const length = entries.reduce((sum, { data }) => sum + HEAD_BYTES + data.length, 0);
  return { first, last: first + entries.length - 1, term, position, length, checksum: 0, unwritten: entries };
}

/** The bytes of an unwritten chunk. The data of its entries is not copied. */
export function encodeChunk(chunk: Chunk): readonly Uint8Array[] {
  const entries = chunk.unwritten!;
  const heads = new DataView(new ArrayBuffer(entries.length * HEAD_BYTES));
  for (const [at, { kind, data }] of entries.entries()) {
    heads.setUint8(at * HEAD_BYTES, KINDS.indexOf(kind));
    heads.setUint32(at * HEAD_BYTES + 1, data.length, true);
  }
  const parts = [new Uint8Array(heads.buffer), ...entries.map(({ data }) => data)];
  chunk.checksum = parts.reduce((checksum, part) => crc32c(part, checksum), 0);
  return parts;
}

/** The entries are views of `bytes`. @throws Error if these are not the bytes that were encoded */
export function decodeChunk({ first, last, term, checksum }: Chunk, bytes: Uint8Array): readonly Entry[] {
  if (crc32c(bytes) !== checksum) throw new Error(`the entries ${first} to ${last} have a wrong checksum`);
  const heads = new DataView(bytes.buffer, bytes.byteOffset);
  const length = last + 1 - first;
  let end = length * HEAD_BYTES;
  return Array.from({ length }, (_, at): Entry => {
    const start = end;
    end += heads.getUint32(at * HEAD_BYTES + 1, true);
    return { index: first + at, term, kind: KINDS[heads.getUint8(at * HEAD_BYTES)]!, data: bytes.subarray(start, end) };
  });
}
