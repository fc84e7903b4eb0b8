import type { Entry, HardState, LogWriter, Persist, RecoveredLog } from '@kontiki/raft';
import type { Logger } from '@kontiki/std';
import { type NewRecord, Wal, type WalOptions, type WalRecord } from '@kontiki/wal';
import { NAMES } from '../layout/names.js';
import { REBUILD_OR_RESTORE } from '../layout/remedies.js';
import {
  decodeEntry,
  decodeHardState,
  decodeMetadata,
  decodeSnapshotMark,
  EMPTY_SNAPSHOT_MARK,
  ENTRY,
  EntryRecord,
  encodeEntry,
  encodeHardState,
  encodeMetadata,
  encodeSnapshotMark,
  indexOfEntry,
  METADATA,
  type Metadata,
  SNAPSHOT,
  type SnapshotMark,
  STATE,
} from './raft-records.js';

/** An inconsistent log. The message says what is missing and names the remedy. */
export class RaftLogError extends Error {
  override readonly name = 'RaftLogError';
}

/** The state recovered from the records of a log. */
export interface RecoveredRaftLog extends RecoveredLog {
  readonly metadata: Metadata;
}

/**
 * Recovers the state of raft from the records of a log, in write order. An entry replaces all entries from its index on (a new leader overwrote
 * them); a snapshot of the leader replaces the whole log; the last hard state and the last snapshot mark are valid.
 *
 * @param replace  called with each record; its result is used instead
 * @throws RaftLogError if entries or the metadata are missing
 */
export async function recoverRaftLog(
  records: AsyncIterable<WalRecord> | Iterable<WalRecord>,
  replace: (record: WalRecord) => WalRecord = (record) => record,
): Promise<RecoveredRaftLog> {
  let metadata: Metadata | undefined;
  let hardState: HardState | undefined;
  let mark: SnapshotMark | undefined;
  // Most entries are behind a snapshot, so they are decoded at the end. These are consecutive.
  let first = 0;
  let entries: Uint8Array[] = [];
  for await (const record of records) {
    const { type, data } = replace(record);
    switch (type) {
      case METADATA:
        metadata = decodeMetadata(data);
        break;
      case STATE:
        hardState = decodeHardState(data);
        break;
      case SNAPSHOT:
        mark = decodeSnapshotMark(data);
        // The first snapshot mark of a new log stands for no snapshot.
        if (mark.index === 0) mark = undefined;
        else if (isFromLeader(mark, first, entries)) entries = [];
        else if (mark.index > first) {
          // Later records only refer to this entry and those after it.
          entries.splice(0, mark.index - first);
          first = mark.index;
        }
        break;
      case ENTRY: {
        const index = indexOfEntry(data);
        if (entries.length === 0) first = index;
        const next = first + entries.length;
        if (index > next) {
          throw new RaftLogError(
            `entry ${next - 1} of the log is followed by entry ${index}: the entries between them are missing. ` +
              REBUILD_OR_RESTORE,
          );
        }
        if (index < first) {
          first = index;
          entries = [];
        }
        entries.length = index - first;
        entries.push(data);
        break;
      }
      default:
        throw new RaftLogError(`the log has a record of unknown type ${type}`);
    }
  }
  if (metadata === undefined)
    throw new RaftLogError('the log has no metadata record, which names its member and cluster');
  const from = mark?.index ?? 0;
  const kept = entries.slice(Math.max(0, from + 1 - first)).map(decodeEntry);
  if (kept.length > 0 && kept[0]!.index !== from + 1) {
    throw new RaftLogError(
      `the log begins at entry ${kept[0]!.index}, but the last snapshot ends at ${from}: a log segment is missing. ` +
        REBUILD_OR_RESTORE,
    );
  }
  return {
    metadata,
    entries: kept,
    ...(hardState !== undefined && { hardState }),
    ...(mark !== undefined && { snapshot: mark }),
  };
}

/**
 * Whether a mark stands for a snapshot that the leader sent, which replaces the log, and not for a local one. The entry of a local snapshot is in
 * the log, or was in a released segment. A snapshot of the leader is accepted only beyond the commit index, so it is never behind the
 * remaining entries.
 */
function isFromLeader({ index, term }: SnapshotMark, first: number, entries: readonly Uint8Array[]): boolean {
  if (entries.length > 0 && index < first) return false;
  const entry = entries[index - first];
  return entry === undefined || decodeEntry(entry).term !== term;
}

/** Bytes of entries per append when a whole log is written. */
const APPENDED_BYTES = 1024 * 1024;

/** Writes a new log with this content; all of it is durable when the promise resolves. */
export async function createRaftLog(
  options: Pick<WalOptions, 'fileSystem' | 'directory' | 'suffix' | 'clock'>,
  { metadata, snapshot, entries, hardState }: RecoveredRaftLog,
): Promise<void> {
  const head = [
    encodeMetadata(metadata),
    ...(hardState === undefined ? [] : [encodeHardState(hardState)]),
    ...(snapshot === undefined ? [] : [encodeSnapshotMark(snapshot)]),
  ];
  const initial = snapshot === undefined ? [EMPTY_SNAPSHOT_MARK] : [];
  const wal = await Wal.create({ lock: false, suffix: NAMES.logSuffix, ...options, head: () => head, initial });
  try {
    let [records, bytes]: [NewRecord[], number] = [[], 0];
    for (const entry of entries) {
      records.push(encodeNewEntry(entry));
      bytes += entry.data.length;
      if (bytes < APPENDED_BYTES && entry !== entries.at(-1)) continue;
      await wal.append(records, { sync: true, nextPosition: entry.index + 1 });
      [records, bytes] = [[], 0];
    }
  } finally {
    await wal.close();
  }
}

/** Stable storage of raft: a write-ahead log with etcd's record types. */
export class RaftLog implements LogWriter {
  readonly #wal: Wal;
  readonly #maxSegments: number;
  readonly #onState: (state: HardState) => void;
  readonly #onMark: (mark: SnapshotMark) => void;
  readonly #logger: Logger | undefined;
  readonly #markIndex: number;
  #last: number;

  /**
   * @param last  index of the last entry in the log
   * @param markIndex  index of the last snapshot mark in the log
   * @param maxSegments  number of segments kept although a snapshot covers them; 0 keeps all
   * @param onState  called with every hard state written, and `onMark` with every snapshot mark: a new segment begins with the latest ones
   */
  constructor(
    wal: Wal,
    options: {
      readonly last: number;
      readonly markIndex?: number;
      readonly maxSegments: number;
      readonly onState: (state: HardState) => void;
      readonly onMark: (mark: SnapshotMark) => void;
      readonly logger?: Logger | undefined;
    },
  ) {
    this.#wal = wal;
    this.#last = options.last;
    this.#markIndex = options.markIndex ?? 0;
    this.#maxSegments = options.maxSegments;
    this.#onState = options.onState;
    this.#onMark = options.onMark;
    this.#logger = options.logger;
  }

  async append(batch: Persist): Promise<void> {
    const records = batch.entries.map(encodeNewEntry);
    if (batch.snapshot !== undefined) {
      // The database of the snapshot is durable already.
      records.unshift(encodeSnapshotMark(batch.snapshot.meta));
      this.#last = batch.snapshot.meta.index;
    }
    this.#last = batch.entries.at(-1)?.index ?? this.#last;
    if (batch.hardState !== undefined) {
      records.push(encodeHardState(batch.hardState));
      this.#onState(batch.hardState);
    }
    // Raft also saves snapshots while it applies old entries again (replay-database.ts), but marks must not go back.
    const compacted = (batch.compacted?.index ?? 0) < this.#markIndex ? undefined : batch.compacted;
    if (compacted !== undefined) records.push(encodeSnapshotMark(compacted));
    const mark = compacted ?? batch.snapshot?.meta;
    if (mark !== undefined) this.#onMark(mark);
    await this.#wal.append(records, { sync: batch.mustSync, nextPosition: this.#last + 1 });
    if (compacted !== undefined) {
      this.#logger?.info('saved snapshot to disk', { 'snapshot-index': compacted.index });
    }
    if (mark !== undefined && this.#maxSegments > 0) {
      // The entry of the mark stays: see `isFromLeader`.
      await this.#wal.releaseBefore(mark.index, { segments: this.#maxSegments });
    }
  }
}

function encodeNewEntry(entry: Entry): NewRecord {
  return entry.kind === 'normal' ? new EntryRecord(entry) : encodeEntry(entry);
}
