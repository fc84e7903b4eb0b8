import type { Message, ProposeMessage } from '../message.js';
import type { RawNode } from '../raw-node.js';
import { entryBytes, NO_NODE } from '../types.js';
import type { Transport } from './ports.js';

/**
 * Carries forwarded proposals over a transfer of leadership. A leader appends nothing while it transfers, and their
 * senders cannot repeat them, because they do not know whether they were appended. Each is passed on at most once.
 *
 * Invariant: `#bytes` is the sum over `#held`.
 */
export class TransferBuffer {
  readonly #node: RawNode;
  readonly #electionTicks: number;
  readonly #maxBytes: number;
  #held: { readonly message: ProposeMessage; readonly bytes: number; readonly tick: number }[] = [];
  #bytes = 0;
  /** When a message last showed that a leader has named its successor. */
  #noticedTick = Number.NEGATIVE_INFINITY;

  constructor(node: RawNode, electionTicks: number, maxBytes: number) {
    this.#node = node;
    this.#electionTicks = electionTicks;
    this.#maxBytes = maxBytes;
  }

  /** To be called with each message from another member. @returns whether it is held, or dropped for lack of space */
  intercept(message: Message, tick: number): boolean {
    if (message.type === 'timeoutNow' || (message.type === 'vote' && message.transfer)) this.#noticedTick = tick;
    if (message.type !== 'propose' || this.#node.proposalTarget !== NO_NODE || !this.isTransfer(tick)) return false;
    const bytes = message.entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
    if (this.#bytes + bytes > this.#maxBytes) return true;
    this.#bytes += bytes;
    this.#held.push({ message, bytes, tick });
    return true;
  }

  /** Whether a transfer is under way, or may be the cause of the change of leader that has just happened. */
  isTransfer(tick: number): boolean {
    if (tick - this.#noticedTick <= this.#electionTicks) return true;
    const { id, leader, transferTarget, confState } = this.#node.status();
    // A learner is not asked for its vote, so it sees only that one leader follows another.
    return transferTarget !== NO_NODE || (leader !== NO_NODE && confState.learners.includes(id));
  }

  /** Gives the held proposals to the successor, or to this member if the transfer has failed. */
  passOn(transport: Transport): void {
    if (this.#held.length === 0 || this.#node.proposalTarget === NO_NODE) return;
    const { id, leader, term } = this.#node.status();
    // Proposals that are bound to an earlier term are retried by their senders.
    const messages = this.#held.map(({ message }) => message).filter((each) => each.term === 0 || each.term === term);
    [this.#held, this.#bytes] = [[], 0];
    if (leader === id) for (const message of messages) this.#node.step(message);
    // In the name of this member, because the successor ignores messages from itself.
    else transport.send(messages.map((message) => ({ ...message, from: id, to: leader })));
  }

  /** Drops what has waited for longer than a transfer and an election take. */
  expire(tick: number): void {
    while (this.#held.length > 0 && tick - this.#held[0]!.tick > 2 * this.#electionTicks) {
      this.#bytes -= this.#held.shift()!.bytes;
    }
  }
}
