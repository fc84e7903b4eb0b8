import { RaftError } from '../errors.js';
import { membersOf } from '../membership/configuration.js';
import { fromConfState } from '../membership/restore.js';
import type { AppendMessage, HeartbeatMessage, Message, SnapshotMessage } from '../message.js';
import type { LogIndex } from '../types.js';
import { NO_NODE } from '../types.js';
import { handleTimeoutNow } from './campaign.js';
import { checkLeaderCommit, checkSameHistory, isCommitQuery } from './divergence.js';
import { acceptOffer } from './offers.js';
import { receiveReadIndex } from './read-index.js';
import type { State } from './state.js';

/** Handles a message of the current term, or without a term, as a follower. */
export function stepFollower(state: State, message: Message): void {
  switch (message.type) {
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      follow(state, message);
      break;
    case 'timeoutNow':
      handleTimeoutNow(state);
      break;
    case 'propose':
    case 'transferLeader':
      // The sender took this member for the leader: forward the message to the leader it knows.
      if (state.leader !== NO_NODE && state.leader !== message.from) {
        state.outbox.send({ ...message, to: state.leader });
      }
      break;
    case 'readIndexReply':
      if (isCommitQuery(message.context)) checkLeaderCommit(message, message.term);
      else receiveReadIndex(state, message);
      break;
    default:
      break;
  }
}

/** Handles a message that only the leader of the current term sends. */
export function follow(state: State, message: AppendMessage | HeartbeatMessage | SnapshotMessage): void {
  state.electionElapsed = 0;
  state.leader = message.from;
  if (message.type === 'append') append(state, message);
  else if (message.type === 'heartbeat') heartbeat(state, message);
  else snapshot(state, message);
}

function append(state: State, message: AppendMessage): void {
  const { log } = state;
  checkEntries(message);
  checkSameHistory(state, message);
  if (message.prevIndex < log.committed) {
    // A late message, or a probe below the commit index: the leader's log has all committed entries too (§5.4).
    accept(state, message.from, log.committed);
    return;
  }
  const lastMatching = log.tryAppend(message.prevIndex, message.prevTerm, message.entries);
  if (lastMatching !== undefined) {
    const { committed } = log;
    // After the last entry of this message the logs may still differ.
    log.commitTo(Math.min(message.commit, lastMatching));
    // News of a commit needs no reply. A lost acknowledgement is repeated after the next heartbeat.
    const isOnlyCommit = message.entries.length === 0 && log.committed > committed;
    if (!isOnlyCommit || lastMatching !== state.acknowledged) accept(state, message.from, lastMatching);
    return;
  }
  const hint = log.findConflictByTerm(Math.min(message.prevIndex, log.last), message.prevTerm);
  state.outbox.sendAfterPersist({
    type: 'appendReply',
    from: state.id,
    to: message.from,
    term: state.term,
    index: message.prevIndex,
    reject: true,
    hintIndex: hint.index,
    hintTerm: hint.term,
  });
}

function heartbeat(state: State, message: HeartbeatMessage): void {
  if (message.commit > state.log.last) {
    // A leader sends at most the index that this member has acknowledged: these entries were on its disk.
    throw new RaftError(
      'LOG_LOST',
      `this member acknowledged entries up to ${message.commit} but its log ends at ${state.log.last}: its disk lost them, ` +
        'or was rolled back to an older copy. The leader still has them: remove the member and add it anew',
    );
  }
  state.log.commitTo(message.commit);
  // The next append may be the leader's question about a lost acknowledgement.
  state.acknowledged = 0;
  const { from, context, offer } = message;
  if (offer !== undefined) acceptOffer(state, offer);
  else state.outbox.send({ type: 'heartbeatReply', from: state.id, to: from, term: state.term, context });
}

function snapshot(state: State, { from, snapshot }: SnapshotMessage): void {
  const { log } = state;
  const { index, term, confState } = snapshot.meta;
  if (index > log.committed) {
    if (log.term(index) === term) {
      // The log has these entries already; they are committed.
      log.commitTo(index);
    } else {
      // The configuration changes when the snapshot is restored, because earlier entries may not be applied yet.
      const members = membersOf(fromConfState(confState));
      if (members.includes(state.id)) log.restore(snapshot);
    }
  }
  accept(state, from, log.committed);
}

function accept(state: State, to: bigint, index: LogIndex): void {
  const { id: from, term } = state;
  state.acknowledged = index;
  state.outbox.sendAfterPersist({
    type: 'appendReply',
    from,
    to,
    term,
    index,
    reject: false,
    hintIndex: 0,
    hintTerm: 0,
  });
}

/** Throws RaftError INVALID_MESSAGE for gaps, decreasing terms, and entries of a later term than the message. */
function checkEntries({ prevIndex, prevTerm, term, entries }: AppendMessage): void {
  let lastTerm = prevTerm;
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i]!;
    if (entry.index !== prevIndex + 1 + i || entry.term < lastTerm || entry.term > term) {
      throw new RaftError(
        'INVALID_MESSAGE',
        `an append after ${prevIndex} (term ${prevTerm}) has entry ${entry.index} of term ${entry.term} at position ${i}`,
      );
    }
    lastTerm = entry.term;
  }
}
