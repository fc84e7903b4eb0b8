import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Certificates, Cluster, type ServerKind, type ServerProcess } from '@kontiki-tools/harness';
import { normal, type Printed, type RunOptions, runEtcdctl } from './etcdctl.js';

/** A past, present or future member. */
export interface TestMember {
  readonly name: string;
  readonly server: ServerProcess;
  /** In hexadecimal, as etcdctl prints it; empty before the cluster has it. */
  readonly id: string;
}

export interface TestClusterOptions {
  /** The kinds of the initial members; their names are m1, m2, … */
  readonly kinds: readonly ServerKind[];
  readonly flags?: (kind: ServerKind) => readonly string[];
  /** The path of etcd; default: see `findEtcd`. */
  readonly etcd?: string;
  /** Called for each member before the first start, for example to write its data directory. */
  readonly prepare?: (member: ServerProcess, name: string, initialCluster: string) => Promise<void>;
  readonly certificates?: Certificates;
}

/** Operates the harness's `Cluster` with etcdctl, and makes the output of two clusters comparable. */
export class TestCluster {
  readonly #cluster: Cluster;
  readonly #flags: (kind: ServerKind) => readonly string[];
  /** Placeholders for the ids that the tools print. */
  readonly #ids = new Map<string, string>();

  private constructor(cluster: Cluster, flags: (kind: ServerKind) => readonly string[]) {
    this.#cluster = cluster;
    this.#flags = flags;
  }

  /** Starts the initial members, and waits until all of them answer. */
  static async found({ kinds, flags = () => [], prepare, ...options }: TestClusterOptions): Promise<TestCluster> {
    const started = await Cluster.start({
      ...options,
      size: kinds.length,
      kind: kinds[0]!,
      flags: ['--log-level=info'],
      readyMs: 120_000,
      isDirect: true,
      settingsOf: (index) => ({ kind: kinds[index]!, flags: flags(kinds[index]!) }),
      prepare: async ({ process, name }, initialCluster) => prepare?.(process, name, initialCluster),
    });
    const cluster = new TestCluster(started, flags);
    await cluster.learnIds();
    return cluster;
  }

  get members(): ReadonlyMap<string, TestMember> {
    const { members } = this.#cluster;
    return new Map(
      members.map(({ name, process, id }) => [name, { name, server: process, id: id?.toString(16) ?? '' }]),
    );
  }

  /** Creates a member that is not started. */
  async member(
    name: string,
    kind: ServerKind,
    state: 'new' | 'existing',
    initialCluster: () => string = () => this.initialCluster(),
  ): Promise<ServerProcess> {
    const settings = { name, kind, flags: this.#flags(kind), directory: this.#emptyDirectory(name) };
    return (await this.#cluster.create(state, initialCluster, settings)).process;
  }

  /** The same member with an empty directory, not started. */
  async wiped(name: string, state: 'new' | 'existing', among: readonly string[]): Promise<ServerProcess> {
    const {
      ports,
      id,
      process: { kind },
    } = this.#cluster.member(name);
    const settings = { name, kind, ports, flags: this.#flags(kind), directory: this.#emptyDirectory(name) };
    const member = await this.#cluster.create(state, () => this.initialCluster(...among), settings);
    member.id = id;
    return member.process;
  }

  /** Stops a member, and starts another program with its directory and ports. @param etcd  default: that of the cluster */
  async exchange(name: string, kind: ServerKind, etcd?: string): Promise<void> {
    const { ports, id, process } = this.#cluster.member(name);
    await process.stop();
    const settings = { name, kind, etcd, ports, flags: this.#flags(kind), directory: process.directory };
    const member = await this.#cluster.create('existing', () => this.initialCluster(), settings);
    member.id = id;
    await member.process.startAgain();
  }

  server(name: string): ServerProcess {
    return this.#cluster.member(name).process;
  }

  /** In hexadecimal. */
  id(name: string): string {
    const { id } = this.#cluster.member(name);
    if (id === undefined) throw new Error(`${name} is not in the cluster yet`);
    return id.toString(16);
  }

  endpoints(...names: readonly string[]): readonly string[] {
    return (names.length > 0 ? names : [...this.members.keys()]).map((name) => {
      const { clientUrl, endpoint } = this.server(name);
      return this.#cluster.certificates === undefined ? endpoint : clientUrl;
    });
  }

  /** In the form of the flag. */
  initialCluster(...names: readonly string[]): string {
    return (names.length > 0 ? names : [...this.members.keys()])
      .map((name) => `${name}=${this.server(name).peerUrl}`)
      .join(',');
  }

  async startAll(): Promise<void> {
    const servers = [...this.members.values()].map(({ server }) => server).filter(({ pid }) => pid === undefined);
    for (const server of servers) server.launch();
    await Promise.all(servers.map((server) => server.ready()));
  }

  /** etcdctl, asking one member. */
  ctl(name: string, ...args: readonly string[]): Promise<Printed> {
    return runEtcdctl(this.endpoints(name), [...this.#ctlFlags(), ...args]);
  }

  /** etcdctl, given several. */
  ctlWith(names: readonly string[], args: readonly string[], options?: RunOptions): Promise<Printed> {
    return runEtcdctl(this.endpoints(...names), [...this.#ctlFlags(), ...args], options);
  }

  /** Asks the cluster who is in it: those ids have names from now on. @param via who is asked */
  async learnIds(via = 'm1'): Promise<void> {
    const { stdout, stderr } = await this.ctl(via, 'member', 'list', '-w', 'json');
    if (stdout === '') throw new Error(`cannot list members: ${stderr}`);
    const { header, members } = JSON.parse(exact(stdout)) as {
      header: { cluster_id: string };
      members: readonly { ID: string; peerURLs: readonly string[] }[];
    };
    this.#named(header.cluster_id, '<cluster>');
    for (const { ID, peerURLs } of members) {
      for (const member of this.#cluster.members) {
        if (!peerURLs.includes(member.peerUrl)) continue;
        member.id = BigInt(ID);
        this.#named(ID, `<${member.name}>`);
      }
    }
  }

  /** Who leads, by name. */
  async leader(...asked: readonly string[]): Promise<string> {
    for (let attempt = 0; attempt < 100; attempt++) {
      const { stdout } = await this.ctlWith(asked, ['endpoint', 'status', '-w', 'json']);
      const [status] = stdout === '' ? [] : (JSON.parse(exact(stdout)) as [{ Status: { leader?: string } }]);
      const id = BigInt(status?.Status.leader ?? 0).toString(16);
      for (const member of this.members.values()) if (member.id === id) return member.name;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    throw new Error('nobody leads');
  }

  /** Makes that member the leader. */
  async lead(name: string): Promise<void> {
    for (let attempt = 0; attempt < 50; attempt++) {
      const leader = await this.leader(name);
      if (leader === name) return;
      await this.ctl(leader, 'move-leader', this.id(name));
    }
    throw new Error(`${name} does not become leader`);
  }

  /**
   * What may differ between two clusters, out: see {@link normal}; terms and widths of table columns, too. Lines that
   * have no order are given one.
   */
  normal(printed: Printed | Unordered): Printed {
    const names = new Map(this.#ids);
    for (const { name, server } of this.members.values()) {
      names.set(server.endpoint, `<${name} client>`);
      names.set(`127.0.0.1:${server.peerPort}`, `<${name} peer>`);
    }
    const { stdout, stderr, code } = normal(names, printed);
    const clean = (text: string): string =>
      text
        .replace(/"raft_term": ?\d+/g, '"raft_term":"<term>"')
        .replace(/"RaftTerm" : \d+/g, '"RaftTerm" : <term>')
        .replace(/─+/g, '─')
        .replace(/ +/g, ' ');
    const lines = clean(stdout).split('\n');
    return { stdout: ('unordered' in printed ? lines.sort() : lines).join('\n'), stderr: clean(stderr), code };
  }

  dispose(): Promise<void> {
    return this.#cluster.dispose();
  }

  #emptyDirectory(name: string): string {
    return mkdtempSync(join(this.#cluster.directory, `${name}-`));
  }

  /** Writes the files they name. */
  #ctlFlags(): readonly string[] {
    const { certificates, directory } = this.#cluster;
    if (certificates === undefined) return [];
    const { ca, cert, key } = certificates.user;
    return Object.entries({ cacert: ca, cert, key }).map(([name, content]) => {
      const path = join(directory, `${name}.pem`);
      writeFileSync(path, content!);
      return `--${name}=${path}`;
    });
  }

  #named(decimal: string, name: string): void {
    this.#ids.set(decimal, name);
    this.#ids.set(BigInt(decimal).toString(16), name);
  }
}

/** JSON whose numbers of 16 digits and more are text: no number of this language holds them. */
export function exact(json: string): string {
  return json.replace(/:(\d{16,})/g, ':"$1"');
}

/** Printed in an order that says nothing: that of ids, which are others in each cluster. */
export interface Unordered extends Printed {
  readonly unordered: true;
}

export function unordered(printed: Printed): Unordered {
  return { ...printed, unordered: true };
}
