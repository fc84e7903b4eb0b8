import { rpc } from '@kontiki/proto';
import type { Request } from '@kontiki/rules';
import { toLatin1 } from '@kontiki/std';
import type { World } from '../world/world.js';
import { type AuthModel, afterRequest, NO_AUTH, permits } from './auth-model.js';
import { KeyModel } from './key-model.js';
import { decide, errorsOf, execute, type Operation } from './transactions.js';

/** A put, delete or transaction of the log. */
export interface LoggedWrite {
  /** The number of requests that were applied before it. */
  readonly position: number;
  /** Its response; `undefined` if it had no effect. */
  readonly response: string | undefined;
  /** A client has received the response. */
  isClaimed: boolean;
}

/** Errors that follow from keys and leases alone. */
const MODELLED = new Set(['FUTURE_REVISION', 'COMPACTED', 'KEY_NOT_FOUND', 'LEASE_NOT_FOUND', 'LEASE_EXISTS']);
const EVERYTHING = { start: '', end: '\uffff' };

/** Equal for equal requests. */
export function identityOf(request: Operation): string {
  return toLatin1(rpc.RequestOp.encode({ request }).finish());
}

/** The state that the committed log leads to. Each request is applied when the first member has applied it. */
export class StoreModel {
  readonly keys: KeyModel = new KeyModel();
  readonly leases: Set<bigint> = new Set();
  /** The states of users and roles so far. */
  readonly auth: AuthModel[] = [NO_AUTH];
  /** By {@link identityOf}. */
  readonly writes: Map<string, LoggedWrite[]> = new Map();
  /** The number of applied requests. */
  position = 0;
  onLeaseGrant: (id: bigint) => void = () => {};
  onLeaseEnd: (id: bigint) => void = () => {};
  onRevision: (revision: number) => void = () => {};
  readonly #world: Pick<World, 'fail'>;

  constructor(world: Pick<World, 'fail'>) {
    this.#world = world;
  }

  /** @param error  the code with which the member has rejected it, if it has */
  apply(request: Request, error: string | undefined): void {
    const before = this.keys.revision;
    const operation = operationOf(request);
    if (operation !== undefined) this.#write(operation, request.header?.username ?? '', error);
    else this.#applyOther(request, error);
    this.position++;
    if (this.keys.revision > before) this.onRevision(this.keys.revision);
  }

  #write(operation: Operation, user: string, error: string | undefined): void {
    const { keys } = this;
    const step = decide(keys, operation);
    const isPermitted = permits(this.auth.at(-1)!, user, operation);
    if (error === undefined && !isPermitted) this.#world.fail('permissions', `a write of "${user}" is applied`);
    let response: string | undefined;
    if (
      this.#agrees(
        errorsOf(keys, step, (id) => this.leases.has(id)),
        error,
      )
    ) {
      response = `${execute(keys, step, keys.revision + 1)} at ${keys.revision}`;
    }
    const identity = identityOf(operation);
    const write = { position: this.position, response, isClaimed: false };
    this.writes.set(identity, [...(this.writes.get(identity) ?? []), write]);
  }

  #applyOther(request: Request, error: string | undefined): void {
    const { keys, leases } = this;
    const { leaseGrant, leaseRevoke, compaction } = request;
    if (leaseGrant !== undefined) {
      if (!this.#agrees(leases.has(leaseGrant.ID) ? ['LEASE_EXISTS'] : [], error)) return;
      leases.add(leaseGrant.ID);
      this.onLeaseGrant(leaseGrant.ID);
    } else if (leaseRevoke !== undefined) {
      if (!this.#agrees(leases.has(leaseRevoke.ID) ? [] : ['LEASE_NOT_FOUND'], error)) return;
      const attached = keys.read(EVERYTHING).filter(({ lease }) => lease === leaseRevoke.ID);
      keys.delete(keys.revision + 1, attached);
      leases.delete(leaseRevoke.ID);
      this.onLeaseEnd(leaseRevoke.ID);
    } else if (compaction !== undefined) {
      const { revision } = compaction;
      const errors =
        revision > keys.revision ? ['FUTURE_REVISION'] : revision <= keys.compactedRevision ? ['COMPACTED'] : [];
      if (this.#agrees(errors, error)) keys.compactedRevision = revision;
    } else if (error === undefined) {
      const next = afterRequest(this.auth.at(-1)!, request);
      if (next !== this.auth.at(-1)) this.auth.push(next);
    }
  }

  /** Compares the member's verdict with that of the model. @returns whether the request takes effect */
  #agrees(expected: readonly string[], error: string | undefined): boolean {
    const isRight = error === undefined ? expected.length === 0 : expected.includes(error) || !MODELLED.has(error);
    if (!isRight) {
      const text = `a request ends with ${error ?? 'success'}, in the model with ${expected.join() || 'success'}`;
      this.#world.fail('reference model', text);
    }
    return error === undefined;
  }
}

function operationOf({ put, deleteRange, txn }: Request): Operation | undefined {
  if (put !== undefined) return { $case: 'requestPut', value: put };
  if (deleteRange !== undefined) return { $case: 'requestDeleteRange', value: deleteRange };
  return txn && { $case: 'requestTxn', value: txn };
}
