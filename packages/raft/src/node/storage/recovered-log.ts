/* The part of a recovery that changes the log. */
import type { Clock } from '@kontiki/std';
import type { RecoveredLog } from '../../driver/ports.js';
import { type ChangeStep, type SingleChange, stepsOf } from '../../membership/change.js';
import { decodeChange, encodeChange } from '../../membership/codec.js';
import { type Entry, NO_NODE, type NodeId } from '../../types.js';
import type { FileLog } from './file-log.js';
import type { Identity } from './identity.js';
import { setClusterId } from './node-records.js';

/** The steps of all membership changes in a log, committed or not. */
export function stepsIn({ entries }: RecoveredLog): readonly ChangeStep[] {
  return entries.flatMap((entry) => (entry.kind === 'normal' ? [] : stepsOf(decodeChange(entry))));
}

/**
 * Terms are fencing tokens, and the old cluster may have had later ones than its files tell. Elections are rarer than seconds, so a new cluster
 * that begins with the seconds of the wall clock is ahead of it.
 */
export function firstTerm(clock: Clock, known: number): number {
  return Math.max(known + 1, Math.floor(clock.now() / 1000));
}

/**
 * Commits the whole log, and after it the new id of the cluster and the removal of all other members. The stored commit index
 * lags behind, so an entry after it may have been acknowledged. To be repeated if it is interrupted.
 */
export async function finishRecovery(log: FileLog, identity: Identity, clock: Clock): Promise<RecoveredLog> {
  const { recovered } = log;
  const { snapshot, entries, hardState: before } = recovered;
  const self = identity.memberId;
  const { voters, learners } = snapshot?.confState ?? { voters: identity.firstMembers, learners: [] };
  const others = new Set([...voters, ...learners, ...stepsIn(recovered).map(({ node }) => node)]);
  const change = (action: ChangeStep['action'], node: NodeId): SingleChange => ({
    kind: 'change',
    id: 0n,
    step: { action, node },
    context: new Uint8Array(0),
  });
  const changes = [
    setClusterId(identity.cluster.id!, 0n),
    change('addVoter', self),
    ...[...others].filter((id) => id !== self && id !== NO_NODE).map((id) => change('remove', id)),
  ];
  const last = entries.at(-1) ?? snapshot!;
  const term = firstTerm(clock, Math.max(before?.term ?? 0, last.term));
  const added = changes.map(
    (each, at): Entry => ({ index: last.index + 1 + at, term, kind: 'change', data: encodeChange(each) }),
  );
  const hardState = { term, vote: self, commit: last.index + added.length };
  await log.append({ entries: added, hardState, mustSync: true });
  await identity.finish();
  return { ...recovered, entries: [...entries, ...added], hardState };
}
