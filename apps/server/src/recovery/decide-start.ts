/*
 * Decides what a start does with the files that it finds. The rules are in docs/reference/recovery-rules.md.
 */

/** The flags of a member, its files, and what its peers have reported so far. */
export interface StartFacts {
  readonly hasForceFlag: boolean;
  /**
   * `empty`: it would bootstrap a cluster. `new`: this start has created the log, to join or because the operator has
   * allowed the bootstrap.
   */
  readonly data: 'empty' | 'new' | 'present';
  /** `pending`: a force was interrupted. `here` and `elsewhere`: one has acted, with these paths and listeners or others. */
  readonly forceRecord: 'none' | 'pending' | 'here' | 'elsewhere';
  readonly marks?: { readonly refused: boolean; readonly removed: boolean; readonly exported: boolean };
  /** By its whole log. One of a `pair` of voters has every write. */
  readonly cluster?: 'alone' | 'pair' | 'several';
  /** Its flags give it another name or other peer URLs than it has stored. */
  readonly isRenamed?: boolean;
  readonly answers?: Partial<Readonly<Record<Question, boolean>>>;
}

/** Whether the other voter of a pair is gone, and whether another process is this member at its stored address. */
export type Question = 'partner is gone' | 'original runs';

/** Why a start is refused. Nothing is changed then. */
export type Refusal = 'nothing to force' | 'exported' | 'forced elsewhere' | 'clone';

export type StartDecision =
  | { readonly kind: 'run' | 'force' }
  /** It runs only as a new member, if the others have added it again. */
  | { readonly kind: 'stay stopped'; readonly mark: 'refused' | 'removed' }
  | { readonly kind: 'refuse'; readonly refusal: Refusal }
  /** The caller must decide again with the answer. */
  | { readonly kind: 'ask'; readonly question: Question };

export function decideStart(facts: StartFacts): StartDecision {
  const { hasForceFlag, data, forceRecord, marks, cluster, answers = {} } = facts;
  if (data === 'empty' && hasForceFlag) return { kind: 'refuse', refusal: 'nothing to force' };
  if (data !== 'present') return { kind: 'run' };
  if (marks?.exported) return { kind: 'refuse', refusal: 'exported' };
  if (marks?.refused) return { kind: 'stay stopped', mark: 'refused' };
  // An interrupted force that has removed the others is finished even without the flag.
  if (isFirstForce(facts) || (forceRecord === 'pending' && cluster === 'alone')) return { kind: 'force' };
  // From here on the flag is left over, and only the operator's own step may lose writes.
  if (marks?.removed) return { kind: 'stay stopped', mark: 'removed' };
  if (hasForceFlag && cluster === 'pair') {
    // Pairs of machines with fencing restart the survivor with the flag each time, which loses no write.
    if (answers['partner is gone'] === undefined) return { kind: 'ask', question: 'partner is gone' };
    if (answers['partner is gone']) return { kind: 'force' };
  }
  if (cluster === 'alone') return { kind: 'run' };
  // These files may have moved, or be a copy that is meant to be forced.
  if (hasForceFlag && forceRecord === 'elsewhere') return { kind: 'refuse', refusal: 'forced elsewhere' };
  if (facts.isRenamed && answers['original runs'] === undefined) return { kind: 'ask', question: 'original runs' };
  return answers['original runs'] ? { kind: 'refuse', refusal: 'clone' } : { kind: 'run' };
}

/** Whether the flag is set, and has not finished its work on these files. Such a start needs no log. */
export function isFirstForce({ hasForceFlag, forceRecord }: Pick<StartFacts, 'hasForceFlag' | 'forceRecord'>): boolean {
  return hasForceFlag && (forceRecord === 'none' || forceRecord === 'pending');
}
