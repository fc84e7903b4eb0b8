import { addAbortListener, type Clock, Deferred, removeAbortListener, type Timer } from '@kontiki/std';
import { RaftError } from '../errors.js';

export const DEFAULT_TIMEOUT_MS = 10_000;

export interface CallLimits {
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** The monotonic time at which a `clear` last made progress. The timeouts of calls behind it count from then. */
  clearedMs?: number;
}

/** The result of a call. It rejects at its timeout or signal, whatever the call is waiting for. */
export class LimitedCall<T> {
  isSettled = false;
  hasFailed = false;
  /** Whether the call may take effect even if it fails. */
  isSent = false;
  readonly #result: Deferred<T> = new Deferred();
  readonly #signal: AbortSignal | undefined;
  readonly #abort = (signal: AbortSignal): void => this.reject(signal.reason);
  readonly #onSettled: () => void;
  #timer: Timer | undefined;

  /** @throws the reason of a signal that has already aborted */
  constructor(limits: CallLimits, signal: AbortSignal | undefined, onSettled: () => void) {
    const { clock, timeoutMs } = limits;
    this.#onSettled = onSettled;
    this.#signal = signal || undefined;
    this.#signal?.throwIfAborted();
    addAbortListener(this.#signal, this.#abort);
    if (timeoutMs !== Number.POSITIVE_INFINITY) this.#timer = clock.after(timeoutMs, () => this.#timeOut(limits));
  }

  get promise(): Promise<T> {
    return this.#result.promise;
  }

  resolve(value: T): void {
    this.#result.resolve(value);
    this.#settle();
  }

  reject(error: unknown): void {
    this.hasFailed ||= !this.isSettled;
    this.#result.reject(error);
    this.#settle();
  }

  #timeOut(limits: CallLimits): void {
    const { clock, timeoutMs, clearedMs = Number.NEGATIVE_INFINITY } = limits;
    const remainingMs = clearedMs + timeoutMs - clock.monotonic();
    if (remainingMs > 0) {
      this.#timer = clock.after(Math.ceil(remainingMs), () => this.#timeOut(limits));
      return;
    }
    const reason = this.isSent
      ? 'it may still take effect'
      : 'no leader has answered, or earlier calls have not finished';
    const code = this.isSent ? 'PROPOSAL_TIMED_OUT' : 'NO_LEADER';
    this.reject(new RaftError(code, `the call took ${timeoutMs} ms: ${reason}`));
  }

  #settle(): void {
    if (this.isSettled) return;
    this.isSettled = true;
    this.#timer?.cancel();
    removeAbortListener(this.#signal, this.#abort);
    this.#onSettled();
  }
}
