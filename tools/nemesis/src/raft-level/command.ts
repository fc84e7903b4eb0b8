import { integerArgument } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { prepareLevelRun } from '../level-run.js';
import { RaftLevelRun } from './run.js';

type Arguments = Readonly<{ megabytes: number; kills: number; seed: number }>;

export const raftLevel: Command = new Command('raft-level')
  .description('takes three members of @kontiki/raft/level under load through kills, a new member and a lost quorum')
  .option('--megabytes <n>', 'size of the database; the disk needs six times as much', integerArgument(1), 2000)
  .option('--kills <n>', 'number of kills', integerArgument(0), 30)
  .option('--seed <n>', 'seed of load and kills; the timing is not repeatable', integerArgument(0), 1)
  .action(async (options: Arguments) => {
    const run = new RaftLevelRun({ ...options, ...prepareLevelRun('raft-level') });
    await run.run();
    for (const violation of run.violations) console.log(`VIOLATION: ${violation}`);
    console.log(`${run.violations.length} violations`);
    process.exitCode = run.violations.length === 0 ? 0 : 1;
  });
