import type { Op, Txn } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import { assert } from '@kontiki/std';
import type { KvOutcome } from './response/kv-response.js';
import { type CompactionReply, followChanges, type Reply, type Request, type State } from './state.js';
import {
  fromDelete,
  fromProtoTxn,
  fromPut,
  revisionHeader,
  toDelete,
  toProtoTxnResponse,
  toPut,
} from './txn-conversion.js';

/** The result of a put, delete or transaction, of which no range and no previous value was read. */
export interface WriteReply extends Reply {
  readonly header: rpc.ResponseHeader;
  /** For `measureResponse`. */
  readonly outcome: KvOutcome;
  /** For the store's `planned.reader`. */
  readonly oldestRevision: number;
}

/**
 * Like `applyRequest` for a put, delete or transaction, with the same effects and errors. Its cost does not depend on the
 * size of the response.
 * @returns undefined for other requests, which have no effect
 */
export function applyWrite({ put, txn, deleteRange }: Request, state: State): WriteReply | undefined {
  const only = (op: Op): Txn => ({ compares: [], success: [op], failure: [] });
  const asTxn = put ? only(toPut(put)) : txn ? fromProtoTxn(txn) : deleteRange && only(toDelete(deleteRange));
  if (asTxn === undefined) return undefined;
  const { revision, succeeded, results, changes, oldestRevision } = state.store.plannedTxn(asTxn, {
    leaseExists: (id) => state.leases.has(id),
  });
  followChanges(changes, state.leases);
  const outcome: KvOutcome = put === undefined && txn !== undefined ? { kind: 'txn', succeeded, results } : results[0]!;
  return { header: revisionHeader(revision), outcome, oldestRevision };
}

export function applyPut(put: rpc.PutRequest, state: State): rpc.PutResponse {
  const result = write([toPut(put)], state);
  const [putResult] = result.results;
  assert(putResult?.kind === 'put', 'the result of a put must be a put');
  return { ...fromPut(putResult), header: revisionHeader(result.revision) };
}

export function applyDelete(request: rpc.DeleteRangeRequest, state: State): rpc.DeleteRangeResponse {
  const result = write([toDelete(request)], state);
  const [deletion] = result.results;
  assert(deletion?.kind === 'delete', 'the result of a delete must be a delete');
  return { ...fromDelete(deletion), header: revisionHeader(result.revision) };
}

export function applyTxn(txn: rpc.TxnRequest, state: State): rpc.TxnResponse {
  const result = state.store.txn(fromProtoTxn(txn), { leaseExists: (id) => state.leases.has(id) });
  followChanges(result.changes, state.leases);
  return toProtoTxnResponse(result);
}

export function applyCompaction(request: rpc.CompactionRequest, state: State): CompactionReply {
  const { done } = state.store.compact(request.revision);
  // Requests with `physical` wait for it. The store reports its failures.
  done.catch(() => {});
  return { header: revisionHeader(state.store.revision), deleted: done };
}

function write(ops: Parameters<State['store']['txn']>[0]['success'], state: State): ReturnType<State['store']['txn']> {
  const result = state.store.txn(
    { compares: [], success: ops, failure: [] },
    { leaseExists: (id) => state.leases.has(id) },
  );
  followChanges(result.changes, state.leases);
  return result;
}
