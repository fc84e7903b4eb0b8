import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  Authority,
  Client,
  type ClientTls,
  freePorts,
  type Identity,
  type ProgramOptions,
  programOf,
  type Reply,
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
}

/** Paths of PEM files. The certificate serves on loopback, and is accepted as that of a client. */
export interface TlsFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface Member {
  readonly process: ServerProcess;
  readonly client: Client;
}

const NAMES = ['m1', 'm2', 'm3'];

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
  readonly members: readonly Member[];
  readonly tls: ClientTls;
  readonly files: TlsFiles;
  readonly #workspace: Workspace;
  readonly #options: StoreOptions;
  #proxyEndpoint: string | undefined;

  private constructor(
    workspace: Workspace,
    options: StoreOptions,
    { ca, identity, ports }: { readonly ca: string; readonly identity: Identity; readonly ports: readonly number[] },
  ) {
    this.#workspace = workspace;
    this.#options = options;
    const tls = { ...identity, ca };
    this.tls = tls;
    this.files = {
      ca: workspace.write('ca.crt', ca),
      cert: workspace.write('tls.crt', identity.cert),
      key: workspace.write('tls.key', identity.key),
    };
    const peerUrl = (i: number): string => `https://127.0.0.1:${ports[i]}`;
    this.members = NAMES.map((name, i) => {
      const directory = join(workspace.directory, name);
      mkdirSync(directory);
      const process = ServerProcess.ofMember({
        ...options,
        readyMs: PATIENCE_MS,
        tls: { ...tls, clients: tls },
        peerTls: tls,
        flags: [
          '--watch-progress-notify-interval=5s',
          ...(options.kind === 'kontiki' ? ['--promote-learners-after=2s'] : []),
        ],
        member: {
          name,
          peerPort: ports[i]!,
          clientPort: ports[NAMES.length + i]!,
          advertisedPeerUrl: peerUrl(i),
          initialCluster: () => NAMES.map((each, j) => `${each}=${peerUrl(j)}`).join(),
          initialClusterState: () => 'new',
          directory,
        },
      });
      return { process, client: new Client(process.endpoint, tls) };
    });
  }

  /** Does not start it. */
  static async create(workspace: Workspace, options: StoreOptions): Promise<Store> {
    const authority = await Authority.create('control plane');
    // Without a common name, which a proxy must not have: its clients would all be that user.
    const identity = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
    const ports = await freePorts(2 * NAMES.length);
    return new Store(workspace, options, { ca: authority.certificate, identity, ports });
  }

  /** Where clients connect, as `host:port`. */
  get endpoints(): readonly string[] {
    return this.#proxyEndpoint === undefined ? this.#memberEndpoints : [this.#proxyEndpoint];
  }

  async start(): Promise<void> {
    await Promise.all(this.members.map(({ process }) => process.startAgain()));
    if (this.#options.hasProxy) await this.#startProxy();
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
    const main = join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js');
    const patience = ['--dial-timeout=20s', '--command-timeout=120s'];
    return [main, ...this.#clientFlags, ...patience];
  }

  get #memberEndpoints(): readonly string[] {
    return this.members.map(({ process }) => process.endpoint);
  }

  get #clientFlags(): readonly string[] {
    const { ca, cert, key } = this.files;
    const urls = this.#memberEndpoints.map((endpoint) => `https://${endpoint}`);
    return [`--endpoints=${urls.join()}`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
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
