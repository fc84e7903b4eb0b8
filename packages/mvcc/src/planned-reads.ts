import { assert, type Clock } from '@kontiki/std';
import type { CachedReads } from './cached-reads.js';
import { countOperations, type MvccMetrics } from './metrics.js';
import { checkRange } from './range.js';
import type { StoreState } from './store-state.js';
import { TimeSlicer } from './time-slicer.js';
import { type MeasuredRange, type MeasureOptions, measureRange } from './txn/measure-range.js';
import { planRange, type Selection, selectionOf } from './txn/plan.js';
import { RangeCursor, type RangeItem } from './txn/range-cursor.js';
import { type Cursor, runInSlices, type Steps } from './txn/steps.js';
import { isReadOnly, type PlannedTxnResult, planTxn, type Txn } from './txn/txn.js';
import type { KeyRange, PauseRead, RangeOptions } from './types.js';
import { EventCursor, type EventItem } from './watch/event-cursor.js';
import type { PlannedEvents } from './watch/planned-events.js';

export interface PlannedReadsOptions {
  /** @returns the current state. Must throw once the store is closed. */
  state(): StoreState;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  readonly cached: CachedReads;
  readonly clock: Clock;
  readonly metrics: MvccMetrics;
}

/**
 * Reads whose results may be larger than the memory. A plan names versions and reads none of them; a {@link PlanReader}
 * finds their length, and then returns them one by one.
 */
export class PlannedReads {
  readonly #options: PlannedReadsOptions;

  constructor(options: PlannedReadsOptions) {
    this.#options = options;
  }

  /** Plans `MvccStore.range`. Throws `COMPACTED`, `FUTURE_REVISION`. */
  range(range: KeyRange, options: RangeOptions = {}): Selection {
    const { revision, versions } = this.#options.state();
    checkRange(range);
    this.#options.metrics.ranges.add();
    return selectionOf(range, planRange(options, revision, versions.compactedRevision));
  }

  /**
   * Plans `MvccStore.read`. Values for its comparisons are fetched without blocking.
   * @param use  called with the plan in the synchronous code that makes it, so that it can open a {@link reader}
   */
  async read<T>(txn: Txn, use: (result: PlannedTxnResult) => T): Promise<T> {
    assert(isReadOnly(txn), 'a read-only transaction has ranges and nothing else');
    return this.#options.cached.run(
      (source, revision) => planTxn(txn, source, revision, undefined, {}),
      (result) => {
        countOperations(this.#options.metrics, result.results);
        return use(result);
      },
    );
  }

  /**
   * Must be called in the synchronous code that has made the plan.
   * @param oldestRevision  the oldest one that the plan reads
   */
  reader(oldestRevision: number): PlanReader {
    return new PlanReader(this.#options, oldestRevision);
  }
}

/** Reads the versions of a plan. Before the synchronous code that has made the plan ends, it must be pinned or done. */
export class PlanReader {
  readonly #options: PlannedReadsOptions;
  readonly #state: StoreState;
  readonly #revision: number;
  #unpin: (() => void) | undefined;
  #isReleased = false;

  constructor(options: PlannedReadsOptions, revision: number) {
    this.#options = options;
    this.#state = options.state();
    this.#revision = revision;
  }

  /** Keeps the versions until {@link release}, even if they are compacted or the state of the store is replaced. */
  pin(): void {
    this.#unpin ??= this.#state.pin(this.#revision);
  }

  /** Idempotent. Steps in progress end at their next pause. */
  release(): void {
    this.#isReleased = true;
    this.#unpin?.();
  }

  /** Whether a compaction, or the removal of a replaced backend, waits for {@link release}. */
  get isInTheWay(): boolean {
    return this.#state.isRetired || this.#revision < this.#state.versions.compactedRevision;
  }

  /** Finds the length of a selection, and keeps its entries if they are few. */
  measure(selection: Selection, options: MeasureOptions): Steps<MeasuredRange> {
    return measureRange(this.#state.versions, selection, options);
  }

  /**
   * @param options.packs  see {@link MeasureOptions}
   * @param options.responseBytes  the length of the whole response: one that fits the caches fills them. Absent: it does not
   * @param options.mayRepeat  whether versions that other reads have needed too are worth keeping. Default: with `responseBytes`
   */
  entries(
    selection: Selection,
    {
      packs,
      responseBytes = Number.POSITIVE_INFINITY,
      mayRepeat = Number.isFinite(responseBytes),
    }: Pick<MeasureOptions, 'packs'> & { readonly responseBytes?: number | undefined; readonly mayRepeat?: boolean },
  ): Cursor<RangeItem> {
    const { versions } = this.#state;
    const expectedEntries = responseBytes <= versions.cacheBytes ? 0 : undefined;
    return new RangeCursor(versions, selection, packs, expectedEntries, mayRepeat);
  }

  events(planned: PlannedEvents): Cursor<EventItem> {
    return new EventCursor(this.#state.versions, planned);
  }

  /**
   * Runs steps of this reader in time slices. Rejects with `CORRUPT`, `CLOSED`, and after a {@link release}.
   * @param check  called after every pause; may throw to abort
   */
  async run<T>(steps: Steps<T>, pause?: PauseRead, check?: () => void): Promise<T> {
    const checkAll = (): void => {
      this.#options.assertOpen();
      check?.();
      if (this.#isReleased) throw new Error('the versions of the plan were released');
    };
    checkAll();
    assert(this.#unpin !== undefined, 'a plan is pinned before it is read in time slices');
    return this.#state.whileReading(() => runInSlices(steps, new TimeSlicer(this.#options.clock, pause), checkAll));
  }
}
