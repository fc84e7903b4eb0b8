/** A real cluster folder, and machines in memory that answer the calls of the remote scripts. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { etcdserver, wal } from '@kontiki/proto';
import { freePorts } from '@kontiki-tools/harness';
import { ClusterFolder } from '../../src/cluster-folder/cluster-folder.js';
import { checkFinished, readProgress } from '../../src/deploy/folder/progress-files.js';
import { readWanted } from '../../src/deploy/folder/wanted.js';
import { forcesNewCluster, settingOf } from '../../src/deploy/plan/member-config.js';
import { type ClusterFacts, type DeployOptions, hashOf, type Usage } from '../../src/deploy/plan/model.js';
import { runDeployment } from '../../src/deploy/run/deploy.js';
import { type RecoveryRequest, runRecovery } from '../../src/deploy/run/recover.js';
import { runRemoval } from '../../src/deploy/run/remove.js';
import { type RestartRequest, runRestart } from '../../src/deploy/run/restart.js';
import type { Site } from '../../src/deploy/run/site.js';
import { Workbench } from '../certificates/workbench.js';

const CLUSTER_ID = 7n;
/** Calls that change nothing. */
const QUESTION =
  /^(?:answer|unit_state|describe_|stored_|can_|verify_|list_|backup_metrics|export|cat|date|journalctl)/;

export interface Data {
  clusterId: bigint;
  id: bigint;
  term: number;
  index: number;
  revision: number;
  members: bigint[];
  learners: bigint[];
  hasForceRecord?: boolean;
  damage?: string;
  isMarkedRemoved?: boolean;
  /** For each entry at the end of the log that it has not applied, whether it is known to be committed. */
  unapplied?: boolean[];
}

export class FakeMachine {
  readonly files = new Map<string, Buffer>();
  readonly directories = new Map<string, Data>();
  readonly units = { kontikid: { pid: 0, isEnabled: false }, 'kontiki-backup': { pid: 0, isEnabled: false } };
  state: 'up' | 'no-ssh' | 'off' = 'up';
  isOld = false;
  boots = 0;
  /** What an order to reboot does. */
  rebooting: 'works' | 'is-refused' | 'hangs' | 'never-returns' = 'works';
  /** The number of sleeps until the machine goes down for a reboot, and until it is back. */
  reboot: { downIn: number; upIn: number } | undefined;
  /** So many further logins find the lock taken. */
  lockedLogins = 0;
  freeBytes = 2 ** 40;
  /** The configuration with which the member has started. */
  config = '';

  constructor(readonly name: string) {}

  get data() {
    return this.directories.get(`/var/lib/kontiki/${this.name}.data`);
  }

  get isRunning() {
    return this.state !== 'off' && this.units.kontikid.pid > 0 && this.data !== undefined;
  }
}

const TEMPLATES = new Map<
  number,
  { files: Record<string, string>; machines: Map<string, FakeMachine>; pids: number }
>();

export class FakeSite implements Disposable {
  readonly bench = new Workbench();
  /** By host. */
  readonly machines = new Map<string, FakeMachine>();
  /** Those that have changed a machine, as `NAME CALL`. */
  readonly changes: string[] = [];
  output = '';
  forces = 0;
  /** After so many further changes, every connection is broken. */
  changesUntilCut = Infinity;
  backup = { restorable: [{ chain: 1, lastRevision: 40 }], problem: '', isReadable: true };
  onSleep: () => unknown = () => {};
  #pids = 0;
  #nowMs = 0;

  /** A deployed cluster with the members m1, m2, …, and a backup. */
  static async create(size = 3) {
    if (!TEMPLATES.has(size)) {
      using first = await FakeSite.#deployNew(size);
      TEMPLATES.set(size, { files: first.bench.contents('cluster'), machines: first.machines, pids: first.#pids });
    }
    const { files, machines, pids } = TEMPLATES.get(size)!;
    const site = new FakeSite();
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(site.bench.at(`cluster/${name}`)), { recursive: true });
      writeFileSync(site.bench.at(`cluster/${name}`), text, { encoding: 'latin1', mode: 0o600 });
    }
    for (const [host, { files: own, ...rest }] of machines)
      site.machines.set(
        host,
        Object.assign(new FakeMachine(rest.name), structuredClone(rest), { files: new Map(own) }),
      );
    site.#pids = pids;
    return site;
  }

  static async #deployNew(size: number) {
    const site = new FakeSite();
    // Nothing listens there.
    const [port] = await freePorts(1);
    const names = Array.from({ length: size }, (_, i) => `m${i + 1}`);
    const members = names.map((name) => `${name}=127.0.0.${name.slice(1)}:${port}:2380`).join(' ');
    await site.bench.ctl(`cluster init --dir @/cluster ${members} --backup-machine 127.0.0.9`);
    rmSync(site.bench.at('cluster/backup.key'));
    const ids = names.map((_, i) => BigInt(i + 1));
    for (const name of [...names, 'backup'])
      site.machines.set(`127.0.0.${Number(name.slice(1)) || 9}`, new FakeMachine(name));
    site.onStart = (machine) => {
      const data = { clusterId: CLUSTER_ID, id: BigInt(machine.name.slice(1)), term: 2, index: 50, revision: 40 };
      machine.directories.set(`/var/lib/kontiki/${machine.name}.data`, { ...data, members: [...ids], learners: [] });
    };
    await site.deploy();
    return site;
  }

  /** For a member that starts without data. */
  onStart = (_: FakeMachine) => {};

  at(name: string) {
    return [...this.machines.values()].find((machine) => machine.name === name)!;
  }

  deploy(options: DeployOptions = {}, dir = 'cluster') {
    return this.#run(dir, async (site) => {
      await checkFinished(site.folder);
      return runDeployment(site, await readWanted(site.folder), options);
    });
  }

  restart(request: Partial<RestartRequest> = {}) {
    return this.#run('cluster', async (site) =>
      runRestart(site, await readWanted(site.folder), { names: [], reboots: false, ...request }),
    );
  }

  /** Lets time pass for the machines that are rebooting. */
  tick() {
    for (const machine of this.machines.values()) {
      if (machine.reboot === undefined) continue;
      if (--machine.reboot.downIn === 0) Object.assign(machine, { state: 'off', boots: machine.boots + 1 });
      if (--machine.reboot.upIn > 0) continue;
      Object.assign(machine, { state: 'up', reboot: undefined });
      this.reboot(machine);
      if (machine.units['kontiki-backup'].isEnabled) this.#start(machine, 'kontiki-backup');
    }
  }

  remove(name: string) {
    return this.#run('cluster', async (site) => runRemoval(site, await readWanted(site.folder), name));
  }

  recover(request: Partial<RecoveryRequest & Pick<Site, 'isDryRun'>> & { dir?: string } = {}) {
    return this.#run(request.dir ?? 'cluster', async (site) => {
      const defaults = { without: [], allowsLostWrites: false, command: 'kontikictl cluster recover' };
      const earlier = await readProgress(site.folder, 'recover');
      const isDryRun = request.isDryRun === true;
      return runRecovery({ ...site, isDryRun }, await readWanted(site.folder), { ...defaults, earlier, ...request });
    });
  }

  reboot(machine: FakeMachine) {
    for (const unit of Object.values(machine.units)) unit.pid = 0;
    if (machine.units.kontikid.isEnabled) this.#start(machine, 'kontikid');
  }

  /** Whether the member is connected to a majority of the voters that it knows. */
  hasLeader(machine: FakeMachine) {
    if (!machine.isRunning) return false;
    const { members, learners } = machine.data!;
    const voters = members.filter((id) => !learners.includes(id));
    const peers = [...this.machines.values()].filter(
      (each) => each.isRunning && voters.includes(each.data!.id) && each.data!.members.includes(machine.data!.id),
    );
    return peers.length > voters.length / 2;
  }

  [Symbol.dispose]() {
    this.bench[Symbol.dispose]();
  }

  async #run<T>(dir: string, command: (site: Site) => Promise<T>): Promise<T> {
    this.output = '';
    const folder = await ClusterFolder.open(this.bench.at(dir));
    const output = { write: (text: string) => void (this.output += text), flushed: async () => {} };
    const sleep = async (ms: number) => {
      this.#nowMs += ms;
      this.tick();
      await this.onSleep();
    };
    const shells = new Map<string, unknown>();
    const reconnect = async (host: string) => {
      const machine = this.machines.get(host)!;
      const { boots } = machine;
      if (machine.state !== 'up') throw new Error('Connection refused');
      if (machine.lockedLogins-- > 0) throw new Error('another deployment is running');
      const run = async (script: string, input?: Buffer) => {
        if (machine.boots !== boots) throw new Error('the SSH connection has ended');
        return this.#script(machine, script, input);
      };
      return shells.set(host, { run }).get(host);
    };
    for (const [host, { state }] of this.machines) if (state === 'up') await reconnect(host);
    const host = { stdout: output, stderr: output, now: () => this.#nowMs, sleep };
    const options = { sshUser: '', waitMs: 60_000, isDryRun: false, limits: { dialTimeoutMs: 1 } };
    return command({ ...options, host, folder, shells, reconnect, cluster: this.#cluster() } as unknown as Site);
  }

  #cluster() {
    const reached = () => [...this.machines.values()].filter((each) => each.state === 'up' && each.isRunning);
    const describe = ({ data }: FakeMachine): ClusterFacts => ({
      ...{ id: data!.clusterId, leader: data!.members[0]!, isAuthEnabled: true, users: ['backup', 'root'] },
      members: data!.members.map((id) => ({
        ...{ id, peerUrls: [`https://127.0.0.${id}:2380`], isLearner: data!.learners.includes(id) },
        hasStarted: !data!.learners.includes(id) || this.at(`m${id}`).data !== undefined,
      })),
    });
    const usageOf = (machine: FakeMachine): Usage => ({
      ...{ quota: { usedBytes: 0, limitBytes: 2 ** 31 }, memory: { usedBytes: 0, limitBytes: Infinity }, alarms: [] },
      ...{
        hasRival: false,
        hasLeader: this.hasLeader(machine),
        isLearner: machine.data!.learners.includes(machine.data!.id),
      },
      ...{ revision: machine.data!.revision, committedIndex: machine.data!.index },
    });
    const call = async (name: string, { ID }: { ID?: bigint }) => {
      const { clusterId, revision } = this.at(name).data!;
      if (ID !== undefined) this.#change(name, 'member remove');
      for (const { data } of this.machines.values()) if (data) data.members = data.members.filter((id) => id !== ID);
      return { header: { clusterId, revision } };
    };
    return {
      problems: new Map(),
      add: async () => {},
      isReady: async (name: string) => this.hasLeader(this.at(name)),
      survey: async () => {
        const ready = reached().filter((each) => this.hasLeader(each));
        return { ready: new Set(ready.map(({ name }) => name)), cluster: ready[0] && describe(ready[0]) };
      },
      usage: async () => new Map(reached().map((each) => [each.name, usageOf(each)])),
      connect: async (name: string) => ({
        call: (_: unknown, request: object) => call(name, request),
        isAuthEnabled: async () => true,
        users: async () => [],
        [Symbol.asyncDispose]: async () => {},
      }),
    };
  }

  #change(name: string, call: string) {
    if (this.changesUntilCut-- <= 0) throw new Error('the SSH connection has ended');
    this.changes.push(`${name} ${call}`);
  }

  #script(machine: FakeMachine, script: string, input?: Buffer): Buffer {
    const calls = script
      .slice(script.lastIndexOf('\n\n') + 1)
      .trim()
      .split('\n');
    const outputs = calls.map((line) => {
      const words = line.match(/(?:'[^']*'|[^ '])+/g)!.map((word) => word.replaceAll("'", ''));
      if (!QUESTION.test(line)) this.#change(machine.name, words[0]!);
      if (words[0] !== 'answer') return this.#call(machine, words, input) ?? '';
      return `${Buffer.from(this.#call(machine, words.slice(1)) ?? '').toString('base64')}\n`;
    });
    return Buffer.concat(outputs.map((each) => Buffer.from(each)));
  }

  #call(
    machine: FakeMachine,
    [name, a = '', b = '']: string[],
    input?: Buffer,
  ): string | Buffer | undefined | undefined {
    const { files, directories, data } = machine;
    const unit = machine.units[a as 'kontikid'];
    const calls: Record<string, () => string | Buffer | undefined | undefined> = {
      hash_of: () => (files.has(a) ? hashOf(files.get(a)!) : ''),
      text_of: () => files.get(a),
      unit_state: () =>
        `ActiveState=${unit.pid ? 'active' : 'inactive'}\nInvocationID=${unit.pid || ''}\nUnitFileState=${unit.isEnabled ? 'enabled' : 'disabled'}`,
      device_of: () => machine.name,
      data_files: () => data && 'wal',
      segment_head: () => data && segmentHead(data),
      data_directories: () => [...directories.keys()].join('\n'),
      can_connect: () => (this.machines.get(a)?.isRunning ? 'yes' : ''),
      describe_directory: () => `${a}\n${machine.freeBytes}\n1000\n`,
      stored_revision: () => JSON.stringify({ hashRevision: data!.revision }),
      can_recover: () => (machine.isOld ? '' : 'recover'),
      verify_member: () => JSON.stringify(verification(data!)),
      list_backup: () => {
        if (!this.backup.isReadable) throw new Error('Input/output error');
        return JSON.stringify(this.backup);
      },
      date: () => '1',
      cat: () => `${machine.name}-${machine.boots}`,
      reboot_machine: () => {
        if (machine.rebooting === 'is-refused') return 'Operation inhibited';
        unit.pid = 0;
        if (machine.rebooting === 'hangs') return '';
        machine.reboot = { downIn: 2, upIn: machine.rebooting === 'works' ? 5 : Infinity };
        throw new Error('the SSH connection has ended');
      },
      backup_metrics: () => 'kontiki_backup_newest_point_timestamp_seconds 1',
      verify_backup: () => {
        if (this.backup.problem !== '') throw new Error(this.backup.problem);
      },
      replace_file: () => void files.set(a, input!),
      write_service_file: () => void files.set(a, Buffer.from(b, 'base64')),
      write_root_file: () => void files.set(a, Buffer.from(b, 'base64')),
      use_config: () => void files.set(a, Buffer.from(`ETCD_CONFIG_FILE=${b}\n`)),
      restart_unit: () => void this.#start(machine, a as 'kontikid'),
      stop_unit: () => void Object.assign(unit, { pid: 0, isEnabled: false }),
      copy_directory: () => void (directories.has(a + b) || directories.set(a + b, structuredClone(data!))),
      forget_force: () => void Object.assign(data!, { hasForceRecord: false }),
      set_aside: () => void (directories.set(a + b, data!) && directories.delete(a)),
    };
    const others = /^(?:missing|free_bytes|export|install|service_directory|backup_directory|journalctl)$/;
    return others.test(name!) ? '' : calls[name!]!();
  }

  /** Like the server, it acts on `force-new-cluster` once, until it has been started without it. */
  #start(machine: FakeMachine, unit: keyof FakeMachine['units']) {
    machine.units[unit] = { pid: ++this.#pids, isEnabled: true };
    if (unit !== 'kontikid') return;
    if (machine.data === undefined) this.onStart(machine);
    machine.config = String(machine.files.get(`/var/lib/kontiki/${machine.name}/config.yml`));
    const [data, isForced] = [machine.data, forcesNewCluster(machine.config)];
    if (data === undefined) return;
    data.revision += data.unapplied?.filter(Boolean).length ?? 0;
    data.unapplied &&= data.unapplied.filter((isCommitted) => !isCommitted);
    if (isForced && !data.hasForceRecord) {
      this.forces++;
      const revision = data.revision + Number(settingOf(machine.config, 'force-new-cluster-bump-amount'));
      Object.assign(data, { members: [data.id], learners: [], revision });
    }
    data.hasForceRecord = isForced;
  }
}

function segmentHead({ id, clusterId }: Data) {
  const data = etcdserver.Metadata.encode({ NodeID: id, ClusterID: clusterId }).finish();
  const record = wal.Record.encode(wal.Record.fromPartial({ type: 1, data })).finish();
  const lengths = Buffer.alloc(16);
  lengths.writeUInt32LE(record.length, 8);
  return Buffer.concat([lengths, record]);
}

function verification({ id, term, index, members, learners, damage, isMarkedRemoved, unapplied = [] }: Data) {
  return {
    ...{ appliedIndex: index - unapplied.length, lastIndex: index, lastTerm: term, isMember: members.includes(id) },
    voters: members.filter((each) => !learners.includes(each)).map(String),
    findings: [...(damage ? [damage] : []), ...(isMarkedRemoved ? ['snap/removed.txt'] : [])].map((path) => ({
      path,
      severity: 'damaged',
      problem: path,
    })),
  };
}
