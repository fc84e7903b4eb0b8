/*
 * Real members, and an operator who takes the printed steps of a remedy literally.
 */
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Diagnosis, Finding } from '@kontiki/diagnosis';
import { freePorts, type MemberOptions, type ServerOptions, ServerProcess } from '@kontiki-tools/harness';
import { expect, vi } from 'vitest';
import { runInProcess } from './in-process.js';

const BIN = fileURLToPath(new URL('../../../bin', import.meta.url));
export const PATIENCE = { timeout: 90_000, interval: 250 } as const;
/** The cluster refuses a change of its members until they have been connected for a while, or have caught up. */
const NOT_YET = /unhealthy cluster|in sync with leader/;

/** What the remedy leaves to the operator. */
export interface Choices {
  /** Matches the conditional steps that apply. */
  readonly conditions?: RegExp;
  /** Matches the steps that the operator cannot take. */
  readonly impossible?: RegExp;
  /** For the words in capitals. */
  readonly values?: Readonly<Record<string, string>>;
  /** The member that "that server" refers to. */
  readonly subject?: string;
  /** Called with the output and the file of each import preview. */
  review?(preview: string, file: string): void;
  /** Called before each step that applies, to do what the rig cannot. */
  beforeStep?(text: string): Promise<void>;
}

export class RemedyRig implements AsyncDisposable {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'kontiki-remedies-'));
  readonly #members = new Map<string, ServerProcess>();
  readonly #settings = new Map<string, MemberOptions>();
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

  async start(names: readonly string[], ...flags: readonly string[]): Promise<void> {
    for (const name of names) this.member(name).launch(flags);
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
    const env = { ...process.env, PATH, ETCDCTL_ENDPOINTS: this.#endpoints, ETCDCTL_COMMAND_TIMEOUT: '30s' };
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

  async follow({ remedy }: Finding, { conditions, subject = 'm1', review, ...choices }: Choices): Promise<void> {
    const values = { ...choices.values };
    let stopped: readonly string[] = [];
    for (const { text, command, invocation } of remedy) {
      if (/^(?:Only if|If|Unless) /.test(text) && !conditions?.test(text)) continue;
      if (choices.impossible?.test(text)) continue;
      await choices.beforeStep?.(text);
      const action = text.replace(/^Only if .*?: /, '');
      const names = /stop all members|one member at a time/i.test(action)
        ? this.running
        : [/\bm\d\b/.exec(action)?.[0] ?? subject];
      if (/^stop (?:m\d|that server|all members)/i.test(action)) {
        stopped = names;
        await Promise.all(names.map((name) => this.member(name).stop()));
      }
      if (/^start all members/i.test(action)) await this.start(stopped);
      for (const name of names) {
        const member = this.member(name);
        if (/larger --quota-backend-bytes/.test(action)) {
          await member.stop();
          await this.start([name], '--quota-backend-bytes=100000000');
        }
        if (/copy their data directories/.test(action))
          cpSync(member.dataDirectory, `${member.dataDirectory}.copy`, { recursive: true });
        if (action.includes(`start ${name} once with --force-new-cluster`))
          await this.start([name], '--force-new-cluster');
        if (/^remove the setting/i.test(action)) await member.stop().then(() => this.start([name]));
        if (/^start it on a new data directory/i.test(action) && conditions?.test(text))
          this.member(subject).launch(action.replaceAll('NAME', subject).match(/--\S+/g)!);
        if (/^start it again with its data/i.test(action) && existsSync(member.dataDirectory)) await this.start([name]);
        if (command === undefined || (/if it has one/.test(action) && !existsSync(member.dataDirectory))) continue;
        if (command.includes(' MEMBER_ID') && values['MEMBER_ID'] === undefined) continue;
        Object.assign(values, { DATA_DIR: member.dataDirectory, NAME: name, PEER_URL: member.peerUrl });
        const output = await this.changeMembers(command.replace(/\b[A-Z_]{4,}\b/g, (word) => values[word] ?? word));
        if (command.includes('--dry-run')) review?.(output, join(this.directory, invocation!.argv[3]!));
        if (/and start it again/.test(action)) member.launch();
        if (/with the settings that this prints/.test(action)) values['NEW_MEMBER_ID'] = this.join(name, output);
      }
    }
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
