/* How much a write can add to a prefix. */
import { prefix as below, fromEtcd, type Key, type KeyRange, type PrefixTotals, single } from '@kontiki/mvcc';
import { isEmpty } from '@kontiki/mvcc/internal';
import type { rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';

export type WriteRequest = rpc.PutRequest | rpc.TxnRequest;

export interface Growth {
  readonly keys: number;
  readonly bytes: number;
}

/** An upper bound that needs no read. It ignores deletes, and adds up the puts of all branches. */
export function estimateGrowth(totals: PrefixTotals, puts: readonly rpc.PutRequest[]): Growth {
  const growth = { keys: 0, bytes: 0 };
  for (const { key, value, ignoreValue } of puts) {
    if (ignoreValue) continue;
    const before = totals.sizeOf(toLatin1(key)) ?? 0;
    if (before === 0) growth.keys++;
    growth.bytes += Math.max(0, key.length + value.length - before);
  }
  return growth;
}

/**
 * The growth by the branches that add the most, since the compares are evaluated only when the write is applied.
 * @param written  all puts of the request to the prefix. Deleted ranges are measured only until they make up for them.
 */
export async function measureGrowth(
  totals: PrefixTotals,
  request: WriteRequest,
  { prefix, written }: { readonly prefix: Key; readonly written: Growth },
): Promise<Growth> {
  const { end } = below(prefix);
  const outside: KeyRange[] = [{ start: '', end: prefix, single: false }];
  if (end !== null) outside.push({ start: end, end: null, single: false });

  /** @param spent  ranges that free nothing, because an earlier operation may have freed them. It is extended. */
  const ofBranch = async (operations: readonly rpc.RequestOp[], spent: KeyRange[]): Promise<Growth> => {
    let [keys, bytes] = [0, 0];
    const free = async (range: KeyRange): Promise<void> => {
      for (const part of spent.reduce((parts, each) => parts.flatMap((one) => without(one, each)), [range])) {
        const freed = await totals.measure(part, written);
        keys -= freed.keys;
        bytes -= freed.bytes;
        spent.push(part);
      }
    };
    for (const { request } of operations) {
      if (request?.$case === 'requestDeleteRange') await free(fromEtcd(request.value.key, request.value.rangeEnd));
      else if (request?.$case === 'requestPut') {
        const key = toLatin1(request.value.key);
        if (request.value.ignoreValue || !key.startsWith(prefix)) continue;
        await free(single(key));
        keys++;
        bytes += key.length + request.value.value.length;
      } else if (request?.$case === 'requestTxn') {
        const spentBefore = spent.length;
        const spentOnFailure = [...spent];
        const success = await ofBranch(request.value.success, spent);
        const isCertain = request.value.compare.length === 0;
        const failure = isCertain ? success : await ofBranch(request.value.failure, spentOnFailure);
        spent.push(...spentOnFailure.slice(spentBefore));
        keys += Math.max(success.keys, failure.keys);
        bytes += Math.max(success.bytes, failure.bytes);
      }
    }
    return { keys, bytes };
  };
  const operation: rpc.RequestOp = {
    request: 'key' in request ? { $case: 'requestPut', value: request } : { $case: 'requestTxn', value: request },
  };
  return ofBranch([operation], outside);
}

/** The parts of a range before and after another one. */
function without({ start, end }: KeyRange, other: KeyRange): KeyRange[] {
  const parts: KeyRange[] = [{ start, end: end !== null && end < other.start ? end : other.start, single: false }];
  if (other.end !== null) parts.push({ start: start > other.end ? start : other.end, end, single: false });
  return parts.filter((part) => !isEmpty(part));
}
