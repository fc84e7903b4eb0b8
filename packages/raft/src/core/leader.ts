import { RaftError } from '../errors.js';
import { decodeChange } from '../membership/codec.js';
import type { AppendReplyMessage, HeartbeatReplyMessage, Message, ProposedEntry } from '../message.js';
import type { Progress } from '../progress/progress.js';
import { isVoter } from '../quorum/joint.js';
import { type EntryKind, NO_NODE } from '../types.js';
import { acknowledgeRound, answerRead } from './read-index.js';
import { checkChange } from './reconfigure.js';
import { appendOwn, markDue, maybeCommit } from './replicate.js';
import type { State } from './state.js';
import { finishTransfer, transferLeadership } from './transfer.js';

/** Why a leader rejects proposals: it was removed, transfers its leadership, or reached `maxUncommittedBytes`. */
export type ProposalRejection = 'removed' | 'transferring' | 'full';

/** Handles a message of the current term, or without a term, as the leader. */
export function stepLeader(state: State, message: Message): void {
  switch (message.type) {
    case 'propose':
      proposeForwarded(state, message.entries);
      return;
    case 'readIndex':
      answerRead(state, message);
      return;
    case 'transferLeader':
      transferLeadership(state, message.from);
      return;
  }
  const progress = state.tracker.progress.get(message.from);
  // Replies of removed members are ignored.
  if (progress === undefined || message.from === state.id) return;
  if (message.type === 'appendReply') appendReply(state, progress, message);
  else if (message.type === 'heartbeatReply') heartbeatReply(state, progress, message);
}

/**
 * Appends proposals to the log, in order, as many as the limit on uncommitted bytes allows.
 *
 * @param first index in `data` of the first proposal
 * @returns how many were accepted, and why not all
 */
export function propose(
  state: State,
  kind: EntryKind,
  data: readonly Uint8Array[],
  first = 0,
): { accepted: number; refused?: ProposalRejection } {
  if (!isVoter(state.tracker.configuration, state.id)) return { accepted: 0, refused: 'removed' };
  if (state.transferTarget !== NO_NODE) return { accepted: 0, refused: 'transferring' };
  let bytes = state.uncommittedBytes;
  let end = first;
  for (; end < data.length; end++) {
    const size = data[end]!.length;
    // If nothing is uncommitted, one proposal of any size is accepted; an empty one always is.
    if (bytes > 0 && size > 0 && bytes + size > state.options.maxUncommittedBytes) break;
    bytes += size;
  }
  if (end > first) appendOwn(state, kind, data, first, end);
  const accepted = end - first;
  return end === data.length ? { accepted } : { accepted, refused: 'full' };
}

/** Proposals forwarded by a follower. Rejected ones are dropped; they time out there. */
function proposeForwarded(state: State, entries: readonly ProposedEntry[]): void {
  let normal: Uint8Array[] = [];
  for (const entry of entries) {
    if (entry.kind === 'normal') {
      normal.push(entry.data);
      continue;
    }
    propose(state, 'normal', normal);
    normal = [];
    proposeChange(state, entry);
  }
  if (normal.length > 0) propose(state, 'normal', normal);
}

function proposeChange(state: State, entry: ProposedEntry): void {
  try {
    appendChange(state, entry);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
  }
}

/** Appends a membership change. Throws as {@link checkChange}, and INVALID_CHANGE if it cannot be decoded. */
export function appendChange(state: State, entry: ProposedEntry): { accepted: number; refused?: ProposalRejection } {
  checkChange(state, decodeChange(entry));
  const result = propose(state, entry.kind, [entry.data]);
  if (result.accepted === 1) state.pendingChange = state.log.last;
  return result;
}

function appendReply(state: State, progress: Progress, message: AppendReplyMessage): void {
  progress.active = true;
  const { log } = state;
  if (message.index > log.last) {
    throw new RaftError(
      'INVALID_MESSAGE',
      `member ${message.from} acknowledged entry ${message.index}, but the leader's log ends at ${log.last}`,
    );
  }
  if (message.reject) {
    const { hintIndex, hintTerm } = message;
    // Both members skip whole terms: the follower has skipped its entries of later terms than ours, and we do the same.
    const mayMatch = hintTerm > 0 ? log.findConflictByTerm(Math.min(hintIndex, log.last), hintTerm).index : hintIndex;
    if (progress.rejected(message.index, mayMatch)) markDue(progress, 'append');
    return;
  }
  const advanced = progress.accepted(message.index);
  if (!advanced && !(progress.state === 'probe' && progress.match === message.index)) return;
  if (progress.state === 'replicate') progress.inflights.free(message.index);
  else if (progress.state === 'probe' || progress.match + 1 >= log.first) progress.becomeReplicate();
  if (!maybeCommit(state)) markDue(progress, 'new');
  finishTransfer(state, message.from, progress);
}

function heartbeatReply(state: State, progress: Progress, message: HeartbeatReplyMessage): void {
  progress.active = true;
  progress.probeSent = false;
  if (progress.match < state.log.last || progress.state === 'probe') markDue(progress, 'append');
  acknowledgeRound(state, message.from, message.context);
}
