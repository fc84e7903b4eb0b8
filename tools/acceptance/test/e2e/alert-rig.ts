/** A cluster, a Prometheus with the rules of `ops`, and the runbooks that its alerts link to. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Cluster, type ClusterMember, freePorts, ok, repositoryRoot } from '@kontiki-tools/harness';
import { expect, vi } from 'vitest';
import { sectionOf } from '../../src/guides/index.js';
import { Prometheus } from '../../src/prometheus.js';

export const PATIENCE = { timeout: 120_000, interval: 200 } as const;

const read = (path: string): string => readFileSync(join(repositoryRoot, path), 'utf8');
const withoutWaiting = (path: string): string => read(path).replace(/^ +for: .*\n/gm, '');
const targetsFile = (targets: readonly string[]): string => JSON.stringify([{ targets, labels: { cluster: 'main' } }]);

/** A page of the documentation, or one section. */
export class Runbook {
  readonly text: string;
  readonly #path: string;

  constructor(link: string) {
    const [path, anchor] = link.split('#');
    this.#path = path!;
    this.text = anchor === undefined ? read(path!) : sectionOf(read(path!), anchor);
  }

  /** The first shell block that contains these words. */
  block(words: string): string {
    const blocks = [...this.text.matchAll(/```(?:sh|shell)\n(.*?)```/gs)].map(([, block]) => block!);
    return blocks.find((block) => block.includes(words)) ?? expect.unreachable(`${this.#path} does not run ${words}`);
  }

  /** The first inline code that contains these words. */
  code(words: string): string {
    const spans = [...this.text.matchAll(/`([^`\n]+)`/g)].map(([, span]) => span!);
    return spans.find((span) => span.includes(words)) ?? expect.unreachable(`${this.#path} does not name ${words}`);
  }

  /** Follows the first link after these words. */
  linkAfter(words: string): Runbook {
    expect(this.text).toContain(words);
    const link = /\]\((.*?)\)/.exec(this.text.slice(this.text.indexOf(words)))![1]!;
    return new Runbook(link.startsWith('#') ? this.#path + link : join(dirname(this.#path), link));
  }
}

export class AlertRig {
  readonly cluster: Cluster;
  /** Where Prometheus expects the metrics of a backup service. */
  readonly backupAddress: string;
  readonly #prometheus: Prometheus;
  readonly #acknowledged: string[] = [];

  private constructor(cluster: Cluster, prometheus: Prometheus, backupAddress: string) {
    this.backupAddress = backupAddress;
    this.cluster = cluster;
    this.#prometheus = prometheus;
  }

  /** The alerts fire without their waiting times, which `rules.test.yml` covers. */
  static async start(program: string, size = 3): Promise<AlertRig> {
    const env = { NODE_OPTIONS: `--import=${new URL('slow-wal.mjs', import.meta.url)}` };
    const cluster = await Cluster.start({ size, kind: 'kontiki', env: () => env, readyMs: PATIENCE.timeout });
    const backupAddress = `127.0.0.1:${await freePorts(1)}`;
    const prometheus = await Prometheus.startWith(program, {
      'prometheus.yml': read('ops/prometheus.yml').replace('5s', '1s').replace('5s', '500ms'),
      'rules.yml': withoutWaiting('ops/rules.yml').replaceAll('[5m]', '[10s]'),
      'backup-rules.yml': withoutWaiting('ops/backup-rules.yml').replace('[30m]', '[5s]').replace('> 1800', '> 5'),
      'backups.yml': targetsFile([backupAddress]),
      'members.yml': targetsFile(cluster.members.map(({ endpoint }) => endpoint)),
    });
    return new AlertRig(cluster, prometheus, backupAddress);
  }

  setTargets(targets: readonly string[]): void {
    this.#prometheus.write('members.yml', targetsFile(targets));
  }

  /** Repeats `provoke` until the alert fires with these labels. @returns its runbook */
  async fires(name: string, labels = '', provoke?: () => Promise<unknown>): Promise<Runbook> {
    await vi.waitFor(async () => {
      await provoke?.();
      expect(await this.#alerts(name, labels), name).not.toEqual([]);
    }, PATIENCE);
    return new Runbook((await this.#prometheus.rules()).find((rule) => rule.name === name)!.annotations!['guide']!);
  }

  /** Waits until the alert is silent although all members are scraped. */
  async ends(name: string, labels = '', meanwhile?: () => Promise<unknown>): Promise<void> {
    await vi.waitFor(async () => {
      await meanwhile?.();
      expect(await this.#prometheus.values('up{job="kontiki"}')).toEqual(this.cluster.members.map(() => 1));
      expect(await this.#alerts(name, labels), name).toEqual([]);
    }, PATIENCE);
  }

  /** Waits until a panel that the runbook names shows more than `limit` for a member. */
  async shows(runbook: Runbook, title: string, { endpoint }: ClusterMember, limit: number): Promise<void> {
    expect(runbook.text).toContain(`| ${title} |`);
    const { panels } = JSON.parse(read('ops/dashboard.json')) as {
      panels: { title: string; targets: { expr: string }[] }[];
    };
    const { expr } = panels.find((panel) => panel.title === title)!.targets[0]!;
    const value = expr.replaceAll('$cluster', 'main').replaceAll('$__rate_interval', '10s');
    const query = `max_over_time((${value})[1m:250ms]) > ${limit} and on (instance) up{instance="${endpoint}"}`;
    await expect.poll(() => this.#prometheus.values(query), { ...PATIENCE, message: title }).not.toEqual([]);
  }

  /** Runs a script with all members as its endpoints. Rejects if a command fails. */
  async shell(script: string): Promise<string> {
    const env = {
      ...process.env,
      PATH: `${join(repositoryRoot, 'bin')}${delimiter}${process.env['PATH']}`,
      ETCDCTL_ENDPOINTS: this.cluster.members.map(({ endpoint }) => endpoint).join(),
      ETCDCTL_COMMAND_TIMEOUT: '60s',
    };
    return (await promisify(execFile)('sh', ['-ec', script], { cwd: this.cluster.directory, env })).stdout;
  }

  /** Waits until `doctor` reports all these rules. @returns its report */
  diagnoses(...rules: readonly string[]): Promise<string> {
    // While there is a problem, doctor uses all its time. So it gets more only if the machine needs that.
    let seconds = 1;
    return vi.waitFor(async () => {
      seconds *= 2;
      const report = await this.shell(`ETCDCTL_COMMAND_TIMEOUT=${seconds}s kontikictl doctor -w json || true`);
      for (const rule of rules) expect(report).toContain(`"${rule}"`);
      return report;
    }, PATIENCE);
  }

  /** Waits until `doctor` reads all members, and no longer reports this rule. */
  async clears(rule: string): Promise<void> {
    await vi.waitFor(async () => {
      const report = await this.shell('ETCDCTL_COMMAND_TIMEOUT=6s kontikictl doctor -w json || true');
      expect(report.match(/"state": ?"(?:leader|follower)"/g)).toHaveLength(this.cluster.members.length);
      expect(report).not.toContain(`"${rule}"`);
    }, PATIENCE);
  }

  delayWal(member: ClusterMember, delayMs: number): void {
    writeFileSync(join(member.process.directory, 'wal-delay'), String(delayMs));
  }

  /** Writes a new key, which {@link expectAllWrites} then requires. It outlasts an election. */
  async write(member: ClusterMember): Promise<void> {
    const key = `kept/${this.#acknowledged.length}`;
    await vi.waitFor(() => ok(member.client.kv.put({ key: Buffer.from(key), value: Buffer.from(key) })), PATIENCE);
    this.#acknowledged.push(key);
  }

  async expectAllWrites(): Promise<void> {
    const range = { key: Buffer.from('kept/'), rangeEnd: Buffer.from('kept0') };
    for (const member of this.cluster.members) {
      await this.write(member);
      const { kvs } = await vi.waitFor(() => ok(member.client.kv.range(range)), PATIENCE);
      expect(kvs.map(({ value }) => Buffer.from(value).toString())).toEqual(this.#acknowledged.toSorted());
    }
  }

  async dispose(): Promise<void> {
    await Promise.all([this.#prometheus.dispose(), this.cluster.dispose()]);
  }

  #alerts(name: string, labels: string): Promise<readonly number[]> {
    return this.#prometheus.values(`ALERTS{alertname="${name}", ${labels}}`);
  }
}
