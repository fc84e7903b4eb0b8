import type { AppendMessage } from '../message.js';
import type { RawNode } from '../raw-node.js';
import { entryBytes, type LogIndex } from '../types.js';

/**
 * Limits the entries that a follower holds for a state machine that is slower than the leader. Appends beyond the limit are
 * dropped: the leader's window fills, and the leader sends them again later.
 *
 * Invariant: no append is dropped while all committed entries are applied, since it may be needed to commit the others.
 */
export class AppendGate {
  readonly #node: RawNode;
  readonly #maxBytes: number;
  /** Appends with entries that are not applied, oldest first. */
  readonly #appends: { readonly last: LogIndex; readonly bytes: number }[] = [];
  #bytes = 0;
  #isClosed = false;

  constructor(node: RawNode, maxBytes: number) {
    this.#node = node;
    this.#maxBytes = maxBytes;
  }

  /** Passes the append to the node, or drops it. */
  step(message: AppendMessage): void {
    const node = this.#node;
    const { applied, commit, last: before } = node.status();
    while (this.#appends.length > 0 && this.#appends[0]!.last <= applied) this.#bytes -= this.#appends.shift()!.bytes;
    // It opens at half of the limit, so that the window which the leader then repeats is not dropped again.
    this.#isClosed = applied < commit && this.#bytes > (this.#isClosed ? this.#maxBytes / 2 : this.#maxBytes);
    if (this.#isClosed) return;
    node.step(message);
    const { last } = node.status();
    if (last === before) return;
    const bytes = message.entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
    this.#appends.push({ last, bytes });
    this.#bytes += bytes;
  }
}
