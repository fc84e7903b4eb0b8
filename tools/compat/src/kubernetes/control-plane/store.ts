import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import {
  Authority,
  Client,
  Container,
  formerlyExperimental,
  freePorts,
  type Identity,
  type ProgramOptions,
  programOf,
  type Reply,
  releaseOf,
  repositoryRoot,
  type ServerKind,
  ServerProcess,
} from '@kontiki-tools/harness';
import { PATIENCE_MS, until } from './until.js';
import type { Workspace } from './workspace.js';

export interface StoreOptions extends ProgramOptions {
  readonly kind: ServerKind;
  /** Whether clients connect to a `grpc-proxy` instead of the members. */
  readonly hasProxy: boolean;
  /** The path of an etcd with which the cluster begins, as kubeadm makes it: one member, and two learners that are promoted. */
  readonly oldEtcd?: string;
  /** Default: three. */
  readonly founders?: number;
  /** The memory limit of each member. Default: none. */
  readonly containerMebibytes?: number;
  /** The user that the certificate names. Default: none. */
  readonly commonName?: string;
  /** Further flags of each member. */
  readonly memberFlags?: readonly string[];
}

/** Paths of PEM files. The certificate serves on loopback, and is accepted as that of a client. */
export interface TlsFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface Member {
  readonly name: string;
  /** Another one after {@link Store.exchange} and {@link Store.replace}. */
  process: ServerProcess;
  readonly client: Client;
  readonly container: Container | undefined;
}

/** `old` is {@link StoreOptions.oldEtcd}. */
export type Generation = 'old' | 'new';

const FOUNDERS = 3;
const MAX_MEMBERS = 4;

const nameOf = (index: number): string => `m${index + 1}`;

/** @throws Error with the text of the status if the call has failed */
export async function responseOf<T>(call: Promise<Reply<T>>): Promise<T> {
  const reply = await call;
  if (!reply.ok) throw new Error(reply.details);
  return reply.response;
}

/**
 * Three members that demand certificates of clients and peers. They reach each other directly: behind the forwarders of
 * `tools/nemesis` they could not tell that the process of a peer has ended.
 */
export class Store {
  readonly tls: Identity & { readonly ca: string };
  readonly files: TlsFiles;
  readonly #workspace: Workspace;
  readonly #options: StoreOptions;
  readonly #members: Member[] = [];
  readonly #ports: readonly number[];
  /** The advertised peer URLs of members that have replaced another, by index. */
  readonly #replacementUrls = new Map<number, string>();
  #proxyEndpoint: string | undefined;

  private constructor(
    workspace: Workspace,
    options: StoreOptions,
    { ca, identity, ports }: { readonly ca: string; readonly identity: Identity; readonly ports: readonly number[] },
  ) {
    this.#workspace = workspace;
    this.#options = options;
    this.#ports = ports;
    this.tls = { ...identity, ca };
    this.files = {
      ca: workspace.write('ca.crt', ca),
      cert: workspace.write('tls.crt', identity.cert),
      key: workspace.write('tls.key', identity.key),
    };
  }

  /** Does not start it. */
  static async create(workspace: Workspace, options: StoreOptions): Promise<Store> {
    const authority = await Authority.create('control plane');
    // By default without a common name, which a proxy must not have: its clients would all be that user.
    const identity = await authority.issue({
      ...(options.commonName !== undefined && { commonName: options.commonName }),
      addresses: ['127.0.0.1'],
      names: ['localhost', 'kubernetes.default.svc'],
    });
    const ports = await freePorts(2 * MAX_MEMBERS);
    return new Store(workspace, options, { ca: authority.certificate, identity, ports });
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  /** Where clients connect, as `host:port`. */
  get endpoints(): readonly string[] {
    return this.#proxyEndpoint === undefined ? this.#memberEndpoints : [this.#proxyEndpoint];
  }

  async start(): Promise<void> {
    if (this.#options.oldEtcd === undefined) {
      for (let i = 0; i < (this.#options.founders ?? FOUNDERS); i++) this.#createMember('new');
      await Promise.all(this.members.map(({ process }) => process.startAgain()));
    } else {
      await this.#createMember('old').process.startAgain();
      while (this.members.length < FOUNDERS) await this.addVoter('old', { isLearnerFirst: true });
    }
    if (this.#options.hasProxy) await this.#startProxy();
  }

  /** Adds a member and starts it. */
  async addVoter(generation: Generation, { isLearnerFirst = false } = {}): Promise<void> {
    const { cluster } = this.members[0]!.client;
    const { process } = this.#createMember(generation);
    // Members must have been connected for five seconds.
    const { member } = await until('the cluster accepts a member', () =>
      responseOf(cluster.memberAdd({ peerURLs: [process.peerUrl], isLearner: isLearnerFirst })),
    );
    process.launch();
    if (isLearnerFirst)
      await until('the learner is promoted', () => responseOf(cluster.memberPromote({ ID: member!.ID })));
    await process.ready();
  }

  /** Stops a member, and starts the program of that generation with its flags and its directory. */
  async exchange(member: Member, generation: Generation): Promise<void> {
    await member.process.stop();
    member.process = this.#createProcess(this.members.indexOf(member), generation, member.container);
    await member.process.startAgain();
  }

  /** Removes a member, and launches a new one with its ports and an empty directory. Does not wait until it serves. */
  async replace(member: Member, advertisedPeerUrl: string): Promise<void> {
    const { cluster } = this.members.find((other) => other !== member)!.client;
    const { memberId } = (await responseOf(member.client.maintenance.status({}))).header!;
    await until('the member is removed', () => responseOf(cluster.memberRemove({ ID: memberId })));
    await member.process.stop();
    rmSync(member.process.dataDirectory, { recursive: true });
    await until('the cluster accepts a member', () => responseOf(cluster.memberAdd({ peerURLs: [advertisedPeerUrl] })));
    const index = this.members.indexOf(member);
    this.#replacementUrls.set(index, advertisedPeerUrl);
    member.process = this.#createProcess(index, 'new', member.container);
    member.process.launch();
  }

  async stop(): Promise<void> {
    for (const { client } of this.members) client.close();
    await Promise.all(this.members.map(({ process }) => process.dispose()));
  }

  /** Waits until all members agree on a leader. */
  leader(): Promise<Member> {
    return until('all members have the same leader', async () => {
      const states = await Promise.all(this.members.map(({ client }) => responseOf(client.maintenance.status({}))));
      if (new Set(states.map(({ leader }) => leader)).size > 1) return undefined;
      return this.members[states.findIndex(({ leader, header }) => leader === header?.memberId)];
    });
  }

  /** Runs `kontikictl` against all members. @returns its output */
  kontikictl(...args: readonly string[]): Promise<string> {
    return this.#workspace.run(process.execPath, [...this.kontikictlArguments, ...args]);
  }

  /** For Node. */
  get kontikictlArguments(): readonly string[] {
    return [join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js'), ...this.kontikictlFlags];
  }

  get kontikictlFlags(): readonly string[] {
    return [...this.#clientFlags, '--dial-timeout=20s', '--command-timeout=300s'];
  }

  get #memberEndpoints(): readonly string[] {
    return this.members.map(({ process }) => process.endpoint);
  }

  get #clientFlags(): readonly string[] {
    const { ca, cert, key } = this.files;
    const urls = this.#memberEndpoints.map((endpoint) => `https://${endpoint}`);
    return [`--endpoints=${urls.join()}`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
  }

  #createMember(generation: Generation): Member {
    const index = this.members.length;
    const { containerMebibytes } = this.#options;
    const container = containerMebibytes === undefined ? undefined : new Container(containerMebibytes);
    const process = this.#createProcess(index, generation, container);
    const member = { name: nameOf(index), process, container, client: new Client(process.endpoint, this.tls) };
    this.#members.push(member);
    return member;
  }

  #createProcess(index: number, generation: Generation, container: Container | undefined): ServerProcess {
    const { tls } = this;
    const { oldEtcd } = this.#options;
    const peerUrl = (i: number): string => this.#replacementUrls.get(i) ?? `https://127.0.0.1:${this.#ports[i]}`;
    const isFounder = index < (oldEtcd === undefined ? FOUNDERS : 1) && !this.#replacementUrls.has(index);
    const directory = join(this.#workspace.directory, nameOf(index));
    mkdirSync(directory, { recursive: true });
    return ServerProcess.ofMember({
      ...this.#options,
      ...(generation === 'old' && { kind: 'etcd', etcd: oldEtcd }),
      container,
      readyMs: PATIENCE_MS,
      tls: { ...tls, clients: tls },
      peerTls: tls,
      flags: [...this.#flags, ...(this.#options.memberFlags ?? [])],
      member: {
        name: nameOf(index),
        peerPort: this.#ports[index]!,
        clientPort: this.#ports[MAX_MEMBERS + index]!,
        advertisedPeerUrl: peerUrl(index),
        initialCluster: () => this.members.map(({ name }, i) => `${name}=${peerUrl(i)}`).join(),
        initialClusterState: () => (isFounder ? 'new' : 'existing'),
        directory,
      },
    });
  }

  get #flags(): readonly string[] {
    const { kind, oldEtcd } = this.#options;
    if (oldEtcd === undefined) {
      return ['--watch-progress-notify-interval=5s', ...(kind === 'kontiki' ? ['--promote-learners-after=2s'] : [])];
    }
    // Those of kubeadm, for both programs. With its count of 10,000 a run would have no snapshot.
    return [
      `${formerlyExperimental('watch-progress-notify-interval', oldEtcd)}=5s`,
      releaseOf(oldEtcd) === '3.5'
        ? '--experimental-initial-corrupt-check=true'
        : '--feature-gates=InitialCorruptCheck=true',
      '--snapshot-count=500',
    ];
  }

  async #startProxy(): Promise<void> {
    const { command, leading } = programOf(this.#options.kind, this.#options);
    const { ca, cert, key } = this.files;
    const endpoint = `127.0.0.1:${(await freePorts(1))[0]}`;
    const proxy = this.#workspace.start('grpc-proxy', command, [
      ...[...leading, 'grpc-proxy', 'start', ...this.#clientFlags],
      ...[`--listen-addr=${endpoint}`, `--advertise-client-url=${endpoint}`],
      ...[`--cert-file=${cert}`, `--key-file=${key}`, `--trusted-ca-file=${ca}`],
    ]);
    const client = new Client(endpoint, this.tls);
    await until('the proxy serves', () => {
      proxy.checkRuns();
      return responseOf(client.kv.range({ key: Uint8Array.of(0) }));
    }).finally(() => client.close());
    this.#proxyEndpoint = endpoint;
  }
}
