import { warnOnce } from '@kontiki/std';
import { describe, isObject } from '../../arguments.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import type { CallExecutor } from '../../calls/call-executor.js';

/** A check is overdue after its interval, but not earlier than this. */
const MIN_OVERDUE_MS = 1_000;

/** The health check of a registration. */
export interface HealthCheck {
  /** The instance and its service, for the warning. */
  readonly subject: string;
  readonly check: () => unknown;
  readonly everyMs: number;
}

/**
 * Repeats a check until the signal aborts or the client is closed. Never throws. A check that is overdue has failed, and
 * does not delay the next one. Its late result counts, unless a later check has one.
 */
export async function repeatCheck(
  calls: CallExecutor,
  { subject, check, everyMs }: HealthCheck,
  signal: AbortSignal,
  onResult: (isHealthy: boolean) => void,
): Promise<void> {
  let hasWarned = false;
  // Only the first time, because a message may differ each time.
  const warn = (problem: string, remedy: string): void => {
    if (hasWarned || signal.aborted) return;
    hasWarned = true;
    const effect = 'so the instance is not listed until it passes';
    warnOnce('KONTIKI_CHECK_FAILED', `the check of ${subject} ${problem}, ${effect}. ${remedy}`);
  };
  const onThrown = (error: unknown): void => {
    const reason = Error.isError(error) ? error.message : describe(error);
    warn(`has thrown (${reason})`, 'To fail without this warning, return false');
  };
  const onEmpty = (result: unknown): void => warn(`has returned ${describe(result)}`, 'Return true or false');
  const hasPassed = (ms: number, end: AbortSignal): Promise<boolean> =>
    calls.sleep(ms, end).then(
      () => true,
      () => false,
    );
  const limitMs = Math.max(everyMs, MIN_OVERDUE_MS);
  let [started, reported] = [0, 0];
  const report = (number: number, isHealthy: boolean): void => {
    if (number < reported) return;
    reported = number;
    onResult(isHealthy);
  };
  do {
    const number = ++started;
    const running = new LinkedAbortController(signal);
    const overdue = hasPassed(limitMs, running.signal);
    void isPassing(check, onThrown, onEmpty).then((isHealthy) => {
      running.abort(undefined);
      report(number, isHealthy);
    });
    if ((await overdue) && !running.signal.aborted) {
      warn(`has had no result for ${limitMs} ms`, 'Make it faster than the option every, or raise that');
      report(number, false);
    }
    running.unlink();
  } while (!signal.aborted && (await hasPassed(everyMs, signal)));
}

async function isPassing(
  check: () => unknown,
  onThrown: (error: unknown) => void,
  onEmpty: (result: unknown) => void,
): Promise<boolean> {
  try {
    const result = await check();
    // As from `.catch((error) => error)`.
    if (Error.isError(result)) throw result;
    if (typeof result === 'function') throw new Error('its result is a function, which it has not called');
    // A check without a result fails by throwing. `ok` is that of a `Response`.
    if (result === undefined || result) return !(isObject(result) && result['ok'] === false);
    // Reported, because 0 may be meant as an exit code, and `null` as the absence of an error.
    if (result !== false) onEmpty(result);
    return false;
  } catch (error) {
    onThrown(error);
    return false;
  }
}
