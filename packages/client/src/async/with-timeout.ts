import type { Clock } from '@kontiki/std';

/** Resolves like the promise, or after `limitMs` with the result of `late`. */
export function withTimeout<T>(clock: Clock, limitMs: number, promise: Promise<T>, late: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(limitMs, () => {
      try {
        resolve(late());
      } catch (error) {
        reject(error);
      }
    });
    promise.then(resolve, reject).finally(() => timer.cancel());
  });
}
