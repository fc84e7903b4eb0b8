import { setTimeout as sleep } from 'node:timers/promises';

export interface WaitOptions {
  /** Default 50,000. */
  readonly timeoutMs?: number | undefined;
  /** The pause between two checks. Default: a tenth of the time so far, between 2 and 100. */
  readonly intervalMs?: number;
}

/** `false` and `undefined` mean "not yet". */
type Check<T> = () => T | false | undefined | Promise<T | false | undefined>;

/** A check and its pause count with at most this time, so that a suspension of the machine does not end a wait. */
const MAX_ROUND_MS = 2_000;

/** Repeats a check until it has a result. @returns undefined if there is none in time */
export async function poll<T>(check: Check<T>, options: WaitOptions = {}): Promise<T | undefined> {
  const { timeoutMs = 50_000, intervalMs } = options;
  for (let waitedMs = 0; ;) {
    const startedMs = performance.now();
    const result = await check();
    if (result !== false && result !== undefined) return result;
    if (waitedMs >= timeoutMs) return undefined;
    await sleep(intervalMs ?? Math.min(Math.max(2, waitedMs / 10), 100));
    waitedMs += Math.min(performance.now() - startedMs, MAX_ROUND_MS);
  }
}

/** Repeats a check until it has a result. @throws Error that names `what` if there is none in time */
export async function until<T>(check: Check<T>, what = String(check), options?: WaitOptions): Promise<T> {
  const result = await poll(check, options);
  if (result === undefined) throw new Error(`timed out waiting for: ${what}`);
  return result;
}
