import { type Answer, type Mismatch, mismatches, type Tree } from './answer.js';
import type { Circumstances, KnownDifference } from './known-difference.js';
import { knownDifferences } from './known-differences.js';
import type { Operation } from './operation.js';

/** A difference between the two servers, or an invalid response of one of them. */
export interface Difference {
  /** Index of the operation; absent if the difference was found at the end of the run. */
  readonly step?: number;
  readonly what: string;
  readonly mismatches: readonly Mismatch[];
  readonly left?: Tree | undefined;
  readonly right?: Tree | undefined;
}

/** Number of uses of each known difference. */
export type Uses = Map<string, number>;

/** Number of results by kind of operation, which shows what the histories cover. */
export type Outcomes = Map<string, number>;

/**
 * Returns the remaining differences between two responses after applying the known differences.
 * @param uses counts the known differences that were needed
 */
export function compareAnswers(
  operation: Operation,
  left: Answer,
  right: Answer,
  uses: Uses,
  circumstances: Circumstances,
  rules: readonly KnownDifference[] = knownDifferences,
): readonly Mismatch[] {
  let [a, b] = [left, right];
  for (const rule of rules) {
    if (answerMismatches(a, b).length === 0) return [];
    const excused = rule.normalize({ operation, left: a, right: b, ...circumstances });
    // An exception without effect was not needed.
    if (excused === undefined || answerMismatches(excused.left, excused.right).length >= answerMismatches(a, b).length)
      continue;
    [a, b] = [excused.left, excused.right];
    uses.set(rule.name, (uses.get(rule.name) ?? 0) + 1);
  }
  return answerMismatches(a, b);
}

function answerMismatches(left: Answer, right: Answer): readonly Mismatch[] {
  return mismatches(treeOf(left), treeOf(right));
}

/** A response as one tree, for comparing and printing. */
export function treeOf(answer: Answer): Tree {
  return {
    status: answer.status,
    ...(answer.details === '' ? {} : { details: answer.details }),
    ...(answer.message === undefined ? {} : { message: answer.message }),
  };
}
