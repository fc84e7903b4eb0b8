import type { Clock, Timer } from '@kontiki/std';
import type { Deadlines, Expiring } from '../timing/deadlines.js';

/** One timer for all deadlines. */
export class DeadlineTimer {
  readonly #clock: Clock;
  readonly #deadlines: Deadlines;
  readonly #expire: (item: Expiring) => void;
  #timer: Timer | undefined;
  #dueMs: number = Number.POSITIVE_INFINITY;

  constructor(clock: Clock, deadlines: Deadlines, expire: (item: Expiring) => void) {
    this.#clock = clock;
    this.#deadlines = deadlines;
    this.#expire = expire;
  }

  /** To be called after deadlines were added. */
  update(): void {
    if (this.#deadlines.earliestMs < this.#dueMs) this.#arm();
  }

  #arm(): void {
    this.#timer?.cancel();
    this.#dueMs = this.#deadlines.earliestMs;
    if (this.#dueMs === Number.POSITIVE_INFINITY) return;
    const delayMs = Math.max(0, Math.ceil(this.#dueMs - this.#clock.monotonic()));
    this.#timer = this.#clock.after(delayMs, () => {
      this.#deadlines.advance(this.#clock.monotonic(), this.#expire);
      this.#arm();
    });
  }
}
