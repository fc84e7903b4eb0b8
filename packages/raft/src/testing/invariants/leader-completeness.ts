import { assert } from '@kontiki/std';
import type { LogIndex, Term } from '../../types.js';
import type { Invariant, MemberView } from './invariant.js';

/** Entries committed in a term are in the log of every leader of later terms (§5.4, figure 3). */
export class LeaderCompleteness implements Invariant {
  readonly name = 'leader completeness';
  /** Committed entries: their term, and the first term in which a member knew that they are committed. */
  readonly #committed: { readonly index: LogIndex; readonly term: Term; readonly knownIn: Term }[] = [];

  check(members: readonly MemberView[]): void {
    for (const member of members) {
      for (let index = this.#committed.length + 1; index <= member.commit; index++) {
        const term = member.termAt(index);
        // Compacted: the term is unknown on this member.
        if (term === undefined) return;
        this.#committed.push({ index, term, knownIn: member.term });
      }
    }
    for (const leader of members) {
      if (leader.role !== 'leader') continue;
      for (const { index, term, knownIn } of this.#committed) {
        if (knownIn >= leader.term || index < leader.first || leader.termAt(index) === term) continue;
        assert(
          false,
          `${leader.id} leads term ${leader.term} without entry ${index} (term ${term}), committed in term ${knownIn}`,
        );
      }
    }
  }
}
