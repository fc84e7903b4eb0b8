import { type Clock, type Logger, messageOf, type Timer } from '@kontiki/std';
import type { Span } from './span.js';

export interface ExporterOptions {
  /** Sends spans to the collector. */
  send(spans: readonly Span[]): Promise<void>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const INTERVAL_MS = 5000;
const MAX_BATCH = 512;
/** Spans that wait. Further ones are dropped: a slow collector must not cost memory. */
const MAX_WAITING = 4096;

/** Collects spans and sends them in batches. */
export class Exporter {
  readonly #options: ExporterOptions;
  readonly #timer: Timer;
  #waiting: Span[] = [];
  #dropped = 0;
  #sending: Promise<void> | undefined;
  /** Whether the last attempt failed, so that an outage of the collector is one line in the log. */
  #isFailing = false;

  constructor(options: ExporterOptions) {
    this.#options = options;
    this.#timer = options.clock.every(INTERVAL_MS, () => void this.#flush());
  }

  add(span: Span): void {
    if (this.#waiting.length >= MAX_WAITING) this.#dropped++;
    else if (this.#waiting.push(span) >= MAX_BATCH) void this.#flush();
  }

  /** Sends what is left. */
  async close(): Promise<void> {
    this.#timer.cancel();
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
    const { send, logger } = this.#options;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, MAX_BATCH);
      try {
        await send(batch);
        if (this.#isFailing) logger.info('the trace collector answers again', { dropped: this.#dropped });
        this.#isFailing = false;
        this.#dropped = 0;
      } catch (error) {
        this.#dropped += batch.length;
        if (!this.#isFailing) {
          logger.warn('cannot send spans to the trace collector; they are dropped until it answers', {
            error: messageOf(error),
          });
        }
        this.#isFailing = true;
        return;
      }
    }
  }
}
