import { checkBytes, Deferred, PATH } from '@kontiki/std';
import { RaftDriver } from '../driver/driver.js';
import { RaftError, type RaftErrorCode } from '../errors.js';
import { checker } from '../options.js';
import type { RaftStatus } from '../status.js';
import type { LogIndex, NodeId } from '../types.js';
import { driverOptionsOf, signalOf } from './check-options.js';
import { type Attempt, repeatUntilTimeout } from './commands/repeat-until-timeout.js';
import { type Leadership, type LeadershipEvents, LeadershipTracker } from './leadership/leadership.js';
import { CHECKS_PER_ELECTION, StuckLeader } from './leadership/stuck-leader.js';
import { Admission } from './membership/admission.js';
import { Founding } from './membership/founding.js';
import { type ChangeOptions, MemberChanges } from './membership/member-changes.js';
import { MemberLinks, type NodeMember } from './membership/member-links.js';
import { metricsOf, type NodeMetrics } from './metrics.js';
import type { NodeHandlers, NodeInternals, NodeParts } from './node-parts.js';
import type { AnyNodeOptions, CallOptions } from './options.js';
import { encodeCommand, proposalId } from './state-machine/node-state-machine.js';
import { randomId } from './storage/histories.js';
import { writeSavedSnapshot } from './storage/saved-snapshot.js';

/** A running member of a cluster. Each call may be made on any member, which forwards it to the leader. */
export class RaftNode<Result> {
  readonly id: NodeId;
  /** `host:port` at which peers reach this member. */
  readonly address: string;
  /**
   * Resolves when the cluster has a leader, and this member has applied everything that was committed before. Rejects with STOPPED if
   * the member ends first.
   */
  readonly ready: Promise<void>;
  /**
   * Resolves after `close`, or with `removed` after the member was removed from the cluster. Rejects if the member had to stop
   * itself, for example because its disk is full. Like an `error` event, this ends the process if it is not handled.
   */
  readonly closed: Promise<'closed' | 'removed'>;

  readonly #options: AnyNodeOptions<Result>;
  readonly #parts: NodeParts<Result>;
  readonly #driver: RaftDriver<unknown>;
  readonly #links: MemberLinks;
  readonly #changes: MemberChanges;
  readonly #founding: Founding;
  readonly #end = new Deferred<'closed' | 'removed'>();
  readonly #leadership = new LeadershipTracker();
  #stopping: Promise<void> | undefined;

  /** @internal Use {@link startRaftNode}. */
  constructor(options: AnyNodeOptions<Result>, parts: NodeParts<Result>) {
    const { storage, transport, stateMachine, snapshots, addresses, electionTicks } = parts;
    const { clock, random, scheduler } = parts.ports;
    const { id, tickMs = 100 } = options;
    this.id = id;
    this.address = transport.address;
    this.closed = this.#end.promise;
    this.#options = options;
    this.#parts = parts;
    this.#founding = new Founding({ identity: storage.identity, random, records: () => stateMachine.records });
    const driver = RaftDriver.start<unknown>({
      ...driverOptionsOf(options),
      ...parts.limits,
      ...{ transport, stateMachine, snapshots, clock, random, scheduler, writer: storage },
      raft: {
        ...parts.limits.raft,
        directReads: (leader) => parts.directReads(leader) && admission.knowsDirectReads(leader),
      },
      confState: storage.confState,
      log: storage.recovered,
      applied: storage.recovered.snapshot?.index ?? 0,
      // Then the call is repeated: the message to the leader may be lost.
      waitTicks: 3 * electionTicks,
      onState: (state) => {
        this.#leadership.update(state);
        if (state.role === 'leader') this.#beginToLead(this.#leadership.own!, electionTicks * tickMs);
        else this.#founding.follow(state.leader);
        options.onState?.(state);
      },
      onFatal: (error) => (isLogLost(error) ? this.#stopForGood(error) : this.fail(error)),
    });
    this.#driver = driver;
    // The driver has its own list of them.
    (storage.recovered.entries as unknown[]).length = 0;
    const context = { id, transport, clock, electionMs: electionTicks * tickMs, records: () => stateMachine.records };
    const links = new MemberLinks({
      ...context,
      identity: storage.identity,
      addresses,
      confState: () => driver.status().confState,
    });
    this.#links = links;
    this.#changes = new MemberChanges({
      ...{ ...context, driver, links, random, identity: storage.identity, logger: options.logger },
      catchUp: (signal) => this.#becomeCurrent(signal),
      call: (attempt, signal) => this.#call(attempt, 'PROPOSAL_TIMED_OUT', signal),
    });
    const admission: Admission = new Admission({
      ...{ ...context, storage, links },
      status: () => driver.status(),
      isStopping: () => this.#stopping !== undefined,
      stop: (error) => this.#stopForGood(error),
    });
    Object.assign(parts.handlers, {
      describe: (peer) => admission.describe(peer),
      admit: async (peer) => {
        await admission.admit(peer);
        this.peerConnected();
        void this.#changes.promoteIfDue(peer.from);
      },
      onRefused: (peer, code, reason) => admission.heeds(peer, code) && this.refused(code, reason),
      onMembers: () => this.connectMembers(),
    } satisfies NodeHandlers);
    transport.attach(driver);
    this.connectMembers();
    this.ready = this.#catchUp(admission);
    // It is an option to wait for it.
    this.ready.catch(() => {});
  }

  /**
   * Replicates a command. Resolves with the result of the state machine, when the command is durable on a majority and applied here.
   * It is applied once, also if the leader changes meanwhile.
   *
   * @throws RaftError COMMAND_TOO_LARGE, NO_LEADER, TOO_MANY_WAITING: the command will not be applied; PROPOSAL_TIMED_OUT, STOPPED: it
   *   may still be applied; RESULT_UNKNOWN: it is applied
   */
  propose(command: Uint8Array, options?: CallOptions): Promise<Result> {
    const signal = signalOf('propose', options);
    checkBytes(command, 'a command');
    const { maxCommandBytes = 16 * 1024 * 1024 } = this.#options;
    if (command.length > maxCommandBytes) {
      const message = `the command has ${command.length} bytes, more than ${maxCommandBytes}`;
      return Promise.reject(new RaftError('COMMAND_TOO_LARGE', message));
    }
    const { commands, window } = this.#parts;
    const { id, result } = commands.add();
    const data = encodeCommand(id, command);
    let turn: Promise<void> | undefined;
    try {
      turn = window?.enter(data.length, result);
    } catch (error) {
      commands.reject(id, error);
      return result;
    }
    const propose: Attempt<void> = async (aborted) => {
      if (turn !== undefined) await turn;
      if (commands.isPending(id)) await this.#driver.propose(proposalId(id), data, aborted);
      if (!commands.isPending(id)) return;
      // What was applied here was a copy.
      throw new RaftError('RESULT_UNKNOWN', 'the command is applied, but this member got it within a snapshot');
    };
    this.#call(propose, 'PROPOSAL_TIMED_OUT', signal).catch((error: unknown) => commands.reject(id, error));
    const founded = this.#founding.pending;
    if (founded === undefined) return result;
    const waited = this.#call(() => founded, 'PROPOSAL_TIMED_OUT', signal);
    // The error of the command comes first: it may promise that the command is not applied.
    waited.catch(() => {});
    return result.then((value) => waited.then(() => value));
  }

  /**
   * Calls `query` when the state on this member has everything that any member acknowledged before: a linearizable read. With a
   * state on disk, later commands are applied while the promise of a query is pending, but no snapshot is restored.
   *
   * @throws RaftError NO_LEADER, TOO_MANY_WAITING, STOPPED; the error of `query`
   */
  async read<T>(query: () => T, options?: CallOptions): Promise<T> {
    const signal = signalOf('read', options);
    await this.#call((aborted) => this.#becomeCurrent(aborted), 'NO_LEADER', signal);
    return this.#parts.stateMachine.query(query);
  }

  /**
   * Adds a member that does not vote, or corrects the address of one that has never connected. Then start it, with `join: true`;
   * when it is `ready`, add it as a voter.
   *
   * @throws RaftError INVALID_CHANGE, CHANGE_PENDING, and as {@link propose}
   */
  addLearner(id: NodeId, address: string, options?: ChangeOptions): Promise<void> {
    return this.#changes.make({ action: 'addLearner', node: id }, address, options);
  }

  /**
   * Makes a learner a voter when it has caught up, or adds a new voter. A new one that the majority would need, as beside a single voter,
   * is a learner until it has caught up; this member then promotes it.
   *
   * @param address not needed for a learner
   * @throws RaftError UNSAFE_CHANGE, and as {@link addLearner}
   */
  addVoter(id: NodeId, address = '', options?: ChangeOptions): Promise<void> {
    return this.#changes.make({ action: 'addVoter', node: id }, address, options);
  }

  /** Removes a member. If it runs, it ends; its id cannot be used again. @throws as {@link addVoter} */
  removeMember(id: NodeId, options?: ChangeOptions): Promise<void> {
    return this.#changes.make({ action: 'remove', node: id }, '', options);
  }

  /**
   * Writes the state to a file for `restoreRaftNode`, with everything that was acknowledged before. The file appears, or is
   * replaced, when it is complete and durable. Commands are applied meanwhile.
   *
   * @throws as {@link read}; the error of the file system
   */
  async saveSnapshot(path: string, options?: CallOptions): Promise<{ readonly index: LogIndex }> {
    const signal = signalOf('saveSnapshot', options);
    const { stateMachine, ports } = this.#parts;
    checker.value('the file of a snapshot', path, PATH);
    await this.#call((aborted) => this.#becomeCurrent(aborted), 'NO_LEADER', signal);
    const { index, snapshot } = await stateMachine.whenIdle(() => ({
      index: stateMachine.index,
      snapshot: stateMachine.snapshot(),
    }));
    const file = { path, unique: randomId(ports.random) };
    await snapshot.consume(() => writeSavedSnapshot(ports.fileSystem, file, index, snapshot), signal);
    return { index };
  }

  /**
   * Calls `listener` at each such event. A listener for `leadershipGained` is also called if the member leads already.
   *
   * @returns a function that removes the listener
   */
  on(event: keyof LeadershipEvents, listener: (leadership: Leadership) => void): () => void {
    return this.#leadership.on(event, listener);
  }

  /** Whether this member leads, as far as it knows, and has applied all commands of earlier leaders. */
  get isLeader(): boolean {
    return this.#leadership.isCurrent;
  }

  /**
   * Makes a voter the leader, and resolves when it leads. If the promise is ignored, only a wrong id is an
   * unhandled rejection.
   *
   * @throws RaftError INVALID_CHANGE if it is no voter; PROPOSAL_TIMED_OUT if it has not taken over; NO_LEADER, STOPPED
   */
  transferLeadership(to: NodeId, options?: CallOptions): Promise<void> {
    return this.#changes.transferLeadership(to, signalOf('transferLeadership', options));
  }

  /** The members as of the last change that was applied here. */
  get members(): readonly NodeMember[] {
    return this.#links.members;
  }

  status(): RaftStatus {
    return this.#driver.status();
  }

  metrics(): NodeMetrics {
    const { storage, commands, stateMachine, applyTime } = this.#parts;
    return metricsOf(this.status(), {
      clusterId: storage.identity.cluster.id,
      leaderChanges: this.#leadership.changes,
      pendingCommands: commands.size,
      snapshotsRestored: stateMachine.restored,
      logSync: storage.syncTime.timing,
      apply: applyTime.timing,
    });
  }

  /** Stops the member and closes its files and connections. Pending calls fail with STOPPED. */
  async close(): Promise<void> {
    await this.#stop(() => this.#end.resolve('closed'));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** @internal */
  internals(): NodeInternals<Result> {
    return {
      ...this.#parts,
      options: this.#options,
      tickMs: this.#options.tickMs ?? 100,
      driver: this.#driver,
      founding: this.#founding,
      leadership: this.#leadership,
    };
  }

  /** @internal Stops the member, and rejects `closed`. */
  fail(error: unknown): void {
    void this.#stop(() => this.#end.reject(error));
  }

  /** @internal The members or the id of the cluster have changed. */
  connectMembers(): void {
    if (this.#stopping !== undefined) return;
    this.#founding.update();
    this.#links.update();
    if (this.status().confState.voters.join() === String(this.id)) this.#driver.campaign();
  }

  /** @internal In a new cluster the first member does not wait for its election timeout, but for its peers. */
  peerConnected(): void {
    const { storage } = this.#parts;
    const { leader, role } = this.#driver.status();
    if (!storage.isNew || storage.confState.voters[0] !== this.id) return;
    if (leader === 0n && role === 'follower') this.#driver.campaign();
  }

  /** @internal A peer does not accept this member. */
  refused(code: string, reason: string): void {
    if (code === 'MEMBER_REMOVED') void this.#stop(() => this.#end.resolve('removed'));
    if (code === 'LOG_LOST' || code === 'CLUSTER_MISMATCH') this.#stopForGood(new RaftError(code, reason));
  }

  #beginToLead({ term, signal }: Leadership, electionMs: number): void {
    this.#leadership.announceAt(this.#driver.applied, this.status().last);
    const stuck = new StuckLeader();
    const timer = this.#parts.ports.clock.every(electionMs / CHECKS_PER_ELECTION, () => {
      if (stuck.check(this.status())) this.#driver.stepDown();
    });
    signal.addEventListener('abort', () => timer.cancel());
    if (this.#parts.stateMachine.records.clusterId !== undefined) return;
    // It fails when the leadership ends, and the next leader takes over.
    this.#repeatForEver(async () => {
      await this.#reachReadIndex(signal);
      await this.#founding.propose(this.#driver, term, signal);
    }, signal).catch(() => {});
  }

  async #becomeCurrent(signal?: AbortSignal): Promise<void> {
    await this.#reachReadIndex(signal);
    if (this.#founding.pending !== undefined) await this.#founding.pending;
  }

  async #reachReadIndex(signal?: AbortSignal): Promise<void> {
    await this.#driver.applied.reached(await this.#driver.readIndex(signal));
    // A read that was confirmed before the snapshot must not see a part of it.
    while (this.#parts.stateMachine.restoring !== undefined) await this.#parts.stateMachine.restoring;
  }

  async #catchUp(admission: Admission): Promise<void> {
    await this.#repeatForEver(() => this.#becomeCurrent());
    const strangers = [...this.#parts.addresses.keys()].filter((peer) => !this.members.some(({ id }) => id === peer));
    if (strangers.length === 0) return;
    admission.askStrangers(strangers);
    const message = 'peers names ids that are not members: after the first start, only addLearner adds a member';
    this.#options.logger?.warn(message, { ids: strangers.join() });
  }

  #repeatForEver(attempt: Attempt<void>, signal?: AbortSignal): Promise<void> {
    const [{ clock }, timeoutMs] = [this.#parts.ports, Number.POSITIVE_INFINITY];
    return repeatUntilTimeout(attempt, {
      clock,
      timeoutMs,
      signal,
      timedOut: 'NO_LEADER',
      leadership: this.#leadership,
    });
  }

  /** Repeats a call while it fails for lack of a leader, and ends it at the timeout. */
  #call<T>(attempt: Attempt<T>, timedOut: RaftErrorCode, signal: AbortSignal | undefined): Promise<T> {
    const { timeoutMs = 10_000 } = this.#options;
    const { clock } = this.#parts.ports;
    return repeatUntilTimeout(attempt, { clock, timeoutMs, signal, timedOut, leadership: this.#leadership });
  }

  #stopForGood(error: RaftError): void {
    if (this.#stopping === undefined) this.#options.logger?.error('the member stops', { error: error.message });
    void this.#stop(() => this.#end.reject(error), error);
  }

  /** @param report settles `closed` */
  #stop(report: () => void, refusal?: RaftError): Promise<void> {
    this.#stopping ??= this.#close(refusal).finally(report);
    return this.#stopping;
  }

  async #close(refusal: RaftError | undefined): Promise<void> {
    const { transport, storage, stateMachine, snapshots, overflow } = this.#parts;
    const warn = (message: string) => (error: unknown) => this.#options.logger?.warn(message, { error: String(error) });
    const stopped = Promise.all([this.#driver.stop(), stateMachine.close()]);
    this.#leadership.resign();
    this.#founding.close(new RaftError('STOPPED', 'the member has stopped'));
    this.#links.close();
    snapshots.dropUnread();
    if (refusal !== undefined) await storage.markRefused(refusal).catch(warn('cannot record the refusal'));
    await stopped;
    this.#parts.memory?.release();
    await transport.close();
    await overflow?.close();
    await storage.close().catch(warn('cannot close the log'));
  }
}

const isLogLost = (error: unknown): error is RaftError => error instanceof RaftError && error.code === 'LOG_LOST';
