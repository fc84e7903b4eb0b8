import { RaftError } from '@kontiki/raft';
import type { RaftNode } from '@kontiki/raft/node';
import { chance, pick } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import type { Conditions } from '../world/conditions.js';
import { addressOf, CALL_TIMEOUT_MS, type NodeCluster, NodeHost, type NodeSetup } from './node-host.js';

const MAX_HOSTS = 8;
const WRITE_BOUND_MS = 15_000;
const RECOVERY_BOUND_MS = 30_000;

/** A mistake of the operator, who calls `node`. @returns false if the cluster offers no occasion for it */
export type Slip = (operator: Operator, node: RaftNode<number>) => false | Promise<unknown>;

/** Of the highest term. */
export function leaderOf({ hosts, history }: NodeCluster): NodeHost | undefined {
  const leaders = hosts.filter((each) => each.history === history && each.node?.status().role === 'leader');
  return leaders.sort((a, b) => b.node!.status().term - a.node!.status().term)[0];
}

/** The members that were set up rightly. */
export function membersOf(cluster: NodeCluster): readonly NodeHost[] {
  const members = leaderOf(cluster)?.node?.members ?? [];
  return cluster.hosts.filter((each) => each.history === cluster.history && members.some(({ id }) => id === each.id));
}

export function awaitRecovery(cluster: NodeCluster): Promise<void> {
  return cluster.world.await('recovery', RECOVERY_BOUND_MS, () => {
    const leader = leaderOf(cluster);
    if (leader === undefined) return 'there is no leader';
    const isWell = ({ node, state }: NodeHost): boolean =>
      node?.status().leader === leader.id && (cluster.isWorking || state.length === cluster.history.commands.length);
    return membersOf(cluster).flatMap((each) => (isWell(each) ? [] : `n${each.id} does not keep up`))[0];
  });
}

export function awaitWrite(
  { world }: NodeCluster,
  through: readonly NodeHost[],
  isExcused = (): boolean => false,
): Promise<void> {
  let isWritten = false;
  return world.await('healthy majority', WRITE_BOUND_MS, () => {
    for (const each of through)
      if (each.node !== undefined) void each.append(each.node).then((ok) => (isWritten ||= ok));
    return isWritten || isExcused() ? undefined : 'no command is acknowledged';
  });
}

/** Sets up nodes, and changes the members through any of them. */
export class Operator {
  readonly cluster: NodeCluster;
  readonly random: Random;
  readonly #conditions: Conditions;
  /** Nodes that have to stop, each for as long as its condition holds. */
  readonly #strangers = new Map<NodeHost, () => boolean>();
  readonly #leaving = new Set<bigint>();
  #lastId: bigint;

  constructor(cluster: NodeCluster, conditions: Conditions) {
    this.cluster = cluster;
    this.random = cluster.world.randomFor('operator');
    this.#conditions = conditions;
    this.#lastId = BigInt(cluster.hosts.length);
  }

  newId(): bigint {
    return ++this.#lastId;
  }

  /** Its program starts a moment later. */
  setUp(setup: NodeSetup): NodeHost {
    const added = new NodeHost(this.cluster, setup);
    this.#conditions.apply();
    this.cluster.world.after(0, () => added.host.start());
    return added;
  }

  expectRefusal(stranger: NodeHost, isDue: () => boolean = () => true): void {
    this.#strangers.set(stranger, isDue);
  }

  awaitRefusals(): Promise<void> {
    return this.cluster.world.await('one cluster', RECOVERY_BOUND_MS, () => {
      const [running] = [...this.#strangers].find(([{ isRefused }, isDue]) => !isRefused && isDue()) ?? [];
      return running && `${running.host.name} goes on, although it does not belong to the cluster`;
    });
  }

  /** @returns whether the change was acknowledged */
  async change(method: string, of: bigint, calling: Promise<void>): Promise<boolean> {
    const { world } = this.cluster;
    world.note('operator', `${method} n${of}`);
    try {
      await calling;
      world.count(`call ${method}`);
      return true;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (error.code === 'UNSAFE_CHANGE') world.count('branch unsafe change refused');
      return false;
    }
  }

  /** Until the signal. At least two voters stay. */
  changeMembers(slips: Readonly<Record<string, Slip>>, signal: AbortSignal): void {
    const step = (): void => {
      if (signal.aborted) return;
      this.cluster.world.after(this.random.int(2500), step);
      const { node } = pick(
        this.random,
        this.cluster.hosts.filter(({ history }) => history === this.cluster.history),
      );
      if (node === undefined || node.members.length === 0) return;
      if (Object.keys(slips).length > 0 && this.cluster.hosts.length < MAX_HOSTS && chance(this.random, 400))
        void this.#slip(slips, node);
      else this.#changeOne(node);
    };
    this.cluster.world.after(this.random.int(2500), step);
  }

  /** Makes a slip that a cluster can only be expected to notice while it has no other fault. */
  async slipCalmly(slips: Readonly<Record<string, Slip>>): Promise<void> {
    const { cluster } = this;
    // Earlier changes end, and all members meet.
    await cluster.world.pass(2 * CALL_TIMEOUT_MS);
    await awaitRecovery(cluster);
    await awaitWrite(cluster, membersOf(cluster));
    await this.#slip(slips, pick(this.random, membersOf(cluster)).node!);
    await this.awaitRefusals();
    await awaitRecovery(cluster);
    await awaitWrite(cluster, membersOf(cluster));
  }

  async #slip(slips: Readonly<Record<string, Slip>>, node: RaftNode<number>): Promise<void> {
    const { world, history } = this.cluster;
    const name = pick(this.random, Object.keys(slips));
    // A cluster without commands may be the one that yields.
    const made = history.commands.length > 0 && slips[name]!(this, node);
    if (made === false) return;
    world.note('operator', `slip: ${name}`);
    world.count(`fault slip: ${name}`);
    await made;
  }

  #changeOne(node: RaftNode<number>): void {
    const { cluster, random } = this;
    const { id, learner } = pick(random, node.members);
    const staying = node.members.filter((each) => !each.learner && !this.#leaving.has(each.id));
    if (learner && !this.#leaving.has(id)) {
      void this.promote(node, id);
    } else if (staying.length >= 3 && chance(random, 500)) {
      this.#leaving.add(id);
      void this.change('removeMember', id, node.removeMember(id));
    } else if (chance(random, 300)) {
      node.transferLeadership(id);
    } else if (cluster.hosts.length < MAX_HOSTS) {
      const added = this.setUp({ id: this.newId() });
      const method = chance(random, 300) ? 'addVoter' : 'addLearner';
      void this.change(method, added.id, node[method](added.id, addressOf(added.id)));
    }
  }

  /** Promotes a learner without a look at it. */
  async promote(node: RaftNode<number>, id: bigint): Promise<void> {
    const { world, hosts, history } = this.cluster;
    if (!(await this.change('addVoter', id, node.addVoter(id)))) return;
    if (hosts.some((each) => each.id === id && each.history === history)) return;
    world.fail('promotion', `n${id} is a voter, although it has never had the log`);
  }
}
