import type { Key } from '../bytes.js';
import { currentRevision } from '../history/replay.js';
import type { Store } from '../store.js';
import { groupsOf, readRevisions } from './listing.js';
import type { ActionOptions, Plan, Step } from './plan.js';
import { type ChangedKey, type DoneStep, review } from './review.js';
import { pagesOf, rangeOf } from './selection.js';

/**
 * The keys that somebody else has written or deleted after the action had done so.
 * @param open  the steps that are not done, as far as is known
 */
export async function findChangedSince(
  store: Store,
  { limits: { maxTxnOps } }: Plan,
  { done, open }: { readonly done: readonly DoneStep[]; readonly open: readonly Step[] },
  { onProgress }: ActionOptions,
): Promise<readonly Key[]> {
  if (await isOnlyWriter(store, done)) return [];
  const keys: Key[] = [];
  // In a move into its own folder, a key that is included later can get the name that another one has left.
  const taken = [...done.map(({ step }) => step), ...open.filter(({ isUncertain }) => isUncertain)];
  const targets = new Set(taken.flatMap((step) => (step.source?.isRemoved ? [step.key] : [])));
  let count = 0;
  for (const group of groupsOf(done)) {
    const expected = new Map<Key, number>();
    const [written, left]: [Key[], Key[]] = [[], []];
    for (const { step, revision } of group) {
      if (step.range === undefined) {
        expected.set(step.key, step.value === undefined ? 0 : revision);
        written.push(step.key);
      }
      if (step.source?.isRemoved && !targets.has(step.source.key)) {
        expected.set(step.source.key, 0);
        left.push(step.source.key);
      }
    }
    const revisionOf = await readRevisions(store, [written, left], { maxTxnOps });
    for (const [key, revision] of expected) if (revisionOf(key) !== revision) keys.push(key);
    count += group.length;
    onProgress?.('verifying', count, done.length);
  }
  return keys;
}

/** Whether the action has made every revision since its first one. */
async function isOnlyWriter(store: Store, done: readonly DoneStep[]): Promise<boolean> {
  // The revision of these may be another client's: the delete of a range that is already empty makes none.
  if (done.length === 0 || done.some(({ isFound, step }) => isFound || step.isUncertain || step.range || step.source))
    return false;
  const revisions = new Set(done.map(({ revision }) => revision));
  const first = [...revisions].reduce((a, b) => Math.min(a, b));
  return (await currentRevision(store, done[0]!.step.key)) === first + revisions.size - 1;
}

/** The keys that needed no step when the plan was made, and need one now. @param known  steps that are done or open */
export async function findUnequal(
  store: Store,
  plan: Plan,
  known: readonly Step[],
  options: ActionOptions,
): Promise<readonly ChangedKey[]> {
  if (plan.equal.length === 0) return [];
  const keys = new Set(known.map(({ key }) => key));
  const steps = plan.equal.filter(({ key }) => !keys.has(key));
  const { valid, changed } = await review(store, plan, steps, options);
  // A copy can be made only if the equal one is gone.
  for (const step of valid) if (step.source) changed.push({ key: step.key, reason: 'deleted', canInclude: true, step });
  return changed;
}

/** The keys in the folders of a plan that no step knows. @param open  the steps that are not done */
export async function findAdded(
  store: Store,
  { folders, stepFor }: Plan,
  { done, open }: { readonly done: readonly DoneStep[]; readonly open: readonly Step[] },
): Promise<readonly ChangedKey[]> {
  // A range that is still to be deleted has a condition of its own.
  const waiting = new Set(open.flatMap(({ key, range }) => (range === undefined ? [] : [key])));
  const listed = folders.filter((folder) => !waiting.has(folder || '\0'));
  if (listed.length === 0) return [];
  const known = new Set<Key>();
  const learn = ({ key, source, range }: Step): void => {
    if (range === undefined) known.add(key);
    if (source !== undefined) known.add(source.key);
  };
  for (const { step } of done) learn(step);
  for (const step of open) learn(step);
  const added: ChangedKey[] = [];
  for (const folder of listed) {
    for await (const page of pagesOf(store, rangeOf({ folder }), { keysOnly: true })) {
      for (const { key } of page) {
        const step = known.has(key) ? undefined : stepFor?.(key);
        if (step !== undefined) added.push({ key, reason: 'added', canInclude: step.key !== '', step });
      }
    }
  }
  return added;
}
