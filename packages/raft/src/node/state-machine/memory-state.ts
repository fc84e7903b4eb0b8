import { copy, crc32c, equals } from '@kontiki/std';
import { invalid } from '../../options.js';
import type { LogIndex } from '../../types.js';
import type { ReplicatedStateMachine, SnapshotChunks, SnapshotContent } from '../replicated-state-machine.js';

interface Usage {
  /** The state at the first start, if `snapshot` gives it at once. */
  readonly initial: Uint8Array | undefined;
  claims: number;
  hasApplied: boolean;
  hasRestored: boolean;
}

const usages: WeakMap<object, Usage> = new WeakMap();

/** By directory, a checksum of the state that its last member in this process has changed and left. */
const leftStates: Map<string, string> = new Map();
const MAX_LEFT_STATES = 1_000;

const REMEDY = 'create a new state machine, with an empty state, for each call of startRaftNode';
const SHARED = `another member uses this stateMachine: ${REMEDY}`;

/**
 * A {@link ReplicatedStateMachine} that a member has claimed. A member applies its log from the last snapshot on, so a
 * state that another start has filled would get commands twice. One whose snapshot shows no change may be used again.
 */
export class MemoryState<Result> {
  readonly #stateMachine: ReplicatedStateMachine<Result>;
  readonly #usage: Usage;
  /** Set if the member has started with an empty state. */
  #directory: string | undefined;

  /** @throws RaftError INVALID_OPTIONS if a member has the state, or has changed it */
  constructor(stateMachine: ReplicatedStateMachine<Result>) {
    this.#stateMachine = stateMachine;
    const known = usages.get(stateMachine);
    const usage = known ?? { initial: copyOfState(stateMachine), claims: 0, hasApplied: false, hasRestored: false };
    this.#usage = usage;
    if (usage.claims > 0 && !(usage.initial?.length === 0 && this.#isInitial())) throw invalid(SHARED);
    if (usage.hasApplied && !this.#isInitial())
      throw invalid(`this stateMachine has applied commands, and would get them again: ${REMEDY}`);
    usage.claims++;
    usages.set(stateMachine, usage);
  }

  /** For a start that has no snapshot to replace the state. @throws RaftError INVALID_OPTIONS */
  checkEmpty(directory: string): void {
    if (this.#usage.hasRestored && !this.#isInitial())
      throw invalid(`this stateMachine has the snapshot of an earlier start: ${REMEDY}`);
    const { initial } = this.#usage;
    // A new object may close over the variables of the old one.
    if (initial !== undefined && leftStates.get(directory) === checksumOf(initial))
      throw invalid(`this stateMachine has the state of an earlier start, and would get its commands again: ${REMEDY}`);
    this.#directory = directory;
  }

  apply(command: Uint8Array, index: LogIndex): Result {
    this.#usage.hasApplied = true;
    const result = this.#stateMachine.apply(command, index);
    if (this.#usage.claims > 1 && !this.#isInitial()) throw invalid(SHARED);
    return result;
  }

  snapshot(): SnapshotChunks {
    return this.#stateMachine.snapshot();
  }

  restore(snapshot: SnapshotContent): Promise<void> | void {
    this.#usage.hasRestored = true;
    return this.#stateMachine.restore(snapshot);
  }

  /** Must be called once, when the member has stopped or its start has failed. */
  release(): void {
    this.#usage.claims--;
    const { initial } = this.#usage;
    if (this.#directory === undefined || initial === undefined) return;
    const left = copyOfState(this.#stateMachine);
    if (left === undefined || equals(left, initial)) return;
    if (leftStates.size >= MAX_LEFT_STATES) leftStates.delete(leftStates.keys().next().value!);
    leftStates.set(this.#directory, checksumOf(left));
  }

  #isInitial(): boolean {
    const { initial } = this.#usage;
    const current = initial && copyOfState(this.#stateMachine);
    return initial !== undefined && current !== undefined && equals(current, initial);
  }
}

function checksumOf(state: Uint8Array): string {
  return `${state.length} ${crc32c(state)}`;
}

/** @returns `undefined` unless `snapshot` returns the whole state at once */
export function copyOfState(stateMachine: { snapshot(): unknown }): Uint8Array | undefined {
  try {
    const content = stateMachine.snapshot();
    // The first real snapshot reports a wrong result, or an error.
    if (content instanceof Promise) content.catch(() => {});
    return content instanceof Uint8Array ? copy(content) : undefined;
  } catch {
    return undefined;
  }
}
