/* The plans that give keys wanted values: those of a file, or those of an earlier revision. */
import type { Key } from '../bytes.js';
import { type Entry, nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import type { Store, StoredKey } from '../store.js';
import {
  type ActionOptions,
  batchesOf,
  isAsWanted,
  type Limits,
  type Plan,
  planOf,
  REQUEST_OVERHEAD_BYTES,
  readLimits,
  type Step,
  sizeOf,
  withoutRates,
} from './plan.js';
import { foldersOf, readKeys, readSelection, type Selected } from './selection.js';
import { checkLeases } from './trial.js';

/** Of a value that is replaced, so much is kept for the preview. The values in the cluster have no limit in sum. */
const MAX_KEPT_BYTES = 4096;
const MAX_ALL_KEPT_BYTES = 64 * 2 ** 20;

/** A wanted key, compared with the cluster. */
export interface Change extends Step {
  readonly kind: 'new' | 'changed' | 'equal' | 'deleted';
  /** Of a changed or deleted key: the beginning of its present value, and the whole length. */
  readonly before?: { readonly start: string; readonly length: number };
}

export interface ComparedPlan extends Plan {
  /** The steps, and the keys that need none. */
  readonly changes: readonly Change[];
  readonly counts: Readonly<Record<Change['kind'], number>>;
}

interface ImportOptions extends ActionOptions {
  /** Whether only new keys become steps. Each is written on the condition that it still does not exist. */
  readonly skipsExisting?: boolean;
}

/**
 * Compares the keys of a file with the cluster, and checks them against its limits. Changes nothing. After an
 * interruption the same file plans what is left: what is written is equal then.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planImport(
  store: Store,
  entries: readonly Entry[],
  { signal, onProgress, skipsExisting = false }: ImportOptions = {},
): Promise<ComparedPlan> {
  const limits = await readLimits(store);
  const checkSize = ({ key, line }: Entry, size: number): void => {
    const [bytes, max] = [size + REQUEST_OVERHEAD_BYTES, limits.maxRequestBytes];
    if (bytes > max) throw new TransferError('transfer.valueSize', { line, key: nameOf(key), bytes, max });
  };
  // Not even read: such a request would be refused without naming the key.
  for (const entry of entries) {
    checkSize(entry, entry.key.length);
    if (limits.mayRead?.(entry.key) === false)
      throw new TransferError('transfer.action.forbidden', { key: nameOf(entry.key) });
  }
  const isWritten = (change: Change): boolean => (skipsExisting ? change.kind === 'new' : isStep(change));
  const changes: Change[] = [];
  for (const batch of batchesOf(entries, withoutRates(limits))) {
    signal?.throwIfAborted();
    const existing = await readKeys(
      store,
      batch.map(({ key }) => key),
      { maxTxnOps: limits.maxTxnOps },
    );
    for (const entry of batch) {
      const change = changeOf({ key: entry.key, value: entry.value }, existing.get(entry.key), entries.length);
      if (isWritten(change)) checkSize(entry, sizeOf(change));
      changes.push(change);
    }
    onProgress?.('comparing', changes.length, entries.length);
  }
  const equal = skipsExisting ? [] : changes.filter((change) => !isStep(change));
  return { ...planOf(changes.filter(isWritten), limits, 'transfer.quota'), equal, changes, counts: countsOf(changes) };
}

export interface Restore {
  readonly selection: readonly Selected[];
  readonly revision: number;
  /** Whether keys that did not exist at the revision are deleted. */
  readonly deletesLater: boolean;
  /** Whether the keys in {@link RestorePlan.leased} get their lease back. Otherwise they are left out. Default: they do. */
  readonly recreatesLeased?: boolean;
  /** Whether a key whose lease has ended is restored without a lease. Otherwise it is left out. */
  readonly dropsEndedLeases: boolean;
}

export interface RestorePlan extends ComparedPlan {
  /** The number of keys that did not exist at the revision. */
  readonly later: number;
  /** The keys whose earlier lease still exists, and that are gone or have another lease, as a lock with a new holder. */
  readonly leased: readonly Key[];
  /** The keys whose earlier lease has ended. */
  readonly expired: readonly Key[];
}

export interface RestoreOptions extends ActionOptions {
  /** Called before the plan is checked. If it is refused, another choice about these keys may still fit. */
  readonly onCompared?: (found: Pick<RestorePlan, 'later' | 'leased' | 'expired'>) => void;
}

/**
 * Plans to give keys the values and the leases of an earlier revision. The plan holds the values, so a later compaction
 * does not affect it.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planRestore(store: Store, restore: Restore, options: RestoreOptions = {}): Promise<RestorePlan> {
  const { selection, revision, deletesLater } = restore;
  const limits = await readLimits(store);
  const reading = { ...options, maxTxnOps: limits.maxTxnOps };
  const earlier = await readSelection(store, selection, { ...reading, revision });
  const present = new Map((await readSelection(store, selection, reading)).map((kv) => [kv.key, kv]));
  const plan = await planReturn(store, limits, { ...restore, earlier, present }, options);
  const existed = new Set(earlier.map(({ key }) => key));
  const equal: Step[] = plan.changes.filter((change) => !isStep(change));
  for (const entry of deletesLater ? selection : []) {
    if ('key' in entry && !existed.has(entry.key) && !present.has(entry.key))
      equal.push({ key: entry.key, value: undefined, expected: 0 });
  }
  return {
    ...plan,
    equal,
    folders: deletesLater ? foldersOf(selection) : [],
    stepFor: (key) => (existed.has(key) ? undefined : { key, value: undefined, expected: 'any' }),
  };
}

interface Return extends Omit<Restore, 'selection' | 'revision'> {
  readonly earlier: readonly StoredKey[];
  readonly present: ReadonlyMap<Key, StoredKey>;
}

/** Plans the steps from the present keys back to the earlier ones. */
export async function planReturn(
  store: Store,
  limits: Limits,
  { earlier, present, deletesLater, recreatesLeased = true, dropsEndedLeases }: Return,
  options: RestoreOptions,
): Promise<RestorePlan> {
  const total = earlier.length + present.size;
  const later = new Map(present);
  const isAlive = new Map<string, boolean>();
  const changes: Change[] = [];
  const leased: Key[] = [];
  const expired: Key[] = [];
  const add = (key: Key, value: string | undefined, lease?: string): void => {
    const kv = present.get(key);
    changes.push({
      ...changeOf({ key, value, ...(lease !== undefined && { lease }) }, kv, total),
      leaseBefore: kv?.lease ?? '',
    });
  };
  for (const { key, value, lease } of earlier) {
    const kv = present.get(key);
    later.delete(key);
    if (lease === '' || lease === kv?.lease) {
      add(key, value, lease);
      continue;
    }
    options.signal?.throwIfAborted();
    if (!isAlive.has(lease)) isAlive.set(lease, await store.hasLease(lease));
    if (!isAlive.get(lease)) {
      expired.push(key);
      if (dropsEndedLeases) add(key, value, '');
    } else if (kv?.lease === '') add(key, value, lease);
    else {
      leased.push(key);
      if (recreatesLeased) add(key, value, lease);
    }
  }
  for (const key of deletesLater ? later.keys() : []) add(key, undefined);
  const found = { later: later.size, leased, expired };
  options.onCompared?.(found);
  const plan = planOf(changes.filter(isStep), limits);
  await checkLeases(store, plan.steps, limits, options);
  return { ...plan, ...found, changes, counts: countsOf(changes) };
}

/** @param total  the number of all changes, which share the memory for previews */
function changeOf(wanted: Pick<Step, 'key' | 'value' | 'lease'>, kv: StoredKey | undefined, total: number): Change {
  if (kv === undefined) return { ...wanted, kind: 'new', expected: 0 };
  if (isAsWanted(wanted, kv)) return { ...wanted, kind: 'equal', expected: kv.modRevision };
  const before = startOf(kv.value, Math.min(MAX_KEPT_BYTES, Math.floor(MAX_ALL_KEPT_BYTES / total)));
  return { ...wanted, kind: wanted.value === undefined ? 'deleted' : 'changed', expected: kv.modRevision, before };
}

function isStep({ kind }: Change): boolean {
  return kind !== 'equal';
}

function countsOf(changes: readonly Change[]): ComparedPlan['counts'] {
  const counts = { new: 0, changed: 0, equal: 0, deleted: 0 };
  for (const { kind } of changes) counts[kind]++;
  return counts;
}

function startOf(value: string, maxBytes: number): NonNullable<Change['before']> {
  if (value.length <= maxBytes) return { start: value, length: value.length };
  // A slice would keep all of the value in memory. A character that is cut would make text look like other bytes.
  return {
    start: atob(btoa(value.slice(0, maxBytes))).replace(/[\xc0-\xff][\x80-\xbf]{0,3}$/, ''),
    length: value.length,
  };
}
