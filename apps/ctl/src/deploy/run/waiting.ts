import type { Host } from '../../process/host.js';

const FIRST_REPORT_MS = 10_000;
const REPORT_INTERVAL_MS = 30_000;

/** A loop that waits for something, says so now and then, and gives up at a deadline. */
export class Waiting {
  readonly #host: Host;
  readonly #startMs: number;
  readonly #limitMs: number;
  #reportAtMs = FIRST_REPORT_MS;

  constructor(host: Host, limitMs: number) {
    this.#host = host;
    this.#startMs = host.now();
    this.#limitMs = limitMs;
  }

  get isOver(): boolean {
    return this.#host.now() - this.#startMs > this.#limitMs;
  }

  /** Prints what is awaited, if that is due. */
  report(subject: string): void {
    const elapsedMs = this.#host.now() - this.#startMs;
    if (elapsedMs < this.#reportAtMs) return;
    this.#reportAtMs = elapsedMs + REPORT_INTERVAL_MS;
    const [elapsed, limit] = [elapsedMs, this.#limitMs].map((ms) => Math.round(ms / 1000));
    this.#host.stdout.write(`Waiting for ${subject} (${elapsed} of at most ${limit} s)\n`);
  }
}
