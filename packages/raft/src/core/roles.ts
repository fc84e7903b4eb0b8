import { assert } from '@kontiki/std';
import { NO_NODE, type NodeId, type Term } from '../types.js';
import { appendOwn } from './replicate.js';
import type { State } from './state.js';

/**
 * ```
 *              timeout                won                    won
 *   follower ----------> preCandidate ------> candidate ------------> leader
 *      ^  ^                  |                    |                     |
 *      |  +------------------+--------------------+                     |
 *      |          lost, a leader, or a higher term                      |
 *      +----------------------------------------------------------------+
 *                    a higher term, or no contact to a quorum
 * ```
 */

export function becomeFollower(state: State, term: Term, leader: NodeId): void {
  reset(state, term);
  state.role = 'follower';
  state.leader = leader;
  state.check();
}

/** Keeps term and vote (dissertation §9.6). */
export function becomePreCandidate(state: State): void {
  assert(state.role !== 'leader', 'a leader does not campaign');
  state.role = 'preCandidate';
  state.leader = NO_NODE;
  state.tracker.clearVotes();
  state.check();
}

/** The term of this member's next campaign. */
export function nextTerm({ term, options }: State): number {
  return Math.max(term + 1, options.minTerm);
}

export function becomeCandidate(state: State): void {
  assert(state.role !== 'leader', 'a leader does not campaign');
  reset(state, nextTerm(state));
  state.role = 'candidate';
  state.vote = state.id;
  state.check();
}

export function becomeLeader(state: State): void {
  assert(state.role === 'candidate', 'only a candidate is elected');
  reset(state, state.term);
  state.role = 'leader';
  state.leader = state.id;
  const self = state.self;
  assert(self !== undefined, 'only a member is elected');
  self.accepted(state.log.durable);
  self.becomeReplicate();
  self.active = true;
  // Unapplied entries may include a membership change.
  state.pendingChange = state.log.last;
  // A leader commits the entries of earlier terms through one of its own term (§5.4.2, §8).
  appendOwn(state, 'normal', [state.options.firstEntry(state.log.last + 1)]);
  state.check();
}

function reset(state: State, term: Term): void {
  assert(term >= state.term, 'the term must not decrease');
  if (term !== state.term) {
    state.term = term;
    state.vote = NO_NODE;
    state.outbox.dropBefore(term);
  }
  state.leader = NO_NODE;
  state.electionElapsed = 0;
  state.heartbeatElapsed = 0;
  state.drawElectionTimeout();
  state.takeOverPending = false;
  state.transferTarget = NO_NODE;
  state.pendingChange = 0;
  state.uncommittedBytes = 0;
  state.tracker.reset(state.log.last);
  state.reads.clear();
  state.offered = 0;
  state.acknowledged = 0;
  state.offeredReads = [];
}
