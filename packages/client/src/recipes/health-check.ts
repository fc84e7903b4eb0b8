import { warnOnce } from '@kontiki/std';
import { describe } from '../arguments.js';
import { LinkedAbortController } from '../async/linked-abort-controller.js';
import type { CallExecutor } from '../calls/call-executor.js';

/** A check is overdue after its interval, but not earlier than this. */
const MIN_OVERDUE_MS = 1_000;

/** The health check of a registration. */
export interface HealthCheck {
  /** The instance and its service, for the warning. */
  readonly subject: string;
  readonly check: () => unknown;
  readonly everyMs: number;
}

/** Runs one check at a time until the signal aborts or the client is closed. Never throws, but hangs with the check. */
export async function repeatCheck(
  calls: CallExecutor,
  { subject, check, everyMs }: HealthCheck,
  signal: AbortSignal,
  onResult: (isHealthy: boolean) => void,
): Promise<void> {
  const warn = (): void => {
    const problem = `the check of ${subject} is overdue, and the instance stays listed or unlisted until it ends`;
    warnOnce('KONTIKI_CHECK_OVERDUE', `${problem}. Give the check a timeout that is shorter than the option every`);
  };
  let hasThrown = false;
  // Only the first error, because a message may differ each time.
  const onThrown = (error: unknown): void => {
    if (hasThrown || signal.aborted) return;
    hasThrown = true;
    const reason = error instanceof Error ? error.message : describe(error);
    const problem = `the check of ${subject} has thrown (${reason}), so the instance is not listed until it passes`;
    warnOnce('KONTIKI_CHECK_FAILED', `${problem}. To fail without this warning, return false`);
  };
  const hasPassed = (ms: number, end: AbortSignal): Promise<boolean> =>
    calls.sleep(ms, end).then(
      () => true,
      () => false,
    );
  do {
    const running = new LinkedAbortController(signal);
    void hasPassed(Math.max(everyMs, MIN_OVERDUE_MS), running.signal).then((isOverdue) => isOverdue && warn());
    const isHealthy = await isPassing(check, onThrown);
    running.abort(undefined);
    onResult(isHealthy);
  } while (!signal.aborted && (await hasPassed(everyMs, signal)));
}

async function isPassing(check: () => unknown, onThrown: (error: unknown) => void): Promise<boolean> {
  try {
    return (await check()) !== false;
  } catch (error) {
    onThrown(error);
    return false;
  }
}
