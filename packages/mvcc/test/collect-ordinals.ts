import { type KeyIndex, ordinalAt } from '../src/index/key-index.js';
import type { KeyRange } from '../src/types.js';

/** The versions of a range at a revision, found as a cursor finds them: in one step, or in one for each leaf. */
export function collectOrdinals(
  index: KeyIndex,
  range: KeyRange,
  revision: number,
  { backwards = false, inSteps = false } = {},
): number[] {
  const ordinals: number[] = [];
  const visit: Parameters<KeyIndex['leavesStep']>[2] = (leaf, from, to) => {
    for (let i = from; i < to; i++) ordinals.push(ordinalAt(leaf, backwards ? from + to - 1 - i : i, revision));
    return !inSteps;
  };
  for (let rest: KeyRange | null = range; rest !== null;) rest = index.leavesStep(rest, revision, visit, backwards);
  return ordinals.filter((ordinal) => ordinal >= 0);
}
