#!/usr/bin/env node
// Installs and builds everything that a new clone needs, then runs a command. It only uses Node's modules, because it
// runs before dependencies are installed.
//
//   node tools/setup/setup.mjs COMMAND [-- arguments]
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');
const home = join(root, '.setup');
const pnpmVersion = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).packageManager.split('@')[1];

const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 20 || major === 21 || (major === 20 && minor < 19) || (major === 22 && minor < 12)) {
  fail(`Kontiki needs Node 20.19, 22.12 or newer; this is ${process.version}`);
}

const pnpmBin = join(home, 'node_modules', '.bin');
process.env.PATH = [pnpmBin, join(root, 'node_modules', '.bin'), process.env.PATH].join(delimiter);
process.env.TURBO_TELEMETRY_DISABLED = '1';
process.env.DO_NOT_TRACK = '1';
process.env.npm_config_update_notifier = 'false';

const typedoc = ['--options', 'tools/docs/typedoc.json'];

/**
 * The dependencies that a command installs: those with which the server is built and runs (70 MB), all except the runtimes and
 * compilers that only tests need (270 MB), or all.
 */
const INSTALLS = {
  server: ['--prod', '--filter=@kontiki-tools/build...', '--filter=kontikictl', '--filter=@kontiki/console'],
  tools: ['--filter=!@kontiki-tools/runtimes'],
  all: [],
};

/** The commands: what they install, whether everything must be built first, without files of earlier builds, and what is run. */
const commands = {
  start: {
    install: 'server',
    build: false,
    run: (args) => run('node', ['tools/build/server.mjs']) || becomeServer(args),
  },
  server: { install: 'server', build: false, run: () => run('node', ['tools/build/server.mjs']) },
  build: { build: true, run: () => 0 },
  test: { install: 'all', build: true, run: (args) => run('vitest', ['run', ...args]) },
  lint: {
    build: false,
    run: () =>
      run('biome', ['check', '.']) || run('tsc', ['-p', 'tsconfig.sources.json']) || run('tsc', ['-p', 'apps/console']),
  },
  check: {
    install: 'all',
    build: true,
    run: () =>
      run('biome', ['check', '.']) ||
      run('tsc', ['-p', 'tsconfig.json']) ||
      run('tsc', ['-p', 'apps/console']) ||
      run('typedoc', [...typedoc, '--emit', 'none']) ||
      run('vitest', ['run']),
  },
  fix: { build: false, run: () => run('biome', ['check', '--write', '.']) },
  example: {
    build: false,
    run: ([name, ...rest]) => run('tsx', source(`examples/${name}/src/main.ts`, rest)),
  },
  generate: { build: false, run: (args) => run('node', ['packages/proto/generator/generate.mjs', ...args]) },
  difftest: { build: true, run: (args) => run('tsx', source('tools/compat/src/difftest/main.ts', args)) },
  bench: { build: true, run: (args) => run('tsx', source('tools/bench/src/main.ts', args)) },
  crash: { build: true, run: (args) => run('tsx', source('tools/nemesis/src/crash/main.ts', args)) },
  cluster: { build: true, run: (args) => run('tsx', source('tools/nemesis/src/main.ts', ['start', ...args])) },
  console: { build: true, run: (args) => run('tsx', source('apps/console/test/large.ts', args)) },
  nemesis: { build: true, run: (args) => run('tsx', source('tools/nemesis/src/main.ts', ['nemesis', ...args])) },
  fuzz: { build: false, run: (args) => run('tsx', source('tools/fuzz/src/main.ts', args)) },
  flood: { build: true, run: (args) => run('tsx', source('tools/nemesis/src/connection-flood/main.ts', args)) },
  kubernetes: { build: true, run: (args) => run('tsx', source('tools/compat/src/kubernetes/main.ts', args)) },
  'acceptance:matrix': {
    install: 'all',
    build: true,
    run: (args) => run('tsx', source('tools/acceptance/src/matrix/main.ts', args)),
  },
  pack: {
    clean: true,
    build: true,
    run: () =>
      run('pnpm', [
        '--filter=./packages/*',
        '--filter=./apps/*',
        '--filter=!@kontiki/console',
        'pack',
        `--pack-destination=${join(root, 'dist', 'packages')}`,
      ]),
  },
  version: {
    build: false,
    run: () => run('changeset', ['version']) || run('node', ['tools/compat/src/releases/set-version.mjs']),
  },
  // npm runs it to install the repository from git.
  prepare: { install: 'server', build: false, run: () => run('node', ['tools/build/git-package.mjs']) },
  record: { build: true, run: (args) => run('tsx', source('tools/compat/src/releases/main.ts', args)) },
  sbom: { build: false, run: (args) => run('tsx', source('tools/build/src/sbom/main.ts', args)) },
  docs: { build: false, run: (args) => run('tsx', source('tools/docs/src/main.ts', args)) },
  sim: { build: false, run: (args) => run('tsx', source('tools/sim/src/main.ts', args)) },
};

const [name, ...rest] = process.argv.slice(2);
const args = rest[0] === '--' ? rest.slice(1) : rest;
const command = commands[name];
if (command === undefined) fail(`unknown command ${name}; known: ${Object.keys(commands).join(', ')}`);

if (name === 'prepare') {
  // Set if npm packs this folder. An installation of the repository's own dependencies runs `prepare` too.
  if (process.env.npm_package_resolved === undefined) process.exit();
  forgetCallingNpm();
}
ensurePnpm();
ensureInstalled(command.install ?? 'tools');
if (command.clean) removeBuilds();
if (command.build) build();
const status = await command.run(args);
if (status !== undefined) process.exit(status);

/** Runs the server in this process, which is the one that npm passes signals on to. */
async function becomeServer(args) {
  const main = join(root, 'apps/server/dist/main.js');
  process.chdir(root);
  process.argv = [process.execPath, main, ...args];
  await import(pathToFileURL(main).href);
}

/** Options such as --global are for the npm that runs this, not for the installations here; how to reach the registry is for both. */
function forgetCallingNpm() {
  const shared = /^npm_config_(.*registry|.*proxy|cafile|strict_ssl|cache|userconfig|.*offline|store_dir)$/i;
  for (const variable of Object.keys(process.env)) {
    if (/^npm_/i.test(variable) && !shared.test(variable)) delete process.env[variable];
  }
}

/** Installs the pinned version of pnpm into a folder of the repository, through npm. */
function ensurePnpm() {
  const manifest = join(home, 'node_modules', 'pnpm', 'package.json');
  if (existsSync(manifest) && JSON.parse(readFileSync(manifest, 'utf8')).version === pnpmVersion) return;
  console.log('Installing pnpm into .setup ...');
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, 'package.json'), '{ "private": true }\n');
  must('npm', ['install', '--prefix', home, '--no-audit', '--no-fund', '--loglevel=error', `pnpm@${pnpmVersion}`]);
}

/** Installs dependencies if the lockfile or a manifest has changed, or if fewer are there than the command needs. */
function ensureInstalled(needed) {
  const stampFile = join(root, 'node_modules', '.kontiki-installed');
  const [hash, present] = existsSync(stampFile) ? readFileSync(stampFile, 'utf8').split(' ') : [];
  const levels = Object.keys(INSTALLS);
  // What was there before stays there.
  const level = levels[Math.max(levels.indexOf(needed), levels.indexOf(present))];
  if (hash === manifestsHash() && present === level) return;
  console.log('Installing dependencies ...');
  must('pnpm', [
    'install',
    process.env.CI ? '--frozen-lockfile' : '--prefer-frozen-lockfile',
    // Replaces what npm has installed there, without a question.
    '--config.confirm-modules-purge=false',
    ...(process.stdout.isTTY ? [] : ['--reporter=append-only']),
    ...INSTALLS[level],
  ]);
  writeFileSync(stampFile, `${manifestsHash()} ${level}`);
}

/** Prints only what failed: the build tool begins with a list of all packages. */
function build() {
  console.log('Building ...');
  const { status, stdout, stderr } = spawnProgram('turbo', ['run', 'build', '--output-logs=errors-only'], 'pipe');
  if (status === 0) return;
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  process.exit(status ?? 1);
}

/** A build that comes from the cache of turbo does not replace files that another one has left there. */
function removeBuilds() {
  const folders = ['packages', 'apps'].flatMap((kind) => readdirSync(join(root, kind)).map((each) => join(kind, each)));
  for (const folder of [...folders.map((each) => join(each, 'dist')), join('dist', 'packages')]) {
    rmSync(join(root, folder), { recursive: true, force: true });
  }
}

function manifestsHash() {
  const hash = createHash('sha256');
  const files = ['package.json', 'pnpm-workspace.yaml', 'pnpm-lock.yaml'];
  for (const folder of ['packages', 'apps', 'tools', 'examples']) {
    if (!existsSync(join(root, folder))) continue;
    for (const entry of readdirSync(join(root, folder)).sort()) files.push(join(folder, entry, 'package.json'));
  }
  for (const file of files) {
    if (existsSync(join(root, file))) hash.update(file).update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
}

/** Tools that run from TypeScript also read the sources of the packages. */
function source(file, args) {
  return ['--conditions=@kontiki/source', file, ...args];
}

function run(program, args) {
  return spawnProgram(program, args, 'inherit').status ?? 1;
}

/** @param output - `pipe` returns what the program prints */
function spawnProgram(program, args, output) {
  // On Windows the programs of packages are scripts, which only a shell starts.
  const [command, rest, shell] =
    process.platform === 'win32' ? [[program, ...args].map(quote).join(' '), [], true] : [program, args, false];
  const stdio = ['inherit', output, output];
  const done = spawnSync(command, rest, { cwd: root, stdio, shell, maxBuffer: Number.POSITIVE_INFINITY });
  if (done.error) fail(`${program}: ${done.error.message}`);
  return done;
}

/** For cmd.exe. */
function quote(word) {
  return /^[\w.:/\\=@+-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`;
}

function must(program, args) {
  const status = run(program, args);
  if (status !== 0) process.exit(status);
}

function fail(message) {
  console.error(`kontiki: ${message}`);
  process.exit(1);
}
