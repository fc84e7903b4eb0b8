import { checkBytes, Deferred, noopLogger } from '@kontiki/std';
import { nodeFileSystem, systemClock, systemRandom } from '@kontiki/std/node';
import { RaftDriver } from '../driver/driver.js';
import { eventLoop } from '../driver/scheduler.js';
import { RaftError, type RaftErrorCode } from '../errors.js';
import type { ChangeStep } from '../membership/change.js';
import { resolveOptions } from '../options.js';
import type { RaftStatus } from '../status.js';
import type { NodeId } from '../types.js';
import { checkNodeId, checkNodeOptions } from './check-options.js';
import { encodeCommand, NodeStateMachine, proposalId } from './node-state-machine.js';
import { NodeStorage } from './node-storage.js';
import type { NodePorts, NodeTransport, RaftNodeOptions } from './options.js';
import { PendingCommands } from './pending-commands.js';
import { type Attempt, repeatUntilTimeout } from './repeat-until-timeout.js';
import { parseAddress } from './sockets.js';
import { TcpTransport } from './tcp-transport.js';

export interface CallOptions {
  /** Rejects the call with the signal's reason; a command may still be applied. */
  readonly signal?: AbortSignal;
}

export interface NodeMember {
  readonly id: NodeId;
  /** `host:port`; undefined while it is unknown, which ends when the member connects. */
  readonly address: string | undefined;
  /** Learners receive the log, and do not vote. */
  readonly learner: boolean;
}

const NOTHING = new Uint8Array(0);

const SYSTEM: NodePorts = {
  fileSystem: nodeFileSystem,
  clock: systemClock,
  random: systemRandom,
  scheduler: eventLoop,
  listen: (options) => TcpTransport.listen(options),
};

/**
 * Starts a member with its files and connections. Resolves when it has read its files and listens; `ready` tells when it serves
 * calls.
 *
 * @throws RaftError INVALID_OPTIONS, LOG_LOST; DirectoryLockedError if another process uses the directory; WalError if the log is
 *   corrupt; the error of the socket, such as EADDRINUSE
 */
export async function startRaftNode<Result>(options: RaftNodeOptions<Result>): Promise<RaftNode<Result>> {
  checkNodeOptions(options);
  const { id, peers, directory, join = false, cluster = '', logger = noopLogger, raft, ports = SYSTEM } = options;
  const { electionTicks } = resolveOptions({ ...raft, id });
  const addresses = parsePeers(peers);
  const ownAddress = addresses.get(id);
  if (ownAddress === undefined) {
    throw new RaftError('INVALID_OPTIONS', `peers must have the address of every member; that of ${id} is missing`);
  }
  const firstMembers = join ? [] : [...addresses.keys()].sort((a, b) => (a < b ? -1 : 1));
  const storage = await NodeStorage.open({
    ...ports,
    directory,
    id,
    cluster,
    firstMembers,
    logger,
  });
  let transport: NodeTransport | undefined;
  try {
    // Set before any of these callbacks runs.
    let node: RaftNode<Result> | undefined;
    const commands = new PendingCommands<Result>(ports.random);
    const stateMachine = new NodeStateMachine<Result>({
      stateMachine: options.stateMachine,
      onResult: (command, result) => commands.resolve(command, result),
      onMembers: () => node?.connectMembers(),
      read: ({ meta }) => storage.snapshots.readSaved(meta.index),
    });
    const { snapshot } = storage.recovered;
    if (snapshot !== undefined) await stateMachine.restore({ meta: snapshot, data: NOTHING });
    transport = await ports.listen({
      id,
      cluster,
      logger,
      identity: storage.identity.own,
      listen: options.listen ?? ownAddress,
      ...(options.listen !== undefined && { address: ownAddress }),
      ...(options.tls !== undefined && { tls: options.tls }),
      maxMessageBytes: Math.max(64 * 1024 * 1024, 2 * (options.maxCommandBytes ?? 0)),
      snapshots: {
        read: ({ meta }) => storage.snapshots.readOutgoing(meta.index),
        write: async (meta, chunks) => {
          await storage.snapshots.save(meta.index, chunks);
          return NOTHING;
        },
      },
      admit: async (peer) => {
        if (stateMachine.removed.has(peer.from)) {
          throw new RaftError('MEMBER_REMOVED', `member ${peer.from} was removed from the cluster`);
        }
        await storage.identity.admit(peer);
        node?.peerConnected();
      },
      onRefused: (_, code, reason) => node?.refused(code, reason),
    });
    node = new RaftNode(options, { storage, transport, ports, commands, stateMachine, addresses, electionTicks });
    return node;
  } catch (error) {
    await transport?.close();
    await storage.close();
    throw error;
  }
}

/** Throws RaftError INVALID_OPTIONS. */
function parsePeers(peers: Readonly<Record<string, string>>): ReadonlyMap<NodeId, string> {
  return new Map(
    Object.entries(peers).map(([key, address]) => {
      if (!/^[1-9]\d{0,19}$/.test(key)) {
        throw new RaftError('INVALID_OPTIONS', `the keys of peers must be the ids of members, above 0: '${key}'`);
      }
      parseAddress(address);
      return [BigInt(key), address];
    }),
  );
}

interface NodeParts<Result> {
  readonly storage: NodeStorage;
  readonly transport: NodeTransport;
  readonly ports: NodePorts;
  readonly commands: PendingCommands<Result>;
  readonly stateMachine: NodeStateMachine<Result>;
  /** Of the `peers` option. */
  readonly addresses: ReadonlyMap<NodeId, string>;
  readonly electionTicks: number;
}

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

  readonly #options: RaftNodeOptions<Result>;
  readonly #parts: NodeParts<Result>;
  readonly #driver: RaftDriver<unknown>;
  readonly #end = new Deferred<'closed' | 'removed'>();
  /** Removed members whose connections are still open. */
  readonly #leaving = new Set<NodeId>();
  readonly #leadership = { hasLeader: false, changes: 0 };
  #stopping: Promise<void> | undefined;

  /** @internal Use {@link startRaftNode}. */
  constructor(options: RaftNodeOptions<Result>, parts: NodeParts<Result>) {
    const { storage, transport, ports, stateMachine, electionTicks } = parts;
    const { id, raft, logger } = options;
    this.id = id;
    this.address = transport.address;
    this.closed = this.#end.promise;
    this.#options = options;
    this.#parts = parts;
    this.#driver = RaftDriver.start<unknown>({
      ...options,
      raft: { ...raft, id },
      confState: storage.confState,
      log: storage.recovered,
      applied: storage.recovered.snapshot?.index ?? 0,
      // Then the call is repeated: the message to the leader may be lost.
      waitTicks: 3 * electionTicks,
      writer: storage,
      transport,
      stateMachine,
      snapshots: {
        save: (meta) => storage.snapshots.save(meta.index, stateMachine.snapshot()),
        capture: async (meta) => {
          await storage.snapshots.saveOutgoing(meta.index, () => stateMachine.snapshot());
          return NOTHING;
        },
      },
      clock: ports.clock,
      random: ports.random,
      scheduler: ports.scheduler,
      ...(logger !== undefined && { logger }),
      onState: (state) => {
        this.#leadership.hasLeader = state.leader !== 0n;
        if (this.#leadership.hasLeader) this.#leadership.changes++;
        options.onState?.(state);
      },
      onFatal: (error) => this.#stop(() => this.#end.reject(error)),
    });
    transport.attach(this.#driver);
    this.connectMembers();
    if (storage.confState.voters.length === 1) this.#driver.campaign();
    this.ready = this.#catchUp();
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
  propose(command: Uint8Array, { signal }: CallOptions = {}): Promise<Result> {
    checkBytes(command, 'a command');
    const { maxCommandBytes = 16 * 1024 * 1024 } = this.#options;
    if (command.length > maxCommandBytes) {
      const message = `the command has ${command.length} bytes, more than ${maxCommandBytes}`;
      return Promise.reject(new RaftError('COMMAND_TOO_LARGE', message));
    }
    const { commands } = this.#parts;
    const { id, result } = commands.add();
    const data = encodeCommand(id, command);
    const propose: Attempt<void> = async (aborted) => {
      if (commands.isPending(id)) await this.#driver.propose(proposalId(id), data, aborted);
      if (!commands.isPending(id)) return;
      // What was applied here was a copy.
      throw new RaftError('RESULT_UNKNOWN', 'the command is applied, but this member got it within a snapshot');
    };
    this.#call(propose, 'PROPOSAL_TIMED_OUT', signal).catch((error: unknown) => commands.reject(id, error));
    return result;
  }

  /**
   * Calls `query` when the state on this member has everything that any member acknowledged before: a linearizable read.
   *
   * @throws RaftError NO_LEADER, LEADER_CHANGED, TOO_MANY_WAITING, STOPPED; the error of `query`
   */
  async read<T>(query: () => T, { signal }: CallOptions = {}): Promise<T> {
    await this.#call((aborted) => this.#reachReadIndex(aborted), 'NO_LEADER', signal);
    return query();
  }

  /** Adds a member that does not vote. Then start it, with `join: true`; when it is `ready`, add it as a voter. */
  addLearner(id: NodeId, address: string, options?: CallOptions): Promise<void> {
    return this.#change({ action: 'addLearner', node: id }, address, options);
  }

  /**
   * Makes a learner a voter, or adds a new one.
   *
   * @param address not needed for a learner
   * @throws RaftError INVALID_CHANGE, CHANGE_PENDING, and as {@link propose}
   */
  async addVoter(id: NodeId, address = '', options?: CallOptions): Promise<void> {
    checkNodeId(id);
    if (address === '' && this.#addressOf(id) === undefined) {
      // This member may not have applied yet that it was added as a learner.
      await this.read(() => {}, options);
      if (this.#addressOf(id) === undefined) {
        const remedy = 'pass its address, or add it as a learner first';
        throw new RaftError('INVALID_CHANGE', `member ${id} is unknown, and nobody could reach it: ${remedy}`);
      }
    }
    return this.#change({ action: 'addVoter', node: id }, address, options);
  }

  /** Removes a member. If it runs, it ends; its id cannot be used again. */
  removeMember(id: NodeId, options?: CallOptions): Promise<void> {
    return this.#change({ action: 'remove', node: id }, '', options);
  }

  /** Asks the leader to transfer its leadership to a voter. `onState` reports the success. */
  transferLeadership(to: NodeId): void {
    this.#driver.transferLeadership(to);
  }

  /** The members as of the last change that was applied here. */
  get members(): readonly NodeMember[] {
    const { voters, learners, votersOutgoing = [], learnersNext = [] } = this.#driver.status().confState;
    const votes = new Set([...voters, ...votersOutgoing]);
    return [...new Set([...votes, ...learners, ...learnersNext])]
      .sort((a, b) => (a < b ? -1 : 1))
      .map((id) => ({ id, address: this.#addressOf(id), learner: !votes.has(id) }));
  }

  status(): RaftStatus {
    return this.#driver.status();
  }

  /** Stops the member and closes its files and connections. Pending calls fail with STOPPED. */
  async close(): Promise<void> {
    await this.#stop(() => this.#end.resolve('closed'));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** @internal The members have changed: connects to new ones, and disconnects from removed ones. */
  connectMembers(): void {
    const { transport, stateMachine, electionTicks } = this.#parts;
    for (const { id, address } of this.members) {
      if (id !== this.id && address !== undefined && !transport.isKnown(id)) transport.connect(id, address);
    }
    for (const id of stateMachine.removed) {
      if (!transport.isKnown(id) || this.#leaving.has(id)) continue;
      this.#leaving.add(id);
      // A removed leader first transfers its leadership.
      this.#parts.ports.clock.after(2 * electionTicks * (this.#options.tickMs ?? 100), () => {
        this.#leaving.delete(id);
        transport.disconnect(id);
      });
    }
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
    if (code === 'LOG_LOST') void this.#stop(() => this.#end.reject(new RaftError(code, reason)));
  }

  #addressOf(id: NodeId): string | undefined {
    const { transport, stateMachine, addresses, storage } = this.#parts;
    if (id === this.id) return this.address;
    return (
      transport.addressOf(id) ?? addresses.get(id) ?? storage.identity.addressOf(id) ?? stateMachine.addresses.get(id)
    );
  }

  async #change(step: ChangeStep, address: string, { signal }: CallOptions = {}): Promise<void> {
    checkNodeId(step.node);
    if (address !== '') parseAddress(address);
    const change = {
      kind: 'change',
      id: this.#parts.ports.random.bits64(),
      step,
      context: Buffer.from(address),
    } as const;
    const effective = await this.#call(
      (aborted) => this.#driver.proposeChange(change.id, change, aborted),
      'PROPOSAL_TIMED_OUT',
      signal,
    );
    if (effective === true) return;
    throw new RaftError(
      'INVALID_CHANGE',
      `the cluster rejected the change (${step.action} ${step.node}): it would leave no voter, or the id was used by a removed member`,
    );
  }

  async #reachReadIndex(signal?: AbortSignal): Promise<void> {
    await this.#driver.applied.reached(await this.#driver.readIndex(signal));
    // A read that was confirmed before the snapshot must not see a part of it.
    while (this.#parts.stateMachine.restoring !== undefined) await this.#parts.stateMachine.restoring;
  }

  async #catchUp(): Promise<void> {
    const { clock } = this.#parts.ports;
    const forEver = {
      clock,
      timeoutMs: Number.POSITIVE_INFINITY,
      timedOut: 'NO_LEADER',
      leadership: this.#leadership,
    } as const;
    await repeatUntilTimeout(() => this.#reachReadIndex(), forEver);
  }

  /** Repeats a call while it fails for lack of a leader, and ends it at the timeout. */
  #call<T>(attempt: Attempt<T>, timedOut: RaftErrorCode, signal: AbortSignal | undefined): Promise<T> {
    const { timeoutMs = 10_000 } = this.#options;
    const { clock } = this.#parts.ports;
    return repeatUntilTimeout(attempt, { clock, timeoutMs, signal, timedOut, leadership: this.#leadership });
  }

  /** @param report settles `closed` */
  #stop(report: () => void): Promise<void> {
    this.#stopping ??= this.#close().finally(report);
    return this.#stopping;
  }

  async #close(): Promise<void> {
    const { transport, storage } = this.#parts;
    await this.#driver.stop();
    await transport.close();
    await storage.close().catch((error: unknown) => {
      this.#options.logger?.warn('cannot close the log', { error: String(error) });
    });
  }
}
