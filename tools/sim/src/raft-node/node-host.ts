import { RaftError } from '@kontiki/raft';
import { type DiskRaftNodeOptions, type NodeDriverOptions, type RaftNode, startRaftNode } from '@kontiki/raft/node';
import { chance, pick } from '@kontiki/sim/internal';
import { fromLatin1 } from '@kontiki/std';
import { Host, type Process } from '../world/host.js';
import { loggerOf } from '../world/logger.js';
import type { World } from '../world/world.js';
import type { History } from './history.js';
import { type ListKind, listStateMachine } from './lists.js';
import { NODE_PORT, SimulatedTransport } from './transport.js';

/** What all nodes of a run share. */
export interface NodeCluster {
  readonly world: World;
  readonly options: NodeDriverOptions & Pick<DiskRaftNodeOptions<number>, 'maxUnappliedBytes' | 'catchUpDiskBytes'>;
  readonly kinds: readonly ListKind[];
  /** All of them, also those that belong to other histories. */
  readonly hosts: NodeHost[];
  /** That of the cluster which the operator means. */
  history: History;
  isWorking: boolean;
}

/** How the operator has set up a node. */
export interface NodeSetup {
  readonly id: bigint;
  /** Of its machine. Default: `n` and the id. */
  readonly name?: string;
  /** The other members in its `peers`, each with its address; undefined if it joins. */
  readonly peers?: Readonly<Record<string, string>>;
  /** Default: that of the cluster. */
  readonly history?: History;
  readonly kind?: ListKind;
}

export const CALL_TIMEOUT_MS = 3000;
export const DIRECTORY = '/data';

export function addressOf(machine: bigint | string): string {
  return `${typeof machine === 'string' ? machine : `n${machine}`}:${NODE_PORT}`;
}

export function peersOf(ids: readonly bigint[]): Readonly<Record<string, string>> {
  return Object.fromEntries(ids.map((id) => [id, addressOf(id)]));
}

/** A program as users write it on `@kontiki/raft/node`: its state is a list, to which it appends and which it reads. */
export class NodeHost {
  readonly id: bigint;
  readonly host: Host;
  readonly kind: ListKind;
  peers: NodeSetup['peers'];
  history: History;
  /** Runs before each start, until it has succeeded once. */
  prepare: ((process: Process) => Promise<unknown>) | undefined;
  /** Of the running process. */
  state: string[] = [];
  openCalls = 0;
  /** Whether it has stopped, or was not started, because it does not belong to the cluster. */
  isRefused = false;
  #node: { readonly process: Process; readonly node: RaftNode<number> } | undefined;
  readonly #cluster: NodeCluster;
  #commands = 0;

  constructor(cluster: NodeCluster, { id, name = `n${id}`, peers, history = cluster.history, kind }: NodeSetup) {
    this.id = id;
    this.peers = peers;
    this.history = history;
    this.#cluster = cluster;
    this.host = new Host(cluster.world, name, 'member', (process) => {
      this.#run(process).catch((error: unknown) => this.#ended(process, error));
    });
    this.kind = kind ?? pick(this.host.random, cluster.kinds);
    cluster.hosts.push(this);
  }

  get node(): RaftNode<number> | undefined {
    return this.#node?.process.life.alive === true ? this.#node.node : undefined;
  }

  /** Appends a command, and checks what becomes of it. @returns whether it was acknowledged */
  append(node: RaftNode<number>): Promise<boolean> {
    const { world } = this.#cluster;
    const { commands, refused, proposed } = this.history;
    const { process } = this.host;
    const [command, before] = [`${this.host.name}#${++this.#commands}`, commands.length];
    proposed.add(command);
    return this.#call('propose', async () => {
      const position = await node.propose(fromLatin1(command)).catch((error: RaftError) => {
        if (error.code === 'NO_LEADER' || error.code === 'TOO_MANY_WAITING') refused.add(command);
        if (error.code === 'RESULT_UNKNOWN' && !commands.includes(command)) {
          world.fail('linearizability', `${command} is said to be applied`);
        }
        throw error;
      });
      if (process !== this.host.process) return;
      if (position >= before && commands[position] === command) return;
      world.fail('linearizability', `${command} is acknowledged at ${position}, where ${commands[position]} is`);
    });
  }

  #read(node: RaftNode<number>): Promise<boolean> {
    const { world } = this.#cluster;
    const before = this.history.commands.length;
    return this.#call('read', async () => {
      const length = await node.read(() => this.state.length);
      if (length < before)
        world.fail('linearizability', `a read sees ${length} commands; there were ${before} before it`);
    });
  }

  async #call(method: string, call: () => Promise<void>): Promise<boolean> {
    const { process } = this.host;
    this.openCalls++;
    try {
      await call();
      this.#cluster.world.count(`call ${method}`);
      return true;
    } catch (error) {
      if (error instanceof RaftError) return false;
      throw error;
    } finally {
      if (process === this.host.process) this.openCalls--;
    }
  }

  async #run(process: Process): Promise<void> {
    const { id, host, peers, history } = this;
    const { world, options } = this.#cluster;
    const { clock, random, life } = process;
    [this.state, this.openCalls] = [[], 0];
    await this.prepare?.(process);
    this.prepare = undefined;
    const node = await startRaftNode({
      ...options,
      ...{ id, directory: DIRECTORY, timeoutMs: CALL_TIMEOUT_MS, logger: loggerOf(process, new Map()) },
      raft: { directReads: () => true },
      join: peers === undefined,
      peers: { ...peers, [String(id)]: addressOf(host.name) },
      stateMachine: listStateMachine(this.kind, {
        process,
        history,
        state: this.state,
      }) as DiskRaftNodeOptions<number>['stateMachine'],
      onState({ role, term }) {
        if (role !== 'leader' || !life.alive) return;
        world.note(host.name, `leads term ${term}`);
        world.guard('election safety', () => history.elections.leads(id, term));
        world.reach(host, 'new leader');
      },
      ports: { ...process, listen: async (listening) => new SimulatedTransport(process, listening) },
    });
    this.#node = { process, node };
    // Only the first start may depend on them.
    if (peers !== undefined && chance(random, 200)) this.peers = { ...peers, 99: addressOf('nowhere') };
    const thinkMs = pick(random, [60, 300, 1000]);
    const timer = clock.every(thinkMs, () => {
      if (this.#cluster.isWorking) void (chance(random, 600) ? this.append(node) : this.#read(node));
    });
    const reason = await node.closed.finally(() => timer.cancel());
    if (reason !== 'removed' || !life.alive) return;
    host.isDisabled = true;
    world.count('branch removed member ends');
    host.end('kill', 'removed');
  }

  #ended(process: Process, error: unknown): void {
    const { world, history } = this.#cluster;
    if (!process.life.alive) return;
    const isRefusal = error instanceof RaftError && (REFUSALS.has(error.code) || error.message.includes('synchronous'));
    if (!isRefusal || this.history === history) return this.host.crash(process, error);
    this.isRefused = this.host.isDisabled = true;
    world.count(`branch stranger ends with ${error.code}`);
    this.host.end('kill', error.message);
  }
}

const REFUSALS: ReadonlySet<string> = new Set(['CLUSTER_MISMATCH', 'LOG_LOST', 'INVALID_OPTIONS']);
