/* The plans that give keys earlier values: from the history of the cluster, a backup or a snapshot. */
import type { Key } from '../bytes.js';
import { currentRevision, findDeleted } from '../history/replay.js';
import type { Store, StoredKey } from '../store.js';
import { type Change, type ComparedPlan, changeOf, countsOf, isStep } from './compare.js';
import { type ActionOptions, isOversized, type Limits, planOf, readLimits, type Step } from './plan.js';
import { foldersOf, rangeOf, readSelection, type Selected } from './selection.js';
import { checkLeases, fitsRequest } from './trial.js';

/** What a restore needs of an earlier version of a key. */
export type SavedKey = Omit<StoredKey, 'modRevision'>;

export interface LeaseChoices {
  /** Whether the keys in {@link LeftOut.leased} get their lease back. Otherwise they are left out. */
  readonly recreatesLeased: boolean;
  /** Whether a key whose lease has ended is restored without a lease. Otherwise it is left out. */
  readonly dropsEndedLeases: boolean;
  /** Must grant an ended lease again, under its id. Keys then keep such a lease. It is called just before their write. */
  readonly grantLease?: ((id: string) => Promise<void>) | undefined;
}

export interface Restore extends LeaseChoices {
  readonly selection: readonly Selected[];
  /** A revision of the cluster, or the selected keys of a backup or a snapshot. */
  readonly source: number | readonly SavedKey[];
  /** Whether keys that the source lacks are deleted. */
  readonly deletesLater: boolean;
  /** Whether only missing keys are written. */
  readonly skipsExisting?: boolean;
  /** The revision at which the user has seen the plan. Keys that were touched after it are left as they are. */
  readonly seenAt?: number;
  /** In its place: the revision of the source. Keys that were made and deleted again after it are left as they are. */
  readonly savedAt?: number;
}

/** The keys that need a choice, or that cannot be restored. */
export interface LeftOut {
  /** The number of keys that the source lacks. */
  readonly later: number;
  /** The keys whose earlier lease still exists, and that are gone or have another lease, as a lock with a new holder. */
  readonly leased: readonly Key[];
  /** The keys whose earlier lease has ended. */
  readonly expired: readonly Key[];
  /** The keys whose value is so near the request limit that the server refuses it together with a condition. */
  readonly tooLarge: readonly Key[];
}

export interface Comparison extends LeftOut {
  readonly changes: readonly Change[];
}

export interface RestorePlan extends ComparedPlan, LeftOut {
  /** The keys that others have touched since, and that are left as they are. */
  readonly changedSince: readonly Key[];
  /** Those of them that have their earlier value after a later delete, as a killed run may leave them. */
  readonly reappeared: readonly Key[];
}

export interface RestoreOptions extends ActionOptions {
  /** Called before the plan is checked. If it is refused, another choice about these keys may still fit. */
  readonly onCompared?: (found: LeftOut) => void;
}

/**
 * Plans to give keys the values and the leases of the source. The plan holds the values, so a later compaction does not
 * affect it.
 *
 * @throws TransferError, CompactedError, the errors of the store, or the reason of the signal
 */
export async function planRestore(store: Store, restore: Restore, options: RestoreOptions = {}): Promise<RestorePlan> {
  const { selection, deletesLater, skipsExisting, seenAt, savedAt } = restore;
  const since = seenAt ?? savedAt;
  const untouchedAt = since && selection[0] && (await currentRevision(store, rangeOf(selection[0]).from || '\0'));
  const { earlier, present, limits, ...found } = await compareRestore(store, restore, options);
  const touched = new Set<Key>();
  if (since !== undefined) {
    for (const { key } of seenAt === undefined ? [] : found.changes.filter(isStep))
      if ((present.get(key)?.modRevision ?? 0) > since) touched.add(key);
    // A run that was killed may have brought back an equal key just after others had deleted it.
    const doubtful = found.changes.filter(({ kind }) => kind === 'new' || (kind === 'equal' && skipsExisting));
    const reading = { ...options, isOnlyAgain: seenAt === undefined };
    for (const key of await findDeleted(store, new Map(doubtful.map(({ key }) => [key, since])), reading))
      touched.add(key);
  }
  const changes = found.changes.filter(({ key, kind }) => !touched.has(key) && !(skipsExisting && kind === 'changed'));
  const plan = await planChanges(store, limits, { ...found, changes }, { ...restore, ...options });
  const existed = new Set(earlier.map(({ key }) => key));
  const equal: Step[] = skipsExisting ? [] : changes.filter((change) => !isStep(change));
  for (const entry of deletesLater ? selection : []) {
    if ('key' in entry && !existed.has(entry.key) && !present.has(entry.key))
      equal.push({ key: entry.key, value: undefined, expected: 0 });
  }
  return {
    ...plan,
    counts: countsOf(found.changes.filter(({ key }) => !touched.has(key))),
    changedSince: [...touched].sort(),
    reappeared: found.changes.flatMap(({ key, kind }) => (kind === 'equal' && touched.has(key) ? key : [])),
    untouchedAt,
    equal,
    folders: deletesLater ? foldersOf(selection) : [],
    stepFor: (key) => (existed.has(key) ? undefined : { key, value: undefined, expected: 'any' }),
  };
}

interface States {
  readonly limits: Limits;
  readonly earlier: readonly SavedKey[];
  readonly present: ReadonlyMap<Key, StoredKey>;
}

/**
 * Compares the source of a restore with the cluster, without checking whether the result could be written.
 *
 * @param options.revision  of the cluster. Default: the current one
 */
export async function compareRestore(
  store: Store,
  restore: Restore,
  options: ActionOptions & { readonly revision?: number } = {},
): Promise<Comparison & States> {
  const { selection, source } = restore;
  const limits = await readLimits(store);
  const reading = { ...options, maxTxnOps: limits.maxTxnOps };
  const earlier =
    typeof source === 'number' ? await readSelection(store, selection, { ...reading, revision: source }) : source;
  const present = new Map((await readSelection(store, selection, reading)).map((kv) => [kv.key, kv]));
  const states = { limits, earlier, present };
  return { ...states, ...(await compareStates(store, { ...restore, ...states }, options)) };
}

interface Return extends States, LeaseChoices, Pick<Restore, 'deletesLater'> {
  /** For a key that was moved with its lease: the key that has both now. Its lease was not released. */
  readonly movedTo?: ReadonlyMap<Key, StoredKey>;
}

/** Finds the changes from the present keys back to the earlier ones, in the order of their keys. */
export async function compareStates(store: Store, states: Return, { signal }: ActionOptions): Promise<Comparison> {
  const { limits, earlier, present, movedTo } = states;
  const later = new Map(present);
  const isAlive = new Map<string, boolean>();
  const changes: Change[] = [];
  const [leased, expired, tooLarge]: [Key[], Key[], Key[]] = [[], [], []];
  for (const { key, value, lease, createRevision } of earlier.toSorted((a, b) => (a.key < b.key ? -1 : 1))) {
    signal?.throwIfAborted();
    const kv = present.get(key);
    later.delete(key);
    let wanted: Omit<Step, 'expected'> = { key, value, lease, leaseBefore: kv?.lease ?? '' };
    if (lease !== '' && lease !== kv?.lease) {
      if (!isAlive.has(lease)) isAlive.set(lease, await store.hasLease(lease));
      const moved = movedTo?.get(key);
      if (!isAlive.get(lease)) {
        expired.push(key);
        if (!states.grantLease && !states.dropsEndedLeases) continue;
        wanted = { ...wanted, ...(states.grantLease ? { grantsLease: true } : { lease: '' }) };
      } else if (moved !== undefined) {
        wanted = { ...wanted, source: { key: moved.key, expected: moved.modRevision, isRemoved: false } };
      } else if (kv?.lease !== '') {
        leased.push(key);
        if (!states.recreatesLeased) continue;
      }
    }
    const change = { ...changeOf(wanted, kv), createRevision };
    if (!isStep(change) || !isOversized(change, limits)) changes.push(change);
    else if (await fitsRequest(store, change)) changes.push({ ...change, isTried: true });
    else tooLarge.push(key);
  }
  for (const kv of states.deletesLater ? later.values() : [])
    changes.push(changeOf({ key: kv.key, value: undefined, leaseBefore: kv.lease }, kv));
  return { changes, later: later.size, leased, expired, tooLarge };
}

/** Orders the changes of a comparison, and checks them. */
export async function planChanges(
  store: Store,
  limits: Limits,
  { changes, ...found }: Comparison,
  { grantLease, onCompared, ...options }: RestoreOptions & LeaseChoices,
): Promise<Omit<RestorePlan, 'changedSince' | 'reappeared'>> {
  onCompared?.(found);
  const plan = planOf(inOrderOfWriting(changes.filter(isStep)), limits);
  await checkLeases(store, plan.steps, limits, options);
  return { ...plan, ...found, ...(grantLease && { grantLease }), changes, counts: countsOf(changes) };
}

/**
 * Puts follow the order of creation, because Kubernetes deletes an object that appears before its owner. Deletes come
 * last, so that a refused put has cost no current key. One that needs certain puts follows them, so that a move back
 * needs no more room than the move.
 */
function inOrderOfWriting(steps: readonly Change[]): readonly Change[] {
  const puts = steps.filter(({ value }) => value !== undefined).sort((a, b) => a.createRevision! - b.createRevision!);
  if (puts.length === steps.length && steps.every(({ needs }) => needs === undefined)) return puts;
  const places = new Map(puts.map(({ key }, place) => [key, place]));
  const ranked = steps.map((step) => {
    const last = step.needs?.reduce((most, key) => Math.max(most, places.get(key)!), -1);
    const place = places.get(step.key);
    return { step, rank: place === undefined ? (last ?? puts.length) + 0.5 : Math.max(place, (last ?? -1) + 0.5) };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ step }) => step);
}
