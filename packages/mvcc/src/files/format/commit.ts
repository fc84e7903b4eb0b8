/*
 * The last frame of every commit, which makes all frames before it valid. It has the changes of tables since the previous commit; in the
 * first commit of a file, all rows of all tables.
 *
 *   durable size of the file, 8 bytes
 *   for each write: length of the table's name, 1 | name | length of the key | key | 1 + length of the value, or 0 for a delete | value
 */
import { putLatin1, toLatin1, varintSize, writeVarint } from '@kontiki/std';
import type { TimeSlicer } from '../../time-slicer.js';
import { type Checksum, COMMIT, FRAME_HEADER_BYTES, type Frame, finishFrame } from './frame.js';
import { putUint64, UINT64_BYTES, uint64At, VarintCursor } from './numbers.js';

/** A write to a table. */
export interface RowWrite {
  readonly table: string;
  readonly key: string;
  /** `null`: the row is deleted. */
  readonly value: Uint8Array | null;
}

export const NAME_BYTES_MAX = 255;

const HEAD_BYTES = FRAME_HEADER_BYTES + UINT64_BYTES;

/** Checks whether a time slice is over after as many writes. */
const WRITES_PER_CHECK = 64;

/** @param durableBytes  known durable size of the file */
export function encodeCommit(durableBytes: number, writes: Iterable<RowWrite>, checksum: Checksum): Uint8Array {
  const list = [...writes];
  const bytes = new Uint8Array(
    list.reduce((sum, { table, key, value }) => sum + bytesOfWrite(table, key, value), HEAD_BYTES),
  );
  let at = HEAD_BYTES;
  for (const write of list) at = putWrite(bytes, at, write);
  finish(bytes, durableBytes, checksum);
  return bytes;
}

/**
 * The same frame for very many writes. Its size is known at once, so the place of the next frame is too, but it is encoded in time slices.
 *
 * @param writesBytes  the sum of their {@link bytesOfWrite}
 */
export function allocateCommit(
  durableBytes: number,
  writes: Iterable<RowWrite>,
  writesBytes: number,
  checksum: Checksum,
): { readonly bytes: Uint8Array; readonly encode: (slices: TimeSlicer) => Promise<void> } {
  const bytes = new Uint8Array(HEAD_BYTES + writesBytes);
  const encode = async (slices: TimeSlicer): Promise<void> => {
    let at = HEAD_BYTES;
    let count = 0;
    for (const write of writes) {
      at = putWrite(bytes, at, write);
      if (++count % WRITES_PER_CHECK === 0 && slices.isExpired) await slices.yield();
    }
    finish(bytes, durableBytes, checksum);
  };
  return { bytes, encode };
}

/** The size of a write in a commit. */
export function bytesOfWrite(table: string, key: string, value: Uint8Array | null): number {
  const valueBytes = value === null ? 1 : varintSize(value.length + 1) + value.length;
  return 1 + table.length + varintSize(key.length) + key.length + valueBytes;
}

function putWrite(bytes: Uint8Array, start: number, { table, key, value }: RowWrite): number {
  bytes[start] = table.length;
  let at = putLatin1(bytes, start + 1, table);
  at = putLatin1(bytes, writeVarint(bytes, at, key.length), key);
  at = writeVarint(bytes, at, value === null ? 0 : value.length + 1);
  if (value === null) return at;
  bytes.set(value, at);
  return at + value.length;
}

function finish(bytes: Uint8Array, durableBytes: number, checksum: Checksum): void {
  putUint64(bytes, FRAME_HEADER_BYTES, durableBytes);
  finishFrame(bytes, 0, bytes.length, COMMIT, checksum);
}

/** @returns the durable size of the file when the commit was written */
export function durableBytesOf(bytes: Uint8Array, { start }: Frame): number {
  return uint64At(bytes, start);
}

export function* writesIn(bytes: Uint8Array, { start, end }: Frame): Generator<RowWrite> {
  const reader = new VarintCursor(bytes, start + UINT64_BYTES);
  const take = (length: number): Uint8Array => bytes.slice(reader.at, (reader.at += length));
  while (reader.at < end) {
    const table = toLatin1(take(take(1)[0]!));
    const key = toLatin1(take(reader.next()));
    const length = reader.next();
    yield { table, key, value: length === 0 ? null : take(length - 1) };
  }
}
