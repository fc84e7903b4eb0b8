import { useEffect, useState } from 'preact/hooks';
import { useTask } from './task.js';

/** After this time a member that does not respond is an error. The cluster's own timeouts are shorter. */
const TIMEOUT_MS = 20_000;

export interface Polled<Result> {
  /** Of the last read that has succeeded. */
  readonly result: Result | undefined;
  /** Of the last read that has ended. */
  readonly error: Error | undefined;
  /** Reads again at once. */
  readonly refresh: () => void;
}

/** Reads again and again, with a pause after each read: those of a slow member neither pile up nor replace each other. */
export function usePolling<Result>(read: (signal: AbortSignal) => Promise<Result>, pauseMs: number): Polled<Result> {
  const task = useTask();
  const [result, setResult] = useState<Result>();
  const [refreshes, setRefreshes] = useState(0);
  useEffect(() => {
    const closed = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async (): Promise<void> => {
      await task.run(async () => {
        const next = await read(AbortSignal.any([closed.signal, AbortSignal.timeout(TIMEOUT_MS)]));
        if (!closed.signal.aborted) setResult(next);
      });
      if (!closed.signal.aborted) timer = setTimeout(poll, pauseMs);
    };
    void poll();
    return () => {
      clearTimeout(timer);
      closed.abort();
    };
  }, [refreshes]);
  return { result, error: task.error, refresh: () => setRefreshes((count) => count + 1) };
}
