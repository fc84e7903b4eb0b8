import { assert } from '@kontiki/std';
import type { Key } from '../bytes.js';
import type { Store, StoredKey } from '../store.js';
import { findTaken } from './history.js';
import { groupsOf, readRevisions } from './listing.js';
import { type ActionOptions, isAsWanted, keysOf, leaseToPut, type Plan, type Step } from './plan.js';
import { pagesOf, readKeys } from './selection.js';

/** A key that is not as it was planned, and that the action has therefore left alone unless the reason is `unknown`. */
export interface ChangedKey {
  readonly key: Key;
  /**
   * - `modified`, `deleted`, `added`: what somebody else has done with the key
   * - `taken`: its new name exists
   * - `leaseEnded`: the lease that it was to get
   * - `needed`: it may hold the value of a key that has not come back
   * - `busy`: it has changed again before each attempt
   * - `unknown`: a request without a response may have taken its step before the key changed
   */
  readonly reason: 'modified' | 'deleted' | 'added' | 'taken' | 'leaseEnded' | 'needed' | 'busy' | 'unknown';
  /** Whether the action can go on with it. */
  readonly canInclude: boolean;
  readonly step: Step;
}

/** A step that has been taken, or needs not be. */
export interface DoneStep {
  readonly step: Step;
  /** The modification revision that its key then had, unless the step deletes it. */
  readonly revision: number;
  /** The key was found to be as the step wanted it. Unless the step is uncertain, another client has made it so. */
  readonly isFound?: boolean;
}

/** Each step is in one of the lists. */
export interface Review {
  readonly done: DoneStep[];
  /** Those that can be taken. */
  readonly valid: Step[];
  readonly changed: ChangedKey[];
}

/**
 * Compares steps with the store. A range with a changed key becomes a step for each of its keys, and an accepted step
 * is brought up to date. Earlier revisions are read only for uncertain steps.
 */
export async function review(
  store: Store,
  { limits: { maxTxnOps } }: Plan,
  steps: readonly Step[],
  { signal, onProgress }: ActionOptions = {},
): Promise<Review> {
  const result: Review = { done: [], valid: [], changed: [] };
  const options = { maxTxnOps, ...(signal && { signal }) };
  const isAlive = new Map<string, boolean>();
  let count = 0;
  for await (const { part, revisionOf } of partsOf(store, steps, options)) {
    const single = part.filter(({ range }) => range === undefined);
    const doubtful = new Set(single.filter((step) => step.isAccepted || !isAsPlanned(step, revisionOf)));
    const found = await readKeys(store, [...doubtful].flatMap(keysOf), options);
    const taken = await findTaken(store, single, found, options);
    for (const step of part) {
      if (taken.has(step)) {
        result.done.push({ step, revision: taken.get(step)! });
        continue;
      }
      // The lease of a source ends with the source.
      const lease = step.source === undefined && !step.grantsLease ? leaseToPut(step) : '';
      if (lease && !isAlive.has(lease)) isAlive.set(lease, await store.hasLease(lease));
      if (step.range !== undefined) await reviewRange(store, step, result, options);
      else if (lease && !isAlive.get(lease))
        result.changed.push({ key: step.key, reason: 'leaseEnded', canInclude: false, step });
      else if (doubtful.has(step)) reviewKey(step, found, result);
      else result.valid.push(step);
    }
    count += part.length;
    onProgress?.('checking', count, steps.length);
  }
  const { done, valid, changed } = result;
  assert(done.length + valid.length + changed.length >= steps.length, 'a review drops no step');
  return result;
}

/** Yields as many steps at a time as one request can read, with the modification revisions of their keys. */
async function* partsOf(
  store: Store,
  steps: readonly Step[],
  options: Parameters<typeof readRevisions>[2],
): AsyncGenerator<{ readonly part: readonly Step[]; readonly revisionOf: (key: Key) => number }, void> {
  for (const group of groupsOf(steps)) {
    const single = group.filter(({ range }) => range === undefined);
    const sources = single.flatMap(({ source }) => source?.key ?? []);
    const revisionOf = await readRevisions(store, [single.map(({ key }) => key), sources], options);
    for (let at = 0; at < group.length; at += options.maxTxnOps)
      yield { part: group.slice(at, at + options.maxTxnOps), revisionOf };
  }
}

function isAsPlanned({ key, expected, source }: Step, revisionOf: (key: Key) => number): boolean {
  if (revisionOf(key) !== expected) return false;
  // The step for an added key expects 0 until its source has been read.
  return source === undefined || (source.expected > 0 && revisionOf(source.key) === source.expected);
}

function reviewKey(step: Step, found: ReadonlyMap<Key, StoredKey>, { done, valid, changed }: Review): void {
  const { key, expected, source, isAccepted } = step;
  const kv = found.get(key);
  if (source === undefined) {
    if (isAsWanted(step, kv)) done.push({ step, revision: kv?.modRevision ?? 0, isFound: true });
    else if (isAccepted) valid.push({ ...step, expected: kv === undefined ? 0 : 'any' });
    else if (isAsPlanned(step, () => kv?.modRevision ?? 0)) valid.push(step);
    else changed.push({ key, reason: !kv ? 'deleted' : expected === 0 ? 'added' : 'modified', canInclude: true, step });
    return;
  }
  const from = found.get(source.key);
  // The step for an added key has no value until its source has been read.
  const isWritten = source.expected > 0 && kv !== undefined && isAsWanted(step, kv);
  if (isWritten && (!source.isRemoved || from === undefined)) done.push({ step, revision: kv.modRevision });
  else if (kv !== undefined) changed.push({ key: source.key, reason: 'taken', canInclude: false, step });
  else if (from === undefined) changed.push({ key: source.key, reason: 'deleted', canInclude: false, step });
  else if (isAccepted || from.modRevision === source.expected)
    valid.push({ ...step, value: from.value, lease: from.lease, source: { ...source, expected: from.modRevision } });
  else changed.push({ key: source.key, reason: 'modified', canInclude: true, step });
}

async function reviewRange(
  store: Store,
  step: Step,
  { done, valid, changed }: Review,
  { signal }: ActionOptions,
): Promise<void> {
  const { range: planned, ...rest } = step;
  const range = planned!;
  const unchanged: Step[] = [];
  let modified = 0;
  let added = 0;
  for await (const page of pagesOf(
    store,
    { from: step.key, end: range.end },
    { keysOnly: true, ...(signal && { signal }) },
  )) {
    for (const { key, createRevision, modRevision } of page) {
      const own: Step = { ...rest, key, expected: modRevision };
      if (modRevision <= range.revision) unchanged.push(own);
      else if (createRevision > range.revision) {
        added++;
        changed.push({ key, reason: 'added', canInclude: true, step: { ...own, isUncertain: false } });
      } else {
        modified++;
        changed.push({ key, reason: 'modified', canInclude: true, step: own });
      }
    }
  }
  const gone = range.count - unchanged.length - modified;
  if (gone > 0) done.push({ step: { ...step, range: { ...range, count: gone } }, revision: 0, isFound: true });
  if (modified + added > 0) for (const each of unchanged) valid.push(each);
  else if (unchanged.length > 0) valid.push({ ...step, range: { ...range, count: unchanged.length } });
}
