import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ServerKind } from '../binaries.js';
import type { Reply } from '../client.js';
import { freePorts } from '../free-ports.js';
import { poll } from '../wait.js';
import type { Certificates } from './certificates.js';
import { Links } from './link.js';
import { ClusterMember, type MemberPorts } from './member.js';

export interface ClusterOptions {
  readonly size: number;
  readonly kind: ServerKind;
  /** The path of etcd; default: see `findEtcd`. */
  readonly etcd?: string | undefined;
  /** Flags of every member, as etcd accepts them. */
  readonly flags?: readonly string[];
  /** Additional environment variables of a member, by its name: m1, m2, … */
  env?(name: string): Readonly<Record<string, string>>;
  /** The settings in which an initial member differs from the others, by its index. */
  settingsOf?(index: number): MemberSettings;
  /** Called for each initial member before it starts, for example to write its data directory. */
  prepare?(member: ClusterMember, initialCluster: string): Promise<void>;
  /** Whether members reach each other without proxies, so that `links` has no effect. Default: no. */
  readonly isDirect?: boolean;
  /** The certificates of members and clients; without them they use plain text. */
  readonly certificates?: Certificates;
  /**
   * The directory for the members' directories, which is kept; default: a temporary one. If it contains a cluster,
   * that cluster is started again, with the same ports and number of members.
   */
  readonly directory?: string;
  /** The time limit for a start, until the first response. Default 60,000. */
  readonly readyMs?: number;
  /** 0 ≤ n < 1, for the jitter of links. */
  readonly chance?: () => number;
}

/** The defaults are the cluster's program, a new name, free ports and an empty directory. */
export interface MemberSettings {
  readonly name?: string;
  readonly kind?: ServerKind;
  readonly etcd?: string | undefined;
  /** The `main.js` of another build. */
  readonly kontiki?: string;
  /** In addition to the cluster's flags. */
  readonly flags?: readonly string[] | undefined;
  readonly ports?: MemberPorts | undefined;
  readonly directory?: string;
}

/** A member's status. */
export interface MemberStatus {
  readonly name: string;
  readonly id: bigint;
  /** 0: no leader is known. */
  readonly leader: bigint;
  readonly term: number;
  readonly index: number;
  readonly appliedIndex: number;
  readonly revision: number;
  readonly isLearner: boolean;
}

/** The time limit of one attempt to change the membership: without a leader there may be no response. */
const CHANGE = { timeoutMs: 5_000 };

const temporary = new Set<string>();
process.once('exit', () => {
  for (const directory of temporary) rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
});

/**
 * A cluster of real processes on loopback, with a proxy in front of each peer address. Ports and directories are its
 * own; `dispose` removes everything.
 */
export class Cluster {
  readonly links: Links = new Links();
  readonly kind: ServerKind;
  readonly directory: string;
  readonly #options: ClusterOptions;
  readonly #members = new Map<string, ClusterMember>();
  readonly #temporary: boolean;
  #named = 0;

  private constructor(options: ClusterOptions) {
    this.#options = options;
    this.kind = options.kind;
    this.#temporary = options.directory === undefined;
    this.directory = options.directory ?? mkdtempSync(join(tmpdir(), `kontiki-cluster-${options.kind}-`));
    if (this.#temporary) temporary.add(this.directory);
    else mkdirSync(this.directory, { recursive: true });
  }

  /** Starts a new cluster and waits until all members serve. @throws Error with the end of a log */
  static async start(options: ClusterOptions): Promise<Cluster> {
    for (let attempt = 1; ; attempt++) {
      const cluster = new Cluster(options);
      try {
        await cluster.#bootstrap(options.size);
        return cluster;
      } catch (error) {
        const logs = cluster.members.map((member) => member.process.log()).join('\n');
        await cluster.dispose();
        // Another program took a port before the server listened on it.
        if (
          attempt >= 5 ||
          options.directory !== undefined ||
          !/address already in use|EADDRINUSE/.test(`${logs}${String(error)}`)
        )
          throw error;
      }
    }
  }

  /** All members in the order they were added, including stopped ones. */
  get members(): readonly ClusterMember[] {
    return [...this.#members.values()];
  }

  get certificates(): Certificates | undefined {
    return this.#options.certificates;
  }

  /** The members that run and are not suspended. */
  get awake(): readonly ClusterMember[] {
    return this.members.filter((member) => member.awake);
  }

  /** @throws Error if there is no member with this name */
  member(name: string): ClusterMember {
    const member = this.#members.get(name);
    if (member === undefined) throw new Error(`there is no member ${name}`);
    return member;
  }

  byId(id: bigint): ClusterMember | undefined {
    return this.members.find((member) => member.id === id);
  }

  /** The status of every member that responds within `timeoutMs`. */
  async status(timeoutMs = 1_000): Promise<readonly MemberStatus[]> {
    const answers = await Promise.all(this.awake.map((member) => statusOf(member, timeoutMs)));
    return answers.filter((answer) => answer !== undefined);
  }

  /** The leader according to most members, in the highest term; undefined if there is none. */
  async leader(timeoutMs = 1_000): Promise<ClusterMember | undefined> {
    const views = (await this.status(timeoutMs)).filter(({ leader }) => leader !== 0n);
    const term = Math.max(...views.map((view) => view.term));
    const view = views.find((one) => one.term === term);
    return view === undefined ? undefined : this.byId(view.leader);
  }

  /** Waits for a leader. @throws Error if there is none in time */
  async waitForLeader(timeoutMs = 30_000): Promise<ClusterMember> {
    return this.#until('a leader', timeoutMs, async () => {
      const leader = await this.leader();
      return leader?.awake === true ? leader : undefined;
    });
  }

  /** Waits until every running member serves, under one leader. @throws Error that says what is missing */
  async waitHealthy(timeoutMs = 60_000): Promise<ClusterMember> {
    const deadline = performance.now() + timeoutMs;
    await Promise.all(
      this.members
        .filter((member) => member.running)
        .map((member) => member.process.ready(Math.max(1, deadline - performance.now()))),
    );
    return this.#until('one leader of all', Math.max(1, deadline - performance.now()), async () => {
      const views = await this.status();
      const [first] = views;
      if (first === undefined || views.length < this.awake.length) return undefined;
      const agreed = views.every(({ leader, term }) => leader !== 0n && leader === first.leader && term === first.term);
      return agreed ? this.byId(first.leader) : undefined;
    });
  }

  /** Waits until all members have applied the same index and it no longer changes. */
  async waitSettled(timeoutMs = 30_000): Promise<number> {
    let before = '';
    return this.#until('all members at the same point', timeoutMs, async () => {
      const views = await this.status();
      const now = views.map(({ appliedIndex, revision }) => `${appliedIndex}/${revision}`);
      const settled = views.length === this.awake.length && new Set(now).size === 1 && now[0] === before;
      before = now[0] ?? '';
      if (!settled) await sleep(100);
      return settled ? views[0]!.revision : undefined;
    });
  }

  /** Starts a stopped member again without waiting. */
  restart(member: ClusterMember): void {
    member.launch();
  }

  /**
   * Adds a member through `via` and starts it without waiting until it serves.
   * @param options.flags  of this member only
   * @throws Error if the change is still refused after `timeoutMs`
   */
  async add(
    via: ClusterMember,
    options: { readonly learner?: boolean; readonly timeoutMs?: number; readonly flags?: readonly string[] } = {},
  ): Promise<ClusterMember> {
    let initialCluster = '';
    const member = await this.create('existing', () => initialCluster, { flags: options.flags });
    const { cluster } = via.client;
    const request = { peerURLs: [member.peerUrl], isLearner: options.learner ?? false };
    await this.#retried(
      'add a member',
      options.timeoutMs ?? 30_000,
      () => cluster.memberAdd(request, CHANGE),
      /already exist/,
    );
    // Serializable, from that member: with two voters, one of which has not started, there is no quorum.
    const list = await cluster.memberList({ linearizable: false });
    if (!list.ok) throw new Error(`no list of members: ${list.details}`);
    const { members } = list.response;
    member.id = members.find(({ peerURLs }) => peerURLs.includes(member.peerUrl))?.ID;
    // A member that has not published its name yet is identified by its id.
    initialCluster = members.map(({ ID, name, peerURLs }) => `${this.byId(ID)?.name ?? name}=${peerURLs[0]}`).join(',');
    member.launch();
    return member;
  }

  /** Promotes a learner to a voter. @throws Error if that is still refused after `timeoutMs` */
  async promote(via: ClusterMember, learner: ClusterMember, timeoutMs = 30_000): Promise<void> {
    const call = () => via.client.cluster.memberPromote({ ID: learner.id! }, CHANGE);
    await this.#retried('promote', timeoutMs, call, /can only promote a learner member$/);
  }

  /** Removes a member through `via`, then stops it. @throws Error if that is still refused after `timeoutMs` */
  async remove(via: ClusterMember, member: ClusterMember, timeoutMs = 30_000): Promise<void> {
    const call = () => via.client.cluster.memberRemove({ ID: member.id! }, CHANGE);
    await this.#retried('remove a member', timeoutMs, call, /member not found/);
    await this.drop(member);
  }

  /** Stops a member that is no longer in the cluster. */
  async drop(member: ClusterMember): Promise<void> {
    this.#members.delete(member.name);
    await member.dispose();
    if (this.#temporary) rmSync(member.process.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Stops all members. @param keep  keep the directory; a given one is always kept */
  async dispose(keep = false): Promise<void> {
    await Promise.all(this.members.map((member) => member.dispose()));
    this.#members.clear();
    if (!temporary.delete(this.directory) || keep) return;
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  async #bootstrap(size: number): Promise<void> {
    const known = this.#temporary ? undefined : readPorts(this.directory);
    const members: ClusterMember[] = [];
    const initialCluster = (): string => members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
    for (let i = 0; i < (known?.length ?? size); i++) {
      members.push(await this.create('new', initialCluster, { ports: known?.[i], ...this.#options.settingsOf?.(i) }));
    }
    if (!this.#temporary)
      writePorts(
        this.directory,
        members.map(({ ports }) => ports),
      );
    await Promise.all(members.map((member) => this.#options.prepare?.(member, initialCluster())));
    for (const member of members) member.launch();
    await Promise.all(members.map((member) => member.process.ready()));
    const list = await members[0]!.client.cluster.memberList({ linearizable: true });
    if (!list.ok) throw new Error(`no list of members: ${list.details}`);
    for (const { ID, peerURLs } of list.response.members) {
      const member = members.find(({ peerUrl }) => peerURLs.includes(peerUrl));
      if (member !== undefined) member.id = ID;
    }
    await this.waitHealthy(this.#options.readyMs);
  }

  /** Creates a member, but neither starts it nor changes the membership. A member of the same name is stopped. */
  async create(
    state: 'new' | 'existing',
    initialCluster: () => string,
    settings: MemberSettings = {},
  ): Promise<ClusterMember> {
    const {
      name = `m${++this.#named}`,
      directory = join(this.directory, name),
      ports,
      flags: ownFlags = [],
    } = settings;
    const { kind = this.kind, etcd = this.#options.etcd } = settings;
    const { flags, readyMs, isDirect } = this.#options;
    const [client, peer, proxy] = ports === undefined ? await freePorts(3) : [ports.client, ports.peer, ports.proxy];
    await this.#members.get(name)?.dispose();
    mkdirSync(directory, { recursive: true });
    const member = await ClusterMember.prepare({
      server: {
        kind,
        ...(etcd === undefined ? {} : { etcd }),
        ...(settings.kontiki === undefined ? {} : { kontiki: settings.kontiki }),
        ...(readyMs === undefined ? {} : { readyMs }),
        flags: ['--log-level=warn', ...(flags ?? []), ...ownFlags],
        env: this.#options.env?.(name) ?? {},
      },
      member: {
        name,
        clientPort: client!,
        peerPort: peer!,
        initialCluster,
        initialClusterState: () => state,
        directory,
      },
      certificates: this.#options.certificates,
      proxyPort: isDirect ? peer! : proxy!,
      links: this.links,
      nameOf: (id) => this.byId(BigInt(`0x${id}`))?.name,
      chance: this.#options.chance ?? Math.random,
    });
    this.#members.set(name, member);
    return member;
  }

  /**
   * Repeats a membership change: it is refused until enough members have been connected for long enough. An attempt
   * without a response may have succeeded: `done` matches the error of the next attempt in that case.
   */
  async #retried(what: string, timeoutMs: number, call: () => Promise<Reply<unknown>>, done: RegExp): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    const retryable =
      /unhealthy cluster|not enough started members|in sync with leader|leader|timed out|too many learner|Deadline exceeded/;
    for (let attempt = 1; ; attempt++) {
      const reply = await call();
      if (reply.ok || (attempt > 1 && done.test(reply.details))) return;
      if (!retryable.test(reply.details) || performance.now() > deadline) {
        throw new Error(`could not ${what}: ${reply.details} (code ${reply.code})`);
      }
      await sleep(200);
    }
  }

  async #until<T>(what: string, timeoutMs: number, check: () => Promise<T | undefined>): Promise<T> {
    const found = await poll(check, { timeoutMs, intervalMs: 50 });
    if (found !== undefined) return found;
    const views = (await this.status()).map(
      ({ name, leader, term, appliedIndex, revision }) =>
        `${name}: term ${term}, leader ${leader.toString(16)}, applied ${appliedIndex}, revision ${revision}`,
    );
    throw new Error(`no sign of ${what} after ${timeoutMs.toFixed(0)} ms; ${views.join('; ')}`);
  }
}

const PORTS_FILE = 'ports.json';

/** @returns undefined if there is no cluster in the directory */
function readPorts(directory: string): MemberPorts[] | undefined {
  const file = join(directory, PORTS_FILE);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as MemberPorts[]) : undefined;
}

function writePorts(directory: string, ports: readonly MemberPorts[]): void {
  writeFileSync(join(directory, PORTS_FILE), `${JSON.stringify(ports, null, 2)}\n`);
}

/** @returns undefined if it does not respond in time */
export async function statusOf(member: ClusterMember, timeoutMs = 1_000): Promise<MemberStatus | undefined> {
  const reply = await member.client.maintenance.status({}, { timeoutMs });
  if (!reply.ok) return undefined;
  const { header, leader, raftTerm, raftIndex, raftAppliedIndex, isLearner } = reply.response;
  return {
    name: member.name,
    id: header?.memberId ?? 0n,
    leader,
    term: raftTerm,
    index: raftIndex,
    appliedIndex: raftAppliedIndex,
    revision: header?.revision ?? 0,
    isLearner,
  };
}
