import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { get as getPlain, type IncomingMessage } from 'node:http';
import { get as getSecure } from 'node:https';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { Client } from '../client.js';
import { type Exit, type MemberOptions, type ServerOptions, ServerProcess } from '../server-process.js';
import type { Certificates } from './certificates.js';
import type { Links } from './link.js';
import { PeerProxy } from './proxy.js';

export interface ClusterMemberOptions {
  readonly server: Omit<ServerOptions, 'member' | 'tls' | 'peerTls'>;
  /** Without it, everything is plain text. */
  readonly certificates: Certificates | undefined;
  readonly member: Omit<MemberOptions, 'advertisedPeerUrl'>;
  /** The port of the advertised peer URL. If it is the member's own peer port, there is no proxy. */
  readonly proxyPort: number;
  readonly links: Links;
  nameOf(id: string): string | undefined;
  chance(): number;
}

const METRICS_MS = 20_000;

/** Ports on 127.0.0.1. */
export interface MemberPorts {
  readonly client: number;
  readonly peer: number;
  readonly proxy: number;
}

/**
 * A cluster member: a server process, and the proxy through which its peers reach it.
 *
 * stopped -> start -> running <-> suspended; kill and stop lead back to stopped. `incarnation` counts the starts:
 * guarantees about a member's responses hold within one incarnation.
 */
export class ClusterMember {
  readonly name: string;
  readonly peerUrl: string;
  readonly ports: MemberPorts;
  /** Known after the cluster has started. */
  id: bigint | undefined;
  readonly process: ServerProcess;
  readonly #proxy: PeerProxy | undefined;
  readonly #client: Client;
  readonly #certificates: Certificates | undefined;
  #incarnation = 0;
  #paused = false;
  /** A requested start or stop is in progress, so an exit is not a crash. */
  #expectedEnd = true;
  #crash: Exit | undefined;

  private constructor(options: ClusterMemberOptions, proxy: PeerProxy | undefined, peerUrl: string) {
    this.name = options.member.name;
    this.peerUrl = peerUrl;
    const { clientPort, peerPort } = options.member;
    this.ports = { client: clientPort, peer: peerPort, proxy: options.proxyPort };
    this.#proxy = proxy;
    const { certificates } = options;
    this.#certificates = certificates;
    this.process = ServerProcess.ofMember({
      ...options.server,
      ...(certificates && { tls: certificates.forClients, peerTls: certificates.forMembers }),
      member: { ...options.member, advertisedPeerUrl: peerUrl },
    });
    this.#client = new Client(this.process.endpoint, this.process.clientTls);
  }

  /** Starts its proxy, but not its process. @throws Error if a port is in use */
  static async prepare(options: ClusterMemberOptions): Promise<ClusterMember> {
    const { proxyPort, links, member, nameOf, chance } = options;
    const { name, peerPort } = member;
    const proxy =
      proxyPort === peerPort
        ? undefined
        : await PeerProxy.listen({ port: proxyPort, targetPort: peerPort, name, links, nameOf, chance });
    const scheme = options.certificates === undefined ? 'http' : 'https';
    return new ClusterMember(options, proxy, `${scheme}://127.0.0.1:${proxyPort}`);
  }

  get endpoint(): string {
    return this.process.endpoint;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  get running(): boolean {
    return this.process.pid !== undefined;
  }

  /** Whether it runs and is not suspended, so that it should respond. */
  get awake(): boolean {
    return this.running && !this.#paused;
  }

  get paused(): boolean {
    return this.#paused;
  }

  /** The unexpected exit since the last start, if there was one. */
  get crash(): Exit | undefined {
    return this.#crash;
  }

  /** A shared connection for management; the load has its own. */
  get client(): Client {
    return this.#client;
  }

  /** A new connection, like that of any client. */
  connect(): Client {
    return new Client(this.endpoint, this.#certificates?.user);
  }

  /** Its metrics and the serial number of its certificate, hexadecimal; undefined without TLS. */
  async metrics(): Promise<{ readonly text: string; readonly serial: string | undefined }> {
    const { clientTls, clientUrl } = this.process;
    const [get, more] =
      clientTls === undefined ? [getPlain, {}] : [getSecure, { ...clientTls, servername: 'localhost' }];
    const request = get(`${clientUrl}/metrics`, { agent: false, timeout: METRICS_MS, ...more });
    request.once('timeout', () => request.destroy(new Error(`${this.name} shows no metrics`)));
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    const serial = clientTls && (response.socket as TLSSocket).getPeerCertificate().serialNumber.toLowerCase();
    return { text: await text(response), serial };
  }

  /** Starts it without waiting until it serves. */
  launch(): void {
    this.#incarnation += 1;
    this.#paused = false;
    this.#crash = undefined;
    this.#expectedEnd = false;
    this.process.launch();
    const incarnation = this.#incarnation;
    void this.process.exited.then((exit) => {
      if (!this.#expectedEnd && incarnation === this.#incarnation) this.#crash = exit;
    });
  }

  /** Kills the process, like a crash. */
  async kill(): Promise<void> {
    this.#expectedEnd = true;
    await this.process.kill();
    this.#paused = false;
  }

  /** Sends SIGTERM. */
  async stop(): Promise<Exit> {
    this.#expectedEnd = true;
    const exit = await this.process.stop();
    this.#paused = false;
    return exit;
  }

  pause(): void {
    if (!this.running) return;
    this.process.pause();
    this.#paused = true;
  }

  resume(): void {
    this.process.resume();
    this.#paused = false;
  }

  /** Removes its data, as if the disk were new. It must be stopped. */
  wipe(): void {
    if (this.running) throw new Error(`${this.name} is running`);
    rmSync(this.process.dataDirectory, { recursive: true, force: true });
  }

  /** Resets the connections that `from` opened to it; undefined: all connections to its peer address. */
  resetConnections(from?: string): void {
    this.#proxy?.reset(from);
  }

  /** Stops the process, the proxy and its connections. The directory is kept. */
  async dispose(): Promise<void> {
    this.#expectedEnd = true;
    this.#client.close();
    await this.process.dispose();
    await this.#proxy?.close();
  }
}
