/* Compares wanted keys with the cluster, and plans an import. */
import { type Entry, nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import type { Store, StoredKey } from '../store.js';
import { findPresent, groupsOf } from './listing.js';
import {
  type ActionOptions,
  batchesOf,
  isAsWanted,
  type Plan,
  planOf,
  REQUEST_OVERHEAD_BYTES,
  readLimits,
  type Step,
  sizeOf,
  withoutRates,
} from './plan.js';
import { readKeys } from './selection.js';

/** An import keeps so much of the values that it replaces, for its preview. They have no limit in sum. */
const MAX_KEPT_BYTES = 128 * 2 ** 20;

/** A wanted key, compared with the cluster. */
export interface Change extends Step {
  readonly kind: 'new' | 'changed' | 'equal' | 'deleted';
  /** Of a changed or deleted key: its present value. A very large import keeps only the length of some. */
  readonly before?: { readonly value?: string; readonly length: number };
  /** Of a restored key: that of the version which it gets. */
  readonly createRevision?: number;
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
  let replacedBytes = 0;
  const reading = { maxTxnOps: limits.maxTxnOps, ...(signal && { signal }) };
  for (const group of groupsOf(entries)) {
    const mayExist = await findPresent(
      store,
      group.map(({ key }) => key),
      reading,
    );
    for (const batch of batchesOf(group, withoutRates(limits))) {
      const existing = await readKeys(store, batch.map(({ key }) => key).filter(mayExist), reading);
      for (const entry of batch) {
        const change = changeOf({ key: entry.key, value: entry.value }, existing.get(entry.key));
        if (isWritten(change)) checkSize(entry, sizeOf(change));
        const { before } = change;
        replacedBytes += before?.length ?? 0;
        changes.push(
          before && replacedBytes > MAX_KEPT_BYTES ? { ...change, before: { length: before.length } } : change,
        );
      }
      onProgress?.('comparing', changes.length, entries.length);
    }
  }
  const equal = skipsExisting ? [] : changes.filter((change) => !isStep(change));
  const plan = planOf(changes.filter(isWritten), limits, 'transfer.quota');
  return { ...plan, isUnordered: true, equal, changes, counts: countsOf(changes) };
}

export function changeOf(wanted: Omit<Step, 'expected'>, kv: StoredKey | undefined): Change {
  if (kv === undefined) return { ...wanted, kind: 'new', expected: 0 };
  if (isAsWanted(wanted, kv)) return { ...wanted, kind: 'equal', expected: kv.modRevision };
  const before = { value: kv.value, length: kv.value.length };
  return { ...wanted, kind: wanted.value === undefined ? 'deleted' : 'changed', expected: kv.modRevision, before };
}

export function isStep({ kind }: Change): boolean {
  return kind !== 'equal';
}

export function countsOf(changes: readonly Change[]): ComparedPlan['counts'] {
  const counts = { new: 0, changed: 0, equal: 0, deleted: 0 };
  for (const { kind } of changes) counts[kind]++;
  return counts;
}
