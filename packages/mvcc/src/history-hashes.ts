import type { Clock, Histogram } from '@kontiki/std';
import type { BeforeCompaction } from './compactor.js';
import { compactedError, futureRevisionError, replacedError } from './errors.js';
import { type HashJob, type HistoryHash, hashHistory, isSameBeforeCompaction } from './hash.js';
import { checkRevision } from './revision.js';
import type { StoreState } from './store-state.js';
import { TimeSlicer } from './time-slicer.js';
import type { PauseRead } from './types.js';

export interface HistoryHashesOptions {
  /** @returns the current state */
  state(): StoreState;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  /** @returns what a new read must wait for, while there is no index */
  loading(): Promise<void> | undefined;
  readonly clock: Clock;
  readonly hashSeconds: Histogram;
  /** See `MvccOptions.compactionHashes`. */
  readonly maxStored: number;
}

/** Computes the hashes of a store, and keeps those of the latest compactions. */
export class HistoryHashes {
  readonly #options: HistoryHashesOptions;
  #ofCompactions: readonly HistoryHash[] = [];
  #comparable: readonly HistoryHash[] = [];

  constructor(options: HistoryHashesOptions) {
    this.#options = options;
  }

  /** The stored hashes that other members can also compute before their compaction. */
  get comparable(): readonly HistoryHash[] {
    return this.#comparable;
  }

  /** See `MvccStore.hash`. */
  async hash(requested: number, compacting: boolean, ignoreStored: boolean, pause?: PauseRead): Promise<HistoryHash> {
    const { assertOpen, clock, hashSeconds } = this.#options;
    assertOpen();
    checkRevision(requested);
    const loading = this.#options.loading();
    if (loading !== undefined) await loading;
    const state = this.#options.state();
    const stored = this.#ofCompactions.find(({ hashRevision }) => hashRevision === requested);
    if (stored !== undefined && !ignoreStored) return stored;
    const { revision } = state;
    const { compactedRevision } = state.versions;
    if (requested > 0 && requested < compactedRevision) throw compactedError(requested, compactedRevision);
    if (requested > revision) throw futureRevisionError(requested, revision);
    const job = this.#createJob(state, requested === 0 ? revision : requested, compacting, assertOpen, pause);
    const startedMs = clock.monotonic();
    const hash = await state.whileReading(() => state.compactor.whileSuspended(() => hashHistory(job)));
    hashSeconds.observe((clock.monotonic() - startedMs) / 1000);
    return hash;
  }

  /**
   * Must be called before the compacted revision changes.
   * @returns a function that computes and stores the hash of a compaction; undefined if none are stored
   */
  prepareCompaction(revision: number): BeforeCompaction | undefined {
    const { assertOpen, maxStored } = this.#options;
    if (maxStored === 0) return undefined;
    const state = this.#options.state();
    const check = (): void => {
      assertOpen();
      if (state.isRetired) throw replacedError(revision);
    };
    const prepared = this.#createJob(state, revision, true, check);
    return async (slices) => {
      const job = { ...prepared, slices };
      const hash = await hashHistory(job);
      const isComparable = await isSameBeforeCompaction(job);
      check();
      this.#ofCompactions = [...this.#ofCompactions, hash].slice(-maxStored);
      if (isComparable) this.#comparable = [...this.#comparable, hash].slice(-maxStored);
    };
  }

  /** Drops the hashes of compactions. */
  clear(): void {
    this.#ofCompactions = this.#comparable = [];
  }

  #createJob(
    { backend, versions }: StoreState,
    revision: number,
    compacting: boolean,
    check: () => void,
    pause?: PauseRead,
  ): HashJob {
    const { compactedRevision, index } = versions;
    const slices = new TimeSlicer(this.#options.clock, pause);
    return { backend, index, revision, compactedRevision, compacting, slices, check };
  }
}
