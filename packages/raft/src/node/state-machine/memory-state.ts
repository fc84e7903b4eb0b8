import { copy, crc32c, equals, messageOf } from '@kontiki/std';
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

/** The states of the members that run in this process. */
const running: Set<MemoryState<unknown>> = new Set();

/** By directory, a checksum of the state that its last member in this process has changed and left. */
const leftStates: Map<string, string> = new Map();
const MAX_LEFT_STATES = 1_000;

const REMEDY = 'create a new state machine, with an empty state, for each call of startRaftNode';
const RESTORE_REMEDY =
  'it must read what stateMachine.snapshot returns. Note that JSON.stringify makes {} of a Map or Set, so pass [...map]';
const SHARED = `another member uses this stateMachine: ${REMEDY}`;
const STILL_EMPTY =
  'stateMachine.restore has read a snapshot with data, and the state is still empty: it must replace the state that ' +
  'stateMachine.snapshot returns, and not a new variable';

/**
 * A {@link ReplicatedStateMachine} that a member has claimed. A member applies its log from the last snapshot on, so a
 * state that another start has filled would get commands twice. One whose snapshot shows no change may be used again.
 */
export class MemoryState<Result> {
  readonly #stateMachine: ReplicatedStateMachine<Result>;
  readonly #usage: Usage;
  /** Set if the member has started with an empty state. */
  #directory: string | undefined;
  #isUntouched = true;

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
    running.add(this);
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

  apply(command: Uint8Array, index: LogIndex): Result {
    if (this.#isUntouched && this.#isChangedByOther()) throw invalid(SHARED);
    this.#isUntouched = false;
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
    this.#isUntouched = false;
    return this.#restore(snapshot, 'a snapshot');
  }

  /** The next snapshot would make the loss permanent. @throws RaftError APPLY_FAILED */
  checkRestored(snapshotBytes: number): void {
    if (snapshotBytes > (this.#usage.initial?.length ?? Infinity) && this.#isInitial())
      throw new RaftError('APPLY_FAILED', STILL_EMPTY);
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
    running.delete(this);
    const { initial } = this.#usage;
    if (this.#directory === undefined || initial === undefined) return;
    const left = copyOfState(this.#stateMachine);
    if (left === undefined || equals(left, initial)) return;
    if (leftStates.size >= MAX_LEFT_STATES) leftStates.delete(leftStates.keys().next().value!);
    leftStates.set(this.#directory, checksumOf(left));
  }

  /** Whether the state has changed without this member, to that of another one: both close over the same variable. */
  #isChangedByOther(): boolean {
    const others = [...running].filter((other) => !other.#isUntouched);
    if (others.length === 0 || this.#usage.initial === undefined || this.#isInitial()) return false;
    const own = copyOfState(this.#stateMachine) ?? new Uint8Array();
    return others.some((other) => equals(own, copyOfState(other.#stateMachine) ?? new Uint8Array()));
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
  return content instanceof Uint8Array ? copy(content) : undefined;
}
