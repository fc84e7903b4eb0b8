import type { Clock, DirectoryLock, FileSystem, Logger } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { Wal, type WalOptions, type WalRecord } from '@kontiki/wal';
import type { LogWriter, RecoveredLog } from '../../driver/ports.js';
import { RaftError } from '../../errors.js';
import { checker } from '../../options.js';
import type { Persist } from '../../ready.js';
import type { Entry, HardState, LogIndex, Snapshot, SnapshotMeta } from '../../types.js';
import { ByteReader, ByteWriter } from '../encoding/bytes.js';
import {
  readEntry,
  readHardState,
  readSnapshotMeta,
  writeEntry,
  writeHardState,
  writeSnapshotMeta,
} from '../encoding/encode-types.js';

export interface FileLogOptions {
  /** The folder of the log, for it alone. It is created, and locked against other processes until `close`. */
  readonly directory: string;
  /** Size after which a new file is started; files before the last snapshot are removed. Default 64 MiB. */
  readonly segmentBytes?: number;
  /** Default: the file system of Node. */
  readonly fileSystem?: FileSystem;
  /** Default: system time. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

/** Record types. 4 is reserved by the write-ahead log. */
const ENTRY = 1;
const HARD_STATE = 2;
const SNAPSHOT = 3;
const COMPACTED = 5;

/**
 * Stable storage for the log of a `RaftDriver`, in files of `@kontiki/wal`. An interrupted write at its end is cut off when
 * it is opened; concurrent batches share one sync.
 */
export class FileLog implements LogWriter {
  /** The log when it was opened: the `log` option of the driver. */
  readonly recovered: RecoveredLog;
  /**
   * The last snapshot from a leader, if no later one was saved. The process may have ended before it was restored into the state
   * machine: then restore it before the driver starts.
   */
  readonly received: Snapshot | undefined;
  readonly #wal: Wal;
  readonly #lock: DirectoryLock;
  readonly #latest: LatestRecords;
  #last: LogIndex;

  /**
   * Opens the log of a folder, or creates it.
   *
   * @throws DirectoryLockedError if another process uses it; WalError `WAL_CORRUPT`, `WAL_NO_SPACE`
   */
  static async open(options: FileLogOptions): Promise<FileLog> {
    checker.options('FileLog.open', options, {
      directory: true,
      segmentBytes: true,
      fileSystem: true,
      clock: true,
      logger: true,
    });
    const { directory, fileSystem = nodeFileSystem, clock = systemClock, logger, segmentBytes } = options;
    await fileSystem.makeDirectory(directory);
    const lock = await fileSystem.lock(directory);
    try {
      const latest = new LatestRecords();
      const walOptions: WalOptions = {
        directory,
        fileSystem,
        clock,
        lock: false,
        head: () => latest.head(),
        check: checkRecord,
        ...(logger !== undefined && { logger }),
        ...(segmentBytes !== undefined && { segmentBytes }),
      };
      if (!(await fileSystem.list(directory)).some((name) => name.endsWith('.wal'))) {
        return new FileLog(await Wal.create(walOptions), lock, latest, { recovered: { entries: [] } });
      }
      let content: LogContent | undefined;
      const accept = async (records: AsyncIterable<WalRecord>): Promise<void> => {
        content = await recover(records, latest);
      };
      const { wal } = await Wal.open({ ...walOptions, accept });
      return new FileLog(wal, lock, latest, content!);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  private constructor(wal: Wal, lock: DirectoryLock, latest: LatestRecords, { recovered, received }: LogContent) {
    this.#wal = wal;
    this.#lock = lock;
    this.#latest = latest;
    this.recovered = recovered;
    this.received = received;
    this.#last = recovered.entries.at(-1)?.index ?? recovered.snapshot?.index ?? 0;
  }

  async append({ snapshot, entries, hardState, compacted, mustSync }: Persist): Promise<void> {
    const records: WalRecord[] = [];
    if (snapshot !== undefined) records.push(encode(SNAPSHOT, (to) => writeSnapshot(to, snapshot)));
    for (const entry of entries) records.push(encode(ENTRY, (to) => writeEntry(to, entry), entry.data.length + 32));
    if (hardState !== undefined) records.push(encode(HARD_STATE, (to) => writeHardState(to, hardState)));
    if (compacted !== undefined) records.push(encode(COMPACTED, (to) => writeSnapshotMeta(to, compacted)));
    for (const record of records) this.#latest.add(record);
    this.#last = entries.at(-1)?.index ?? snapshot?.meta.index ?? this.#last;
    await this.#wal.append(records, { sync: mustSync, nextPosition: this.#last + 1 });
    const mark = compacted ?? snapshot?.meta;
    if (mark !== undefined) await this.#wal.releaseBefore(mark.index + 1);
  }

  /** Waits for pending batches, then closes the files and unlocks the folder. */
  async close(): Promise<void> {
    try {
      await this.#wal.close();
    } finally {
      await this.#lock.release();
    }
  }
}

interface LogContent {
  readonly recovered: RecoveredLog;
  readonly received?: Snapshot;
}

/** The records with which each file begins, because the files before it are removed: those of which only the last one counts. */
class LatestRecords {
  #hardState: WalRecord | undefined;
  /** The last snapshot, received or saved. */
  #mark: WalRecord | undefined;

  add(record: WalRecord): void {
    if (record.type === HARD_STATE) this.#hardState = record;
    if (record.type === SNAPSHOT || record.type === COMPACTED) this.#mark = record;
  }

  /** A received snapshot is repeated with its data, from which it may still have to be restored. */
  head(): WalRecord[] {
    return [this.#mark, this.#hardState].filter((record) => record !== undefined);
  }
}

function encode(type: number, write: (to: ByteWriter) => void, capacity = 64): WalRecord {
  const to = new ByteWriter(capacity);
  write(to);
  return { type, data: to.finish() };
}

function writeSnapshot(to: ByteWriter, { meta, data }: Snapshot): void {
  writeSnapshotMeta(to, meta);
  to.bytes(data);
}

type LogPart =
  | { readonly type: typeof ENTRY; readonly entry: Entry }
  | { readonly type: typeof HARD_STATE; readonly hardState: HardState }
  | { readonly type: typeof SNAPSHOT; readonly snapshot: Snapshot }
  | { readonly type: typeof COMPACTED; readonly mark: SnapshotMeta };

/** Throws RaftError INVALID_MESSAGE. */
function decode({ type, data }: WalRecord): LogPart {
  const from = new ByteReader(data);
  const part = decodePart(type, from);
  from.end();
  return part;
}

function decodePart(type: number, from: ByteReader): LogPart {
  if (type === ENTRY) return { type, entry: readEntry(from) };
  if (type === HARD_STATE) return { type, hardState: readHardState(from) };
  if (type === SNAPSHOT) return { type, snapshot: { meta: readSnapshotMeta(from), data: from.bytes() } };
  if (type === COMPACTED) return { type, mark: readSnapshotMeta(from) };
  throw new RaftError('INVALID_MESSAGE', `unknown record type ${type}`);
}

function checkRecord(record: WalRecord): string | undefined {
  try {
    decode(record);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Reads the records in the order in which they were written. */
async function recover(records: AsyncIterable<WalRecord>, latest: LatestRecords): Promise<LogContent> {
  let hardState: HardState | undefined;
  let mark: SnapshotMeta | undefined;
  let received: Snapshot | undefined;
  let entries: Entry[] = [];
  for await (const record of records) {
    latest.add(record);
    const part = decode(record);
    if (part.type === HARD_STATE) hardState = part.hardState;
    if (part.type === COMPACTED) {
      mark = part.mark;
      received = undefined;
    }
    if (part.type === SNAPSHOT) {
      // At the start of a file it is repeated, and entries after it may precede that file.
      if (part.snapshot.meta.index !== mark?.index) entries = [];
      received = part.snapshot;
      mark = received.meta;
    }
    if (part.type === ENTRY) {
      // It replaces entries with the same or a higher index.
      const { index } = part.entry;
      while (entries.length > 0 && entries.at(-1)!.index >= index) entries.pop();
      entries.push(part.entry);
    }
  }
  const first = (mark?.index ?? 0) + 1;
  const kept = entries.filter(({ index }) => index >= first);
  const gap = kept.findIndex(({ index }, i) => index !== first + i);
  if (gap >= 0)
    throw new RaftError('LOG_LOST', `entry ${first + gap} of the log is missing before ${kept[gap]!.index}`);
  return {
    recovered: {
      entries: kept,
      ...(hardState !== undefined && { hardState }),
      ...(mark !== undefined && { snapshot: mark }),
    },
    ...(received !== undefined && { received }),
  };
}
