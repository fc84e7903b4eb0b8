import { repositoryRoot } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { record } from './release.js';

const program = new Command('releases')
  .description('Records the data of a release, which tests of later ones open.')
  .argument('<release>', 'its name, as 0.1.0')
  .option('--checkout <folder>', 'the built checkout of that release', repositoryRoot)
  .parse();

await record(program.processedArgs[0] as string, program.opts<{ readonly checkout: string }>().checkout);
