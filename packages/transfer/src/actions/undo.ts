/* Plans to take writes back: those of an action, or those of one revision. */
import type { Key } from '../bytes.js';
import { ALL_KEYS, CompactedError, currentRevision, findDeleted, replay } from '../history/replay.js';
import { TransferError } from '../messages.js';
import { isServerError } from '../refusals.js';
import type { KeyRange, Store, StoredKey } from '../store.js';
import { type Change, isStep } from './compare.js';
import { findPresent, groupsOf, readEarlier } from './listing.js';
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
}

export interface Undo extends LeaseChoices {
  readonly writes: readonly Write[];
}

export interface UndoPlan extends RestorePlan {
  /** The keys that are not deleted or overwritten, because they may hold the value of a deleted key that does not come back. */
  readonly kept: readonly Key[];
}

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
  /** Only the writes in this folder are read if the user may not read all keys, or if the revision has too many. */
  readonly folder?: Key;
  /** Whether that is so in any case. */
  readonly isFolderOnly?: boolean;
}

/** The writes of one revision. @throws TransferError, or the errors of the store */
export async function readWrites(
  store: Store,
  revision: number,
  { folder = '', isFolderOnly = false, ...options }: WritesOptions = {},
): Promise<readonly Write[]> {
  const read = async (range: KeyRange, isPartial: boolean): Promise<readonly Write[]> => {
    const { revision: current } = await store.range(range.from, range.end, { limit: 1, keysOnly: true });
    if (revision > current) throw new TransferError('transfer.undo.future', { revision, current });
    const writes: Write[] = [];
    // From the revision before, because etcd may have dropped the deletes of the revision at which it has compacted.
    for await (const change of replay(store, range, { first: Math.max(revision - 1, 1), last: revision }, options)) {
      const { key, kind } = change;
      if (change.revision === revision) checkHeld(writes.push({ target: { key }, revision, kind, isPartial }), 0);
    }
    return writes;
  };
  try {
    if (folder === '') return await read(ALL_KEYS, false);
    if (isFolderOnly) return await read(rangeOf({ folder }), true);
    return await read(ALL_KEYS, false).catch((error: unknown) => {
      if (!isServerError(error, 'PermissionDenied') && !isTooMany(error)) throw error;
      return read(rangeOf({ folder }), true);
    });
  } catch (error) {
    throw explained(error);
  }
}

/**
 * Plans to give keys the values and leases that they had before the writes. It leaves out each key that anybody has
 * touched since. After an interruption the same undo plans what is left.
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
    for (const [key, { kind, revision, before }] of written) {
      const kv = present.get(key);
      if (kind === 'deleted' ? !kv && !touched.has(key) : kv?.modRevision === revision) {
        if (before !== undefined) earlier.push(before);
      } else if (!touched.has(key) && kv?.value === before?.value && (!kv?.lease || kv.lease === before?.lease)) {
        // It is as it was before, for example after an interrupted undo.
        if (kv !== undefined) earlier.push(kv);
      } else {
        changedSince.push(key);
        if (kv !== undefined && touched.has(key) && kv.value === before?.value) reappeared.push(key);
        present.delete(key);
      }
    }
    const states = { ...undo, limits, earlier, present, deletesLater: true, movedTo: findMoved(written, present) };
    const found = await compareStates(store, states, options);
    const { changes, kept } = guardMoved(found.changes, written, present);
    const plan = await planChanges(store, limits, { ...found, changes }, { ...undo, ...options });
    return { ...plan, changedSince: changedSince.sort(), reappeared, kept, untouchedAt };
  } catch (error) {
    throw explained(error);
  }
}

interface Written extends Pick<Write, 'kind' | 'revision'> {
  readonly before?: StoredKey;
  /** Of a created key: the deleted keys whose value it may hold. `undefined` if they are not known. */
  readonly sources?: readonly Key[] | undefined;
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
    const keysOf = (wanted: Write['kind']): Key[] =>
      group.flatMap(({ target, kind }) => (kind === wanted && 'key' in target ? target.key : []));
    const [deleted, changed] = [keysOf('deleted'), new Set(keysOf('changed'))];
    for (const { target, kind, movedFrom, isPartial } of group) {
      const sources = isPartial ? undefined : movedFrom === undefined ? deleted : [movedFrom];
      if ('key' in target) written.set(target.key, { kind, revision, ...(kind === 'created' && { sources }) });
    }
    // A new key has no earlier value, so a compaction does not prevent its deletion.
    const existed = group.flatMap(({ target, kind }) => (kind === 'created' ? [] : target));
    const kvs = await readEarlier(store, existed, { ...reading, revision: revision - 1 });
    for (const before of kvs)
      written.set(before.key, { kind: changed.has(before.key) ? 'changed' : 'deleted', revision, before });
    bytes += bytesOf(kvs);
    checkHeld(written.size, bytes);
    onProgress?.('comparing', written.size, 0);
  }
  return written;
}

/** For each deleted key with a lease: the untouched key that the same revision has created with its value and lease. */
function findMoved(written: ReadonlyMap<Key, Written>, present: ReadonlyMap<Key, StoredKey>): Map<Key, StoredKey> {
  const moved = new Map<Key, StoredKey>();
  for (const [key, { revision, sources }] of written) {
    const kv = present.get(key);
    if (!kv?.lease || kv.modRevision !== revision) continue;
    const source = sources?.find((each) => {
      const { before } = written.get(each)!;
      return !moved.has(each) && before?.lease === kv.lease && before.value === kv.value;
    });
    if (source !== undefined) moved.set(source, kv);
  }
  return moved;
}

/** Lets a key lose a moved value only after its sources are back, so that the value does not end up in neither place. */
function guardMoved(
  all: readonly Change[],
  written: ReadonlyMap<Key, Written>,
  present: ReadonlyMap<Key, StoredKey>,
): { readonly changes: readonly Change[]; readonly kept: readonly Key[] } {
  if (all.every(({ kind }) => kind === 'new' || kind === 'equal')) return { changes: all, kept: [] };
  const deletedByValue = new Map<string, Key[]>();
  for (const [key, { kind, before }] of written) {
    if (kind !== 'deleted' || before === undefined) continue;
    if (!deletedByValue.has(before.value)) deletedByValue.set(before.value, []);
    deletedByValue.get(before.value)!.push(key);
  }
  const back = new Map(all.flatMap((change) => (change.value === undefined ? [] : [[change.key, change] as const])));
  const changes: Change[] = [];
  const kept: Key[] = [];
  for (const change of all) {
    const { revision, sources } = written.get(change.key)!;
    if (change.kind === 'changed') {
      // A move onto an existing key. Any one source keeps the value.
      const equal =
        deletedByValue.get(present.get(change.key)!.value)?.filter((key) => written.get(key)!.revision === revision) ??
        [];
      const source = equal.find((key) => back.has(key));
      if (equal.length > 0 && source === undefined) kept.push(change.key);
      else changes.push(source !== undefined && isStep(back.get(source)!) ? { ...change, needs: [source] } : change);
    } else if (change.kind !== 'deleted') changes.push(change);
    else if (sources?.every((key) => back.has(key) && written.get(key)!.revision === revision))
      changes.push({ ...change, needs: sources.filter((key) => isStep(back.get(key)!)) });
    else kept.push(change.key);
  }
  return { changes, kept };
}

function isTooMany(error: unknown): error is TransferError {
  return error instanceof TransferError && error.code === 'transfer.action.tooMany';
}

function explained(error: unknown): unknown {
  if (isTooMany(error)) return new TransferError('transfer.undo.tooMany', error.values);
  const isCompacted = error instanceof CompactedError || isServerError(error, 'Compacted');
  return isCompacted ? new TransferError('transfer.undo.compacted') : error;
}
