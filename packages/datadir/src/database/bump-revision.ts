/*
 * After a recovery, clients may have seen revisions that the recovered data lacks. Raising the revision keeps them from
 * being used again, and compacting it makes watchers read their keys anew.
 */
import type { Backend } from '@kontiki/mvcc';
import { markScheduled } from '@kontiki/mvcc/internal';
import { assert, EMPTY } from '@kontiki/std';
import type { RaftLog, RecoveredRaftLog } from '../log/raft-log.js';
import { MetaTable } from '../tables/meta.js';

/** What members that are restored apart add to the revision. It is fixed, so that they agree. */
export const DEFAULT_REVISION_BUMP = 1_000_000_000;

/** The start of 2027. */
const CLOCK_EPOCH_MS = 1_798_761_600_000;
/** More than a cluster writes. */
const REVISIONS_PER_MS = 100;
/** Clients in Lua print 14 digits. The clock gets there in 2058. */
const MAX_CLOCK_REVISION = 1e14 - 1e12;

/**
 * The revision after a recovery that one machine decides. It follows the clock, so it is also above the revisions of
 * earlier recoveries from the same data, of which that data has no trace.
 */
export function raisedRevision(current: number, nowMs: number): number {
  const byClock = Math.floor(nowMs - CLOCK_EPOCH_MS) * REVISIONS_PER_MS;
  return byClock > current && byClock < MAX_CLOCK_REVISION ? byClock : current + DEFAULT_REVISION_BUMP;
}

/**
 * Gives a database the same rows as a restore with this revision would, durably. The next store compacts it.
 * @param backend  no store may be open on it
 * @param revision  must be above the current one
 */
export function bumpRevision(backend: Backend, revision: number): Promise<void> {
  backend.history.add(revision, 0, false, 0);
  markScheduled(backend, revision);
  return backend.commit({ sync: true });
}

/**
 * Replaces a log by a snapshot mark of a new term, because its entries no longer lead to the database. Other members
 * then get a snapshot, and no repair applies the entries to an older database.
 * @param backend  must have applied the whole log, durably
 */
export async function discardLog(log: RecoveredRaftLog, writer: RaftLog, backend: Backend): Promise<RecoveredRaftLog> {
  const meta = new MetaTable(backend);
  const [{ index }, confState] = [meta.applied(), meta.confState()];
  assert(log.hardState?.commit === index && confState !== undefined, 'the database has applied the whole log');
  const term = log.hardState.term + 1;
  const hardState = { term, vote: log.metadata.nodeId, commit: index };
  const snapshot = { index, term, confState };
  // First, so that no crash leaves a mark beyond the member's term.
  await writer.append({ entries: [], hardState, mustSync: true });
  await writer.append({ snapshot: { meta: snapshot, data: EMPTY }, entries: [], mustSync: true });
  meta.saveApplied(snapshot);
  await backend.commit({ sync: true });
  return { metadata: log.metadata, entries: [], snapshot, hardState };
}
