/* Plans to take writes back: those of an action, or those of one revision. */
import type { Key } from '../bytes.js';
import { CompactedError, changesIn, type Replay } from '../history/changes.js';
import { TransferError } from '../messages.js';
import type { KeyRange, Store, StoredKey } from '../store.js';
import { type ComparedPlan, planReturn, type RestoreOptions, type RestorePlan } from './compare.js';
import { readLimits } from './plan.js';
import { isServerError } from './refusals.js';
import type { DoneStep } from './review.js';
import { bytesOf, checkHeld, readSelection, type Selected } from './selection.js';

/** What a revision has done with a key, or with all keys of a folder that it has deleted. */
export interface Write {
  readonly target: Selected;
  /** 0 if it is not known. */
  readonly revision: number;
  readonly kind: 'created' | 'changed' | 'deleted';
}

export interface Undo {
  readonly writes: readonly Write[];
  /** Whether the keys in {@link RestorePlan.leased} get their lease back. Otherwise they are left out. */
  readonly recreatesLeased: boolean;
  /** Whether a key whose lease has ended is restored without a lease. Otherwise it is left out. */
  readonly dropsEndedLeases: boolean;
}

export interface UndoPlan extends ComparedPlan, Pick<RestorePlan, 'leased' | 'expired'> {
  /** The keys that have changed again since, and are left as they are. */
  readonly changedSince: readonly Key[];
}

/** The writes of an import, a delete or a restore. A step that another client has made needless is none of them. */
export function writesOf(doneSteps: readonly DoneStep[]): readonly Write[] {
  return doneSteps
    .filter(({ step, isFound }) => !isFound || step.isUncertain)
    .map(({ step: { key, value, expected, range }, revision }) => ({
      target: range === undefined ? { key } : { folder: key === '\0' && range.end === '\0' ? '' : key },
      revision,
      kind: value === undefined ? 'deleted' : expected === 0 ? 'created' : 'changed',
    }));
}

/** The writes of one revision within a range. @throws TransferError, or the errors of `replay` */
export async function readWrites(replay: Replay, range: KeyRange, revision: number): Promise<readonly Write[]> {
  const writes: Write[] = [];
  try {
    for await (const { key, kind } of changesIn(replay, range, { first: revision, last: revision }))
      checkHeld(writes.push({ target: { key }, revision, kind }), 0);
  } catch (error) {
    throw explained(error);
  }
  return writes;
}

/**
 * Plans to give keys the values and leases that they had before the writes. It leaves out each key that is no longer as its write
 * has left it.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planUndo(store: Store, undo: Undo, options: RestoreOptions = {}): Promise<UndoPlan> {
  if (undo.writes.some(({ revision }) => revision === 0)) throw new TransferError('transfer.undo.unknown');
  const limits = await readLimits(store);
  const reading = { ...options, maxTxnOps: limits.maxTxnOps };
  try {
    const written = await readWritten(store, undo.writes, reading);
    const selection = [...written.keys()].map((key) => ({ key }));
    const present = new Map((await readSelection(store, selection, reading)).map((kv) => [kv.key, kv]));
    const earlier: StoredKey[] = [];
    const changedSince: Key[] = [];
    for (const [key, { before, left }] of written) {
      if ((present.get(key)?.modRevision ?? 0) !== left) {
        changedSince.push(key);
        present.delete(key);
      } else if (before !== undefined) earlier.push(before);
    }
    const plan = await planReturn(store, limits, { ...undo, earlier, present, deletesLater: true }, options);
    return { ...plan, changedSince: changedSince.sort() };
  } catch (error) {
    throw explained(error);
  }
}

interface Written {
  readonly before: StoredKey | undefined;
  /** The modification revision that the write has left; 0 after a delete. */
  readonly left: number;
}

/** Of several writes of a key, the last one counts. */
async function readWritten(
  store: Store,
  writes: readonly Write[],
  { onProgress, ...reading }: Parameters<typeof readSelection>[2],
): Promise<ReadonlyMap<Key, Written>> {
  const byRevision = new Map<number, Write[]>();
  for (const write of writes.toSorted((a, b) => a.revision - b.revision)) {
    if (!byRevision.has(write.revision)) byRevision.set(write.revision, []);
    byRevision.get(write.revision)!.push(write);
  }
  const written = new Map<Key, Written>();
  let bytes = 0;
  for (const [revision, group] of byRevision) {
    for (const { target, kind } of group)
      if ('key' in target) written.set(target.key, { before: undefined, left: kind === 'deleted' ? 0 : revision });
    // A new key has no earlier value, so a compaction does not prevent its deletion.
    const existed = group.flatMap(({ target, kind }) => (kind === 'created' ? [] : target));
    const kvs = await readSelection(store, existed, { ...reading, revision: revision - 1 });
    const changed = new Set(
      group.flatMap(({ target, kind }) => (kind === 'changed' && 'key' in target ? target.key : [])),
    );
    for (const before of kvs) written.set(before.key, { before, left: changed.has(before.key) ? revision : 0 });
    bytes += bytesOf(kvs);
    checkHeld(written.size, bytes);
    onProgress?.('comparing', written.size, 0);
  }
  return written;
}

function explained(error: unknown): unknown {
  if (error instanceof TransferError)
    return error.code === 'transfer.action.tooMany' ? new TransferError('transfer.undo.tooMany', error.values) : error;
  const isCompacted = error instanceof CompactedError || isServerError(error, 'Compacted');
  return isCompacted ? new TransferError('transfer.undo.compacted') : error;
}
