import { rpc } from '@kontiki/proto';
import type { Random } from '@kontiki/std';
import { MemoryFileSystem, type PowerCutMode } from '@kontiki/std/testing';
import type { LocalMember, MemberPorts, PeerOptions } from 'kontiki/internal';
import { ClusterChecks } from '../checks/cluster-checks.js';
import type { Cluster } from '../cluster/cluster.js';
import { GrpcChannel } from '../cluster/grpc-channel.js';
import { CLIENT_PORT } from '../cluster/grpc-frames.js';
import type { MemberHost } from '../cluster/member-host.js';
import { startClientProcess } from '../world/host.js';

/** The delay of every packet between scripted machines. */
export const LINK_MS = 1;

/** What a machine needs of its `SimulatedCluster`. */
interface Owner {
  readonly simulated: Cluster;
  readonly machines: Machine[];
  readonly random: Random;
  eventually(check: () => unknown): Promise<void>;
}

/** A host of the simulator that a test starts, stops and disturbs. */
export class Machine {
  readonly name: string;
  readonly peerUrl: string;
  flags: readonly string[];
  /** The `--initial-cluster` of the existing cluster that it joins. */
  joins: string | undefined;
  /** Replaced whenever a process ends. */
  disk: MemoryFileSystem = new MemoryFileSystem();
  /** Called before each operation of the disk, which it can delay or fail. */
  onDisk: MemoryFileSystem['before'] = () => {};
  /** What a power cut does to writes that are not synced. */
  powerCutMode: PowerCutMode = 'any';
  /** The delay of raft's messages to this machine. */
  delayMs: number = LINK_MS;
  /** Whether raft's messages to this machine are lost. */
  isCutOff = false;
  /** The types of raft's messages to this machine that are lost even if it is not cut off. */
  lostTypes: readonly string[] = [];
  readonly #cluster: Owner;
  readonly #host: MemberHost;
  #clients = 0;

  constructor(cluster: Owner, flags: readonly string[]) {
    this.#cluster = cluster;
    this.flags = flags;
    this.#host = cluster.simulated.addHost(() => [
      ...(this.joins === undefined ? [] : [`--initial-cluster=${this.joins}`, '--initial-cluster-state=existing']),
      ...this.flags,
    ]);
    this.name = this.#host.name;
    this.peerUrl = this.#host.peerUrl;
    this.#host.adaptPorts = (ports) => this.#withLinkFaults(ports);
    this.#host.host.script = {
      mount: () => this.#mount(),
      onEnd: (how) => {
        this.disk = how === 'kill' ? this.disk.restart() : this.disk.powerCut(cluster.random, this.powerCutMode);
      },
    };
    cluster.machines.push(this);
  }

  get member(): LocalMember | undefined {
    return this.#host.member;
  }

  get running(): LocalMember {
    if (this.member === undefined) throw new Error(`${this.name} does not run: ${this.exit}`);
    return this.member;
  }

  get isRunning(): boolean {
    return this.#host.running !== undefined;
  }

  /** The error with which the process has ended by itself. */
  get exit(): unknown {
    return this.#host.exit;
  }

  /** Its lines of the timeline, which has warnings and errors. */
  get log(): readonly string[] {
    return this.#host.host.world.notes.filter(({ who }) => who === this.name).map(({ text }) => text);
  }

  /** The peer URLs to which this machine cannot send requests. Raft's messages still pass. */
  get unreachable(): Set<string> {
    return this.#host.host.unreachableUrls;
  }

  start(): void {
    this.#host.host.isDisabled = false;
    this.#host.host.start();
  }

  /** Starts the member, and waits until it has opened its data. */
  async open(): Promise<void> {
    this.start();
    await this.#cluster.eventually(() => this.running);
  }

  /** Stops the member as SIGTERM does. Time must pass meanwhile. */
  async stop(): Promise<void> {
    await this.#host.stop();
  }

  kill(how: 'kill' | 'power cut' = 'kill'): void {
    this.#host.host.end(how);
  }

  /** Tells the checks that the test damages this member, which may then count as corrupt, or end with an error. */
  expectDamage(): void {
    this.#host.damagedId = this.#host.id;
  }

  /** Empties the disk of a stopped member. Unless it {@link joins}, it begins another history, which is checked apart. */
  wipe(): void {
    this.expectDamage();
    this.disk = new MemoryFileSystem();
    this.#host.ownChecks =
      this.joins === undefined ? new ClusterChecks(this.#cluster.simulated.world, 1, 1) : undefined;
  }

  /** A client's connection to this member. It retries no call. */
  connect(): GrpcChannel {
    const process = startClientProcess(this.#host.host.world, `client${++this.#clients}-of-${this.name}`);
    return new GrpcChannel(process, `${this.name}:${CLIENT_PORT}`);
  }

  /** Resolves when the write is applied on this member. */
  put(key: string, value: Uint8Array, lease = 0n): Promise<void> {
    const request = rpc.PutRequest.fromPartial({ key: new TextEncoder().encode(key), value, lease });
    return new Promise((resolve, reject) => {
      const waiter = { applied: () => resolve(), failed: reject };
      this.running.consensus.submit('put', rpc.PutRequest.encode(request).finish(), waiter, undefined);
    });
  }

  #mount(): MemoryFileSystem {
    const fail = (error: unknown): never => {
      const { process } = this.#host.host;
      if (process !== undefined) process.hasDiskFailed = true;
      throw error;
    };
    this.disk.before = (operation) => {
      try {
        return this.onDisk(operation)?.catch(fail);
      } catch (error) {
        return fail(error);
      }
    };
    return this.disk;
  }

  #withLinkFaults(ports: MemberPorts): MemberPorts {
    const disturbed = (peers: PeerOptions): PeerOptions => ({
      ...peers,
      admission: {
        get identity() {
          return peers.admission.identity;
        },
        profile: () => peers.admission.profile(),
        check: (...contact) => (this.isCutOff ? undefined : peers.admission.check(...contact)),
      },
      receive: (message) => {
        if (this.isCutOff || this.lostTypes.includes(message.type)) return;
        if (this.delayMs <= LINK_MS) peers.receive(message);
        else ports.clock.after(this.delayMs - LINK_MS, () => peers.receive(message));
      },
    });
    return { ...ports, connect: (peers) => ports.connect(disturbed(peers)) };
  }
}
