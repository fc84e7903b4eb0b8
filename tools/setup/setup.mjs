#!/usr/bin/env node
// Installs pnpm and the dependencies, has turbo build what the stage needs, and hands over to a command. It only uses
// Node's modules, because it runs in a new clone. See docs/internals/build.md.
//
//   node tools/setup/setup.mjs STAGE [COMMAND...]
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** The options of `pnpm install`, from the fewest dependencies to all. */
const INSTALLS = {
  product: ['--prod', '--filter=./packages/*', '--filter=./apps/*', '--filter=@kontiki-tools/build'],
  tools: ['--filter=!@kontiki-tools/runtimes'],
  all: [],
};

/** What each stage installs, and the options of `turbo run build` if it builds. */
const STAGES = {
  server: { install: 'product', build: ['--filter=kontiki', '--filter=kontikictl'] },
  packages: { install: 'product', build: [] },
  installed: { install: 'tools' },
  built: { install: 'tools', build: [] },
  all: { install: 'all', build: [] },
};

const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 20 || major === 21 || (major === 20 && minor < 19) || (major === 22 && minor < 12)) {
  fail(`Kontiki needs Node 20.19, 22.12 or newer; this is ${process.version}`);
}
const [stage, program, ...args] = process.argv.slice(2);
const { install, build } = STAGES[stage] ?? fail(`unknown stage ${stage}; known: ${Object.keys(STAGES).join(', ')}`);

if (process.env.npm_lifecycle_event === 'prepare') {
  // Set if npm installs this folder from git. An installation of the repository's own dependencies runs `prepare` too.
  if (process.env.npm_package_resolved === undefined) process.exit();
  forgetCallingNpm();
}
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
const programs = ['.setup', '.'].map((folder) => join(process.cwd(), folder, 'node_modules', '.bin'));
process.env.PATH = [...programs, process.env.PATH].join(delimiter);
process.env.TURBO_TELEMETRY_DISABLED = '1';
process.env.DO_NOT_TRACK = '1';
process.env.npm_config_update_notifier = 'false';

installPnpm();
installDependencies(install);
if (build !== undefined) {
  console.log('Building ...');
  run('turbo', ['run', 'build', '--concurrency=10', '--output-logs=errors-only', ...build], 'pipe');
}
if (program?.startsWith('bin/')) {
  // In this process, which is the one that npm passes signals on to.
  process.argv = [process.execPath, program, ...args];
  await import(pathToFileURL(program).href);
} else if (program !== undefined) {
  run(program, args);
}

/** Options such as --global are for the npm that runs this. Only how to reach the registry also applies here. */
function forgetCallingNpm() {
  const shared = /^npm_config_(.*registry|.*proxy|cafile|strict_ssl|cache|userconfig|.*offline|store_dir)$/i;
  for (const variable of Object.keys(process.env)) {
    if (/^npm_/i.test(variable) && !shared.test(variable)) delete process.env[variable];
  }
}

/** Installs the pinned version of pnpm into `.setup`, through npm. */
function installPnpm() {
  const wanted = JSON.parse(read('package.json')).packageManager;
  if (wanted === `pnpm@${JSON.parse(read('.setup/node_modules/pnpm/package.json') || '{}').version}`) return;
  console.log('Installing pnpm into .setup ...');
  mkdirSync('.setup', { recursive: true });
  writeFileSync('.setup/package.json', '{ "private": true }\n');
  run('npm', ['install', '--prefix', '.setup', '--no-audit', '--no-fund', '--loglevel=error', wanted]);
}

/** Installs dependencies if the lockfile or a manifest has changed, or if fewer are there than are needed. */
function installDependencies(needed) {
  const stampFile = 'node_modules/.kontiki-installed';
  // `npm install` leaves links to dist/git there, under the names of our packages, and pnpm would keep them.
  if (existsSync('node_modules/.package-lock.json')) rmSync('node_modules', { recursive: true });
  // Without a stamp, someone may have run pnpm directly.
  const [hash, present = existsSync('node_modules/.modules.yaml') ? 'tools' : needed] = read(stampFile).split(' ');
  const levels = Object.keys(INSTALLS);
  // What was there before stays there.
  const level = levels[Math.max(levels.indexOf(needed), levels.indexOf(present))];
  if (hash === manifestsHash() && present === level) return;
  console.log('Installing dependencies ...');
  // pnpm hoists from among the packages that it adds, so a tool's own TypeScript would replace ours. Without its record
  // of what is installed, it considers all packages.
  if (present === 'product') rmSync('node_modules/.pnpm/lock.yaml', { force: true });
  run('pnpm', [
    'install',
    process.env.CI ? '--frozen-lockfile' : '--prefer-frozen-lockfile',
    // Replaces what was installed with other settings, without a question.
    '--config.confirm-modules-purge=false',
    ...(process.stdout.isTTY ? [] : ['--reporter=append-only', '--loglevel=warn']),
    ...INSTALLS[level],
  ]);
  writeFileSync(stampFile, `${manifestsHash()} ${level}`);
}

function manifestsHash() {
  const manifests = ['packages', 'apps', 'tools', 'examples'].flatMap((kind) =>
    readdirSync(kind).map((name) => join(kind, name, 'package.json')),
  );
  const hash = createHash('sha256');
  for (const file of ['package.json', 'pnpm-workspace.yaml', 'pnpm-lock.yaml', ...manifests]) hash.update(read(file));
  return hash.digest('hex');
}

/** @returns '' if there is no such file */
function read(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/**
 * Runs a program, and exits if it fails.
 *
 * @param output  with `pipe`, what the program prints is shown only if it fails
 */
function run(program, args, output = 'inherit') {
  // On Windows the programs of packages are scripts, which only a shell starts.
  const [command, rest, shell] =
    process.platform === 'win32' ? [[program, ...args].map(quote).join(' '), [], true] : [program, args, false];
  const stdio = ['inherit', output, output];
  const { error, status, stdout, stderr } = spawnSync(command, rest, { stdio, shell, maxBuffer: 2 ** 30 });
  if (error) fail(`${program}: ${error.message}`);
  if (status === 0) return;
  process.stdout.write(stdout ?? '');
  process.stderr.write(stderr ?? '');
  process.exit(status ?? 1);
}

/** For cmd.exe. */
function quote(word) {
  return /^[\w.:/\\=@+-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`;
}

function fail(message) {
  console.error(`kontiki: ${message}`);
  process.exit(1);
}
