import { EMPTY } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { NodeInternals } from '../node/node-parts.js';
import { resolveOptions } from '../options.js';
import { entryBytes, NO_NODE, type Term } from '../types.js';
import type { Bounds } from './checked-cursor.js';
import { type CallLimits, LimitedCall } from './limited-call.js';
import type { EarlierChange } from './small-clear.js';
import { decodeWrite } from './write.js';
import { type PendingWrite, WriteGroup } from './write-group.js';

/** Keeps later writes in the queue until it is removed. */
export interface Barrier {
  /** Called, possibly several times, when everything before the barrier has finished. */
  readonly onFirst?: () => void;
  /** The range that its caller is going to clear. */
  readonly clears?: Bounds;
  /** Called once, when few changes are left before the barrier, with all of them. */
  readonly onNear?: (earlier: readonly EarlierChange[]) => void;
}

interface QueuedWrite extends PendingWrite {
  /** The barrier whose place it has taken. */
  readonly place: Barrier | undefined;
}

const MIB = 1024 * 1024;
/** Upper limit of what an entry and the id of a command add to its size. */
const OVERHEAD_BYTES: number = entryBytes({ data: EMPTY }) + 24;
const MAX_GROUP_WRITES = 4096;
/** Each clear is compared with at most so many earlier changes, of at most so many bytes. */
const LOOKAHEAD = { changes: 1024, bytes: MIB };

/** Applies the writes of one instance in the order of their calls, with one {@link WriteGroup} in flight. */
export class WriteQueue {
  /** With a fixed term: defined while a write that has timed out or was aborted is still in flight. */
  inDoubt: Promise<void> | undefined;
  readonly #node: NodeInternals<boolean>;
  readonly #limits: CallLimits;
  readonly #term: Term | undefined;
  readonly #maxGroupBytes: number;
  /** In the order of the calls. Each is its own key, except for a write that has replaced a barrier. */
  readonly #waiting: Map<object, QueuedWrite | Barrier> = new Map();
  /** Barriers whose `onNear` is still to be called. */
  readonly #distant: Set<Barrier> = new Set();
  /** Writes of the caller whose barrier is first. */
  readonly #priority: Set<QueuedWrite> = new Set();
  /** The writes of `#group` whose callers still wait. */
  readonly #sent: Set<PendingWrite> = new Set();
  #group: WriteGroup | undefined;
  #waitingBytes = 0;
  #isScheduled = false;

  /** @param term  if set, this member leads in that term, and nothing is proposed in another */
  constructor(node: NodeInternals<boolean>, limits: CallLimits, term: Term | undefined) {
    const { maxMessageBytes, maxUncommittedBytes } = resolveOptions(node.limits.raft);
    this.#node = node;
    this.#limits = limits;
    this.#term = term;
    this.#maxGroupBytes = Math.min(maxMessageBytes, maxUncommittedBytes, node.options.maxWaitingBytes ?? MIB);
    // If it rejects, the member has stopped, and `fail` is called.
    node.founding.pending?.then(this.#schedule, () => {});
  }

  /** @param hasPriority  for the caller whose barrier is first. @throws as `RaftNode.propose` rejects */
  add(command: Uint8Array, signal: AbortSignal | undefined, hasPriority: boolean): Promise<boolean> {
    const refusal = this.#refusalOf(command, hasPriority);
    if (refusal !== undefined) throw refusal;
    return this.#enqueue(command, signal, hasPriority);
  }

  /** Puts a write in the place of a barrier. @returns `undefined` if it exceeds a limit; the barrier then stays */
  replaceBarrier(barrier: Barrier, command: Uint8Array, signal: AbortSignal | undefined): Promise<boolean> | undefined {
    return this.#refusalOf(command, false) === undefined ? this.#enqueue(command, signal, false, barrier) : undefined;
  }

  addBarrier(barrier: Barrier): void {
    this.#waiting.set(barrier, barrier);
    if (barrier.onNear !== undefined) this.#distant.add(barrier);
    if (barrier.onFirst !== undefined) this.#schedule();
  }

  removeBarrier(barrier: Barrier): void {
    this.#waiting.delete(barrier);
    this.#distant.delete(barrier);
    this.#schedule();
  }

  onLeaderChange(): void {
    const { leader, term } = this.#node.driver.status();
    if (leader === NO_NODE) return;
    this.#group?.propose(this.#term ?? term);
    this.#schedule();
  }

  onRestore(): void {
    this.#group?.onRestore();
  }

  /** Rejects all writes. */
  fail(error: unknown): void {
    this.#group?.cancel(error);
    for (const each of [...this.#priority, ...this.#waiting.values()]) if ('call' in each) each.call.reject(error);
  }

  #enqueue(
    command: Uint8Array,
    signal: AbortSignal | undefined,
    hasPriority: boolean,
    place?: Barrier,
  ): Promise<boolean> {
    const call = new LimitedCall<boolean>(this.#limits, signal, () => this.#onSettled(write));
    const write: QueuedWrite = { command, call, place };
    if (hasPriority) this.#priority.add(write);
    else this.#waiting.set(place ?? write, write);
    this.#waitingBytes += command.length;
    this.#node.commands.queued++;
    this.#schedule();
    return call.promise;
  }

  #refusalOf({ length }: Uint8Array, hasPriority: boolean): RaftError | undefined {
    const { options, commands } = this.#node;
    const { maxCommandBytes = 16 * MIB, maxWaitingBytes = 64 * MIB, maxWaitingProposals = Infinity } = options;
    if (length > maxCommandBytes) {
      return new RaftError('COMMAND_TOO_LARGE', `the command has ${length} bytes, more than ${maxCommandBytes}`);
    }
    // There is one at a time, and the writes that fill the queue wait for it.
    if (hasPriority) return undefined;
    if (this.#waitingBytes > maxWaitingBytes || commands.size >= maxWaitingProposals) {
      return new RaftError('TOO_MANY_WAITING', `${commands.size} writes are pending: await some before starting more`);
    }
    return undefined;
  }

  #onSettled(write: QueuedWrite): void {
    if (!this.#sent.delete(write)) {
      this.#dequeue(write);
      this.#schedule();
    } else if (this.#term === undefined) {
      // Further attempts could overwrite, much later, what other members have written meanwhile.
      if (this.#sent.size === 0 && !this.#group!.isFinished) this.#group!.cancel();
    } else if (write.call.hasFailed) {
      this.inDoubt = this.#group!.finished;
    }
  }

  #dequeue(write: QueuedWrite): void {
    if (!this.#waiting.delete(write.place ?? write)) this.#priority.delete(write);
    this.#waitingBytes -= write.command.length;
    this.#node.commands.queued--;
  }

  /** The writes of one event-loop iteration share a group. */
  readonly #schedule = (): void => {
    if (this.#isScheduled || this.#group !== undefined || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    this.#node.ports.scheduler.soon(() => {
      this.#isScheduled = false;
      this.#sendNext();
    });
  };

  /** No group may be in flight, so that every earlier write is either in the store or in the queue. */
  #lookAhead(): void {
    const earlier: EarlierChange[] = [];
    let bytes = 0;
    for (const next of this.#waiting.values()) {
      if (this.#distant.size === 0 || earlier.length > LOOKAHEAD.changes) return;
      if ('call' in next) {
        bytes += next.command.length;
        if (bytes > LOOKAHEAD.bytes) return;
        for (const change of decodeWrite(next.command).changes) earlier.push(change);
      } else {
        if (this.#distant.delete(next)) next.onNear?.([...earlier]);
        if (next.clears !== undefined) earlier.push(next.clears);
      }
    }
  }

  #sendNext(): void {
    const { driver, founding } = this.#node;
    const { leader, term } = driver.status();
    if (leader === NO_NODE || founding.pending !== undefined) return;
    this.#lookAhead();
    let bytes = 0;
    for (const next of this.#priority.size > 0 ? this.#priority : this.#waiting.values()) {
      if (!('call' in next)) {
        if (this.#sent.size === 0) next.onFirst?.();
        break;
      }
      bytes += next.command.length + OVERHEAD_BYTES;
      if (this.#sent.size === MAX_GROUP_WRITES || (this.#sent.size > 0 && bytes > this.#maxGroupBytes)) break;
      this.#dequeue(next);
      this.#sent.add(next);
    }
    if (this.#sent.size === 0) return;
    this.#group = new WriteGroup(this.#node, [...this.#sent]);
    this.#group.propose(this.#term ?? term);
    void this.#group.finished.then(() => {
      this.#group = undefined;
      this.inDoubt = undefined;
      this.#schedule();
    });
  }
}
