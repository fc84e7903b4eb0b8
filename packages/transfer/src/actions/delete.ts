import type { Key } from '../bytes.js';
import type { Store } from '../store.js';
import { type ActionOptions, type Plan, planOf, readLimits, type Step } from './plan.js';
import { foldersOf, rangeOf, readKeys, type Selected, seenRevisionsOf } from './selection.js';

/** Of the keys in folders, so many are named. */
const MAX_NAMES = 1000;

export interface DeletePlan extends Plan {
  /** In order: all single keys, and the first keys of the folders. */
  readonly names: readonly Key[];
}

/**
 * Plans to delete keys as they were seen, or else as they are now. A folder is one step, however many keys it has.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planDelete(
  store: Store,
  selection: readonly Selected[],
  options: ActionOptions = {},
): Promise<DeletePlan> {
  const limits = await readLimits(store);
  const folders = foldersOf(selection);
  const steps: Step[] = [];
  const names: Key[] = [];
  for (const folder of folders) {
    options.signal?.throwIfAborted();
    const [key, { end }] = [folder || '\0', rangeOf({ folder })];
    const limit = Math.max(MAX_NAMES - names.length, 1);
    const { kvs, count, revision } = await store.range(key, end, { limit, keysOnly: true });
    if (count > 0) steps.push({ key, value: undefined, expected: 'any', range: { end, count, revision } });
    names.push(...kvs.map((kv) => kv.key));
  }
  const seen = seenRevisionsOf(selection);
  const found = await readKeys(store, [...seen.keys()], { ...options, maxTxnOps: limits.maxTxnOps, keysOnly: true });
  for (const { key, modRevision } of found.values()) {
    steps.push({ key, value: undefined, expected: seen.get(key) ?? modRevision });
    names.push(key);
  }
  const stepFor = (key: Key): Step => ({ key, value: undefined, expected: 'any' });
  return { ...planOf(steps, limits), names: names.sort(), folders, stepFor };
}
