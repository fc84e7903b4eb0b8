export interface KeepaliveOptions {
  /** Time without received data after which a ping is sent. */
  readonly timeMs: number;
  /** Time to wait for a response to the ping before the connection is closed. */
  readonly timeoutMs: number;
  /** Whether to ping without open calls. Servers forbid that by default. */
  readonly withoutCalls: boolean;
}

/**
 * Decides when to ping a server, and when to give up.
 *
 * Pings notice a lost connection within `timeMs + timeoutMs`, but none is sent without calls, or while the process is
 * frozen. After such a gap, a call would be sent without knowing whether it can arrive. So a probe goes first.
 */
export class Keepalive {
  readonly #options: KeepaliveOptions;
  readonly #maxGapMs: number;
  #seenMs: number;
  /** Infinity if no ping is pending. */
  #pingedMs: number = Number.POSITIVE_INFINITY;
  /** When this process last ran. */
  #awakeMs: number;
  /** Data that is read after a pause may be as old as the pause. */
  #wasPaused = false;
  #isProbing = false;
  /** The first tick after the probe was queued. The process may have been too busy to send it earlier. */
  #probedMs: number | undefined;

  constructor(options: KeepaliveOptions, nowMs: number) {
    this.#options = options;
    this.#maxGapMs = options.timeMs + options.timeoutMs;
    this.#seenMs = nowMs;
    this.#awakeMs = nowMs;
  }

  get isProbing(): boolean {
    return this.#isProbing;
  }

  /** @returns whether to send a probe before the next call; it then counts as sent */
  needsProbe(nowMs: number): boolean {
    if (this.#isProbing || (!this.#wasPaused && nowMs - this.#seenMs < this.#maxGapMs)) return false;
    this.#isProbing = true;
    this.#probedMs = undefined;
    return true;
  }

  probeAnswered(): void {
    this.#isProbing = false;
    this.#wasPaused = false;
  }

  /** Data has arrived. */
  seen(nowMs: number): void {
    this.#awake(nowMs);
    this.#seenMs = nowMs;
    this.#pingedMs = Number.POSITIVE_INFINITY;
  }

  /** @returns the next action; a ping counts as sent */
  due(nowMs: number, calls: number): 'ping' | 'give up' | undefined {
    const { timeMs, timeoutMs, withoutCalls } = this.#options;
    this.#awake(nowMs);
    if (nowMs - this.#pingedMs >= timeoutMs) return 'give up';
    if (this.#isProbing) {
      this.#probedMs ??= nowMs;
      // The answer may come after much other data.
      return nowMs - Math.max(this.#probedMs, this.#seenMs) >= timeoutMs ? 'give up' : undefined;
    }
    if (this.#pingedMs !== Number.POSITIVE_INFINITY || nowMs - this.#seenMs < timeMs) return undefined;
    if (calls === 0 && !withoutCalls) return undefined;
    this.#pingedMs = nowMs;
    return 'ping';
  }

  #awake(nowMs: number): void {
    if (nowMs - this.#awakeMs >= this.#maxGapMs) this.#wasPaused = true;
    this.#awakeMs = nowMs;
  }
}
