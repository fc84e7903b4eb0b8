/*
 * Reads a log in bounded memory. An earlier release, or a member with a larger budget, may have written far more since
 * its last snapshot than this process can hold beside its index. The database has applied nearly all of that.
 */
import { type ConfState, NO_NODE } from '@kontiki/raft';
import { EMPTY } from '@kontiki/std';
import type { WalRecord } from '@kontiki/wal';
import { type RecoveredRaftLog, recoverRaftLog } from './raft-log.js';
import { decodeEntry, ENTRY, encodeEntry, indexOfEntry, SNAPSHOT } from './raft-records.js';

type Records = AsyncIterable<WalRecord>;

/**
 * Recovers a log with the index and term of every entry, but with at most `maxBytes` of their data.
 * @returns `isComplete`: no entry of the result lacks its data
 */
export async function readBounded(
  records: Records,
  maxBytes: number,
): Promise<{ readonly log: RecoveredRaftLog; readonly isComplete: boolean }> {
  let [bytes, lastOmitted] = [0, 0];
  const log = await recoverRaftLog(records, (record) => {
    bytes = record.type === SNAPSHOT ? 0 : bytes + record.data.length;
    if (record.type !== ENTRY || bytes <= maxBytes) return record;
    lastOmitted = Math.max(lastOmitted, indexOfEntry(record.data));
    return withoutData(record);
  });
  return { log, isComplete: lastOmitted <= (log.snapshot?.index ?? 0) };
}

/**
 * Recovers a log as if a snapshot had been saved at the applied index, which the log must cover.
 * @param confState  as of that index
 */
export async function readUnapplied(
  records: Records,
  applied: number,
  confState: ConfState,
): Promise<RecoveredRaftLog> {
  const log = await recoverRaftLog(records, (record) =>
    record.type === ENTRY && indexOfEntry(record.data) <= applied ? withoutData(record) : record,
  );
  const at = log.entries.findIndex(({ index }) => index === applied);
  if (at < 0) return log;
  const { term } = log.entries[at]!;
  const { metadata, hardState = { term, vote: NO_NODE, commit: 0 } } = log;
  return {
    metadata,
    entries: log.entries.slice(at + 1),
    snapshot: { index: applied, term, confState },
    // The commit index is not synced, so a power cut may have left it behind the database.
    hardState: { ...hardState, commit: Math.max(hardState.commit, applied) },
  };
}

function withoutData({ data }: WalRecord): WalRecord {
  return encodeEntry({ ...decodeEntry(data), data: EMPTY });
}
