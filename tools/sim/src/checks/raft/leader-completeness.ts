import type { NodeId } from '@kontiki/raft';
import { assert } from '@kontiki/std';
import type { CommittedLog } from './committed-log.js';
import type { LogMirror } from './log-mirror.js';

/** An elected leader has all entries committed in earlier terms (§5.4, figure 3); checked when it becomes leader. */
export class LeaderCompleteness {
  readonly #committed: CommittedLog;

  constructor(committed: CommittedLog) {
    this.#committed = committed;
  }

  leads(id: NodeId, term: number, { written }: LogMirror): void {
    for (let index = this.#committed.last; index > Math.max(written.base.index, this.#committed.adopted); index--) {
      const committed = this.#committed.at(index)!;
      // Committed by this leader or a later one: a leader elected with late votes need not have the entry.
      if (committed.knownIn >= term) continue;
      assert(
        written.termAt(index) === committed.term,
        `${id} leads term ${term} without entry ${index} of term ${committed.term}, committed in term ${committed.knownIn}`,
      );
    }
  }
}
