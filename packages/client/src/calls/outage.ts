import { canceled, unlessAborted } from '../async/cancellation.js';
import { isTransient } from '../error-table.js';
import type { EtcdError, EtcdErrorCode } from '../errors.js';
import { type Backoff, waitMs } from '../policy/retry.js';
import type { CallExecutor } from './call-executor.js';

/** Resolution of random numbers. */
const RANDOM_STEPS = 1 << 16;
/** Elections and restarts take less time. An expired certificate looks like them, but lasts. */
const WARN_AFTER_MS = 30_000;
/** A repair takes longer than an election, and each attempt may read a whole range. */
const REPAIR_BACKOFF_FACTOR = 5;
const REMEDIES: { readonly [Code in EtcdErrorCode]?: string } = {
  UNAUTHENTICATED: 'Check that the user exists, and that auth.password is a function that returns the current password',
  PERMISSION_DENIED: 'Grant the user a role with that permission',
  INVALID_VALUE: 'Correct or delete that key',
  LEASE_LOST: 'Use a ttl that is longer than the event loop is blocked, and do not delete the key',
};

/** The consecutive failures of one background task: when to try again, and when to warn. */
export class Outage {
  readonly #calls: CallExecutor;
  readonly #task: string | (() => string);
  #warned: Set<EtcdErrorCode> | undefined;
  #startedMs: number | undefined;
  #failures = 0;

  /** @param task  completes "cannot …"; a function, where thousands of tasks fail at once */
  constructor(calls: CallExecutor, task: string | (() => string)) {
    this.#calls = calls;
    this.#task = task;
  }

  /** Repeats a call until it succeeds, or fails with an error that `isRetried` rejects. @throws that, or `CANCELED` */
  async retry<T>(
    signal: AbortSignal,
    call: () => Promise<T>,
    isRetried: (error: unknown) => error is EtcdError,
  ): Promise<T> {
    for (;;) {
      if (signal.aborted) throw canceled(signal);
      try {
        return await call();
      } catch (error) {
        if (!isRetried(error)) throw error;
        await this.retryAfter(error, signal);
      }
    }
  }

  /** Reports the error, and waits until the next attempt is due. @throws EtcdError `CANCELED`, `CLOSED` */
  async retryAfter(error: EtcdError, signal: AbortSignal): Promise<void> {
    this.report(error);
    const { baseMs, maxMs } = this.#calls.options.backoff;
    const backoff = { baseMs, maxMs: isTransient(error) ? maxMs : maxMs * REPAIR_BACKOFF_FACTOR };
    do await backOff(this.#calls, backoff, ++this.#failures, signal);
    while (error.code === 'UNAUTHENTICATED' && !(await unlessAborted(this.#calls.isLoginDue(), signal)));
  }

  /** Passes the error to the observers of `retry`. Without any, it warns unless the error may still end by itself. */
  report(error: EtcdError): void {
    this.#calls.retries.report(error);
    this.warnIfLasting(error);
    if (!isTransient(error)) this.#warn(error);
  }

  /** For an error that something else reports and retries. */
  warnIfLasting(error: EtcdError): void {
    const nowMs = this.#calls.options.clock.monotonic();
    this.#startedMs ??= nowMs;
    if (nowMs - this.#startedMs >= WARN_AFTER_MS) this.#warn(error);
  }

  /** The task works again. */
  end(): void {
    this.#startedMs = undefined;
    this.#failures = 0;
    this.#warned = undefined;
  }

  #warn(error: EtcdError): void {
    this.#warned ??= new Set();
    if (this.#warned.has(error.code)) return;
    this.#warned.add(error.code);
    // Equal warnings are shown only once, so the time also makes a later outage visible.
    const time = new Date(this.#calls.options.clock.now()).toISOString();
    const remedy = REMEDIES[error.code] ?? 'Check the cluster, the endpoints and the certificates';
    const task = typeof this.#task === 'string' ? this.#task : this.#task();
    this.#calls.retries.warn(`cannot ${task} at ${time}, and keeps retrying (${summaryOf(error)}). ${remedy}`);
  }
}

/** An error as a warning may show it. The message of a codec can quote the value, which can be a secret. */
export function summaryOf({ code, key, message }: EtcdError): string {
  if (code !== 'INVALID_VALUE') return `${code}: ${message}`;
  return `${code}: cannot decode ${JSON.stringify(typeof key === 'string' ? key : new TextDecoder().decode(key))}`;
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
