import type { Clock } from '../ports/clock.js';
import type { Random } from '../ports/random.js';

/** The first and the longest pause between attempts. */
export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

/**
 * The pause after a number of consecutive failures. It doubles up to `maxMs` and is shortened at random by up to half, so that
 * callers that failed together do not retry together. At least half of `firstMs` and 1 ms.
 *
 * @param failures at least 1
 */
export function backoffMs({ firstMs, maxMs }: Backoff, failures: number, random: Random): number {
  const longestMs = Math.min(firstMs * 2 ** Math.min(failures - 1, 30), maxMs);
  const shortestMs = Math.max(1, Math.ceil(longestMs / 2));
  return shortestMs + random.int(Math.max(1, Math.floor(longestMs) - shortestMs + 1));
}

/** Resolves after `delayMs`. @throws the signal's reason when it is aborted */
export function pause(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason);
    const abort = (): void => {
      timer.cancel();
      reject(signal!.reason);
    };
    const timer = clock.after(delayMs, () => {
      signal?.removeEventListener('abort', abort);
      resolve();
    });
    signal?.addEventListener('abort', abort, { once: true });
  });
}

export interface RetryOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly backoff: Backoff;
  /** Ends the retries. It does not end a running attempt. */
  readonly signal?: AbortSignal;
  /** Called after each failure. If it throws, the retries end with its error. */
  readonly onFailure?: (error: unknown, failures: number) => void;
}

/**
 * Calls `attempt` until it resolves, with a pause after every failure, so that attempts which fail immediately cannot block
 * the event loop.
 *
 * @throws the signal's reason; the error of `onFailure`
 */
export async function retry<T>(attempt: () => Promise<T>, options: RetryOptions): Promise<T> {
  const { clock, random, backoff, signal, onFailure } = options;
  for (let failures = 1; ; failures++) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      signal?.throwIfAborted();
      onFailure?.(error, failures);
    }
    await pause(clock, backoffMs(backoff, failures, random), signal);
  }
}
