import {
  enterNamespaces,
  integerArgument,
  type ServerKind,
  serverKindArgument,
  Volume,
  type VolumeFileSystem,
} from '@kontiki-tools/harness';
import { Command, Option } from 'commander';
import { saveEvidence } from '../scenario.js';
import { type CrashSummary, crashRun, type Round } from './run.js';

interface Arguments {
  readonly rounds: number;
  readonly seed: number;
  readonly against: ServerKind;
  readonly etcd?: string;
  readonly writers: number;
  readonly compact: boolean;
  readonly powerCuts?: VolumeFileSystem;
  readonly sync: boolean;
}

export const crash: Command = new Command('crash')
  .description('kills one server under load, or cuts its power; no acknowledged data may be lost')
  .option('--rounds <n>', 'number of kills', integerArgument(0), 20)
  .option(
    '--seed <n>',
    'seed of the load; the timing is not repeatable',
    integerArgument(0),
    Date.now() % 2_147_483_647,
  )
  .option('--against <server>', 'kontiki or etcd', serverKindArgument, 'kontiki')
  .option('--etcd <path>', 'the path of etcd')
  .option('--writers <n>', 'number of writing clients', integerArgument(0), 6)
  .option('--no-compact', 'do not compact while writing')
  .addOption(
    new Option('--power-cuts <file-system>', 'also cut the power of its disk; needs root').choices(['ext4', 'xfs']),
  )
  .option('--no-sync', 'start the server with --unsafe-no-fsync, to see power cuts fail')
  .action(run);

async function run(options: Arguments): Promise<void> {
  if (options.powerCuts !== undefined) {
    const lack = Volume.lacks(options.powerCuts);
    if (lack !== undefined) crash.error(`power cuts need ${lack}`, { exitCode: 2 });
    await enterNamespaces();
  }
  console.log(`${options.against}, ${options.rounds} rounds, seed ${options.seed}`);
  const summary = await crashRun({ ...options, onRound: (round) => console.log(roundLine(round)) });
  for (const { rule, text } of summary.violations.slice(0, 20))
    console.log(`VIOLATION (${rule}): ${text.replace(/\.{4,}/g, '...')}`);
  if (summary.evidence !== undefined) console.log(`the evidence is in ${saveEvidence(summary.evidence)}`);
  console.log(closing(summary));
  process.exitCode = summary.violations.length === 0 ? 0 : 1;
}

function roundLine({ number, acked, unknown, revision, events, restartMs, crashes }: Round): string {
  return (
    `round ${number}: ${acked} writes acknowledged, ${unknown} unknown, revision ${revision}, ` +
    `${events} events, ${crashes} crashes, last restart ${restartMs.toFixed(0)} ms`
  );
}

function closing(summary: CrashSummary): string {
  const { acked, unknown, reads, revision, events, leases, compactions, crashes, violations, elapsedMs } = summary;
  return (
    `${crashes} crashes, ${summary.cuts} of them power cuts, ${acked} acknowledged writes, ${unknown} of unknown outcome, ${reads} reads, ${revision} revisions, ` +
    `${events} events, ${leases} leases, ${compactions} compactions: ${violations.length} violations in ` +
    `${(elapsedMs / 1_000).toFixed(0)} s`
  );
}
