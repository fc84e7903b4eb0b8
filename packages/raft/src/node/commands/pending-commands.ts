import { Deferred, type Random } from '@kontiki/std';
import type { CommandId } from './command-sessions.js';

/**
 * The commands of this run of the member whose callers wait for a result. A command keeps its id when it is proposed again, and
 * its result comes from the first copy that is applied.
 */
export class PendingCommands<Result> {
  /** Commands that wait for their turn, and have no id yet. */
  queued = 0;
  readonly #session: bigint;
  /** By sequence, ascending. */
  readonly #pending = new Map<number, Deferred<Result>>();
  #next = 0;

  constructor(random: Random) {
    this.#session = random.bits64();
  }

  add(): { readonly id: CommandId; readonly result: Promise<Result> } {
    const sequence = this.#next++;
    const result = new Deferred<Result>();
    this.#pending.set(sequence, result);
    const pendingFrom = this.#pending.keys().next().value!;
    return { id: { session: this.#session, sequence, pendingFrom }, result: result.promise };
  }

  get size(): number {
    return this.#pending.size + this.queued;
  }

  isPending({ sequence }: CommandId): boolean {
    return this.#pending.has(sequence);
  }

  /** No effect if the command is of another member, or its caller has given up. */
  resolve({ session, sequence }: CommandId, result: Result): void {
    if (session !== this.#session) return;
    this.#pending.get(sequence)?.resolve(result);
    this.#pending.delete(sequence);
  }

  reject({ sequence }: CommandId, error: unknown): void {
    this.#pending.get(sequence)?.reject(error);
    this.#pending.delete(sequence);
  }
}
