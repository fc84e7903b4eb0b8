import { messageOf, synchronous } from '@kontiki/std';
import { RaftError } from '../errors.js';
import { decodeChange } from '../membership/codec.js';
import type { RawNode } from '../raw-node.js';
import type { Entry } from '../types.js';
import type { Applied, AsyncStateMachine } from './ports.js';
import type { ProposalPromises } from './proposal-promises.js';

/** Passes committed entries to the state machine and resolves the promises of their proposals. */
export class Applier<Outcome> {
  readonly #node: RawNode;
  readonly #stateMachine: AsyncStateMachine<Outcome>;
  readonly #proposals: ProposalPromises<Outcome>;
  #isClosed = false;

  constructor(node: RawNode, stateMachine: AsyncStateMachine<Outcome>, proposals: ProposalPromises<Outcome>) {
    this.#node = node;
    this.#stateMachine = stateMachine;
    this.#proposals = proposals;
  }

  /**
   * Consecutive normal entries are applied in one call, membership changes one by one. Throws RaftError APPLY_FAILED.
   *
   * @returns a promise only if the state machine has returned one
   */
  apply(entries: readonly Entry[]): Promise<void> | undefined {
    for (let at = 0; at < entries.length;) {
      const entry = entries[at]!;
      let end = at + 1;
      try {
        if (entry.kind === 'normal') {
          while (end < entries.length && entries[end]!.kind === 'normal') end++;
          const applied = this.#stateMachine.apply(end - at === entries.length ? entries : entries.slice(at, end));
          if ('then' in applied) return this.#continue(applied, entry, entries.slice(end));
          this.#resolve(applied);
        } else {
          this.#applyChange(entry);
        }
      } catch (error) {
        throw failure(entry, error);
      }
      at = end;
    }
    return undefined;
  }

  /** The rest of a batch that waits for the state machine is not applied. */
  close(): void {
    this.#isClosed = true;
  }

  async #continue(applying: Promise<readonly Applied<Outcome>[]>, first: Entry, rest: readonly Entry[]): Promise<void> {
    try {
      this.#resolve(await applying);
    } catch (error) {
      throw failure(first, error);
    }
    if (!this.#isClosed) await this.apply(rest);
  }

  #resolve(applied: readonly Applied<Outcome>[]): void {
    for (const { id, outcome } of applied) if (id !== undefined) this.#proposals.resolve(id, outcome);
  }

  #applyChange(entry: Entry): void {
    const change = decodeChange(entry);
    const admitted = synchronous(this.#stateMachine.admits?.(change), 'admits') ?? true;
    const { confState, effective } = admitted
      ? this.#node.applyChange(change)
      : { confState: this.#node.confState, effective: false };
    const applied = synchronous(this.#stateMachine.applyChange?.(entry, change, confState, effective), 'applyChange');
    if (applied?.id !== undefined) this.#proposals.resolve(applied.id, applied.outcome);
  }
}

function failure({ index }: Entry, cause: unknown): RaftError {
  return new RaftError('APPLY_FAILED', `applying failed at or after entry ${index}: ${messageOf(cause)}`, { cause });
}
