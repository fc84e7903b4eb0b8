import { type Clock, type Logger, messageOf, type Random, type Timer } from '@kontiki/std';
import { partialSuccessOf, retryDelayMsOf } from './otlp-response.js';
import type { Span } from './span.js';

export interface ExporterOptions {
  /** Sends spans to the collector. @returns its encoded response */
  send(spans: readonly Span[]): Promise<Uint8Array>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const INTERVAL_MS = 5000;
const MAX_BATCH = 512;
/** Spans that wait. Further ones are dropped: a slow collector must not cost memory. */
const MAX_WAITING = 4096;
/** The delay before a batch is sent again. It doubles with each failure. */
const FIRST_DELAY_MS = 1000;
const MAX_DELAY_MS = 30_000;
/** A batch is dropped if an attempt fails so long after its first one. */
const MAX_RETRY_MS = 60_000;
/** A collector that asks for a longer pause is tried again after this time. */
const MAX_PAUSE_MS = 600_000;

/** Collects spans and sends them in batches, one request at a time. */
export class Exporter {
  readonly #options: ExporterOptions;
  readonly #timer: Timer;
  #waiting: Span[] = [];
  /** Spans that were lost and are not in the log yet. */
  #dropped = 0;
  #sending: Promise<void> | undefined;
  /** The message of the last warning, so that a lasting problem is one line in the log. */
  #problem: string | undefined;
  #endDelay: (() => void) | undefined;
  #isClosing = false;

  constructor(options: ExporterOptions) {
    this.#options = options;
    this.#timer = options.clock.every(INTERVAL_MS, () => void this.#flush());
  }

  add(span: Span): void {
    if (this.#waiting.length >= MAX_WAITING) this.#dropped++;
    else if (this.#waiting.push(span) >= MAX_BATCH) void this.#flush();
  }

  /** Sends what is left, up to the first failure. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#timer.cancel();
    this.#endDelay?.();
    await this.#sending;
    await this.#flush();
  }

  #flush(): Promise<void> {
    this.#sending ??= this.#sendAll().finally(() => {
      this.#sending = undefined;
    });
    return this.#sending;
  }

  async #sendAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, MAX_BATCH);
      if (await this.#deliver(batch)) continue;
      this.#dropped += batch.length;
      if (this.#isClosing) this.#waiting = [];
    }
  }

  /** @returns false if the batch is lost */
  async #deliver(batch: readonly Span[]): Promise<boolean> {
    const { send, clock, random } = this.#options;
    const startMs = clock.monotonic();
    for (let delayMs = FIRST_DELAY_MS; ; delayMs = Math.min(2 * delayMs, MAX_DELAY_MS)) {
      let askedMs: number | undefined;
      try {
        this.#accepted(await send(batch));
        return true;
      } catch (error) {
        this.#warn('cannot send spans to the trace collector', { error: messageOf(error) });
        askedMs = retryDelayMsOf(error);
      }
      if (askedMs === undefined || this.#isClosing) return false;
      const isTooOld = clock.monotonic() - startMs >= MAX_RETRY_MS;
      // The random part keeps the members of a cluster from retrying together.
      const backoffMs = isTooOld ? 0 : delayMs / 2 + random.int(delayMs);
      // The pause that the collector asks for also holds for the next batch.
      await this.#delay(Math.max(Math.min(askedMs, MAX_PAUSE_MS), backoffMs));
      if (isTooOld || (this.#isClosing && askedMs > 0)) return false;
    }
  }

  #accepted(response: Uint8Array): void {
    const partial = partialSuccessOf(response);
    if (partial === undefined) this.#problem = undefined;
    else this.#warn('the trace collector objects to spans', { ...partial });
    if (this.#dropped === 0) return;
    this.#options.logger.info('spans were dropped before the trace collector accepted these', {
      dropped: this.#dropped,
    });
    this.#dropped = 0;
  }

  #warn(message: string, fields: Readonly<Record<string, string | number>>): void {
    if (this.#problem !== message) this.#options.logger.warn(message, fields);
    this.#problem = message;
  }

  /** Ends early when the exporter is closed. */
  #delay(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#options.clock.after(delayMs, resolve);
      this.#endDelay = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
