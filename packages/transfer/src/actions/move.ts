import type { Key } from '../bytes.js';
import { nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import type { Store } from '../store.js';
import { findPresent, groupsOf } from './listing.js';
import { type ActionOptions, type Plan, planOf, readLimits, type Step, withoutRates } from './plan.js';
import { foldersOf, readKeys, readSelection, type Selected, seenRevisionsOf } from './selection.js';
import { checkLeases } from './trial.js';

/** Gives keys other names: `to` replaces `from`, with which they all begin. */
export interface Move {
  /** A duplicate leaves the sources as they are. */
  readonly kind: 'move' | 'duplicate';
  readonly sources: readonly Selected[];
  readonly from: Key;
  readonly to: Key;
}

/**
 * Plans a move or a duplicate. No key is overwritten, and values and leases stay. A key is put and deleted in one step,
 * so it is never lost and never there twice. After an interruption the same move plans what is left.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planMove(store: Store, move: Move, options: ActionOptions = {}): Promise<Plan> {
  const { kind, sources, from, to } = move;
  if (to === from) throw new TransferError('transfer.action.same');
  const limits = await readLimits(store);
  const reading = { ...options, maxTxnOps: limits.maxTxnOps };
  const stepOf = (key: Key, value = '', lease = '', expected = 0): Step => ({
    key: to + key.slice(from.length),
    value,
    lease,
    expected: 0,
    source: { key, expected, isRemoved: kind === 'move' },
  });
  const seen = seenRevisionsOf(sources);
  const all = (await readSelection(store, sources, reading)).map((kv) =>
    stepOf(kv.key, kv.value, kv.lease, seen.get(kv.key) ?? kv.modRevision),
  );
  if (all.length === 0) throw new TransferError('transfer.action.none');
  if (all.some(({ key }) => key === '')) throw new TransferError('transfer.action.noName');
  // Before the new names are read, which the user may lack the permission for.
  planOf(all, { ...limits, freeBytes: undefined, prefixQuotas: [] });

  const steps: Step[] = [];
  const equal: Step[] = [];
  for (const group of groupsOf(all)) {
    const mayExist = await findPresent(
      store,
      group.map(({ key }) => key),
      reading,
    );
    for (let at = 0; at < group.length; at += limits.maxTxnOps) {
      const part = group.slice(at, at + limits.maxTxnOps);
      const existing = await readKeys(store, part.map(({ key }) => key).filter(mayExist), reading);
      for (const step of part) {
        const kv = existing.get(step.key);
        if (kv === undefined) steps.push(step);
        // An equal copy is what a duplicate has written before it was interrupted.
        else if (kind === 'move' || kv.value !== step.value || kv.lease !== step.lease)
          throw new TransferError('transfer.action.exists', { key: nameOf(step.key) });
        else equal.push(step);
      }
      options.onProgress?.('comparing', steps.length + equal.length, all.length);
    }
  }
  if (steps.length === 0) throw new TransferError('transfer.action.exists', { key: nameOf(all[0]!.key) });
  const folders = foldersOf(sources);
  // After an interruption nobody could tell the sources from what was written.
  const mustBeAtomic = steps.some(({ key }) => folders.some((folder) => key.startsWith(folder)));
  const plan = planOf(steps, mustBeAtomic ? withoutRates(limits) : limits);
  if (plan.transactions > 1 && mustBeAtomic) throw new TransferError('transfer.action.intoItself');
  await checkLeases(store, steps, limits, options);
  const copied = new Set(equal.map(({ source }) => source!.key));
  return { ...plan, isUnordered: true, equal, folders, stepFor: (key) => (copied.has(key) ? undefined : stepOf(key)) };
}
