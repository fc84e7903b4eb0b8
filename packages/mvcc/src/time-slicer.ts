import type { Clock } from '@kontiki/std';
import type { PauseRead } from './types.js';

/** Time for which background work may block the event loop. */
const SLICE_MS = 2;
/**
 * A write takes several event-loop iterations on each member, and would wait for a slice in each of them. So work that
 * all members begin at once has shorter slices, with rests between them.
 */
const PACED = { sliceMs: 1, restMs: 8 };
/** After so many rests the work goes on at full speed, because it must keep up with the writes to a large store. */
const MAX_RESTS = 250;

/** Splits long work into time slices, so that the event loop can run in between. */
export class TimeSlicer {
  /** What the work has collected so far, for the `pause`. */
  heldBytes = 0;
  readonly #clock: Clock;
  readonly #pause: PauseRead | undefined;
  #startedMs: number;
  #restsLeft = 0;
  #isHurried = false;

  /** For work that is not urgent. Its rests delay it by two seconds at most. */
  static paced(clock: Clock): TimeSlicer {
    const slices = new TimeSlicer(clock);
    slices.#restsLeft = MAX_RESTS;
    return slices;
  }

  /** @param pause  replaces the wait for the next event-loop iteration */
  constructor(clock: Clock, pause?: PauseRead) {
    this.#clock = clock;
    this.#pause = pause;
    this.#startedMs = clock.monotonic();
  }

  /** The current time slice is over. */
  get isExpired(): boolean {
    return this.#clock.monotonic() - this.#startedMs >= (this.#restsLeft > 0 ? PACED.sliceMs : SLICE_MS);
  }

  /** Whether somebody waits for the work. */
  get isHurried(): boolean {
    return this.#isHurried;
  }

  /** Paced work takes no further rests. */
  hurry(): void {
    this.#isHurried = true;
    this.#restsLeft = 0;
  }

  /** Settles as `waiting` does, at the beginning of the next time slice. */
  async waitFor<T>(waiting: Promise<T>): Promise<T> {
    // The pause must end even if `waiting` rejects, because the caller has its turn back only then.
    await Promise.allSettled([waiting, this.#pause?.(waiting, this.heldBytes)]);
    this.#startedMs = this.#clock.monotonic();
    return waiting;
  }

  /** For work that is not urgent: the `pause` decides whether it goes on, although the time slice is not over. */
  async giveWay(): Promise<void> {
    if (this.#pause !== undefined || this.isExpired) await this.yield();
  }

  /** Resolves after `delayMs`, at the beginning of the next time slice. @param interrupt  ends the pause early */
  async yield(delayMs = 0, interrupt?: Promise<void>): Promise<void> {
    const restMs = this.isExpired && this.#restsLeft-- > 0 ? PACED.restMs : 0;
    await (delayMs === 0 && this.#pause !== undefined
      ? this.#pause(undefined, this.heldBytes)
      : this.#sleep(Math.max(delayMs, restMs), interrupt));
    this.#startedMs = this.#clock.monotonic();
  }

  /** Keeps the process alive: somebody may be waiting for the work, with nothing else to do. */
  #sleep(delayMs: number, interrupt: Promise<void> | undefined): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#clock.after(delayMs, resolve);
      timer.ref?.();
      void interrupt?.then(() => {
        timer.cancel();
        resolve();
      });
    });
  }
}
