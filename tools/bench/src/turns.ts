import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { type Compared, type CompareOptions, type Failure, type Run, type Step, settled, stepsOf } from './compare.js';
import type { Load, Outcome, PreparedLoad } from './load.js';
import { machineTime, othersCores } from './machine-time.js';
import { figuresOf } from './measure.js';
import { BenchServer } from './server.js';

/**
 * Makes all runs of a load with all servers up. They get the load in short turns, so that a machine whose speed changes
 * within seconds affects all of them equally. A failure ends the run for all, and no run is repeated.
 */
export async function compareInTurns(load: Load, turns: number, options: CompareOptions): Promise<Compared> {
  const runs = new Map(options.contestants.map(({ name }) => [name, [] as Run[]]));
  const failures: Failure[] = [];
  const all = stepsOf(load, options.contestants, options.runs);
  for (const run of new Set(all.map((step) => step.run))) {
    const steps = all.filter((step) => step.run === run);
    const results = await settled(measureTogether(steps, turns, options));
    for (const [i, { contestant }] of steps.entries()) {
      if (results instanceof Error) failures.push({ contestant: contestant.name, run, message: results.message });
      else runs.get(contestant.name)!.push(results[i]!);
    }
  }
  return { load, runs, failures };
}

async function measureTogether(steps: readonly Step[], turns: number, options: CompareOptions): Promise<Run[]> {
  const shape = { ...options.shape, seconds: options.shape.seconds / turns };
  const servers: BenchServer[] = [];
  const prepared: PreparedLoad[] = [];
  try {
    for (const step of steps) {
      const { load, contestant } = step;
      options.onStep?.(step);
      const server = await BenchServer.start({ contestant, ...(load.setup && { setup: load.setup }) });
      servers.push(server);
      prepared.push(await load.prepare({ server, shape, scratch: mkdtempSync(join(options.scratch, 'turns-')) }));
    }
    const [startedAt, machineBefore] = [performance.now(), machineTime(true)];
    const before = servers.map((server) => server.usage());
    const outcomes = await takeTurns(prepared, turns);
    const others = othersCores(machineBefore, machineTime(true), (performance.now() - startedAt) / 1e3);
    const runs = steps.map(({ run, load }, i) => ({
      run,
      figures: figuresOf(load, outcomes[i]!, before[i]!, servers[i]!.usage()),
      generatorCores: outcomes[i]!.generatorCores ?? 0,
      othersCores: others,
    }));
    for (const each of prepared) await each.check?.();
    return runs;
  } finally {
    for (const each of prepared) await each.close?.();
    for (const server of servers) await server.dispose();
  }
}

/** Runs the loads in the order A B, B A, A B, … @returns for each the sum of its turns */
export async function takeTurns(loads: readonly PreparedLoad[], turns: number): Promise<Outcome[]> {
  const all = loads.map((load) => ({ load, outcomes: [] as Outcome[] }));
  for (let turn = 0; turn < turns; turn++) {
    for (const { load, outcomes } of turn % 2 === 0 ? all : all.toReversed()) outcomes.push(await load.run());
  }
  return all.map(({ outcomes }) => sumOf(outcomes));
}

function sumOf(outcomes: readonly Outcome[]): Outcome {
  const sum = (read: (outcome: Outcome) => number): number => outcomes.reduce((total, each) => total + read(each), 0);
  const seconds = sum(({ work }) => work!.seconds);
  const latenciesMs = Float64Array.from(outcomes.flatMap(({ work }) => Array.from(work!.latenciesMs ?? []))).sort();
  return {
    work: { count: sum(({ work }) => work!.count), seconds, latenciesMs },
    generatorCores: sum(({ work, generatorCores = 0 }) => generatorCores * work!.seconds) / seconds,
  };
}
