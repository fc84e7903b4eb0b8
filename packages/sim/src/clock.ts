import type { Clock, Timer } from '@kontiki/std';
import type { ProcessLifetime } from './process-lifetime.js';

/** 2025-01-01, the wall time at the start of every simulation. */
const EPOCH_MS = 1_735_689_600_000;
const MIN_DELAY_MS = 0.001;

/**
 * The clock of one process. It can run fast or slow and its wall time can jump. Its timers end with the process.
 */
export class SimClock implements Clock {
  readonly #life: ProcessLifetime;
  #rate = 1;
  /** The monotonic time of this clock and that of the simulation when the rate last changed. */
  #base = { ownMs: 0, simulationMs: 0 };
  #offsetMs = 0;

  /** @param startMs initial value of `monotonic`: on a machine, the time since it was switched on */
  constructor(life: ProcessLifetime, startMs = 0) {
    this.#life = life;
    this.#base = { ownMs: startMs, simulationMs: life.timeline.nowMs };
  }

  now(): number {
    return EPOCH_MS + Math.floor(this.#life.timeline.nowMs + this.#offsetMs);
  }

  monotonic(): number {
    return this.#base.ownMs + (this.#life.timeline.nowMs - this.#base.simulationMs) * this.#rate;
  }

  after(delayMs: number, callback: () => void): Timer {
    // A program that waits for the rest of a time, which is a rounding error, must see the time advance.
    return this.#life.after(delayMs > 0 ? Math.max(delayMs / this.#rate, MIN_DELAY_MS) : delayMs, callback);
  }

  every(periodMs: number, callback: () => void): Timer {
    let timer: Timer;
    const next = (): void => {
      // Before the callback, which may cancel the timer.
      timer = this.#life.after(periodMs / this.#rate, next);
      callback();
    };
    timer = this.#life.after(periodMs / this.#rate, next);
    return { cancel: () => timer.cancel() };
  }

  /** Sets the speed relative to simulated time. Running timers are not affected. */
  drift(rate: number): void {
    this.#base = { ownMs: this.monotonic(), simulationMs: this.#life.timeline.nowMs };
    this.#rate = rate;
  }

  /** Changes the wall time; `monotonic` is not affected. */
  jump(byMs: number): void {
    this.#offsetMs += byMs;
  }
}
