/* The bytes that puts store. With `ignore_value` that is a copy of the current value, which is not in the request. */
import { type PrefixTotals, single } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { WriteRequest } from './growth.js';

/** @returns the length of the keys and values that `puts` store, in the branches of `request` that store the most */
export async function measureWritten(
  totals: PrefixTotals,
  request: WriteRequest,
  puts: ReadonlySet<rpc.PutRequest>,
): Promise<number> {
  if ('key' in request) {
    if (!puts.has(request)) return 0;
    if (!request.ignoreValue) return request.key.length + request.value.length;
    const key = toLatin1(request.key);
    return totals.sizeOf(key) ?? (await totals.measure(single(key), { keys: 1, bytes: 1 })).bytes;
  }
  let most = 0;
  for (const branch of [request.success, request.failure]) {
    let bytes = 0;
    for (const { request: operation } of branch) {
      if (operation?.$case === 'requestPut' || operation?.$case === 'requestTxn')
        bytes += await measureWritten(totals, operation.value, puts);
    }
    most = Math.max(most, bytes);
  }
  return most;
}
