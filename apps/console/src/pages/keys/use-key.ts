import type { Key } from '@kontiki/transfer';
import { useEffect, useState } from 'preact/hooks';
import { Code, GatewayError } from '../../api/gateway.js';
import type { KeyValue } from '../../api/range-response.js';
import { useSession } from '../../session/session.js';

export interface KeyState {
  readonly isLoaded: boolean;
  /** `undefined`: the key does not exist. */
  readonly kv?: KeyValue | undefined;
  readonly error?: Error;
}

/** Pause before a lost connection is opened again. */
const RETRY_MS = 2000;

/** Reads a key. Without a revision it follows the changes. */
export function useKey(key: Key, revision: number | undefined): KeyState {
  const session = useSession();
  const [state, setState] = useState<KeyState>({ isLoaded: false });
  useEffect(() => {
    const closed = new AbortController();
    const { signal } = closed;
    const follow = async (): Promise<void> => {
      const first = await session.keys.get(key, revision);
      if (signal.aborted) return;
      setState({ isLoaded: true, kv: first.kv });
      if (revision !== undefined) return closed.abort();
      for await (const events of session.keys.watch(key, '', first.revision + 1, signal)) {
        const { type, kv } = events.at(-1)!;
        setState({ isLoaded: true, kv: type === 'put' ? kv : undefined });
      }
    };
    const run = async (): Promise<void> => {
      while (!signal.aborted) {
        try {
          await follow();
        } catch (error) {
          if (signal.aborted) return;
          setState((before) => ({ ...before, error: error as Error }));
          if (!(error instanceof GatewayError)) return;
          session.report(error);
          if (error.code !== Code.Unavailable) return;
        }
        await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      }
    };
    void run();
    return () => closed.abort();
  }, [session, key, revision]);
  return state;
}
