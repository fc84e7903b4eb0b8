import { ETCD_VERSION } from '@kontiki/cluster';
import { rpc } from '@kontiki/proto';
import type { Message } from '@kontiki/raft';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { parseCommandLine } from '../src/config/parse.js';
import type { PeerOptions, PeerTransportPort } from '../src/member/dependencies.js';
import type { LocalMember } from '../src/member/local-member.js';
import { publishMember } from '../src/membership/publish-member.js';
import { memberStatusOf } from '../src/peers/status.js';
import { openMember } from './property/disks/simulated-member.js';

const random = new SeededRandom(1);

/** Whole members of one cluster in this process: disks in memory, messages handed over, time that is real. */
export class MemoryCluster {
  readonly #byId = new Map<bigint, MemoryMember>();
  readonly #members: MemoryMember[] = [];

  /** One that is not started. @param flags  beyond what every member needs */
  member(name: string, flags: readonly string[] = []): MemoryMember {
    const member = new MemoryMember(name, this.#members.length, flags, this.#byId, () => this.#members[0]!);
    this.#members.push(member);
    return member;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.stop()));
  }
}

export class MemoryMember {
  readonly name: string;
  readonly disk: MemoryFileSystem = new MemoryFileSystem();
  readonly peerUrl: string;
  /** The peer URLs at which this member cannot ask for a status. */
  readonly unreachable: Set<string> = new Set();
  /** Whether raft's messages to this member are lost. */
  isCutOff = false;
  readonly #flags: readonly string[];
  readonly #byId: Map<bigint, MemoryMember>;
  readonly #founder: () => MemoryMember;
  readonly #publishing = new AbortController();
  #running: LocalMember | undefined;
  #links: PeerOptions | undefined;

  constructor(
    name: string,
    number: number,
    flags: readonly string[],
    byId: Map<bigint, MemoryMember>,
    founder: () => MemoryMember,
  ) {
    this.name = name;
    this.peerUrl = `http://127.0.0.1:${1000 + number}`;
    this.#flags = flags;
    this.#byId = byId;
    this.#founder = founder;
  }

  get running(): LocalMember {
    if (this.#running === undefined) throw new Error(`${this.name} does not run`);
    return this.#running;
  }

  /** Opens the member and has it publish itself, as the server does. */
  async start(initialCluster = `${this.name}=${this.peerUrl}`): Promise<void> {
    const parsed = parseCommandLine(
      [
        ...[`--name=${this.name}`, '--data-dir=/data', `--initial-cluster=${initialCluster}`],
        ...['--heartbeat-interval=20', '--election-timeout=200', '--strict-reconfig-check=false'],
        ...[`--listen-peer-urls=${this.peerUrl}`, `--initial-advertise-peer-urls=${this.peerUrl}`, ...this.#flags],
      ],
      {},
      () => '',
    );
    if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed));
    const member = await openMember(parsed.options, {
      disk: this.disk,
      clock: systemClock,
      random,
      logger: noopLogger,
      watchesDisk: true,
      connect: (links) => this.#connect(links),
      remote: {
        members: async () => {
          const { membership } = this.#founder().running;
          const { clusterId } = membership;
          return { clusterId, members: membership.list() };
        },
        version: async (urls) => ({
          server: ETCD_VERSION,
          cluster: this.#founder().running.membership.clusterVersion ?? '',
          isReadReplica: [...this.#byId.values()].some(
            (member) => urls.includes(member.peerUrl) && member.running.consensus.isReadReplica,
          ),
        }),
        status: async (urls) => {
          if (urls.some((url) => this.unreachable.has(url))) throw new Error('no route');
          return memberStatusOf([...this.#byId.values()].findLast(({ peerUrl }) => urls.includes(peerUrl))!.running);
        },
        // As a member that is cut off.
        hashKv: () => new Promise(() => {}),
        reachesMajority: async () => false,
        isDowngrading: async () => false,
      },
    });
    this.#running = member;
    void publishMember({
      memberId: member.consensus.memberId,
      membership: member.membership,
      name: this.name,
      clientUrls: [`${this.peerUrl}1`],
      propose: (name, urls) => member.consensus.publish(name, urls),
      clock: systemClock,
      random,
      logger: noopLogger,
      signal: this.#publishing.signal,
    });
  }

  async stop(): Promise<void> {
    this.#publishing.abort();
    const running = this.#running;
    this.#running = undefined;
    await running?.stop();
  }

  /** Resolves when it is applied here. */
  put(key: string, value: Uint8Array, lease = 0n): Promise<void> {
    const request = rpc.PutRequest.fromPartial({ key: new TextEncoder().encode(key), value, lease });
    return new Promise((resolve, reject) => {
      const waiter = { applied: () => resolve(), failed: reject };
      this.running.consensus.submit('put', rpc.PutRequest.encode(request).finish(), waiter, undefined);
    });
  }

  #connect(links: PeerOptions): PeerTransportPort {
    this.#links = links;
    this.#byId.set(links.memberId, this);
    return {
      send: (messages) => {
        for (const message of messages) void this.#deliver(message, links);
      },
      addPeer() {},
      removePeer() {},
      activeSince: () => 0,
      stop: async () => {},
    };
  }

  async #deliver(message: Message, from: PeerOptions): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    const to = this.#byId.get(message.to);
    if (this.#running === undefined || to === undefined || to.#running === undefined || to.isCutOff)
      return from.reportUnreachable(message.to);
    const { receive, snapshots } = to.#links!;
    if (message.type !== 'snapshot') return receive(message);
    const sent = await from.snapshots.open(message.snapshot.data);
    const data = await snapshots.receive(message, sent.chunks, sent.sha256).finally(() => sent.release());
    receive({ ...message, snapshot: { ...message.snapshot, data } });
    from.reportSnapshot(message.to, true);
  }
}
