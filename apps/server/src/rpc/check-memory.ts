import { fromEtcd, single } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { putsOf } from '../apply/puts-of.js';
import type { Parts } from '../member-parts.js';
import { lackOfMemory, tooManyCopies, tooManyDeletes } from './errors.js';

/** Kubernetes writes it before each compaction, which frees memory. */
const COMPACTION_KEY = 'compact_rev_key';
/** The copies of a longer request need memory of their own. */
const MAX_SHORT_BYTES = 16 * 1024;

type Put = Pick<rpc.PutRequest, 'key' | 'lease'> & { readonly ignoreValue?: boolean };

/**
 * Rejects the puts of a member that is low on memory. Any branch of a transaction may be taken.
 * @throws RpcError ResourceExhausted
 */
export function checkMemory(
  { memory, store }: Parts<'memory' | 'store'>,
  puts: readonly Put[],
  requestBytes: number,
): void {
  // A compaction keeps the deletes of its own revision. To free them takes a later one, which only a put can make here.
  if (store.size === 0 && store.revision === store.compactedRevision) return;
  const keys = puts.map(({ key }) => toLatin1(key)).filter((key) => key !== COMPACTION_KEY);
  if (memory === undefined || keys.length === 0) return;
  const growth = keys.some((key) => store.modRevision(key) === 0) ? 'entry' : 'version';
  // No compaction frees what a lease keeps of its keys.
  const isShort = requestBytes <= MAX_SHORT_BYTES && puts.every((put) => put.lease === 0n && put.ignoreValue !== true);
  const fits = growth === 'version' && isShort ? memory.admitsShortUpdates(keys.length) : memory.admits(growth);
  if (!fits) throw lackOfMemory(memory);
}

/**
 * Rejects deletes that would kill the member, and again at each replay.
 * @throws RpcError ResourceExhausted
 */
export function checkDeletes(
  { memory, store }: Parts<'memory' | 'store'>,
  request: rpc.DeleteRangeRequest | rpc.TxnRequest,
): void {
  const maxBytes = memory?.maxDeletionBytes ?? Number.POSITIVE_INFINITY;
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
  const { maxCopiedBytes } = memory;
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
