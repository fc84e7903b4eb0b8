import type { Buffer } from 'node:buffer';
import { concat, type Synchronous } from '@kontiki/std';
import type { LogIndex } from '../types.js';

/**
 * `Synchronous<Result>` if the type is known, and `unknown` in generic code, where nothing could be assigned to that conditional
 * type. While the key cannot be evaluated, its branch with `any` is left out of its constraint.
 */
type SynchronousIfKnown<Result> = {
  generic: unknown;
  [known: number]: unknown extends Result ? unknown : Synchronous<Result>;
  // biome-ignore lint/suspicious/noExplicitAny: see above
}[[Result] extends [never] ? 'generic' : any];

/**
 * The state that all members replicate. It lives in memory: after a restart it is restored from the last snapshot, and the
 * commands since then are applied again. So each start needs a new object, whose state is empty.
 */
export interface ReplicatedStateMachine<Result> {
  /**
   * Applies a command and returns its result, with which `propose` resolves.
   * - Must be synchronous and deterministic: the same commands in the same order give the same state on every member. So it reads
   *   no clock and no random numbers; the caller puts them into the command. If it returns a promise, the member stops:
   *   a state on disk is a {@link DiskStateMachine}.
   * - Must not throw: a command cannot be skipped, so the member stops. Return errors as results.
   */
  apply(command: Buffer, index: LogIndex): Result;
  /** An `async` method does not have this signature. */
  apply(command: Buffer, index: LogIndex): SynchronousIfKnown<Result>;
  /**
   * Returns the whole state, at once or in chunks. The member copies the bytes, and applies no command until it has the
   * last chunk.
   */
  snapshot(): SnapshotChunks;
  /**
   * Reads a snapshot, and replaces the whole state by it. No command is applied until it has resolved. A start without
   * a stored snapshot tries it on the snapshot of the empty state.
   */
  restore(snapshot: SnapshotContent): Promise<void> | void;
}

/** A command in the log. */
export interface CommittedCommand {
  /** A member passes a `Buffer`. */
  readonly command: Uint8Array;
  readonly index: LogIndex;
}

/**
 * A state that has its own storage, and may be larger than the memory. It stores the index of the last command together with
 * its data, so after a restart it gets only the later commands.
 *
 * `applyBatch`, `snapshot` and `restore` are called one at a time. If one of the methods rejects, the member stops; only a
 * failed `snapshot` is tried again.
 */
export interface DiskStateMachine<Result> {
  /**
   * Called once, before the other methods. Returns the stored index; 0 for an empty state.
   *
   * @param owner the same at every start of a member, and different for all others. Should be stored, and the storage of
   *   another owner rejected.
   * @param history its `id` should be stored too, and a storage rejected whose stored id and index it does not include.
   */
  open(owner: string, history: StateHistory): Promise<LogIndex> | LogIndex;
  /**
   * Applies commands in their order, and returns a result for each.
   * - Must store its changes and `index` atomically: after a crash, the state is that of the index which `open` returns.
   * - Must be deterministic, however the commands are divided into batches. Return errors as results.
   * - Must make the changes durable before it resolves, unless there is a `flush`.
   */
  applyBatch(commands: readonly CommittedCommand[], index: LogIndex): Promise<readonly Result[]>;
  /** Makes everything durable that was applied or restored before the call. The log is shortened afterwards. */
  flush?(): Promise<void>;
  /**
   * Returns the whole state in chunks, for a member that is far behind or for `saveSnapshot`. Commands are applied again once
   * the first chunk is there, so the chunks must come from a view that does not change, such as a read transaction.
   */
  snapshot(): SnapshotChunks;
  /**
   * Replaces the whole state by a snapshot. Must store `index` last, when all the rest is durable: after a crash before that,
   * `restore` is called again before any other use of the state.
   */
  restore(snapshot: SnapshotContent, index: LogIndex): Promise<void>;
}

/** The history of a member's log. A recovery begins a new one, in which later indexes mean other commands. */
export interface StateHistory {
  /** Equal to `owner` until the first recovery. */
  readonly id: string;
  /** Whether a state that was written in the history `id`, up to `index`, is a state of this history. */
  includes(id: string, index: LogIndex): boolean;
}

/** Whether a state machine is of the kind that has its own storage. */
export function isOnDisk<Result>(
  stateMachine: ReplicatedStateMachine<Result> | DiskStateMachine<Result>,
): stateMachine is DiskStateMachine<Result> {
  return 'applyBatch' in stateMachine && !('apply' in stateMachine);
}

export type SnapshotChunks = Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** The content of a snapshot, to be read once: in chunks (`for await (const chunk of snapshot)`), or as bytes or text. */
export class SnapshotContent implements AsyncIterable<Uint8Array> {
  readonly #chunks: AsyncIterable<Uint8Array>;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks;
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return this.#chunks[Symbol.asyncIterator]();
  }

  async bytes(): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of this) chunks.push(chunk);
    // Not from Node's pool, so that a typed array over its `buffer` has only the snapshot.
    return globalThis.Buffer.from(concat(chunks).buffer);
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(await this.bytes());
  }

  /** The content has not been read yet, so it cannot be converted at once. */
  toString(): never {
    throw new TypeError('a snapshot is read asynchronously: make restore async, and use await snapshot.text()');
  }
}
