import { decodeMemberChange, encodeMemberChange, type MemberChange } from '@kontiki/cluster';
import { type ConfState, type Entry, NO_NODE } from '@kontiki/raft';
import { decodeChange, encodeChange, stepsOf } from '@kontiki/raft/internal';
import { DataDirError } from '../layout/data-dir.js';
import { boundsOf } from './open-log.js';
import type { RaftLog, RecoveredRaftLog } from './raft-log.js';

/** What a member's whole log says about its cluster, including the entries that may not be committed. */
export interface LoggedMembers {
  /** After the last entry. */
  readonly members: ReadonlySet<bigint>;
  readonly voters: ReadonlySet<bigint>;
  /** The other members that vote at the commit index, or after any later entry. */
  readonly otherVoters: readonly bigint[];
  /** Whether the member was one of at most two voters in all these states, so that no write was committed without it. */
  readonly hasAllWrites: boolean;
  /** Whether it is the only member, and that is committed. */
  readonly isAlone: boolean;
  /** Those that the entries after the applied one have set. */
  readonly peerUrls: ReadonlyMap<bigint, readonly string[]>;
}

/** @param confState  the configuration as of `applied` */
export function readLoggedMembers(log: RecoveredRaftLog, confState: ConfState, applied: number): LoggedMembers {
  const self = log.metadata.nodeId;
  const commit = Math.max(log.hardState?.commit ?? 0, applied);
  const voters = new Set(confState.voters);
  const members = new Set([...voters, ...confState.learners, ...(confState.votersOutgoing ?? [])]);
  const peerUrls = new Map<bigint, readonly string[]>();
  let voterSets = [[...voters, ...(confState.votersOutgoing ?? [])]];
  for (const entry of log.entries) {
    if (entry.kind === 'normal' || entry.index <= applied) continue;
    const change = decodeChange(entry);
    for (const { action, node } of stepsOf(change)) {
      if (action === 'remove') members.delete(node);
      else if (action !== 'update') members.add(node);
      if (action === 'addVoter') voters.add(node);
      else if (action !== 'update') voters.delete(node);
    }
    const decoded = decodeMemberChange(change);
    if (decoded?.kind === 'add') peerUrls.set(decoded.member.id, decoded.member.peerUrls);
    else if (decoded?.kind === 'update') peerUrls.set(decoded.id, decoded.peerUrls);
    voterSets = entry.index <= commit ? [[...voters]] : [...voterSets, [...voters]];
  }
  const otherVoters = [...new Set(voterSets.flat())].filter((id) => id !== self);
  const hasAllWrites = otherVoters.length <= 1 && voterSets.every((ids) => ids.includes(self));
  const isAlone = voterSets.length === 1 && members.size === 1 && voters.has(self);
  return { members, voters, otherVoters, hasAllWrites, isAlone, peerUrls };
}

/** @throws DataDirError if the member cannot be forced, because it is not part of the configuration */
export function checkForceable({ metadata }: RecoveredRaftLog, { members }: LoggedMembers): void {
  if (members.has(metadata.nodeId)) return;
  throw new DataDirError(
    '--force-new-cluster: this member is not in the cluster its own data describes. If it is new and is to join a cluster, remove the flag',
  );
}

/**
 * Implements `--force-new-cluster`: makes this member the only one of its cluster after the permanent loss of the others. Entries that remove
 * all other members are appended to the log, and the whole log counts as committed. So acknowledged writes that reached this member are kept
 * (etcd drops entries beyond the commit index); writes that only the other members had are lost.
 *
 * @param logged  must have passed {@link checkForceable}
 * @param first  the data of entries that precede the removals, in the same write
 * @returns the log including the new entries
 */
export async function forceNewCluster(
  log: RecoveredRaftLog,
  writer: RaftLog,
  { members, voters }: LoggedMembers,
  first: readonly Uint8Array[] = [],
): Promise<RecoveredRaftLog> {
  const self = log.metadata.nodeId;
  const term = log.hardState?.term ?? 0;
  const { last } = boundsOf(log);
  const changes: MemberChange[] = [...members]
    .filter((id) => id !== self)
    .sort((a, b) => (a < b ? -1 : 1))
    .map((id) => ({ kind: 'remove', id }));
  // Promoted first: a configuration change needs a voter.
  if (!voters.has(self)) changes.unshift({ kind: 'promote', id: self });
  // The log may have the removals already, but no quorum is left to commit them.
  if (first.length + changes.length === 0 && log.hardState?.commit === last) return log;
  const added = [
    ...first.map((data) => ({ kind: 'normal' as const, data })),
    ...changes.map((change) => ({ kind: 'change' as const, data: encodeChange(encodeMemberChange(0n, change)) })),
  ].map((entry, i): Entry => ({ index: last + 1 + i, term, ...entry }));
  const hardState = { term, vote: NO_NODE, commit: last + added.length };
  await writer.append({ entries: added, hardState, mustSync: true });
  return { ...log, entries: [...log.entries, ...added], hardState };
}
