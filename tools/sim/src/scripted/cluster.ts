import { GOOD_LINK } from '@kontiki/sim/internal';
import { fromLatin1, type SeededRandom } from '@kontiki/std';
import type { MemberLimits } from 'kontiki/internal';
import { Cluster } from '../cluster/cluster.js';
import { Conditions } from '../world/conditions.js';
import { World } from '../world/world.js';
import { LINK_MS, Machine } from './machine.js';
import { SETTINGS } from './settings.js';
import { SimulatedTime } from './time.js';

const POLL_MS = 20;
const MAX_SCENARIO_MS = 3_600_000;
const VALUE = fromLatin1('value');

/** The cluster of the simulator with its checks, driven by a test instead of a random schedule. */
export class SimulatedCluster {
  /** The hosts, the checks, and clients whose calls are checked. */
  readonly simulated: Cluster;
  readonly time: SimulatedTime;
  readonly machines: Machine[] = [];
  readonly random: SeededRandom;

  /** @param limits  replace those of {@link SETTINGS} */
  constructor(seed = 1, limits: MemberLimits = {}) {
    const world = new World(seed);
    const conditions = new Conditions(world);
    conditions.add(() => {
      world.simulation.network.quality = { ...GOOD_LINK, delayMs: { min: LINK_MS, max: LINK_MS } };
    });
    this.simulated = new Cluster(world, { ...SETTINGS, limits: { ...SETTINGS.limits, ...limits } }, conditions, 1);
    this.time = new SimulatedTime(world);
    this.random = world.randomFor('script');
  }

  /** Grows from one member, as kubeadm does it: the flags of the first one name only itself. The caller must stop it. */
  static async grown(voters: number, flags: readonly string[] = [], seed = 1): Promise<SimulatedCluster> {
    const cluster = new SimulatedCluster(seed);
    new Machine(cluster, flags).start();
    await cluster.until('a leader', () => cluster.leader);
    for (let i = 1; i < voters; i++) await cluster.add({ flags });
    for (let i = 0; i < 30; i++) await cluster.wait(cluster.leader!.put(`key${i}`, VALUE));
    return cluster;
  }

  /** Runs a scenario while simulated time passes, so that it needs no {@link wait}. */
  static async run(scenario: (cluster: SimulatedCluster) => Promise<void>, seed = 1): Promise<void> {
    const cluster = new SimulatedCluster(seed);
    const running = Promise.resolve(cluster).then(scenario);
    await cluster.time.until(running, 'the scenario', MAX_SCENARIO_MS).finally(() => cluster.stop());
  }

  /** Starts a new cluster. @returns its voters, the leader first */
  async bootstrap(voters: number, flags: readonly string[] = []): Promise<[Machine, Machine, Machine]> {
    this.simulated.checks.fewestVoters = voters;
    const machines = Array.from({ length: voters }, () => new Machine(this, flags));
    for (const machine of machines) {
      machine.flags = [...flags, `--initial-cluster=${this.#initialCluster}`];
      machine.start();
    }
    await this.eventually(() => machines.every(({ running }) => running.membership.clusterVersion === '3.7.0'));
    const { leader } = this;
    return [leader, ...machines.filter((each) => each !== leader)] as [Machine, Machine, Machine];
  }

  /** Adds a member to the membership, without starting it. */
  async announce(isLearner: boolean, flags: readonly string[] = [], autoPromote?: boolean): Promise<Machine> {
    const machine = new Machine(this, flags);
    machine.joins = this.#initialCluster;
    await this.wait(this.leader!.running.members.add([machine.peerUrl], isLearner, autoPromote));
    return machine;
  }

  /** Adds a member, and waits until it has joined. */
  async add({ isLearner = false, autoPromote = false, flags = [] as readonly string[] } = {}): Promise<Machine> {
    const machine = await this.announce(isLearner, flags, autoPromote);
    machine.start();
    await this.until('a join', () => this.leader?.running.membership.list().every(({ name }) => name !== ''));
    return machine;
  }

  /** Kills all machines but the first `count`, and frees their names for new ones. */
  keepMachines(count: number): void {
    for (const machine of this.machines.splice(count)) machine.kill();
    this.simulated.hosts.splice(count);
  }

  get leader(): Machine | undefined {
    return this.machines.find(
      ({ member }) => member?.consensus.isLeader === true && member.membership.member(member.consensus.memberId),
    );
  }

  /** Name and role of each member, as the leader has them. */
  get roles(): readonly string[] {
    const members = this.leader?.running.membership.list() ?? [];
    return members.map(({ name, isLearner }) => `${name}${isLearner ? ' learner' : ''}`).sort();
  }

  /** The last lines of the timeline, for error messages. */
  get timeline(): string {
    const notes = this.simulated.world.notes.slice(-25);
    return notes.map(({ atMs, who, text }) => `${atMs.toFixed(0)} ms ${who}: ${text}`).join('\n');
  }

  /** Lets time pass until the promise has settled. */
  wait<T>(promise: Promise<T>): Promise<T> {
    return this.time.until(promise, 'a request');
  }

  /** Lets time pass until `holds` returns a truthy value. An error of `holds` ends the wait. */
  async until(what: string, holds: () => unknown): Promise<void> {
    const endMs = this.time.clock.monotonic() + 120_000;
    while (!holds()) {
      if (this.time.clock.monotonic() > endMs) throw new Error(`no sign of ${what}\n${this.timeline}`);
      await this.time.clock.advance(POLL_MS);
    }
  }

  /** Repeats a check until it neither fails nor returns `false`. */
  async eventually(check: () => unknown): Promise<void> {
    const endMs = this.time.clock.monotonic() + 20_000;
    for (;;) {
      try {
        if ((await this.wait(Promise.resolve().then(check))) !== false) return;
        throw new Error(`timed out waiting for: ${check}\n${this.timeline}`);
      } catch (error) {
        if (this.time.clock.monotonic() > endMs) throw error;
      }
      await this.time.clock.advance(POLL_MS);
    }
  }

  /** Writes a key. @returns the distinct hashes of all machines at that revision */
  async hashes(): Promise<ReadonlySet<number>> {
    await this.wait(this.leader!.put('last', VALUE));
    const revision = this.leader!.running.consensus.revision();
    await this.until('equal revisions', () =>
      this.machines.every(({ member }) => member?.consensus.revision() === revision),
    );
    const hashes = await this.wait(Promise.all(this.machines.map(({ running }) => running.store.hash())));
    return new Set(hashes.map(({ hash }) => hash));
  }

  /** Kills all machines. @throws Error if a rule was broken, even if the test has caught that before */
  stop(): void {
    for (const machine of this.machines) machine.kill();
    const { violation } = this.simulated.world;
    if (violation !== undefined) throw new Error(`a rule is broken\n${this.timeline}`, { cause: violation });
  }

  get #initialCluster(): string {
    return this.machines.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  }
}
