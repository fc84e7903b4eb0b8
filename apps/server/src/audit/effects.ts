/*
 * What an executed request has done to keys.
 */
import { hexId } from '@kontiki/cluster';
import { fromEtcd, type KeyRange, single } from '@kontiki/mvcc';
import type { rpc } from '@kontiki/proto';
import type { KvOutcome } from '@kontiki/rules';
import { toLatin1 } from '@kontiki/std';
import type { KeyAccess } from './keys.js';

/** The result of a request. That of a fast path has neither field: it is a put, alone or after a true comparison. */
export interface Executed {
  readonly outcome?: KvOutcome;
  /** The keys of a revoked lease. */
  readonly deletedKeys?: readonly string[];
}

export interface Effect {
  /** Whether the comparisons of a transaction were true. */
  succeeded?: boolean;
  /** The same for the nested transactions that ran, in the order in which they began. */
  nested?: boolean[];
  /** Number of deleted keys. */
  deleted?: number;
  written: KeyRange[];
  /** Of a transaction: the positions in `written` of its deletes. */
  deletes?: number[];
  /** What was read, and the deletes that matched nothing. */
  keys: KeyAccess[];
  omittedKeys?: number;
}

/** The size of a request does not limit the keys of a lease. */
const MAX_LEASE_KEYS = 10_000;
const MAX_NESTED = 10_000;
const PUT: KvOutcome = { kind: 'put', revision: 0, previous: undefined };
const CONDITIONAL_PUT: KvOutcome = { kind: 'txn', succeeded: true, results: [PUT] };

/** By method. Locks and elections write through these methods. */
export const EFFECTS: Readonly<Record<string, (request: never, executed: Executed) => Effect>> = {
  'KV/Put': (value: rpc.PutRequest) => effectOf({ $case: 'requestPut', value }, PUT),
  'KV/DeleteRange': (value: rpc.DeleteRangeRequest, { outcome }) =>
    effectOf({ $case: 'requestDeleteRange', value }, outcome),
  'KV/Txn': (value: rpc.TxnRequest, { outcome = CONDITIONAL_PUT }) => effectOf({ $case: 'requestTxn', value }, outcome),
  'Lease/LeaseRevoke': ({ ID }: rpc.LeaseRevokeRequest, { deletedKeys: keys = [] }) => ({
    deleted: keys.length,
    written:
      keys.length === 0
        ? []
        : [`(keys of lease ${hexId(ID)})`, ...keys.slice(0, MAX_LEASE_KEYS)].map((key) => single(key)),
    keys: [],
    omittedKeys: Math.max(0, keys.length - MAX_LEASE_KEYS),
  }),
};

function effectOf(op: rpc.RequestOp['request'], outcome: KvOutcome | undefined): Effect {
  const effect: Effect = { written: [], keys: [] };
  add(effect, op, outcome);
  return effect;
}

function add(effect: Effect, op: rpc.RequestOp['request'], outcome: KvOutcome | undefined): void {
  if (op?.$case === 'requestRange') {
    effect.keys.push({ access: 'read', range: fromEtcd(op.value.key, op.value.rangeEnd) });
  } else if (op?.$case === 'requestPut') {
    const range = single(toLatin1(op.value.key));
    effect.written.push(range);
    if (op.value.prevKv) effect.keys.push({ access: 'read', range });
  } else if (op?.$case === 'requestDeleteRange' && outcome?.kind === 'delete') {
    const range = fromEtcd(op.value.key, op.value.rangeEnd);
    effect.deleted = (effect.deleted ?? 0) + outcome.deleted;
    if (outcome.deleted > 0 && effect.succeeded !== undefined) (effect.deletes ??= []).push(effect.written.length);
    if (outcome.deleted > 0) effect.written.push(range);
    else effect.keys.push({ access: 'absent', range });
    if (op.value.prevKv) effect.keys.push({ access: 'read', range });
  } else if (op?.$case === 'requestTxn' && outcome?.kind === 'txn') {
    const { succeeded, results } = outcome;
    if (effect.succeeded === undefined) effect.succeeded = succeeded;
    else if ((effect.nested ??= []).length < MAX_NESTED) effect.nested.push(succeeded);
    for (const { key, rangeEnd } of op.value.compare)
      effect.keys.push({ access: 'read', range: fromEtcd(key, rangeEnd) });
    const branch = succeeded ? op.value.success : op.value.failure;
    for (const [at, { request }] of branch.entries()) add(effect, request, results[at]);
  }
}
