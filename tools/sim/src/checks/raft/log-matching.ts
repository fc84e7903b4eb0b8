import type { Entry, NodeId, Persist } from '@kontiki/raft';
import { assert } from '@kontiki/std';
import type { LogMirror } from './log-mirror.js';

interface Known {
  readonly kind: string;
  readonly data: Uint8Array;
  /** The term of the entry before; undefined if it is not known. */
  previousTerm: number | undefined;
}

/**
 * Log matching (§5.3, figure 3): entries with the same index and term are equal, and so are all entries before them.
 * Each written entry is compared with every other one of that index and term, and so is the term of the entry before
 * it, which covers whole logs.
 */
export class LogMatching {
  /** By index, then by term. */
  readonly #known: Map<number, Known>[] = [];

  /** Called after the batch was added to the mirror. */
  wrote(id: NodeId, { entries }: Persist, { written }: LogMirror): void {
    for (const entry of entries) this.#see(id, entry, written.termAt(entry.index - 1));
  }

  #see(id: NodeId, { index, term, kind, data }: Entry, previousTerm: number | undefined): void {
    this.#known[index] ??= new Map();
    const byTerm = this.#known[index];
    const known = byTerm.get(term);
    if (known === undefined) {
      byTerm.set(term, { kind, data, previousTerm });
      return;
    }
    assert(
      known.kind === kind && (known.data === data || Buffer.compare(known.data, data) === 0),
      `entry ${index} of term ${term} is another one at ${id} than elsewhere`,
    );
    known.previousTerm ??= previousTerm;
    assert(
      previousTerm === undefined || previousTerm === known.previousTerm,
      `before entry ${index} of term ${term} stands term ${previousTerm} at ${id}, elsewhere ${known.previousTerm}`,
    );
  }
}
