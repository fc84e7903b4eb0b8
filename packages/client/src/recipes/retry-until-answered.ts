import type { CallExecutor } from '../call-executor.js';
import { canceled } from '../cancellation.js';
import { isTransient } from '../error-table.js';
import type { EtcdError } from '../errors.js';
import { type Backoff, waitMs } from '../policy/retry.js';

/** Resolution of random numbers. */
const RANDOM_STEPS = 1 << 16;

/**
 * Retries a call until it succeeds, fails for good, or the signal aborts. The call must be idempotent, because it is also
 * repeated if its outcome is unknown. An early attempt may arrive long after the last one and must do no harm then.
 *
 * @param onTransient  called before each retry; it may throw to give up
 * @throws EtcdError
 */
export async function retryUntilAnswered<T>(
  calls: CallExecutor,
  signal: AbortSignal,
  call: () => Promise<T>,
  onTransient?: (error: EtcdError) => void,
): Promise<T> {
  for (let failures = 1; ; failures++) {
    if (signal.aborted) throw canceled(signal);
    try {
      return await call();
    } catch (error) {
      if (!isTransient(error)) throw error;
      onTransient?.(error);
      calls.retries.report(error);
      await backOff(calls, calls.options.backoff, failures, signal);
    }
  }
}

/** Waits before a retry: a random time up to a maximum that doubles with each failure. */
export async function backOff(
  calls: CallExecutor,
  backoff: Backoff,
  failures: number,
  signal?: AbortSignal,
): Promise<void> {
  if (signal?.aborted) throw canceled(signal);
  await calls.sleep(waitMs(backoff, failures, calls.options.random.int(RANDOM_STEPS) / RANDOM_STEPS), signal);
}
