import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Program, type ProgramOptions, programOf, type ServerKind } from './binaries.js';
import type { Container } from './container.js';
import { freePorts } from './free-ports.js';
import { localEnvironment } from './local-environment.js';
import { describeProcess } from './process-state.js';
import { type ClientTls, RawClient } from './raw-client.js';
import { poll } from './wait.js';

export interface ServerOptions extends ProgramOptions {
  readonly kind: ServerKind;
  /** Further flags, as etcd accepts them. The harness sets name, directory and listeners. */
  readonly flags?: readonly string[];
  /** Changes of the environment; `undefined` removes a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The ports that the caller's own flags, variables or files configure. The harness then sets no flag. */
  readonly ports?: { readonly client: number; readonly peer: number };
  /** Files to write into the working directory before the first start, by name. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** The readiness check. Default: a linearizable read. */
  readonly isReady?: (server: ServerProcess) => Promise<boolean>;
  /** Called with the data directory before the first start, to create files there. */
  readonly prepare?: (dataDirectory: string) => void;
  /** The time limit for a start, until the first response. Default 60,000. */
  readonly readyMs?: number;
  /** TLS for clients; without it the server uses plain text. */
  readonly tls?: ServerTls;
  /** TLS for peers, whose certificates must be of the same CA; without it the server uses plain text. */
  readonly peerTls?: ClientTls & Required<Pick<ClientTls, 'cert' | 'key'>> & Revoking;
  /** Limits the memory of the server. */
  readonly container?: Container | undefined;
  /** The settings of a cluster member; without them the server is a cluster of one. */
  readonly member?: MemberOptions;
}

interface Revoking {
  /** A certificate revocation list, DER. Connections with these certificates are refused. */
  readonly revoked?: Uint8Array | undefined;
}

/** The server's certificate and the clients it accepts; PEM. The server reads the files again when they are written. */
export interface ServerTls extends Revoking {
  readonly cert: string;
  readonly key: string;
  /** The CA of the server's certificate, for its clients. */
  readonly ca: string;
  /** If set, clients need a certificate of this CA. Contains one for the harness. */
  readonly clients?: { readonly ca: string; readonly cert: string; readonly key: string };
}

/** The settings of a member when the cluster is bootstrapped. */
export interface MemberOptions {
  readonly name: string;
  readonly clientPort: number;
  /** The port on which it listens for peers. */
  readonly peerPort: number;
  /** The advertised peer URL: that port, or a proxy in front of it. */
  readonly advertisedPeerUrl: string;
  /** The value of `--initial-cluster`; evaluated at each start. */
  initialCluster(): string;
  /** `existing`: joins a cluster to which it was added. Evaluated at each start. */
  initialClusterState(): 'new' | 'existing';
  /** The directory for data and log. It must exist, and is not removed. */
  readonly directory: string;
}

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** The certificate of one side and the certificates it accepts; PEM and DER. */
interface TlsFiles extends Revoking {
  readonly cert: string;
  readonly key: string;
  readonly ca: string | undefined;
}

const PROBE_TIMEOUT_MS = 2_000;
const PROBE_INTERVAL_MS = 20;

const running = new Set<ChildProcess>();
const directories = new Set<string>();
// When the tool exits, its servers are killed and their directories removed. SIGKILL, because nothing can be awaited
// here.
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL');
  for (const directory of directories) rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
});

/**
 * A server process on loopback ports with a directory of its own, both of which are kept over restarts.
 *
 * stopped -> start -> running -> stop | kill -> stopped; `dispose` ends it and removes the directory.
 */
export class ServerProcess {
  readonly kind: ServerKind;
  readonly clientPort: number;
  readonly peerPort: number;
  readonly directory: string;
  readonly #program: Program;
  readonly #options: ServerOptions;
  #child: ChildProcess | undefined;
  #exited: Promise<Exit> = Promise.resolve({ code: null, signal: null });
  #isRemoved = false;

  private constructor(options: ServerOptions, program: Program, ports: readonly [number, number]) {
    this.kind = options.kind;
    this.#options = options;
    this.#program = options.container?.wrap(program) ?? program;
    [this.clientPort, this.peerPort] = ports;
    const given = options.member?.directory;
    this.directory = given ?? mkdtempSync(join(tmpdir(), `kontiki-harness-${options.kind}-`));
    if (given === undefined) directories.add(this.directory);
  }

  /** Creates a cluster member without starting it. */
  static ofMember(options: ServerOptions & { readonly member: MemberOptions }): ServerProcess {
    const program = programOf(options.kind, options);
    return new ServerProcess(options, program, [options.member.clientPort, options.member.peerPort]);
  }

  /** Starts a server and waits until it answers a linearizable read. @throws Error with the end of its log */
  static async start(options: ServerOptions): Promise<ServerProcess> {
    const program = programOf(options.kind, options);
    for (let attempt = 1; ; attempt++) {
      const [clientPort, peerPort] = options.ports ? [options.ports.client, options.ports.peer] : await freePorts(2);
      const server = new ServerProcess(options, program, [clientPort!, peerPort!]);
      for (const [name, data] of Object.entries(options.files ?? {})) writeFileSync(join(server.directory, name), data);
      options.prepare?.(server.dataDirectory);
      try {
        await server.startAgain();
        return server;
      } catch (error) {
        const log = server.log();
        await server.dispose();
        // Another program took a port before the server listened on it.
        if (attempt >= 5 || !/address already in use|EADDRINUSE/.test(log)) throw error;
      }
    }
  }

  /** host:port for clients. */
  get endpoint(): string {
    return `127.0.0.1:${this.clientPort}`;
  }

  get clientUrl(): string {
    return `${this.#options.tls === undefined ? 'http' : 'https'}://${this.endpoint}`;
  }

  /** The TLS settings for clients; undefined if it uses plain text. */
  get clientTls(): ClientTls | undefined {
    const { tls } = this.#options;
    return tls && { ...tls.clients, ca: tls.ca };
  }

  get peerUrl(): string {
    return `${this.#options.peerTls === undefined ? 'http' : 'https'}://127.0.0.1:${this.peerPort}`;
  }

  /** The URLs of the server, by purpose. */
  get addresses(): ReadonlyMap<string, string> {
    return new Map([
      [this.endpoint, '<client>'],
      [`127.0.0.1:${this.peerPort}`, '<peer>'],
    ]);
  }

  get dataDirectory(): string {
    return join(this.directory, 'data');
  }

  /** The process id; undefined if it does not run. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Resolves when the current process exits. */
  get exited(): Promise<Exit> {
    return this.#exited;
  }

  /** Starts the stopped server again with its directory and ports. @returns milliseconds until the first response */
  async startAgain(extraFlags: readonly string[] = []): Promise<number> {
    const startedAt = performance.now();
    this.launch(extraFlags);
    await this.ready();
    return performance.now() - startedAt;
  }

  /** Starts the stopped server without waiting: a cluster member may need others before it responds. */
  launch(extraFlags: readonly string[] = []): void {
    if (this.#child !== undefined) throw new Error('the server is running');
    if (this.#isRemoved) throw new Error('the server has been disposed of');
    const log = openSync(this.#logFile, 'a');
    const child = spawn(this.#program.command, [...this.#program.leading, ...this.#flags(), ...extraFlags], {
      cwd: this.directory,
      env: { ...withoutEtcd(localEnvironment()), ...this.#options.env },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#child = child;
    running.add(child);
    this.#exited = new Promise<Exit>((resolve) => {
      const end = (exit: Exit): void => {
        running.delete(child);
        if (this.#child === child) this.#child = undefined;
        resolve(exit);
      };
      child.once('exit', (code, signal) => end({ code, signal }));
      child.once('error', () => end({ code: null, signal: null }));
    });
    this.#options.container?.supervise(child, this.#exited);
  }

  /** Waits until the running server answers a linearizable read. @throws Error with the end of its log */
  async ready(timeoutMs: number = this.#options.readyMs ?? 60_000): Promise<void> {
    const child = this.#child;
    if (child === undefined) throw new Error(`${this.kind} is not running:\n${this.log()}`);
    await this.#ready(child, timeoutMs);
  }

  /** Overwrites the certificate files with the current options while the server runs. */
  writeCertificates(): void {
    this.#tlsFlags();
  }

  /** Suspends the process (SIGSTOP): it keeps its ports, connections and locks, and does not respond. */
  pause(): void {
    this.#child?.kill('SIGSTOP');
  }

  resume(): void {
    this.#child?.kill('SIGCONT');
  }

  /** Sends SIGTERM and waits; after `graceMs` (default 20,000) the process is killed. */
  async stop(graceMs = 20_000): Promise<Exit> {
    const child = this.#child;
    if (child === undefined) return this.#exited;
    child.kill('SIGTERM');
    // A suspended process does not handle SIGTERM.
    child.kill('SIGCONT');
    const timer = setTimeout(() => child.kill('SIGKILL'), graceMs);
    const exit = await this.#exited;
    clearTimeout(timer);
    return exit;
  }

  /** Ends the process like a crash, with SIGKILL. */
  async kill(): Promise<Exit> {
    this.#child?.kill('SIGKILL');
    return this.#exited;
  }

  /** The end of the output of all processes of this directory so far. */
  log(maxBytes = 8_192): string {
    return existsSync(this.#logFile) ? readFileSync(this.#logFile, 'utf8').slice(-maxBytes) : '';
  }

  /** Kills the process and removes the directory if this object created it. Idempotent. */
  async dispose(): Promise<void> {
    // A restart that waits for the same exit must not launch a process in the directory that is about to be removed.
    this.#isRemoved ||= directories.has(this.directory);
    await this.kill();
    if (!directories.delete(this.directory)) return;
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  get #logFile(): string {
    return join(this.directory, 'server.log');
  }

  #flags(): readonly string[] {
    const { member, ports, flags = [] } = this.#options;
    if (ports !== undefined) return flags;
    return [
      `--name=${member?.name ?? 'default'}`,
      `--data-dir=${this.dataDirectory}`,
      `--listen-client-urls=${this.clientUrl}`,
      `--advertise-client-urls=${this.clientUrl}`,
      `--listen-peer-urls=${this.peerUrl}`,
      `--initial-advertise-peer-urls=${member?.advertisedPeerUrl ?? this.peerUrl}`,
      `--initial-cluster=${member?.initialCluster() ?? `default=${this.peerUrl}`}`,
      ...(member === undefined ? [] : [`--initial-cluster-state=${member.initialClusterState()}`]),
      ...this.#tlsFlags(),
      ...flags,
    ];
  }

  /** Writes the certificate files that the flags name. */
  #tlsFlags(): readonly string[] {
    const { tls, peerTls } = this.#options;
    const file = (name: string, content: string | Uint8Array): string => {
      const path = join(this.directory, name);
      writeFileSync(path, content, { mode: 0o600 });
      return path;
    };
    const flags = (prefix: '' | 'peer-', { cert, key, ca, revoked }: TlsFiles): string[] => [
      `--${prefix}cert-file=${file(`${prefix}server.crt`, cert)}`,
      `--${prefix}key-file=${file(`${prefix}server.key`, key)}`,
      ...(ca === undefined
        ? []
        : [`--${prefix}client-cert-auth`, `--${prefix}trusted-ca-file=${file(`${prefix}ca.crt`, ca)}`]),
      ...(revoked === undefined ? [] : [`--${prefix || 'client-'}crl-file=${file(`${prefix}revoked.crl`, revoked)}`]),
    ];
    return [
      ...(tls === undefined
        ? []
        : flags('', { cert: tls.cert, key: tls.key, ca: tls.clients?.ca, revoked: tls.revoked })),
      ...(peerTls === undefined ? [] : flags('peer-', peerTls)),
    ];
  }

  async #ready(child: ChildProcess, timeoutMs: number): Promise<void> {
    const client = new RawClient(this.endpoint, this.clientTls);
    // RangeRequest { key: 0x00 }: any linearizable read serves the purpose.
    const probe = Uint8Array.of(0x0a, 1, 0);
    let details = 'not ready';
    const serves = async (): Promise<boolean> => {
      if (this.#child !== child) {
        const { code, signal } = await this.#exited;
        throw new Error(`${this.kind} ended before it served (code ${code}, signal ${signal}):\n${this.log()}`);
      }
      if (this.#options.isReady !== undefined) return this.#options.isReady(this);
      const response = await client.unary('/etcdserverpb.KV/Range', probe, { timeoutMs: PROBE_TIMEOUT_MS });
      details = response.details;
      // With auth enabled, this is the response to a client without a token.
      return response.code === 0 || details === 'etcdserver: user name is empty';
    };
    try {
      if (await poll(serves, { timeoutMs, intervalMs: PROBE_INTERVAL_MS })) return;
      const state = describeProcess(child.pid!);
      throw new Error(`${this.kind} did not serve in time:\n${this.log()}last response: ${details}\n${state}`);
    } finally {
      client.close();
    }
  }
}

/** An ETCD_… variable of the caller's environment would shadow a flag, which etcd refuses. */
function withoutEtcd(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith('ETCD_')));
}
