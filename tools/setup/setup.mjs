#!/usr/bin/env node
// Installs pnpm and the dependencies, has turbo build what the stage needs, and hands over to a command. It only uses
// Node's modules, because it runs in a new clone. See tools/build/README.md.
//
//   node tools/setup/setup.mjs STAGE [COMMAND...]
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath, pathToFileURL } from 'node:url';

/**
 * The options of `pnpm install`, from the fewest dependencies to all. They filter by name, because pnpm makes a path
 * absolute and then reads it as a pattern, which matches nothing in a folder such as `kontiki (1)`.
 */
const INSTALLS = {
  product: [
    '--prod',
    '--filter=@kontiki/*',
    '--filter=kontiki',
    '--filter=kontikictl',
    '--filter=@kontiki-tools/build',
  ],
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

/** The variables of npm that also apply to the installation of the dependencies. */
const SHARED_SETTINGS =
  /^npm_config_(.*registry|.*proxy|cafile|strict_ssl|cache|userconfig|.*offline|store_dir|update_notifier)$/i;

const PARENT_CHECK_MS = 200;
const STOP_SIGNALS = ['SIGINT', 'SIGTERM'];

const OLDEST_NODE = '26.15';
if (process.versions.node.localeCompare(OLDEST_NODE, 'en', { numeric: true }) < 0)
  fail(`Kontiki needs Node ${OLDEST_NODE} or newer; this is ${process.version}`);
const [stage, program, ...args] = process.argv.slice(2);
const { install, build } = STAGES[stage] ?? fail(`unknown stage ${stage}; known: ${Object.keys(STAGES).join(', ')}`);

if (process.env.npm_lifecycle_event === 'prepare') {
  // Set if npm installs this folder from git. An installation of the repository's own dependencies runs `prepare` too.
  if (process.env.npm_package_resolved === undefined) process.exit();
  forgetCallingNpm();
}
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
checkPath([delimiter], 'PATH cannot name the build tools');
if (program === 'vitest') checkPath(['#', '?', '%'], 'Vitest cannot load tests');
const { packageManager } = JSON.parse(read('package.json'));
const programs = ['.setup', '.'].map((folder) => join(process.cwd(), folder, 'node_modules', '.bin'));
process.env.PATH = [...programs, process.env.PATH].join(delimiter);
process.env.TURBO_TELEMETRY_DISABLED = '1';
process.env.DO_NOT_TRACK = '1';
process.env.npm_config_update_notifier = 'false';
shareSettingsWithPnpm();

if (process.env.npm_lifecycle_event !== undefined) stopWithParent();
await installPnpm();
await installDependencies(install);
if (build !== undefined) {
  console.log('Building ...');
  await run('turbo', ['run', 'build', '--concurrency=10', '--output-logs=errors-only', ...build], 'pipe');
}
if (program?.startsWith('bin/')) {
  // In this process, so that signals reach the program.
  process.argv = [process.execPath, program, ...args];
  await import(pathToFileURL(program).href);
} else if (program !== undefined) {
  await run(program, args);
}

/** Exits if the path of the checkout contains one of these characters. */
function checkPath(characters, problem) {
  const found = characters
    .filter((character) => process.cwd().includes(character))
    .map((character) => `"${character}"`);
  if (found.length === 0) return;
  fail(
    `${problem} in ${process.cwd()}, because that path contains ${found.join(' and ')}. ` +
      'Rename or move the folder, and run the command again.',
  );
}

/** Options such as --global are for the npm that runs this. Only how to reach the registry also applies here. */
function forgetCallingNpm() {
  for (const variable of Object.keys(process.env)) {
    if (/^npm_/i.test(variable) && !SHARED_SETTINGS.test(variable)) delete process.env[variable];
  }
}

/** pnpm reads `.npmrc`, but not the variables of npm. */
function shareSettingsWithPnpm() {
  for (const [variable, value] of Object.entries(process.env)) {
    const own = `p${variable.toLowerCase()}`;
    if (SHARED_SETTINGS.test(variable) && !(own.toUpperCase() in process.env)) process.env[own] ??= value;
  }
}

/**
 * npm passes SIGTERM only to the shell that runs its script, and some shells exit without passing it on. The script
 * cannot use `exec`, which cmd.exe lacks.
 */
function stopWithParent() {
  const parent = process.ppid;
  let checksWithoutParent = 0;
  const timer = setInterval(() => {
    // By the second check, a SIGHUP that has ended the parent has arrived here too.
    if (process.ppid === parent || ++checksWithoutParent < 2) return;
    clearInterval(timer);
    process.kill(process.pid, 'SIGTERM');
  }, PARENT_CHECK_MS).unref();
  // Under `nohup`, a hangup ends npm, but the member continues.
  process.once('SIGHUP', () => {
    clearInterval(timer);
    if (process.listenerCount('SIGHUP') === 0) process.kill(process.pid, 'SIGTERM');
  });
}

/** Installs the pinned version of pnpm into `.setup`, through npm. */
async function installPnpm() {
  const stampFile = '.setup/node_modules/.kontiki-installed';
  if (read(stampFile) === packageManager) return;
  console.log('Installing pnpm into .setup ...');
  // npm would accept a package that was only partly unpacked.
  for (const path of [stampFile, '.setup/node_modules', '.setup/package-lock.json']) remove(path);
  mkdirSync('.setup', { recursive: true });
  writeFileSync('.setup/package.json', '{ "private": true }\n');
  await run('npm', ['install', '--prefix', '.setup', '--no-audit', '--no-fund', '--loglevel=error', packageManager]);
  writeFileSync(stampFile, packageManager);
}

/** Installs dependencies unless a complete installation in this folder matches the manifests and has all that are needed. */
async function installDependencies(needed) {
  const stampFile = 'node_modules/.kontiki-installed';
  const [hash, present = needed, location] = read(stampFile).split(' ');
  const levels = Object.keys(INSTALLS);
  // What was there before stays there. Without a stamp, someone may have run pnpm directly.
  const kept = hash === '' && existsSync('node_modules/.modules.yaml') ? 'tools' : present;
  const level = levels[Math.max(levels.indexOf(needed), levels.indexOf(kept))];
  // pnpm writes absolute paths into the scripts of `.bin`, and on Windows into its links. With a filter, it refuses to
  // replace what another major version has installed.
  const here = hashOf([realpathSync.native('.'), packageManager]);
  // `npm install` leaves links to dist/git, under the names of our packages, and pnpm would keep them.
  const isUsable = location === here && !existsSync('node_modules/.package-lock.json');
  if (isUsable && hash === manifestsHash() && present === level) return;
  console.log('Installing dependencies ...');
  // If this installation does not finish, the next one starts from scratch.
  remove(stampFile);
  if (!isUsable) for (const folder of [...packageFolders(), '.']) remove(join(folder, 'node_modules'));
  // pnpm hoists from among the packages that it adds, so a tool's own TypeScript would replace ours. Without its record
  // of what is installed, it considers all packages.
  if (present === 'product') remove('node_modules/.pnpm/lock.yaml');
  await run('pnpm', [
    'install',
    process.env.CI ? '--frozen-lockfile' : '--prefer-frozen-lockfile',
    ...(process.stdout.isTTY ? [] : ['--reporter=append-only', '--loglevel=warn']),
    ...INSTALLS[level],
  ]);
  writeFileSync(stampFile, `${manifestsHash()} ${level} ${here}`);
}

function packageFolders() {
  return ['packages', 'apps', 'tools', 'tools/setup', 'examples']
    .flatMap((kind) => readdirSync(kind).map((name) => join(kind, name)))
    .filter((folder) => existsSync(join(folder, 'package.json')));
}

function manifestsHash() {
  const manifests = packageFolders().map((folder) => join(folder, 'package.json'));
  return hashOf(['package.json', 'pnpm-workspace.yaml', 'pnpm-lock.yaml', ...manifests].map(read));
}

function hashOf(texts) {
  return createHash('sha256').update(texts.join('')).digest('hex');
}

function remove(path) {
  rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

/** @returns '' if there is no such file */
function read(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

/**
 * Runs a program, and exits if it fails. After SIGINT or SIGTERM it exits only when the program has, because the next
 * set-up would otherwise delete folders that the program still writes.
 *
 * @param output  with `pipe`, what the program prints is shown only if it fails
 */
async function run(program, args, output = 'inherit') {
  // On Windows the programs of packages are scripts, which only a shell starts.
  const [command, rest, shell] =
    process.platform === 'win32' ? [[program, ...args].map(quote).join(' '), [], true] : [program, args, false];
  let received;
  const onSignal = (signal) => {
    received = signal;
    // A terminal sends SIGINT to the program too, and a second one would interrupt its cleanup.
    if (signal === 'SIGTERM') child.kill(signal);
  };
  for (const signal of STOP_SIGNALS) process.on(signal, onSignal);
  const child = spawn(command, rest, { stdio: ['inherit', output, output], shell });
  const printed = [child.stdout, child.stderr].map((stream) => (stream ? text(stream) : ''));
  const [status] = await once(child, 'close').catch((error) => fail(`${program}: ${error.message}`));
  for (const signal of STOP_SIGNALS) process.off(signal, onSignal);
  if (received !== undefined) {
    process.kill(process.pid, received);
    // The first process of a container is not ended by that.
    process.exit(1);
  }
  if (status === 0) return;
  process.stdout.write(await printed[0]);
  process.stderr.write(await printed[1]);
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
