import { copy, equals, isBytes, messageOf } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import { invalid } from '../../options.js';
import type { LogIndex } from '../../types.js';
import type { ReplicatedStateMachine, SnapshotChunks, SnapshotContent } from '../replicated-state-machine.js';
import { checkSnapshot } from './check-snapshot.js';
import { restoreFrom } from './restore-from.js';

interface Usage {
  /** The state at the first start, if `snapshot` gives it at once. */
  readonly initial: Uint8Array | undefined;
  claims: number;
  hasApplied: boolean;
  hasRestored: boolean;
}

const usages: WeakMap<object, Usage> = new WeakMap();

const REMEDY = 'create a new state machine, with an empty state, for each call of startRaftNode';
const RESTORE_REMEDY =
  'it must read what stateMachine.snapshot returns. Note that JSON.stringify makes {} of a Map or Set, so pass [...map]';
const SHARED = `another member uses this stateMachine: ${REMEDY}`;

/**
 * A {@link ReplicatedStateMachine} that a member has claimed. A member applies its log from the last snapshot on, so a
 * state that another start has filled would get commands twice. So an object that was used before is refused, unless its
 * snapshot shows no change. A new object is never judged by its snapshots.
 */
export class MemoryState<Result> {
  readonly #stateMachine: ReplicatedStateMachine<Result>;
  readonly #usage: Usage;

  /** @throws RaftError INVALID_OPTIONS if a member has the state, or has changed it; APPLY_FAILED if `snapshot` gives no bytes */
  constructor(stateMachine: ReplicatedStateMachine<Result>) {
    this.#stateMachine = stateMachine;
    const known = usages.get(stateMachine);
    const usage = known ?? {
      initial: copyOfState(stateMachine, checkSnapshot),
      claims: 0,
      hasApplied: false,
      hasRestored: false,
    };
    this.#usage = usage;
    if (usage.claims > 0 && !(usage.initial?.length === 0 && this.#isInitial())) throw invalid(SHARED);
    if (usage.hasApplied && !this.#isInitial())
      throw invalid(`this stateMachine has applied commands, and would get them again: ${REMEDY}`);
    usage.claims++;
    usages.set(stateMachine, usage);
  }

  /** For a start that has no snapshot to replace the state. @throws RaftError INVALID_OPTIONS */
  checkEmpty(): void {
    if (this.#usage.hasRestored && !this.#isInitial())
      throw invalid(`this stateMachine has the snapshot of an earlier start: ${REMEDY}`);
  }

  /**
   * For a start that has no snapshot. The log is shortened after each snapshot, so a `restore` that cannot read one must be
   * found before. Only the empty state can be restored without a risk to it.
   *
   * @throws RaftError APPLY_FAILED
   */
  async checkRestore(): Promise<void> {
    const { initial } = this.#usage;
    if (initial === undefined || initial.length === 0) return;
    async function* chunks(): AsyncGenerator<Uint8Array, void, undefined> {
      yield copy(initial!);
    }
    await restoreFrom(
      chunks(),
      (content) => this.#restore(content, 'the snapshot of the empty state'),
      () => initial,
    );
  }

  apply(command: Buffer, index: LogIndex): Result {
    this.#usage.hasApplied = true;
    const result = this.#stateMachine.apply(command, index);
    if (this.#usage.claims > 1 && !this.#isInitial()) throw invalid(SHARED);
    return result;
  }

  snapshot(): SnapshotChunks {
    return this.#stateMachine.snapshot();
  }

  restore(snapshot: SnapshotContent): Promise<void> {
    this.#usage.hasRestored = true;
    return this.#restore(snapshot, 'a snapshot');
  }

  async #restore(snapshot: SnapshotContent, name: string): Promise<void> {
    try {
      await this.#stateMachine.restore(snapshot);
    } catch (cause) {
      const message = `stateMachine.restore has failed for ${name} (${messageOf(cause)}): ${RESTORE_REMEDY}`;
      throw new RaftError('APPLY_FAILED', message, { cause });
    }
  }

  /** Must be called once, when the member has stopped or its start has failed. */
  release(): void {
    this.#usage.claims--;
  }

  #isInitial(): boolean {
    const { initial } = this.#usage;
    const current = initial && copyOfState(this.#stateMachine);
    return initial !== undefined && current !== undefined && equals(current, initial);
  }
}

/**
 * @param check  gets the result of `snapshot`, if there is one. An empty state may have none yet.
 * @returns `undefined` unless `snapshot` returns the whole state at once
 */
export function copyOfState(
  stateMachine: { snapshot(): SnapshotChunks },
  check?: (content: SnapshotChunks) => void,
): Uint8Array | undefined {
  let content: SnapshotChunks;
  try {
    content = stateMachine.snapshot();
  } catch {
    // The first real snapshot reports the error.
    return undefined;
  }
  if (content instanceof Promise) content.catch(() => {});
  if (content !== undefined && content !== null) check?.(content);
  return isBytes(content) ? copy(content) : undefined;
}
