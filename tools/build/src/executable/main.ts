import { Command } from 'commander';
import { buildExecutables } from './build-executables.js';

const command = new Command('executable')
  .description('Builds kontikid and kontikictl as executables that contain Node. Downloads nothing.')
  .option('--node <path>', 'the Node binary to include, which must run on this machine', process.execPath)
  .option('--output <folder>', 'where to write them', 'dist/bin')
  .parse();
const options = command.opts<{ readonly node: string; readonly output: string }>();

try {
  if (process.platform !== 'linux') throw new Error('executables are built only on Linux; use npm run pack here');
  await buildExecutables(options.node, options.output);
} catch (error) {
  command.error(`error: ${(error as Error).message}`);
}
