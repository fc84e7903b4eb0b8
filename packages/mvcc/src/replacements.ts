import { assert, type Clock, Deferred, synchronous } from '@kontiki/std';
import { assertBackend } from './backend/assert-backend.js';
import type { Backend } from './backend/backend.js';
import { MvccError } from './errors.js';
import type { ReplaceOptions } from './options.js';
import { type Restored, restore } from './restore.js';
import type { StoreState } from './store-state.js';
import { TimeSlicer } from './time-slicer.js';

export interface ReplacementsOptions {
  /** @returns the current state */
  state(): StoreState;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  /** Must make this the current state. */
  switchTo(backend: Backend, restored: Restored): void;
  /** Must replace the current state by one with the same backend and revisions, and an empty index that is never saved. */
  releaseIndex(): void;
  /** Must keep watchers from taking events until the switch. */
  pauseWatchers(): void;
  readonly clock: Clock;
  /** See `MvccOptions`. */
  readonly keyHeapBytes?: number | undefined;
}

/** Replaces the state of a store by that of another backend, one at a time. */
export class Replacements {
  readonly #options: ReplacementsOptions;
  #isReplacing = false;
  #paused: Deferred<void> | undefined;
  #hasIndex = true;

  constructor(options: ReplacementsOptions) {
    this.#options = options;
  }

  /** See `MvccStore.paused`. */
  get paused(): Promise<void> | undefined {
    return this.#paused?.promise;
  }

  /** False from the release of the index until the switch; for good if the replacement fails. */
  get hasIndex(): boolean {
    return this.#hasIndex;
  }

  /** What asynchronous reads wait for. Until the release they run, because reads in progress may be queued behind them. */
  get loading(): Promise<void> | undefined {
    return this.#hasIndex ? undefined : this.paused;
  }

  /** See `MvccStore.replace`. */
  async replace(backend: Backend, { signal, onAttached, onSwitch, releaseFirst }: ReplaceOptions): Promise<void> {
    const { state, assertOpen, clock } = this.#options;
    assertOpen();
    assert(!this.#isReplacing, 'one replacement at a time');
    assertBackend('replace', backend);
    const { revision, compactedRevision, backend: before } = this.#position();
    assert(backend !== before, 'a state is replaced by that of another backend');
    this.#isReplacing = true;
    const retirements: Promise<void>[] = [];
    try {
      if (releaseFirst !== undefined) {
        retirements.push((await this.#release(releaseFirst.waitForReads, signal)).retired);
        await releaseFirst.onReleased();
      }
      const slices = new TimeSlicer(clock);
      const checkWanted = (): void => {
        signal?.throwIfAborted();
        assertOpen();
      };
      const yieldIfDue = async (): Promise<void> => {
        if (slices.isExpired) await slices.yield();
        checkWanted();
      };
      // Decoding a cached index blocks the event loop.
      const restored = await restore(backend, {
        useCachedIndex: false,
        yieldIfDue,
        isUrgent: releaseFirst !== undefined,
        keyHeapBytes: this.#options.keyHeapBytes,
      });
      checkWanted();
      assert(
        state().revision === revision && state().versions.compactedRevision === compactedRevision,
        'nothing is written while the state is being replaced',
      );
      if (restored.revision < revision) {
        throw new MvccError('STALE', `the new state ends at revision ${restored.revision}, this one at ${revision}`);
      }
      if (onAttached !== undefined)
        for (const [key, lease] of restored.leases) synchronous(onAttached(key, lease), 'onAttached');
      restored.leases.clear();
      retirements.push(state().retire());
      this.#hasIndex = true;
      this.#options.switchTo(backend, restored);
      synchronous(onSwitch?.(), 'onSwitch');
    } finally {
      this.#isReplacing = false;
      this.#paused?.resolve();
      this.#paused = undefined;
    }
    await Promise.all(retirements);
  }

  /** A method of its own: a suspended async function keeps even its temporary values, and so would keep the old index. */
  #position(): { readonly revision: number; readonly compactedRevision: number; readonly backend: Backend } {
    const { revision, versions, backend } = this.#options.state();
    return { revision, compactedRevision: versions.compactedRevision, backend };
  }

  /** @returns `retired`, which resolves when the last read of the released index has ended */
  async #release(waitForReads: boolean, signal?: AbortSignal): Promise<{ readonly retired: Promise<void> }> {
    const old = this.#options.state();
    this.#paused = new Deferred();
    this.#options.pauseWatchers();
    const aborted = new Deferred<void>();
    const abort = (): void => aborted.resolve();
    signal?.addEventListener('abort', abort);
    if (!waitForReads || signal?.aborted) abort();
    await Promise.race([old.retire(), aborted.promise]);
    signal?.removeEventListener('abort', abort);
    // An index that is being saved needs the caller's leases.
    await old.indexSaver.stop();
    // Reads that were admitted just before the pause still find the index.
    await new TimeSlicer(this.#options.clock).yield();
    this.#hasIndex = false;
    this.#options.releaseIndex();
    return { retired: old.retire() };
  }
}
