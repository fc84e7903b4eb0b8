import { ETCD_VERSION, removalOf } from '@kontiki/cluster';
import { MemberRemovedError } from '@kontiki/datadir';
import { rpc } from '@kontiki/proto';
import type { Message } from '@kontiki/raft';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { parseCommandLine } from '../src/config/parse.js';
import type { PeerClientPort, PeerOptions, PeerTransportPort } from '../src/member/dependencies.js';
import type { LocalMember } from '../src/member/local-member.js';
import type { MemberParts } from '../src/member-parts.js';
import { publishMember } from '../src/membership/publish-member.js';
import { memberStatusOf } from '../src/peers/status.js';
import { put } from './property/disks/requests.js';
import { openMember } from './property/disks/simulated-member.js';
import { SimulatedTime } from './property/disks/time.js';

/** Whole members that join, are removed and are killed, on simulated disks and in simulated time. */
export class SimulatedCluster {
  readonly time = new SimulatedTime();
  readonly machines: Machine[] = [];
  readonly random: SeededRandom;
  /** Whether members wait for disk space and notice stalls, as in the server. */
  watchesDisks = false;

  constructor(seed = 1) {
    this.random = new SeededRandom(seed);
  }

  /** Grows from one member, as kubeadm does it: the flags of the first one name only itself. */
  static async grown(voters: number, flags: readonly string[] = [], seed = 1): Promise<SimulatedCluster> {
    const cluster = new SimulatedCluster(seed);
    const first = new Machine(cluster, flags);
    first.start();
    await cluster.until('a leader', () => cluster.leader);
    for (let i = 1; i < voters; i++) await cluster.add({ flags });
    for (let i = 0; i < 30; i++) await cluster.wait(put(cluster.leader!.member!, `key${i}`, 'value'));
    return cluster;
  }

  /** Runs a scenario while simulated time passes. The scenario waits with `eventually` and `time.sleep`. */
  static async run(scenario: (cluster: SimulatedCluster) => Promise<void>): Promise<void> {
    const cluster = new SimulatedCluster();
    cluster.watchesDisks = true;
    await cluster.time.clock.until(scenario(cluster), STEP_MS).finally(() => cluster.stop());
  }

  /** In a scenario: starts a new cluster. @returns its voters, the leader first */
  async bootstrap(voters: number, flags: readonly string[] = []): Promise<[Machine, Machine, Machine]> {
    const machines = Array.from({ length: voters }, () => new Machine(this, flags));
    for (const machine of machines) machine.flags = [...flags, `--initial-cluster=${this.#initialCluster}`];
    await Promise.all(machines.map((machine) => machine.open()));
    await this.eventually(() => machines.every(({ running }) => running.membership.clusterVersion === '3.7.0'));
    const { leader } = this;
    return [leader, ...machines.filter((each) => each !== leader)] as [Machine, Machine, Machine];
  }

  /** In a scenario: adds a member to the membership, without starting it. */
  async announce(isLearner: boolean, flags: readonly string[] = []): Promise<Machine> {
    const machine = new Machine(this, flags);
    machine.joins = this.#initialCluster;
    await this.leader!.running.members.add([machine.peerUrl], isLearner);
    return machine;
  }

  /** In a scenario: repeats a check until it neither fails nor returns `false`. */
  async eventually(check: () => unknown): Promise<void> {
    const endMs = this.time.clock.monotonic() + 20_000;
    for (;;) {
      try {
        if ((await check()) !== false) return;
        throw new Error(`timed out waiting for: ${check}`);
      } catch (error) {
        if (this.time.clock.monotonic() > endMs) throw error;
      }
      await this.time.sleep(STEP_MS);
    }
  }

  get #initialCluster(): string {
    return this.machines.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  }

  async add({ isLearner = false, autoPromote = false, flags = [] as readonly string[] } = {}): Promise<Machine> {
    const machine = new Machine(this, flags);
    machine.joins = this.#initialCluster;
    await this.wait(this.leader!.member!.members.add([machine.peerUrl], isLearner, autoPromote));
    machine.start();
    await this.until('a join', () => this.leader?.member?.membership.list().every(({ name }) => name !== ''));
    return machine;
  }

  get leader(): Machine | undefined {
    return this.machines.find(
      ({ member }) => member?.consensus.isLeader === true && member.membership.member(member.consensus.memberId),
    );
  }

  /** Name and role of each member, as the leader has them. */
  get roles(): readonly string[] {
    const members = this.leader?.member?.membership.list() ?? [];
    return members.map(({ name, isLearner }) => `${name}${isLearner ? ' learner' : ''}`).sort();
  }

  wait<T>(promise: Promise<T>): Promise<T> {
    return this.time.until(promise, 'a request');
  }

  async until(what: string, holds: () => unknown): Promise<void> {
    const endMs = this.time.clock.monotonic() + 120_000;
    while (!holds()) {
      if (this.time.clock.monotonic() > endMs) {
        throw new Error(`no sign of ${what}\n${this.machines.map(({ log }) => log.slice(-6).join('\n')).join('\n')}`);
      }
      await this.time.clock.advance(STEP_MS);
    }
  }

  async hashes(): Promise<ReadonlySet<number>> {
    await this.wait(put(this.leader!.member!, 'last', 'value'));
    const revision = this.leader!.member!.consensus.revision();
    await this.until('equal revisions', () =>
      this.machines.every(({ member }) => member?.consensus.revision() === revision),
    );
    const hashes = await this.wait(Promise.all(this.machines.map(({ member }) => member!.store.hash())));
    return new Set(hashes.map(({ hash }) => hash));
  }

  stop(): void {
    for (const machine of this.machines) machine.kill();
  }
}

const STEP_MS = 20;

/** Runs a member as `kontikid` does. */
export class Machine {
  readonly name: string;
  readonly peerUrl: string;
  readonly log: string[] = [];
  flags: readonly string[];
  joins: string | undefined;
  disk = new MemoryFileSystem();
  /** Called before each operation of the disk. */
  onDisk: MemoryFileSystem['before'] = () => {};
  /** The delay of each message to this machine. */
  delayMs = 1;
  /** Whether raft's messages to this machine are lost. */
  isCutOff = false;
  /** The peer URLs to which this machine cannot send requests. */
  readonly unreachable: Set<string> = new Set();
  /** Why the process has ended by itself. */
  exit: unknown;
  readonly #cluster: SimulatedCluster;
  #process: { readonly ended: AbortController; member?: LocalMember; links?: PeerOptions } | undefined;

  constructor(cluster: SimulatedCluster, flags: readonly string[]) {
    this.#cluster = cluster;
    this.flags = flags;
    this.name = `m${cluster.machines.push(this)}`;
    this.peerUrl = `http://127.0.0.1:${1000 + cluster.machines.length}`;
  }

  get member(): MemberParts | undefined {
    return this.#process?.member;
  }

  get running(): LocalMember {
    const member = this.#process?.member;
    if (member === undefined) throw new Error(`${this.name} does not run: ${this.exit}`);
    return member;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  start(): void {
    this.exit = undefined;
    this.disk.before = (operation) => this.onDisk(operation);
    const process = { ended: new AbortController() };
    this.#process = process;
    this.#run(process).catch(async (error: unknown) => {
      if (this.#process !== process) return;
      const rejoins = error instanceof MemberRemovedError && error.rejoins;
      if (rejoins) await this.#process.member?.stop().catch(() => {});
      if (this.#process !== process) return;
      this.kill();
      if (rejoins) return this.start();
      this.exit = error;
      this.log.push(`${this.name} has ended: ${error}`);
    });
  }

  /** In a scenario: starts the member, and waits until it has opened its data. */
  async open(): Promise<void> {
    this.start();
    await this.#cluster.eventually(() => this.running);
  }

  /** Stops the member cleanly. */
  async stop(): Promise<void> {
    const process = this.#process;
    this.#process = undefined;
    process?.ended.abort();
    await process?.member?.stop();
  }

  /** Resolves when the write is applied on this member. */
  put(key: string, value: Uint8Array, lease = 0n): Promise<void> {
    const request = rpc.PutRequest.fromPartial({ key: new TextEncoder().encode(key), value, lease });
    return new Promise((resolve, reject) => {
      const waiter = { applied: () => resolve(), failed: reject };
      this.running.consensus.submit('put', rpc.PutRequest.encode(request).finish(), waiter, undefined);
    });
  }

  kill(how: 'kill' | 'power cut' = 'kill'): void {
    const process = this.#process;
    this.#process = undefined;
    const { capacityBytes } = this.disk;
    this.disk = how === 'kill' ? this.disk.restart() : this.disk.powerCut(this.#cluster.random);
    this.disk.capacityBytes = capacityBytes;
    process?.ended.abort();
    void process?.member?.stop().catch(() => {});
  }

  async #run(process: { readonly ended: AbortController; member?: LocalMember; links?: PeerOptions }): Promise<never> {
    const { time, random } = this.#cluster;
    const parsed = parseCommandLine(
      [
        ...[`--name=${this.name}`, '--data-dir=/data', '--snapshot-count=15', '--snapshot-catchup-entries=5'],
        ...['--heartbeat-interval=100', '--election-timeout=500', '--strict-reconfig-check=false'],
        ...[`--listen-peer-urls=${this.peerUrl}`, `--initial-advertise-peer-urls=${this.peerUrl}`],
        ...(this.joins === undefined ? [] : [`--initial-cluster=${this.joins}`, '--initial-cluster-state=existing']),
        ...this.flags,
      ],
      {},
      () => '',
    );
    if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed));
    const say = (message: string, fields?: object): void =>
      void this.log.push(`${this.name}: ${message} ${JSON.stringify(fields)}`);
    const member = await openMember(parsed.options, {
      disk: this.disk,
      watchesDisk: this.#cluster.watchesDisks,
      clock: time.clock,
      random,
      logger: { ...noopLogger, warn: say, error: say },
      connect: (links) => {
        process.links = links;
        return this.#transport(links, process.ended.signal);
      },
      remote: this.#remote(),
    });
    process.member = member;
    const { signal } = process.ended;
    if (signal.aborted) await member.stop();
    void publishMember({
      memberId: member.consensus.memberId,
      membership: member.membership,
      name: this.name,
      clientUrls: [`${this.peerUrl}1`],
      propose: (name, urls) => member.consensus.publish(name, urls),
      clock: time.clock,
      random,
      logger: noopLogger,
      signal,
    });
    return member.failed;
  }

  #remote(): Partial<PeerClientPort> {
    const at = async (urls: readonly string[]): Promise<MemberParts> => {
      await this.#cluster.time.sleep(1);
      if (urls.some((url) => this.unreachable.has(url))) throw new Error('no route');
      const member = this.#cluster.machines.find(({ peerUrl }) => urls.includes(peerUrl))?.member;
      if (member === undefined) throw new Error('connection refused');
      return member;
    };
    return {
      members: async (urls) => {
        const { membership } = await at(urls);
        return { clusterId: membership.clusterId, members: membership.list() };
      },
      version: async (urls) => {
        const { membership, consensus } = await at(urls);
        const { isReadReplica } = consensus;
        return { server: ETCD_VERSION, cluster: membership.clusterVersion ?? '3.7.0', isReadReplica };
      },
      // In scenarios, the request is never answered, as by a member that is cut off.
      ...(this.#cluster.watchesDisks && { hashKv: () => new Promise<never>(() => {}) }),
      reachesMajority: async () => false,
      isDowngrading: async (urls) => (await at(urls)).membership.downgrade.enabled,
      status: async (urls) => memberStatusOf(await at(urls)),
      removal: async (urls, id) => removalOf((await at(urls)).membership, id),
      rejoinReadiness: async (urls, sizeBytes) => (await at(urls)).rejoinReadiness(sizeBytes),
    };
  }

  #transport(links: PeerOptions, ended: AbortSignal): PeerTransportPort {
    const { machines, time } = this.#cluster;
    const machineOf = (id: bigint): Machine | undefined =>
      machines.find((each) => each.#process?.links?.memberId === id);
    const deliver = async (message: Message): Promise<void> => {
      await time.sleep(machineOf(message.to)?.delayMs ?? 1);
      const to = machineOf(message.to);
      if (ended.aborted) return;
      const receiver = to === undefined || to.isCutOff ? undefined : to.#process?.links;
      if (receiver?.isRemoved(links.memberId)) return links.onRemoved();
      if (message.type !== 'snapshot')
        return receiver ? receiver.receive(message) : links.reportUnreachable(message.to);
      try {
        const sent = await links.snapshots.open(message.snapshot.data);
        const data = await receiver!.snapshots.receive(message, sent.chunks, sent.sha256).finally(() => sent.release());
        receiver!.receive({ ...message, snapshot: { ...message.snapshot, data } });
        links.reportSnapshot(message.to, true);
      } catch {
        // One of the two has ended.
        if (!ended.aborted) links.reportSnapshot(message.to, false);
      }
    };
    return {
      send: (messages) => {
        for (const message of messages) void deliver(message);
      },
      addPeer() {},
      removePeer() {},
      activeSince: (id) => (machineOf(id) === undefined ? undefined : -60_000),
      stop: async () => {},
    };
  }
}
