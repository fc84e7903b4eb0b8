import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { Parts } from '../member-parts.js';
import { lackOfMemory } from './errors.js';

/** Kubernetes writes it before each compaction, which frees memory. */
const COMPACTION_KEY = 'compact_rev_key';

/**
 * Rejects the puts of a member that is low on memory. Any branch of a transaction may be taken.
 * @throws RpcError ResourceExhausted
 */
export function checkMemory({ memory, store }: Parts<'memory' | 'store'>, keys: Iterable<Uint8Array>): void {
  // A compaction keeps the deletes of its own revision. To free them takes a later one, which only a put can make here.
  if (store.size === 0 && store.revision === store.compactedRevision) return;
  for (const bytes of keys) {
    const key = toLatin1(bytes);
    if (key === COMPACTION_KEY) continue;
    if (memory?.admits(store.modRevision(key) === 0 ? 'entry' : 'version') === false) throw lackOfMemory(memory);
  }
}

export function* keysPutBy({ success, failure }: rpc.TxnRequest): Iterable<Uint8Array> {
  for (const { request } of [...success, ...failure]) {
    if (request?.$case === 'requestPut') yield request.value.key;
    else if (request?.$case === 'requestTxn') yield* keysPutBy(request.value);
  }
}
