import { assert } from '@kontiki/std';
import type { LogIndex } from '../types.js';
import { Inflights } from './inflights.js';

/**
 * The replication progress of one member, on the leader.
 *
 * ```
 *            accepted                  the log no longer has the entries it needs
 *   probe ------------> replicate      probe, replicate ------------> snapshot
 *     ^                    |                                             |
 *     |  rejected, or lost |          delivered, failed, or              |
 *     +--------------------+   <-----  an acknowledgement the log reaches +
 * ```
 * - probe: finds the last matching entry. One append at a time; the next after its reply or that of a heartbeat.
 * - replicate: appends are pipelined within the window of {@link Inflights}.
 * - snapshot: no appends until the snapshot was delivered or failed.
 *
 * Invariants: 0 ≤ match < next; in flight only while replicating.
 */
export class Progress {
  /** Last index known to be durable on the member. */
  match: LogIndex = 0;
  /** The next entry to send. */
  next: LogIndex;
  state: 'probe' | 'replicate' | 'snapshot' = 'probe';
  /** In state `snapshot`: the index of the snapshot that was sent. */
  pendingSnapshot: LogIndex = 0;
  /** In state `probe`: an append was sent and neither it nor a heartbeat has a reply yet. */
  probeSent = false;
  /** In state `probe`: appends with entries that were sent since the last reply to one. */
  unansweredProbes = 0;
  /** Needs a snapshot that has to be captured first. */
  wantsSnapshot = false;
  /** Whether the member has replied since the last quorum check. */
  active: boolean;
  /** The last commit index sent, to avoid empty appends without a higher one. */
  sentCommit: LogIndex = 0;
  /** What to send with the next ready bundle: see `markDue`. */
  pendingSend: 'nothing' | 'new' | 'append' = 'nothing';
  learner: boolean;
  readonly inflights: Inflights;

  constructor(options: {
    readonly next: LogIndex;
    readonly learner: boolean;
    readonly active: boolean;
    readonly maxInflightMessages: number;
    readonly maxInflightBytes: number;
  }) {
    this.next = options.next;
    this.learner = options.learner;
    this.active = options.active;
    this.inflights = new Inflights(options.maxInflightMessages, options.maxInflightBytes);
  }

  get paused(): boolean {
    if (this.state === 'probe') return this.probeSent || this.wantsSnapshot;
    return this.state === 'snapshot' || this.inflights.full;
  }

  becomeProbe(): void {
    // After a snapshot the follower's log is expected to end at its index.
    this.next = this.state === 'snapshot' ? Math.max(this.match, this.pendingSnapshot) + 1 : this.match + 1;
    this.#enter('probe');
  }

  becomeReplicate(): void {
    this.#enter('replicate');
    this.next = this.match + 1;
  }

  becomeSnapshot(index: LogIndex): void {
    this.#enter('snapshot');
    this.pendingSnapshot = index;
    this.next = index + 1;
  }

  /** An append with `count` entries was sent; 0 if it only carries the commit index. */
  sent(count: number, bytes: number, commit: LogIndex): void {
    this.sentCommit = Math.max(this.sentCommit, commit);
    if (this.state === 'replicate') {
      if (count === 0) return;
      this.next += count;
      this.inflights.add(this.next - 1, bytes);
    } else {
      assert(this.state === 'probe', 'an append was sent while a snapshot is pending');
      this.probeSent = true;
      if (count > 0) this.unansweredProbes++;
    }
  }

  /** All entries up to `index` are durable on the member. @returns false if that was known */
  accepted(index: LogIndex): boolean {
    this.next = Math.max(this.next, index + 1);
    if (index <= this.match) return false;
    this.match = index;
    this.probeSent = false;
    this.unansweredProbes = 0;
    return true;
  }

  /**
   * An append after `rejected` did not match.
   *
   * @param hint the highest index at which the logs may match
   * @returns false if the reply is outdated and was ignored
   */
  rejected(rejected: LogIndex, hint: LogIndex): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.becomeProbe();
      return true;
    }
    // While probing, only the reply to the last append counts. No append follows a pending snapshot: the reply is older.
    if (this.state === 'snapshot' || this.next - 1 !== rejected) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
    this.probeSent = false;
    this.unansweredProbes = 0;
    return true;
  }

  #enter(state: Progress['state']): void {
    this.state = state;
    this.pendingSnapshot = 0;
    this.probeSent = false;
    this.unansweredProbes = 0;
    this.wantsSnapshot = false;
    this.inflights.clear();
  }
}
