import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { repositoryRoot } from '@kontiki-tools/harness';
import type { BenchServer } from '../server.js';

const SOURCES = fileURLToPath(new URL('go', import.meta.url));

/** The result of one workload in one run. */
interface Sample {
  readonly workload: string;
  readonly ms: number;
  /** Of all members and their proxy, until they are idle again. */
  readonly cpuMs: number;
  /** The quiet client's longest put and get during the workload. */
  readonly longestWaitMs: number;
  readonly error?: string;
}

export interface RunSettings {
  readonly workloads: readonly string[];
  readonly scale: number;
  /** Authentication is enabled first, and clients log in as a user who is not root. */
  readonly logins?: boolean;
  /** The number of passes through the workloads before the one that counts. The cluster is emptied after each. */
  readonly warmUps: number;
}

/** The last pass through the workloads on one cluster. */
export interface Run {
  readonly server: string;
  readonly samples: readonly Sample[];
  /** Of all members together. Absent if the run ended early. */
  readonly peakRssBytes?: number | undefined;
  /** Why the run ended early. */
  readonly error?: string | undefined;
}

export function failuresOf({ server, samples, error }: Run): string[] {
  const failed = samples.filter((sample) => sample.error !== undefined);
  const lines = failed.map((sample) => `${server}, ${sample.workload}: ${sample.error}`);
  return error === undefined ? lines : [...lines, `${server}: ${error}`];
}

/** The Go program that runs the workloads through etcd's client. */
export class ClientProgram {
  readonly #path: string;

  /** Builds it with the module and the options of `install-etcd.sh`, so that Go's cache has its dependencies. */
  constructor(directory: string) {
    this.#path = join(directory, 'sweep');
    const files = readdirSync(SOURCES).map((name) => join(SOURCES, name));
    execFileSync(
      'go',
      ['build', '-trimpath', '-gcflags=all=-dwarf=false', '-ldflags=-s -w', '-o', this.#path, ...files],
      {
        cwd: join(repositoryRoot, 'tools', 'setup', 'etcd', '3.7'),
        env: { ...process.env, GOTOOLCHAIN: 'local', CGO_ENABLED: '0' },
      },
    );
  }

  static hasCompiler(): boolean {
    return spawnSync('go', ['version']).status === 0;
  }

  /** The names of all workloads, in the order in which they run. Read from the source, so that it needs no Go. */
  static workloads(): string[] {
    const source = readFileSync(join(SOURCES, 'workloads.go'), 'utf8');
    return [...source.matchAll(/\{\s*name: "([^"]+)"/g)].map(([, name]) => name!);
  }

  /** Sends steady puts and gets while `event` runs. */
  trafficDuring(urls: readonly string[], event: () => Promise<void>): Promise<{ failed: number; longestMs: number }> {
    return this.#during(['traffic', ...urls], event);
  }

  /** Holds locks while `event` runs. @returns how many were lost */
  lostLocksDuring(urls: readonly string[], event: () => Promise<void>): Promise<number> {
    return this.#during(['holders', ...urls], event);
  }

  async #during<Result>(args: readonly string[], event: () => Promise<void>): Promise<Result> {
    const child = spawn(this.#path, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const nextLine = async (): Promise<string> => {
      const { done, value } = await lines.next();
      if (done) throw new Error(`the Go client's ${args[0]} ended without a result`);
      return value;
    };
    // The first line says that it is ready.
    await nextLine();
    await event().finally(() => child.stdin.end());
    return JSON.parse(await nextLine());
  }

  /** @param server must be empty */
  async run(server: BenchServer, settings: RunSettings): Promise<Run> {
    const urls = server.members.map(({ clientUrl }) => clientUrl);
    const members = [...new Set([server.url, ...urls])];
    const { proxy, httpUrls } = server.site;
    const endpoints = proxy === undefined ? members : [proxy.clientUrl];
    // A gRPC proxy does not forward JSON.
    const gateway = server.site.via === 'gateway' ? proxy!.clientUrl : httpUrls[urls.indexOf(server.url)];
    const processes = [...server.members, ...(proxy ? [proxy] : [])];
    const pids = processes.map(({ pid }) => pid);
    const child = spawn(this.#path);
    const kill = (): void => void child.kill('SIGKILL');
    process.once('exit', kill);
    let error: string | undefined;
    // The client would wait for a member that has ended until every remaining workload has timed out.
    for (const member of processes) {
      void member.exited.then(({ code, signal }) => {
        error ??= `${member === proxy ? 'the proxy' : 'a member'} ended with ${code ?? signal}:\n${member.log(2000)}`;
        kill();
      });
    }
    child.stdin.end(JSON.stringify({ ...settings, endpoints, members, gateway, pids, ca: server.tls?.ca }));
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    process.removeListener('exit', kill);
    if (child.exitCode !== 0) error ??= `the client ended with ${child.exitCode ?? child.signalCode}:\n${stderr}`;
    const lines = stdout.split('\n').slice(0, -1);
    const samples = lines.map((line) => JSON.parse(line) as Sample);
    const peakRssBytes = error === undefined ? server.usage().peakRssBytes : undefined;
    return { server: server.contestant.name, samples, peakRssBytes, error };
  }
}
