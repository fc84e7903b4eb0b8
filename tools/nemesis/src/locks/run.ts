import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { SeededRandom } from '@kontiki/std';
import { Cluster, type ClusterMember } from '@kontiki-tools/harness';
import type { Violation } from '../check/index.js';
import { pick } from '../faults/context.js';
import { FAULTS, heal } from '../faults/faults.js';
import { failureOf, type NemesisReport, type RunOptions } from '../scenario.js';
import { checkHolds } from './check-holds.js';
import { Contender } from './contender.js';
import { observe } from './observe.js';
import { Tenures } from './tenures.js';

/** The heartbeat intervals and election timeouts of the clusters. */
interface Timing {
  readonly heartbeatMs: number;
  readonly electionMs: number;
}

export const TIMINGS: readonly Timing[] = [
  { heartbeatMs: 100, electionMs: 1000 },
  { heartbeatMs: 250, electionMs: 2500 },
  { heartbeatMs: 500, electionMs: 5000 },
];

export interface LocksOptions extends RunOptions {
  /** One cluster for each; default: one for each of {@link TIMINGS}. */
  readonly timings?: readonly Timing[];
  /** Names of {@link FAULTS}; default: those after which two members may believe they are leader. */
  readonly faults?: readonly string[];
}

/** The faults after which two members may believe they are leader, or one may misjudge the time. */
const KINDS: readonly string[] = [
  'isolateLeader',
  'refuseLeader',
  'refuseOneWay',
  'flap',
  'pauseLeader',
  'stutter',
  'oneWay',
  'deaf',
  'moveLeader',
  'kill',
];
/** A busy machine starts nine processes slowly. */
const READY_MS = 300_000;
const STANDING_CLOCK = fileURLToPath(new URL('./standing-clock.mjs', import.meta.url));

interface SiteOptions extends LocksOptions {
  readonly say: (line: string) => void;
  /** Returns the number of the next round; undefined when there were enough. */
  nextRound(): number | undefined;
}

/**
 * Locks with leases of 2 to 10 s on several clusters at a time, while faults are injected into their leaders. A round
 * is one fault in one cluster, from healthy to healthy. Every lock has two contenders; the check is whether both ever
 * rely on it at the same time.
 */
export async function runLocks(options: LocksOptions): Promise<NemesisReport> {
  const random = new SeededRandom(options.seed);
  const say = options.say ?? ((): void => undefined);
  const sites = (options.timings ?? TIMINGS).map((timing, i) => ({
    timing,
    i,
    random: random.split(),
  }));
  let begun = 0;
  const nextRound = (): number | undefined => (begun < options.rounds ? ++begun : undefined);
  const failures: Violation[] = [];
  const ran = await Promise.all(
    sites.map((site) =>
      runSite(site, { ...options, say, nextRound }).catch((error: unknown) => {
        failures.push(failureOf(error));
        return undefined;
      }),
    ),
  );
  const all = ran.flatMap((site) => site ?? []);
  return {
    violations: [...all.flatMap(({ holds }) => checkHolds(holds)), ...failures],
    lines: [
      `${begun} rounds on ${sites.length} clusters, ${all.reduce((sum, { count }) => sum + count, 0)} times a lock was ` +
        `taken, ${all.reduce((sum, { lost }) => sum + lost, 0)} times its holder lost it`,
    ],
    acknowledged: 0,
    unknown: 0,
    revision: 0,
  };
}

interface Site {
  readonly timing: Timing;
  readonly i: number;
  readonly random: SeededRandom;
}

/** One cluster with its locks, for several rounds. */
async function runSite({ timing, i, random }: Site, options: SiteOptions): Promise<readonly Tenures[]> {
  const { heartbeatMs, electionMs } = timing;
  const { kind, etcd, members, nextRound, say } = options;
  const faults = FAULTS.filter(({ name }) => (options.faults ?? KINDS).includes(name));
  const cluster = await Cluster.start({
    size: members,
    kind,
    readyMs: READY_MS,
    etcd,
    flags: [`--heartbeat-interval=${heartbeatMs}`, `--election-timeout=${electionMs}`, ...(options.flags ?? [])],
    // The first member is suspended together with its clock, the others are only paused.
    env: (name) => (kind === 'kontiki' && name === 'm1' ? { NODE_OPTIONS: `--import=${STANDING_CLOCK}` } : {}),
  });
  let running = true;
  let contenders: Promise<unknown> = Promise.resolve();
  try {
    let leader: ClusterMember | undefined = await cluster.waitHealthy(READY_MS);
    say(`cluster ${i}, with an election timeout of ${electionMs} ms, serves`);
    const locks = Array.from({ length: options.load?.clients ?? 4 }, (_, n) => new Tenures(`cluster ${i}, lock ${n}`));
    const wanted = locks.flatMap((tenures, n) =>
      ['a', 'b'].map((name) => {
        // Half of the leases are short enough to expire in every round.
        const ttlSeconds = n % 2 === 0 ? 2 : 2 + random.int(9);
        const own = random.split();
        // The holder that loses a lock usually used the failed leader, and the next holder did not.
        const member = (): ClusterMember => {
          const there = cluster.members.filter((each) => (each === leader) === (name === 'a'));
          return pick(own, there.length === 0 || own.int(4) === 0 ? cluster.members : there);
        };
        return new Contender({ name, key: `lock-${n}`, ttlSeconds, tenures, random: own, member }).run(() => running);
      }),
    );
    const onDeleted = (key: string, revision: number): void =>
      locks[Number(key.slice('lock-'.length))]?.goneBefore(revision, performance.now());
    const observers = cluster.members.map((member) => observe(member, 'lock-', onDeleted, () => running));
    contenders = Promise.all([...wanted, ...observers]);
    const seen = new Set<string>();
    for (let round = nextRound(); round !== undefined; round = nextRound()) {
      leader = await cluster.waitHealthy(READY_MS);
      await sleep(500 + random.int(1000));
      const fault = await pick(random, faults)(cluster, random);
      // Long enough for an election and for the shortest leases, which have the server's minimum TTL, to expire
      // meanwhile.
      await sleep(1.5 * electionMs + Math.ceil((1.5 * electionMs) / 1000) * 1000 + random.int(3000));
      heal(cluster);
      for (const { text } of locks.flatMap(({ holds }) => checkHolds(holds))) {
        if (!seen.has(text)) say(`round ${round}, election timeout ${electionMs} ms: ${text} (${fault})`);
        seen.add(text);
      }
      const lost = locks.reduce((sum, each) => sum + each.lost, 0);
      say(`round ${round}, election timeout ${electionMs} ms: ${fault}; ${lost} locks lost here so far`);
    }
    await cluster.waitHealthy(READY_MS);
    running = false;
    await contenders;
    return locks;
  } finally {
    running = false;
    heal(cluster);
    await contenders;
    await cluster.dispose();
  }
}
