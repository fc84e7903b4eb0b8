import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nodeBinary, repositoryRoot } from '@kontiki-tools/harness';
import type { BenchTarget } from './bench-target.js';
import { compareClients } from './clients/clients.js';
import { type Arguments, parseArguments } from './command-line.js';
import { compare, type Step, stepsOf } from './compare.js';
import { imageNodeVersion } from './image-node.js';
import { kineVersion } from './kine/find-kine.js';
import { echoLimit } from './limits/echo.js';
import { fsyncLimit } from './limits/fsync.js';
import { http2Limits } from './limits/http2.js';
import type { Limit } from './limits/limit.js';
import type { LoadSettings } from './load.js';
import { loads } from './loads.js';
import { describeMachine, missing, openScratch } from './machine.js';
import { profileLoad } from './profile/profile-load.js';
import { profileText } from './profile/text.js';
import { headline, saveHeadline } from './report/headline.js';
import { measurementOf, type Report, reportText, saveReport } from './report/report.js';
import { plain } from './report/table.js';
import { stepsPicture } from './steps/picture.js';
import { stepsText } from './steps/text.js';
import { tracePuts } from './steps/trace-puts.js';

/** The exit code if something is not installed or not built. */
const EXIT_MISSING = 2;
const FUNCTIONS_SHOWN = 40;
const BENCHMARKS = join(repositoryRoot, 'docs', 'benchmarks');

process.once('SIGINT', () => process.exit(130));
process.once('SIGTERM', () => process.exit(143));
try {
  process.exitCode = await main(parseArguments(process.argv));
} catch (error) {
  console.error(`bench: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}

async function main(options: Arguments): Promise<number> {
  const lacks = missing(
    options.profile === undefined && !options.clients && !options.steps ? options.servers : ['kontiki'],
    options.etcd,
  );
  if (lacks.length > 0) {
    for (const lack of lacks) console.error(`bench needs ${lack}`);
    return EXIT_MISSING;
  }
  const { connections, streams, seconds, steadySeconds, warmUp, keys, kills, gigabytes, runs, etcd, node, profile } =
    options;
  const shape: LoadSettings = {
    connections,
    streams,
    seconds,
    steadySeconds,
    warmUpSeconds: warmUp,
    keys,
    kills,
    gigabytes,
  };
  const only = (profile === undefined ? options.only : [profile]).filter((load) => {
    const lack = load.lacks?.(shape);
    if (lack !== undefined) console.error(`bench skips ${load.name}, which needs ${lack}`);
    return lack === undefined;
  });
  if (only.length === 0) return EXIT_MISSING;
  const nodeOptions = node === undefined ? {} : { nodeOptions: node };
  const { path, version } = nodeBinary(imageNodeVersion());
  const kontiki: BenchTarget = { name: 'kontiki', kind: 'kontiki', node: path, ...nodeOptions };
  console.error(`Kontiki runs on Node ${version}`);
  const scratch = openScratch();
  if (profile !== undefined) {
    const profiled = await profileLoad(profile, kontiki, shape, scratch, options.profileFollower);
    console.log(profileText(profiled, profile.title, FUNCTIONS_SHOWN));
    if (options.profileFile !== undefined) writeFileSync(options.profileFile, profiled.profile);
    return 0;
  }
  if (options.clients) {
    console.log(plain(await compareClients({ runs, seconds, warmUpSeconds: warmUp }, path)));
    return 0;
  }
  if (options.steps) {
    const timelines = await tracePuts(kontiki, shape, scratch);
    console.log(stepsText(timelines));
    if (options.save) writeFileSync(join(repositoryRoot, 'docs', 'pictures', 'one-put.svg'), stepsPicture(timelines));
    return 0;
  }
  const contestants = contestantsOf(options, kontiki);
  const startedAt = new Date().toISOString();
  const machine = describeMachine(version, etcd);
  const limits = options.limits ? await measureLimits(shape, scratch) : [];
  const onStep = progressLine(stepsOf(only, contestants, runs).length);
  const { repeats } = options;
  const { compared, failures } = await compare({ loads: only, contestants, runs, repeats, shape, scratch, onStep });
  const report: Report = { startedAt, machine, shape, ...nodeOptions, limits, compared, failures };
  console.log(reportText(report));
  if (options.save) {
    const names = loads.map(({ name }) => name);
    const { files, measurements } = saveReport(measurementOf(report), BENCHMARKS, names);
    for (const file of files) console.log(`wrote ${file}`);
    saveHeadline(headline(measurements), join(repositoryRoot, 'README.md'));
  }
  return failures.length === 0 ? 0 : 1;
}

function contestantsOf({ servers, etcd, baseline, nodeVersion = [] }: Arguments, kontiki: BenchTarget): BenchTarget[] {
  return servers.flatMap((kind): BenchTarget[] => {
    if (kind === 'etcd') return [{ name: kind, kind, ...(etcd === undefined ? {} : { etcd }) }];
    if (kind === 'kine') return [{ name: `Kine ${kineVersion()}`, kind }];
    const others = nodeVersion.map(nodeBinary).map(({ path, version }) => ({
      ...kontiki,
      name: `kontiki, Node ${version.slice(1)}`,
      node: path,
    }));
    return [kontiki, ...others].flatMap((target) =>
      baseline === undefined
        ? [target]
        : [target, { ...target, name: `${target.name}, baseline`, kontiki: resolve(baseline) }],
    );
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
    process.stderr.write(`${count}: run ${run + 1}, ${load.name}, ${contestant.name}\n`);
  };
}
