/*
 * Puts keys back into a running cluster. The plan compares the backup with one revision of the cluster, which the user has
 * seen in a dry run. A key is written only if nobody has touched it since that revision, so the same command can be run again
 * after an interruption: it makes the same plan, and finds a part of it done.
 */
import { type DeepPartial, type kv, rpc } from '@kontiki/proto';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { checkPrefixQuotas, orderForRoom, type PrefixQuota, RateBudget } from '@kontiki/transfer';
import { failedWith } from '../session/error-kinds.js';
import { pagesOf } from '../session/pages.js';
import type { CallOptions, Session } from '../session/session.js';
import { type KeySelector, outermost } from './read/key-selection.js';
import type { KeyState } from './read/prefix-state.js';

const { range: RANGE, txn: TXN } = rpc.KVDefinition.methods;
const { leaseGrant: GRANT, leaseTimeToLive: TIME_TO_LIVE } = rpc.LeaseDefinition.methods;
/** Of one transaction: half of what a server takes by default. */
const MAX_OPERATIONS = 64;
const MAX_BYTES = 768 << 10;

/** What becomes of a key whose lease has ended: it is left out, its lease is granted again, or it gets none. */
export type EndedLeases = 'skip' | 'grant' | 'detach';

export interface Difference {
  /** Latin1. */
  readonly key: string;
  readonly action: 'create' | 'change' | 'delete' | 'skip';
  /** Of the key in the cluster; 0 if there is none. */
  readonly modRevision: number;
  /** Of the value in the cluster; absent if there is none. */
  readonly before?: { readonly length: number };
  /** Undefined for a key to delete. */
  readonly wanted: KeyState | undefined;
  /** The lease that it had in the backup, if that has ended. */
  readonly endedLease?: bigint;
}

export interface UndoPlan {
  readonly clusterId: bigint;
  /** Of the cluster. */
  readonly revision: number;
  /** By key. */
  readonly differences: readonly Difference[];
  readonly unchanged: number;
}

export interface UndoOptions {
  readonly session: Pick<Session, 'call'>;
  readonly limits: CallOptions;
  readonly selectors: readonly KeySelector[];
  readonly endedLeases: EndedLeases;
}

/** @param revision  of the cluster; 0 for the latest. @throws CallError */
export async function planUndo(
  options: UndoOptions,
  wanted: ReadonlyMap<string, KeyState>,
  revision: number,
): Promise<UndoPlan> {
  const { session, limits, selectors, endedLeases } = options;
  const ended = new Set<bigint>();
  for (const ID of new Set([...wanted.values()].map(({ lease }) => lease))) {
    if (ID !== 0n && (await session.call(TIME_TO_LIVE, { ID }, limits)).TTL < 0) ended.add(ID);
  }
  const differences: Difference[] = [];
  let unchanged = 0;
  const compare = (key: string, modRevision: number, found?: Contents): void => {
    const state = wanted.get(key);
    const present = { key, modRevision, ...(found && { before: { length: found.value.length } }) };
    if (state === undefined) return void differences.push({ ...present, action: 'delete', wanted: undefined });
    const hasEnded = ended.has(state.lease);
    const target = hasEnded && endedLeases === 'detach' ? { ...state, lease: 0n } : state;
    if (isSame(found, target)) return void unchanged++;
    const action = hasEnded && endedLeases === 'skip' ? 'skip' : found === undefined ? 'create' : 'change';
    differences.push({ ...present, action, wanted: target, ...(hasEnded ? { endedLease: state.lease } : {}) });
  };
  const absent = new Set(wanted.keys());
  let readAt = revision;
  for (const selector of outermost(selectors)) {
    for await (const page of read(options, selector, readAt)) {
      readAt = page.revision;
      for (const { key, value, lease, modRevision } of page.kvs) {
        absent.delete(toLatin1(key));
        compare(toLatin1(key), modRevision, { value: toLatin1(value), lease });
      }
    }
  }
  for (const key of absent) compare(key, 0);
  const { header } = await session.call(RANGE, { key: selectors[0]!.key, countOnly: true }, limits);
  return {
    clusterId: header!.clusterId,
    revision: readAt,
    differences: differences.sort((a, b) => (a.key < b.key ? -1 : 1)),
    unchanged,
  };
}

async function* read(
  { session, limits }: UndoOptions,
  { key, isPrefix }: KeySelector,
  revision: number,
): AsyncGenerator<{ readonly revision: number; readonly kvs: readonly kv.KeyValue[] }, void, undefined> {
  if (isPrefix) return yield* pagesOf(session, key, { revision }, limits);
  const { header, kvs } = await session.call(RANGE, { key, revision }, limits);
  yield { revision: revision || header!.revision, kvs };
}

/**
 * The differences to write, in order. Puts follow the order of creation, because Kubernetes deletes an object that appears
 * before its owner. Deletes come last unless a quota needs their room, so that a refused put has cost no current key.
 *
 * @throws TransferError if the result would exceed a quota
 */
export function orderWrites(differences: readonly Difference[], quotas: readonly PrefixQuota[]): readonly Difference[] {
  const rankOf = ({ wanted }: Difference): number => wanted?.createRevision ?? Number.MAX_SAFE_INTEGER;
  const writes = differences
    .filter(({ action }) => action !== 'skip')
    .map((difference) => ({ ...difference, value: difference.wanted?.value }))
    .sort((a, b) => rankOf(a) - rankOf(b));
  checkPrefixQuotas(writes, quotas);
  const [, secondBatch] = batchesOf(writes, new RateBudget(quotas));
  return secondBatch === undefined ? writes : orderForRoom(writes, quotas);
}

export interface ApplyOptions extends UndoOptions {
  /** The result must fit them, and their rates limit the size of a transaction. */
  readonly quotas?: readonly PrefixQuota[];
  /** Must return the selected keys that were written or deleted after one revision, at least up to another, in latin1. */
  touchedKeys(selectors: readonly KeySelector[], after: number, upTo: number): Promise<ReadonlySet<string>>;
  /** The TTL with which a lease that has ended is granted again. */
  ttlOf(id: bigint): number;
  onProgress?(done: number, total: number): void;
}

/**
 * @returns the keys that somebody else has changed since the revision of the plan, and that are left alone, also those that the plan
 * has found equal
 * @throws CallError; TransferError before the first write
 */
export async function applyUndo(
  options: ApplyOptions,
  wanted: ReadonlyMap<string, KeyState>,
  plan: UndoPlan,
): Promise<readonly string[]> {
  const { session, limits, selectors, endedLeases, ttlOf, onProgress } = options;
  const current = await planUndo(options, wanted, 0);
  // A key that is absent at both revisions may have been put back, and deleted again on purpose.
  const touched = await options.touchedKeys(outermost(selectors), plan.revision, current.revision);
  const shown = new Map(plan.differences.map((difference) => [difference.key, difference]));
  const isAsShown = ({ key, action, modRevision }: Difference): boolean =>
    !touched.has(key) && shown.get(key)?.modRevision === modRevision && shown.get(key)?.action === action;
  const left = current.differences.filter(({ action }) => action !== 'skip');
  const conflicts = left.filter((difference) => !isAsShown(difference)).map(({ key }) => key);
  const todo = orderWrites(left.filter(isAsShown), options.quotas ?? []);
  const granted = new Set<bigint>();
  const write = async (batch: readonly Difference[]): Promise<boolean> =>
    (await session.call(TXN, { compare: batch.map(guardOf), success: batch.map(operationOf) }, limits)).succeeded;
  const done = new Set<string>();
  const writeBatch = async (batch: readonly Difference[]): Promise<void> => {
    // As late as possible: its time runs from now.
    for (const { endedLease: ID } of endedLeases === 'grant' ? batch : []) {
      if (ID === undefined || granted.has(ID)) continue;
      await session.call(GRANT, { ID, TTL: ttlOf(ID) }, limits);
      granted.add(ID);
    }
    const isWritten = await write(batch).catch((error: Error) => {
      if (batch.length > 1 && failedWith(error, 'TooManyOps', 'RequestTooLarge')) return false;
      throw error;
    });
    for (const difference of isWritten ? [] : batch) {
      if (await write([difference])) continue;
      const [found] = (await session.call(RANGE, { key: fromLatin1(difference.key) }, limits)).kvs;
      const state = found && { value: toLatin1(found.value), lease: found.lease };
      if (!isSame(state, difference.wanted)) conflicts.push(difference.key);
    }
    for (const { key } of batch) done.add(key);
    onProgress?.(done.size, todo.length);
  };
  const isLeft = ({ key }: Difference): boolean => !done.has(key);
  const freeing = batchesOf(todo.filter(freesRoom), new RateBudget(options.quotas));
  for (const batch of batchesOf(todo, new RateBudget(options.quotas))) {
    while (batch.some(isLeft)) {
      await writeBatch(batch.filter(isLeft)).catch(async (error: Error) => {
        // A quota that the user may not list is not in the order. It gets only as much room as it turns out to need.
        const room = failedWith(error, 'prefix-full') ? freeing.next().value : undefined;
        if (room === undefined) throw error;
        if (room.some(isLeft)) await writeBatch(room.filter(isLeft));
      });
    }
  }
  return [...new Set(conflicts)];
}

function freesRoom({ wanted, before }: Difference): boolean {
  return wanted === undefined || wanted.value.length < (before?.length ?? 0);
}

type Contents = Pick<KeyState, 'value' | 'lease'>;

function isSame(a: Contents | undefined, b: Contents | undefined): boolean {
  return a?.value === b?.value && a?.lease === b?.lease;
}

function* batchesOf(
  differences: readonly Difference[],
  budget: RateBudget,
): Generator<readonly Difference[], void, undefined> {
  let batch: Difference[] = [];
  let bytes = 0;
  for (const difference of differences) {
    const size = 2 * difference.key.length + (difference.wanted?.value.length ?? 0);
    const fits = budget.add(difference.key, difference.wanted?.value) && bytes + size <= MAX_BYTES;
    if (batch.length === MAX_OPERATIONS || (batch.length > 0 && !fits)) {
      yield batch;
      budget.restart(difference.key, difference.wanted?.value);
      [batch, bytes] = [[], 0];
    }
    batch.push(difference);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}

function guardOf({ key, modRevision }: Difference): DeepPartial<rpc.Compare> {
  const targetUnion = { $case: 'modRevision', value: modRevision } as const;
  return { key: fromLatin1(key), target: rpc.Compare_CompareTarget.MOD, targetUnion };
}

function operationOf({ key: name, wanted }: Difference): DeepPartial<rpc.RequestOp> {
  const key = fromLatin1(name);
  if (wanted === undefined) return { request: { $case: 'requestDeleteRange', value: { key } } };
  return { request: { $case: 'requestPut', value: { key, value: fromLatin1(wanted.value), lease: wanted.lease } } };
}
