import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { bundle } from './bundle.js';
import { LICENSES_FILE, thirdPartyLicenses } from './licenses.js';
import { PROGRAMS } from './programs.js';
import { writeExecutable } from './write-executable.js';

const command = new Command('executable')
  .description('Builds kontikid and kontikictl as executables that contain Node. Downloads nothing.')
  .option('--node <path>', 'the Node binary to include, which must run on this machine', process.execPath)
  .option('--output <folder>', 'where to write them', 'dist/bin')
  .parse();
const options = command.opts<{ readonly node: string; readonly output: string }>();

try {
  if (process.platform !== 'linux') throw new Error('executables are built only on Linux; use npm run pack here');
  const node = realpathSync(options.node);
  const bundles = await Promise.all(PROGRAMS.map(bundle));
  const licenses = thirdPartyLicenses(node, bundles);
  mkdirSync(options.output, { recursive: true });
  for (const [i, { name }] of PROGRAMS.entries()) {
    writeExecutable(bundles[i]!, { node, output: resolve(options.output, name) });
    console.log(join(options.output, name));
  }
  writeFileSync(join(options.output, LICENSES_FILE), licenses);
} catch (error) {
  command.error(`error: ${(error as Error).message}`);
}
