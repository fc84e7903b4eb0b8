import { assert, type Clock, Deferred, noopLogger } from '@kontiki/std';
import type { Backend } from './backend/backend.js';
import { Compactor } from './compactor.js';
import { KeyIndex } from './index/key-index.js';
import { IndexSaver } from './index-saver.js';
import type { MvccMetrics } from './metrics.js';
import type { MvccOptions } from './options.js';
import { PinnedRevisions } from './pinned-revisions.js';
import type { Restored } from './restore.js';
import { VersionReader } from './txn/version-reader.js';

/**
 * The state of a store on one backend. When a store switches to another backend, the old state is kept until all reads of it have ended.
 */
export class StoreState {
  readonly backend: Backend;
  readonly versions: VersionReader;
  readonly compactor: Compactor;
  readonly indexSaver: IndexSaver;
  /** The current revision. */
  revision: number;
  /** The ordinal of the next version, if nobody else writes to the backend. */
  #nextOrdinal: number;
  readonly #pinned: PinnedRevisions;
  /** Asynchronous reads in progress. */
  #readers = 0;
  #released = new Deferred<void>();
  #retired = false;

  constructor(
    backend: Backend,
    versions: VersionReader,
    compactor: Compactor,
    indexSaver: IndexSaver,
    pinned: PinnedRevisions,
    revision: number,
  ) {
    this.backend = backend;
    this.versions = versions;
    this.compactor = compactor;
    this.indexSaver = indexSaver;
    this.#pinned = pinned;
    this.revision = revision;
    this.#nextOrdinal = backend.history.next;
  }

  /** Two stores on one backend would give the same revisions to different changes. To be called before every write. */
  assertOnlyWriter(): void {
    assert(
      this.versions.history.next === this.#nextOrdinal,
      'another store has written to this backend: open one store for each, and close it before the next',
    );
  }

  /** This store has written, or reverted a write. */
  written(): void {
    this.#nextOrdinal = this.versions.history.next;
  }

  /** Whether the store has switched to another state, or is about to. */
  get isRetired(): boolean {
    return this.#retired;
  }

  /** An asynchronous read begins. */
  acquire(): void {
    if (this.#retired && this.#readers === 0) this.#released = new Deferred();
    this.#readers++;
  }

  release(): void {
    this.#readers--;
    if (this.#retired && this.#readers === 0) this.#released.resolve();
  }

  async whileReading<T>(read: () => Promise<T>): Promise<T> {
    this.acquire();
    try {
      return await read();
    } finally {
      this.release();
    }
  }

  /** Begins a read of `revision`, which compaction does not remove until it ends. @returns a function that ends the read; idempotent */
  pin(revision: number): () => void {
    this.acquire();
    this.#pinned.pin(revision);
    let isPinned = true;
    return () => {
      if (!isPinned) return;
      isPinned = false;
      this.#pinned.unpin(revision);
      this.release();
    };
  }

  /** Aborts the running compaction. Resolves when the backend is not used any more. Must be called again if a read begins after that. */
  async retire(): Promise<void> {
    this.#retired = true;
    // It describes the new state from now on.
    this.versions.leaseOf = undefined;
    if (this.#readers === 0) this.#released.resolve();
    await Promise.all([this.compactor.close(), this.indexSaver.stop(), this.#released.promise]);
  }
}

export function createStoreState(
  backend: Backend,
  restored: Omit<Restored, 'leases' | 'interrupted'>,
  options: Omit<MvccOptions, 'backend'>,
  metrics: MvccMetrics,
): StoreState {
  const versions = new VersionReader(backend, restored, options.rangeCacheBytes);
  versions.leaseOf = options.leaseOf;
  const pinned = new PinnedRevisions();
  const logger = options.logger ?? noopLogger;
  const indexSaver = new IndexSaver({
    index: versions.index,
    backend,
    clock: options.clock,
    logger,
    revision: () => state.revision,
    attached: options.attached,
    minVersions: options.indexSaveVersions ?? 100_000,
    pauseMs: options.indexSavePauseMs,
    from: restored.savedFrom,
    retained: restored.retained,
  });
  const compactor = new Compactor({
    index: versions.index,
    backend,
    drop: (ordinal, tombstone) => indexSaver.drop(ordinal, tombstone),
    clock: options.clock,
    logger,
    metrics,
    pinned,
    batchLimit: options.compactionBatchLimit ?? 1000,
    pauseMs: options.compactionPauseMs ?? 10,
  });
  const state: StoreState = new StoreState(backend, versions, compactor, indexSaver, pinned, restored.revision);
  return state;
}

/** Stands in for a state whose index is released. It has the same backend and revisions, no keys, and saves no index. */
export function withoutIndex(
  { backend, revision, versions }: StoreState,
  clock: Clock,
  metrics: MvccMetrics,
): StoreState {
  const { compactedRevision, history } = versions;
  history.clearCache?.();
  const empty = { index: new KeyIndex(), revision, compactedRevision, savedFrom: undefined, retained: [] };
  return createStoreState(backend, empty, { clock }, metrics);
}
