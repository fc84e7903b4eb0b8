import type { Progress } from '../progress/progress.js';
import { isVoter } from '../quorum/joint.js';
import { NO_NODE, type NodeId } from '../types.js';
import { markDue } from './replicate.js';
import { becomeFollower } from './roles.js';
import type { State } from './state.js';

/** Transfers leadership to `target` once its log is complete (dissertation §3.10); rejects proposals until then. */
export function transferLeadership(state: State, target: NodeId): void {
  const progress = state.tracker.progress.get(target);
  if (target === state.id || progress === undefined || progress.learner || target === state.transferTarget) return;
  state.transferTarget = target;
  // After one election timeout `tick` cancels the transfer.
  state.electionElapsed = 0;
  if (!finishTransfer(state, target, progress)) markDue(progress, 'append');
}

/** Ends this member's leadership. It waits two election timeouts longer than the others, so that one of them succeeds it. */
export function stepDown(state: State): void {
  becomeFollower(state, state.term, NO_NODE);
  state.electionTimeout += 2 * state.options.electionTicks;
}

/** Asks the target to campaign if its log is complete. */
export function finishTransfer(state: State, id: NodeId, progress: Progress): boolean {
  if (id !== state.transferTarget || progress.match !== state.log.last) return false;
  state.outbox.send({ type: 'timeoutNow', from: state.id, to: id, term: state.term });
  return true;
}

/**
 * Transfers leadership to the most complete voter if this leader was removed. It must not simply step down: the others may
 * not know yet that the change is committed, and may still need its vote. Until the transfer is complete it continues to
 * lead, without counting itself (dissertation §4.2.2).
 */
export function handOverWhenRemoved(state: State): void {
  const { configuration, progress } = state.tracker;
  if (state.role !== 'leader' || state.transferTarget !== NO_NODE || isVoter(configuration, state.id)) return;
  let target = NO_NODE;
  for (const id of configuration.voters) {
    if (target === NO_NODE || progress.get(id)!.match > progress.get(target)!.match) target = id;
  }
  transferLeadership(state, target);
}
