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
import { type PutRequestView, rpc } from '@kontiki/proto';
import type { EncodedOperation } from '@kontiki/proto/internal';
import { checkPut, checkTxn } from '@kontiki/rules';
import { checkDelete } from '@kontiki/rules/internal';
import { concat, toLatin1 } from '@kontiki/std';
import { putsOf } from '../apply/puts-of.js';
import { costOfKey, costOfLease, costOfPut, costOfTxn } from '../apply/quota.js';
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

  constructor(member: Member, { maxTxnOps, quotas }: WriteAdmissionOptions) {
    this.#member = member;
    this.#maxTxnOps = maxTxnOps;
    this.#quotas = quotas;
  }

  /** For the fast paths: a valid request in canonical form, whose only write is `put`. */
  encodedPut(operation: Operation, put: PutRequestView, call: WriteCall, waiter: Waiter): void {
    const member = this.#member;
    const { keyStart, keyEnd } = put;
    const bytes = keyEnd - keyStart + put.valueEnd - put.valueStart;
    checkSpace(member, costOfKey(bytes));
    if (member.memory?.isLow) checkMemory(member, [{ key: call.message.subarray(keyStart, keyEnd), lease: put.lease }]);
    const admitted = this.#quotas?.any
      ? this.#quotas.tryPut(toLatin1(call.message, keyStart, keyEnd), bytes, call, waiter)
      : waiter;
    if (admitted === undefined) void this.#submitLater(operation, call, waiter);
    else this.#log(operation, call.message, call, admitted);
  }

  put(request: rpc.PutRequest, call: WriteCall, waiter: Waiter): void {
    this.#checkRoom(request);
    checkPut(request);
    this.#submit('put', request, call, waiter);
  }

  txn(request: rpc.TxnRequest, call: WriteCall, waiter: Waiter): void {
    this.#checkRoom(request);
    checkTxn(request, this.#maxTxnOps);
    checkPutsAfterDeletes(request);
    checkDeletes(this.#member, request);
    if (!copiesSeveralValues(request) && !this.#mayEvadeAlarm(request))
      return this.#submit('txn', request, call, waiter);
    this.#checkAgainstState(request)
      .then(() => (call.cancelled ? undefined : this.#submit('txn', request, call, waiter)))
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

  #checkRoom(request: rpc.PutRequest | rpc.TxnRequest): void {
    checkSpace(this.#member, 'key' in request ? costOfPut(request) : costOfTxn(request));
    if (this.#member.memory?.isLow) checkMemory(this.#member, 'key' in request ? [request] : putsOf(request));
  }

  #submit(operation: Operation, request: rpc.PutRequest | rpc.TxnRequest, call: WriteCall, waiter: Waiter): void {
    const admitted = this.#quotas?.any ? this.#quotas.tryWrite(request, call, waiter) : waiter;
    if (admitted === undefined) void this.#submitLater(operation, call, waiter);
    else this.#propose(request, call, admitted);
  }

  #propose(request: rpc.PutRequest | rpc.TxnRequest, call: WriteCall, admitted: Waiter): void {
    if ('key' in request) return this.#log('put', rpc.PutRequest.encode(request).finish(), call, admitted);
    const { txn, waiter } = mayHaveEtcdUpTo(6, this.#member.membership)
      ? withRevisionChecks(request, admitted)
      : { txn: request, waiter: admitted };
    this.#log('txn', rpc.TxnRequest.encode(txn).finish(), call, waiter);
  }

  #log(operation: EncodedOperation, body: Uint8Array, { traceField, by }: WriteCall, waiter: Waiter): void {
    this.#member.consensus.submit(operation, traceField === undefined ? body : concat([body, traceField]), waiter, by);
  }

  async #submitLater(operation: Operation, call: WriteCall, waiter: Waiter): Promise<void> {
    const { store, memory } = this.#member;
    let admitted = waiter;
    try {
      // The transport's limits for requests are shared by all prefixes.
      call.detachRequest();
      const request = (operation === 'put' ? rpc.PutRequest : rpc.TxnRequest).decode(call.message);
      admitted = await this.#quotas!.admit(request, call, waiter);
      await call.admitAgain();
      while (store.paused !== undefined) await store.paused;
      this.#checkRoom(request);
      if (!('key' in request)) checkDeletes({ store, memory }, request);
      this.#propose(request, call, admitted);
    } catch (error) {
      admitted.failed(error);
    }
  }
}

/** A lease belongs to no prefix, so `UserGate` limits it instead. @throws ServerError NoSpace, RpcError ResourceExhausted */
export function admitLeaseGrant(member: Parts<'quota' | 'autopilot' | 'memory'>, request: rpc.LeaseGrantRequest): void {
  checkSpace(member, costOfLease());
  checkLeaseGrant(member, request);
}
