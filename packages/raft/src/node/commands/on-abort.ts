const listenersOf: WeakMap<AbortSignal, Set<() => void>> = new WeakMap();

/**
 * Calls `listener` when the signal aborts. All calls share one event listener, because Node warns about more than ten.
 *
 * @returns a function that removes the listener
 */
export function onAbort(signal: AbortSignal, listener: () => void): () => void {
  const listeners = listenersOf.get(signal) ?? new Set();
  if (listeners.size === 0) {
    signal.addEventListener('abort', notify);
    listenersOf.set(signal, listeners);
  }
  listeners.add(listener);
  return () => {
    if (listeners.delete(listener) && listeners.size === 0) signal.removeEventListener('abort', notify);
  };
}

function notify(this: AbortSignal): void {
  for (const listener of listenersOf.get(this)!) listener();
}
