import type { Clock, Counter } from '@kontiki/std';
import type { StoreState } from './store-state.js';
import { TimeSlicer } from './time-slicer.js';
import { IncrementalView, type IncrementalViewOptions } from './txn/incremental-view.js';
import { planRange } from './txn/plan.js';
import type { PauseRead, PinnedRevision, RangeOptions } from './types.js';
import { measureUsage } from './usage/measure-usage.js';
import type { Usage, UsageOptions } from './usage/types.js';

export interface SlicedReadsOptions {
  /** @returns the current state */
  state(): StoreState;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  /** @returns what a new read must wait for, while there is no index */
  loading(): Promise<void> | undefined;
  readonly clock: Clock;
  readonly ranges: Counter;
}

interface ReadControl {
  readonly signal: AbortSignal | undefined;
  readonly pause: PauseRead | undefined;
}

/** Asynchronous reads, which yield to the event loop. Each reads one revision, which stays pinned until the read ends. */
export class SlicedReads {
  readonly #options: SlicedReadsOptions;

  constructor(options: SlicedReadsOptions) {
    this.#options = options;
  }

  /**
   * @param options.revision  the revision that `read` requests
   * @param pause  see {@link PauseRead}
   */
  async read<T>(
    { revision = 0 }: Pick<RangeOptions, 'revision'>,
    signal: AbortSignal | undefined,
    read: (view: IncrementalView) => Promise<T>,
    pause?: PauseRead,
  ): Promise<T> {
    const loading = this.#options.loading();
    if (loading !== undefined) await loading;
    const state = this.#options.state();
    return this.#read(state, revision, state.versions.compactedRevision, { signal, pause }, read);
  }

  /** See `MvccStore.scan.usage`. It reads old versions, too, so the oldest revision is pinned. */
  async usage(options: UsageOptions, control: ReadControl): Promise<Usage> {
    const loading = this.#options.loading();
    if (loading !== undefined) await loading;
    const state = this.#options.state();
    const oldest = Math.max(state.versions.compactedRevision, 1);
    return this.#whilePinned(state, oldest, control, (view) =>
      measureUsage(state.versions, { ...view, oldest }, options),
    );
  }

  /** Throws `COMPACTED`, `FUTURE_REVISION`. */
  pin(requested: number): PinnedRevision {
    this.#options.assertOpen();
    const state = this.#options.state();
    const { revision } = planRange({ revision: requested }, state.revision, state.versions.compactedRevision);
    const unpin = state.pin(revision);
    let isPinned = true;
    const run = <T>(control: ReadControl, read: (view: IncrementalView) => Promise<T>): Promise<T> =>
      isPinned
        ? this.#read(state, revision, revision, control, read)
        : this.read({ revision }, control.signal, read, control.pause);
    return {
      revision,
      rangePart: (range, options, signal, pause) =>
        run({ signal, pause }, (view) => view.part(range, { ...options, revision })),
      count: async (range, signal, pause) =>
        (await run({ signal, pause }, (view) => view.range(range, { revision, countOnly: true }))).count,
      release: () => {
        isPinned = false;
        unpin();
      },
    };
  }

  /** @param oldest  the oldest revision that may be read */
  #read<T>(
    state: StoreState,
    requested: number,
    oldest: number,
    control: ReadControl,
    read: (view: IncrementalView) => Promise<T>,
  ): Promise<T> {
    return this.#whilePinned(
      state,
      requested > 0 ? requested : state.revision,
      control,
      ({ revision, slices, check }) => read(new IncrementalView(state.versions, { revision, oldest, slices, check })),
    );
  }

  async #whilePinned<T>(
    state: StoreState,
    pinned: number,
    { signal, pause }: ReadControl,
    read: (view: Omit<IncrementalViewOptions, 'oldest'>) => Promise<T>,
  ): Promise<T> {
    const { assertOpen, clock, ranges } = this.#options;
    const check = (): void => {
      assertOpen();
      signal?.throwIfAborted();
    };
    check();
    ranges.add();
    const unpin = state.pin(pinned);
    try {
      return await read({ revision: state.revision, slices: new TimeSlicer(clock, pause), check });
    } finally {
      unpin();
    }
  }
}
