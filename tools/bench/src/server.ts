import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  Authority,
  Client,
  type ClientTls,
  ok,
  type Reply,
  type ServerOptions,
  type ServerProcess,
  until,
  type Volume,
} from '@kontiki-tools/harness';
import type { BenchTarget } from './bench-target.js';
import { logIn } from './log-in.js';
import { sumOf, type Usage, usageOf, writtenBytesOf } from './process-usage.js';
import { Site, type SiteOptions } from './site.js';

/** The servers that a load needs. */
export interface Setup extends SiteOptions {
  /** The member that receives the requests; default: the leader. */
  readonly target?: 'leader' | 'follower';
  /** `true`: clients use TLS, and peers plain text. `mutual`: all use TLS, and show certificates. */
  readonly tls?: boolean | 'mutual';
  /** With `tls: true`, peers use TLS too. */
  readonly hasPeerTls?: boolean;
  /** Authentication is enabled, and all calls have the token of a user who may use the keys of the loads. */
  readonly hasToken?: boolean;
  /**
   * Flags of every member, as etcd accepts them; otherwise both servers have their defaults, except for addresses and
   * the log level.
   */
  readonly flags?: readonly string[];
}

export interface BenchServerOptions {
  readonly contestant: BenchTarget;
  readonly setup?: Setup;
  readonly env?: Readonly<Record<string, string>>;
}

/** How long the process took to end, and the next one until its first response. */
export interface RestartTimes {
  readonly stopMs: number;
  readonly startMs: number;
}

const READY_MS = 600_000;
const POLL_MS = 50;

/** The server under load: one member or a cluster, with new directories. */
export class BenchServer {
  readonly contestant: BenchTarget;
  readonly site: Site;
  /** The member that receives the requests. */
  readonly #target: ServerProcess;
  #client: Client;

  private constructor(contestant: BenchTarget, site: Site, target: ServerProcess) {
    this.contestant = contestant;
    this.site = site;
    this.#target = target;
    this.#client = clientOf(target);
  }

  /** Starts it and waits until it serves. */
  static async start({ contestant, setup = {}, env }: BenchServerOptions): Promise<BenchServer> {
    const { kind, etcd, kontiki, node, nodeOptions, grpcEngine, featureGates } = contestant;
    const options: ServerOptions = {
      kind,
      ...(etcd === undefined ? {} : { etcd }),
      ...(kontiki === undefined ? {} : { kontiki }),
      ...(node === undefined ? {} : { node }),
      flags: ['--log-level=warn', ...(featureGates ? [`--feature-gates=${featureGates}`] : []), ...(setup.flags ?? [])],
      env: {
        ...env,
        KONTIKI_GRPC_ENGINE: grpcEngine,
        ...(kind !== 'kontiki' || nodeOptions === undefined ? {} : { NODE_OPTIONS: nodeOptions }),
      },
      readyMs: READY_MS,
      ...(await certificatesFor(setup)),
    };
    const site = new Site();
    try {
      await site.bootstrap(options, setup);
      const leader = site.members.length === 1 ? site.members[0]! : await leaderOf(site.members);
      const target = setup.target === 'follower' ? site.members.find((member) => member !== leader)! : leader;
      const server = new BenchServer(contestant, site, target);
      if (setup.hasToken === true) server.client.raw.metadata = { token: await logIn(server.client) };
      return server;
    } catch (error) {
      await site.dispose();
      throw error;
    }
  }

  get members(): readonly ServerProcess[] {
    return this.site.members;
  }

  /** One for each member, or none. */
  get volumes(): readonly Volume[] {
    return this.site.volumes;
  }

  /** host:port of the member that receives the requests. */
  get endpoint(): string {
    return this.#target.endpoint;
  }

  get url(): string {
    return this.#target.clientUrl;
  }

  get tls(): ClientTls | undefined {
    return this.#target.clientTls;
  }

  get token(): string | undefined {
    return this.#client.raw.metadata['token'];
  }

  /** The process id of the member that receives the requests. */
  get pid(): number {
    return pidOf(this.#target);
  }

  /** The process id of another member. @throws Error if there is none */
  get followerPid(): number {
    return pidOf(this.#follower);
  }

  /** A connection for everything except the load itself. */
  get client(): Client {
    return this.#client;
  }

  /** The resource use of all members together. */
  usage(): Usage {
    return sumOf(this.members.map((member) => usageOf(pidOf(member))));
  }

  /** Of all members together, as Linux counts them. */
  writtenBytes(): number {
    return this.members.reduce((sum, member) => sum + writtenBytesOf(pidOf(member)), 0);
  }

  /** Makes a call that must succeed. @param message without gRPC's prefix, like the result */
  async answer(path: string, message: Uint8Array): Promise<Uint8Array> {
    const { code, details, body } = await this.#client.raw.unary(path, message);
    if (body === undefined) throw new Error(`${path} was answered with status ${code}: ${details}`);
    return body;
  }

  /** Stops the only member and starts it again with its data. */
  restart(): Promise<RestartTimes> {
    return this.#restart(() => this.#target.stop(READY_MS));
  }

  /** Kills the only member with SIGKILL and starts it again with its data. */
  crash(): Promise<RestartTimes> {
    return this.#restart(() => this.#target.kill());
  }

  /**
   * Kills the only member, and starts it from a snapshot.
   * @param restore  makes the data directory; it gets the flags of `snapshot restore`
   * @returns milliseconds from the start of the restore until the first response
   */
  async restore(restore: (flags: readonly string[]) => Promise<unknown>): Promise<number> {
    const { dataDirectory, peerUrl } = this.#target;
    await this.#target.kill();
    rmSync(dataDirectory, { recursive: true });
    const cluster = ['--name=m1', `--initial-cluster=m1=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`];
    const { stopMs, startMs } = await this.#restart(() => restore([`--data-dir=${dataDirectory}`, ...cluster]));
    return stopMs + startMs;
  }

  async #restart(end: () => Promise<unknown>): Promise<RestartTimes> {
    const startedAt = performance.now();
    await end();
    const stopMs = performance.now() - startedAt;
    this.#client.close();
    const startMs = await this.#target.startAgain();
    this.#client = clientOf(this.#target);
    return { stopMs, startMs };
  }

  /**
   * Removes a member that does not receive the requests, and adds it again with a new volume.
   * @returns milliseconds from its start until it serves
   */
  async replaceFollower(): Promise<number> {
    const follower = this.#follower;
    const { cluster } = this.#client;
    const { members } = await ok(cluster.memberList({}));
    const { ID, peerURLs } = members.find((member) => member.clientURLs.includes(follower.clientUrl))!;
    await changeMembers(() => cluster.memberRemove({ ID }));
    await follower.kill();
    await this.site.replaceVolume(follower);
    await changeMembers(() => cluster.memberAdd({ peerURLs }));
    return follower.startAgain(['--initial-cluster-state=existing']);
  }

  /**
   * Adds a learner. Unlike a second voter, it causes no election.
   * @returns milliseconds from its start until it has applied a snapshot, and until it serves the current revision
   */
  async joinLearner(): Promise<{ readonly appliedMs: number; readonly servesMs: number }> {
    const learner = await this.site.prepareMember();
    const request = { key: Uint8Array.of(0), serializable: true };
    const { revision } = (await ok(this.#client.kv.range(request))).header!;
    await changeMembers(() => this.#client.cluster.memberAdd({ peerURLs: [learner.peerUrl], isLearner: true }));
    const startedAt = performance.now();
    learner.launch(['--log-level=info']);
    const timeUntil = async (isDone: () => boolean | Promise<boolean>): Promise<number> => {
      while (!(await isDone())) {
        const hasFailed = learner.pid === undefined || performance.now() - startedAt > READY_MS;
        if (hasFailed) throw new Error(`the learner has not joined:\n${learner.log()}`);
        await sleep(POLL_MS);
      }
      return performance.now() - startedAt;
    };
    // etcd can wait for several more seconds before it serves, whatever the size of the data.
    const appliedMs = await timeUntil(() => learner.log(2 ** 20).includes('"msg":"applied snapshot'));
    const servesMs = await timeUntil(async () => {
      // A new connection has no backoff.
      const client = clientOf(learner);
      const reply = await client.kv.range(request).finally(() => client.close());
      return reply.ok && reply.response.header!.revision >= revision;
    });
    return { appliedMs, servesMs };
  }

  /** Stops the members and removes their data. */
  dispose(): Promise<void> {
    this.#client.close();
    return this.site.dispose();
  }

  get #follower(): ServerProcess {
    const follower = this.members.find((member) => member !== this.#target);
    if (follower === undefined) throw new Error('a single member has no follower');
    return follower;
  }
}

/** A change is refused until the members have been connected for some seconds. */
async function changeMembers(change: () => Promise<Reply<unknown>>): Promise<void> {
  await until(async () => {
    const reply = await change();
    if (!reply.ok && !reply.details.includes('unhealthy cluster')) throw new Error(reply.details);
    return reply.ok;
  }, 'a healthy cluster');
}

export async function leaderOf(members: readonly ServerProcess[]): Promise<ServerProcess> {
  for (const member of members) {
    const client = clientOf(member);
    const status = await client.maintenance.status({});
    client.close();
    if (status.ok && status.response.leader === status.response.header?.memberId) return member;
  }
  throw new Error('no member says that it leads');
}

async function certificatesFor({ tls = false, hasPeerTls }: Setup): Promise<Pick<ServerOptions, 'tls' | 'peerTls'>> {
  if (tls === false) return {};
  const authority = await Authority.create('bench');
  const own = {
    ...(await authority.issue({ commonName: 'member', addresses: ['127.0.0.1'] })),
    ca: authority.certificate,
  };
  if (tls === 'mutual') return { tls: { ...own, clients: own }, peerTls: own };
  return { tls: own, ...(hasPeerTls && { peerTls: own }) };
}

function clientOf(server: ServerProcess): Client {
  return new Client(server.endpoint, server.clientTls);
}

function pidOf(server: ServerProcess): number {
  const { pid } = server;
  if (pid === undefined) throw new Error(`the server ended:\n${server.log()}`);
  return pid;
}
