import { assert } from '@kontiki/std';
import type { Key } from '../bytes.js';
import { nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import type { Condition, Operation, Store, StoredKey, StoreLimits, Transaction } from '../store.js';
import { checkPrefixQuotas, orderForRoom } from './prefix-quotas.js';
import { RateBudget } from './rate-budget.js';

const DEFAULT_MAX_REQUEST_BYTES = 1.5 * 2 ** 20;
/** etcd's default. Larger transactions would delay other clients, also where they are allowed. */
const MAX_TXN_OPS = 128;
export const MAX_BATCH_BYTES = 1_000_000;
/** A plan that uses a write rate for no longer than this stays atomic. Clients commonly time out after 5 s. */
const MAX_ATOMIC_SECONDS = 3;
/** Upper bounds of what the encoding adds to a write with its condition, to its lease, and to a transaction with its user. */
const WRITE_OVERHEAD_BYTES = 40;
const LEASE_OVERHEAD_BYTES = 12;
export const REQUEST_OVERHEAD_BYTES = 256;

/** What an action does with one key, or with a range that it deletes. A step is taken whole, or not at all. */
export interface Step {
  readonly key: Key;
  /** One character per byte. `undefined` deletes the key. */
  readonly value: string | undefined;
  /** The modification revision that the key must have; 0 if it must not exist, `any` if it only must exist. */
  readonly expected: number | 'any';
  /** The lease that the key gets; empty for none. If it is absent, a key that exists keeps its lease. */
  readonly lease?: string;
  /** The lease that the key had when a restore was planned; empty for none. */
  readonly leaseBefore?: string;
  /** The step deletes `count` keys from `key` to before `end`, if none of them was written after `revision`. */
  readonly range?: { readonly end: Key; readonly count: number; readonly revision: number };
  /** The key that the value is taken from, with its modification revision. */
  readonly source?: { readonly key: Key; readonly expected: number; readonly isRemoved: boolean };
  /** Its lease has ended, and is granted again by {@link Plan.grantLease}. */
  readonly grantsLease?: boolean;
  /** The keys of earlier steps. It is taken only after all of them, or together with them. */
  readonly needs?: readonly Key[];
  /** The server has accepted its size, which is near the limit. */
  readonly isTried?: boolean;
  /** The user knows that others change the key, and wants the step taken with whatever the key has by then. */
  readonly isAccepted?: boolean;
  /** The step was in a request whose outcome is unknown. */
  readonly isUncertain?: boolean;
}

type Sized = Omit<Step, 'expected'>;

export interface Limits extends StoreLimits {
  readonly maxRequestBytes: number;
  readonly maxTxnOps: number;
}

/** All that an action will write. Nothing else is written, and nothing changes a plan. */
export interface Plan {
  /** In the order in which they are taken. No key is written by two of them. */
  readonly steps: readonly Step[];
  /** Whether any other order will do, so that several transactions may be in flight. */
  readonly isUnordered?: boolean;
  /** Whether moves that were planned as one transaction may take several, if the server refuses its size. */
  readonly maySplit?: boolean;
  /** Of the keys in the steps. */
  readonly count: number;
  /** As many as the steps take if nothing interferes. */
  readonly transactions: number;
  readonly limits: Limits;
  /** Steps that the store made needless. If others change that, the key is reported, and can be included. */
  readonly equal: readonly Step[];
  /** Prefixes of which the user has meant all keys. Keys that are added there are reported. */
  readonly folders: readonly Key[];
  /** The step that would take such a key along; `undefined` if the key was there before, and needed none. */
  readonly stepFor?: (added: Key) => Step | undefined;
  /** Present if a missing key must stay so when others make and delete it after this revision. No condition sees that. */
  readonly untouchedAt?: number | undefined;
  readonly grantLease?: (id: string) => Promise<void>;
}

export type Phase = 'comparing' | 'checking' | 'writing' | 'verifying';

export interface ActionOptions {
  /** Ends the work before its next request. */
  readonly signal?: AbortSignal;
  /** In keys. `total` is 0 while it is not known. */
  readonly onProgress?: (phase: Phase, done: number, total: number) => void;
}

/** Those of the store, or else etcd's defaults. */
export async function readLimits(store: Store): Promise<Limits> {
  const limits = await store.limits();
  const { maxRequestBytes = DEFAULT_MAX_REQUEST_BYTES, maxTxnOps = MAX_TXN_OPS } = limits;
  return { ...limits, maxRequestBytes, maxTxnOps: Math.min(maxTxnOps, MAX_TXN_OPS) };
}

/**
 * Checks steps against the permissions and limits that are known.
 *
 * @param overQuota  the message if they need more than is left
 * @throws TransferError
 */
export function planOf(
  steps: readonly Step[],
  limits: Limits,
  overQuota: 'transfer.quota' | 'transfer.action.quota' = 'transfer.action.quota',
): Plan {
  assert(new Set(steps.map(({ key }) => key)).size === steps.length, 'no key is written by two steps');
  let bytes = 0;
  for (const step of steps) {
    const { key, value, source, range } = step;
    const written = range !== undefined ? [] : source?.isRemoved ? [key, source.key] : [key];
    const forbidden = written.find((each) => limits.mayWrite?.(each) === false);
    if (forbidden !== undefined) throw new TransferError('transfer.action.forbidden', { key: nameOf(forbidden) });
    if ((isOversized(step, limits) && !step.isTried) || opsOf(step) > limits.maxTxnOps)
      throw new TransferError('transfer.action.tooLarge', { key: nameOf(key) });
    if (value !== undefined) bytes += key.length + value.length + WRITE_OVERHEAD_BYTES;
  }
  const free = Math.max(limits.freeBytes ?? bytes, 0);
  if (bytes > free) throw new TransferError(overQuota, { bytes, free });
  checkPrefixQuotas(steps, limits.prefixQuotas ?? []);
  const budget = new RateBudget(limits.prefixQuotas, MAX_ATOMIC_SECONDS);
  const isAtomic =
    steps.every(({ key, value }) => budget.add(key, value)) && batchesOf(steps, withoutRates(limits)).length <= 1;
  const ordered = isAtomic ? steps : orderForRoom(steps, limits.prefixQuotas ?? []);
  assert(ordered.length === steps.length, 'making room only changes the order of the steps');
  const batchLimits = isAtomic ? withoutRates(limits) : limits;
  return {
    steps: ordered,
    count: countOf(steps),
    transactions: batchesOf(ordered, batchLimits).length,
    limits: batchLimits,
    equal: [],
    folders: [],
  };
}

/** For requests that store nothing, or must not be split. */
export function withoutRates(limits: Limits): Limits {
  const { prefixQuotas = [] } = limits;
  return { ...limits, prefixQuotas: prefixQuotas.map((quota) => ({ ...quota, maxWrites: 0, maxWriteBytes: 0 })) };
}

/** Of the keys in steps. */
export function countOf(steps: readonly Step[]): number {
  return steps.reduce((sum, { range }) => sum + (range?.count ?? 1), 0);
}

/** The key of a step, and its source. */
export function keysOf({ key, source }: Step): readonly Key[] {
  return source === undefined ? [key] : [key, source.key];
}

/** Groups steps so that the cluster accepts each group as one transaction, and no group uses up a write rate. */
export function batchesOf<Item extends Sized>(steps: readonly Item[], limits: Limits): Item[][] {
  const maxBytes = Math.min(limits.maxRequestBytes - REQUEST_OVERHEAD_BYTES, MAX_BATCH_BYTES);
  const budget = new RateBudget(limits.prefixQuotas);
  const batches: Item[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  let ops = 0;
  for (const step of steps) {
    bytes += sizeOf(step);
    ops += opsOf(step);
    if (bytes > maxBytes || ops > limits.maxTxnOps || !budget.add(step.key, step.value)) {
      budget.restart(step.key, step.value);
      batches.push([]);
      [bytes, ops] = [sizeOf(step), opsOf(step)];
    }
    batches.at(-1)!.push(step);
  }
  return batches;
}

/** In a request. The conditions name the keys, too. */
export function sizeOf({ key, value = '', lease, range, source }: Sized): number {
  const own = 2 * (key.length + (range?.end.length ?? 0)) + value.length + WRITE_OVERHEAD_BYTES;
  return own + (lease ? LEASE_OVERHEAD_BYTES : 0) + (source ? 2 * source.key.length + WRITE_OVERHEAD_BYTES : 0);
}

/** Whether the server may refuse a step because of its size. */
export function isOversized(step: Sized, { maxRequestBytes }: Limits): boolean {
  return sizeOf(step) + REQUEST_OVERHEAD_BYTES > maxRequestBytes;
}

function opsOf(step: Sized): number {
  return isSourceCompared(step) ? 2 : 1;
}

/** A copy has the value that was planned whatever becomes of its source, but its lease may end with the source. */
function isSourceCompared({ source, lease }: Sized): boolean {
  return source !== undefined && (source.isRemoved || Boolean(lease));
}

/** The lease in the put of a step. `undefined` keeps the present one, which needs no permission for its other keys. */
export function leaseToPut({ expected, lease, leaseBefore }: Step): string | undefined {
  if (expected === 0) return lease ?? '';
  return expected !== 'any' && lease === leaseBefore ? undefined : lease;
}

/** Whether a key has the value and the lease that a step gives it, or is absent if the step deletes it. */
export function isAsWanted({ value, lease }: Sized, kv: StoredKey | undefined): boolean {
  return kv?.value === value && (lease === undefined || kv?.lease === lease);
}

/** Takes all steps, or none if one of their keys is not as expected. */
export function transactionOf(steps: readonly Step[]): Transaction {
  const conditions: Condition[] = [];
  const operations: Operation[] = [];
  for (const step of steps) {
    const { key, value, expected, range, source } = step;
    assert(range === undefined || value === undefined, 'a step for a range deletes it');
    assert(!source?.isRemoved || value !== undefined, 'a source is removed only when its value is written');
    if (range !== undefined) conditions.push({ key, end: range.end, result: 'LESS', revision: range.revision + 1 });
    else if (expected === 'any') conditions.push({ key, result: 'GREATER', revision: 0 });
    else conditions.push({ key, result: 'EQUAL', revision: expected });
    if (value === undefined) operations.push({ type: 'delete', key, ...(range && { end: range.end }) });
    else operations.push({ type: 'put', key, value, lease: leaseToPut(step) });
    if (isSourceCompared(step)) conditions.push({ key: source!.key, result: 'EQUAL', revision: source!.expected });
    if (source?.isRemoved) operations.push({ type: 'delete', key: source.key });
  }
  return { conditions, operations };
}
