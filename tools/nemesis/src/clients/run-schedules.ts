import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, createClient, isEtcdError } from '@kontiki/client';
import { type Occurrence, schedule, type Timetable } from '@kontiki/client/recipes';
import { SeededRandom } from '@kontiki/std';
import { Cluster, until } from '@kontiki-tools/harness';
import type { Violation } from '../check/index.js';
import { pick } from '../faults/context.js';
import { FAULTS, heal } from '../faults/faults.js';
import { failureOf, type NemesisReport, type RunOptions, runOnCluster, ViolationError } from '../scenario.js';

const INSTANCES = 5;
const PATIENCE_MS = 120_000;
const EACH_SECOND: Timetable = { nextRun: (after) => new Date((Math.floor(after.getTime() / 1_000) + 1) * 1_000) };

/**
 * Five instances schedule a job each second, for `minutes`, while members are killed and partitioned. An instance is
 * killed by closing its client, which ends its calls wherever they are.
 */
export async function runSchedules(options: RunOptions): Promise<NemesisReport> {
  const random = new SeededRandom(options.seed);
  const { members: size, kind, etcd, flags = [] } = options;
  const cluster = await Cluster.start({ size, kind, etcd, flags, readyMs: PATIENCE_MS });
  const runs: Occurrence[] = [];
  const failures: Violation[] = [];
  const start = (): Client => {
    const client = createClient({ endpoints: cluster.members.map(({ endpoint }) => endpoint), timeout: '1s' });
    client.on('reset', (error) => void failures.push({ rule: 'one history', text: error.message }));
    schedule(client, 'job', EACH_SECOND, (run) => runs.push(run)).catch((error: unknown) => {
      if (!isEtcdError(error, 'CLOSED')) failures.push(failureOf(error));
    });
    return client;
  };
  const instances = Array.from({ length: INSTANCES }, start);
  let faults = 0;
  const scenario = async (): Promise<void> => {
    for (const endMs = performance.now() + options.minutes * 60_000; performance.now() < endMs; faults++) {
      const fault = await pick(random, FAULTS)(cluster, random);
      options.say?.(`${runs.length} runs: ${fault}`);
      await sleep(random.int(3_000));
      // Near the full second, when claims are on their way.
      await sleep(1_000 - (Date.now() % 1_000) + random.int(10));
      const at = random.int(INSTANCES);
      await instances[at]!.close();
      instances[at] = start();
      heal(cluster);
      await cluster.waitForLeader(PATIENCE_MS);
    }
    const before = runs.length;
    await until(() => runs.length > before, 'a run after the faults', { timeoutMs: PATIENCE_MS });
    const violations = [...failures, ...checkRuns(runs)];
    if (violations.length > 0) throw new ViolationError(violations, { runs });
  };
  const outcome = await runOnCluster(cluster, options, scenario, async () => {
    await Promise.all(instances.map((client) => client.close()));
  });
  const times = runs.map(({ time }) => time.getTime());
  const due = runs.length === 0 ? 0 : (Math.max(...times) - Math.min(...times)) / 1_000 + 1;
  return {
    ...outcome,
    lines: [`${runs.length} of ${due} occurrences were run, through ${faults} faults and as many killed instances`],
    acknowledged: runs.length,
    unknown: 0,
    revision: runs.at(-1)?.fencingToken ?? 1,
  };
}

function checkRuns(runs: readonly Occurrence[]): Violation[] {
  const sorted = [...runs].sort((a, b) => a.time.getTime() - b.time.getTime());
  return sorted.slice(1).flatMap(({ time, fencingToken }, at) => {
    const previous = sorted[at]!;
    const text = `${time.toISOString()} has the token ${fencingToken}, after ${previous.fencingToken}`;
    if (time.getTime() === previous.time.getTime()) return [{ rule: 'claimed once', text }];
    return fencingToken > previous.fencingToken ? [] : [{ rule: 'tokens increase', text }];
  });
}
