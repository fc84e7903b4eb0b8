import type { Op, Txn } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { assert, EMPTY } from '@kontiki/std';
import { type KvOutcome, measureResponse } from './response/kv-response.js';
import { PlannedMessage } from './response/planned-message.js';
import { type CompactionReply, followChanges, type Reply, type Request, type State } from './state.js';
import { fromProtoTxn, revisionHeader, toDelete, toPut } from './txn-conversion.js';

const RESPONSES = {
  range: rpc.RangeResponse,
  put: rpc.PutResponse,
  delete: rpc.DeleteRangeResponse,
  txn: rpc.TxnResponse,
};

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

/** Like {@link applyWrite}, and reads the whole response at once, with the code that a server sends it with. */
export function applyAndRead(request: Request, state: State): Reply | undefined {
  const reply = applyWrite(request, state);
  if (reply === undefined) return undefined;
  const { header, outcome, oldestRevision } = reply;
  const reader = state.store.planned.reader(oldestRevision);
  const steps = measureResponse(outcome, { reader, header: EMPTY, maxWholeBytes: Number.POSITIVE_INFINITY });
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  assert(!(step.value instanceof PlannedMessage), 'a response without a size limit is kept in memory');
  const bytes = new Uint8Array(step.value.byteLength);
  step.value.writeTo(bytes, 0);
  return { ...RESPONSES[outcome.kind].decode(bytes), header };
}

export function applyCompaction(request: rpc.CompactionRequest, state: State): CompactionReply {
  const { done } = state.store.compact(request.revision);
  // Requests with `physical` wait for it. The store reports its failures.
  done.catch(() => {});
  return { header: revisionHeader(state.store.revision), deleted: done };
}
