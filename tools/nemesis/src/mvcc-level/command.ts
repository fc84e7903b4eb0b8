import { integerArgument } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { prepareLevelRun } from '../level-run.js';
import { MvccLevelRun } from './run.js';

type Arguments = Readonly<
  Record<'megabytes' | 'valueBytes' | 'kills' | 'maxOpenFiles' | 'maxMegabytes' | 'seed', number>
>;

export const mvccLevel: Command = new Command('mvcc-level')
  .description(
    'takes a store of @kontiki/mvcc/level on LevelDB through kills, reads every value, and measures its memory',
  )
  .option('--megabytes <n>', 'size of the values; the disk needs twice as much', integerArgument(1), 2050)
  .option('--value-bytes <n>', 'size of one value; each key takes memory', integerArgument(4), 16_384)
  .option('--kills <n>', 'number of kills', integerArgument(1), 10)
  .option('--max-open-files <n>', 'option of LevelDB, which maps these files into the memory', integerArgument(74), 74)
  .option('--max-megabytes <n>', 'the run fails with more resident memory', integerArgument(1), 400)
  .option('--seed <n>', 'seed of the kills; the timing is not repeatable', integerArgument(0), 1)
  .action(async ({ megabytes, maxMegabytes, ...options }: Arguments) => {
    const run = new MvccLevelRun({
      ...options,
      keys: Math.ceil((megabytes * 1e6) / options.valueBytes),
      ...prepareLevelRun('mvcc-level'),
    });
    await run.run();
    const peakMegabytes = Math.ceil(run.peak.resident / 1e6);
    console.log(`nothing is lost; peak resident memory ${peakMegabytes} MB, allowed ${maxMegabytes} MB`);
    process.exitCode = peakMegabytes <= maxMegabytes ? 0 : 1;
  });
