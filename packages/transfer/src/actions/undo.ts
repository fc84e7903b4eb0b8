/* Plans to take writes back: those of an action, or those of one revision. */
import type { Key } from '../bytes.js';
import { ALL_KEYS, CompactedError, currentRevision, findDeleted, replay } from '../history/replay.js';
import { TransferError } from '../messages.js';
import { isServerError } from '../refusals.js';
import type { KeyRange, Store, StoredKey } from '../store.js';
import { countsOf } from './compare.js';
import { findPresent, groupsOf, readEarlier } from './listing.js';
import { type MovesBack, moveBack, newNamesOf, pairMoved, type Written } from './moved-values.js';
import { type ActionOptions, readLimits } from './plan.js';
import { compareStates, type LeaseChoices, planChanges, type RestoreOptions, type RestorePlan } from './restore.js';
import type { DoneStep } from './review.js';
import { bytesOf, checkHeld, rangeOf, readSelection, type Selected } from './selection.js';

/** What a revision has done with a key, or with all keys of a folder that it has deleted. */
export interface Write {
  readonly target: Selected;
  /** 0 if it is not known. */
  readonly revision: number;
  readonly kind: 'created' | 'changed' | 'deleted';
  /** Of a key that a move has created: its earlier name. */
  readonly movedFrom?: Key;
  /** The revision may have other writes, which are not undone. */
  readonly isPartial?: boolean;
  /** That is so also for keys that the user may write. No key is deleted then. */
  readonly isFolderOnly?: boolean;
}

export interface Undo extends LeaseChoices {
  readonly writes: readonly Write[];
}

export interface UndoPlan extends RestorePlan, Pick<MovesBack, 'kept' | 'copied'> {}

/** The writes of an action. A step that another client has made needless is none of them. */
export function writesOf(doneSteps: readonly DoneStep[]): readonly Write[] {
  return doneSteps
    .filter(({ step, isFound }) => !isFound || step.isUncertain)
    .flatMap(({ step: { key, value, expected, range, source }, revision }): Write | Write[] => {
      const target = range === undefined ? { key } : { folder: key === '\0' && range.end === '\0' ? '' : key };
      const kind = value === undefined ? 'deleted' : expected === 0 ? 'created' : 'changed';
      if (!source?.isRemoved) return { target, revision, kind };
      return [
        { target: { key: source.key }, revision, kind: 'deleted' },
        { target, revision, kind, movedFrom: source.key },
      ];
    });
}

export interface WritesOptions extends Pick<ActionOptions, 'signal'> {
  /**
   * Only the writes in this folder are read if the revision has too many, or if the user may not read all keys and the
   * store does not tell which.
   */
  readonly folder?: Key;
  /** Whether that is so in any case. */
  readonly isFolderOnly?: boolean;
}

/**
 * The writes of one revision. For a user who may not read all keys: those in the folder, and all others that the user is
 * known to be able to undo.
 *
 * @throws TransferError, or the errors of the store
 */
export async function readWrites(
  store: Store,
  revision: number,
  { folder = '', isFolderOnly = false, ...options }: WritesOptions = {},
): Promise<readonly Write[]> {
  const read = async (range: KeyRange, view: Pick<Write, 'isPartial' | 'isFolderOnly'>): Promise<readonly Write[]> => {
    const { revision: current } = await store.range(range.from, range.end, { limit: 1, keysOnly: true });
    if (revision > current) throw new TransferError('transfer.undo.future', { revision, current });
    const writes: Write[] = [];
    // From the revision before, because etcd may have dropped the deletes of the revision at which it has compacted.
    for await (const change of replay(store, range, { first: Math.max(revision - 1, 1), last: revision }, options)) {
      const { key, kind } = change;
      if (change.revision === revision) checkHeld(writes.push({ target: { key }, revision, kind, ...view }), 0);
    }
    return writes;
  };
  const readFolder = (): Promise<readonly Write[]> =>
    read(rangeOf({ folder }), { isPartial: true, isFolderOnly: true });
  const readPermitted = async (denial: unknown): Promise<readonly Write[]> => {
    if (!isServerError(denial, 'PermissionDenied')) throw denial;
    const { readable = [], mayWrite } = await store.limits();
    if (readable.length === 0) throw denial;
    const writes = new Map<Key, Write>();
    for (const range of readable) {
      for (const write of await read(range, { isPartial: true })) {
        const key = rangeOf(write.target).from;
        if ((folder !== '' && key.startsWith(folder)) || mayWrite?.(key) !== false) writes.set(key, write);
      }
      checkHeld(writes.size, 0);
    }
    return [...writes.values()];
  };
  try {
    if (folder !== '' && isFolderOnly) return await readFolder();
    return await read(ALL_KEYS, {})
      .catch(readPermitted)
      .catch((error: unknown) => {
        if (folder === '' || !(isServerError(error, 'PermissionDenied') || isTooMany(error))) throw error;
        return readFolder();
      });
  } catch (error) {
    throw explained(error);
  }
}

/**
 * Plans to give keys the values and leases that they had before the writes. It leaves out each key that anybody has
 * touched since, and a moved key if that is so for one of its names. After an interruption the same undo plans what is left.
 *
 * @throws TransferError, the errors of the store, or the reason of the signal
 */
export async function planUndo(store: Store, undo: Undo, options: RestoreOptions = {}): Promise<UndoPlan> {
  if (undo.writes.some(({ revision }) => revision === 0)) throw new TransferError('transfer.undo.unknown');
  const limits = await readLimits(store);
  const reading = { ...options, maxTxnOps: limits.maxTxnOps };
  try {
    const written = await readWritten(store, undo.writes, reading);
    const keys = [...written.keys()].sort();
    const untouchedAt = keys[0] === undefined ? undefined : await currentRevision(store, keys[0]);
    const selection: Selected[] = [];
    for (const group of groupsOf(keys))
      for (const key of group.filter(await findPresent(store, group, reading))) selection.push({ key });
    const present = new Map((await readSelection(store, selection, reading)).map((kv) => [kv.key, kv]));
    const deletedAt = new Map<Key, number>();
    for (const [key, { kind, revision }] of written) if (kind === 'deleted') deletedAt.set(key, revision);
    const touched = await findDeleted(store, deletedAt, options);
    const earlier: StoredKey[] = [];
    const [changedSince, reappeared]: [Key[], Key[]] = [[], []];
    const newNames = newNamesOf(written);
    const movedTo = new Map<Key, StoredKey>();
    const replaceable = new Map(present);
    for (const [key, { kind, revision, before }] of written) {
      const kv = present.get(key);
      if (kind === 'deleted' ? !kv && !touched.has(key) : kv?.modRevision === revision) {
        const moved = newNames.has(key) ? present.get(newNames.get(key)!) : undefined;
        if (moved?.modRevision === revision) movedTo.set(key, moved);
        if (newNames.has(key) && !movedTo.has(key)) changedSince.push(key);
        else if (before !== undefined) earlier.push(before);
      } else if (!touched.has(key) && kv?.value === before?.value && (!kv?.lease || kv.lease === before?.lease)) {
        // It is as it was before, for example after an interrupted undo.
        if (kv !== undefined) earlier.push(kv);
      } else {
        changedSince.push(key);
        if (kv !== undefined && touched.has(key) && kv.value === before?.value) reappeared.push(key);
        replaceable.delete(key);
      }
    }
    const states = { ...undo, limits, earlier, present: replaceable, deletesLater: true, movedTo };
    const found = await compareStates(store, states, options);
    const { steps, ...shown } = moveBack(found.changes, { written, present, limits });
    const plan = await planChanges(store, limits, { ...found, changes: steps }, { ...undo, ...options });
    const counts = countsOf(shown.changes);
    return { ...plan, ...shown, counts, changedSince: changedSince.sort(), reappeared, untouchedAt, maySplit: true };
  } catch (error) {
    throw explained(error);
  }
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
    const changed = new Set(
      group.flatMap(({ target, kind }) => (kind === 'changed' && 'key' in target ? target.key : [])),
    );
    const isPartial = group.some((write) => write.isPartial);
    for (const { target, kind, movedFrom, isFolderOnly } of group)
      if ('key' in target) written.set(target.key, { kind, revision, movedFrom, isPartial, isFolderOnly });
    // A new key has no earlier value, so a compaction does not prevent its deletion.
    const existed = group.flatMap(({ target, kind }) => (kind === 'created' ? [] : target));
    const kvs = await readEarlier(store, existed, { ...reading, revision: revision - 1 });
    for (const before of kvs)
      written.set(before.key, { kind: changed.has(before.key) ? 'changed' : 'deleted', revision, before, isPartial });
    const deleted = kvs.filter(({ key }) => !changed.has(key));
    const put = group.flatMap(({ target, kind, movedFrom }) =>
      kind === 'deleted' || movedFrom !== undefined ? [] : target,
    );
    if (deleted.length > 0 && put.length > 0) {
      for (const [key, movedFrom] of pairMoved(deleted, await readEarlier(store, put, { ...reading, revision })))
        written.set(key, { ...written.get(key)!, movedFrom });
    }
    bytes += bytesOf(kvs);
    checkHeld(written.size, bytes);
    onProgress?.('comparing', written.size, 0);
  }
  return written;
}

function isTooMany(error: unknown): error is TransferError {
  return error instanceof TransferError && error.code === 'transfer.action.tooMany';
}

function explained(error: unknown): unknown {
  if (isTooMany(error)) return new TransferError('transfer.undo.tooMany', error.values);
  const isCompacted = error instanceof CompactedError || isServerError(error, 'Compacted');
  return isCompacted ? new TransferError('transfer.undo.compacted') : error;
}
