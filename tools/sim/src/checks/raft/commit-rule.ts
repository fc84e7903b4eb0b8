import type { Entry, Message, NodeId, Persist, Term } from '@kontiki/raft';
import { assert } from '@kontiki/std';

interface Leadership {
  /** Of the first entry of its term. */
  readonly firstIndex: number;
  /** The last index that each follower has acknowledged to this leader. */
  readonly acknowledged: Map<NodeId, number>;
}

/**
 * An entry is committed when a majority has acknowledged it together with an entry of the leader's own term (§5.4.2).
 * A history that loses an entry for a breach of this needs three elections in a row with just the right logs.
 */
export class CommitRule {
  readonly #terms = new Map<Term, Leadership>();

  wrote({ entries }: Persist): void {
    for (const { term, index } of entries) this.#begins(term, index);
  }

  sent(message: Message): void {
    // A leader sends its entries while it writes them.
    if (message.type === 'append') for (const { term, index } of message.entries) this.#begins(term, index);
    if (message.type !== 'appendReply' || message.reject) return;
    const acknowledged = this.#terms.get(message.term)?.acknowledged;
    acknowledged?.set(message.from, Math.max(message.index, acknowledged.get(message.from) ?? 0));
  }

  /** @param voters  no more than the cluster has had when the entry was committed */
  commits({ index }: Entry, voters: number): void {
    const isCommittedIn = ({ firstIndex, acknowledged }: Leadership): boolean =>
      2 * (1 + [...acknowledged.values()].filter((last) => last >= Math.max(index, firstIndex)).length) > voters;
    assert(
      [...this.#terms.values()].some(isCommittedIn),
      `entry ${index} is applied, yet no majority has acknowledged it together with an entry of its leader's term`,
    );
  }

  #begins(term: Term, firstIndex: number): void {
    if (!this.#terms.has(term)) this.#terms.set(term, { firstIndex, acknowledged: new Map() });
  }
}
