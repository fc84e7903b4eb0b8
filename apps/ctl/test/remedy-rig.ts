/*
 * Real members, and an operator who takes the printed steps of a remedy literally.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Diagnosis, Finding } from '@kontiki/diagnosis';
import {
  freePorts,
  localEnvironment,
  type MemberOptions,
  type ServerOptions,
  ServerProcess,
} from '@kontiki-tools/harness';
import { expect, vi } from 'vitest';
import { runInProcess } from './in-process.js';
import { type Choices, followRemedy } from './remedy-operator.js';

const BIN = fileURLToPath(new URL('../../../bin', import.meta.url));
export const PATIENCE = { timeout: 90_000, interval: 250 } as const;
/** The cluster refuses a change of its members until they have been connected for a while, or have caught up. */
const NOT_YET = /unhealthy cluster|in sync with leader/;

export class RemedyRig implements AsyncDisposable {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'kontiki-remedies-'));
  readonly #members = new Map<string, ServerProcess>();
  readonly #settings = new Map<string, MemberOptions>();
  readonly #flags = new Map<string, readonly string[]>();
  #initialCluster = '';
  #hasSelfReports = true;

  /** Creates the members m1 to m3, and starts none. */
  static async create(kind: 'kontiki' | 'etcd' = 'kontiki'): Promise<RemedyRig> {
    const rig = new RemedyRig();
    const ports = await freePorts(6);
    for (const name of ['m1', 'm2', 'm3']) {
      const [clientPort, peerPort, directory] = [ports.pop()!, ports.pop()!, join(rig.directory, name)];
      mkdirSync(directory);
      const addresses = { clientPort, peerPort, advertisedPeerUrl: `http://127.0.0.1:${peerPort}` };
      const cluster = { initialCluster: () => rig.#initialCluster, initialClusterState: () => 'new' as const };
      rig.#settings.set(name, { name, directory, ...addresses, ...cluster });
      rig.configure(name, { kind });
    }
    return rig;
  }

  member(name: string): ServerProcess {
    return this.#members.get(name)!;
  }

  get running(): readonly string[] {
    return [...this.#members].flatMap(([name, { pid }]) => (pid === undefined ? [] : name));
  }

  /** Gives a stopped member another program, or flags for all later starts. */
  configure(name: string, options: Pick<ServerOptions, 'kind' | 'flags'>): void {
    this.#members.set(name, ServerProcess.ofMember({ ...options, member: this.#settings.get(name)! }));
    if (options.kind === 'etcd') this.#hasSelfReports = false;
  }

  /** Sets the `--initial-cluster` of later starts, and returns it. */
  plan(...names: readonly string[]): string {
    this.#initialCluster = names.map((name) => `${name}=${this.member(name).peerUrl}`).join();
    return this.#initialCluster;
  }

  /** The flags of a member's latest {@link start}. */
  flagsOf(name: string): readonly string[] {
    return this.#flags.get(name) ?? [];
  }

  async start(names: readonly string[], ...flags: readonly string[]): Promise<void> {
    for (const name of names) {
      this.#flags.set(name, flags);
      this.member(name).launch(flags);
    }
    for (const name of names) await this.member(name).ready();
  }

  async ctl(name: string, ...args: readonly string[]): Promise<string> {
    const flags = [`--endpoints=${this.member(name).endpoint}`, '--command-timeout=30s'];
    const { code, stdout, stderr } = await runInProcess([...flags, ...args]);
    expect(code, stderr).toBe(0);
    return stdout;
  }

  /** Runs a script with the running members as its endpoints. Rejects if a command fails. */
  async shell(script: string): Promise<string> {
    const PATH = `${BIN}${delimiter}${process.env['PATH']}`;
    const env = { ...localEnvironment(), PATH, ETCDCTL_ENDPOINTS: this.#endpoints, ETCDCTL_COMMAND_TIMEOUT: '30s' };
    return (await promisify(execFile)('sh', ['-ec', script], { cwd: this.directory, env })).stdout;
  }

  /** Runs a change of the members as soon as the cluster accepts it. */
  async changeMembers(script: string): Promise<string> {
    const attempt = (): Promise<string | Error> =>
      this.shell(script).catch((error: Error) => (NOT_YET.test(error.message) ? Promise.reject(error) : error));
    const result = await vi.waitFor(attempt, { ...PATIENCE, interval: 1000 });
    if (result instanceof Error) throw result;
    return result;
  }

  /** Waits until `doctor` has read every running member, and reports this rule. */
  async finding(rule: string, ...flags: readonly string[]): Promise<Finding> {
    return (await this.findings([rule], ...flags)).get(rule)!;
  }

  /** Like {@link finding}, for several rules. @returns the first finding of each reported rule, in the printed order */
  findings(rules: readonly string[], ...flags: readonly string[]): Promise<ReadonlyMap<string, Finding>> {
    let seconds = 0;
    return vi.waitFor(async () => {
      // The first attempt has doctor's default time, which is too short on an overloaded machine.
      seconds += 6;
      const options = [`--endpoints=${this.#endpoints}`, `--command-timeout=${seconds}s`, ...flags];
      const { stdout } = await runInProcess(['doctor', '-w', 'json', ...options]);
      const { findings, members, unchecked } = JSON.parse(stdout) as Diagnosis;
      expect(
        members.filter(({ version }) => version !== ''),
        stdout,
      ).toHaveLength(this.running.length);
      if (this.#hasSelfReports) expect(unchecked.join()).not.toContain('no self-report');
      expect(
        findings.map((each) => each.rule),
        stdout,
      ).toEqual(expect.arrayContaining([...rules]));
      return new Map(findings.map(({ rule }) => [rule, findings.find((each) => each.rule === rule)!]));
    }, PATIENCE);
  }

  /** Performs every step that applies. Rejects advice that neither the operator nor the test understands. */
  follow({ remedy }: Finding, choices: Choices): Promise<void> {
    return followRemedy(this, remedy, choices);
  }

  /** Starts a member with the output of `member add`. @returns its id */
  join(name: string, output: string): string {
    this.#initialCluster = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(output)![1]!;
    this.member(name).launch(['--initial-cluster-state=existing']);
    return /Member +(\w+) added/.exec(output)![1]!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#members.values()].map((member) => member.dispose()));
    rmSync(this.directory, { recursive: true, force: true });
  }

  get #endpoints(): string {
    return this.running.map((name) => this.member(name).clientUrl).join();
  }
}
