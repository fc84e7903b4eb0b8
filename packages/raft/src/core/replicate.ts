import type { Message } from '../message.js';
import type { Progress } from '../progress/progress.js';
import { type Entry, type EntryKind, entryBytes, type NodeId, type Snapshot } from '../types.js';
import type { State } from './state.js';

/**
 * The leader's side of replication (§5.3, §7).
 *
 * While messages are stepped, members are only marked as due. {@link flushAppends} creates the appends once per ready
 * bundle, so all entries that arrived together are sent together.
 */

/**
 * Further probes are empty until one has a reply. Each reply to a heartbeat causes a probe, and each read a heartbeat: a
 * member whose disk hangs would get the same entries thousands of times a second.
 */
const MAX_FULL_PROBES = 3;

/** Marks every other member: see {@link markDue}. */
export function markAllDue(state: State, due: 'new' | 'append'): void {
  for (const [id, progress] of state.tracker.progress) if (id !== state.id) markDue(progress, due);
}

/** @param due `new`: an append only if there are new entries or a higher commit index; `append`: in any case */
export function markDue(progress: Progress, due: 'new' | 'append'): void {
  if (progress.pendingSend !== 'append') progress.pendingSend = due;
}

/** Appends `data[from, to)` as entries of the leader's term to its log (§5.3). The next flush sends them. */
export function appendOwn(
  state: State,
  kind: EntryKind,
  data: readonly Uint8Array[],
  from = 0,
  to: number = data.length,
): void {
  const { log, term } = state;
  const start = log.last + 1 - from;
  const entries: Entry[] = [];
  for (let at = from; at < to; at++) {
    const each = data[at]!;
    entries.push({ index: start + at, term, kind, data: each });
    state.uncommittedBytes += each.length;
  }
  log.append(entries);
  markAllDue(state, 'new');
}

/**
 * Raises the commit index to the last entry that is durable on a quorum, if it is of the leader's own term (§5.3, §5.4.2).
 * Entries of earlier terms are committed only through a later one of this term; figure 8 shows why.
 */
export function maybeCommit(state: State): boolean {
  const index = Math.min(state.tracker.quorumIndex(), state.log.last);
  if (index <= state.log.committed || state.log.term(index) !== state.term) return false;
  state.log.commitTo(index);
  markAllDue(state, 'new');
  state.reads.admitPostponed(index);
  return true;
}

/** Sends a heartbeat to every other member, with the commit index as far as its log is known to match. */
export function sendHeartbeats(state: State, context: Uint8Array): void {
  for (const [id, progress] of state.tracker.progress) {
    if (id === state.id) continue;
    const commit = Math.min(progress.match, state.log.committed);
    progress.sentCommit = Math.max(progress.sentCommit, commit);
    state.outbox.send({ type: 'heartbeat', from: state.id, to: id, term: state.term, commit, context });
  }
}

/** Sends the appends that are due, as far as the window of each member allows. */
export function flushAppends(state: State): void {
  for (const [id, progress] of state.tracker.progress) {
    if (progress.pendingSend === 'nothing') continue;
    let evenIfEmpty = progress.pendingSend === 'append';
    progress.pendingSend = 'nothing';
    while (sendAppend(state, id, progress, evenIfEmpty)) evenIfEmpty = false;
  }
}

/** Sends a captured snapshot to the members that still need one. */
export function sendSnapshots(state: State, snapshot: Snapshot): void {
  for (const [id, progress] of state.tracker.progress) {
    if (!progress.wantsSnapshot) continue;
    progress.wantsSnapshot = false;
    if (state.log.term(progress.next - 1) !== undefined || snapshot.meta.index <= progress.match) {
      markDue(progress, 'append');
    } else {
      progress.becomeSnapshot(snapshot.meta.index);
      state.outbox.send({ type: 'snapshot', from: state.id, to: id, term: state.term, snapshot });
    }
  }
}

/**
 * Whether a member must learn of the commit index now. While later entries are being committed, an append or a commit follows soon, and has
 * the index as well. But a membership change must be known before the leader can crash: it may be needed to elect the next one.
 */
function needsCommitNow({ log, pendingChange }: State, { sentCommit }: Progress): boolean {
  return log.committed === log.last || (sentCommit < pendingChange && pendingChange <= log.committed);
}

/** Sends one append. @returns false if the window is full or there is nothing to send */
function sendAppend(state: State, to: NodeId, progress: Progress, evenIfEmpty: boolean): boolean {
  // If the window is full, an empty append detects whether the messages in flight were lost.
  const windowFull = progress.state === 'replicate' && progress.inflights.full;
  if (progress.paused && !(windowFull && evenIfEmpty)) return false;
  const { log } = state;
  const prevIndex = progress.next - 1;
  const prevTerm = log.term(prevIndex);
  if (prevTerm === undefined || progress.next < log.first) {
    // No snapshot is captured for a member that may be down.
    if (progress.active) progress.wantsSnapshot = true;
    return false;
  }
  const isEmpty = windowFull || progress.unansweredProbes >= MAX_FULL_PROBES;
  const entries = isEmpty ? [] : log.entries(progress.next, log.last + 1, state.options.maxMessageBytes);
  const hasNewCommit = log.committed > progress.sentCommit && progress.sentCommit < prevIndex;
  if (entries.length === 0 && !evenIfEmpty && !(hasNewCommit && needsCommitNow(state, progress))) return false;
  const commit = log.committed;
  const message: Message = {
    type: 'append',
    from: state.id,
    to,
    term: state.term,
    prevIndex,
    prevTerm,
    entries,
    commit,
  };
  state.outbox.send(message);
  progress.sent(
    entries.length,
    entries.reduce((sum, entry) => sum + entryBytes(entry), 0),
    commit,
  );
  return true;
}
