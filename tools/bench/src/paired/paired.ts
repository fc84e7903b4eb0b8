/*
 * Compares two builds that share one core, so that a change of the machine's speed affects both alike. The method is
 * "duet benchmarking" (Bulej, Horký, Tůma, Farquet and Prokopec, 2020). It measures CPU time, not waiting.
 */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { nodeBinary } from '@kontiki-tools/harness';
import type { BenchTarget } from '../bench-target.js';
import type { Load, LoadSettings, PreparedLoad } from '../load.js';
import { EXIT_MISSING, missing, openScratch } from '../machine.js';
import { BenchServer } from '../server.js';
import { parsePairedArguments } from './command-line.js';
import { pin, twoCores } from './cores.js';
import { setQuotas } from './quotas.js';
import { type Pair, pairedText } from './report.js';

/** Both builds do the same work in a round, so that they save snapshots and grow their indexes equally often. */
const ROUND_OPERATIONS = 50_000;

interface Conditions {
  readonly seconds: number;
  readonly quotas: boolean;
  readonly shape: LoadSettings;
  readonly scratch: string;
  readonly cores: readonly [servers: string, load: string];
}

/** Runs `bench paired`, and prints its report. @returns the exit code */
export async function paired(args: readonly string[]): Promise<number> {
  const { only, baseline, runs, seconds, quotas = false, featureGates, nodeVersion } = parsePairedArguments(args);
  const lacks = missing(['kontiki'], undefined);
  for (const lack of lacks) console.error(`bench needs ${lack}`);
  if (lacks.length > 0) return EXIT_MISSING;

  const node = nodeBinary(nodeVersion);
  const current: BenchTarget = { name: 'current', kind: 'kontiki', node: node.path };
  const targets = [
    { ...current, featureGates },
    { ...current, name: 'baseline', ...(baseline && { kontiki: baseline }) },
  ];
  // A warm-up by duration gives the builds different histories, so it is left to the first rounds.
  const shape = {
    connections: 100,
    streams: 10,
    seconds: 2,
    warmUpSeconds: 0.1,
    steadySeconds: 0,
    warmUpWrites: 0,
    keys: 0,
    kills: 0,
  };
  const conditions = { seconds, quotas, shape, scratch: openScratch(), cores: twoCores() };
  const results = new Map<string, Pair[]>(only.map(({ name }) => [name, []]));
  for (const load of only) {
    for (let run = 1; run <= runs; run++) {
      console.error(`${(performance.now() / 60_000).toFixed(1)} min: run ${run}, ${load.name}`);
      const micros = await measure(load, run % 2 === 1 ? targets : targets.toReversed(), conditions);
      results.get(load.name)!.push({ current: micros.get('current')!, baseline: micros.get('baseline')! });
    }
  }
  const same = quotas || featureGates ? 'this build with default settings' : 'this build, so the ratios show the noise';
  console.log(`Node ${node.version}; the baseline is ${baseline ?? same}.`);
  console.log(`Medians of ${runs} runs, with their range.\n\n${pairedText(results)}`);
  return 0;
}

/** @returns the CPU time of one operation in microseconds, by the name of the target */
async function measure(
  load: Load,
  targets: readonly BenchTarget[],
  { seconds, quotas, shape, scratch, cores }: Conditions,
): Promise<ReadonlyMap<string, number>> {
  // Members that share a core can miss heartbeats.
  const setup = { ...load.setup, flags: [...(load.setup?.flags ?? []), '--election-timeout=3000'] };
  const servers: BenchServer[] = [];
  const prepared: PreparedLoad[] = [];
  try {
    for (const contestant of targets) servers.push(await BenchServer.start({ contestant, setup }));
    if (quotas) await setQuotas(servers.find(({ contestant }) => contestant.name === 'current')!.url);
    const prepare = async (server: BenchServer, i: number): Promise<void> => {
      prepared[i] = await load.prepare({ server, shape, scratch: mkdtempSync(join(scratch, 'paired-')) });
    };
    await Promise.all(servers.map(prepare));
    for (const { pid } of servers.flatMap(({ members }) => members)) pin(pid!, [cores[0]]);
    pin(process.pid, [cores[1]]);
    // Not measured: the members adapt to the single core, and finish compiling.
    await runRounds(prepared, seconds / 2);
    const before = servers.map((server) => server.usage().cpuSeconds);
    const counts = await runRounds(prepared, seconds);
    const micros = servers.map((server, i) => {
      const cpuSeconds = server.usage().cpuSeconds - before[i]!;
      return [server.contestant.name, (1e6 * cpuSeconds) / counts[i]!] as const;
    });
    for (const each of prepared) await each.check?.();
    return new Map(micros);
  } finally {
    pin(process.pid, cores);
    for (const each of prepared) await each?.close?.();
    for (const server of servers) await server.dispose();
  }
}

/** @returns the number of operations of each load */
async function runRounds(loads: readonly PreparedLoad[], seconds: number): Promise<readonly number[]> {
  let counts = loads.map(() => 0);
  for (const endMs = performance.now() + 1000 * seconds; performance.now() < endMs;) {
    const outcomes = await Promise.all(loads.map((load) => load.runCount?.(ROUND_OPERATIONS) ?? load.run()));
    counts = counts.map((count, i) => count + outcomes[i]!.work!.count);
  }
  return counts;
}
