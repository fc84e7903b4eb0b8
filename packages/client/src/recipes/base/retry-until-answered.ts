import type { CallExecutor } from '../../calls/call-executor.js';
import { Outage } from '../../calls/outage.js';
import { isRepairable, isTransient } from '../../error-table.js';
import type { EtcdError } from '../../errors.js';

/**
 * Retries a call until it succeeds, fails for good, or the signal aborts. The call must be idempotent, because it is also
 * repeated if its outcome is unknown. An early attempt may arrive long after the last one and must do no harm then.
 *
 * @param onTransient  called before each retry; it may throw to give up
 * @throws EtcdError
 */
export function retryUntilAnswered<T>(
  calls: CallExecutor,
  signal: AbortSignal,
  call: () => Promise<T>,
  onTransient?: (error: EtcdError) => void,
): Promise<T> {
  return new Outage(calls, 'complete a request of a recipe').retry(signal, call, (error): error is EtcdError => {
    if (!isTransient(error)) return false;
    onTransient?.(error);
    return true;
  });
}

/**
 * Like {@link retryUntilAnswered}, for work without a caller who could receive an error: it also waits for an operator.
 *
 * @param task  completes "cannot …" in a warning
 * @throws EtcdError `CANCELED`, `CLOSED`
 */
export function retryUntilRepaired<T>(
  calls: CallExecutor,
  task: string,
  signal: AbortSignal,
  call: () => Promise<T>,
): Promise<T> {
  return new Outage(calls, task).retry(signal, call, isRepairable);
}
