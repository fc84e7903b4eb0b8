#!/usr/bin/env node
// Packs the last commit in a new clone and compares the tarballs with those of this checkout, or of a folder: anyone can rebuild a release.
//
//   npm run tool -- release:reproduce [FOLDER]
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { differentFiles } from './tarball-files.mjs';

const repository = fileURLToPath(new URL('../../../..', import.meta.url));
const packed = (checkout) => join(checkout, 'dist', 'packages');
const [given] = process.argv.slice(2);
if (given === undefined) {
  if (output('git', 'status', '--porcelain') !== '') throw new Error('commit your changes: a clone does not have them');
  run(repository, 'npm', 'run', 'pack', '--', '--for-registry');
}

const folder = mkdtempSync(join(tmpdir(), 'kontiki-reproduce-'));
try {
  const clone = join(folder, 'checkout');
  run(folder, 'git', 'clone', '--quiet', repository, clone);
  // Packed manifests have the address of the repository.
  const origin = output('git', 'remote', 'get-url', 'origin');
  if (origin !== '') run(clone, 'git', 'remote', 'set-url', 'origin', origin);
  // Not from a cache that both share.
  process.env.TURBO_FORCE = 'true';
  run(clone, 'npm', 'run', 'pack', '--', '--for-registry');
  const different = compare(given === undefined ? packed(repository) : resolve(given), packed(clone));
  if (different.length > 0) throw new Error(`the clone has other files:\n${different.join('\n')}`);
  console.log('all tarballs are equal');
} finally {
  rmSync(folder, { recursive: true, force: true });
}

/** @returns a line for each file that differs */
function compare(expected, actual) {
  const names = [expected, actual].flatMap((each) => readdirSync(each)).filter((name) => name.endsWith('.tgz'));
  return [...new Set(names)].flatMap((name) => {
    const [before, after] = [expected, actual].map((each) => join(each, name));
    if (!existsSync(before)) return given === undefined ? [`${name} is new`] : [];
    if (!existsSync(after)) return [`${name} is missing`];
    const [one, other] = [readFileSync(before), readFileSync(after)];
    if (one.equals(other)) return [];
    const files = differentFiles(one, other);
    return files.length > 0 ? files.map((path) => `${name}: ${path}`) : [`${name}: only its compression`];
  });
}

function output(program, ...args) {
  return (spawnSync(program, args, { cwd: repository, encoding: 'utf8' }).stdout ?? '').trim();
}

function run(cwd, program, ...args) {
  const { status } = spawnSync(program, args, { cwd, stdio: 'inherit', shell: process.platform === 'win32' });
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} failed`);
}
