import type { Clock, Counter, FileSystem, Histogram, Logger } from '@kontiki/std';
import type { WalRecord } from './frame.js';

export interface WalOptions {
  readonly fileSystem: FileSystem;
  /** The folder of the log, for it alone. */
  readonly directory: string;
  /** The end of the names of segments, which must end with `.wal`. Segments with another one are not part of this log. Default `.wal`. */
  readonly suffix?: string;
  /**
   * Whether to lock the folder until the log is closed. Then `create` and `open` throw DirectoryLockedError if it is in use. With
   * false, the caller must have locked it, or a folder above it, since two writers corrupt the log. Default true, except for
   * files in memory.
   */
  readonly lock?: boolean;
  /** Size after which a new segment is started. Default 64 MiB. The last append may exceed it. */
  readonly segmentBytes?: number;
  /**
   * Returns the records at the start of every segment, so that reading can begin at any of them (etcd: metadata, hard state).
   * Called synchronously in `append` if that append may fill the segment. Must describe the state after the records of that
   * append, not after later ones: the result is durable before they are.
   */
  readonly head: () => readonly WalRecord[];
  /**
   * Validates a record: the checksum covers the data but not the type, which only the caller can check. A returned text is
   * reported as `WAL_CORRUPT` at the offset of the record. Called once for each record, in order.
   */
  readonly check?: (record: WalRecord) => string | undefined;
  /** If false, nothing is synced: a power cut can lose any acknowledged record and corrupt the log. Default true. */
  readonly sync?: boolean;
  /**
   * Whether the calling thread may block on a datasync because the event loop has no other work. Called before the datasync of a
   * single append. Default: never.
   */
  readonly allowBlockingSync?: () => boolean;
  readonly clock: Clock;
  readonly logger?: Logger;
  /** Duration of each datasync. */
  readonly fsyncSeconds?: Histogram;
  /** Duration of each write. */
  readonly writeSeconds?: Histogram;
  /** Bytes written, including framing. */
  readonly writtenBytes?: Counter;
}

export interface CreateOptions extends WalOptions {
  /** Written atomically with the head of the first segment (etcd: an empty snapshot record). */
  readonly initial?: readonly WalRecord[];
}

export interface OpenOptions extends WalOptions {
  /**
   * The position from which on records are read, starting with its segment. Default: the oldest segment. A function receives the
   * first records of the last segment, whose head may contain the position. If that position was released since, reading starts
   * with the oldest segment.
   */
  readonly from?: number | ((first: readonly WalRecord[]) => number | undefined);
  /**
   * Records that say from which position on the log is needed, such as the marks of snapshots. If the last segment has any, reading starts
   * with the segment of the last one's position, unless `from` is later.
   */
  readonly checkpoints?: { readonly type: number; position(record: WalRecord): number };
  /**
   * Called with the records before any change on disk. If it rejects, `open` rejects with the same error and the log is
   * unchanged. Until `open` resolves, the records may be in the page cache only and lost in a power cut.
   */
  readonly accept?: (records: AsyncIterable<WalRecord>) => Promise<void>;
}

/** Where the files of a log are. */
export type LogLocation = Pick<WalOptions, 'fileSystem' | 'directory' | 'suffix'>;

export const SEGMENT_BYTES: number = 64 * 1024 * 1024;
