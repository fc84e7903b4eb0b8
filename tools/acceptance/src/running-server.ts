import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Exit, freePorts } from '@kontiki-tools/harness';

export interface StartOptions {
  /** The path of the server's program. */
  readonly kontikid: string;
  /** The Node binary that runs it; default: the one on PATH. */
  readonly node?: string;
  readonly flags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The client URL, if the given flags or a configuration file set it; no flag is added then. */
  readonly ports?: { readonly client: number; readonly peer: number };
  /** Files to write into its working directory, by name. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** The health check that must succeed; default: `/readyz` at the client URL. */
  readonly readyUrl?: string;
  /** The time limit until it succeeds; default 60,000. */
  readonly readyMs?: number;
}

const running = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** A server started from its command line, on loopback and in a directory of its own. */
export class RunningServer {
  readonly clientPort: number;
  readonly peerPort: number;
  readonly directory: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<Exit>;

  private constructor(directory: string, ports: { client: number; peer: number }, child: ChildProcess) {
    this.directory = directory;
    this.clientPort = ports.client;
    this.peerPort = ports.peer;
    this.#child = child;
    running.add(child);
    this.#exited = new Promise((resolve) => {
      const end = (code: number | null, signal: NodeJS.Signals | null): void => {
        running.delete(child);
        resolve({ code, signal });
      };
      child.once('exit', end);
      child.once('error', () => end(null, null));
    });
  }

  /** Starts the server and waits until it is ready. @throws Error with the end of its log */
  static async start(options: StartOptions): Promise<RunningServer> {
    const { kontikid, node, flags = [], env = {}, readyMs = 60_000 } = options;
    const directory = mkdtempSync(join(tmpdir(), 'kontiki-running-'));
    const [client, peer] = (await freePorts(2)) as [number, number];
    const listening = [
      ...['--data-dir', join(directory, 'data')],
      ...[
        '--listen-client-urls',
        `http://127.0.0.1:${client}`,
        '--advertise-client-urls',
        `http://127.0.0.1:${client}`,
      ],
      ...[
        '--listen-peer-urls',
        `http://127.0.0.1:${peer}`,
        '--initial-advertise-peer-urls',
        `http://127.0.0.1:${peer}`,
      ],
      ...['--initial-cluster', `default=http://127.0.0.1:${peer}`],
    ];
    const args = [...(options.ports === undefined ? listening : []), ...flags];
    for (const [name, content] of Object.entries(options.files ?? {})) writeFileSync(join(directory, name), content);
    const log = openSync(join(directory, 'log'), 'a');
    const child = spawn(node ?? kontikid, node === undefined ? args : [kontikid, ...args], {
      cwd: directory,
      env: { ...clean(process.env), ...env },
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    const server = new RunningServer(directory, options.ports ?? { client, peer }, child);
    const deadline = performance.now() + readyMs;
    while (!(await succeeds(options.readyUrl ?? `${server.url}/readyz`))) {
      if (!running.has(child) || performance.now() > deadline) {
        const said = server.log().slice(-4000);
        await server.dispose();
        throw new Error(`the server does not become ready:\n${said}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    return server;
  }

  /** The URL for clients. */
  get endpoint(): string {
    return `127.0.0.1:${this.clientPort}`;
  }

  get url(): string {
    return `http://${this.endpoint}`;
  }

  log(): string {
    return readFileSync(join(this.directory, 'log'), 'utf8');
  }

  /** Sends SIGTERM, like a service manager; after 20 s the process is killed. */
  async stop(): Promise<Exit> {
    this.#child.kill('SIGTERM');
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), 20_000);
    const exit = await this.#exited;
    clearTimeout(timer);
    return exit;
  }

  async dispose(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function succeeds(url: string): Promise<boolean> {
  try {
    return (await fetch(url, { signal: AbortSignal.timeout(2_000) })).ok;
  } catch {
    return false;
  }
}

/** The environment without variables that would configure the server. */
function clean(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !/^(ETCD|KONTIKI|NODE)_/.test(name)));
}
