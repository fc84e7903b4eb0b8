import type { Key } from '@kontiki/transfer';
import { useEffect, useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { useSession } from '../../../session/session.js';
import { useTask } from '../../../ui/task.js';

export interface KeyState {
  readonly isLoaded: boolean;
  /** `undefined`: the key does not exist. */
  readonly kv?: KeyValue | undefined;
  readonly error?: Error | undefined;
}

/** Reads a key. Without a revision it follows the changes. */
export function useKey(key: Key, revision: number | undefined): KeyState {
  const session = useSession();
  const task = useTask();
  const [state, setState] = useState<KeyState>({ isLoaded: false });
  useEffect(() => {
    const closed = new AbortController();
    const { signal } = closed;
    void task.read(async (onRecovered) => {
      const first = await session.keys.get(key, revision);
      if (signal.aborted) return;
      onRecovered();
      setState({ isLoaded: true, kv: first.kv });
      if (revision !== undefined) return;
      for await (const events of session.keys.watch(key, '', first.revision + 1, signal)) {
        const { type, kv } = events.at(-1)!;
        setState({ isLoaded: true, kv: type === 'put' ? kv : undefined });
      }
    });
    return () => closed.abort();
  }, [session, key, revision]);
  return { ...state, error: task.error };
}
