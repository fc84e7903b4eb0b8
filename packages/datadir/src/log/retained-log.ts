/*
 * A start normally reads the log from its last snapshot mark. The files usually have earlier entries too, with which a
 * database that has lost changes can be brought up to date.
 */
import { CORRUPT } from '@kontiki/cluster';
import type { Entry } from '@kontiki/raft';
import type { FileSystem } from '@kontiki/std';
import { checkOneHistory, mayBeCutShort, readWal } from '@kontiki/wal';
import { NAMES } from '../layout/names.js';
import { BOOTSTRAP_TERM } from './open-log.js';
import {
  checkRecord,
  decodeEntry,
  decodeHardState,
  decodeSnapshotMark,
  ENTRY,
  SNAPSHOT,
  STATE,
} from './raft-records.js';
import { decodeRequest } from './request.js';

export interface LogFiles {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly segmentBytes?: number;
}

/** The last entries of a log, as far back as nothing but they has changed the database. */
export interface RetainedLog {
  readonly first: number;
  /** Of the entries from `first` on. */
  readonly terms: readonly number[];
  /** Why they do not lead from an empty database to the current one; `undefined` if they do. */
  readonly gap: string | undefined;
  /** Whether the files show that entries may be missing after the last one. */
  readonly mayLackEnd: boolean;
  /** Of the data of all entries in the files. */
  readonly sizeBytes: number;
}

const GAPS = {
  earlier: 'its oldest segments were deleted (see --max-wals), or the member was restored or converted from etcd',
  snapshot: 'part of the data came from a snapshot',
  // An only member that finds damage rejects writes although they are in its log, until the alarm is disarmed.
  alarm: 'it has a CORRUPT alarm, and does not show which writes were rejected because of that',
} as const;

/** Reads all segments, and keeps no data in memory. @throws WalError */
export async function scanRetainedLog(files: LogFiles): Promise<RetainedLog> {
  const options = { ...files, suffix: NAMES.logSuffix, check: checkRecord };
  await checkOneHistory(options);
  let [first, commit, sizeBytes, records] = [1, 0, 0, 0];
  const terms: number[] = [];
  let gap: string | undefined;
  const beginAt = (index: number, reason: string): void => {
    [first, terms.length] = [index, 0];
    gap ??= reason;
  };
  for await (const { type, data } of await readWal(options)) {
    // After the metadata, only the log of a member that began without data has the empty mark. Others have a hard state.
    if (++records === 2 && (type !== SNAPSHOT || decodeSnapshotMark(data).index !== 0)) gap = GAPS.earlier;
    if (type === STATE) commit = decodeHardState(data).commit;
    else if (type === SNAPSHOT) {
      const { index, term } = decodeSnapshotMark(data);
      const isLocal = index < first || (terms[index - first] === term && term > BOOTSTRAP_TERM);
      if (!isLocal) beginAt(index + 1, GAPS.snapshot);
    } else if (type === ENTRY) {
      const entry = decodeEntry(data);
      if (entry.index < first || entry.index > first + terms.length) beginAt(entry.index, GAPS.earlier);
      if (isCorruptionAlarm(entry)) beginAt(entry.index, GAPS.alarm);
      terms.length = entry.index - first;
      terms.push(entry.term);
      sizeBytes += entry.data.length;
    }
  }
  const mayLackEnd = records < 2 || commit >= first + terms.length || (await mayBeCutShort(options));
  return { first, terms, gap, mayLackEnd, sizeBytes };
}

function isCorruptionAlarm({ kind, data }: Entry): boolean {
  return kind === 'normal' && data.length > 0 && decodeRequest(data).alarm?.alarm === CORRUPT;
}

/** @param applied  must be an entry of the {@link RetainedLog}, or 0 if that has no gap */
export async function readEntriesAfter(files: LogFiles, applied: number): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  for await (const { type, data } of await readWal({ ...files, suffix: NAMES.logSuffix, check: checkRecord })) {
    if (type !== ENTRY) continue;
    const entry = decodeEntry(data);
    // A new leader may have overwritten the entries from this one on.
    entries.length = Math.min(entries.length, Math.max(0, entry.index - applied - 1));
    if (entry.index > applied) entries.push(entry);
  }
  return entries;
}
