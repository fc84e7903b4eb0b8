import { type ServerKind, serverKindArgument } from '@kontiki-tools/harness';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { Load } from './load.js';
import { loads } from './loads.js';
import { loadsOf, SUITES, type Suite } from './suites.js';

/** The parsed options. */
export interface Arguments {
  readonly runs: number;
  readonly seconds: number;
  readonly steadySeconds: number;
  readonly warmUp: number;
  readonly warmUpWrites: number;
  readonly connections: number;
  readonly streams: number;
  readonly only: readonly Load[];
  /** Absent if `--only` names the loads. */
  readonly suite?: Suite;
  readonly fresh: boolean;
  readonly servers: readonly ServerKind[];
  readonly limits: boolean;
  readonly repeats: boolean;
  readonly keys: number;
  readonly kills: number;
  readonly gigabytes?: number;
  /** Whether to replace the published figures of the suite. */
  readonly save: boolean;
  readonly etcd?: string;
  /** The `main.js` of another build of Kontiki. */
  readonly baseline?: string;
  /** The number of turns in a run, during which all servers are up. */
  readonly turns?: number;
  /** Whether Kontiki also runs on grpc-js. */
  readonly grpcJs?: boolean;
  /** Gates with which Kontiki also runs. */
  readonly featureGates?: string;
  /** The NODE_OPTIONS of Kontiki. */
  readonly node?: string;
  /** Versions or paths, beside the Node of the image. */
  readonly nodeVersion?: readonly string[];
  readonly clients: boolean;
}

/** The options from commander, before the defaults that depend on `--quick`. */
interface Given
  extends Omit<
    Arguments,
    'runs' | 'seconds' | 'steadySeconds' | 'warmUp' | 'warmUpWrites' | 'keys' | 'kills' | 'only' | 'servers' | 'suite'
  > {
  readonly suite: keyof typeof SUITES;
  readonly runs?: number;
  readonly seconds?: number;
  readonly steadySeconds?: number;
  readonly warmUp?: number;
  readonly warmUpWrites?: number;
  readonly keys?: number;
  readonly kills?: number;
  readonly only?: readonly Load[];
  readonly servers?: readonly ServerKind[];
  readonly quick: boolean;
}

/** @param argv as `process.argv`. Exits with a message if it is invalid or asks for help */
export function parseArguments(argv: readonly string[]): Arguments {
  const program = command().parse(argv);
  const { quick, suite, ...given } = program.opts<Given>();
  if (given.turns !== undefined && given.only?.every(({ canTakeTurns }) => canTakeTurns) !== true) {
    const able = loads.filter(({ canTakeTurns }) => canTakeTurns).map(({ name }) => name);
    program.error(`error: option '--turns <n>' needs option '--only' with some of ${able.join(',')}`);
  }
  const defaults = quick
    ? { runs: 1, seconds: 1, steadySeconds: 2, warmUp: 1, warmUpWrites: 200, keys: 20_000, kills: 3, gigabytes: 0.02 }
    : { runs: 3, seconds: 3, steadySeconds: 25, warmUp: 2, warmUpWrites: 20_000, keys: 1_000_000, kills: 20 };
  return {
    only: loadsOf(SUITES[suite]),
    ...(given.only === undefined && { suite: SUITES[suite] }),
    servers: ['kontiki', 'etcd'],
    ...defaults,
    ...given,
  };
}

function command(): Command {
  return new Command('bench')
    .description('Sends the same requests to Kontiki and etcd alternately, and compares the results.')
    .addHelpText('after', "\nFor everyday workloads through etcd's Go client, see: bench sweep --help")
    .addHelpText('after', 'For commands, libraries, proxies and the console, see: bench --suite interfaces --help')
    .addHelpText('after', 'To compare the CPU time of two builds, see: bench paired --help')
    .addOption(
      new Option('--suite <name>', 'the loads of a published page')
        .choices(Object.keys(SUITES))
        .default('main')
        .conflicts('only'),
    )
    .option('--only <loads>', `instead of a suite: of ${loads.map(({ name }) => name).join(',')}`, listOf(loadNamed))
    .option('--fresh', 'also measure the loads of the suite that this commit has finished on this machine', false)
    .option('--servers <kinds>', 'of kontiki,etcd (default: both)', listOf(serverKindArgument))
    .option('--runs <n>', 'runs of each load on each server (default: 3, quick 1)', count)
    .option('--seconds <n>', 'approximate duration of each run (default: 3, quick 1)', positive)
    .option(
      '--steady-seconds <n>',
      "duration of each run of Kubernetes' traffic, and of an idle member (default: 25, quick 2)",
      positive,
    )
    .option(
      '--warm-up <n>',
      'seconds of load before a run, repeated until the rate is steady (default: 2, quick 1)',
      positive,
    )
    .option('--warm-up-writes <n>', "writes before Kubernetes' traffic and `stm` (default: 20,000, quick 200)", count)
    .option('--connections <n>', 'connections', count, 100)
    .option('--streams <n>', 'requests in flight on each connection; lists always have one', count, 10)
    .option('--quick', 'few short runs, to check that everything works; the figures are meaningless', false)
    .option('--no-limits', 'do not measure the limits of disk, sockets and HTTP/2 on this machine')
    .option('--no-repeats', 'only report runs that other processes disturbed, and do not repeat them')
    .option('--keys <n>', 'keys of the large store (default: 1,000,000, quick 20,000)', count)
    .option('--kills <n>', 'kills of the leader in fail-over (default: 20, quick 3)', count)
    .option(
      '--gigabytes <n>',
      'values of replace-member and snapshots (default: 1), and the scale of everyday and size-*; quick 0.02',
      positive,
    )
    .addOption(
      new Option('--save', 'replace all published figures of the suite')
        .default(false)
        .conflicts(['only', 'servers', 'quick', 'node', 'nodeVersion', 'gigabytes', 'connections', 'streams']),
    )
    .option('--etcd <path>', 'the path of etcd')
    .addOption(
      new Option(
        '--baseline <path>',
        'the main.js of another build of Kontiki, which runs alternately with this one',
      ).conflicts(['save', 'clients']),
    )
    .addOption(
      new Option('--turns <n>', 'keep all servers of a run up, and split its --seconds into so many turns for each')
        .argParser(count)
        .conflicts(['clients']),
    )
    .addOption(new Option('--grpc-js', 'run Kontiki with --grpc-engine=grpc-js as well').conflicts(['save', 'clients']))
    .addOption(
      new Option('--feature-gates <gates>', 'run Kontiki with these as well, such as FollowerCommit=true').conflicts([
        'save',
        'clients',
      ]),
    )
    .option('--node <options>', "NODE_OPTIONS for Kontiki, as '--max-semi-space-size=64'")
    .option(
      '--node-version <versions>',
      "run Kontiki on these as well as on the image's Node: versions from npm, such as 20,26, or paths",
      listOf(String),
    )
    .addOption(
      new Option('--clients', "instead: our client beside etcd3's, on one server")
        .default(false)
        .conflicts(['only', 'servers', 'save', 'etcd', 'nodeVersion']),
    );
}

export function positive(text: string): number {
  const number = Number(text);
  if (!(number > 0)) throw new InvalidArgumentError('it must be a number above 0');
  return number;
}

function count(text: string): number {
  const number = positive(text);
  if (!Number.isInteger(number)) throw new InvalidArgumentError('it must be an integer');
  return number;
}

function loadNamed(name: string): Load {
  const load = loads.find((candidate) => candidate.name === name);
  if (load === undefined)
    throw new InvalidArgumentError(`it must be one of ${loads.map((each) => each.name).join(', ')}`);
  return load;
}

function listOf<T>(read: (name: string) => T): (text: string) => T[] {
  return (text) => text.split(',').map(read);
}
