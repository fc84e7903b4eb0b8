import type { MvccStore } from '@kontiki/mvcc';
import { type Clock, pause as sleep } from '@kontiki/std';
import type { Pause, RangeScheduler } from './range-scheduler.js';

export interface BackgroundReadsOptions {
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly store: Pick<MvccStore, 'revision'>;
  readonly clock: Clock;
  nextIteration(callback: () => void): void;
}

/** The work of one event-loop iteration while clients write. */
const STEP_MS = 0.2;
/** A longer one was interrupted, as by a garbage collection. */
const MAX_STEP_MS = 2;
/** Steps after which the main thread sleeps, which leaves its processor to the threads that write the log. */
const STEPS_UNTIL_REST = 10;
const REST_MS = 1;
/** Their share of the time in the long run, and the work that may be done at once before that applies. */
const SHARE = 1 / 5;
const BURST_MS = 400;
/** For this long after a write, the next one is expected. */
const WRITING_MS = 1000;

/**
 * Runs the reads that serve a person, such as tables and sizes. While clients write, these go in small steps: a write
 * needs up to ten iterations of the event loop, and would wait for a whole time slice in each. A page that keeps asking
 * is slowed down further, since its garbage and its processor time delay writes, too.
 */
export class BackgroundReads {
  readonly #options: BackgroundReadsOptions;
  #revision: number;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  /** Of all these reads in the current step. */
  #workedMs = 0;
  #steps = 0;
  /** When the work so far would be over if it had had only its share. */
  #dueMs = Number.NEGATIVE_INFINITY;

  constructor(options: BackgroundReadsOptions) {
    this.#options = options;
    this.#revision = options.store.revision;
  }

  /** As {@link RangeScheduler.run}. */
  run<T>(client: unknown, read: (pause: Pause) => Promise<T>): Promise<T> {
    const { scheduler, clock } = this.#options;
    return scheduler.run(client, (pause) => {
      let startedMs = clock.monotonic();
      return read(async (waiting) => {
        await pause(waiting ?? this.#waitAfter(clock.monotonic() - startedMs));
        startedMs = clock.monotonic();
      });
    });
  }

  #waitAfter(tookMs: number): Promise<void> | undefined {
    const { store, clock, nextIteration } = this.#options;
    this.#workedMs += tookMs;
    if (this.#workedMs < STEP_MS) return undefined;
    const workedMs = Math.min(this.#workedMs, MAX_STEP_MS);
    this.#workedMs = 0;
    const nowMs = clock.monotonic();
    if (this.#revision !== store.revision) this.#writtenAtMs = nowMs;
    this.#revision = store.revision;
    if (nowMs - this.#writtenAtMs >= WRITING_MS) return undefined;
    this.#dueMs = Math.max(this.#dueMs, nowMs) + workedMs / SHARE;
    const aheadMs = this.#dueMs - nowMs - BURST_MS / SHARE;
    if (aheadMs >= REST_MS) return sleep(clock, aheadMs);
    return ++this.#steps % STEPS_UNTIL_REST === 0 ? sleep(clock, REST_MS) : new Promise(nextIteration);
  }
}
