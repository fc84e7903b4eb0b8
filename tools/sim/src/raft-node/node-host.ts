import { RaftError } from '@kontiki/raft';
import { type NodeDriverOptions, type RaftNode, type ReplicatedStateMachine, startRaftNode } from '@kontiki/raft/node';
import { chance, pick } from '@kontiki/sim';
import { fromLatin1, pause, toLatin1 } from '@kontiki/std';
import type { ElectionSafety } from '../checks/raft/election-safety.js';
import { Host, type Process } from '../world/host.js';
import { loggerOf } from '../world/logger.js';
import type { World } from '../world/world.js';
import { NODE_PORT, SimulatedTransport } from './transport.js';

/** What all nodes of a run share. */
export interface NodeCluster {
  readonly world: World;
  readonly founders: readonly bigint[];
  readonly options: NodeDriverOptions;
  readonly elections: ElectionSafety;
  /** The commands in the order in which they were first applied anywhere. */
  readonly commands: string[];
  /** Commands whose error has promised that they are never applied. */
  readonly refused: Set<string>;
  isWorking: boolean;
}

export const CALL_TIMEOUT_MS = 3000;

export function addressOf(id: bigint): string {
  return `n${id}:${NODE_PORT}`;
}

/** A program as users write it on `@kontiki/raft/node`: its state is a list, to which it appends and which it reads. */
export class NodeHost {
  readonly id: bigint;
  readonly host: Host;
  /** Of the running process. */
  state: string[] = [];
  openCalls = 0;
  #node: { readonly process: Process; readonly node: RaftNode<number> } | undefined;
  readonly #cluster: NodeCluster;
  #commands = 0;

  constructor(cluster: NodeCluster, id: bigint) {
    this.id = id;
    this.#cluster = cluster;
    this.host = new Host(cluster.world, `n${id}`, 'member', (process) => {
      this.#run(process).catch((error: unknown) => this.host.crash(process, error));
    });
  }

  get node(): RaftNode<number> | undefined {
    return this.#node?.process.life.alive === true ? this.#node.node : undefined;
  }

  /** Appends a command, and checks what becomes of it. @returns whether it was acknowledged */
  append(node: RaftNode<number>): Promise<boolean> {
    const { world, commands, refused } = this.#cluster;
    const { process } = this.host;
    const [command, before] = [`${this.host.name}#${++this.#commands}`, commands.length];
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
    const { world, commands } = this.#cluster;
    const before = commands.length;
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
    const { id, host } = this;
    const { world, founders, options, elections } = this.#cluster;
    const { clock, random, life } = process;
    [this.state, this.openCalls] = [[], 0];
    const join = !founders.includes(id);
    const node = await startRaftNode({
      ...options,
      ...{ id, join, directory: '/data', timeoutMs: CALL_TIMEOUT_MS, logger: loggerOf(process, new Map()) },
      peers: Object.fromEntries((join ? [id] : founders).map((each) => [each, addressOf(each)])),
      stateMachine: this.#stateMachine(process),
      onState({ role, term }) {
        if (role !== 'leader' || !life.alive) return;
        world.note(host.name, `leads term ${term}`);
        world.guard('election safety', () => elections.leads(id, term));
        world.reach(host, 'new leader');
      },
      ports: { ...process, listen: async (listening) => new SimulatedTransport(process, listening) },
    });
    this.#node = { process, node };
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

  #stateMachine({ life, clock, random }: Process): ReplicatedStateMachine<number> {
    const { world, commands } = this.#cluster;
    const { host, state } = this;
    const check = (position: number): void => {
      const command = state[position]!;
      if (position === commands.length && commands.includes(command))
        world.fail('at most once', `${command} is applied twice`);
      if ((commands[position] ??= command) === command) return;
      world.fail('state machine safety', `${host.name} has ${command} at ${position}, others ${commands[position]}`);
    };
    return {
      apply(command) {
        const position = state.push(toLatin1(command)) - 1;
        if (life.alive && position === commands.length) host.onCommit?.();
        if (life.alive) check(position);
        world.record('applied', host.name, position);
        return position;
      },
      snapshot: () => fromLatin1(state.join()),
      async restore(snapshot) {
        const isReceived = state.length > 0;
        const text = await snapshot.text();
        // It takes time, in which no read may see the state.
        state.length = 0;
        await pause(clock, random.int(50));
        for (const command of text === '' ? [] : text.split(',')) check(state.push(command) - 1);
        world.reach(host, isReceived ? 'snapshot installed' : 'snapshot loaded');
      },
    };
  }
}
