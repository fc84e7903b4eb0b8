import { existsSync, readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { recoverRaftNode } from '@kontiki/raft/node';
import { SeededRandom } from '@kontiki/std';
import { freePorts } from '@kontiki-tools/harness';
import { buildProgram } from '../build-program.js';
import { Load } from './load.js';
import { MemberProcess } from './member-process.js';

export interface RaftLevelRunOptions {
  readonly folder: string;
  readonly megabytes: number;
  readonly kills: number;
  readonly seed: number;
  print(line: string): void;
}

const BLOCK = { keys: 64, valueBytes: 4000 };
const BLOCK_PAUSE_MS = 200;
const MAX_MEMORY_MB = 300;
const MAX_RESTART_MS = 3000;
const WAIT_MS = 30 * 60_000;

/** Three members with a large `level` database under load, through kills, a new member and a lost quorum. */
export class RaftLevelRun {
  readonly violations: string[] = [];
  readonly #options: RaftLevelRunOptions;
  readonly #random: SeededRandom;
  readonly #program = buildProgram(new URL('member-main.ts', import.meta.url));
  readonly #members: MemberProcess[] = [];
  readonly #load: Load;

  constructor(options: RaftLevelRunOptions) {
    this.#options = options;
    this.#random = new SeededRandom(options.seed);
    this.#load = new Load(this.#members, this.#random);
  }

  async run(): Promise<void> {
    const { megabytes, print } = this.#options;
    const addresses = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
    const peers = Object.fromEntries(addresses.slice(0, 3).map((address, i) => [i + 1, address]));
    try {
      await Promise.all([1, 2, 3].map((id) => this.#add(id, peers).start()));
      await this.#measureRates();
      const fillMs = await timed(() => this.#load.fill((megabytes * 1e6) / (BLOCK.keys * BLOCK.valueBytes)));
      print(`filled with ${megabytes} MB in ${seconds(fillMs)}; ${this.#memory()}`);
      this.#load.start(BLOCK_PAUSE_MS);
      await this.#killMembers();
      await this.#replaceMember(addresses[3]!);
      await this.#load.stop();
      await Promise.all(this.#up.map((member) => this.#verify(member, [...this.#load.blocks])));
      await this.#loseQuorum();
      print(this.#memory());
      for (const { setup, peak, failure } of this.#members) {
        this.#require(
          peak.anonymous > 0 && peak.anonymous < MAX_MEMORY_MB,
          `member ${setup.id} has used ${peak.anonymous} MB`,
        );
        this.#require(failure === undefined, `member ${setup.id} has failed: ${failure}`);
      }
    } finally {
      await Promise.all([this.#load.stop(), ...this.#members.map((member) => member.kill())]);
    }
  }

  get #up(): readonly MemberProcess[] {
    return this.#members.filter(({ isUp }) => isUp);
  }

  async #measureRates(): Promise<void> {
    const leader = await this.#leader();
    for (const [callers, perCall] of [
      [1, 1],
      [256, 1],
      [4, 256],
    ] as const) {
      const [replicated, alone] = [
        await leader.call('rate', callers, perCall),
        await leader.call('rateAlone', callers, perCall),
      ];
      this.#options.print(
        `writes a second, ${callers} callers with batches of ${perCall}: ${replicated}; level alone, synced: ${alone}`,
      );
    }
  }

  /** Every second one is the leader. */
  async #killMembers(): Promise<void> {
    const { kills, print } = this.#options;
    const [starts, readies, cpus]: [number[], number[], number[]] = [[], [], []];
    for (let kill = 0; kill < kills; kill++) {
      await sleep(this.#random.int(1500));
      const victim = kill % 2 === 0 ? await this.#leader() : this.#up[this.#random.int(3)]!;
      await victim.kill();
      await sleep(this.#random.int(1500));
      starts.push(await timed(() => victim.start()));
      readies.push(starts.at(-1)! + (await timed(() => victim.call('ready'))));
      cpus.push(await victim.call('cpuMs'));
      const { snapshotsRestored } = await victim.call('metrics');
      if (snapshotsRestored > 0) print(`member ${victim.setup.id} has needed a snapshot`);
    }
    print(
      `${kills} kills: listening again after ${spread(starts)}, caught up after ${spread(readies)}, with ${spread(cpus)} of CPU time; ${this.#memory()}`,
    );
    this.#require(Math.max(...readies) <= MAX_RESTART_MS, `a restart has taken ${seconds(Math.max(...readies))}`);
  }

  /** The new member is killed while it installs its snapshot. */
  async #replaceMember(address: string): Promise<void> {
    const added = this.#add(4, { 4: address });
    const durationMs = await timed(async () => {
      await (await this.#leader()).call('addLearner', 4, address);
      await added.start();
      const snapshots = `${added.setup.folder}/raft/snapshots`;
      const isInstalling = (): boolean =>
        existsSync(snapshots) && readdirSync(snapshots).some((name) => /^state-\d+$/.test(name));
      await this.#until(async () => isInstalling() || (await added.call('metrics')).appliedIndex > 0);
      await sleep(this.#options.megabytes);
      const { appliedIndex } = await added.call('metrics');
      this.#options.print(
        `member 4 is killed ${appliedIndex === 0 ? 'while it installs its snapshot' : 'after it has got the state'}`,
      );
      await added.kill();
      await added.start();
      await added.call('ready');
      await added.call('addVoter', 4);
    });
    await added.call('removeMember', 1);
    await this.#until(async () => !this.#members[0]!.isUp);
    const { snapshotsRestored } = await added.call('metrics');
    this.#options.print(
      `member 4 has replaced member 1 in ${seconds(durationMs)}, with ${snapshotsRestored} snapshot; ${this.#memory()}`,
    );
  }

  async #loseQuorum(): Promise<void> {
    const { print } = this.#options;
    const before = [...this.#load.blocks];
    const [survivor, old] = this.#up as [MemberProcess, MemberProcess];
    this.#load.start(BLOCK_PAUSE_MS);
    await sleep(2000);
    await Promise.all([...this.#up.map((member) => member.kill()), this.#load.stop()]);
    const { calls, verdict } = this.#load.check();
    print(`${calls} calls on registers: ${verdict}`);
    this.#require(verdict === 'linearizable', `the history is not linearizable: ${verdict}`);

    const durationMs = await timed(async () => {
      await recoverRaftNode({ id: BigInt(survivor.setup.id), directory: `${survivor.setup.folder}/raft` });
      await survivor.start();
      await survivor.call('put', 'recovered', 'yes');
    });
    await old.start();
    await this.#until(async () => !old.isUp, false);
    this.#require(old.failure?.includes('CLUSTER_MISMATCH') === true, `the old member has ended with ${old.failure}`);
    old.failure = undefined;
    // Of the last writes only those are promised that had reached this member.
    const found = await this.#verify(survivor, before);
    const lost = [...this.#load.blocks].filter((block) => !found.has(block)).length;
    print(
      `quorum lost: writing again after ${seconds(durationMs)}, without ${lost} acknowledged blocks; an old member has stopped`,
    );
  }

  async #verify(member: MemberProcess, acknowledged: readonly number[]): Promise<ReadonlySet<number>> {
    const found = new Set(await member.call('blocks'));
    const lost = acknowledged.filter((block) => !found.has(block));
    const text = `member ${member.setup.id} has ${found.size} whole blocks, and lacks ${lost.length} of ${acknowledged.length} acknowledged ones`;
    this.#options.print(text);
    this.#require(lost.length === 0, text);
    return found;
  }

  #add(id: number, peers: Readonly<Record<string, string>>): MemberProcess {
    const setup = { id, peers, join: id > 3, folder: `${this.#options.folder}/${id}`, block: BLOCK };
    return this.#members[this.#members.push(new MemberProcess(this.#program, setup)) - 1]!;
  }

  async #leader(): Promise<MemberProcess> {
    let leader: MemberProcess | undefined;
    await this.#until(async () => {
      for (const member of this.#up) if ((await member.call('metrics')).role === 'leader') leader = member;
      return leader !== undefined;
    });
    return leader!;
  }

  async #until(isDone: () => Promise<boolean>, failureEnds = true): Promise<void> {
    for (const startMs = performance.now(); !(await isDone()); await sleep(50)) {
      const failure = this.#members.find((member) => member.failure !== undefined)?.failure;
      if (failure !== undefined && failureEnds) throw new Error(failure);
      if (performance.now() - startMs > WAIT_MS) throw new Error(`no progress: ${isDone}`);
    }
  }

  #memory(): string {
    const peaks = (kind: 'anonymous' | 'resident'): string => this.#members.map(({ peak }) => peak[kind]).join(', ');
    return `peak memory ${peaks('anonymous')} MB, with mapped files ${peaks('resident')} MB`;
  }

  #require(holds: boolean, violation: string): void {
    if (!holds) this.violations.push(violation);
  }
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await action();
  return performance.now() - startMs;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

function spread(durationsMs: readonly number[]): string {
  const sorted = [...durationsMs].sort((a, b) => a - b);
  return `${seconds(sorted[sorted.length >> 1] ?? 0)} (median) to ${seconds(sorted.at(-1) ?? 0)}`;
}
