import type { Namespace } from '../../kv/namespace.js';
import type { Lease } from '../../lease/lease.js';
import { Candidates } from '../sessions/candidates.js';
import { QueuedKey } from '../sessions/queued-key.js';
import { Session } from '../sessions/session.js';

class AllKeys extends Candidates {
  override has(): boolean {
    return true;
  }
}

/**
 * Acquires a lock or a leadership by the rules of etcd's client: the name is any bytes, and every older key below it
 * is waited for. The caller must revoke the lease afterwards, also if this fails.
 *
 * @returns `gone` aborts when the key is deleted or the lease ends
 * @throws EtcdError
 */
export async function waitForMutex(
  client: Namespace,
  { name, value, lease }: { readonly name: Uint8Array; readonly value: Uint8Array; readonly lease: Lease },
  signal: AbortSignal,
): Promise<{ readonly key: Uint8Array; readonly createRevision: number; readonly gone: AbortSignal }> {
  // The queue uses no key that is read through this namespace, so their type does not matter.
  const space = client.namespace(name, { keys: 'bytes' }) as unknown as Namespace;
  const queue = { name: '', value, blockers: new AllKeys(space, '') };
  const queued = new QueuedKey(space, queue, new Session(lease), false);
  await queued.wait(queue, { signal });
  return { key: space.format.scope.full(queued.key), createRevision: queued.createRevision, gone: queued.signal };
}
