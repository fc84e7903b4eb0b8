import type { Clock } from '@kontiki/std';
import type { Pause } from './range-scheduler.js';

/** So many reads from the files a response makes at full speed: about 4 MB, if its values lie together. */
const FREE_READS = 16;
/** Further reads, of all responses together, end at least this far apart. The main thread needs half of that for each. */
const READ_MS = 1.5;
/** A rest that ends later than this shows that the thread or the cores are short of time. */
const LATE_MS = 1.5;
/** The next rest is then longer by so many times the delay, but by no more than {@link MAX_BACKOFF_MS}. */
const BACKOFF = 4;
const MAX_BACKOFF_MS = 20;
/** What each further rest keeps of that: a shortage seldom ends with one. */
const DECAY = 0.95;
/** Other clients count as active for this long after a request. */
const ACTIVE_MS = 100;
/** A response rests only during this share of the time that its client has left, so that rests do not make it fail. */
const SHARE_OF_TIMEOUT = 0.05;

/**
 * Slows large responses down while other requests arrive. From the page cache a response is read as fast as the main
 * thread can check and send it, so that every other request would wait for the thread, or for a core.
 */
export class ReadPacer {
  readonly #clock: Clock;
  readonly #receivedBytes: () => number;
  #lastBytes = 0;
  #activeUntilMs = Number.NEGATIVE_INFINITY;
  #lastEndMs = Number.NEGATIVE_INFINITY;
  #backoffMs = 0;

  /** @param receivedBytes  of all requests so far */
  constructor(clock: Clock, receivedBytes: () => number) {
    this.#clock = clock;
    this.#receivedBytes = receivedBytes;
  }

  /** @returns a function for one response, which adds the rests to each of its pauses */
  forResponse(deadlineMs: number = Number.POSITIVE_INFINITY): (pause: Pause) => Pause {
    const startedMs = this.#clock.monotonic();
    const untilMs = startedMs + SHARE_OF_TIMEOUT * (deadlineMs - startedMs);
    let reads = 0;
    return (pause) => (waiting) => {
      if (waiting === undefined || !this.#areOthersActive() || ++reads <= FREE_READS) return pause(waiting);
      if (Math.max(this.#lastEndMs, this.#clock.monotonic()) >= untilMs) return pause(waiting);
      return pause(Promise.allSettled([waiting, this.#rest()]));
    };
  }

  async #rest(): Promise<void> {
    const clock = this.#clock;
    const nowMs = clock.monotonic();
    const endMs = Math.max(this.#lastEndMs, nowMs) + READ_MS + this.#backoffMs;
    this.#lastEndMs = endMs;
    this.#backoffMs *= DECAY;
    // The timer keeps the process alive: a store that closes waits for its reads.
    await new Promise<void>((resolve) => clock.after(endMs - nowMs, resolve).ref?.());
    const lateMs = clock.monotonic() - endMs;
    if (lateMs > LATE_MS) this.#backoffMs = Math.min(MAX_BACKOFF_MS, Math.max(this.#backoffMs, BACKOFF * lateMs));
  }

  #areOthersActive(): boolean {
    const [bytes, nowMs] = [this.#receivedBytes(), this.#clock.monotonic()];
    if (bytes !== this.#lastBytes) [this.#lastBytes, this.#activeUntilMs] = [bytes, nowMs + ACTIVE_MS];
    return nowMs < this.#activeUntilMs;
  }
}
