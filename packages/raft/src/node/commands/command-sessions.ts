import type { ByteReader, ByteWriter } from '../encoding/bytes.js';

/**
 * Sessions that are remembered. A session is one run of a member, so only the retries of one that has not applied anything for
 * this many later runs could be applied twice.
 */
const MAX_SESSIONS = 1000;

/** Identifies a command, also when it is proposed again. */
export interface CommandId {
  /** Random: one run of one member. */
  readonly session: bigint;
  /** Counts the commands of the session. */
  readonly sequence: number;
  /** All earlier commands of the session have a result, or have been given up: none of them may be applied any more. */
  readonly pendingFrom: number;
}

interface Session {
  pendingFrom: number;
  /** From `pendingFrom` on. */
  readonly applied: Set<number>;
}

/**
 * Remembers which commands were applied, so that a command whose response was lost can be proposed again (dissertation §6.3).
 * Part of the replicated state: equal on all members.
 */
export class CommandSessions {
  /** The least recently used first. */
  readonly #sessions = new Map<bigint, Session>();

  /** Whether no command was ever applied. */
  get isEmpty(): boolean {
    return this.#sessions.size === 0;
  }

  /** Whether a command that its member still waits for was applied. */
  has({ session, sequence }: CommandId): boolean {
    return this.#sessions.get(session)?.applied.has(sequence) === true;
  }

  /** @returns false if the command was applied before */
  add({ session: id, sequence, pendingFrom }: CommandId): boolean {
    const session = this.#sessions.get(id) ?? { pendingFrom: 0, applied: new Set() };
    this.#sessions.delete(id);
    this.#sessions.set(id, session);
    if (this.#sessions.size > MAX_SESSIONS) this.#sessions.delete(this.#sessions.keys().next().value!);
    const isNew = sequence >= session.pendingFrom && !session.applied.has(sequence);
    if (isNew) session.applied.add(sequence);
    for (; session.pendingFrom < pendingFrom; session.pendingFrom++) session.applied.delete(session.pendingFrom);
    return isNew;
  }

  write(to: ByteWriter): void {
    to.number(this.#sessions.size);
    for (const [id, { pendingFrom, applied }] of this.#sessions) {
      to.id(id).number(pendingFrom).number(applied.size);
      for (const sequence of applied) to.number(sequence);
    }
  }

  read(from: ByteReader): void {
    this.#sessions.clear();
    for (let sessions = from.number(); sessions > 0; sessions--) {
      const id = from.id();
      const session: Session = { pendingFrom: from.number(), applied: new Set() };
      for (let count = from.number(); count > 0; count--) session.applied.add(from.number());
      this.#sessions.set(id, session);
    }
  }
}
