import type { File, FileSystem } from '@kontiki/std';
import { BatchEncoder } from './batch.js';
import { classifyTail } from './classify-tail.js';
import { join, syncPath } from './directory.js';
import { corrupt } from './errors.js';
import { SYNC_MARKER_BYTES, type WalRecord } from './frame.js';
import type { WalOptions } from './options.js';
import { copy, cutTail, type Repair } from './repair.js';
import type { OpenSegment } from './segment-file.js';
import type { Segment } from './segment-name.js';
import { readSegment, type SegmentEnd } from './segment-reader.js';

/** The last segment after reading it to its end. */
export interface ExaminedSegment {
  readonly segment: Segment;
  readonly file: File;
  /** The end of its records. */
  readonly end: SegmentEnd;
  /** The offset after the last byte of an interrupted write; undefined if there was none. */
  readonly tornEnd: number | undefined;
  /** The last record of the type that was asked for. */
  readonly checkpoint: WalRecord | undefined;
}

export interface Recovered {
  readonly current: OpenSegment;
  readonly repaired?: Repair;
}

/**
 * Finds the end of the last segment and classifies the bytes after it, without changes. The caller must close the file.
 * @throws WalError `WAL_CORRUPT`
 */
export async function examineSegment(
  { fileSystem, directory, sync = true }: Pick<WalOptions, 'fileSystem' | 'directory' | 'sync'>,
  segment: Segment,
  mode: 'read' | 'write',
  checkpointType?: number,
): Promise<ExaminedSegment> {
  const path = join(directory, segment.name);
  const file = await fileSystem.open(path, mode, { prefersDurableWrites: sync });
  try {
    const { end, last: checkpoint } = await drain(readSegment(file, { collect: false, collectType: checkpointType }));
    const { offset, chain, lastMarker } = end;
    if (end.certain) throw corrupt(path, offset, end.reason);
    const tail = await classifyTail(file, offset, chain, lastMarker !== undefined, end.reason);
    if (tail.kind === 'corrupt') throw corrupt(path, offset, tail.reason);
    // A segment gets its name only after its head is durable, so an interrupted write cannot be the reason.
    if (offset === 0) throw corrupt(path, 0, 'it has no head');
    if (tail.kind === 'clean') return { segment, file, end, tornEnd: undefined, checkpoint };
    if (end.records === 0 && lastMarker === undefined) throw corrupt(path, offset, 'its head is incomplete');
    return { segment, file, end, tornEnd: tail.contentEnd, checkpoint };
  } catch (error) {
    await file.close();
    throw error;
  }
}

/**
 * Prepares the last segment for appending: truncates an interrupted write, and makes the contents and names that were read
 * durable.
 * @throws WalError `WAL_NO_SPACE`
 */
export async function repairSegment(options: WalOptions, examined: ExaminedSegment): Promise<Recovered> {
  const { fileSystem, directory, sync = true } = options;
  const { segment, file, end, tornEnd } = examined;
  const { offset, chain, lastMarker } = end;
  const repaired =
    tornEnd === undefined ? undefined : await cutTail(fileSystem, directory, segment.name, file, offset, tornEnd, sync);
  const current: OpenSegment = {
    segment,
    file,
    offset,
    chain,
    durable: 0,
    reserved: Math.max(offset, await file.size()),
    endsWithMarker: lastMarker !== undefined && lastMarker + SYNC_MARKER_BYTES === offset,
  };
  if (sync) {
    await rewriteUnsynced(current, lastMarker);
    await fileSystem.syncDirectory(directory);
    await syncPath(fileSystem, directory);
  }
  return { current, ...(repaired !== undefined && { repaired }) };
}

/**
 * Writes all records after the last sync marker again. They may have been read from the page cache only: after a failed write
 * the kernel marks pages as clean, and a datasync alone would succeed without writing them.
 */
async function rewriteUnsynced(current: OpenSegment, lastMarker: number | undefined): Promise<void> {
  const { file } = current;
  await copy(file, lastMarker ?? 0, current.offset, file, lastMarker ?? 0);
  await file.datasync();
  current.durable = current.offset;
  if (lastMarker !== undefined) return;
  // Written by etcd, without sync markers. From here on they are significant, so there must be one before the next batch.
  const { chunks, bytes } = new BatchEncoder().encode([], current.chain, 'after');
  await file.write(chunks, current.offset);
  await file.datasync();
  current.offset += bytes;
  current.durable = current.offset;
  current.reserved = Math.max(current.reserved, current.offset);
  current.endsWithMarker = true;
}

/** The first records of a segment, up to the first invalid one. */
export async function firstRecords(fileSystem: FileSystem, path: string): Promise<readonly WalRecord[]> {
  const file = await fileSystem.open(path, 'read');
  try {
    const first = await readSegment(file, { collect: true }).next();
    return first.done === true ? [] : first.value;
  } finally {
    await file.close();
  }
}

async function drain(
  reading: AsyncGenerator<readonly WalRecord[], SegmentEnd>,
): Promise<{ readonly end: SegmentEnd; readonly last: WalRecord | undefined }> {
  for (let last: WalRecord | undefined; ;) {
    const step = await reading.next();
    if (step.done === true) return { end: step.value, last };
    last = step.value.at(-1);
  }
}
