/*
 * The rule that decides when the receiver of a long transfer has stalled.
 *
 * A sender does not see what its receiver reads. Socket buffers and flow control accept megabytes at once, and then
 * nothing until much of that has been read. So every accepted byte gives the receiver the time to read it at a minimum
 * rate. The receiver has stalled when that time and a grace period have passed.
 */
import type { Clock, Timer } from '@kontiki/std';

const CHECK_MS = 500;
/** Limits the time that a fast receiver saves up. At the default rate, it is enough for Linux's largest send buffer, 4 MiB. */
const MAX_CREDIT_MS = 66_000;
const MIN_BYTES_PER_SECOND = 64_000;

export interface StallTimerOptions {
  readonly clock: Clock;
  /** Default: 64 kB. */
  readonly minBytesPerSecond?: number;
  /** How far the receiver may fall behind that rate. Must be `undefined` while it delays nobody, or waits for the sender. */
  graceMs(): number | undefined;
  /** A lower limit for the time that the receiver saves up, while it delays something urgent. */
  maxCreditMs?(): number | undefined;
  /** Called at most once. */
  onStall(): void;
}

/** Must be cancelled when the transfer ends. */
export interface StallTimer extends Timer {
  /** This many more bytes are passed to the connection. */
  progressed(bytes: number): void;
}

export function startStallTimer(options: StallTimerOptions): StallTimer {
  const { clock, graceMs, onStall, minBytesPerSecond = MIN_BYTES_PER_SECOND } = options;
  // Negative while the receiver is behind. It counts checks, so a pause of this process is not blamed on the receiver.
  let creditMs = 0;
  const timer = clock.every(CHECK_MS, () => {
    const allowedMs = graceMs();
    if (allowedMs === undefined) {
      if (creditMs > 0) creditMs = Math.max(0, creditMs - CHECK_MS);
      return;
    }
    creditMs = Math.min(creditMs, options.maxCreditMs?.() ?? MAX_CREDIT_MS) - CHECK_MS;
    if (creditMs > -allowedMs) return;
    timer.cancel();
    onStall();
  });
  return {
    cancel: () => timer.cancel(),
    progressed(bytes) {
      creditMs = Math.min(MAX_CREDIT_MS, creditMs + (1000 * bytes) / minBytesPerSecond);
    },
  };
}
