import { integerArgument } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { type Outcome, type Plan, runRound, TOOLS } from './round.js';

const WITH_KONTIKI: readonly Plan['route'][] = [
  ['kontiki', 'kontiki', 'kontiki'],
  ['etcd', 'kontiki', 'etcd'],
  ['kontiki', 'etcd', 'kontiki'],
  ['kontiki', 'kontiki', 'kontiki'],
  ['etcd', 'kontiki', 'kontiki'],
];
const ETCD_ALONE: Plan['route'] = ['etcd', 'etcd', 'etcd'];

type Arguments = Readonly<Record<'rounds' | 'etcdRounds' | 'writes' | 'parallel', number>>;

export const copies: Command = new Command('copies')
  .description('copies a member under load, puts the copy back, and checks that it starts with a state that it had')
  .option('--rounds <n>', 'number of copies', integerArgument(0), 30)
  .option('--etcd-rounds <n>', 'number of copies with etcd alone, for comparison', integerArgument(0), 12)
  .option('--writes <n>', 'least number of writes of 2 kB before a copy', integerArgument(0), 100)
  .option('--parallel <n>', 'number of rounds at a time', integerArgument(1), 1)
  .action(run);

const tools = Object.keys(TOOLS) as Plan['tool'][];

async function play(round: number, options: Arguments, outcomes: Map<string, Outcome[]>): Promise<void> {
  const plan: Plan = {
    route: round < options.rounds ? WITH_KONTIKI[round % WITH_KONTIKI.length]! : ETCD_ALONE,
    tool: tools[round % tools.length]!,
    placement: round % 2 === 0 ? 'over' : 'in place',
    end: round % 7 < 3 ? 'kill' : 'stop',
    // Copies begin at any distance from a compaction and a defragmentation.
    writes: options.writes + ((round * 233) % 200),
  };
  const outcome = await runRound(plan);
  const route = plan.route.join(' > ');
  outcomes.set(route, [...(outcomes.get(route) ?? []), outcome]);
  const copyError = outcome.copyError === undefined ? '' : ` [${outcome.copyError}]`;
  console.log(
    `${round + 1}: ${route}, ${plan.tool}, ${plan.placement}: ${outcome.kind}${copyError} ${outcome.detail.slice(0, 600)}`,
  );
  if (outcome.kind === 'wrong' && !outcome.detail.startsWith('etcd')) process.exitCode = 1;
}

async function run(options: Arguments): Promise<void> {
  const outcomes = new Map<string, Outcome[]>();
  let next = 0;
  await Promise.all(
    Array.from({ length: options.parallel }, async () => {
      while (next < options.rounds + options.etcdRounds) await play(next++, options, outcomes);
    }),
  );
  for (const [route, all] of outcomes) {
    const counts = ['started', 'refused', 'wrong'].map(
      (one) => `${all.filter(({ kind }) => kind === one).length} ${one}`,
    );
    console.log(
      `${route}: ${counts.join(', ')}; the tool complained ${all.filter((one) => one.copyError).length} times`,
    );
  }
}
