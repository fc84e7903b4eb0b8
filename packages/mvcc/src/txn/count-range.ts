/*
 * Each page of a list has the count of all remaining keys. At an earlier revision, the keys that have changed since are
 * counted one by one, so the pages together would take quadratic time. But an earlier revision never changes: the count
 * of a page is that of the page before, less the keys between their starts.
 */
import type { KeyIndex } from '../index/key-index.js';
import type { KeyRange } from '../types.js';
import type { Selection } from './plan.js';
import type { Steps } from './steps.js';

/** Keys that one step counts one by one. */
export const COUNT_STRIDE = 4096;
/** So many counts are kept, of ranges whose start and end are no longer than this together. */
const MAX_KEPT = 16;
const MAX_KEPT_KEY_BYTES = 4096;

interface KeptCount {
  readonly range: KeyRange;
  readonly revision: number;
  readonly count: number;
}

/** The latest counts that took more than one step, or follow from one that did. The newest is first. */
const KEPT: WeakMap<KeyIndex, readonly KeptCount[]> = new WeakMap();

export function* countRange(index: KeyIndex, selection: Omit<Selection, 'plan'>): Steps<number> {
  const { range, revision, endOrdinal } = selection;
  const mayKeep = !range.single && endOrdinal === 0;
  const before = mayKeep ? KEPT.get(index)?.find((kept) => isContinuedBy(kept, range, revision)) : undefined;
  let [count, steps] = [0, 0];
  for (let rest: KeyRange | null = before ? { ...before.range, end: range.start } : range; rest !== null; steps++) {
    const step = index.countStep(rest, revision, COUNT_STRIDE, endOrdinal);
    count += step.count;
    rest = step.rest;
    if (rest !== null) yield;
  }
  if (before !== undefined) count = before.count - count;
  // A second step shows that there is a later revision, so this one is complete.
  if (mayKeep && (before || steps > 1) && range.start.length + (range.end?.length ?? 0) <= MAX_KEPT_KEY_BYTES) {
    const others = KEPT.get(index)?.filter((kept) => kept !== before) ?? [];
    KEPT.set(index, [{ range: { ...range }, revision, count }, ...others].slice(0, MAX_KEPT));
  }
  return count;
}

function isContinuedBy(kept: KeptCount, { start, end }: KeyRange, revision: number): boolean {
  if (kept.revision !== revision || kept.range.end !== end) return false;
  return kept.range.start <= start && (end === null || start < end);
}
