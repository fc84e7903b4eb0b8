/*
 * A copy of a running member has its log and its database from different moments. If the database is the later one, its state is still one
 * that the member had: all of it was committed. The log then continues behind it, as after a snapshot of the leader.
 */
import { hexId } from '@kontiki/cluster';
import { assert, EMPTY } from '@kontiki/std';
import { DataDirError } from '../layout/data-dir.js';
import { type Applied, appliedIn, confStateIn, type Rows } from '../tables/meta.js';
import { boundsOf, checkApplied } from './open-log.js';
import type { RaftLog, RecoveredRaftLog } from './raft-log.js';

/** Whether the database is not too old for the log, and has applied the same entry as far as the log can tell. */
export function canContinue(log: RecoveredRaftLog, { index, term }: Applied): boolean {
  const { base } = boundsOf(log);
  const entry = log.entries[index - base - 1];
  return index >= base && (entry === undefined || term === 0 || entry.term === term);
}

/**
 * @param mayBeCutShort  must say whether the log may have lost its end, and with it entries that were acknowledged and not applied
 * @returns `log` itself if it covers the database; otherwise the log that {@link skipTo} must write
 * @throws DataDirError if the two do not belong together
 */
export async function fitLog(
  log: RecoveredRaftLog,
  database: Rows,
  walDirectory: string,
  mayBeCutShort: () => Promise<boolean>,
): Promise<RecoveredRaftLog> {
  const applied = appliedIn(database);
  const { metadata, hardState } = log;
  const confState = confStateIn(database);
  const isOwn = database.get('members', new TextEncoder().encode(hexId(metadata.nodeId))) !== undefined;
  if (applied.index > boundsOf(log).last && isOwn && confState !== undefined && !(await mayBeCutShort())) {
    // Its vote in a later term is lost. A vote for itself keeps it from casting another.
    const { term, vote } =
      hardState && hardState.term >= applied.term ? hardState : { ...applied, vote: metadata.nodeId };
    return {
      metadata,
      entries: [],
      snapshot: { ...applied, confState },
      hardState: { term, vote, commit: applied.index },
    };
  }
  checkApplied(log, applied.index, walDirectory);
  if (canContinue(log, applied)) return log;
  throw new DataDirError(
    `the database and the log in ${walDirectory} have different entries at index ${applied.index}: they are from different ` +
      'histories. Restore both from one backup, into an empty directory',
  );
}

/** Makes the log on the disk the one that {@link fitLog} has returned. The database must be durable. */
export async function skipTo({ snapshot, hardState }: RecoveredRaftLog, writer: RaftLog): Promise<void> {
  assert(snapshot !== undefined && hardState?.commit === snapshot.index, 'the log begins at the applied index');
  await writer.append({ snapshot: { meta: snapshot, data: EMPTY }, entries: [], hardState, mustSync: true });
}
