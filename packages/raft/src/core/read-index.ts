import { assert } from '@kontiki/std';
import type { ReadIndexMessage, ReadIndexReplyMessage } from '../message.js';
import { areQuorum } from '../quorum/joint.js';
import { type LogIndex, NO_NODE, type NodeId, type Term } from '../types.js';
import { type ConfirmedRead, contextRound, type ReadRequest, roundContext } from './pending-reads.js';
import { markDue, sendHeartbeats } from './replicate.js';
import type { State } from './state.js';

/**
 * Linearizable reads without a log entry (dissertation §6.4): the leader notes its commit index and confirms its
 * leadership with a quorum. Any member that has applied the log up to that index can then serve the read.
 */

/** @returns false if there is no leader or too many reads wait; the caller repeats the request later */
export function requestRead(state: State, request: ReadRequest): boolean {
  if (state.role === 'leader') {
    // A new leader has all committed entries but does not know the commit index (§8).
    if (!state.committedInTerm) return state.reads.postpone(request);
    return state.reads.add(request, highestAcknowledged(state));
  }
  // Only requests of its own callers: followers that forward each other's requests could do so in circles.
  if (state.leader === NO_NODE || request.from !== state.id) return false;
  const term = state.options.directReads(state.leader) ? state.term : 0;
  state.outbox.send({ type: 'readIndex', from: state.id, to: state.leader, term, context: request.context });
  return true;
}

/** Leader: no member can have acknowledged a later entry in this term. */
function highestAcknowledged({ log, offered }: State): LogIndex {
  return Math.max(log.committed, offered);
}

/** Leader: handles the request of another member. */
export function answerRead(state: State, { from, term, context }: ReadIndexMessage): void {
  const index = directReadIndex(state, from, term);
  if (index === undefined) requestRead(state, { from, context });
  else if (index > state.log.committed && state.options.followerCommit(from)) {
    // The follower knows of the commit sooner than this member.
    state.outbox.send({ type: 'readIndexReply', from: state.id, to: from, term, index, context, isOffer: true });
  } else complete(state, { from, context, index });
}

/**
 * The read index for requests after whose arrival `follower` was still in `term`. That confirms the leader as its reply
 * to a heartbeat would. Undefined unless this member leads in that term, and the two are a quorum.
 */
export function directReadIndex(state: State, follower: NodeId, term: Term): LogIndex | undefined {
  if (state.role !== 'leader' || term !== state.term || !state.committedInTerm) return undefined;
  return areQuorum(state.tracker.configuration, state.id, follower) ? highestAcknowledged(state) : undefined;
}

/** Follower: handles the reply to its request. */
export function receiveReadIndex(state: State, { context, index, isOffer }: ReadIndexReplyMessage): void {
  if (isOffer) complete(state, { from: state.id, context, index });
  else state.confirmedReads.push({ context, index });
}

/** Completes the reads whose offered index has been committed. */
export function flushOfferedReads(state: State): void {
  if (state.offeredReads.length === 0) return;
  for (const read of state.offeredReads.splice(0)) complete(state, read);
}

/** The read index of a leader that is the single voter: it needs no confirmation. Else undefined. */
export function ownReadIndex(state: State): LogIndex | undefined {
  const { voters, outgoing } = state.tracker.configuration;
  if (state.role !== 'leader' || voters.size !== 1 || outgoing.size !== 0 || !voters.has(state.id)) return undefined;
  assert(state.offered <= state.log.committed, 'an offer has outlasted the removal of the other voters');
  return state.committedInTerm ? state.log.committed : undefined;
}

/** Starts the next round, if reads wait for it; a single voter confirms it immediately. */
export function flushReads(state: State): void {
  if (!state.reads.canStartRound) return;
  sendHeartbeats(state, roundContext(state.reads.startRound()));
  completeConfirmed(state);
}

/** A member has replied to a heartbeat, which confirms this leader. */
export function acknowledgeRound(state: State, from: bigint, context: Uint8Array): void {
  state.reads.acknowledge(from, contextRound(context));
  completeConfirmed(state);
}

/** Also to be called after a membership change, because the quorum may have become smaller. */
export function completeConfirmed(state: State): void {
  for (const read of state.reads.takeConfirmed(state.id, state.tracker.configuration)) complete(state, read);
}

function complete(state: State, read: ConfirmedRead): void {
  const { from, context, index } = read;
  if (index > state.log.committed) {
    // The entry may be lost with this leader, and the caller would then wait for an index that nobody writes.
    if (state.offeredReads.length < state.options.maxPendingReads) state.offeredReads.push(read);
    return;
  }
  if (from === state.id) {
    state.confirmedReads.push({ context, index });
    return;
  }
  state.outbox.send({ type: 'readIndexReply', from: state.id, to: from, term: state.term, index, context });
  // The read waits until the member has applied the log up to the index.
  const progress = state.tracker.progress.get(from);
  if (progress !== undefined && progress.sentCommit < index) markDue(progress, 'append');
}
