import type { EventPacing } from '@kontiki/rules';
import type { Clock } from '@kontiki/std';

/** The memory is measured so often. */
const ROUND_MS = 10;
/** A round is at least so long if clients keep up and much memory is free. */
const SHORT_ROUND_MS = 2;
/** A round may fill this part of the room. JSON takes several times the bytes of an event until it is collected. */
const SHARE_OF_ROOM = 1 / 32;
const MIN_ROUND_BYTES = 128 * 1024;
/** A round is so much longer while the queue is more than half full, and grows. */
const CROWDED_MS = 100;

export interface EventPacerOptions {
  readonly clock: Pick<Clock, 'monotonic' | 'after'>;
  /** Connections are closed if more than this waits for their clients. */
  readonly maxQueuedBytes: number;
  /** Without what clients have stopped reading: no pause makes that less. */
  queuedBytes(): number;
  /** What is left of the budget. */
  freeBytes(): number;
  /** How much longer a round should be for lack of memory. */
  pauseMs(): number;
}

/**
 * Limits the bytes of events that all watch streams together write in a round. One put, or many watchers that resume together, would otherwise
 * make a copy for each stream at once. Events that wait stay in the store, and every round sends some.
 */
export class EventPacer implements EventPacing {
  readonly #options: EventPacerOptions;
  readonly #waiting = new Set<() => void>();
  /** Negative after a response that was longer than the rest. */
  #leftBytes = 0;
  #roundEndMs = Number.NEGATIVE_INFINITY;
  #queuedBytes = 0;
  /** A round is due, or its waiting streams are being resumed. */
  #state: 'open' | 'paused' | 'resuming' = 'open';

  constructor(options: EventPacerOptions) {
    this.#options = options;
  }

  get hasRoom(): boolean {
    if (this.#state === 'open' && this.#leftBytes <= 0 && this.#options.clock.monotonic() >= this.#roundEndMs)
      this.#beginRound();
    return this.#state !== 'paused' && this.#leftBytes > 0;
  }

  sent(bytes: number): void {
    this.#leftBytes -= bytes;
  }

  wait(resume: () => void): void {
    this.#waiting.add(resume);
    if (this.#state === 'open') this.#pause();
  }

  #pause(): void {
    const { clock } = this.#options;
    this.#state = 'paused';
    clock.after(Math.max(1, this.#roundEndMs - clock.monotonic()), () => {
      this.#state = 'resuming';
      this.#beginRound();
      for (const resume of this.#waiting) {
        if (this.#leftBytes <= 0) return this.#pause();
        this.#waiting.delete(resume);
        resume();
      }
      this.#state = 'open';
    });
  }

  #beginRound(): void {
    const { clock, maxQueuedBytes, queuedBytes, freeBytes, pauseMs } = this.#options;
    const queued = queuedBytes();
    const isCrowded = queued > maxQueuedBytes / 2 && queued > this.#queuedBytes;
    this.#queuedBytes = queued;
    const ofMemory = Math.max(MIN_ROUND_BYTES, SHARE_OF_ROOM * freeBytes());
    const bytes = Math.min(ofMemory, Math.max(MIN_ROUND_BYTES, SHARE_OF_ROOM * (maxQueuedBytes - queued)));
    this.#leftBytes += bytes;
    // The queue limits the size of a round. While it does not fill, only the free memory limits the rate.
    const roundMs = queued > bytes ? ROUND_MS : Math.max(SHORT_ROUND_MS, (ROUND_MS * bytes) / ofMemory);
    this.#roundEndMs = clock.monotonic() + roundMs + pauseMs() + (isCrowded ? CROWDED_MS : 0);
  }
}
