import { Heap } from '../collections/heap.js';
import type { Clock, Timer } from '../ports/clock.js';

/** A {@link Clock} that advances only by calls. Timers that are due at the same time run in the order they were set. */
export class ManualClock implements Clock {
  #monotonicMs = 0;
  #offsetMs: number;
  readonly #timers = new Heap<() => void>();

  /** @param startMs the wall time at the start; the monotonic time starts at 0 */
  constructor(startMs = 1_700_000_000_000) {
    this.#offsetMs = startMs;
  }

  now(): number {
    return this.#monotonicMs + this.#offsetMs;
  }

  monotonic(): number {
    return this.#monotonicMs;
  }

  after(delayMs: number, callback: () => void): Timer {
    return this.#schedule(delayMs, () => callback());
  }

  every(periodMs: number, callback: () => void): Timer {
    const timer = (): void => {
      // Before the callback, which may cancel the timer.
      this.#schedule(periodMs, timer);
      callback();
    };
    return this.#schedule(periodMs, timer);
  }

  /** Number of active timers. */
  get pending(): number {
    return this.#timers.size;
  }

  /** Runs the timers of the next `ms` in order, each at its own time. Promises settle before and after each. */
  async advance(ms: number): Promise<void> {
    const endMs = this.#monotonicMs + ms;
    do await new Promise((resolve) => setImmediate(resolve));
    while (this.#runNext(endMs));
    this.#monotonicMs = endMs;
    await new Promise((resolve) => setImmediate(resolve));
  }

  /** Like {@link advance}, but no promise settles between two timers. */
  advanceSync(ms: number): void {
    const endMs = this.#monotonicMs + ms;
    while (this.#runNext(endMs));
    this.#monotonicMs = endMs;
  }

  /** Simulates a suspended process: `ms` pass at once, then timers fire late. */
  async stall(ms: number): Promise<void> {
    this.#monotonicMs += ms;
    await this.advance(0);
  }

  /** Changes the wall time only. */
  jump(ms: number): void {
    this.#offsetMs += ms;
  }

  /** Advances by `stepMs` in each event-loop iteration until the promise is settled. @returns its result */
  async until<T>(promise: Promise<T>, stepMs = 5): Promise<T> {
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
    };
    promise.then(settle, settle);
    while (!isSettled) {
      await new Promise((resolve) => setImmediate(resolve));
      if (!isSettled) this.advanceSync(stepMs);
    }
    return promise;
  }

  #schedule(delayMs: number, timer: () => void): Timer {
    this.#timers.set(timer, this.#monotonicMs + delayMs);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  /** @returns false if no timer is due until `endMs` */
  #runNext(endMs: number): boolean {
    const next = this.#timers.peek();
    if (next === undefined || next.priority > endMs) return false;
    this.#timers.delete(next.key);
    this.#monotonicMs = Math.max(this.#monotonicMs, next.priority);
    next.key();
    return true;
  }
}
