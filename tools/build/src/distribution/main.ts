import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { LICENSES_FILE } from '../executable/licenses.js';
import { writeArchive } from './archive.js';
import { writeDebianPackage } from './debian.js';
import { readRelease } from './release.js';

const command = new Command('release:package')
  .description('Packs the executables as an archive and a Debian package. Needs GNU tar, dpkg-deb and readelf.')
  .option('--executables <folder>', 'the result of the tool "executable"', 'dist/bin')
  .option('--output <folder>', 'where to write them, with SHA256SUMS', 'dist/release')
  .option('--maintainer <address>', 'of the Debian package', 'Kontiki maintainers <maintainers@kontiki.invalid>')
  .parse();
const { executables, output, maintainer } = command.opts<Record<'executables' | 'output' | 'maintainer', string>>();

try {
  if (!existsSync(join(executables, LICENSES_FILE))) {
    throw new Error(`${executables} has no executables: run npm run tool -- executable`);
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
