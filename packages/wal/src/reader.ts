import type { File, FileSystem } from '@kontiki/std';
import { join } from './directory.js';
import { corrupt } from './errors.js';
import type { WalRecord } from './frame.js';
import type { WalOptions } from './options.js';
import type { Segment } from './segment-name.js';
import { readSegment, type SegmentEnd } from './segment-reader.js';
import { Window } from './window.js';

export interface LogRange {
  /** Consecutive, at least one. */
  readonly segments: readonly Segment[];
  /** Offset in the last segment at which reading ends: the end of a record. */
  readonly end: number;
}

/** Size of a log. */
export interface LogCount {
  readonly segments: number;
  /** Without the log's own checksum records. */
  readonly records: number;
  /** Including framing, heads and sync markers, without the zeros at the end of segments. */
  readonly bytes: number;
}

/**
 * Reads and checks segments with a bounded buffer. The end of the log is given, so everything invalid before it is corruption,
 * not a torn tail.
 *
 * @param collect if false, records are only checked and not returned
 * @param check see {@link WalOptions.check}
 * @returns the records in batches that fit into the buffer; each record has its own copy of the data
 * @throws WalError `WAL_CORRUPT`
 */
export async function* readLog(
  fileSystem: FileSystem,
  directory: string,
  range: LogRange,
  collect: boolean,
  check?: (record: WalRecord) => string | undefined,
): AsyncGenerator<readonly WalRecord[], LogCount, undefined> {
  let chain: number | undefined;
  let records = 0;
  let bytes = 0;
  for (const segment of range.segments) {
    const limit = segment === range.segments.at(-1) ? range.end : undefined;
    const path = join(directory, segment.name);
    const file = await fileSystem.open(path, 'read');
    try {
      const end = yield* readSegment(file, { chain, collect, check, ...(limit !== undefined && { limit }) });
      await requireEnd(file, path, end, limit);
      chain = end.chain;
      records += end.records;
      bytes += end.offset;
    } finally {
      await file.close();
    }
  }
  return { segments: range.segments.length, records, bytes };
}

/** The records of a log, one by one; each iteration reads the files again. @throws as {@link readLog} */
export function recordsIn(
  { fileSystem, directory, check }: Pick<WalOptions, 'fileSystem' | 'directory' | 'check'>,
  range: LogRange,
): AsyncIterable<WalRecord> {
  return {
    async *[Symbol.asyncIterator](): AsyncGenerator<WalRecord, void, undefined> {
      for await (const batch of readLog(fileSystem, directory, range, true, check)) {
        // `yield*` in an async generator would await each element twice.
        for (const record of batch) yield record;
      }
    },
  };
}

/** Requires that the file has no data after its last record except for preallocated zeros. */
export async function requireEnd(file: File, path: string, end: SegmentEnd, limit: number | undefined): Promise<void> {
  if (end.kind === 'invalid') throw corrupt(path, end.offset, end.reason);
  if (end.offset === 0) throw corrupt(path, 0, 'it has no head');
  const contentEnd = limit ?? (await new Window(file).contentEnd(end.offset, await file.size()));
  if (end.offset < contentEnd) throw corrupt(path, end.offset, 'a record is missing');
}
