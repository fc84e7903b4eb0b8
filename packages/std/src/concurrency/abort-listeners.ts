/*
 * Thousands of calls may share the signal of a session or of the program. Node warns of more than ten listeners on a
 * signal, and walks through all of them to add or remove one. So they share a single listener of each signal.
 */

type Listener = (signal: AbortSignal) => void;

const entries: WeakMap<AbortSignal, { readonly listeners: Set<Listener>; readonly dispatch: () => void }> =
  new WeakMap();

/** Calls the listener when the signal aborts, but not if it has aborted already. The listener must not throw. */
export function addAbortListener(signal: AbortSignal | undefined, listener: Listener): void {
  if (signal === undefined || signal.aborted) return;
  const entry = entries.get(signal);
  if (entry !== undefined) return void entry.listeners.add(listener);
  const listeners = new Set([listener]);
  const dispatch = (): void => {
    for (const each of listeners) each(signal);
    entries.delete(signal);
  };
  entries.set(signal, { listeners, dispatch });
  signal.addEventListener('abort', dispatch, { once: true });
}

/** Idempotent. */
export function removeAbortListener(signal: AbortSignal | undefined, listener: Listener): void {
  if (signal === undefined) return;
  const entry = entries.get(signal);
  if (!entry?.listeners.delete(listener) || entry.listeners.size > 0) return;
  entries.delete(signal);
  signal.removeEventListener('abort', entry.dispatch);
}

/** Settles like the promise, unless the signal aborts first. @param errorOf  default: the signal's reason */
export function untilAborted<T>(
  promise: Promise<T>,
  signal: AbortSignal | undefined,
  errorOf: (signal: AbortSignal) => unknown = ({ reason }) => reason,
): Promise<T> {
  if (!signal) return promise;
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(errorOf(signal));
    if (signal.aborted) abort();
    else addAbortListener(signal, abort);
    void promise.then(resolve, reject).finally(() => removeAbortListener(signal, abort));
  });
}
