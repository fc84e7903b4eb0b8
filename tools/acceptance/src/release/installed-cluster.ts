import assert from 'node:assert/strict';
import { delimiter, join } from 'node:path';
import { type ServerProcess, until } from '@kontiki-tools/harness';
import { startCluster } from '../installed-server.js';
import { shell } from './workflow.js';

/** Three members of the newest release of a registry, installed and upgraded as docs/reference/versions.md says. */
export class InstalledCluster {
  readonly #members: readonly ServerProcess[];
  readonly #run: (command: string) => string;
  #packages: string;
  #nextKey = 0;

  private constructor(members: readonly ServerProcess[], run: (command: string) => string, packages: string) {
    this.#packages = packages;
    this.#members = members;
    this.#run = (command) => run(`export ETCDCTL_ENDPOINTS=${members.map(({ endpoint }) => endpoint)}\n${command}`);
  }

  /**
   * @param prefix  the folder for global packages
   * @param machine  the environment of npm
   * @param packages  the names of the two programs' packages, separated by a space
   */
  static async start(prefix: string, machine: NodeJS.ProcessEnv, packages: string): Promise<InstalledCluster> {
    const bin = join(prefix, 'bin');
    const patience = { ETCDCTL_DIAL_TIMEOUT: '20s', ETCDCTL_COMMAND_TIMEOUT: '20s' };
    const env = { ...machine, ...patience, npm_config_prefix: prefix, PATH: `${bin}${delimiter}${machine['PATH']}` };
    const run = (command: string): string => shell(command, prefix, env);
    run(`npm install --global ${packages}`);
    return new InstalledCluster(await startCluster(join(bin, 'kontikid')), run, packages);
  }

  /** The version of Kontiki that each member runs. */
  versions(): Promise<readonly string[]> {
    return Promise.all(
      this.#members.map(async ({ clientUrl }) => {
        const response = await fetch(`${clientUrl}/version`);
        return ((await response.json()) as { readonly kontiki: string }).kontiki;
      }),
    );
  }

  /** Replaces the files under the running members and restarts one after the other. @returns the writes meanwhile */
  async upgrade(packages: string = this.#packages): Promise<number> {
    this.#run('kontikictl put before upgrade');
    this.#run(`ETCDCTL_ENDPOINTS=${this.#members[0]!.endpoint} kontikictl snapshot save before-${this.#nextKey}.db`);
    // npm does not replace the commands of another package.
    if (packages !== this.#packages) this.#run(`npm uninstall --global ${this.#packages}`);
    this.#run(`npm install --global ${packages}`);
    this.#packages = packages;
    const acknowledged: string[] = [];
    let isDone = false;
    const writing = (async () => {
      while (!isDone) {
        const i = this.#nextKey++;
        if (await this.#put(i)) acknowledged.push(`written/${i}`);
      }
    })();
    try {
      for (const member of this.#members) {
        await member.stop();
        const count = acknowledged.length;
        await until(() => acknowledged.length > count, 'a write while a member is stopped');
        await member.startAgain();
        this.#run('kontikictl endpoint health --cluster');
      }
    } finally {
      isDone = true;
      await writing;
    }
    const stored = new Set(this.#run('kontikictl get --prefix --keys-only ""').split('\n'));
    const lost = ['before', ...acknowledged].filter((key) => !stored.has(key));
    assert.deepEqual(lost, []);
    const hashes = this.#run('kontikictl endpoint hashkv').match(/(?<=^\S+, )\d+/gm);
    assert.deepEqual(hashes, Array(3).fill(hashes?.[0]));
    return acknowledged.length;
  }

  async dispose(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.dispose()));
  }

  /** Writes to each member in turn. @returns whether that is acknowledged */
  #put(i: number): Promise<boolean> {
    const { clientUrl } = this.#members[i % this.#members.length]!;
    const request = { method: 'POST', body: JSON.stringify({ key: btoa(`written/${i}`) }) };
    return fetch(`${clientUrl}/v3/kv/put`, request).then(
      ({ ok }) => ok,
      () => false,
    );
  }
}
