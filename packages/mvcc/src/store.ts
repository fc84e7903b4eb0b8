import { type AsyncClosable, assert, checkOptionNames, synchronous } from '@kontiki/std';
import { assertBackend } from './backend/assert-backend.js';
import type { Backend } from './backend/backend.js';
import { CachedReads } from './cached-reads.js';
import {
  checkPutOptions,
  checkRangeOptions,
  checkStoreOptions,
  checkTxnFields,
  checkWatchOptions,
  HASH_OPTIONS,
  LEASE_OPTION,
  REPLACE_OPTIONS,
} from './check-arguments.js';
import { Compactions } from './compactions.js';
import { EncodedReads } from './encoded-reads.js';
import { MvccError } from './errors.js';
import type { HistoryHash } from './hash.js';
import { HistoryHashes } from './history-hashes.js';
import { HistoryReader } from './history-reader.js';
import { countChanges, countOperations, type MvccMetrics, type Operations, withDefaults } from './metrics.js';
import type { MvccOptions, ReplaceOptions } from './options.js';
import { PlannedReads } from './planned-reads.js';
import { Replacements } from './replacements.js';
import { type Restored, restore } from './restore.js';
import { Scans } from './scans.js';
import { SlicedReads } from './sliced-reads.js';
import { createStoreState, type StoreState, withoutIndex } from './store-state.js';
import { putOne } from './txn/put-one.js';
import {
  isReadOnly,
  type PlannedTxnResult,
  planTxn,
  runTxn,
  type Txn,
  type TxnCheck,
  type TxnResult,
} from './txn/txn.js';
import { View } from './txn/view.js';
import { deletionBytes, keysOfRun, Write } from './txn/write.js';
import type {
  DeleteRun,
  Key,
  KeyRange,
  PauseRead,
  PinnedRevision,
  RangeOptions,
  RangeResult,
  StoredChange,
} from './types.js';
import { PrefixTotals } from './usage/prefix-totals.js';
import { WatchHub, type WatchStatus } from './watch/watch-hub.js';
import type { NumberedWatchers, Watcher, WatchOptions } from './watch/watcher.js';

const NO_OPTIONS: RangeOptions = {};
const NO_CHECK: TxnCheck = {};

/**
 * A multi-version key-value store: every write creates a revision, which can be read until it is compacted.
 *
 * Most programs read with {@link MvccStore.range}, {@link rangeInSlices} and {@link read}. Reads and writes are synchronous,
 * unless they return a promise. A method that throws has changed nothing. An empty store has revision 1.
 */
export class MvccStore implements AsyncClosable {
  /** Reads that return the stored bytes. */
  readonly encoded: EncodedReads;
  /** Reads of ranges that are too large for one result. */
  readonly scan: Scans;
  /** Reads that do not block on the disk. */
  readonly cached: CachedReads;
  /** Reads whose results may be larger than the memory. */
  readonly planned: PlannedReads;
  readonly totals: PrefixTotals;
  readonly #options: Omit<MvccOptions, 'backend'>;
  readonly #hub: WatchHub;
  readonly #metrics: MvccMetrics;
  readonly #reads: SlicedReads;
  readonly #hashes: HistoryHashes;
  readonly #compactions: Compactions;
  readonly #replacements: Replacements;
  readonly #keysOfRun = (run: DeleteRun): Iterable<Key> => keysOfRun(this.#state.versions, run);
  #state: StoreState;
  #closed = false;

  /** Rebuilds the index from the backend, and continues an interrupted compaction. Throws `CORRUPT`. */
  static async open(options: MvccOptions): Promise<MvccStore> {
    checkStoreOptions(options);
    const { backend, onAttached } = options;
    assertBackend('MvccStore.open', backend);
    const restored = await restore(backend, {
      useCachedIndex: options.attached !== undefined,
      keyHeapBytes: options.keyHeapBytes,
    });
    if (onAttached !== undefined)
      for (const [key, lease] of restored.leases) synchronous(onAttached(key, lease), 'onAttached');
    const store = new MvccStore(options, restored);
    store.#compactions.resume(restored);
    return store;
  }

  private constructor({ backend, ...options }: MvccOptions, restored: Restored) {
    // Without the backend, which may be replaced and must then be garbage collected.
    this.#options = options;
    this.#metrics = withDefaults(options.metrics, options.logger);
    this.#state = createStoreState(backend, restored, options, this.#metrics);
    const { clock, compactionHashes: maxStored = 0 } = options;
    const { ranges, hashSeconds, compactRevision } = this.#metrics;
    const loading = (): Promise<void> | undefined => this.#replacements.loading;
    const assertOpen = (): void => this.#assertOpen();
    const access = { state: () => this.#openState(), assertOpen, loading };
    this.#reads = new SlicedReads({ ...access, clock, ranges });
    this.encoded = new EncodedReads({ ...access, sliced: this.#reads, ranges });
    this.scan = new Scans(this.#reads);
    this.cached = new CachedReads({ ...access, history: () => this.#state.versions.history, metrics: this.#metrics });
    this.planned = new PlannedReads({ ...access, cached: this.cached, clock, metrics: this.#metrics });
    this.#hashes = new HistoryHashes({ ...access, clock, hashSeconds, maxStored });
    const lifecycle = { state: () => this.#state, assertOpen, paused: () => this.paused, isClosed: () => this.#closed };
    this.totals = new PrefixTotals({ ...lifecycle, clock });
    this.#compactions = new Compactions({ ...lifecycle, hashes: this.#hashes, compactRevision });
    this.#replacements = new Replacements({
      ...lifecycle,
      clock,
      keyHeapBytes: options.keyHeapBytes,
      switchTo: (...args) => this.#switchTo(...args),
      pauseWatchers: () => this.#hub.watchers.pause(),
      releaseIndex: () => void (this.#state = withoutIndex(this.#state, clock, this.#metrics)),
    });
    this.#hub = new WatchHub(new HistoryReader(() => this.#state, options.watch?.plannedDeletes), clock, options.watch);
    this.#updateGauges();
  }

  /** The revision of the last write; 1 if there was none. */
  get revision(): number {
    return this.#state.revision;
  }

  /** The oldest revision that can be read; -1 if the store was never compacted. */
  get compactedRevision(): number {
    return this.#state.versions.compactedRevision;
  }

  /** Number of existing keys. */
  get size(): number {
    return this.#state.versions.index.live;
  }

  /** The memory that a delete of all keys would take until its commit, if the option `watch.plannedDeletes` is set. */
  get deletionBytes(): number {
    return deletionBytes(this.#state.versions.index);
  }

  /** What the index holds in memory. Deleted keys count until they are compacted. */
  get indexSize(): { readonly keys: number; readonly keyBytes: number; readonly oldVersions: number } {
    const { size, live, keyBytes, stale } = this.#state.versions.index;
    return { keys: size, keyBytes, oldVersions: stale - (size - live) };
  }

  /** Empties the caches of values and of encoded ranges. */
  clearCaches(): void {
    this.#state.versions.history.clearCache?.();
    this.#state.versions.encodedLeaves.clear();
  }

  /** @returns the revision of the last change of a key; 0 if it does not exist */
  modRevision(key: Key): number {
    return this.#indexedState().versions.index.head(key)?.main ?? 0;
  }

  /**
   * The revisions at which a key was created and last changed, without reading its value. `created` is 0 if the key does
   * not exist. `changed` is then that of its deletion, or 0 if the history has none.
   */
  revisionsOf(key: Key): { readonly created: number; readonly changed: number } {
    const { index } = this.#indexedState().versions;
    return { created: index.head(key)?.createRevision ?? 0, changed: index.lastMain(key) };
  }

  /** Throws `COMPACTED`, `FUTURE_REVISION`. */
  range(range: KeyRange, options: RangeOptions = NO_OPTIONS): RangeResult {
    const { versions, revision } = this.#openState();
    checkRangeOptions(options);
    this.#metrics.ranges.add();
    return new View(versions, revision).range(range, options);
  }

  /**
   * Like {@link MvccStore.range}, but yields to the event loop every few milliseconds. The result is the state as of the call, even if the store is
   * compacted meanwhile. Rejects with the signal's reason.
   */
  async rangeInSlices(range: KeyRange, options: RangeOptions = NO_OPTIONS, signal?: AbortSignal): Promise<RangeResult> {
    checkRangeOptions(options);
    return this.#reads.read(options, signal, (view) => view.range(range, options));
  }

  /** Runs a read-only transaction, which creates no revision. Throws `COMPACTED`, `FUTURE_REVISION`. */
  read(txn: Txn): TxnResult {
    const { versions, revision } = this.#openState();
    checkTxnFields(txn);
    assert(isReadOnly(txn), 'a read-only transaction has ranges and nothing else');
    const result = runTxn(txn, versions, revision, undefined, NO_CHECK);
    countOperations(this.#metrics, result.results);
    return result;
  }

  /**
   * Keeps a revision readable for several calls. Later compactions wait until it is released, so that must happen soon.
   * @param revision  0: the current one. Throws `COMPACTED`, `FUTURE_REVISION`.
   */
  pin(revision = 0): PinnedRevision {
    return this.#reads.pin(revision);
  }

  /**
   * Runs a transaction, which creates one revision if it changes anything. Its events are queued for the watchers when this returns.
   * Throws `LEASE_NOT_FOUND`, `KEY_NOT_FOUND`, `COMPACTED`, `FUTURE_REVISION`.
   */
  txn(txn: Txn, check: TxnCheck = NO_CHECK): TxnResult {
    checkTxnFields(txn);
    return this.#transact(runTxn, txn, check);
  }

  /** Like {@link MvccStore.txn}, but the ranges and previous values of the result are not read: see {@link planned}. */
  plannedTxn(txn: Txn, check: TxnCheck = NO_CHECK): PlannedTxnResult {
    return this.#transact(planTxn, txn, check);
  }

  #transact<Result extends { readonly results: Operations }>(
    run: (...args: Parameters<typeof runTxn>) => Result,
    txn: Txn,
    check: TxnCheck,
  ): Result {
    const result = this.#write((write) => run(txn, this.#state.versions, this.revision, write, check));
    countOperations(this.#metrics, result.results);
    return result;
  }

  #write<Result>(run: (write: Write) => Result): Result {
    this.#openState().assertOnlyWriter();
    const { versions, revision } = this.#state;
    const write = new Write(versions, versions.history, revision, this.#options.watch?.plannedDeletes, this.totals);
    let result: Result;
    try {
      result = run(write);
    } catch (error) {
      write.rollback();
      this.#state.written();
      throw error;
    }
    if (write.stored.length > 0) this.#publish(write.stored);
    return result;
  }

  /** Puts one key. Faster than a transaction with a put. @returns the new revision */
  put(key: Key, value: Uint8Array, options?: { readonly lease?: bigint }): { readonly revision: number } {
    if (options !== undefined) checkPutOptions(options);
    this.#openState().assertOnlyWriter();
    const main = this.revision + 1;
    this.#publish([putOne(this.#state.versions, main, key, value, options?.lease ?? 0n, this.totals)]);
    return { revision: main };
  }

  deleteRange(range: KeyRange, ...options: readonly []): { readonly revision: number; readonly deleted: number } {
    assert(options.at(0) === undefined, 'deleteRange has no options: use txn for a condition, or for previous values');
    const deleted = this.#write((write) => write.deleteRange(range));
    return { revision: this.revision, deleted };
  }

  /**
   * Deletes those of the keys that exist, in one revision. Ascending keys take the least memory.
   * @param options.lease  of all keys, if it is revoked and `MvccOptions.leaseOf` has forgotten it
   */
  deleteKeys(keys: Iterable<Key>, options: { readonly lease?: bigint } = {}): { readonly revision: number } {
    checkOptionNames('deleteKeys', options, LEASE_OPTION);
    this.#write((write) => write.deleteKeys(keys, options.lease));
    return { revision: this.revision };
  }

  /**
   * Compacts the store: reads below `revision` fail from now on, and versions that are not needed any more are removed in the background.
   * @returns `done` resolves when that has ended and is committed. Throws `COMPACTED` if `revision` is not above the compacted one,
   * `FUTURE_REVISION`.
   */
  compact(revision: number): { readonly done: Promise<void> } {
    this.#openState();
    return { done: this.#compactions.request(revision) };
  }

  /** Resolves when no compaction is running. */
  compacted(): Promise<void> {
    return this.#compactions.idle();
  }

  /**
   * The hashes of the latest compactions, in order; see {@link MvccOptions.compactionHashes}. Without those for which a member that has not
   * compacted yet computes another one, which happens if the compacted revision has deleted the last key.
   */
  get compactionHashes(): readonly HistoryHash[] {
    return this.#hashes.comparable;
  }

  /**
   * Computes etcd's HashKV: members with the same history up to `revision` and the same compacted revision have the same hash, whatever the
   * progress of their compactions.
   * @param revision  0: the current one. Rejects with `COMPACTED`, `FUTURE_REVISION`.
   * @param options.asCompaction  the hash that a compaction at `revision` stores, and returns from then on. As in etcd, it
   *   differs if that revision deletes the last key.
   * @param options.ignoreStored  computes the hash even if a compaction has stored one, as a store does that was opened since
   * @param options.pause  replaces the timer between two time slices
   */
  hash(
    revision = 0,
    options: { readonly asCompaction?: boolean; readonly ignoreStored?: boolean; readonly pause?: PauseRead } = {},
  ): Promise<HistoryHash> {
    checkOptionNames('hash', options, HASH_OPTIONS);
    return this.#hashes.hash(revision, options.asCompaction === true, options.ignoreStored === true, options.pause);
  }

  /** Throws `EMPTY_RANGE`. A compacted start revision is reported by the first batch; only a negative one throws `COMPACTED`. */
  watch(options: WatchOptions): Watcher {
    this.#assertOpen();
    checkWatchOptions(options);
    return this.#hub.watch(options);
  }

  /** Like {@link watch}, but without an object per watcher. */
  get watchers(): NumberedWatchers {
    return this.#hub.watchers;
  }

  get watchStatus(): WatchStatus {
    return this.#hub.status;
  }

  /**
   * Replaces the whole state by that of another backend, for example a snapshot that a slow raft member has received. Reads the new state
   * first, while the current one is served, and then switches in one synchronous step. Rejects with `STALE` if the new state has a lower
   * revision, with `CORRUPT`, `CLOSED`, or errors of the new backend. Nothing has changed then.
   *
   * Resolves when the old backend is not used any more, which may be later than the switch. It stays open and unchanged, and may be closed
   * then. {@link ReplaceOptions} says what happens to watchers, reads and compactions.
   */
  replace(backend: Backend, options: ReplaceOptions = {}): Promise<void> {
    checkOptionNames('replace', options, REPLACE_OPTIONS);
    return this.#replacements.replace(backend, options);
  }

  /** Set during a replacement with {@link ReplaceOptions.releaseFirst}. Resolves when that has switched or failed. */
  get paused(): Promise<void> | undefined {
    return this.#replacements.paused;
  }

  #switchTo(backend: Backend, restored: Restored): void {
    const before = this.revision;
    this.#state = createStoreState(backend, restored, this.#options, this.#metrics);
    this.#hashes.clear();
    this.totals.recount();
    this.#hub.replaced(before);
    this.#updateGauges();
    this.#compactions.resume(restored);
  }

  /** Ends watchers, asynchronous reads, hashes and the running compaction, which continues after the next open. The backend stays open. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await Promise.all([this.#hub.close(), this.#state.compactor.close()]);
    await this.#state.indexSaver.close();
    await this.#state.backend.storeClosed?.();
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #publish(changes: readonly StoredChange[]): void {
    this.#state.revision++;
    this.#state.written();
    countChanges(this.#metrics, changes);
    this.#updateGauges();
    this.#hub.publish(this.revision, changes, this.#keysOfRun);
    this.#state.indexSaver.onWrite();
  }

  #updateGauges(): void {
    this.#metrics.keys.set(this.size);
    this.#metrics.currentRevision.set(this.revision);
  }

  #openState(): StoreState {
    this.#assertOpen();
    return this.#indexedState();
  }

  #indexedState(): StoreState {
    if (this.#replacements.hasIndex) return this.#state;
    throw new MvccError('CLOSED', 'the store has released its index for a replacement');
  }

  #assertOpen(): void {
    if (this.#closed) throw new MvccError('CLOSED', 'the store is closed');
  }
}
