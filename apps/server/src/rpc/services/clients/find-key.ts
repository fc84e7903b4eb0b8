import { prefix } from '@kontiki/mvcc';
import type { kontiki } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import type { Pause } from '../../../reads/range-scheduler.js';

/** The key with this name. If there is none, the key that holds the lock or leads the election with this name. */
export async function findKey(
  { store, leases }: Parts<'store' | 'leases'>,
  name: string,
  signal: AbortSignal,
  pause: Pause,
): Promise<kontiki.ClientsKey> {
  let holder = { key: name, created: Number.POSITIVE_INFINITY };
  let contenders = 0;
  if (store.revisionsOf(name).created === 0) {
    // etcd's clients call the keys of a lock `<name>/<lease>`. The oldest one holds it.
    const folder = name.endsWith('/') ? name : `${name}/`;
    const visit = (key: string): true | string => {
      const lease = leases.leaseOf(key)?.toString(16);
      if (lease === undefined || (key !== `${folder}${lease}` && key !== `${name}/${lease}`)) return true;
      const { created } = store.revisionsOf(key);
      contenders++;
      if (created < holder.created) holder = { key, created };
      // The scan finds its place in the index again.
      return `${key}\0`;
    };
    await store.scan.keys(prefix(folder), visit, {}, signal, pause);
  }
  const { key } = holder;
  const { created, changed } = store.revisionsOf(key);
  const lease = leases.leaseOf(key) ?? 0n;
  return { key: fromLatin1(key), exists: created > 0, changeRevision: changed, lease, contenders };
}
