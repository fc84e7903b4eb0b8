import { assert } from '../checks/assert.js';
import { Deferred } from './deferred.js';

/**
 * A number that only increases, with promises for future values.
 * Invariant: every waiter has a target above `value`.
 */
export class Watermark {
  #value: number;
  /** Sorted by target; ties in order of arrival. */
  readonly #waiters: { target: number; deferred: Deferred<void> }[] = [];
  #failure: { readonly error: unknown } | undefined;

  constructor(value = 0) {
    checkNumber(value);
    this.#value = value;
  }

  get value(): number {
    return this.#value;
  }

  /** Raises the value; a lower one is ignored. Resolves the promises of all reached targets, in their order. */
  raise(value: number): void {
    checkNumber(value);
    if (value <= this.#value) return;
    this.#value = value;
    let reached = 0;
    while (reached < this.#waiters.length && this.#waiters[reached]!.target <= value) reached++;
    for (const { deferred } of this.#waiters.splice(0, reached)) deferred.resolve();
  }

  /** Resolves when the value is at least `target`; rejects if {@link fail} is called before. */
  reached(target: number): Promise<void> {
    checkNumber(target);
    if (target <= this.#value) return Promise.resolve();
    if (this.#failure !== undefined) return Promise.reject(this.#failure.error);
    const deferred = new Deferred<void>();
    let at = this.#waiters.length;
    while (at > 0 && this.#waiters[at - 1]!.target > target) at--;
    this.#waiters.splice(at, 0, { target, deferred });
    return deferred.promise;
  }

  /** The value will not increase any more: pending and later calls of {@link reached} reject with the error. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    for (const { deferred } of this.#waiters.splice(0)) deferred.reject(error);
  }
}

/** No value is above NaN, so it would never be reached or replaced. */
function checkNumber(value: number): void {
  assert(typeof value === 'number' && !Number.isNaN(value), 'the value of a watermark must be a number');
}
