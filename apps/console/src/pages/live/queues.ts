import { endOfPrefix, type Key } from '@kontiki/transfer';
import type { KeyStore } from '../../api/key-store.js';
import type { Lease } from '../../api/leases.js';

/** Holds or waits for a lock, or leads or wants to lead. */
export interface Contender {
  /** Its id. */
  readonly lease: string;
  /** Grows with every holder. Services can reject writes with an older one. */
  readonly fencingToken: number;
  /** What a candidate of an election proclaims. Empty for locks. */
  readonly value: Uint8Array<ArrayBuffer>;
}

/** A lock or an election. */
export interface Queue {
  readonly name: Key;
  /** The first one holds it, the others wait in this order. */
  readonly contenders: readonly Contender[];
}

/** Of one lock or election. With more it is not known who is first, and it is left out. */
const MAX_CONTENDERS = 5000;

/** etcd's clients name the keys of locks and elections after their lease, `<name>/<lease>`. @returns `undefined` for other keys */
function queueOf(key: Key, lease: string): Key | undefined {
  return lease !== '' && key.length > lease.length + 1 && key.endsWith(`/${lease}`)
    ? key.slice(0, -lease.length - 1)
    : undefined;
}

/**
 * Reads the locks and elections in which some leases take part, each with all its contenders: the holder may have
 * another lease.
 */
export async function readQueues(keys: Pick<KeyStore, 'range'>, leases: readonly Lease[]): Promise<readonly Queue[]> {
  const names = new Set(leases.flatMap(({ id, keys: attached }) => attached.flatMap((key) => queueOf(key, id) ?? [])));
  const queues = await Promise.all(
    [...names].sort().map(async (name): Promise<Queue> => {
      const { kvs, count } = await keys.range(`${name}/`, endOfPrefix(`${name}/`), { limit: MAX_CONTENDERS });
      const contenders = (count > kvs.length ? [] : kvs)
        .filter(({ key, lease }) => queueOf(key, lease) === name)
        .map(({ lease, createRevision, value }) => ({ lease, fencingToken: createRevision, value }));
      return { name, contenders: contenders.sort((a, b) => a.fencingToken - b.fencingToken) };
    }),
  );
  return queues.filter(({ contenders }) => contenders.length > 0);
}
