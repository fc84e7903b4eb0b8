import type { MvccStore } from '@kontiki/mvcc';
import { type Clock, pause as sleep } from '@kontiki/std';
import type { Pause, RangeScheduler } from './range-scheduler.js';

export interface BackgroundReadsOptions {
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly store: Pick<MvccStore, 'revision'>;
  readonly clock: Clock;
  nextIteration(callback: () => void): void;
  /** Settles when the next write is applied. `undefined` if no client of this member waits for one. */
  pendingWrite(): Promise<unknown> | undefined;
  /** The work that may be done before the share applies: about that of one request. */
  readonly burstMs: number;
  /** Their part of the time in the long run. */
  readonly share: number;
}

/** The work of one event-loop iteration while clients write. */
const STEP_MS = 0.2;
/** A longer one was interrupted, as by a garbage collection. */
const MAX_STEP_MS = 2;
/** The longest wait for a write. The main thread sleeps, which leaves its processor to the threads that write the log. */
const REST_MS = 2;
/** For this long after a write, the next one is expected. */
const WRITING_MS = 1000;

/**
 * Runs the reads that serve a person, such as tables and sizes. While clients write, these go in small steps,
 * between the writes: one needs up to ten iterations of the event loop, and would wait for a step in each. A page
 * that keeps asking is slowed down further, since its garbage and its processor time delay writes, too.
 */
export class BackgroundReads {
  readonly #options: BackgroundReadsOptions;
  #revision: number;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  /** Of all these reads in the current step. */
  #workedMs = 0;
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
        const tookMs = clock.monotonic() - startedMs;
        // What the disk returns is checked outside of the read, and counts as a step.
        await pause(waiting?.then(() => this.#waitAfter(tookMs + STEP_MS)) ?? this.#waitAfter(tookMs));
        startedMs = clock.monotonic();
      });
    });
  }

  #waitAfter(tookMs: number): Promise<void> | undefined {
    const { store, clock, nextIteration, pendingWrite, burstMs, share } = this.#options;
    this.#workedMs += tookMs;
    if (this.#workedMs < STEP_MS) return undefined;
    const workedMs = Math.min(this.#workedMs, MAX_STEP_MS);
    this.#workedMs = 0;
    const nowMs = clock.monotonic();
    if (this.#revision !== store.revision) this.#writtenAtMs = nowMs;
    this.#revision = store.revision;
    if (nowMs - this.#writtenAtMs >= WRITING_MS) return undefined;
    this.#dueMs = Math.max(this.#dueMs, nowMs) + workedMs / share;
    const aheadMs = this.#dueMs - nowMs - burstMs / share;
    if (aheadMs >= REST_MS) return sleep(clock, aheadMs);
    return new Promise<void>(nextIteration).then(async () => {
      const write = pendingWrite();
      if (write !== undefined) await Promise.race([write, sleep(clock, REST_MS)]);
    });
  }
}
