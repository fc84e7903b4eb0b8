import type { Clock, Timer } from '@kontiki/std';

/**
 * Calls `onTimeout` once if {@link feed} was not called for `timeoutMs`. Feeding is cheap, so it can be done for every
 * chunk.
 */
export class Watchdog {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #onTimeout: () => void;
  #fedMs = 0;
  #timer: Timer | undefined;

  constructor(clock: Clock, timeoutMs: number, onTimeout: () => void) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#onTimeout = onTimeout;
  }

  /** Can be called again after `stop`. */
  start(): void {
    this.feed();
    this.#timer ??= this.#arm(this.#timeoutMs);
  }

  feed(): void {
    this.#fedMs = this.#clock.monotonic();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #arm(delayMs: number): Timer {
    const dueMs = this.#clock.monotonic() + delayMs;
    return this.#clock.after(delayMs, () => {
      const nowMs = this.#clock.monotonic();
      const remainingMs = this.#fedMs + this.#timeoutMs - nowMs;
      const graceMs = this.#timeoutMs / 4;
      // Timers can fire slightly early. If one fires late, this process was blocked, and data that has arrived in the
      // meantime must be read first.
      if (remainingMs > 0) this.#timer = this.#arm(Math.ceil(remainingMs));
      else if (nowMs - dueMs > graceMs) this.#timer = this.#arm(graceMs);
      else {
        this.#timer = undefined;
        this.#onTimeout();
      }
    });
  }
}
