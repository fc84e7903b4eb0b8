import { EMPTY, type FileSystem } from '@kontiki/std';
import { mayBeCutShort, readWal, verifyWal, type WalRecord } from '@kontiki/wal';
import { isReplayable } from '../database/replay-database.js';
import { ETCD_SEGMENT_BYTES, recoverEtcdLog } from '../etcd/read-log.js';
import { isSegmentName, NAMES, type Names } from '../layout/names.js';
import { RaftLogError, type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { checkRecord, decodeEntry, ENTRY, encodeEntry } from '../log/raft-records.js';
import type { Rows } from '../tables/meta.js';
import { AFTER_CRASH, type Findings, REPLACE_LOG } from './findings.js';

/** A log whose files are readable. */
export interface VerifiedLog {
  /** Only its changes of the membership have their data. */
  readonly log: RecoveredRaftLog;
  /** It has the entries behind `base`, up to `last`. */
  readonly base: number;
  readonly last: number;
  readonly lastSegment: string;
  readonly mayBeCutShort: () => Promise<boolean>;
  /** Whether a start brings a database from before `base` up to date. */
  readonly isReplayable: (snap: string, database: Rows) => Promise<boolean>;
}

/**
 * Checks every segment of a log, then that its records make sense together.
 * @returns undefined if the log cannot be used
 */
export async function verifyLog(
  fileSystem: FileSystem,
  directory: string,
  writer: 'etcd' | 'kontiki',
  names: Names,
  findings: Findings,
): Promise<VerifiedLog | undefined> {
  const options = { fileSystem, directory, suffix: names.logSuffix, check: checkRecord };
  const problems = await verifyWal(options);
  for (const { kind, file, message } of problems) {
    if (kind === 'torn') findings.repairable(file, message, AFTER_CRASH);
    else findings.damaged(file, message, REPLACE_LOG);
  }
  if (problems.some(({ kind }) => kind === 'corrupt')) return undefined;
  const lastSegment = `${directory}/${(await fileSystem.list(directory)).findLast((name) => isSegmentName(name, names))}`;
  const records = withoutData(await readWal(options));
  let log: RecoveredRaftLog;
  try {
    log = await (writer === 'etcd' ? recoverEtcdLog(records) : recoverRaftLog(records));
  } catch (error) {
    if (!(error instanceof RaftLogError)) throw error;
    findings.damaged(directory, `${directory} is incomplete: ${error.message.split('. ')[0]}`, REPLACE_LOG);
    return undefined;
  }
  const base = log.snapshot?.index ?? 0;
  const last = log.entries.at(-1)?.index ?? base;
  const commit = log.hardState?.commit ?? 0;
  if (commit > last) {
    findings.damaged(lastSegment, `${lastSegment} ends at entry ${last}, but ${commit} are committed`, REPLACE_LOG);
  }
  const full = writer === 'etcd' && { segmentBytes: ETCD_SEGMENT_BYTES };
  return {
    log,
    base,
    last,
    lastSegment,
    mayBeCutShort: () => mayBeCutShort({ ...options, ...full }),
    isReplayable: async (snap, database) =>
      names === NAMES && isReplayable({ fileSystem, directory }, snap, log, database),
  };
}

/** The entries since the last snapshot are kept in memory, and may be large. Can be iterated again, like `records`. */
function withoutData(records: AsyncIterable<WalRecord>): AsyncIterable<WalRecord> {
  return {
    async *[Symbol.asyncIterator]() {
      for await (const record of records) {
        const entry = record.type === ENTRY ? decodeEntry(record.data) : undefined;
        yield entry?.kind === 'normal' ? encodeEntry({ ...entry, data: EMPTY }) : record;
      }
    },
  };
}
