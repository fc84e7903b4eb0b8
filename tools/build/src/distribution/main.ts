import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { buildExecutables } from '../executable/build-executables.js';
import { LICENSES_FILE } from '../executable/licenses.js';
import { root } from '../workspace.mjs';
import { writeArchive } from './archive.js';
import { writeDebianPackage } from './debian.js';
import { readRelease } from './release.js';
import { checkRequirements, NEEDED_NODE } from './requirements.js';

const command = new Command('release:package')
  .description('Packs the executables as an archive and a Debian package. Needs GNU tar, dpkg-deb and readelf.')
  .option('--build', 'first build the executables; downloads no Node')
  .addOption(
    new Option('--node <path>', 'the Node binary to build them with (default: the running one)').implies({
      build: true,
    }),
  )
  .option('--executables <folder>', 'where the executables are, or are built', 'dist/bin')
  .option('--output <folder>', 'where to write them, with SHA256SUMS', 'dist/release')
  .option('--maintainer <address>', 'of the Debian package', 'Kontiki maintainers <maintainers@kontiki.invalid>')
  .parse();
const { executables, output, maintainer } = command.opts<Record<'executables' | 'output' | 'maintainer', string>>();
const { build, node = process.execPath } = command.opts<{ readonly build?: true; readonly node?: string }>();

try {
  if (build) {
    console.log(NEEDED_NODE);
    checkRequirements(node);
    execFileSync(process.execPath, [join(root, 'tools/setup/setup.mjs'), 'built'], { stdio: 'inherit' });
    await buildExecutables(node, executables);
  }
  if (!existsSync(join(executables, LICENSES_FILE))) {
    throw new Error(`${executables} has no executables: add --build to build them`);
  }
  const release = readRelease(resolve(executables));
  mkdirSync(output, { recursive: true });
  const names = [writeArchive(release, resolve(output)), writeDebianPackage(release, { output, maintainer })];
  writeFileSync(join(output, 'SHA256SUMS'), execFileSync('sha256sum', names, { cwd: output }));
  for (const name of [...names, 'SHA256SUMS']) console.log(join(output, name));
} catch (error) {
  const { code, path, message, syscall } = error as NodeJS.ErrnoException;
  const isMissing = code === 'ENOENT' && syscall?.startsWith('spawn');
  command.error(`error: ${isMissing ? `the program ${path} is missing: install it` : message}`);
}
