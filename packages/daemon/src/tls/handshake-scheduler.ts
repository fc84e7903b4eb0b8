import type { Clock } from '@kontiki/std';

/** Thread time for starting handshakes before a pause. */
const TIME_SLICE_MS = 4;

/**
 * Starts TLS handshakes for about 4 ms, then pauses for as long as they took, so that they use at most half of the main
 * thread. In between, other requests are served and new connections accepted (Node accepts one per event-loop iteration).
 * Addresses are served round-robin, so a flood from one address delays only itself.
 */
export class HandshakeScheduler {
  readonly #clock: Pick<Clock, 'after' | 'monotonic'>;
  /** Queues by address prefix. The first one is served next. */
  readonly #queues = new Map<string, (() => void)[]>();
  /** Thread time used since the last pause. */
  #usedMs = 0;
  #pausing = false;

  constructor(clock: Pick<Clock, 'after' | 'monotonic'>) {
    this.#clock = clock;
  }

  /** @param start  starts the handshake; called at once if there is time left in the slice */
  schedule(address: string, start: () => void): void {
    if (!this.#pausing) return this.#run(start);
    this.#queues.getOrInsert(address, []).push(start);
  }

  #run(start: () => void): void {
    const startedMs = this.#clock.monotonic();
    start();
    this.#usedMs += this.#clock.monotonic() - startedMs;
    if (this.#usedMs < TIME_SLICE_MS) return;
    this.#pausing = true;
    this.#clock.after(this.#usedMs, () => {
      this.#usedMs = 0;
      this.#pausing = false;
      while (!this.#pausing) {
        const next = this.#next();
        if (next === undefined) return;
        this.#run(next);
      }
    });
  }

  #next(): (() => void) | undefined {
    const [first] = this.#queues;
    if (first === undefined) return undefined;
    const [address, queue] = first;
    const next = queue.shift();
    // Moves the address to the end.
    this.#queues.delete(address);
    if (queue.length > 0) this.#queues.set(address, queue);
    return next;
  }
}
