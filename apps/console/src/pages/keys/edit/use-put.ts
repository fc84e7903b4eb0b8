import { useRef } from 'preact/hooks';
import { GatewayError } from '../../../api/gateway.js';
import type { KeyStore, Put } from '../../../api/key-store.js';
import { useSession } from '../../../session/session.js';

/** {@link KeyStore.put} for a form. An earlier attempt of the form, whose response was lost, is no conflict. */
export function usePut(): KeyStore['put'] {
  const { keys } = useSession();
  const unanswered = useRef<Put[]>([]).current;
  const send = (put: Put): Promise<number | undefined> =>
    keys.put(put).catch((error) => {
      if (error instanceof GatewayError && error.isOutcomeUnknown) unanswered.push(put);
      throw error;
    });
  return async (put) => {
    const revision = await send(put);
    if (revision !== undefined || unanswered.length === 0) return revision;
    const { kv } = await keys.get(put.key);
    if (kv === undefined) return undefined;
    const own = unanswered.findLast(({ key, value }) => key === put.key && isEqual(value, kv.value));
    if (own === undefined) return undefined;
    if (isEqual(put.value, kv.value) && put.ttlSeconds === own.ttlSeconds) return kv.modRevision;
    // A time to live that only the earlier attempt had is taken back.
    return send({ ...put, expected: kv.modRevision, ttlSeconds: put.ttlSeconds ?? (own.ttlSeconds ? 0 : undefined) });
  };
}

function isEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, at) => byte === b[at]);
}
