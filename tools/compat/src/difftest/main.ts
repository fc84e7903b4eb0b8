import { integerArgument, type ServerKind } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError } from 'commander';
import { type Progress, runDifftest, type Summary } from './difftest.js';
import { knownDifferences } from './known-differences.js';

interface Arguments {
  readonly runs: number;
  readonly seed: number;
  readonly path?: string;
  readonly against: ServerKind;
  readonly auth: boolean;
  readonly etcd?: string;
  readonly length: number;
  readonly time?: number;
  readonly differences: number;
  readonly outcomes: boolean;
}

function kind(text: string): ServerKind {
  if (text !== 'etcd' && text !== 'kontiki') throw new InvalidArgumentError('it must be etcd or kontiki');
  return text;
}

const program = new Command('difftest')
  .description('Runs random histories on a real etcd and on Kontiki and compares all responses.')
  .option('--runs <n>', 'number of histories', integerArgument(0), 1_000)
  .option(
    '--seed <n>',
    'seed of the random histories',
    integerArgument(Number.MIN_SAFE_INTEGER),
    Date.now() % 2_147_483_647,
  )
  .option('--path <path>', 'replay one counterexample, as given in a report')
  .option('--against <server>', 'the server under test: kontiki or etcd', kind, 'kontiki')
  .option('--auth', 'with authentication: users, roles and tokens', false)
  .option('--etcd <path>', 'path of the reference etcd')
  .option('--length <n>', 'maximum number of operations in a history', integerArgument(0), 30)
  .option('--time <seconds>', 'time after which no new history starts', integerArgument(0))
  .option('--differences <n>', 'number of different differences after which to stop', integerArgument(0), 1)
  .option('--outcomes', 'list the results of the operations', false);

process.once('SIGINT', () => process.exit(130));
process.once('SIGTERM', () => process.exit(143));
process.exitCode = await main(program.parse().opts<Arguments>());

async function main(options: Arguments): Promise<number> {
  console.log(`etcd against ${options.against}, seed ${options.seed}`);
  const { time, outcomes: _, ...rest } = options;
  const summary = await runDifftest({
    ...rest,
    ...(time === undefined ? {} : { timeMs: time * 1_000 }),
    onProgress: progressLine(),
    onFound: ({ text }) => console.log(text),
  });
  if (process.stderr.isTTY) process.stderr.write('\n');
  if (options.outcomes)
    for (const [outcome, count] of [...summary.outcomes].sort()) console.log(`${String(count).padStart(7)} ${outcome}`);
  console.log(closing(summary));
  return summary.found.length === 0 ? 0 : 1;
}

/** Rewrites the line on a terminal; otherwise prints one every ten seconds. */
function progressLine(): (progress: Progress) => void {
  let lastAt = performance.now();
  return ({ runs, operations, differences, shrinking }) => {
    const now = performance.now();
    const every = process.stderr.isTTY ? 200 : 10_000;
    if (now - lastAt < every) return;
    lastAt = now;
    const state = shrinking ? ', shrinking' : '';
    const line = `${runs} runs, ${operations} operations, ${differences} differences${state}`;
    process.stderr.write(process.stderr.isTTY ? `\r${line}\x1b[K` : `${line}\n`);
  };
}

function closing(summary: Summary): string {
  const used = [...summary.uses].filter(([, count]) => count > 0);
  const unused = knownDifferences.length - used.length;
  return [
    `${summary.runs} runs, ${summary.operations} operations, ${summary.found.length} differences, ` +
      `${summary.pairs} pairs of servers, ${(summary.elapsedMs / 1_000).toFixed(0)} s`,
    `exceptions used: ${used.map(([name, count]) => `${name} ${count}`).join(', ') || 'none'} (${unused} not needed)`,
  ].join('\n');
}
