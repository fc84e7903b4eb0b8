import type { Key } from '@kontiki/transfer';
import type { Lease } from '../../api/leases.js';
import type { KeyValue } from '../../api/range-response.js';

/** Holds or waits for a lock, or leads or wants to lead. */
export interface Contender {
  readonly lease: Lease;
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

/** The keys that belong to locks and elections: etcd's clients name them after their lease, `<name>/<lease>`. */
export function contendingKeys(leases: readonly Lease[]): readonly Key[] {
  return leases.flatMap(({ id, keys }) => keys.filter((key) => key.length > id.length + 1 && key.endsWith(`/${id}`)));
}

/** @param kvs  those of {@link contendingKeys} that exist */
export function queuesOf(leases: readonly Lease[], kvs: readonly KeyValue[]): readonly Queue[] {
  const byId = new Map(leases.map((lease) => [lease.id, lease]));
  const queues = new Map<Key, Contender[]>();
  for (const { key, value, createRevision, lease: id } of kvs) {
    const lease = byId.get(id);
    if (lease === undefined) continue;
    const name = key.slice(0, -id.length - 1);
    const contender = { lease, fencingToken: createRevision, value };
    queues.set(name, [...(queues.get(name) ?? []), contender]);
  }
  return [...queues]
    .map(([name, contenders]) => ({ name, contenders: contenders.sort((a, b) => a.fencingToken - b.fencingToken) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
