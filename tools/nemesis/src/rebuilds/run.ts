import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { rpc } from '@kontiki/proto';
import { SeededRandom } from '@kontiki/std';
import { Cluster, type ClusterMember, repositoryRoot, until } from '@kontiki-tools/harness';
import { sample } from '../faults/context.js';
import type { NemesisReport, RunOptions } from '../scenario.js';

const PARTIES = ['tool', 'leader', 'member'] as const;
const STEPS = ['asked', 'removed', 'added', 'recorded', 'set aside', 'joined'] as const;
type Party = (typeof PARTIES)[number];
type Step = (typeof STEPS)[number];

const CALL = { timeoutMs: 2000 };
const PATIENCE_MS = 120_000;
const FIRST_KEY = Buffer.from('first');

/**
 * Rebuilds the first member of a grown cluster, whose flags name only itself, again and again, and kills one party at
 * one step each time: in a plain cluster, and beside a read replica with logs in directories of their own.
 * `rounds` is the number of rebuilds in each; 18 are all pairs of party and step.
 */
export async function runRebuilds({ seed, rounds, say = () => {} }: RunOptions): Promise<NemesisReport> {
  const random = new SeededRandom(seed);
  const pairs = STEPS.flatMap((step) => PARTIES.map((party) => [party, step] as const));
  const logs = mkdtempSync(join(tmpdir(), 'kontiki-logs-'));
  const runs = await Promise.allSettled(
    [undefined, logs].map(async (logDirectory) => {
      const setting = logDirectory === undefined ? 'plain' : 'with a replica and --wal-dir';
      const own = random.split();
      const cluster = await growCluster(logDirectory);
      try {
        const outcomes: string[] = [];
        for (const [party, step] of sample(own, pairs, rounds)) {
          const round = `${setting}, ${party} killed when ${step}`;
          const outcome = await new Round(cluster, own).run(party, step).catch((error: unknown) => {
            const ends = cluster.members.map(({ process }) => process.log().split('\n').slice(-8).join('\n'));
            throw new Error(`${round}: ${String(error)}\n${ends.join('\n')}`);
          });
          say(`${round}: ${outcome}`);
          outcomes.push(outcome);
        }
        const rebuilt = outcomes.filter((outcome) => outcome === 'rebuilt').length;
        return `${setting}: ${rebuilt} rebuilt, ${outcomes.length - rebuilt} unchanged; the same voters and equal hashes each time`;
      } finally {
        await cluster.dispose();
      }
    }),
  );
  rmSync(logs, { recursive: true, force: true });
  return {
    violations: runs.flatMap((run) =>
      run.status === 'rejected' ? [{ rule: 'rebuild', text: String(run.reason) }] : [],
    ),
    lines: runs.flatMap((run) => (run.status === 'fulfilled' ? [run.value] : [])),
    acknowledged: 0,
    unknown: 0,
    revision: 0,
  };
}

async function growCluster(logDirectory: string | undefined): Promise<Cluster> {
  const cluster = await Cluster.start({
    size: 1,
    kind: 'kontiki',
    flags: ['--promote-learners-after=1s', '--snapshot-count=10', '--snapshot-catchup-entries=5'],
    env: (name) => (logDirectory === undefined ? {} : { ETCD_WAL_DIR: `${logDirectory}/${name}/` }),
  });
  try {
    const first = cluster.member('m1');
    await first.client.kv.put({ key: FIRST_KEY });
    const replica = logDirectory === undefined ? [] : [{ learner: true, flags: ['--read-replica'] }];
    for (const options of [{}, {}, ...replica]) {
      await cluster.add(first, options);
      await cluster.waitHealthy();
    }
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}

/** One rebuild of m1. */
class Round {
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #target: ClusterMember;
  readonly #id: bigint;
  readonly #setAsideBefore: number;

  constructor(cluster: Cluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
    this.#target = cluster.member('m1');
    this.#id = this.#target.id!;
    this.#setAsideBefore = this.#setAside();
  }

  /** @throws Error if the cluster does not end as it was, with equal data */
  async run(party: Party, step: Step): Promise<'rebuilt' | 'unchanged'> {
    const cluster = this.#cluster;
    const roles = rolesOf(await this.#members(true));
    const leader = await cluster.waitHealthy();
    const next = cluster.member(`m${1 + this.#random.int(3)}`);
    await leader.client.maintenance.moveLeader({ targetID: next.id! }, CALL);
    for (let i = 0; i < 20; i++) await next.client.kv.put({ key: Buffer.from(`key ${i}`) }, CALL);
    const tool = this.#startTool();
    const exit = once(tool, 'exit') as Promise<[number | null]>;
    try {
      await until(() => this.#hasReached(step), step, { timeoutMs: PATIENCE_MS, intervalMs: 2 });
      if (party === 'tool') tool.kill('SIGKILL');
      else {
        const victim = party === 'member' ? this.#target : await cluster.waitForLeader();
        await victim.kill();
        await sleep(this.#random.int(1500));
        victim.launch();
      }
      const [code] = await exit;
      if (party !== 'tool' && code !== 0) throw new Error(`kontikictl has ended with ${code}`);
    } finally {
      tool.kill('SIGKILL');
    }
    // A request of the killed tool may still be on its way.
    if (party === 'tool') await sleep(1000);
    await this.#until('the same members', async () => rolesOf(await this.#members(true)) === roles);
    this.#target.id = (await this.#members(true)).find(({ name }) => name === 'm1')!.ID;
    await this.#until('equal hashes', () => this.#haveEqualHashes());
    const isRebuilt = this.#target.id !== this.#id;
    if (this.#setAside() !== this.#setAsideBefore + Number(isRebuilt))
      throw new Error('the old data was not kept once');
    return isRebuilt ? 'rebuilt' : 'unchanged';
  }

  #startTool(): ChildProcess {
    const endpoints = this.#cluster.members.slice(0, 3).map(({ endpoint }) => endpoint);
    const words = [`--endpoints=${endpoints.join()}`, 'member', 'rebuild', '--wait', this.#id.toString(16)];
    return spawn(process.execPath, [join(repositoryRoot, 'bin/kontikictl'), ...words], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }

  /** Also true if the step is over. */
  async #hasReached(step: Step): Promise<boolean> {
    if (step === 'asked') return sleep(this.#random.int(500), true);
    const isSetAside = this.#setAside() > this.#setAsideBefore;
    if (step === 'set aside') return isSetAside;
    if (step === 'recorded')
      return isSetAside || existsSync(`${this.#target.process.dataDirectory}/member/rejoin.json`);
    const member = (await this.#members(false)).find(({ peerURLs }) => peerURLs.includes(this.#target.peerUrl));
    if (member?.ID === this.#id) return false;
    return step === 'removed' || (member !== undefined && (step === 'added' || member.name !== ''));
  }

  #setAside(): number {
    return readdirSync(this.#target.process.dataDirectory).filter((name) => name.startsWith('member.removed-')).length;
  }

  #members(linearizable: boolean): Promise<readonly rpc.Member[]> {
    const list = async (): Promise<rpc.Member[] | false> => {
      const reply = await this.#cluster.member('m2').client.cluster.memberList({ linearizable }, CALL);
      return reply.ok && reply.response.members;
    };
    return until(list, 'a list of members', { timeoutMs: PATIENCE_MS });
  }

  async #haveEqualHashes(): Promise<boolean> {
    const replies = await Promise.all(this.#cluster.members.map(({ client }) => client.maintenance.hashKV({}, CALL)));
    const hashes = replies.map((reply) => reply.ok && `${reply.response.header?.revision} ${reply.response.hash}`);
    return hashes.every((hash) => hash !== false && hash === hashes[0]);
  }

  /** @throws Error also if the member confirms a read without the data of the cluster: it has bootstrapped another one */
  async #until(what: string, holds: () => Promise<boolean>): Promise<void> {
    const check = async (): Promise<boolean> => {
      if (await holds()) return true;
      const read = await this.#target.client.kv.range({ key: FIRST_KEY }, { timeoutMs: 500 });
      if (read.ok && read.response.count === 0) throw new Error('there are two clusters');
      return false;
    };
    await until(check, what, { timeoutMs: PATIENCE_MS, intervalMs: 100 });
  }
}

function rolesOf(members: readonly rpc.Member[]): string {
  return members
    .map(({ name, isLearner }) => `${name} ${isLearner}`)
    .sort()
    .join();
}
