import { join } from 'node:path';
import { runGuide } from '@kontiki-tools/acceptance/guides';
import {
  Container,
  type EtcdRelease,
  findEtcdOf,
  findKubernetes,
  integerArgument,
  nodeBinary,
  programOf,
  repositoryRoot,
  type ServerKind,
} from '@kontiki-tools/harness';
import { Argument, Command, Option } from 'commander';
import { CHART_SCENARIOS, type ChartScenario, runChart, whyChartCannotRun } from './chart/run.js';
import { BACKUP_PATIENCE, backUpAndRestore } from './control-plane/backup.js';
import { replaceCertificates } from './control-plane/certificates.js';
import { exchangeMembers } from './control-plane/exchange.js';
import { crashLeaders } from './control-plane/leader-crash.js';
import { runControlPlane } from './control-plane/run.js';
import { joinSlowly, SLOW_JOIN } from './control-plane/slow-join.js';
import { outgrowMemory, SMALL_CONTAINERS } from './control-plane/small-containers.js';
import { missingGo, runGoTests } from './go-test.js';
import { PACKAGE_NAMES, type PackageName } from './packages.js';

/** The etcd that a part begins with. */
const OLD_RELEASES: Partial<Record<Scenario, EtcdRelease>> = {
  'from-3.5': '3.5',
  'from-3.6': '3.6',
  'from-3.7': '3.7',
};

/** The parts that need Kubernetes' programs. */
const SCENARIOS = [
  'control-plane',
  'proxy',
  'guide',
  'backup',
  'small-containers',
  'slow-join',
  'leader-crash',
  'certificates',
  'from-3.5',
  'from-3.6',
  'from-3.7',
  ...CHART_SCENARIOS,
] as const;
type Scenario = (typeof SCENARIOS)[number];

const DEFAULT_KILLS = 5;
const OBJECTS = 300;
const GUIDE_MS = 300_000;

interface Arguments {
  readonly against: ServerKind;
  readonly etcd?: string;
  readonly node?: string;
  readonly run?: string;
  readonly minutes: number;
  readonly kills?: number;
  readonly restores?: number;
}

const program = new Command('kubernetes')
  .description("Runs a real control plane, and the tests of Kubernetes' storage layer, against the built server.")
  .addArgument(new Argument('[parts...]', 'default: all').choices([...SCENARIOS, ...PACKAGE_NAMES]))
  .addOption(
    new Option('--against <server>', 'what stores the objects').choices(['kontiki', 'etcd']).default('kontiki'),
  )
  .option('--etcd <path>', 'the path of etcd')
  .option('--node <version>', 'the version or path of the Node that runs the members')
  .option('--run <pattern>', 'only tests whose name matches, as in `go test -run`')
  .option('--minutes <n>', 'time limit for each package', integerArgument(1), 60)
  .option(
    '--kills <n>',
    `kills of the leader (default: ${DEFAULT_KILLS}); without parts, only control-plane runs`,
    integerArgument(1),
  )
  .option('--restores <n>', 'seconds that chart-backup restores (default: all)', integerArgument(1))
  .parse();

process.once('SIGINT', () => process.exit(130));
process.once('SIGTERM', () => process.exit(143));

const { against, etcd, node, run, minutes, kills, restores } = program.opts<Arguments>();
const server = { etcd, ...(node !== undefined && { node: nodeBinary(node).path }) };
const selected = program.processedArgs[0] as readonly (Scenario | PackageName)[];

/** Options that belong to some parts select them. The guide and the chart are about Kontiki only. */
function defaultParts(): readonly (Scenario | PackageName)[] {
  const selected = [
    ...(kills === undefined ? [] : (['control-plane'] as const)),
    ...(run === undefined ? [] : PACKAGE_NAMES),
  ];
  if (selected.length > 0) return selected;
  return [...(against === 'kontiki' ? SCENARIOS : (['control-plane'] as const)), ...PACKAGE_NAMES];
}

/** @returns whether it has passed, or was skipped without having been selected */
async function runScenario(name: Scenario): Promise<boolean> {
  const report = (line: string): void => console.log(`${name}: ${line}`);
  const programs = findKubernetes();
  const isChart = name.startsWith('chart-');
  const release = OLD_RELEASES[name];
  const oldEtcd = release && findEtcdOf(release);
  const missingEtcd =
    release && !oldEtcd ? `there is no etcd ${release} here: run tools/setup/install-etcd.sh` : undefined;
  const missingContainer =
    name === 'small-containers' && !Container.isPossible() ? '`unshare` cannot create namespaces here' : undefined;
  const obstacle = isChart ? whyChartCannotRun() : (missingEtcd ?? missingContainer);
  if (programs === undefined || obstacle !== undefined) {
    report(`skipped, because ${obstacle ?? 'there is no Kubernetes here: run tools/setup/install-kubernetes.sh'}`);
    return selected.length === 0 && kills === undefined;
  }
  try {
    if (name === 'guide') {
      if (against !== 'kontiki') throw new Error('the guide starts Kontiki: leave out --against');
      await runGuide(join(repositoryRoot, 'docs', 'guides', 'kubernetes.md'), { timeoutMs: GUIDE_MS });
    } else if (isChart) {
      if (against !== 'kontiki') throw new Error('the chart starts Kontiki: leave out --against');
      await runChart(name as ChartScenario, { report, restores });
    } else {
      const size = { objects: OBJECTS, kills: kills ?? DEFAULT_KILLS };
      const options = { ...server, ...size, kind: against, hasProxy: name === 'proxy', programs, report };
      if (name === 'certificates') await replaceCertificates(options);
      else if (name === 'backup') await runControlPlane({ ...options, ...BACKUP_PATIENCE }, backUpAndRestore);
      else if (name === 'small-containers') await runControlPlane({ ...options, ...SMALL_CONTAINERS }, outgrowMemory);
      else if (name === 'slow-join') await runControlPlane({ ...options, ...SLOW_JOIN }, joinSlowly);
      else if (name === 'leader-crash') await runControlPlane({ ...options, avoidsFirstMember: true }, crashLeaders);
      else if (oldEtcd !== undefined) await runControlPlane({ ...options, oldEtcd }, exchangeMembers);
      else await runControlPlane(options);
    }
    report('passed');
    return true;
  } catch (error) {
    console.log(`FAILED ${name}: ${(error as Error).message}`);
    return false;
  }
}

/** @returns whether all its tests have passed */
async function runPackage(name: PackageName): Promise<boolean> {
  const missing = missingGo();
  if (missing !== undefined) {
    console.error(`kubernetes: ${missing}; its modules need Go 1.27`);
    process.exit(1);
  }
  const tally = await runGoTests({
    packages: [name],
    server: programOf(against, server),
    ...(run !== undefined && { run }),
    timeoutMinutes: minutes,
    onFailure: (test, output) => console.log(`FAILED ${test}\n${output}`),
  });
  console.log(`${name}: ${tally.passed} passed, ${tally.failed.length} failed, ${tally.skipped} skipped`);
  return tally.failed.length === 0;
}

const isScenario = (name: string): name is Scenario => (SCENARIOS as readonly string[]).includes(name);

let hasFailed = false;
for (const name of selected.length > 0 ? selected : defaultParts()) {
  if (!(await (isScenario(name) ? runScenario(name) : runPackage(name)))) hasFailed = true;
}
process.exit(hasFailed ? 1 : 0);
