import { SeededRandom } from '@kontiki/std';
import { Certificates, Cluster } from '@kontiki-tools/harness';
import { Load } from '../load/load.js';
import { startingPoint, type Verdict, verify } from '../load/verify.js';
import { type NemesisReport, type RunOptions, runOnCluster, ViolationError } from '../scenario.js';
import { chaos } from './chaos.js';
import type { Nemesis } from './context.js';
import { credentials } from './credentials.js';
import { fullDisk } from './full-disk.js';
import { lagging } from './lagging.js';
import { leaderKills } from './leader-kills.js';
import { readReplicas } from './read-replicas.js';
import { resize } from './resize.js';
import { zones } from './zones.js';

export const NEMESES: readonly Nemesis[] = [
  leaderKills,
  chaos,
  resize,
  lagging,
  credentials,
  fullDisk,
  readReplicas,
  zones,
];

/** Runs a scenario on a new cluster and checks everything its clients observe. */
export async function runNemesis(nemesis: Nemesis, options: RunOptions): Promise<NemesisReport> {
  const random = new SeededRandom(options.seed);
  const say = options.say ?? ((): void => undefined);
  const links = random.split();
  const cluster = await Cluster.start({
    size: nemesis.size(options),
    kind: options.kind,
    etcd: options.etcd,
    ...(nemesis.prepare === undefined ? {} : { certificates: await Certificates.create() }),
    flags: [...nemesis.flags(options.kind), ...(options.flags ?? [])],
    settingsOf: (index) => nemesis.settingsOf?.(index, options) ?? {},
    chance: () => links.int(0x1_0000_0000) / 0x1_0000_0000,
  });
  const totals = { acknowledged: 0, unknown: 0, reads: 0, serializable: 0, steps: 0, revision: 1, intervals: 0 };
  let load: Load | undefined;
  let lines: readonly string[] = [];
  const scenario = async (): Promise<void> => {
    await nemesis.prepare?.(cluster);
    load = new Load(cluster, random.split(), await startingPoint(cluster), options.load);
    const running = load;
    const check = async (): Promise<Verdict> => {
      const verdict = await verify(cluster, running);
      totals.acknowledged += verdict.acknowledged;
      totals.unknown += verdict.unknown;
      totals.reads += verdict.reads;
      totals.serializable += verdict.serializable;
      totals.steps += verdict.steps;
      totals.revision = verdict.revision;
      totals.intervals += 1;
      if (verdict.violations.length > 0) throw new ViolationError(verdict.violations, verdict.evidence);
      return verdict;
    };
    lines = await nemesis.run({ cluster, load, random, say, check }, options);
  };
  const outcome = await runOnCluster(cluster, options, scenario, async () => load?.close());
  const { acknowledged, unknown, reads, serializable, steps, revision, intervals } = totals;
  const summary = [
    ...lines,
    `${acknowledged} acknowledged writes, ${unknown} of unknown outcome, ${reads} linearizable and ${serializable} ` +
      `serializable reads, ${load?.events ?? 0} watch events, ${load?.leases ?? 0} leases, ${load?.compactions ?? 0} ` +
      `compactions, revision ${revision}; checked ${intervals} times, ${steps} steps of search`,
    ...[...(load?.record.errors ?? [])].sort((a, b) => b[1] - a[1]).map(([text, count]) => `${count} x ${text}`),
  ];
  return { ...outcome, lines: summary, acknowledged, unknown, revision };
}
