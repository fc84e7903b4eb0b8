import type { Gauge } from '@kontiki/std';
import { markScheduled, readMarks } from './backend/layout.js';
import type { BeforeCompaction } from './compactor.js';
import { compactedError, futureRevisionError, replacedError } from './errors.js';
import type { HistoryHashes } from './history-hashes.js';
import type { Restored } from './restore.js';
import { checkRevision } from './revision.js';
import type { StoreState } from './store-state.js';

export interface CompactionsOptions {
  /** @returns the current state */
  state(): StoreState;
  isClosed(): boolean;
  /** See `MvccStore.paused`. */
  paused(): Promise<void> | undefined;
  /** Must throw once the store is closed. */
  assertOpen(): void;
  readonly hashes: HistoryHashes;
  readonly compactRevision: Gauge;
}

/** Starts the compactions of a store, and follows them when its state is replaced. Its `Compactor` does the work. */
export class Compactions {
  readonly #options: CompactionsOptions;

  constructor(options: CompactionsOptions) {
    this.#options = options;
  }

  /** See `MvccStore.compact`. */
  request(revision: number): Promise<void> {
    checkRevision(revision);
    const { backend, versions, revision: current } = this.#options.state();
    if (revision <= versions.compactedRevision) throw compactedError(revision, versions.compactedRevision);
    if (revision > current) throw futureRevisionError(revision, current);
    const { scheduled, finished } = readMarks(backend);
    const before = scheduled === finished ? this.#options.hashes.prepareCompaction(revision) : undefined;
    markScheduled(backend, revision);
    versions.compactedRevision = revision;
    return this.#start(revision, before);
  }

  /** Continues an interrupted compaction of the current state, which was just restored. */
  resume({ interrupted }: Restored): void {
    const { compactedRevision } = this.#options.state().versions;
    if (compactedRevision >= 0) this.#options.compactRevision.set(compactedRevision);
    if (interrupted !== undefined) this.#start(interrupted, undefined);
  }

  /** Resolves when no compaction is running. */
  async idle(): Promise<void> {
    while (!(await this.#isIdleInCurrentState())) await this.#options.paused();
  }

  /** A function of its own, so that a caller that waits for a replacement does not keep the old state in memory. */
  async #isIdleInCurrentState(): Promise<boolean> {
    const state = this.#options.state();
    await state.compactor.idle();
    return state === this.#options.state() && this.#options.paused() === undefined;
  }

  #start(revision: number, before: BeforeCompaction | undefined): Promise<void> {
    this.#options.compactRevision.set(revision);
    const state = this.#options.state();
    const done = state.compactor.compact(revision, before).catch((error: unknown) => {
      if (this.#options.isClosed() || !state.isRetired) throw error;
      return this.#compactedAfterSwitch(revision);
    });
    // The backend also reports its failures itself, so the caller need not handle them here.
    done.catch(ignore);
    return done;
  }

  /** The state was replaced during its compaction. Waits for the same compaction of the new state. */
  async #compactedAfterSwitch(revision: number): Promise<void> {
    await this.idle();
    this.#options.assertOpen();
    const { finished = -1 } = readMarks(this.#options.state().backend);
    if (finished < revision) throw replacedError(revision);
  }
}

/** Not a closure, which would keep a replaced state in memory while its compaction is pending. */
function ignore(): void {}
