import { addAbortListener, Deferred } from '@kontiki/std';
import type { Message } from '../message.js';
import type { Leadership } from '../node/leadership/leadership.js';
import type { NodeInternals } from '../node/node-parts.js';
import type { RaftNode } from '../node/raft-node.js';
import type { RaftStatus } from '../status.js';
import { NO_NODE, type NodeId } from '../types.js';

/** How long a new leader without an instance waits for replies, which show who can take over. */
const HAND_OVER_TICKS = 3;

/** The cluster-wide lock of the exclusive mode: the leadership of one term, held by at most one instance. */
export class ExclusiveLock {
  readonly #node: RaftNode<boolean>;
  readonly #internals: NodeInternals<boolean>;
  /** Members whose writes were dropped. Each is logged once. */
  readonly #reported: Set<NodeId> = new Set();
  #standby: Deferred<Leadership> | undefined;
  #held: Leadership | undefined;
  #stopError: unknown;

  constructor(node: RaftNode<boolean>) {
    this.#node = node;
    this.#internals = node.internals();
    const { driver, transport } = this.#internals;
    transport.attach({
      receive: (message) => this.#receive(message),
      reportUnreachable: (id) => driver.reportUnreachable(id),
      reportSnapshot: (id, delivered) => driver.reportSnapshot(id, delivered),
      reportProcessExit: (id) => driver.reportProcessExit(id),
    });
    node.on('leadershipGained', (leadership) => this.#handOverWhileUnused(leadership));
  }

  /** Resolves when this member leads, and has applied all entries of earlier terms. One call at a time. */
  async acquire(): Promise<Leadership> {
    if (this.#stopError !== undefined) throw this.#stopError;
    const standby = new Deferred<Leadership>();
    const removeListener = this.#node.on('leadershipGained', (leadership) => {
      this.#node.ready.then(() => {
        if (!leadership.signal.aborted) standby.resolve(leadership);
      }, standby.reject);
    });
    this.#standby = standby;
    try {
      this.#held = await standby.promise;
      return this.#held;
    } finally {
      this.#standby = undefined;
      removeListener();
    }
  }

  /** Rejects the pending `acquire`, and later ones. */
  stop(error: unknown): void {
    this.#stopError ??= error;
    this.#standby?.reject(error);
  }

  /** If this member leads, transfers the leadership. Gives up after an election timeout, or if no voter can take it. */
  async handOver(): Promise<void> {
    const { leadership, ports, tickMs, electionTicks } = this.#internals;
    const { own } = leadership;
    if (own === undefined || !this.#transfer()) return;
    const done = new Deferred<void>();
    let ticks = 0;
    const timer = ports.clock.every(tickMs, () => {
      if (++ticks >= electionTicks || !this.#transfer()) done.resolve();
    });
    addAbortListener(own.signal, () => done.resolve());
    await done.promise;
    timer.cancel();
  }

  #handOverWhileUnused(leadership: Leadership): void {
    const { driver, ports, tickMs } = this.#internals;
    if (leadership.signal.aborted) return;
    const timer = ports.clock.every(HAND_OVER_TICKS * tickMs, () => {
      if (this.#held === leadership) timer.cancel();
      else if (this.#standby === undefined && driver.status().transferTarget === NO_NODE) this.#transfer();
    });
    addAbortListener(leadership.signal, () => timer.cancel());
  }

  /** @returns false if no voter can take over */
  #transfer(): boolean {
    const { driver } = this.#internals;
    const successor = chooseSuccessor(driver.status());
    if (successor !== undefined) driver.transferLeadership(successor);
    return successor !== undefined;
  }

  /** Drops forwarded writes, which would change the data without the active instance knowing. */
  #receive(message: Message): void {
    const { driver, options } = this.#internals;
    if (message.type !== 'propose') {
      driver.receive(message);
      return;
    }
    const entries = message.entries.filter(({ kind }) => kind !== 'normal');
    if (entries.length > 0) driver.receive({ ...message, entries });
    if (entries.length === message.entries.length || this.#reported.has(message.from)) return;
    this.#reported.add(message.from);
    options.logger?.warn('dropped writes of a member that is not exclusive: set exclusive on all members', {
      member: String(message.from),
    });
  }
}

/** The next reachable voter in cyclic order, so that members without a standby cannot keep choosing each other. */
function chooseSuccessor({ id, followers }: RaftStatus): NodeId | undefined {
  const others = [...followers.filter((each) => each.id > id), ...followers.filter((each) => each.id < id)];
  const voters = others.filter(({ learner, state }) => !learner && state === 'replicate');
  return (voters.find(({ active }) => active) ?? voters[0])?.id;
}
