/*
 * A follower's proofs that its leader has another history, as after a majority was started from old copies of its
 * files. Each contradicts a safety property of raft, so no delayed, repeated or reordered message can produce one.
 */
import { equals } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { AppendMessage } from '../message.js';
import type { ReadState } from '../ready.js';
import type { State } from './state.js';

/** The context of a commit query has five words of 8 bytes: this tag, the term, the commit index, the id and a nonce. */
const QUERY_TAG = 0xff63_6f6d_6d69_743fn;
const QUERY_BYTES = 40;

/** Must be called before an append changes the log. @throws RaftError LOG_LOST */
export function checkSameHistory(state: State, message: AppendMessage): void {
  const { log } = state;
  if (message.prevIndex <= log.committed) checkCommittedTerm(state, message);
  if (message.prevIndex < log.last) checkContents(state, message);
  if (Math.max(message.prevIndex, message.commit) < log.committed && state.committedInTerm) queryCommit(state);
}

/** A leader has all committed entries (§5.4), and terms never decrease within a log. */
function checkCommittedTerm({ log }: State, message: AppendMessage): void {
  const { prevIndex, prevTerm, entries } = message;
  const index = Math.min(prevIndex + entries.length, log.committed);
  const theirs = index === prevIndex ? prevTerm : entries[index - prevIndex - 1]!.term;
  const isCompacted = log.term(index) === undefined;
  const ownIndex = isCompacted ? log.committed : index;
  const own = log.term(ownIndex);
  if (own === undefined || (isCompacted ? own >= theirs : own === theirs)) return;
  throw diverged(
    `this member has committed entry ${ownIndex} of term ${own}, but the leader has entry ${index} of term ${theirs}`,
  );
}

/**
 * A leader creates at most one entry for each index (§5.3). Only its own proposals are compared: members write the
 * entries of a bootstrap themselves, and may encode them differently.
 */
function checkContents({ log }: State, { entries, term, commit }: AppendMessage): void {
  for (const { index, kind, data, term: entryTerm } of entries) {
    if (index > log.last) return;
    if (entryTerm !== term || kind !== 'normal' || index < log.first || log.term(index) !== term) continue;
    const [own] = log.entries(index, index + 1, 0);
    if (own?.kind !== 'normal' || equals(own.data, data)) continue;
    throw diverged(
      `this member (committed up to ${log.committed}) and the leader (committed up to ${commit}) have different contents in entry ${index} of term ${term}`,
    );
  }
}

/**
 * An append with a lower commit index may just be late, so this asks for the leader's current one, as a read does. The
 * context records what this leader had committed before the request, which keeps the reply valid whenever it arrives.
 */
function queryCommit({ id, leader, term, log, random, outbox }: State): void {
  const context = new Uint8Array(QUERY_BYTES);
  const view = new DataView(context.buffer);
  // An etcd leader confirms reads by their context, so none may be used twice.
  const words = [QUERY_TAG, BigInt(term), BigInt(log.committed), id, random.bits64()];
  for (const [i, word] of words.entries()) view.setBigUint64(8 * i, word);
  outbox.send({ type: 'readIndex', from: id, to: leader, term: 0, context });
}

/** Whether a read index is the reply to {@link queryCommit}, and not to a read. */
export function isCommitQuery(context: Uint8Array): boolean {
  return context.length === QUERY_BYTES && wordOf(context, 0) === QUERY_TAG;
}

/** The commit index of a leader never decreases within its term. @throws RaftError LOG_LOST */
export function checkLeaderCommit({ context, index }: ReadState, term: number): void {
  const committed = wordOf(context, 2);
  if (BigInt(term) !== wordOf(context, 1) || index >= committed) return;
  throw diverged(
    `this member has committed entry ${committed} of term ${term}, but the leader of that term has committed only up to ${index}`,
  );
}

function wordOf(context: Uint8Array, position: number): bigint {
  return new DataView(context.buffer, context.byteOffset).getBigUint64(8 * position);
}

function diverged(proof: string): RaftError {
  return new RaftError(
    'LOG_LOST',
    `${proof}: a majority runs on old copies or was restored without this member. Each side may have writes that the ` +
      'other lacks, so keep a copy of the data of this member. To continue with the data of the majority, remove the ' +
      'member and add it anew',
  );
}
