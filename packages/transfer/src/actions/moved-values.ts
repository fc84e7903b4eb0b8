/*
 * The rule for the undo of a move: a moved key goes back in one step, or stays where it is. So its value is never lost,
 * and never in two places. The history does not record moves, so they are found by their values and leases.
 */
import type { Key } from '../bytes.js';
import type { StoredKey } from '../store.js';
import { type Change, isStep } from './compare.js';
import { isOversized, type Limits } from './plan.js';

/** What a revision has done with a key. */
export interface Written {
  readonly kind: 'created' | 'changed' | 'deleted';
  readonly revision: number;
  readonly before?: StoredKey | undefined;
  /** The key that the same revision has deleted, and whose value and lease this one has got. */
  readonly movedFrom?: Key | undefined;
  /** The revision may have other writes, which are not known. */
  readonly isPartial?: boolean | undefined;
  readonly isFolderOnly?: boolean | undefined;
}

export interface MovesBack {
  /** As they are shown: a key that goes back has one for each name. */
  readonly changes: readonly Change[];
  /** As they are written: a key that goes back has one. */
  readonly steps: readonly Change[];
  /** The keys that are not deleted or overwritten, because they may hold the value of a deleted key that does not come back. */
  readonly kept: readonly Key[];
  /** The deleted keys that come back, although a key that stays, or that the user cannot see, may have got their value. */
  readonly copied: readonly Key[];
}

/**
 * Finds the moves of one revision. Several keys with the same value and lease are paired in the order of their names,
 * which a move keeps. They are not paired if the revision has put more or fewer of them than it has deleted.
 *
 * @param deleted  as they were before the revision
 * @param put  as the revision has left them
 * @returns the old name for each new one
 */
export function pairMoved(deleted: readonly StoredKey[], put: readonly StoredKey[]): ReadonlyMap<Key, Key> {
  const byContent = (kvs: readonly StoredKey[]): Map<string, StoredKey[]> =>
    groupBy(
      kvs.toSorted((a, b) => (a.key < b.key ? -1 : 1)),
      ({ lease, value }) => `${lease} ${value}`,
    );
  const sources = byContent(deleted);
  const movedFrom = new Map<Key, Key>();
  for (const [content, targets] of byContent(put)) {
    const equal = sources.get(content);
    if (equal?.length === targets.length)
      for (const [at, { key }] of targets.entries()) movedFrom.set(key, equal[at]!.key);
  }
  return movedFrom;
}

/** The new name for each old one, unless a later write has used one of the two again. */
export function newNamesOf(written: ReadonlyMap<Key, Written>): ReadonlyMap<Key, Key> {
  const names = new Map<Key, Key>();
  for (const [key, { movedFrom, revision }] of written)
    if (movedFrom !== undefined && written.get(movedFrom)?.revision === revision) names.set(movedFrom, key);
  return names;
}

interface States {
  readonly written: ReadonlyMap<Key, Written>;
  /** All written keys that exist. */
  readonly present: ReadonlyMap<Key, StoredKey>;
  readonly limits: Limits;
}

/** Lets a key lose a value that may have been moved there only together with the return of its source, or after it. */
export function moveBack(all: readonly Change[], states: States): MovesBack {
  const { written, present, limits } = states;
  const newNames = newNamesOf(written);
  const back = new Map(all.flatMap((change) => (change.value === undefined ? [] : [[change.key, change] as const])));
  const unpaired = [...written].filter(([key, { kind }]) => kind === 'deleted' && !newNames.has(key));
  const byRevision = groupBy(unpaired, ([, { revision }]) => revision);
  const byValue = groupBy(unpaired, ([, { before }]) => before?.value);

  /** The keys that must be back before a change is made; `undefined` if they are not known. */
  const sourcesOf = ({ key, kind }: Change): readonly Key[] | undefined => {
    const { revision, movedFrom, isPartial, isFolderOnly } = written.get(key)!;
    if (kind === 'new' || kind === 'equal') return [];
    if (kind === 'deleted' && isFolderOnly) return undefined;
    if (movedFrom !== undefined) return newNames.has(movedFrom) ? [movedFrom] : undefined;
    // A created key may hold the edited value of any deleted one.
    if (kind === 'deleted') return isPartial ? undefined : (byRevision.get(revision) ?? []).map(([source]) => source);
    const equal = byValue.get(present.get(key)!.value)?.filter(([, each]) => each.revision === revision) ?? [];
    // Any one of them keeps the value.
    const source = equal.find(([each]) => back.has(each)) ?? equal[0];
    return source === undefined ? [] : [source[0]];
  };

  const steps = new Map<Key, Change>();
  const kept = new Set<Key>();
  for (const change of all) {
    const sources = sourcesOf(change);
    const needs = sources?.every((key) => back.has(key)) ? sources.filter((key) => isStep(back.get(key)!)) : undefined;
    if (needs === undefined) kept.add(change.key);
    else steps.set(change.key, needs.length === 0 ? change : { ...change, needs });
  }
  keepHolders(steps, kept, states);
  const changes = [...steps.values()];
  for (const [oldName, key] of newNames) {
    const [put, change] = [steps.get(oldName), steps.get(key)];
    if (put?.kind !== 'new' || change === undefined) continue;
    const source = { key, expected: present.get(key)!.modRevision, isRemoved: change.kind === 'deleted' };
    // A value at the request limit goes back in two steps.
    if (isOversized({ ...put, source }, limits)) continue;
    steps.set(oldName, { ...put, source });
    if (source.isRemoved) steps.delete(key);
  }
  return { changes, steps: [...steps.values()], kept: [...kept], copied: findCopied(changes, newNames, states) };
}

/** A key that is kept does not get its earlier value back. So in a chain of moves, the key that has got it stays too. */
function keepHolders(steps: Map<Key, Change>, kept: Set<Key>, { written, present }: States): void {
  if (kept.size === 0) return;
  const holders = groupBy([...steps.values()].filter(isStep), ({ key }) => present.get(key)?.value);
  // The loop also visits the keys that it adds.
  for (const key of kept) {
    const { before } = written.get(key)!;
    if (before === undefined) continue;
    for (const holder of holders.get(before.value) ?? []) {
      steps.delete(holder.key);
      kept.add(holder.key);
    }
    holders.delete(before.value);
  }
}

function findCopied(changes: readonly Change[], newNames: ReadonlyMap<Key, Key>, { written, present }: States): Key[] {
  const replaced = new Set(changes.filter(isStep).map(({ key }) => key));
  const staying = (key: Key): string | undefined => (replaced.has(key) ? undefined : present.get(key)?.value);
  const unpairedValues = new Set(
    [...written].flatMap(([key, { kind, movedFrom }]) =>
      kind === 'deleted' || movedFrom !== undefined ? [] : (staying(key) ?? []),
    ),
  );
  return changes.flatMap((change) => {
    const { key, value } = change;
    const { kind, isPartial } = written.get(key)!;
    if (kind !== 'deleted' || value === undefined) return [];
    if (newNames.has(key)) return staying(newNames.get(key)!) === value ? key : [];
    return (isPartial && isStep(change)) || unpairedValues.has(value) ? key : [];
  });
}

/** `Map.groupBy`, which is newer than the browsers that the console supports. */
function groupBy<Item, Id>(items: readonly Item[], idOf: (item: Item) => Id): Map<Id, Item[]> {
  const groups = new Map<Id, Item[]>();
  for (const item of items) {
    const id = idOf(item);
    if (!groups.get(id)?.push(item)) groups.set(id, [item]);
  }
  return groups;
}
