import { membersOf } from '../membership/configuration.js';
import type { PreVoteMessage, PreVoteReplyMessage, VoteMessage, VoteReplyMessage } from '../message.js';
import { isVoter } from '../quorum/joint.js';
import { NO_NODE, type NodeId } from '../types.js';
import { becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate, nextTerm } from './roles.js';
import type { State } from './state.js';

/**
 * Starts an election (§5.2), with a pre-vote unless the leader requested the election.
 * No effect on a leader, on a member that cannot lead, or before a committed membership change is applied.
 */
export function campaign(state: State, reason: 'timeout' | 'transfer'): void {
  if (state.role === 'leader' || !state.promotable || hasUnappliedChange(state)) return;
  if (reason === 'timeout' && state.options.preVote) preCampaign(state);
  else realCampaign(state, reason === 'transfer');
}

/** The leader transfers leadership to this member: campaigns now, or once committed membership changes are applied. */
export function handleTimeoutNow(state: State): void {
  state.takeOverPending = state.log.restoring || hasUnappliedChange(state);
  campaign(state, 'transfer');
}

/** To be called after entries were applied. */
export function takeOverWhenApplied(state: State): void {
  if (state.takeOverPending) handleTimeoutNow(state);
}

/** Part of the election timeout within which followers campaign, at random times, after the leader's process has ended. */
const EARLY_TIMEOUT_FRACTION = 0.4;
/** Part of the election timeout by which that time begins later after each campaign that has failed. */
const RETRY_FRACTION = 0.2;
const EARLY_RETRIES = 3;

/**
 * The leader's process seems to have ended: this member stops following it and shortens its election timeout. If the
 * leader sends another message, it is followed again; while a majority has contact with it, no candidate can win (§5.2,
 * dissertation §9.6).
 */
export function handleLeaderExit(state: State, id: NodeId): void {
  if (state.leader !== id || state.role !== 'follower') return;
  state.leader = NO_NODE;
  state.campaignsSinceExit = 0;
  shortenTimeout(state);
}

/**
 * After the leader's process has ended, a campaign fails if the vote is split, or if the others have not noticed yet.
 * The next few follow early too, each later than the last, in case the election is only slow.
 */
function shortenTimeout(state: State): void {
  const { campaignsSinceExit: campaigns, options } = state;
  if (campaigns > EARLY_RETRIES) return;
  const minTicks = Math.max(1, Math.round(options.electionTicks * campaigns * RETRY_FRACTION));
  const remainingTicks = minTicks + state.random.int(Math.ceil(options.electionTicks * EARLY_TIMEOUT_FRACTION));
  state.electionElapsed = Math.max(state.electionElapsed, state.electionTimeout - remainingTicks);
}

function preCampaign(state: State): void {
  becomePreCandidate(state);
  shortenTimeout(state);
  for (const to of voters(state)) {
    const { last: lastIndex, lastTerm } = state.log;
    state.outbox.send({ type: 'preVote', from: state.id, to, term: nextTerm(state), lastIndex, lastTerm });
  }
  state.tracker.recordVote(state.id, true);
  tally(state);
}

function realCampaign(state: State, transfer: boolean): void {
  becomeCandidate(state);
  if (!transfer) shortenTimeout(state);
  for (const to of voters(state)) {
    const { last: lastIndex, lastTerm } = state.log;
    state.outbox.sendAfterPersist({
      type: 'vote',
      from: state.id,
      to,
      term: state.term,
      lastIndex,
      lastTerm,
      transfer,
    });
  }
  // Its own vote counts once it is durable: see voteIsDurable.
}

/** This member's vote in the current term is durable. */
export function voteIsDurable(state: State): void {
  if (state.role !== 'candidate') return;
  state.tracker.recordVote(state.id, true);
  tally(state);
}

/** Counts the votes, and changes the role if the election is decided. */
export function tally(state: State): void {
  switch (state.tracker.voteResult()) {
    case 'won':
      if (state.role === 'preCandidate') realCampaign(state, false);
      else becomeLeader(state);
      break;
    case 'lost':
      becomeFollower(state, state.term, NO_NODE);
      break;
    case 'pending':
      break;
  }
}

/**
 * Replies to a candidate (§5.2, §5.4.1): grants one vote per term, and only if the candidate's log is at least as complete.
 * Learners vote too: the candidate may know of a promotion that this member has not applied yet.
 */
export function answerVote(state: State, message: VoteMessage | PreVoteMessage): void {
  const canVote = state.vote === message.from || (state.vote === NO_NODE && state.leader === NO_NODE);
  const isForLaterTerm = message.type === 'preVote' && message.term > state.term;
  const granted = (canVote || isForLaterTerm) && state.log.isUpToDate(message.lastIndex, message.lastTerm);
  if (message.type === 'preVote') {
    // A grant carries the requested term, a rejection the current one.
    const term = granted ? message.term : state.term;
    state.outbox.send(preVoteReply(state, message, term, !granted));
    return;
  }
  if (granted) {
    state.vote = message.from;
    state.electionElapsed = 0;
  }
  const reply: VoteReplyMessage = {
    type: 'voteReply',
    from: state.id,
    to: message.from,
    term: state.term,
    reject: !granted,
  };
  state.outbox.sendAfterPersist(reply);
}

export function preVoteReply(state: State, to: { from: bigint }, term: number, reject: boolean): PreVoteReplyMessage {
  return { type: 'preVoteReply', from: state.id, to: to.from, term, reject };
}

function voters(state: State): readonly bigint[] {
  const { configuration } = state.tracker;
  return membersOf(configuration).filter((id) => id !== state.id && isVoter(configuration, id));
}

/** A leader must have applied all committed membership changes. */
function hasUnappliedChange({ log, options }: State): boolean {
  for (let at = log.applied + 1; at <= log.committed;) {
    const entries = log.entries(at, log.committed + 1, options.maxApplyBytes);
    if (entries.some(({ kind }) => kind !== 'normal')) return true;
    at += entries.length;
  }
  return false;
}
