/**
 * Calls a listener of the application. What it throws is an uncaught exception, as with the listeners of an `EventTarget`, and does not
 * interrupt the work of the client.
 *
 * @returns `undefined` if the listener throws
 */
export function callListener<Args extends readonly unknown[], Result>(
  listener: (...args: Args) => Result,
  ...args: Args
): Result | undefined {
  try {
    return listener(...args);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
    return undefined;
  }
}
