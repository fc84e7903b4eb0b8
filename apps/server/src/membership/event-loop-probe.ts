import type { Clock, Timer } from '@kontiki/std';

const SLEEP_MS = 20;
/** Long enough to span several periods of a CPU quota. */
const PROBE_MS = 400;
/** The event loop is slow if the sleeps take this many times as long as requested. */
const SLOW_FACTOR = 2;
const MAX_RESULT_AGE_MS = 5000;

/**
 * Finds out whether this process lacks CPU time, by how late its timers run. A leader cannot tell that from round trips,
 * which are as long for a healthy member at another site. The probe runs only while somebody asks for its result.
 */
export class EventLoopProbe {
  readonly #clock: Pick<Clock, 'after' | 'monotonic'>;
  #timer: Timer | undefined;
  #slowUntilMs = Number.NEGATIVE_INFINITY;
  #isStopped = false;

  constructor(clock: Pick<Clock, 'after' | 'monotonic'>) {
    this.#clock = clock;
  }

  /** Starts the next probe. @returns whether the last one, if it is recent, found the event loop slow */
  poll(): boolean {
    const nowMs = this.#clock.monotonic();
    if (this.#timer === undefined && !this.#isStopped) this.#sleep(nowMs, 1);
    return nowMs < this.#slowUntilMs;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  #sleep(startedMs: number, count: number): void {
    this.#timer = this.#clock.after(SLEEP_MS, () => {
      const nowMs = this.#clock.monotonic();
      if (nowMs - startedMs < PROBE_MS) return this.#sleep(startedMs, count + 1);
      const isSlow = nowMs - startedMs >= SLOW_FACTOR * count * SLEEP_MS;
      this.#slowUntilMs = isSlow ? nowMs + MAX_RESULT_AGE_MS : nowMs;
      this.#timer = undefined;
    });
  }
}
