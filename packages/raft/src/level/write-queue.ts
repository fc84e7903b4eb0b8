import { EMPTY } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { NodeInternals } from '../node/node-parts.js';
import { resolveOptions } from '../options.js';
import { entryBytes, NO_NODE, type Term } from '../types.js';
import { type CallLimits, LimitedCall } from './limited-call.js';
import { type PendingWrite, WriteGroup } from './write-group.js';

/** Keeps later writes in the queue until it is removed. */
export interface Barrier {
  /** Called, possibly several times, when everything before the barrier has finished. */
  readonly onFirst?: () => void;
}

const MIB = 1024 * 1024;
/** Upper limit of what an entry and the id of a command add to its size. */
const OVERHEAD_BYTES: number = entryBytes({ data: EMPTY }) + 24;
const MAX_GROUP_WRITES = 4096;

/** Applies the writes of one instance in the order of their calls, with one {@link WriteGroup} in flight. */
export class WriteQueue {
  /** With a fixed term: defined while a write that has timed out or was aborted is still in flight. */
  inDoubt: Promise<void> | undefined;
  readonly #node: NodeInternals<boolean>;
  readonly #limits: CallLimits;
  readonly #term: Term | undefined;
  readonly #maxGroupBytes: number;
  /** In the order of the calls. */
  readonly #waiting: Set<PendingWrite | Barrier> = new Set();
  /** Writes of the caller whose barrier is first. */
  readonly #priority: Set<PendingWrite> = new Set();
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
    this.#checkLimits(command);
    const write: PendingWrite = { command, call: new LimitedCall(this.#limits, signal, () => this.#onSettled(write)) };
    (hasPriority ? this.#priority : this.#waiting).add(write);
    this.#waitingBytes += command.length;
    this.#node.commands.queued++;
    this.#schedule();
    return write.call.promise;
  }

  addBarrier(barrier: Barrier): void {
    this.#waiting.add(barrier);
    if (barrier.onFirst !== undefined) this.#schedule();
  }

  removeBarrier(barrier: Barrier): void {
    this.#waiting.delete(barrier);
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
    for (const each of [...this.#priority, ...this.#waiting]) if ('call' in each) each.call.reject(error);
  }

  #checkLimits({ length }: Uint8Array): void {
    const { options, commands } = this.#node;
    const { maxCommandBytes = 16 * MIB, maxWaitingBytes = 64 * MIB, maxWaitingProposals = Infinity } = options;
    if (length > maxCommandBytes) {
      throw new RaftError('COMMAND_TOO_LARGE', `the command has ${length} bytes, more than ${maxCommandBytes}`);
    }
    if (this.#waitingBytes > maxWaitingBytes || commands.size >= maxWaitingProposals) {
      throw new RaftError('TOO_MANY_WAITING', `${commands.size} writes are pending: await some before starting more`);
    }
  }

  #onSettled(write: PendingWrite): void {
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

  #dequeue(write: PendingWrite): void {
    if (!this.#waiting.delete(write)) this.#priority.delete(write);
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

  #sendNext(): void {
    const { driver, founding } = this.#node;
    const { leader, term } = driver.status();
    if (leader === NO_NODE || founding.pending !== undefined) return;
    let bytes = 0;
    for (const next of this.#priority.size > 0 ? this.#priority : this.#waiting) {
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
