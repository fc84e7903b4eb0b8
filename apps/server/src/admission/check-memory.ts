import { fromEtcd, single } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { putsOf } from '../apply/puts-of.js';
import type { Parts } from '../member-parts.js';
import { classOfGrant, classOfPut } from '../memory/request-classes.js';
import { lackOfMemory, tooManyCopies, tooManyDeletes } from './errors.js';

/**
 * Rejects puts that the memory state does not admit. Any branch of a transaction may be taken.
 * @throws RpcError ResourceExhausted
 */
export function checkMemory(
  { memory, store, leases }: Parts<'memory' | 'store' | 'leases'>,
  puts: readonly Pick<rpc.PutRequest, 'key' | 'lease'>[],
): void {
  for (const put of puts) {
    const key = toLatin1(put.key);
    const grows = store.modRevision(key) === 0 || (put.lease !== 0n && leases.leaseOf(key) === undefined);
    if (memory?.admits(classOfPut(key, grows)) === false) throw lackOfMemory(memory);
  }
}

/** @throws RpcError ResourceExhausted */
export function checkLeaseGrant({ memory }: Parts<'memory'>, { TTL }: rpc.LeaseGrantRequest): void {
  if (memory?.admits(classOfGrant(TTL)) === false) throw lackOfMemory(memory);
}

/**
 * Rejects deletes that would kill the member, and again at each replay.
 * @throws RpcError ResourceExhausted
 */
export function checkDeletes(
  { memory, store }: Parts<'memory' | 'store'>,
  request: rpc.DeleteRangeRequest | rpc.TxnRequest,
): void {
  const maxBytes = memory?.poll().maxDeletionBytes ?? Number.POSITIVE_INFINITY;
  if (maxBytes === Number.POSITIVE_INFINITY) return;
  const keysOf = (each: typeof request): number => {
    if ('key' in each) return store.range(fromEtcd(each.key, each.rangeEnd), { countOnly: true }).count;
    const ofOperation = ({ request }: rpc.RequestOp): number =>
      request?.$case === 'requestDeleteRange' || request?.$case === 'requestTxn' ? keysOf(request.value) : 0;
    return Math.max(...[each.success, each.failure].map((ops) => ops.reduce((sum, op) => sum + ofOperation(op), 0)));
  };
  const [keys, maxKeys] = [keysOf(request), Math.ceil((store.size * maxBytes) / store.deletionBytes)];
  if (keys > maxKeys) throw tooManyDeletes(keys, maxKeys);
}

/** One copy is no longer than the request that wrote its value. */
export function copiesSeveralValues(txn: rpc.TxnRequest): boolean {
  return putsOf(txn).filter(({ ignoreValue }) => ignoreValue).length > 1;
}

/**
 * Rejects a transaction whose puts with `ignore_value` would copy more than fits. The request is short, but each member
 * has all of its copies in memory until they are written.
 * @throws RpcError ResourceExhausted
 */
export async function checkCopiedValues(
  { memory, store, consensus }: Parts<'memory' | 'store' | 'consensus'>,
  txn: rpc.TxnRequest,
): Promise<void> {
  if (memory === undefined) return;
  // This member may not have applied the puts of the values yet.
  await consensus.readBarrier();
  // Each value is in memory when it is read, and again when it is written.
  const maxCopiedBytes = Math.floor(Math.max(memory.stored.budgetBytes / 16, memory.poll().freeBytes / 3));
  const bytesOf = async ({ success, failure }: rpc.TxnRequest): Promise<number> => {
    let most = 0;
    for (const branch of [success, failure]) {
      let bytes = 0;
      for (const { request } of branch) {
        if (request?.$case === 'requestTxn') bytes += await bytesOf(request.value);
        else if (request?.$case === 'requestPut' && request.value.ignoreValue)
          bytes += (await store.cached.rangeEncoded(single(toLatin1(request.value.key)))).kvs[0]?.length ?? 0;
        if (bytes > maxCopiedBytes) throw tooManyCopies(maxCopiedBytes);
      }
      most = Math.max(most, bytes);
    }
    return most;
  };
  await bytesOf(txn);
}
