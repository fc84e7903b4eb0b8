type NotPromise = string | number | boolean | bigint | symbol | null | undefined | (object & { then?: never });

/**
 * The result type of a callback that must be synchronous: an `async` function does not have it. That holds for
 * `Synchronous<void>` too, although `void` alone accepts every function.
 */
export type Synchronous<T> = T extends PromiseLike<unknown> ? never : T | (undefined extends T ? NotPromise : never);

/**
 * Returns the result of a callback that must be synchronous, for callers without types.
 *
 * @param name of the callback, as its author knows it
 * @throws TypeError if the result is a promise
 */
export function synchronous<T>(result: T, name: string, remedy = 'do its asynchronous work before or after'): T {
  if (typeof result === 'object' && typeof (result as { then?: unknown } | null)?.then === 'function') {
    throw new TypeError(`${name} must be synchronous, but has returned a promise: ${remedy}`);
  }
  return result;
}
