import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '@kontiki-tools/harness';

interface Answer {
  readonly status: string;
  readonly error?: string;
  readonly data: { readonly result: readonly { readonly value: readonly [number, string] }[] };
}

interface Target {
  readonly health: string;
  readonly lastError: string;
}

/** A rule as Prometheus reports it. */
export interface Rule {
  readonly name: string;
  readonly type: 'alerting' | 'recording';
  readonly query: string;
  /** `ok` after an evaluation without an error. */
  readonly health: string;
  /** Of an alert: `inactive`, `pending` or `firing`. */
  readonly state?: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

const POLL_MS = 200;

/** A Prometheus server that scrapes every second. */
export class Prometheus {
  readonly #child: ChildProcess;
  readonly #directory: string;
  readonly #url: string;

  private constructor(child: ChildProcess, directory: string, url: string) {
    this.#child = child;
    this.#directory = directory;
    this.#url = url;
  }

  /** @param targets `host:port` of each server, in a job named `etcd` */
  static start(program: string, targets: readonly string[]): Promise<Prometheus> {
    const configuration = {
      global: { scrape_interval: '1s' },
      scrape_configs: [{ job_name: 'etcd', static_configs: [{ targets, labels: { cluster: 'test' } }] }],
    };
    // JSON is valid YAML.
    return Prometheus.startWith(program, { 'prometheus.yml': JSON.stringify(configuration) });
  }

  /** @param files  `prometheus.yml` and the files that it names, by their names */
  static async startWith(program: string, files: Readonly<Record<string, string>>): Promise<Prometheus> {
    const directory = mkdtempSync(join(tmpdir(), 'kontiki-prometheus-'));
    const [port] = await freePorts(1);
    for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content);
    const flags = [
      `--config.file=${join(directory, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(directory, 'data')}`,
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    const child = spawn(program, flags, { stdio: 'ignore' });
    process.once('exit', () => child.kill('SIGKILL'));
    return new Prometheus(child, directory, `http://127.0.0.1:${port}`);
  }

  /** The result of the last scrape of each server, once there is one: `up`, or the error. */
  async targets(): Promise<readonly string[]> {
    for (;;) {
      const answer = await this.#get<{ data: { activeTargets: readonly Target[] } }>('/api/v1/targets');
      const targets = answer?.data.activeTargets ?? [];
      if (targets.length > 0 && targets.every(({ health }) => health !== 'unknown')) {
        return targets.map(({ health, lastError }) => (health === 'up' ? health : lastError));
      }
      this.#mustRun();
      await sleep(POLL_MS);
    }
  }

  /** The current values of an expression; empty if there is no data. @throws Error if the expression is invalid */
  async values(expression: string): Promise<readonly number[]> {
    const answer = await this.#get<Answer>(`/api/v1/query?query=${encodeURIComponent(expression)}`);
    if (answer?.status !== 'success') throw new Error(`${expression}: ${answer?.error ?? 'no answer'}`);
    return answer.data.result.map(({ value }) => Number(value[1]));
  }

  /** All rules with the results of their last evaluation. */
  async rules(): Promise<readonly Rule[]> {
    const answer = await this.#get<{ data: { groups: readonly { rules: readonly Rule[] }[] } }>('/api/v1/rules');
    return (answer?.data.groups ?? []).flatMap(({ rules }) => rules);
  }

  /** Replaces a file that Prometheus watches, such as a list of targets. */
  write(name: string, content: string): void {
    writeFileSync(join(this.#directory, name), content);
  }

  async dispose(): Promise<void> {
    const exited = new Promise((resolve) => this.#child.once('exit', resolve));
    if (this.#child.exitCode === null && this.#child.kill('SIGTERM')) await exited;
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  }

  #mustRun(): void {
    if (this.#child.exitCode !== null) throw new Error(`Prometheus ended with ${this.#child.exitCode}`);
  }

  async #get<T>(path: string): Promise<T | undefined> {
    try {
      return (await (await fetch(`${this.#url}${path}`)).json()) as T;
    } catch {
      return undefined;
    }
  }
}
