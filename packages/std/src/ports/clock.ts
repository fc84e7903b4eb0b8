export interface Timer {
  /** Idempotent. The callback does not run after this call. */
  cancel(): void;
  /** Keeps the process alive until the callback of `after`. A clock may omit it. */
  ref?(): void;
}

/**
 * The port for time. Only drivers and adapters use it; cores receive ticks or a `nowMs` argument.
 *
 * - Must call back asynchronously, never inside `after` or `every`.
 * - Must accept any delay up to 2^53 ms: an implementation with 32-bit timers re-arms them.
 */
export interface Clock {
  /** Wall time in milliseconds since 1970 UTC. Can jump in both directions: not for timeouts. */
  now(): number;
  /** Milliseconds since an arbitrary start, for leases and timeouts. Never decreases. */
  monotonic(): number;
  after(delayMs: number, callback: () => void): Timer;
  every(periodMs: number, callback: () => void): Timer;
}
