import { Deferred } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { CommandId } from '../node/commands/command-sessions.js';
import { isRefusal } from '../node/commands/repeat-until-timeout.js';
import type { NodeInternals } from '../node/node-parts.js';
import { encodeCommand } from '../node/state-machine/node-state-machine.js';
import type { Term } from '../types.js';
import type { LimitedCall } from './limited-call.js';

export interface PendingWrite {
  readonly command: Uint8Array;
  readonly call: LimitedCall<boolean>;
}

/**
 * Consecutive writes that are proposed and retried together. They must fit into one message.
 *
 * Each attempt has all of them, and is sent in one term only, so the log gets a prefix of the group from it. Members
 * skip copies of a command. The writes therefore apply in their order, however attempts are lost, delayed or repeated.
 */
export class WriteGroup {
  readonly #node: NodeInternals<boolean>;
  readonly #ids: CommandId[] = [];
  readonly #entries: Uint8Array[] = [];
  readonly #finished: Deferred<void> = new Deferred();
  #unfinished: number;
  #attempts = 0;

  /** The previous group must have finished. Then `pendingFrom` in these ids makes members skip its late copies. */
  constructor(node: NodeInternals<boolean>, writes: readonly PendingWrite[]) {
    this.#node = node;
    this.#unfinished = writes.length;
    for (const { command, call } of writes) {
      const { id, result } = node.commands.add();
      this.#ids.push(id);
      this.#entries.push(encodeCommand(id, command));
      call.isSent = true;
      result.then(
        (isMet) => {
          this.#finishOne();
          call.resolve(isMet);
        },
        (error: unknown) => {
          this.#finishOne();
          call.reject(error);
        },
      );
    }
  }

  /** Resolves when all writes are applied, or the group is cancelled. */
  get finished(): Promise<void> {
    return this.#finished.promise;
  }

  get isFinished(): boolean {
    return this.#unfinished === 0;
  }

  /** Sends the group to the leader of `term`, and repeats that while the term lasts. Replaces the previous attempt. */
  propose(term: Term): void {
    const { driver, ports, tickMs } = this.#node;
    const attempt = ++this.#attempts;
    const isObsolete = (): boolean => this.isFinished || attempt !== this.#attempts || driver.status().term !== term;
    driver.proposeBatch({
      take: () => this.#entries,
      // The driver asks immediately before it appends or forwards entries.
      get settled() {
        return isObsolete();
      },
      fail: (error, from) => {
        if (isObsolete()) return;
        if (attempt === 1 && from === 0 && isRefusal(error)) this.cancel(error);
        else ports.clock.after(tickMs, () => isObsolete() || this.propose(term));
      },
    });
  }

  /** Finishes the writes that a restored snapshot contains. */
  onRestore(): void {
    const { commands, stateMachine } = this.#node;
    const error = new RaftError('RESULT_UNKNOWN', 'the command is applied, but this member got it within a snapshot');
    for (const id of this.#ids) if (stateMachine.records.sessions.has(id)) commands.reject(id, error);
  }

  /** Stops the attempts. What was sent may still be applied, but not after a write of a later group. */
  cancel(error?: unknown): void {
    this.#attempts++;
    for (const id of this.#ids) this.#node.commands.reject(id, error);
  }

  #finishOne(): void {
    if (--this.#unfinished === 0) this.#finished.resolve();
  }
}
