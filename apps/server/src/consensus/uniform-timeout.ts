import type { Clock, Timer } from '@kontiki/std';

interface Wait {
  readonly deadlineMs: number;
  settled: boolean;
  readonly reject: (error: unknown) => void;
}

/**
 * A timeout for many promises with one timer. Because the timeout is the same for all, the deadlines are in order of
 * arrival. Invariant: exactly one timer is armed while a promise is pending. It may outlive the promises, because
 * cancelling it for each would cost more than one unnecessary wake-up.
 */
export class UniformTimeout {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #waits: Wait[] = [];
  #head = 0;
  #timer: Timer | undefined;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Settles as `promise` does, or rejects with the error that `expired` creates after the timeout. */
  guard<T>(promise: Promise<T>, expired: () => Error): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const wait: Wait = {
        deadlineMs: this.#clock.monotonic() + this.#timeoutMs,
        settled: false,
        reject: () => reject(expired()),
      };
      this.#waits.push(wait);
      promise.then(
        (value) => {
          wait.settled = true;
          resolve(value);
          this.#dropSettled();
        },
        (error: unknown) => {
          wait.settled = true;
          reject(error);
          this.#dropSettled();
        },
      );
      if (this.#timer === undefined) this.#arm();
    });
  }

  /** Drops settled waits at the head, and shortens the array when they fill half of it. */
  #dropSettled(): void {
    while (this.#head < this.#waits.length && this.#waits[this.#head]!.settled) this.#head++;
    if (this.#head === this.#waits.length) {
      this.#waits = [];
      this.#head = 0;
    } else if (this.#head > 1024 && this.#head * 2 > this.#waits.length) {
      this.#waits = this.#waits.slice(this.#head);
      this.#head = 0;
    }
  }

  #arm(): void {
    const first = this.#waits[this.#head]!;
    this.#timer = this.#clock.after(Math.max(0, first.deadlineMs - this.#clock.monotonic()), () => {
      this.#timer = undefined;
      const now = this.#clock.monotonic();
      while (this.#head < this.#waits.length) {
        const wait = this.#waits[this.#head]!;
        if (!wait.settled && wait.deadlineMs > now) break;
        if (!wait.settled) {
          wait.settled = true;
          wait.reject(undefined);
        }
        this.#head++;
      }
      this.#dropSettled();
      if (this.#waits.length > 0 && this.#timer === undefined) this.#arm();
    });
  }
}
