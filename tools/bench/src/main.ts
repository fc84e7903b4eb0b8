import { join, resolve } from 'node:path';
import { enterNamespaces, nodeBinary, repositoryRoot, Volume } from '@kontiki-tools/harness';
import type { BenchTarget } from './bench-target.js';
import { compareClients } from './clients/clients.js';
import { type Arguments, parseArguments } from './command-line.js';
import { Attempts, type Compared, compare, STEPS_PER_REPEAT, type Step, stepsOf } from './compare.js';
import { FinishedLoads } from './finished-loads.js';
import { imageNodeVersion } from './image-node.js';
import { echoLimit } from './limits/echo.js';
import { fsyncLimit } from './limits/fsync.js';
import { http2Limits } from './limits/http2.js';
import type { Limit } from './limits/limit.js';
import type { Load, LoadSettings } from './load.js';
import { describeMachine, EXIT_MISSING, isOfCommit, type Machine, missing, openScratch } from './machine.js';
import { paired } from './paired/paired.js';
import { type Report, reportText, saveReport } from './report/report.js';
import { baselineOf } from './report/summary.js';
import { plain } from './report/table.js';
import { estimateMinutes, MAX_SUITE_MINUTES } from './suites.js';
import { sweep } from './sweep/sweep.js';
import { compareInTurns } from './turns.js';

const SUBCOMMANDS = new Map(Object.entries({ sweep, paired }));

function run(args: readonly string[]): Promise<number> {
  // This suite has its own options, and loads libraries that the others do not need.
  if (/--suite[ =]interfaces\b/.test(args.join(' '))) {
    return import('./interfaces/interfaces.js').then(({ interfaces }) => interfaces(args));
  }
  return SUBCOMMANDS.get(args[0] ?? '')?.(args.slice(1)) ?? main(parseArguments(process.argv));
}

process.once('SIGINT', () => process.exit(130));
process.once('SIGTERM', () => process.exit(143));
try {
  process.exitCode = await run(process.argv.slice(2));
} catch (error) {
  console.error(`bench: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}

async function main(options: Arguments): Promise<number> {
  const lacks = missing(options.clients ? ['kontiki'] : options.servers, options.etcd);
  if (lacks.length > 0) {
    for (const lack of lacks) console.error(`bench needs ${lack}`);
    return EXIT_MISSING;
  }
  const { connections, streams, seconds, steadySeconds, warmUp, keys, kills, gigabytes, runs, etcd, node } = options;
  const shape: LoadSettings = {
    connections,
    streams,
    seconds,
    steadySeconds,
    warmUpSeconds: warmUp,
    warmUpWrites: options.warmUpWrites,
    keys,
    kills,
    gigabytes,
  };
  const wanted = options.clients ? [] : options.only;
  const skipped = new Map(wanted.flatMap((load) => lackOf(load, shape).map((lack) => [load, lack] as const)));
  const only = wanted.filter((load) => !skipped.has(load));
  const isHopeless = skipped.size > 0 && (only.length === 0 || options.save);
  if (!isHopeless && only.some(({ setup }) => setup?.volume)) await enterNamespaces();
  for (const [{ name }, lack] of skipped)
    console.error(`bench ${isHopeless ? 'cannot run' : 'skips'} ${name}, which needs ${lack}`);
  if (isHopeless) return EXIT_MISSING;
  const nodeOptions = node === undefined ? {} : { nodeOptions: node };
  const { path, version } = nodeBinary(imageNodeVersion());
  const kontiki: BenchTarget = { name: 'kontiki', kind: 'kontiki', node: path, ...nodeOptions };
  console.error(`Kontiki runs on Node ${version}`);
  const scratch = openScratch();
  if (options.clients) {
    console.log(plain(await compareClients({ runs, seconds, warmUpSeconds: warmUp }, path)));
    return 0;
  }
  const machine = describeMachine(version, etcd);
  if (options.save && !isOfCommit(machine)) throw new Error(`--save needs a commit, and Kontiki is ${machine.kontiki}`);
  const startedAt = new Date().toISOString();
  const compared = await compareAll(only, options, {
    contestants: contestantsOf(options, kontiki),
    machine,
    shape,
    scratch,
  });
  const limits = options.limits ? await measureLimits(shape, scratch) : [];
  const report: Report = { startedAt, machine, shape, ...nodeOptions, limits, compared };
  console.log(reportText(report));
  if (options.save) for (const file of saveReport(report, options.suite!, repositoryRoot)) console.log(`wrote ${file}`);
  return compared.some(({ failures }) => failures?.length) ? 1 : 0;
}

/** @returns nothing if the load can run on this machine */
function lackOf({ setup, lacks }: Load, shape: LoadSettings): readonly string[] {
  const lack = (setup?.volume && Volume.lacks(setup.volume.fileSystem)) ?? lacks?.(shape);
  return lack === undefined ? [] : [lack];
}

interface Conditions {
  readonly contestants: readonly BenchTarget[];
  readonly machine: Machine;
  readonly shape: LoadSettings;
  readonly scratch: string;
}

/** One load after the other. A suite goes on where an earlier run of its commit has ended. */
async function compareAll(loads: readonly Load[], options: Arguments, conditions: Conditions): Promise<Compared[]> {
  const { contestants, machine, shape, scratch } = conditions;
  const { suite, runs, turns } = options;
  const isKept = suite !== undefined && isOfCommit(machine) && options.baseline === undefined;
  // The memory of a virtual machine differs by some pages from one boot to the next.
  const key = { ...machine, memoryBytes: Math.round(machine.memoryBytes / 1e9), contestants, shape, runs };
  const finished = isKept ? new FinishedLoads(join(repositoryRoot, '.setup', 'bench'), key) : undefined;
  if (options.fresh) for (const load of loads) finished?.remove(load);
  const rest = loads.filter((load) => finished?.read(load) === undefined);
  const steps = rest.flatMap((load) => stepsOf(load, contestants, runs));
  if (suite !== undefined) {
    const minutes = Math.ceil(estimateMinutes(suite, steps));
    console.error(
      `${rest.length} of ${loads.length} loads to measure: about ${minutes} minutes with the default sizes`,
    );
    if (!isKept) console.error('an interrupted run begins again, because this is not the build of a commit');
    setTimeout(
      () => {
        console.error(`bench: stopped after ${MAX_SUITE_MINUTES} minutes${isKept ? '; run it again to go on' : ''}`);
        process.exit(1);
      },
      MAX_SUITE_MINUTES * 60_000 - performance.now(),
    ).unref();
  }
  const mayRepeat = options.repeats && suite?.hasNoRepeats !== true;
  const attempts = new Attempts(mayRepeat ? Math.ceil(steps.length / STEPS_PER_REPEAT) : 0);
  const onStep = progressLine(steps.length);
  const all: Compared[] = [];
  for (const load of loads) {
    const how = { contestants, runs, attempts, shape, scratch, onStep };
    const compared =
      finished?.read(load) ?? (await (turns === undefined ? compare(load, how) : compareInTurns(load, turns, how)));
    for (const { message } of compared.failures ?? []) console.error(`${load.name} failed: ${message}`);
    finished?.add(compared);
    all.push(compared);
  }
  return all;
}

function contestantsOf(
  { servers, etcd, baseline, grpcJs, featureGates, nodeVersion = [] }: Arguments,
  kontiki: BenchTarget,
): BenchTarget[] {
  return servers.flatMap((kind): BenchTarget[] => {
    if (kind === 'etcd') return [{ name: kind, kind, ...(etcd === undefined ? {} : { etcd }) }];
    const others = nodeVersion.map(nodeBinary).map(({ path, version }) => ({
      ...kontiki,
      name: `kontiki, Node ${version.slice(1)}`,
      node: path,
    }));
    const targets = [kontiki, ...others].flatMap((target) =>
      baseline === undefined
        ? [target]
        : [target, { ...target, name: baselineOf(target.name), kontiki: resolve(baseline) }],
    );
    if (featureGates !== undefined) targets.push({ ...kontiki, name: 'kontiki, gates', featureGates });
    return grpcJs === true ? [...targets, { ...kontiki, name: 'kontiki, grpc-js', grpcEngine: 'grpc-js' }] : targets;
  });
}

async function measureLimits({ connections, streams, seconds }: LoadSettings, scratch: string): Promise<Limit[]> {
  const briefly = Math.min(seconds, 3);
  return [
    fsyncLimit(briefly),
    await echoLimit(connections, streams, briefly),
    ...(await http2Limits(connections, streams, briefly, scratch)),
  ];
}

function progressLine(all: number): (step: Step, again?: string) => void {
  let at = 0;
  return ({ run, load, contestant }, again) => {
    const count = again === undefined ? `${++at}/${all}` : `${at}/${all} again (${again})`;
    const minutes = (performance.now() / 60_000).toFixed(1);
    process.stderr.write(`${minutes} min, ${count}: run ${run + 1}, ${load.name}, ${contestant.name}\n`);
  };
}
