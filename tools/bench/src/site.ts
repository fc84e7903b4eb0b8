import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type DelayedLink,
  freePorts,
  openDelayedLink,
  type ServerOptions,
  ServerProcess,
  Volume,
  type VolumeFileSystem,
  type VolumeSpeed,
} from '@kontiki-tools/harness';
import { loginFlags } from './login-flags.js';

/** The disk of a member in a cloud. */
export interface NetworkVolume extends VolumeSpeed {
  readonly fileSystem: VolumeFileSystem;
}

export const PROXY_KINDS = ['grpc-proxy', 'gateway'] as const;
export type ProxyKind = (typeof PROXY_KINDS)[number];

export interface SiteOptions {
  /** The number of members, all on this machine. Default 1. */
  readonly members?: number;
  /** Each member has such a volume, and is a round trip away from the others. Default: the temporary directory. */
  readonly volume?: NetworkVolume;
  /** Between any two members. Default: {@link ROUND_TRIP_MS} with volumes, and no delay without. */
  readonly roundTripMs?: number;
  /** Of all calls. Only for Kontiki. */
  readonly hasAuditLog?: boolean;
  /** The members have the flags of {@link loginFlags}. */
  readonly hasJwts?: boolean;
  /** The server's own proxy runs in front of all members. Not with TLS. */
  readonly via?: ProxyKind | undefined;
}

/** Between members with network volumes, as between the zones of a cloud. */
export const ROUND_TRIP_MS = 1;
const VOLUME_GIBIBYTES = 16;

/** The members of a run, with their directories, volumes and links. */
export class Site {
  readonly members: ServerProcess[] = [];
  /** In the order of the members, as is the next. */
  readonly volumes: Volume[] = [];
  /** Where each member serves the JSON gateway. */
  readonly httpUrls: string[] = [];
  via: ProxyKind | undefined;
  proxy: ServerProcess | undefined;
  readonly #links: DelayedLink[] = [];
  readonly #directory = mkdtempSync(join(tmpdir(), 'kontiki-bench-'));
  readonly #remove = (): void => rmSync(this.#directory, { recursive: true, force: true, maxRetries: 5 });
  #volume: NetworkVolume | undefined;
  #options: ServerOptions | undefined;

  constructor() {
    process.once('exit', this.#remove);
  }

  /** Starts a new cluster, and waits until every member serves. */
  async bootstrap(options: ServerOptions, site: SiteOptions): Promise<void> {
    const { members = 1, volume, hasAuditLog, roundTripMs = volume && ROUND_TRIP_MS } = site;
    this.#volume = volume;
    this.#options = options;
    const peers: string[] = [];
    const ofLogins = site.hasJwts ? loginFlags(this.#directory) : [];
    for (let i = 0; i < members; i++) {
      const [name, directory] = [`m${i + 1}`, join(this.#directory, `m${i + 1}`)];
      const [clientPort, peerPort, httpPort] = (await freePorts(3)) as [number, number, number];
      if (roundTripMs !== undefined) this.#links.push(await openDelayedLink(peerPort, roundTripMs));
      const dialedPort = this.#links[i]?.port ?? peerPort;
      const advertisedPeerUrl = `${options.peerTls ? 'https' : 'http'}://127.0.0.1:${dialedPort}`;
      peers.push(`${name}=${advertisedPeerUrl}`);
      const flags = [...(options.flags ?? []), ...ofLogins];
      // Without a port for HTTP, etcd serves gRPC over TLS through Go's HTTP server, at a fraction of its speed.
      const httpUrl = options.kind === 'etcd' && options.tls ? `https://127.0.0.1:${httpPort}` : undefined;
      if (httpUrl !== undefined) flags.push(`--listen-client-http-urls=${httpUrl}`);
      if (hasAuditLog) flags.push(`--audit-log=${join(directory, 'audit')}`, '--audit-log-reads');
      mkdirSync(directory);
      const cluster = { initialCluster: () => peers.join(), initialClusterState: () => 'new' as const };
      const member = { name, directory, clientPort, peerPort, advertisedPeerUrl, ...cluster };
      this.members.push(ServerProcess.ofMember({ ...options, flags, member }));
      this.httpUrls.push(httpUrl ?? this.members[i]!.clientUrl);
      if (volume !== undefined) await this.replaceVolume(this.members[i]!);
    }
    for (const member of this.members) member.launch();
    await Promise.all(this.members.map((member) => member.ready()));
    if (site.via !== undefined) await this.#startProxy(options, site.via);
  }

  async #startProxy(options: ServerOptions, kind: ProxyKind): Promise<void> {
    const port = (await freePorts(1))[0]!;
    const address = `127.0.0.1:${port}`;
    const endpoints = this.members.map(({ endpoint }) => endpoint).join();
    const flags = [kind, 'start', `--listen-addr=${address}`, `--endpoints=${endpoints}`];
    // etcd's gRPC proxy connects to the address that it advertises.
    if (kind === 'grpc-proxy') flags.push(`--advertise-client-url=${address}`);
    this.via = kind;
    this.proxy = await ServerProcess.start({ ...options, flags, ports: { client: port, peer: port } });
  }

  /** Prepares one more member for a cluster without volumes and TLS. The caller adds and starts it. */
  async prepareMember(): Promise<ServerProcess> {
    const name = `m${this.members.length + 1}`;
    const directory = join(this.#directory, name);
    const [clientPort, peerPort] = (await freePorts(2)) as [number, number];
    mkdirSync(directory);
    const cluster = {
      initialCluster: (): string => this.members.map(({ peerUrl }, i) => `m${i + 1}=${peerUrl}`).join(),
      initialClusterState: () => 'existing' as const,
    };
    const advertisedPeerUrl = `http://127.0.0.1:${peerPort}`;
    const member = { name, directory, clientPort, peerPort, advertisedPeerUrl, ...cluster };
    this.members.push(ServerProcess.ofMember({ ...this.#options!, member }));
    return this.members.at(-1)!;
  }

  /** Gives a stopped member an empty volume. */
  async replaceVolume(member: ServerProcess): Promise<void> {
    const at = this.members.indexOf(member);
    await this.volumes[at]?.close();
    const volume = await Volume.create(this.#volume!.fileSystem, VOLUME_GIBIBYTES);
    this.volumes[at] = volume;
    volume.mount(member.dataDirectory);
    await volume.setSpeed(this.#volume);
  }

  /** Writes the data of a load with the limits of the volumes lifted, and leaves nothing of it in the page cache alone. */
  async fill<T>(write: () => Promise<T>): Promise<T> {
    await Promise.all(this.volumes.map((volume) => volume.setSpeed(undefined)));
    const result = await write();
    await Promise.all(this.volumes.map((volume) => volume.flush().then(() => volume.setSpeed(this.#volume))));
    return result;
  }

  /** Kills the members and removes their data. */
  async dispose(): Promise<void> {
    await Promise.all([this.proxy, ...this.members].map((each) => each?.dispose()));
    await Promise.all([...this.volumes, ...this.#links].map((each) => each.close()));
    process.removeListener('exit', this.#remove);
    this.#remove();
  }
}
