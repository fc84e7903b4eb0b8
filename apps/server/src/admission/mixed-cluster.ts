/*
 * Requests that an etcd member would not survive, or would apply differently. An entry in the log keeps its meaning for
 * ever, so they are dealt with before they are proposed.
 *
 * Those that crash etcd are refused in every cluster, because an etcd member that joins later may replay the log.
 */
import { type Membership, parseMinorVersion } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { errors, rpc } from '@kontiki/proto';
import { compare } from '@kontiki/std';
import { putsOf } from '../apply/puts-of.js';
import type { Waiter } from '../apply/waiter.js';
import { ServerError } from '../errors.js';

/** Whether the cluster may have an etcd member of version 3.`minor` or older. */
export function mayHaveEtcdUpTo(minor: number, { clusterVersion }: Pick<Membership, 'clusterVersion'>): boolean {
  return (parseMinorVersion(clusterVersion ?? '')?.minor ?? minor) <= minor;
}

/** etcd 3.5 crashes when it raises an alarm of an unknown type. @throws RpcError InvalidArgument */
export function checkAlarm({ action, alarm }: rpc.AlarmRequest): void {
  if (action !== rpc.AlarmRequest_AlarmAction.ACTIVATE) return;
  if (alarm >= rpc.AlarmType.NONE && alarm <= rpc.AlarmType.CORRUPT) return;
  throw new RpcError(errors.GrpcCode.InvalidArgument, `unknown alarm type ${alarm}: use NOSPACE or CORRUPT`);
}

/**
 * etcd crashes, also at every restart, if a transaction deletes a key and then puts it with `ignore_value` or
 * `ignore_lease`. The check for duplicate keys already refuses that, except for a delete of all keys from one key on.
 * @throws ServerError KeyNotFound, the error of such a branch when it runs
 */
export function checkPutsAfterDeletes(txn: rpc.TxnRequest): void {
  deletedAfter(txn, undefined);
}

/** @returns the lowest key from which on all keys may be deleted after the transaction, given that before it */
function deletedAfter({ success, failure }: rpc.TxnRequest, before: Uint8Array | undefined): Uint8Array | undefined {
  return lower(deletedAfterBranch(success, before), deletedAfterBranch(failure, before));
}

function deletedAfterBranch(ops: readonly rpc.RequestOp[], before: Uint8Array | undefined): Uint8Array | undefined {
  let from = before;
  for (const { request } of ops) {
    if (request?.$case === 'requestTxn') from = deletedAfter(request.value, from);
    else if (request?.$case === 'requestDeleteRange') {
      const { key, rangeEnd } = request.value;
      if (rangeEnd.length === 1 && rangeEnd[0] === 0) from = lower(from, key);
    } else if (request?.$case === 'requestPut' && from !== undefined) {
      const { key, ignoreValue, ignoreLease } = request.value;
      if ((ignoreValue || ignoreLease) && compare(from, key) <= 0) throw new ServerError('KeyNotFound');
    }
  }
  return from;
}

function lower(a: Uint8Array | undefined, b: Uint8Array | undefined): Uint8Array | undefined {
  return a === undefined || (b !== undefined && compare(b, a) < 0) ? b : a;
}

/** etcd 3.5 overlooks the puts of such a transaction, and applies it despite a `NOSPACE` alarm. */
export function hasOnlyNestedPuts(txn: rpc.TxnRequest): boolean {
  return !txn.success.some(isPut) && !txn.failure.some(isPut) && putsOf(txn).length > 0;
}

function isPut({ request }: rpc.RequestOp): boolean {
  return request?.$case === 'requestPut';
}

/**
 * A transaction fails as a whole if it reads a compacted or future revision. But etcd 3.5 and 3.6 drop the top-level
 * reads of a transaction that another member has proposed, and then apply its writes. They keep nested reads. So each
 * branch that reads given revisions gets a nested transaction that reads them too, and whose result the client does not
 * see.
 */
export function withRevisionChecks(txn: rpc.TxnRequest, waiter: Waiter): { txn: rpc.TxnRequest; waiter: Waiter } {
  const [success, failure] = [withRevisionCheck(txn.success), withRevisionCheck(txn.failure)];
  if (success === txn.success && failure === txn.failure) return { txn, waiter };
  const [successCount, failureCount] = [txn.success.length, txn.failure.length];
  return {
    txn: { compare: txn.compare, success, failure },
    waiter: {
      get isCancelled(): boolean {
        return waiter.isCancelled === true;
      },
      applied(revision, reply): void {
        if (!('outcome' in reply) || reply.outcome.kind !== 'txn') return waiter.applied(revision, reply);
        const { outcome } = reply;
        const results = outcome.results.slice(0, outcome.succeeded ? successCount : failureCount);
        waiter.applied(revision, { ...reply, outcome: { ...outcome, results } });
      },
      failed: (error) => waiter.failed(error),
    },
  };
}

function withRevisionCheck(ops: rpc.RequestOp[]): rpc.RequestOp[] {
  const reads = ops.flatMap(({ request }): rpc.RequestOp[] => {
    if (request?.$case !== 'requestRange' || request.value.revision === 0) return [];
    // The caller may read this key, or the original operation is denied as well.
    const { key, revision } = request.value;
    return [{ request: { $case: 'requestRange', value: rpc.RangeRequest.create({ key, revision, countOnly: true }) } }];
  });
  if (reads.length === 0) return ops;
  return [...ops, { request: { $case: 'requestTxn', value: { compare: [], success: reads, failure: [] } } }];
}
