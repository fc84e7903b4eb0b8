/**
 * Decides when a silent connection sends a frame in place of a TCP keep-alive probe. Nothing waits for an answer to that
 * frame, so it never closes a connection.
 */
export class SilenceTimer {
  readonly #maxSilenceMs: number;
  #sinceMs: number;

  /** @param maxSilenceMs  `undefined` if no frames are needed */
  constructor(maxSilenceMs: number | undefined, nowMs: number) {
    this.#maxSilenceMs = maxSilenceMs ?? Number.POSITIVE_INFINITY;
    this.#sinceMs = nowMs;
  }

  /** Data has arrived. */
  seen(nowMs: number): void {
    this.#sinceMs = nowMs;
  }

  /** @returns whether to send a frame, which then counts as sent */
  due(nowMs: number): boolean {
    if (nowMs - this.#sinceMs < this.#maxSilenceMs) return false;
    this.#sinceMs = nowMs;
    return true;
  }
}
