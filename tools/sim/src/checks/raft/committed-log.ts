import type { Entry, NodeId } from '@kontiki/raft';
import { decodeChange, stepsOf } from '@kontiki/raft/internal';
import { assert, equals } from '@kontiki/std';

/** The entry that was first applied at an index. */
export interface Committed extends Entry {
  /** The term of the member that applied it first: the entry was committed in that term or in an earlier one. */
  readonly knownIn: number;
}

/** State machine safety (§5.4.3, figure 3): the entry first applied at an index is the one that all members apply. */
export class CommittedLog {
  readonly #entries: Committed[] = [];
  /** The highest index applied on any member. */
  last = 0;
  /** Entries up to this index were applied before the checks began, and are unknown. */
  adopted = 0;

  applied(id: NodeId, entry: Entry, currentTerm: number): void {
    const { index, term, data } = entry;
    if (index <= this.adopted) return;
    const known = this.#entries[index];
    if (known !== undefined) {
      assert(known.term === term, `${id} applies entry ${index} of term ${term}, others of term ${known.term}`);
      assert(equals(known.data, data), `${id} applies another entry ${index} than others`);
      return;
    }
    assert(index === this.last + 1, `${id} is the first to apply entry ${index}, yet nobody applied ${this.last + 1}`);
    this.#entries[index] = { ...entry, knownIn: currentTerm };
    this.last = index;
  }

  /** The index of the first change that names this node; -1 if there is none. */
  indexOfAddition(id: NodeId): number {
    return this.#entries.findIndex(
      (entry) => entry && entry.kind !== 'normal' && stepsOf(decodeChange(entry)).some(({ node }) => node === id),
    );
  }

  at(index: number): Committed | undefined {
    return this.#entries[index];
  }
}
