import type { Clock, Logger, Synchronous } from '@kontiki/std';
import type { Backend } from './backend/backend.js';
import type { MvccMetrics } from './metrics.js';
import type { Key } from './types.js';
import type { WatchHubOptions } from './watch/watch-hub.js';

export interface MvccOptions {
  /** Storage. It stays open when the store closes. */
  readonly backend: Backend;
  readonly clock: Clock;
  readonly logger?: Logger;
  /** Versions that a compaction removes between two pauses. Default 1000. */
  readonly compactionBatchLimit?: number;
  /** Length of these pauses. There are none while `compacted()` or a later compaction waits. Default 10. */
  readonly compactionPauseMs?: number;
  /**
   * Number of latest compactions whose hashes are kept in memory, for `MvccStore.hash` and `compactionHashes`. So members with the same
   * compactions can compare them later. etcd keeps 10. Each compaction then reads all versions up to its revision. Default 0.
   */
  readonly compactionHashes?: number;
  readonly metrics?: Partial<MvccMetrics>;
  /** Memory for ranges that are read repeatedly, in their encoded form. Default 32 MiB. */
  readonly rangeCacheBytes?: number;
  /** How much of V8's heap the keys of the index may take. Further ones stay in buffers, and are slower to add and remove. Default: no limit. */
  readonly keyHeapBytes?: number;
  /** Memory limits of watching. */
  readonly watch?: WatchHubOptions;
  /** Called while the store opens, for every key that has a lease. */
  readonly onAttached?: (key: Key, lease: bigint) => Synchronous<void>;
  /**
   * Must return every existing key with a lease. Called when the index is saved, so that the next open need not read all versions. The store
   * changes while the result is read: so that must be a copy, or tolerate changes like the iterator of a `Map`. Absent: the index is not
   * saved.
   */
  readonly attached?: () => Iterable<readonly [key: Key, lease: bigint]>;
  /**
   * Must return the lease of an existing key as of the last write: 0n for none, `undefined` if it is not known. With it,
   * `keysOnly` ranges of `scan` and `planned` come from the index. Absent: they read the stored versions for their leases.
   */
  readonly leaseOf?: (key: Key) => bigint | undefined;
  /** The index is saved again after this many versions, or more if it is large. Default 100,000. */
  readonly indexSaveVersions?: number;
  /**
   * How much longer a save of the index rests between its steps. A save packs the keys, and has them in memory twice until their strings
   * are collected. Default 0.
   */
  readonly indexSavePauseMs?: () => number;
}

/**
 * For `MvccStore.replace`.
 *
 * - Writes, compactions and other replacements are not allowed from the call until the switch.
 * - Watchers continue with their next revision in the new history, without gap or repeat. If that revision is compacted there, they end
 *   as `compacted`.
 * - Asynchronous reads and hashes in progress end with the old state.
 * - A compaction in progress ends at the switch. Its `done` resolves when the new state is compacted to the same revision, and rejects
 *   with `CLOSED` if no such compaction was requested there. An interrupted compaction of the new state continues.
 * - The hashes of earlier compactions are dropped.
 */
export interface ReplaceOptions {
  /**
   * Called for every key of the new state that has a lease, directly before the switch and in the same synchronous code. Must not use the
   * store. If it throws, nothing is replaced.
   */
  readonly onAttached?: (key: Key, lease: bigint) => Synchronous<void>;
  /** Called once, directly after the switch and in the same synchronous code. Must not throw. */
  readonly onSwitch?: () => Synchronous<void>;
  /**
   * Releases the current index before the new one is built, so that the two need not fit into memory together. The store
   * is `paused` until the switch: asynchronous reads and watchers wait, synchronous reads may throw `CLOSED`, and `size`
   * may be 0. If the replacement fails or is aborted, the store can only be closed.
   */
  readonly releaseFirst?: {
    /** Whether to wait for the reads in progress. Otherwise they keep the old index in memory until they end. */
    readonly waitForReads: boolean;
    /** Called when the store has dropped the index and no longer calls `attached` or `leaseOf`. Loading waits for it. */
    onReleased(): Promise<void>;
  };
  /** Aborts with the signal's reason, if the switch was not made yet. Nothing has changed then. */
  readonly signal?: AbortSignal;
}
