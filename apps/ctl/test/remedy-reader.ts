/** Reads a printed remedy sentence by sentence, and rejects any that has no known meaning. */
import type { Finding } from '@kontiki/diagnosis';

export type Step = Finding['remedy'][number];

/** A pattern for a whole sentence, in any case, and how to perform it. The function gets the groups of the pattern. */
export type Action = readonly [sentence: RegExp, perform: (...groups: string[]) => unknown];

/** The decisions of one test. Each must match the remedy, so that reworded advice does not go untested. */
export interface Decisions {
  /** Matches the conditional steps that apply. */
  readonly conditions?: RegExp;
  /** Matches the steps that the operator cannot take. */
  readonly impossible?: RegExp;
  /** Sentences that the test performs itself. */
  readonly actions?: readonly Action[];
}

export interface PlannedStep extends Step {
  /** One for each sentence. */
  readonly tasks: readonly (() => unknown)[];
}

const CONDITION = /^(?:Only if .*?:|(?:If|Unless) .*?,|Otherwise) /;

/**
 * Returns the steps that apply.
 * @throws Error if one has a sentence without an action, or if a decision matches nothing
 */
export function planRemedy(
  remedy: readonly Step[],
  known: readonly Action[],
  decisions: Decisions,
): readonly PlannedStep[] {
  const { conditions, impossible, actions = [] } = decisions;
  const unused = new Set(actions.map(([pattern]) => pattern));
  for (const pattern of [conditions, impossible]) {
    if (pattern !== undefined && !remedy.some(({ text }) => pattern.test(text))) unused.add(pattern);
  }
  const applies = ({ text }: Step, i: number): boolean => {
    if (impossible?.test(text)) return false;
    if (text.startsWith('Otherwise ')) return !applies(remedy[i - 1]!, i - 1);
    return !CONDITION.test(text) || conditions?.test(text) === true;
  };
  const taskOf = (sentence: string): (() => unknown) => {
    for (const [pattern, perform] of [...actions, ...known]) {
      const match = new RegExp(`^(?:${pattern.source})$`, 'i').exec(sentence);
      if (match === null) continue;
      unused.delete(pattern);
      return () => perform(...match.slice(1));
    }
    throw new Error(`unknown advice: "${sentence}". Add it to the test's actions, or to remedy-operator.ts`);
  };
  const plan = remedy
    .filter(applies)
    .map((step) => ({ ...step, tasks: step.text.replace(CONDITION, '').split('. ').map(taskOf) }));
  if (unused.size === 0) return plan;
  throw new Error(`no step matches ${[...unused].join(' or ')}:\n${remedy.map(({ text }) => text).join('\n')}`);
}
