import type { Clock, Timer } from '@kontiki/std';

/** A completed unary call, without values. */
export interface SlowRequest {
  /** When it arrived, in milliseconds since 1970. */
  readonly time: number;
  readonly tookMs: number;
  /** Path of the method. */
  readonly method: string;
  /** host:port of the client. */
  readonly remote: string;
  /** The request as in etcd's log, with its keys; empty for methods that have none. */
  readonly content: string;
}

const MAX_PER_MINUTE = 10;
const MINUTES = 10;
const MINUTE_MS = 60_000;

/** The slowest calls of each of the last ten minutes. */
export class SlowestRequests {
  readonly #clock: Clock;
  /** Newest last, each slowest first. */
  #minutes: SlowRequest[][] = [[]];
  /** Faster calls are not among the slowest of this minute. */
  #floorMs = 0;
  #endOfMinute: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether a call belongs to the slowest ones: only then it needs to be described and added. */
  accepts(tookMs: number): boolean {
    return tookMs > this.#floorMs;
  }

  add(request: SlowRequest): void {
    const minute = this.#minutes.at(-1)!;
    const at = minute.findIndex(({ tookMs }) => tookMs < request.tookMs);
    minute.splice(at < 0 ? minute.length : at, 0, request);
    if (minute.length > MAX_PER_MINUTE) minute.pop();
    if (minute.length === MAX_PER_MINUTE) this.#floorMs = minute.at(-1)!.tookMs;
    this.#endOfMinute ??= this.#clock.after(MINUTE_MS, () => {
      this.#endOfMinute = undefined;
      this.#floorMs = 0;
      this.#minutes = [...this.#minutes.slice(1 - MINUTES), []];
    });
  }

  /** To be called when no more calls can end. */
  stop(): void {
    this.#endOfMinute?.cancel();
  }

  /** Slowest first. */
  get recent(): readonly SlowRequest[] {
    const since = this.#clock.now() - MINUTES * MINUTE_MS;
    return this.#minutes
      .flat()
      .filter(({ time }) => time >= since)
      .sort((a, b) => b.tookMs - a.tookMs);
  }
}
