import type { Message } from './message.js';
import type { Entry, HardState, LogIndex, Snapshot, SnapshotMeta, SoftState, Term } from './types.js';

/** One batch for the log on disk. Fields without a change are absent. */
export interface Persist {
  readonly hardState?: HardState;
  /** Replace all entries of the log from `entries[0].index` on. */
  readonly entries: readonly Entry[];
  /**
   * A snapshot received from the leader, which replaces the whole log; to be written before `entries`. Its data must be
   * recoverable, because the state machine is restored only afterwards.
   */
  readonly snapshot?: Snapshot;
  /**
   * The state up to `compacted.index` is durable outside of the log: entries up to that index may be dropped, and recovery
   * may start after it. Later entries must be kept. Set by the driver, never by a node.
   */
  readonly compacted?: SnapshotMeta;
  /** False if the batch may be lost in a crash, because it contains only a higher commit index. */
  readonly mustSync: boolean;
}

/** Result of `readIndex`: a state applied up to `index` includes everything acknowledged before the call. */
export interface ReadState {
  readonly context: Uint8Array;
  readonly index: LogIndex;
}

/** All work that a node has for its driver. Each item is returned once. */
export interface Ready {
  /** To be sent immediately. */
  readonly messages: readonly Message[];
  /**
   * To be written to disk, in the order of the bundles. Once it is durable, add it to the LogReader and call `persisted`.
   */
  readonly persist: Persist | undefined;
  /** To be sent once `persist`, and every batch before it, is durable. */
  readonly messagesAfterPersist: readonly Message[];
  /** To be restored into the state machine; then call `applied(restore.meta.index)`. `committed` is then empty. */
  readonly restore: Snapshot | undefined;
  /**
   * Entries to be applied, in order; they are durable on this member. Call `applyChange` for membership changes when their
   * turn comes, and `applied` with the last index at the end. Until then no further entries are returned.
   */
  readonly committed: readonly Entry[];
  /** Confirmed reads of this node's callers. */
  readonly reads: readonly ReadState[];
  /** Set if leader, role or term changed. */
  readonly softState: (SoftState & { readonly term: Term }) | undefined;
  /**
   * A member needs entries that the log no longer has: capture a snapshot and pass it to `provideSnapshot`, or call
   * `snapshotUnavailable`. Not set again until then.
   */
  readonly snapshotWanted: boolean;
}
