import type { MemoryLog } from '../log/memory-log.js';
import type { RawNode } from '../raw-node.js';
import type { FollowerStatus } from '../status.js';
import type { LogIndex, NodeId } from '../types.js';
import type { LogOverflow } from './ports.js';
import type { ReceiverLog } from './receiver-log.js';

/** Applied entries that stay in memory between two snapshots, at least. A single member keeps no more. */
const MIN_ENTRIES = 1000;
/** Entries are dropped so many at a time. */
const STEP_ENTRIES = 250;

/** Limits on the applied entries that stay in memory, so that slow followers need no snapshot. */
export interface RetentionLimits {
  readonly catchUpEntries: number;
  readonly catchUpBytes: number;
  /** Replaces `catchUpBytes` for the entries after a snapshot that was sent. */
  readonly afterSnapshotBytes: number;
}

/**
 * Drops applied entries from memory: long-lived objects are much of what a write costs.
 *
 * The entries after a snapshot that is sent stay until its receiver has caught up, as far as `afterSnapshotBytes` allows: it would need
 * another snapshot without them. Beyond that they go to the {@link ReceiverLog}, if there is one.
 */
export class LogRetention {
  readonly #log: MemoryLog;
  readonly #node: Pick<RawNode, 'isAlone' | 'status'>;
  readonly #limits: RetentionLimits;
  readonly #overflow: LogOverflow | undefined;
  readonly #receiverLog: ReceiverLog | undefined;
  /** Members that were sent a snapshot, and have not come within `catchUpEntries` and `catchUpBytes` since. */
  #receivers = new Set<NodeId>();
  /** The index of the snapshot that is being captured. */
  #capturing: LogIndex | undefined;
  /** The log is trimmed again at this index, or this size. */
  #dueIndex = 0;
  #dueBytes = 0;

  constructor(
    log: MemoryLog,
    node: Pick<RawNode, 'isAlone' | 'status'>,
    limits: RetentionLimits,
    outside: { readonly overflow: LogOverflow | undefined; readonly receiverLog: ReceiverLog | undefined },
  ) {
    this.#log = log;
    this.#node = node;
    this.#limits = limits;
    this.#overflow = outside.overflow;
    this.#receiverLog = outside.receiverLog;
  }

  /** A snapshot up to `index` is saved: what is further behind than `catchUpEntries` gets one. */
  saved(index: LogIndex): void {
    this.#compact(index, this.#limits.catchUpEntries, false);
  }

  /** Between two snapshots, a leader also keeps what its followers lack. */
  applied(index: LogIndex): void {
    if (index < this.#dueIndex && this.#log.bytes <= this.#dueBytes) return;
    this.#compact(index, this.#node.isAlone ? MIN_ENTRIES : Math.max(MIN_ENTRIES, this.#limits.catchUpEntries), true);
    this.#dueIndex = index + STEP_ENTRIES;
    this.#dueBytes = this.#log.bytes + this.#limits.catchUpBytes / 8;
  }

  /** A snapshot up to `index` is being captured for members that need one. */
  captureStarted(index: LogIndex): void {
    this.#capturing = index;
    this.#receiverLog?.captureStarted(index);
  }

  /** The node has got that snapshot, or will get none. */
  captureEnded(): void {
    this.#capturing = undefined;
    const { followers } = this.#node.status();
    for (const { id, state } of followers) if (state === 'snapshot') this.#receivers.add(id);
    this.#receiverLog?.captureEnded(followers);
  }

  #compact(index: LogIndex, minEntries: number, keepsLacking: boolean): void {
    const log = this.#log;
    const { catchUpEntries, catchUpBytes, afterSnapshotBytes } = this.#limits;
    const { applied, followers } = this.#node.status();
    const receivers = new Set<NodeId>();
    let keepEntries = minEntries;
    let neededEntries = Math.max(0, index - (this.#capturing ?? index));
    for (const { id, state, match, next } of followers) {
      // It needs a snapshot in any case.
      if (next < log.first) continue;
      const last = state === 'replicate' ? match : next - 1;
      const isCatchingUp =
        this.#receivers.has(id) &&
        (state !== 'replicate' || last + 1 < log.firstWithin(applied, catchUpEntries, catchUpBytes));
      if (isCatchingUp) {
        receivers.add(id);
        neededEntries = Math.max(neededEntries, index - last);
      } else if (keepsLacking) keepEntries = Math.max(keepEntries, index - last);
    }
    this.#receivers = receivers;
    const first = log.firstWithin(index, keepEntries, catchUpBytes);
    const last = Math.min(first, log.firstWithin(index, neededEntries, afterSnapshotBytes)) - 1;
    if (this.#overflow !== undefined) this.#spill(this.#overflow, last, followers);
    this.#receiverLog?.keep(last, followers);
    log.compact(last);
  }

  /** Followers keep entries too: one of them may lead when the member that lacks them returns. */
  #spill(overflow: LogOverflow, last: LogIndex, followers: readonly FollowerStatus[]): void {
    const log = this.#log;
    if (last < log.first || this.#node.isAlone) return;
    const entries = log.entries(log.first, last + 1, Number.MAX_SAFE_INTEGER);
    overflow.add(entries, log.term(log.first - 1)!, Math.min(...followers.map(({ match }) => match + 1)));
  }
}
