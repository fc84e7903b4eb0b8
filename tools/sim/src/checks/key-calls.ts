import { errors, rpc } from '@kontiki/proto';
import type { World } from '../world/world.js';
import { permits } from './auth-model.js';
import { identityOf, type StoreModel } from './store-model.js';
import { decide, execute, leavesOf, type Operation, printResponse } from './transactions.js';

type Response = NonNullable<rpc.ResponseOp['response']>;

/** Takes the end of a call: its response, or the text of its error. */
export type KeyCallEnd = (outcome: Response | string) => void;

const { Compacted, FutureRev, PermissionDenied } = errors.etcdErrors;

/**
 * Linearizability and permissions of ranges, puts, deletes and transactions. The order of all writes is known from the
 * log, so it needs no search: a write must be an entry that was first applied during the call, and a read must have the
 * state of a revision that was the latest during the call.
 */
export class KeyCalls {
  readonly #world: Pick<World, 'fail'>;
  readonly #model: StoreModel;
  /** The number of calls of each write. */
  readonly #sent = new Map<string, number>();

  constructor(world: Pick<World, 'fail'>, model: StoreModel) {
    this.#world = world;
    this.#model = model;
  }

  /** To be called before the request is sent. */
  begin(operation: Operation, user: string): KeyCallEnd {
    const model = this.#model;
    const since = { position: model.position, revision: model.keys.revision, auth: model.auth.length - 1 };
    const leaves = leavesOf(operation);
    const isRead = leaves.every(({ $case }) => $case === 'requestRange');
    const isStale = isSerializable(operation);
    const identity = isRead ? '' : identityOf(operation);
    if (!isRead) this.#sent.set(identity, (this.#sent.get(identity) ?? 0) + 1);
    return (outcome) => {
      const states = model.auth.slice(isStale ? 0 : since.auth);
      if (typeof outcome === 'string') {
        // A member may refuse by the permissions that it has applied.
        if (outcome === PermissionDenied.message && model.auth.every((each) => permits(each, user, operation))) {
          this.#world.fail('permissions', `a call of "${user}" is denied that was always permitted`);
        }
        if (operation.$case === 'requestRange')
          this.#checkError(operation.value, outcome, isStale ? 0 : since.revision);
        return;
      }
      if (!states.some((each) => permits(each, user, operation))) {
        this.#world.fail('permissions', `"${user}" gets ${printResponse(operation, outcome)}`);
      }
      if (isRead) this.#checkRead(operation, outcome, isStale ? 0 : since.revision);
      else this.#checkWrite(identity, `${printResponse(operation, outcome)} at ${revisionOf(outcome)}`, since.position);
    };
  }

  /** No member or proxy has repeated a write. */
  checkAtMostOnce(): void {
    for (const [identity, calls] of this.#sent) {
      const applied = this.#model.writes.get(identity) ?? [];
      if (applied.length <= calls) continue;
      this.#world.fail('at most once', `${calls} calls have become ${applied.map(({ response }) => response)}`);
    }
  }

  #checkRead(operation: Operation, response: Response, minRevision: number): void {
    const { keys } = this.#model;
    const revision = revisionOf(response);
    const found = printResponse(operation, response);
    if (revision < minRevision || revision > keys.revision) {
      const text = `a read is of revision ${revision}; the call began at ${minRevision}, and the log ends at ${keys.revision}`;
      return this.#world.fail('linearizability', text);
    }
    const expected = execute(keys, decide(keys, operation, revision), revision);
    if (found !== expected) this.#world.fail('reference model', `a read at ${revision} gets ${found}, not ${expected}`);
  }

  #checkWrite(identity: string, response: string, since: number): void {
    const during = (this.#model.writes.get(identity) ?? []).filter((each) => each.position >= since && !each.isClaimed);
    const write = during.find((each) => each.response === response);
    if (write !== undefined) write.isClaimed = true;
    else if (during.length === 0)
      this.#world.fail('linearizability', `"${response}" is acknowledged, and not in the log`);
    else this.#world.fail('reference model', `a write gets "${response}", not "${during[0]!.response}"`);
  }

  #checkError({ revision }: rpc.RangeRequest, error: string, minRevision: number): void {
    const isWrong =
      (error === Compacted.message && (revision === 0 || revision >= this.#model.keys.compactedRevision)) ||
      (error === FutureRev.message && revision <= minRevision);
    if (isWrong) this.#world.fail('linearizability', `a read of revision ${revision} fails with "${error}"`);
  }
}

/** As in etcd, a transaction is if all its operations are, and so also one without any. */
function isSerializable({ $case, value }: Operation): boolean {
  if ($case !== 'requestTxn') return $case === 'requestRange' && value.serializable;
  return [...value.success, ...value.failure].every(
    ({ request }) => request?.$case === 'requestRange' && isSerializable(request),
  );
}

function revisionOf({ value }: Response): number {
  return value.header?.revision ?? 0;
}

type Decoder = readonly [(bytes: Uint8Array) => Operation, (bytes: Uint8Array) => Response];

/** The methods of {@link KeyCalls}: how their requests and responses are decoded. */
export const KEY_METHODS: ReadonlyMap<string, Decoder> = new Map(
  Object.entries({ range: 'Range', put: 'Put', deleteRange: 'DeleteRange', txn: 'Txn' }).map(([key, name]) => {
    const { path, requestType, responseType } = rpc.KVDefinition.methods[key as 'range'];
    const decoder: Decoder = [
      (bytes) => ({ $case: `request${name}` as 'requestRange', value: requestType.decode(bytes) }),
      (bytes) => ({ $case: `response${name}` as 'responseRange', value: responseType.decode(bytes) }),
    ];
    return [path, decoder];
  }),
);
