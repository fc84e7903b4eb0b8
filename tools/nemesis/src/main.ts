import { Cluster, findEtcdctl, integerArgument, type ServerKind, serverKindArgument } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { runBackups } from './backups/run.js';
import { runClients } from './clients/run.js';
import { runSchedules } from './clients/run-schedules.js';
import { flood } from './connection-flood/command.js';
import { smallContainer } from './container/command.js';
import { copies } from './copies/command.js';
import { crash } from './crash/command.js';
import { NEMESES, runNemesis } from './faults/run.js';
import { runLocks } from './locks/run.js';
import { runRebuilds } from './rebuilds/run.js';
import { type NemesisReport, type RunOptions, saveEvidence } from './scenario.js';
import { addTroubleCommand } from './trouble/command.js';

interface StartArguments {
  readonly size: number;
  readonly dir?: string;
  readonly server: ServerKind;
  readonly etcd?: string;
}

interface NemesisArguments {
  readonly members: number;
  readonly rounds: number;
  readonly minutes: number;
  readonly clients: number;
  readonly seed: number;
  readonly server: ServerKind;
  readonly etcd?: string;
  readonly keep: boolean;
  readonly beside?: string;
  readonly gate?: boolean;
}

/** A scenario that can be run by name. */
interface Scenario {
  readonly name: string;
  readonly description: string;
  run(options: RunOptions): Promise<NemesisReport>;
}

const SCENARIOS: readonly Scenario[] = [
  ...NEMESES.map((one) => ({
    name: one.name,
    description: one.description,
    run: (options: RunOptions) => runNemesis(one, options),
  })),
  {
    name: 'clients',
    description:
      'all faults, with programs that use @kontiki/client, whose guarantees are checked; for --minutes without suspensions',
    run: runClients,
  },
  {
    name: 'locks',
    description: 'faults of leaders on three clusters at a time; no lock may have two holders; --rounds',
    run: runLocks,
  },
  {
    name: 'schedules',
    description: 'five instances with a job each second, through faults; no occurrence may run twice; --minutes',
    run: runSchedules,
  },
  {
    name: 'rebuilds',
    description: 'rebuilds a member, and kills the tool, the leader or the member at each step; --rounds, up to 18',
    run: runRebuilds,
  },
  {
    name: 'backups',
    description:
      'kills the backup tool and members for --minutes, then restores --rounds random revisions and compares them',
    run: runBackups,
  },
];

const program = new Command('cluster').description(
  'Runs clusters of real processes, for experiments and for tests with fault injection.',
);
program
  .command('start')
  .description('start a cluster and keep it until Ctrl-C')
  .option('--size <n>', 'members', integerArgument(1), 3)
  .option('--dir <path>', 'the directory for their data, which is kept; default: a temporary one')
  .option('--server <kind>', 'kontiki or etcd', serverKindArgument, 'kontiki')
  .option('--etcd <path>', 'the path of etcd')
  .action(start);
const nemesis = program
  .command('nemesis')
  .description('run a scenario with fault injection under load, and check all responses');
for (const one of SCENARIOS) {
  const command = nemesis
    .command(one.name)
    .description(one.description)
    .option(
      '--members <n>',
      'number of members',
      integerArgument(1),
      one.name === 'chaos' || one.name === 'resize' ? 5 : 3,
    )
    .option(
      '--rounds <n>',
      'number of rounds',
      integerArgument(1),
      ['leader-kills', 'locks', 'backups', 'rebuilds'].includes(one.name) ? 100 : 3,
    )
    .option('--minutes <n>', 'duration', Number, 5)
    .option(
      '--clients <n>',
      'clients of the load',
      integerArgument(1),
      one.name === 'clients' || one.name === 'locks' ? 4 : 8,
    )
    .option('--seed <n>', 'seed of load and faults; the timing is not repeatable', Number, Date.now() % 2_147_483_647)
    .option('--server <kind>', 'kontiki or etcd', serverKindArgument, 'kontiki')
    .option('--etcd <path>', 'the path of etcd')
    .option('--keep', 'keep the data directories after a violation', false)
    .action((options: NemesisArguments) => runScenario(one, options));
  if (one.name !== 'zones') continue;
  command.option('--beside <server>', 'what the first member runs: etcd, or the main.js of another build');
  command.option('--no-gate', 'without FollowerCommit');
}
addTroubleCommand(nemesis);
for (const command of [crash, copies, flood, smallContainer]) nemesis.addCommand(command);
// Exiting in this way also stops the members.
process.once('SIGTERM', () => process.exit(143));
const interrupted = (): never => process.exit(130);
process.once('SIGINT', interrupted);
await program.parseAsync();

async function start({ size, dir, server, etcd }: StartArguments): Promise<void> {
  const cluster = await Cluster.start({
    size,
    kind: server,
    etcd,
    ...(dir === undefined ? {} : { directory: dir }),
  });
  const endpoints = cluster.members.map(({ endpoint }) => `http://${endpoint}`);
  for (const { name, endpoint, process } of cluster.members) {
    console.log(`${name}: http://${endpoint}  pid ${process.pid}  data ${process.dataDirectory}`);
  }
  console.log(`\n${findEtcdctl(etcd) ?? 'etcdctl'} --endpoints=${endpoints.join(',')} endpoint status -w table\n`);
  console.log('Ctrl-C stops it.');
  process.off('SIGINT', interrupted);
  await new Promise<void>((resolve) => process.once('SIGINT', () => resolve()));
  await Promise.all(cluster.members.map((member) => member.stop()));
  await cluster.dispose();
}

async function runScenario(one: Scenario, options: NemesisArguments): Promise<void> {
  const { server, seed, members, rounds, minutes, clients, keep, etcd, beside, gate } = options;
  const ofZones = `${beside === undefined ? '' : ` --beside ${beside}`}${gate === false ? ' --no-gate' : ''}`;
  const line = `npm run tool -- nemesis ${one.name} --server ${server} --members ${members} --rounds ${rounds} --minutes ${minutes} --clients ${clients} --seed ${seed}${ofZones}`;
  console.log(line);
  const startedAt = performance.now();
  const report = await one.run({
    kind: server,
    etcd,
    seed,
    members,
    rounds,
    minutes,
    keep,
    beside,
    gate,
    load: { clients },
    say: (text) => console.log(`${((performance.now() - startedAt) / 1_000).toFixed(1)} s  ${text}`),
  });
  for (const text of report.lines) console.log(text);
  for (const { rule, text } of report.violations.slice(0, 20)) console.log(`VIOLATION (${rule}): ${text}`);
  const elapsed = ((performance.now() - startedAt) / 1_000).toFixed(0);
  console.log(`${one.name} against ${server}: ${report.violations.length} violations in ${elapsed} s`);
  if (report.violations.length === 0) return;
  if (report.evidence !== undefined) console.log(`everything that was seen is in ${saveEvidence(report.evidence)}`);
  if (report.directory !== undefined) console.log(`the members' directories and logs are in ${report.directory}`);
  console.log(`again: ${line}`);
  process.exitCode = 1;
}
