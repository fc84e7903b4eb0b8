/* Finds out from earlier revisions whether a request without a response was applied before others changed its keys. */

import type { Key } from '../bytes.js';
import { isServerError } from '../refusals.js';
import type { Store, StoredKey } from '../store.js';
import { type ActionOptions, isAsWanted, keysOf, type Step } from './plan.js';
import { readKeys } from './selection.js';

/** A transaction has one revision. Further candidates are those of other clients, or of other transactions. */
const MAX_CANDIDATES = 8;

/**
 * The revisions at which uncertain steps are proven to have been taken. A step that is missing may have been taken, too.
 *
 * @param found  the present state of the keys of the steps
 */
export async function findTaken(
  store: Store,
  steps: readonly Step[],
  found: ReadonlyMap<Key, StoredKey>,
  options: Pick<ActionOptions, 'signal'> & { readonly maxTxnOps: number },
): Promise<ReadonlyMap<Step, number>> {
  const open = new Set(steps.filter(({ isUncertain }) => isUncertain));
  // A key that still has its value tells the revision of the whole transaction, and so does one that was created.
  const candidates = new Set<number>();
  for (const { key, value } of open) {
    const kv = found.get(key);
    if (kv !== undefined && kv.value === value) candidates.add(kv.modRevision);
  }
  for (const { key, expected } of open)
    if (expected === 0 && found.has(key)) candidates.add(found.get(key)!.createRevision);
  const taken = new Map<Step, number>();
  for (const revision of [...candidates].slice(0, MAX_CANDIDATES)) {
    const then = await readKeys(store, [...open].flatMap(keysOf), { ...options, revision }).catch((error: Error) => {
      if (!isServerError(error, 'Compacted')) throw error;
    });
    for (const step of open) {
      if (!then || !isTakenAt(step, revision, then)) continue;
      taken.set(step, revision);
      open.delete(step);
    }
  }
  return taken;
}

function isTakenAt(step: Step, revision: number, then: ReadonlyMap<Key, StoredKey>): boolean {
  const { key, value, expected, source } = step;
  const kv = then.get(key);
  if (value === undefined) return kv === undefined && expected !== 'any' && expected < revision;
  if (kv?.modRevision !== revision || !isAsWanted(step, kv)) return false;
  return source === undefined || (source.expected > 0 && !(source.isRemoved && then.has(source.key)));
}
