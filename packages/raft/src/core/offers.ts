/*
 * Commits at a follower. If the leader and one follower are a quorum, an entry of the leader's term is committed once it
 * is durable on both. The leader offers its durable index, so the follower knows that a round trip earlier.
 */
import { assert, EMPTY } from '@kontiki/std';
import { areQuorum } from '../quorum/joint.js';
import type { LogIndex } from '../types.js';
import type { State } from './state.js';

/** Leader: offers the durable entries that were sent, but are not committed yet. */
export function flushOffers(state: State): void {
  const { id: from, term, log, tracker, options } = state;
  // An unapplied membership change may require another quorum for the entries after it.
  if (state.pendingChange > log.applied) return;
  for (const [to, progress] of tracker.progress) {
    if (!options.followerCommit(to) || to === from || progress.state !== 'replicate') continue;
    const offer = Math.min(log.durable, progress.next - 1);
    if (offer <= Math.max(log.committed, progress.sentCommit)) continue;
    if (!state.committedInTerm || !areQuorum(tracker.configuration, from, to)) continue;
    assert(!progress.learner, 'a learner must not complete a quorum');
    assert(log.term(offer) === term, 'an entry of an earlier term must not be offered');
    state.offered = Math.max(state.offered, offer);
    // The offer replaces the notice of the commit. If it is lost, a heartbeat has the commit index.
    progress.sentCommit = offer;
    const commit = Math.min(progress.match, log.committed);
    state.outbox.send({ type: 'heartbeat', from, to, term, commit, context: EMPTY, offer });
  }
}

/** Follower: an offer may arrive before its entries, or before they are durable. */
export function acceptOffer(state: State, offer: LogIndex): void {
  state.offered = Math.max(state.offered, offer);
  commitOffered(state);
}

/** Follower: to be called when the offer or the durable index has risen. */
export function commitOffered({ log, term, offered }: State): void {
  const index = Math.min(offered, log.durable);
  // An entry of an earlier term may differ from the one that the leader has at this index.
  if (index > log.committed && log.term(index) === term) log.commitTo(index);
}
