import { type Clock, Deferred, type Logger } from '@kontiki/std';
import type { Backend } from './backend/backend.js';
import { markFinished } from './backend/layout.js';
import { MvccError } from './errors.js';
import type { KeyIndex } from './index/key-index.js';
import type { MvccMetrics } from './metrics.js';
import type { PinnedRevisions } from './pinned-revisions.js';
import { TimeSlicer } from './time-slicer.js';
import type { Key } from './types.js';

export interface CompactorOptions {
  readonly index: KeyIndex;
  readonly backend: Backend;
  /** Drops a version from the backend. */
  drop(ordinal: number, tombstone: boolean): void;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: MvccMetrics;
  /** Versions that these revisions show are not removed. */
  readonly pinned: PinnedRevisions;
  /** Versions removed between two pauses, and the length of a pause. There are none while somebody waits. */
  readonly batchLimit: number;
  readonly pauseMs: number;
}

/** While more changes wait to be written, a compaction waits too: so it needs little memory on a slow disk. */
const MAX_PENDING_CHANGES = 20_000;

/** Versions processed between two checks of the time slice. */
const STRIDE = 128;

/** Work that precedes a compaction, in the time slices of that compaction. */
export type BeforeCompaction = (slices: TimeSlicer) => Promise<void>;

/**
 * Removes compacted versions in small steps, one compaction at a time. A version is removed from the index and the backend in the same
 * synchronous step. A compaction that a crash has interrupted continues after the next open.
 */
export class Compactor {
  readonly #options: CompactorOptions;
  #queue: Promise<void> = Promise.resolve();
  /** Those of the last compaction in the queue. The others hurry, so rests never let the queue grow. */
  #lastSlices: TimeSlicer | undefined;
  /** No step begins while this is above 0. */
  #suspensions = 0;
  #resumed = new Deferred<void>();
  readonly #closing = new Deferred<void>();
  #closed = false;

  constructor(options: CompactorOptions) {
    this.#options = options;
  }

  /**
   * Resolves when all versions that `revision` and later ones do not need are removed, and that is committed. Rejects with `CLOSED` or
   * errors of the backend.
   * @param before  runs first, when nothing is removed yet
   */
  compact(revision: number, before?: BeforeCompaction): Promise<void> {
    const slices = TimeSlicer.paced(this.#options.clock);
    const done = this.idle().then(() => this.#run(revision, slices, before));
    this.#lastSlices = slices;
    this.#queue = done.catch(() => {});
    return done;
  }

  /** Resolves when no compaction is running. */
  idle(): Promise<void> {
    this.#lastSlices?.hurry();
    return this.#queue;
  }

  /** Runs `work` while compaction is suspended. */
  async whileSuspended<T>(work: () => Promise<T>): Promise<T> {
    this.#suspensions++;
    try {
      return await work();
    } finally {
      this.#suspensions--;
      if (this.#suspensions === 0) {
        this.#resumed.resolve();
        this.#resumed = new Deferred();
      }
    }
  }

  /** Aborts the running compaction. Resolves when its current step has ended. */
  close(): Promise<void> {
    this.#closed = true;
    this.#closing.resolve();
    return this.#queue;
  }

  async #run(revision: number, slices: TimeSlicer, before: BeforeCompaction | undefined): Promise<void> {
    const { index, backend, clock, logger, metrics, pinned, batchLimit, pauseMs } = this.#options;
    const startedMs = clock.monotonic();
    this.#assertOpen();
    await before?.(slices);
    await Promise.race([pinned.noneBelow(revision), this.#closing.promise]);
    let next: Key | null = '';
    let removed = 0;
    let inBatch = 0;
    while (true) {
      await this.#waitForTurn();
      const stepMs = clock.monotonic();
      const budget = Math.min(STRIDE, batchLimit - inBatch);
      const { dropped, visited, rest } = this.#step(next, revision, budget);
      removed += dropped;
      inBatch += visited;
      metrics.compactionPauseMs.observe(clock.monotonic() - stepMs);
      next = rest;
      if (next === null) break;
      if (backend.pending.changes > MAX_PENDING_CHANGES) await backend.commit();
      inBatch %= batchLimit;
      if (inBatch === 0 && !slices.isHurried) await slices.yield(pauseMs, this.#closing.promise);
      else if (slices.isExpired) await slices.yield();
    }
    markFinished(backend, revision);
    await backend.commit();
    metrics.compactionTotalMs.observe(clock.monotonic() - startedMs);
    metrics.lastCompaction.set(Math.floor(clock.now() / 1000));
    logger.info('finished scheduled compaction', {
      'compact-revision': revision,
      took: `${Math.round(clock.monotonic() - startedMs)}ms`,
      'number-of-keys-compacted': removed,
      'keys-left': index.size,
    });
  }

  #step(start: Key, revision: number, budget: number): { dropped: number; visited: number; rest: Key | null } {
    const { index, metrics, drop } = this.#options;
    let dropped = 0;
    const rest = index.compactStep(start, revision, budget, (ordinal, tombstone) => {
      dropped++;
      drop(ordinal, tombstone);
    });
    metrics.compactedVersions.add(dropped);
    return { dropped, visited: budget, rest };
  }

  async #waitForTurn(): Promise<void> {
    while (this.#suspensions > 0 && !this.#closed) await Promise.race([this.#resumed.promise, this.#closing.promise]);
    this.#assertOpen();
  }

  #assertOpen(): void {
    if (this.#closed) throw new MvccError('CLOSED', 'the store was closed before the compaction ended');
  }
}
