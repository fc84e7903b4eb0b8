import { AuthError } from '@kontiki/auth';
import { ConditionalPutView, PutRequestView } from '@kontiki/proto';
import { OperationView, SucceededPutFields } from '@kontiki/proto/internal';
import { checkConditionalPutViewPermission, checkPutViewPermission } from '@kontiki/rules';
import { toLatin1 } from '@kontiki/std';
import { proposerOf } from './apply-checks.js';
import { costOfKey, type Quota } from './quota.js';
import type { State } from './state.js';
import { NO_FIELDS, type Waiter } from './waiter.js';

/** Operation of the fast path, as the metrics name it. A `Txn` is a conditional put. */
export type FastPathOperation = 'Put' | 'Txn';

export interface PutFastPathPorts {
  readonly state: State;
  readonly quota: Quota;
  /** See {@link StateMachinePorts.claim}. */
  claim(idLow: number, idHigh: number): Waiter | undefined;
  /** Called after `count` successive operations of one kind; the first one started at `startedMs`. */
  observe(operation: FastPathOperation, count: number, startedMs: number): void;
}

/**
 * Applies simple puts, and puts on the condition that a key has a certain mod revision, directly from the encoded
 * entry, without allocating a message or reading the clock for each. The result is identical to that of the general
 * path, which handles every other case: active alarms, exceeded quota, missing leases, failed conditions, missing
 * permissions.
 */
export class PutFastPath {
  readonly #ports: PutFastPathPorts;
  readonly #entry = new OperationView();
  readonly #putView = new PutRequestView();
  readonly #conditionalPutView = new ConditionalPutView();
  /** The operations since {@link flushMetrics}: their kind, number, and the start of the first one. */
  #operation: FastPathOperation = 'Put';
  #count = 0;
  #startedMs = 0;

  constructor(ports: PutFastPathPorts) {
    this.#ports = ports;
  }

  /** @returns false if the entry needs the general path; nothing is changed then */
  apply(data: Uint8Array): boolean {
    const entry = this.#entry;
    if (!entry.read(data)) return false;
    const { operation, start, end } = entry;
    if (operation === 'put') return this.#putView.read(data, start, end) && this.#put(data, this.#putView, 'Put');
    const txn = this.#conditionalPutView;
    if (operation !== 'txn' || !txn.read(data, start, end)) return false;
    const key = toLatin1(data, txn.keyStart, txn.keyEnd);
    return this.#ports.state.store.modRevision(key) === txn.revision && this.#put(data, txn.put, 'Txn');
  }

  /**
   * Reports the operations since the last call. Must be called before another request is applied, and after the last
   * entry.
   */
  flushMetrics(): void {
    if (this.#count === 0) return;
    this.#ports.observe(this.#operation, this.#count, this.#startedMs);
    this.#count = 0;
  }

  #put(data: Uint8Array, fields: PutRequestView, operation: FastPathOperation): boolean {
    const { state, quota } = this.#ports;
    const { store, leases } = state;
    const { keyStart, keyEnd, valueStart, valueEnd, lease } = fields;
    if (state.alarms.any || (lease !== 0n && !leases.has(lease))) return false;
    if (state.auth.enabled && !this.#isPermitted(data, operation)) return false;
    if (!quota.admits(costOfKey(keyEnd - keyStart + valueEnd - valueStart))) return false;
    if (operation !== this.#operation) this.flushMetrics();
    this.#operation = operation;
    if (this.#count++ === 0) this.#startedMs = state.nowMs();
    const key = toLatin1(data, keyStart, keyEnd);
    const value = new Uint8Array(data.buffer, data.byteOffset + valueStart, valueEnd - valueStart);
    const { revision } = store.put(key, value, { lease });
    if (lease === 0n) leases.detach(key);
    else leases.attach(lease, key);
    const waiter = this.#ports.claim(this.#entry.idLow, this.#entry.idHigh);
    waiter?.applied(revision, operation === 'Put' ? NO_FIELDS : new SucceededPutFields(revision));
    return true;
  }

  #isPermitted(data: Uint8Array, operation: FastPathOperation): boolean {
    const proposer = proposerOf(this.#ports.state, this.#entry.user, this.#entry.authRevision);
    try {
      if (operation === 'Put') checkPutViewPermission(proposer, this.#putView, data);
      else checkConditionalPutViewPermission(proposer, this.#conditionalPutView, data);
      return true;
    } catch (error) {
      if (error instanceof AuthError) return false;
      throw error;
    }
  }
}
