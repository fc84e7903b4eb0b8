import type { Clock, Timer } from '@kontiki/std';

/** Time is counted in steps of this length, so that a stall of the process is not silence. */
export const STEP_MS = 250;

/** Counts for how long nobody has called the peer address, while the member opens its files. */
export class SilenceCounter {
  readonly #timer: Timer;
  #steps = 0;

  constructor(clock: Clock) {
    this.#timer = clock.every(STEP_MS, () => this.#steps++);
  }

  /** The number of silent steps that have just passed. */
  get steps(): number {
    return Math.max(0, this.#steps);
  }

  /** To be called when a request arrives, and again if it has waited for its response. */
  noteCall(): void {
    // The step that has begun is not silent.
    this.#steps = -1;
  }

  stop(): void {
    this.#timer.cancel();
  }
}
