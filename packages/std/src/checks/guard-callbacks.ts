/**
 * Returns callbacks of the application, such as a metric, whose exceptions do not interrupt the work that calls them. A guarded callback
 * that throws returns undefined.
 *
 * @param names  the methods to keep; those that are absent remain absent
 * @param onError  receives the first exception of each callback. Its own exceptions are ignored
 */
export function guardCallbacks<T extends object>(
  callbacks: T,
  names: readonly (keyof T)[],
  onError: (error: unknown) => void,
): T {
  const guarded: Partial<Record<keyof T, unknown>> = {};
  for (const name of names) {
    const callback: unknown = callbacks[name];
    if (typeof callback !== 'function') continue;
    let hasFailed = false;
    guarded[name] = (...args: unknown[]): unknown => {
      try {
        return callback.apply(callbacks, args);
      } catch (error) {
        if (!hasFailed) report(onError, error);
        hasFailed = true;
        return undefined;
      }
    };
  }
  return guarded as T;
}

function report(onError: (error: unknown) => void, error: unknown): void {
  try {
    onError(error);
  } catch {
    // A logger that throws must not interrupt the work either.
  }
}
