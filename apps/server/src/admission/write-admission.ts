/*
 * The checks that a write passes before it is proposed, in their order:
 *
 * 1. Permissions (`authorization.ts`), which every call passes before its handler runs.
 * 2. Space on the disk and in the database (`check-space.ts`).
 * 3. Memory (`check-memory.ts`).
 * 4. The quotas of its prefixes (`quotas/`). A write that has waited for them passes the others again.
 *
 * The log gets our encoding of a request (`canonical-form.ts`), which etcd members apply alike (`mixed-cluster.ts`).
 *
 * Locks, elections, the JSON gateway, the console and embedded members all write through the KV service, and so through here.
 */
import { NOSPACE } from '@kontiki/cluster';
import { PutRequestView, rpc } from '@kontiki/proto';
import type { EncodedOperation } from '@kontiki/proto/internal';
import { checkPut, checkTxn } from '@kontiki/rules';
import { checkDelete } from '@kontiki/rules/internal';
import { concat, toLatin1 } from '@kontiki/std';
import { putsOf } from '../apply/puts-of.js';
import { costOfKey, costOfLease, costOfTxn } from '../apply/quota.js';
import type { Waiter } from '../apply/waiter.js';
import { ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';
import { checkCopiedValues, checkDeletes, checkLeaseGrant, checkMemory, copiesSeveralValues } from './check-memory.js';
import { checkSpace } from './check-space.js';
import { checkPutsAfterDeletes, hasOnlyNestedPuts, mayHaveEtcdUpTo, withRevisionChecks } from './mixed-cluster.js';
import type { QuotaGate } from './quotas/quota-gate.js';
import type { WriteCall } from './write-call.js';

type Member = Parts<'consensus' | 'store' | 'quota' | 'autopilot' | 'memory' | 'leases' | 'membership' | 'alarms'>;
type Operation = 'put' | 'txn';

export interface WriteAdmissionOptions {
  /** Limit for the compares, and for the operations of each branch. */
  readonly maxTxnOps: number;
  /** Absent: prefixes have no quotas. */
  readonly quotas?: QuotaGate;
}

/** Checks writes and proposes them. A refusal is thrown, or passed to the waiter if the write had to wait. */
export class WriteAdmission {
  readonly #member: Member;
  readonly #maxTxnOps: number;
  readonly #quotas: QuotaGate | undefined;
  readonly #view = new PutRequestView();

  constructor(member: Member, { maxTxnOps, quotas }: WriteAdmissionOptions) {
    this.#member = member;
    this.#maxTxnOps = maxTxnOps;
    this.#quotas = quotas;
  }

  /** For the fast paths: a valid request in canonical form, whose only write is `put`. */
  encodedPut(operation: Operation, put: PutRequestView, call: WriteCall, waiter: Waiter): void {
    this.#checkPutRoom(put, call.message);
    this.#submitPut(operation, put, call.message, call, waiter);
  }

  /** Any other put is encoded anew, and then admitted like one of the fast path. */
  put(request: rpc.PutRequest, call: WriteCall, waiter: Waiter): void {
    const body = this.#encodePut(request);
    checkPut(request);
    this.#submitPut('put', this.#view, body, call, waiter, request.ignoreValue);
  }

  txn(request: rpc.TxnRequest, call: WriteCall, waiter: Waiter): void {
    this.#checkTxnRoom(request);
    checkTxn(request, this.#maxTxnOps);
    checkPutsAfterDeletes(request);
    checkDeletes(this.#member, request);
    if (!copiesSeveralValues(request) && !this.#mayEvadeAlarm(request)) return this.#submitTxn(request, call, waiter);
    this.#checkAgainstState(request)
      .then(() => (call.cancelled ? undefined : this.#submitTxn(request, call, waiter)))
      .catch((error: unknown) => waiter.failed(error));
  }

  deleteRange(request: rpc.DeleteRangeRequest, call: WriteCall, waiter: Waiter): void {
    checkDelete(request);
    checkDeletes(this.#member, request);
    this.#log('deleteRange', rpc.DeleteRangeRequest.encode(request).finish(), call, waiter);
  }

  #mayEvadeAlarm(request: rpc.TxnRequest): boolean {
    return hasOnlyNestedPuts(request) && mayHaveEtcdUpTo(5, this.#member.membership);
  }

  async #checkAgainstState(request: rpc.TxnRequest): Promise<void> {
    if (copiesSeveralValues(request)) await checkCopiedValues(this.#member, request);
    if (!this.#mayEvadeAlarm(request)) return;
    await this.#member.consensus.readBarrier();
    if (this.#member.alarms.has(NOSPACE)) throw new ServerError('NoSpace');
  }

  /** Leaves the put in `#view`, and checks that there is room for it. */
  #encodePut(request: rpc.PutRequest): Uint8Array {
    const body = rpc.PutRequest.encode(request).finish();
    // The view stops at an option, but our encoder writes those last.
    this.#view.read(body, 0, body.length);
    this.#checkPutRoom(this.#view, body);
    return body;
  }

  #checkPutRoom(put: PutRequestView, body: Uint8Array): void {
    const member = this.#member;
    checkSpace(member, costOfKey(bytesOf(put)));
    if (member.memory?.isLow) checkMemory(member, [{ key: body.subarray(put.keyStart, put.keyEnd), lease: put.lease }]);
  }

  #submitPut(
    operation: Operation,
    put: PutRequestView,
    body: Uint8Array,
    call: WriteCall,
    waiter: Waiter,
    keepsValue = false,
  ): void {
    const admitted = this.#quotas?.any
      ? this.#quotas.tryPut(
          toLatin1(body, put.keyStart, put.keyEnd),
          keepsValue ? undefined : bytesOf(put),
          call,
          waiter,
        )
      : waiter;
    if (admitted === undefined) void this.#submitLater(operation, call, waiter);
    else this.#log(operation, body, call, admitted);
  }

  #checkTxnRoom(request: rpc.TxnRequest): void {
    checkSpace(this.#member, costOfTxn(request));
    if (this.#member.memory?.isLow) checkMemory(this.#member, putsOf(request));
  }

  #submitTxn(request: rpc.TxnRequest, call: WriteCall, waiter: Waiter): void {
    const admitted = this.#quotas?.any ? this.#quotas.tryTxn(request, call, waiter) : waiter;
    if (admitted === undefined) void this.#submitLater('txn', call, waiter);
    else this.#logTxn(request, call, admitted);
  }

  #logTxn(request: rpc.TxnRequest, call: WriteCall, admitted: Waiter): void {
    const { txn, waiter } = mayHaveEtcdUpTo(6, this.#member.membership)
      ? withRevisionChecks(request, admitted)
      : { txn: request, waiter: admitted };
    this.#log('txn', rpc.TxnRequest.encode(txn).finish(), call, waiter);
  }

  #log(operation: EncodedOperation, body: Uint8Array, { traceField, by }: WriteCall, waiter: Waiter): void {
    this.#member.consensus.submit(operation, traceField === undefined ? body : concat([body, traceField]), waiter, by);
  }

  async #submitLater(operation: Operation, call: WriteCall, waiter: Waiter): Promise<void> {
    const { store } = this.#member;
    let admitted = waiter;
    try {
      // The transport's limits for requests are shared by all prefixes.
      call.detachRequest();
      const request = (operation === 'put' ? rpc.PutRequest : rpc.TxnRequest).decode(call.message);
      admitted = await this.#quotas!.admit(request, call, waiter);
      await call.admitAgain();
      while (store.paused !== undefined) await store.paused;
      if ('key' in request) return this.#log('put', this.#encodePut(request), call, admitted);
      this.#checkTxnRoom(request);
      checkDeletes(this.#member, request);
      this.#logTxn(request, call, admitted);
    } catch (error) {
      admitted.failed(error);
    }
  }
}

function bytesOf({ keyStart, keyEnd, valueStart, valueEnd }: PutRequestView): number {
  return keyEnd - keyStart + valueEnd - valueStart;
}

/** A lease belongs to no prefix, so `UserGate` limits it instead. @throws ServerError NoSpace, RpcError ResourceExhausted */
export function admitLeaseGrant(member: Parts<'quota' | 'autopilot' | 'memory'>, request: rpc.LeaseGrantRequest): void {
  checkSpace(member, costOfLease());
  checkLeaseGrant(member, request);
}
