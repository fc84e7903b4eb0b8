import type { MemoryLog } from '../log/memory-log.js';
import type { RawNode } from '../raw-node.js';
import type { LogIndex, NodeId } from '../types.js';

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
 * another snapshot without them.
 */
export class LogRetention {
  readonly #log: MemoryLog;
  readonly #node: Pick<RawNode, 'isAlone' | 'status'>;
  readonly #limits: RetentionLimits;
  /** Members that were sent a snapshot, and have not caught up since. */
  #receivers = new Set<NodeId>();
  /** The log is trimmed again at this index, or this size. */
  #dueIndex = 0;
  #dueBytes = 0;

  constructor(log: MemoryLog, node: Pick<RawNode, 'isAlone' | 'status'>, limits: RetentionLimits) {
    this.#log = log;
    this.#node = node;
    this.#limits = limits;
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

  #compact(index: LogIndex, minEntries: number, keepsLacking: boolean): void {
    const { catchUpEntries, catchUpBytes, afterSnapshotBytes } = this.#limits;
    const receivers = new Set<NodeId>();
    let keepEntries = minEntries;
    let neededEntries = 0;
    for (const { id, state, match, next } of this.#node.status().followers) {
      const lacking = index - (state === 'replicate' ? match : next - 1);
      const isCatchingUp = this.#receivers.has(id) && lacking > catchUpEntries && next >= this.#log.first;
      if (state === 'snapshot' || isCatchingUp) {
        receivers.add(id);
        neededEntries = Math.max(neededEntries, lacking);
      } else if (keepsLacking && next >= this.#log.first) keepEntries = Math.max(keepEntries, lacking);
    }
    this.#receivers = receivers;
    const first = this.#log.firstWithin(index, keepEntries, catchUpBytes);
    this.#log.compact(Math.min(first, this.#log.firstWithin(index, neededEntries, afterSnapshotBytes)) - 1);
  }
}
