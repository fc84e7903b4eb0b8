import { integerArgument } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError, Option } from 'commander';
import { positive } from '../command-line.js';
import { imageNodeVersion } from '../image-node.js';
import type { Load } from '../load.js';
import { loads } from '../loads.js';
import { builtServer } from '../sweep/command-line.js';

export interface PairedArguments {
  readonly only: readonly Load[];
  /** The `main.js` of another build. Absent: this build, which shows the noise. */
  readonly baseline?: string;
  readonly runs: number;
  readonly seconds: number;
  /** Whether this build, and not the baseline, has quotas. */
  readonly quotas?: boolean;
  /** Of this build, and not of the baseline. */
  readonly featureGates?: string;
  readonly nodeVersion: string;
}

/** @param args those after `paired`. Exits with a message if they are invalid or ask for help */
export function parsePairedArguments(args: readonly string[]): PairedArguments {
  const only = new Option('--only <loads>', 'the loads to compare').argParser(loadsNamed);
  return new Command('bench paired')
    .description('Runs two builds at the same time on one core, and compares their CPU time for each operation.')
    .option('--baseline <path>', 'another built checkout, or its main.js (default: this build)', builtServer)
    .addOption(only.default(loadsNamed('cluster-put'), 'cluster-put'))
    .option('--runs <n>', 'runs of each load, each with new servers', integerArgument(1), 4)
    .option('--seconds <n>', 'duration of each run', positive, 15)
    .option('--quotas', 'give this build 1,000 quotas that cover the keys, to show their cost')
    .option('--feature-gates <gates>', 'give this build these gates, to show their cost')
    .option('--node-version <version>', 'a version from npm, or a path', imageNodeVersion())
    .parse(args, { from: 'user' })
    .opts<PairedArguments>();
}

function loadsNamed(names: string): Load[] {
  const repeatable = loads.filter(({ canTakeTurns }) => canTakeTurns);
  return names.split(',').map((name) => {
    const load = repeatable.find((each) => each.name === name);
    if (load === undefined) throw new InvalidArgumentError(`choose from ${repeatable.map((each) => each.name).join()}`);
    return load;
  });
}
