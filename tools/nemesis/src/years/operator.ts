import { randomBytes } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { freePorts, SmallDisk, until } from '@kontiki-tools/harness';
import type { Service, Site } from './site.js';

export const MIB: number = 2 ** 20;
export const DISK_MIB = 224;
export const MEMBERS: readonly string[] = ['m1', 'm2', 'm3'];
/** logrotate takes this member's audit log too. The others rotate theirs alone. */
const ROTATED_AUDIT = 'm1';

/** Those of docs/guides/share-a-cluster.md, scaled down. Both kinds of compaction get work. */
const SETTINGS = `
quota-backend-bytes: ${32 * MIB}
auto-compaction-retention: "10s"
emergency-compaction-retention: "45"
audit-log: MEMBER.audit.log
audit-log-max-bytes: 2MiB
`;

/** The settings that depend on a member's machine, and so are not shared. */
const MACHINE_SETTINGS = 'max-wals: 1\nmemory-budget: 256MiB\n';

/** Stands for `scp`. */
const COPY_PROGRAM = `#!/bin/sh -e
for file; do
  to="$(dirname "$0")/machines/$CERT_NAME/$CERT_NAME/$(basename "$file")"
  cp "$file" "$to.new"
  mv "$to.new" "$to"
done
`;

export interface Scale {
  readonly durationMs: number;
  readonly lifetimeSeconds: number;
  /** What team A writes. */
  readonly bytesPerSecond: number;
}

export interface Machine {
  readonly disk: SmallDisk;
  readonly service: Service;
}

/** Sets a cluster up and maintains it, with the commands of the guides. */
export class Operator {
  /** The members and `backup`. */
  readonly machines: Map<string, Machine> = new Map();
  /** Ann's password. Her program reads it when its token is revoked, so it gets the new one just before the change. */
  password = '';
  readonly #site: Site;
  readonly #scale: Scale;
  readonly #validFor: string;
  readonly #disks = new Map<string, SmallDisk>();
  #ports: readonly number[] = [];
  #folderIsFree: Promise<unknown> = Promise.resolve();

  constructor(site: Site, scale: Scale) {
    this.#site = site;
    this.#scale = scale;
    this.#validFor = `--valid-for ${scale.lifetimeSeconds}s`;
  }

  get endpoints(): readonly string[] {
    return MEMBERS.map((name) => `https://127.0.0.1:${this.portOf(name)}`);
  }

  portOf(member: string): number {
    return this.#ports[MEMBERS.indexOf(member)]!;
  }

  async setUp(): Promise<void> {
    const site = this.#site;
    this.#ports = await freePorts(2 * MEMBERS.length);
    await site.run(
      `kontikictl cluster init ${MEMBERS.map((name) => this.#addressOf(name)).join(' ')} ${this.#validFor}`,
    );
    appendFileSync(site.path('cluster/settings.yml'), SETTINGS);
    await site.run('kontikictl cluster configure');
    for (const name of MEMBERS) await this.#startMember(name);
    await this.#retry('kontikictl endpoint health');
    await site.run('kontikictl cluster enable-auth');
    const issue = `kontikictl cert issue ${this.#validFor}`;
    await site.asAdmin(`
      kontikictl quota set team-a/ --max-bytes 4MiB --max-keys 1000 --max-writes 1000 --max-write-bytes ${Math.ceil(2 * this.#scale.bytesPerSecond)}
      kontikictl quota set team-b/ --max-bytes 4MiB --max-keys 1000 --max-writes 100 --max-write-bytes 50KiB
      for team in team-a team-b; do ${issue} $team-app --prefix $team/; done
      ${issue} ann --prefix team-a/ --person
      ${issue} anonymous --no-login
      for name in team-a-app team-b-app ann anonymous; do mkdir machines/$name; cp -r cluster/$name machines/$name; done
      age-keygen -o backup.key`);
    this.password = readFileSync(site.path('cluster/ann/password'), 'utf8').trim();
    writeFileSync(site.path('copy'), COPY_PROGRAM, { mode: 0o700 });
    const rule = (log: string, kept: number): string =>
      `"${site.path('machines', log)}" {\nrotate ${kept}\nmissingok\ncreate\ncompress\ndelaycompress\n}\n`;
    const rules = MEMBERS.map((name) => rule(`${name}/${name}.log`, 4));
    // The member deletes old audit files itself, so that it can record that in the chain.
    rules.push(rule(`${ROTATED_AUDIT}/${ROTATED_AUDIT}.audit.log`, -1));
    writeFileSync(site.path('logrotate.conf'), rules.join(''), { mode: 0o600 });
    this.#startBackup();
  }

  renewCertificates(): Promise<unknown> {
    return this.#changeFolder('kontikictl cert auto-renew --copy "$PWD/copy"');
  }

  rotateLogs(): Promise<unknown> {
    return this.#site.run('logrotate --force --state logrotate.state logrotate.conf');
  }

  async rotatePasswords(): Promise<void> {
    const change = async (user: string, folder: string, password: string): Promise<void> => {
      writeFileSync(this.#site.path('cluster', folder, 'password'), `${password}\n`);
      await this.#site.asAdmin(`kontikictl user passwd ${user} --interactive=false < cluster/${folder}/password`);
    };
    this.password = randomBytes(16).toString('hex');
    await change('ann', 'ann', this.password);
    await change('root', 'admin', randomBytes(16).toString('hex'));
  }

  /** Shuts the leader down and discards its disk. Its replacement is promoted automatically. @returns its name */
  async replaceLeader(): Promise<string> {
    const rows = (await this.#site.asAdmin('kontikictl endpoint status')).split('\n').map((line) => line.split(', '));
    const [endpoint, id] = rows.find((row) => row.includes('true'))!;
    const name = MEMBERS[this.endpoints.indexOf(endpoint!)]!;
    await this.stop(name);
    await this.#site.asAdmin(`kontikictl member remove ${id}`);
    await this.#changeFolder(
      `rm -r cluster/${name}; kontikictl cluster add ${this.#addressOf(name)} ${this.#validFor}`,
      () => this.#startMember(name),
    );
    return name;
  }

  /** Discards the disks of all members, and starts them from the backup. */
  async restore(revision: string): Promise<void> {
    for (const name of ['backup', ...MEMBERS]) await this.stop(name);
    const backup = '--from machines/backup/changes --identity-file backup.key';
    await this.#site.run(`kontikictl backup verify ${backup}`);
    for (const name of MEMBERS) {
      await this.#startMember(
        name,
        `kontikictl backup restore ${backup} --at ${revision} --cluster-dir cluster --name ${name} --data-dir machines/${name}/${name}.data --initial-cluster-token restored`,
      );
    }
    await this.#retry('kontikictl endpoint health');
  }

  /** Keeps a member's logs in `logs`, because its disk does not outlast the run. */
  async stop(name: string): Promise<void> {
    const machine = this.machines.get(name);
    if (machine === undefined) return;
    this.machines.delete(name);
    await machine.service.stop();
    const folder = `logs/${name}-${machine.service.pid}`;
    if (name !== 'backup')
      await this.#site.run(`mkdir -p ${folder}; find machines/${name} -maxdepth 1 -type f -exec cp -t ${folder} {} +`);
  }

  async close(): Promise<void> {
    for (const name of [...this.machines.keys()].reverse()) await this.stop(name);
    for (const disk of this.#disks.values()) disk.unmount();
  }

  /** @param prepare  commands that run once the machine has its empty disk */
  async #startMember(name: string, prepare = ':'): Promise<void> {
    const disk = this.#newDisk(name);
    await this.#site.run(`${prepare}; cp -r cluster/${name} machines/${name}`);
    appendFileSync(
      this.#site.path('machines', name, name, 'config.yml'),
      `${MACHINE_SETTINGS}log-outputs: [${name}.log]\n`,
    );
    this.machines.set(name, {
      disk,
      service: this.#site.start(name, `exec kontikid --config-file ${name}/config.yml`),
    });
  }

  #startBackup(): void {
    const seconds = Math.ceil(this.#scale.durationMs / 40_000);
    const disk = this.#newDisk('backup');
    const script = `. ../../cluster/admin/env
      exec kontikictl backup run --to changes --temp-dir . --recipient "$(age-keygen -y ../../backup.key)" \\
        --full-every ${seconds}s --keep ${7 * seconds}s`;
    this.machines.set('backup', { disk, service: this.#site.start('backup', script) });
  }

  #newDisk(machine: string): SmallDisk {
    this.#disks.get(machine)?.unmount();
    const disk = SmallDisk.mount(this.#site.path('machines', machine), DISK_MIB);
    this.#disks.set(machine, disk);
    return disk;
  }

  #addressOf(name: string): string {
    return `${name}=127.0.0.1:${this.portOf(name)}:${this.#ports[MEMBERS.length + MEMBERS.indexOf(name)]},localhost`;
  }

  /** One command at a time may change the folder. */
  #changeFolder(script: string, next?: () => Promise<void>): Promise<unknown> {
    const result = this.#folderIsFree.then(() => this.#site.run(script)).then(next);
    // The caller gets the error.
    this.#folderIsFree = result.catch(() => {});
    return result;
  }

  /** The `until` loops of the guides. */
  async #retry(command: string): Promise<void> {
    await until(
      () =>
        this.#site.asAdmin(command).then(
          () => true,
          () => false,
        ),
      command,
      { intervalMs: 1000, timeoutMs: 20_000 },
    );
  }
}
