import { type KindsOf, SIGNAL } from '../../arguments.js';
import { canceled } from '../../async/cancellation.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import type { CallExecutor } from '../../calls/call-executor.js';
import { EtcdError, isEtcdError } from '../../errors.js';
import { DURATION, type Duration, toMs } from '../../values/duration.js';

/** How long to wait. */
export interface WaitOptions {
  /** Maximum time to wait for other holders; then `DEADLINE_EXCEEDED`. `0`: do not wait. Default: unlimited. */
  readonly wait?: Duration | undefined;
  /** Ends the wait with `CANCELED`. */
  readonly signal?: AbortSignal | undefined;
}

export const WAIT_OPTIONS: KindsOf<WaitOptions> = { wait: DURATION, signal: SIGNAL };

/** An operation that may have to wait. Must end when the signal aborts, and call `onMustWait` before it waits. */
export type Wait<T> = (signal: AbortSignal, onMustWait: () => void) => Promise<T>;

/**
 * Runs an operation with a limit for its waiting time.
 *
 * @param what  name of the resource, for the error
 * @param ownSignal  aborts the operation when its session or key is lost
 * @throws EtcdError
 */
export async function withWaitLimit<T>(
  calls: CallExecutor,
  { wait, signal }: WaitOptions,
  what: string,
  body: Wait<T>,
  ownSignal?: AbortSignal,
): Promise<T> {
  const limitMs = wait === undefined ? undefined : toMs(wait, 'wait');
  const linked = new LinkedAbortController(signal, ownSignal);
  const expire = (): void => linked.abort(new EtcdError('DEADLINE_EXCEEDED', `${what} was not free in time`));
  let timer: { cancel(): void } | undefined;
  try {
    return await body(linked.signal, () => {
      if (limitMs === 0) expire();
      else if (limitMs !== undefined) timer ??= calls.options.clock.after(limitMs, expire);
    });
  } catch (error) {
    // If the caller has not aborted the operation, its own reason is reported.
    if (signal?.aborted) throw canceled(signal);
    throw linked.signal.aborted && isEtcdError(linked.signal.reason) ? linked.signal.reason : error;
  } finally {
    timer?.cancel();
    linked.unlink();
  }
}
