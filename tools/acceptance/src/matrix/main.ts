/**
 * `npm run tool -- acceptance:matrix`: publishes the packages to a registry on loopback, installs each by its name into an empty
 * project, and uses it with all supported versions of Node and TypeScript; then the same from git; then installs with every
 * package manager; then uses the tarballs with test runners and bundlers. Prints a table for each, and the problems below it.
 * Arguments select: `-- raft server ctl git managers setups`.
 */
import { execFileSync, execSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeBinary, publishedLibraries, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { checkBundles, MEMBER_SAMPLE } from '../bundle.js';
import { compilerVersion } from '../compile.js';
import { run, writeExamples } from '../examples.js';
import { Installation, inEmptyProject, packPackages } from '../installation.js';
import { attwProblems, publintMessages } from '../package-checks.js';
import { type QuickStart, readQuickStart } from '../quick-start.js';
import { LoopbackRegistry, REPOSITORY } from '../registry.js';
import {
  checkBundlers,
  checkLevelTypes,
  checkTestRunners,
  SETUP_PACKAGES,
  SETUP_TOOLS,
} from '../setups/check-setups.js';
import { canFilterSystemCalls, runUnderUnitFilter } from '../system-call-filter.js';
import { checkExample, checkRuntime, checkServer, checkSession, checkTypes } from './checks.js';
import { readInstallPage } from './install-page.js';
import { checkInstalls } from './installs.js';
import { ResultTable } from './table.js';

/** The oldest and the newest release. */
const NODE_VERSIONS = ['26.15.0', '26'];
const compilers = ['oldest', 'newest'] as const;

const examples = [...publishedLibraries(), 'server'].map(readQuickStart);
const parts = [...examples.map(({ name }) => name), 'ctl', 'git', 'managers', 'setups'];
const selected = process.argv.length > 2 ? process.argv.slice(2) : parts;
const unknown = selected.filter((name) => !parts.includes(name));
if (unknown.length > 0) throw new Error(`there is no part ${unknown.join(', ')}: choose from ${parts.join(', ')}`);
const versions = selected.every((name) => name === 'managers' || name === 'setups') ? [] : NODE_VERSIONS;
const nodes = versions.map(nodeBinary).map(({ version, path }) => ({ column: `Node ${version}`, node: path }));
const nameOf = ({ installs }: QuickStart): string => installs[0]!;

const server = await ServerProcess.start({ kind: 'kontiki' });
try {
  if (selected.some((name) => !['git', 'managers', 'setups'].includes(name)))
    await print('By name, from a registry', fromRegistry);
  if (selected.includes('git')) await print('From git', fromGit);
  if (server.pid === undefined) throw new Error(`the server of the examples has ended:\n${server.log()}`);
} finally {
  await server.dispose();
}
if (selected.includes('managers')) await print('With each package manager', (table) => checkInstalls(table, examples));
if (selected.includes('setups')) await print(`With test runners and bundlers, on Node ${process.version}`, inSetups);

async function print(title: string, fill: (table: ResultTable) => Promise<void>): Promise<void> {
  const table = new ResultTable();
  await fill(table);
  console.log(`${title}:\n\n${table}\n`);
  if (table.hasProblems) process.exitCode = 1;
}

async function fromRegistry(table: ResultTable): Promise<void> {
  const registry = await LoopbackRegistry.start();
  const tarballs = mkdtempSync(join(tmpdir(), 'kontiki-tarballs-'));
  try {
    packPackages([...examples.map(nameOf), 'kontikictl'], tarballs, { ...process.env, ...REPOSITORY });
    const publish = join(repositoryRoot, 'tools', 'build', 'src', 'publish.mjs');
    const publisher = registry.environment({ isLoggedIn: true });
    execFileSync(process.execPath, [publish, tarballs], { cwd: tarballs, env: publisher, stdio: 'pipe' });
    const env = registry.environment();
    for (const example of examples.filter(({ name }) => selected.includes(name))) {
      await inEmptyProject(env, async (project) => {
        const [name, ...others] = example.installs as [string, ...string[]];
        project.install(name);
        await checkTarball(table, name, tarballs, project.folder);
        table.check(name, 'alone', await run(process.execPath, ['--eval', `require('${name}')`], project.folder));
        if (others.length > 0) project.install(...others);
        await checkExamples(table, project.folder, [example]);
      });
    }
    if (!selected.includes('ctl')) return;
    await inEmptyProject(env, async (project) => {
      project.install('kontikictl');
      await checkTarball(table, 'kontikictl', tarballs, project.folder);
      checkCtl(table, project.folder);
    });
  } finally {
    await registry.stop();
    rmSync(tarballs, { recursive: true });
  }
}

/** The last commit of this checkout. It is installed once: that builds it, which is the same for every package. */
function fromGit(table: ResultTable): Promise<void> {
  return inEmptyProject(process.env, async (project) => {
    execSync(`${readInstallPage().direct} --loglevel=error --no-audit --no-fund`, { cwd: project.folder });
    // The next `npm install` also reads the manifests of the packages that are linked.
    project.install('--allow-git=root');
    await checkExamples(table, project.folder, examples);
    checkCtl(table, project.folder);
  });
}

async function inSetups(table: ResultTable): Promise<void> {
  const project = Installation.make(...SETUP_PACKAGES);
  try {
    project.install('--prefer-offline', '--ignore-scripts', ...SETUP_TOOLS);
    for (const checkAll of [checkTestRunners, checkBundlers, checkLevelTypes])
      await checkAll(project.folder, table.check.bind(table));
  } finally {
    project.dispose();
  }
}

/** @param folder  in which their packages are installed */
async function checkExamples(table: ResultTable, folder: string, installed: readonly QuickStart[]): Promise<void> {
  await writeExamples(folder, installed, server.clientUrl);
  for (const compiler of compilers) {
    const problems = checkTypes(folder, compiler);
    for (const each of installed) table.check(nameOf(each), `TypeScript ${compilerVersion(compiler)}`, problems);
  }
  for (const example of installed) {
    const name = nameOf(example);
    for (const { column, node } of nodes) {
      table.check(name, column, await checkExample(folder, example, node));
      if (name === '@kontiki/client') {
        const code = readFileSync(join(folder, 'module', 'client.ts'), 'utf8');
        table.check(`${name}, bundled`, column, await checkBundles(folder, { ...example, code }, node));
      }
      if (name !== 'kontiki') continue;
      table.check(name, column, await checkServer(folder, node));
      table.check(`${name}, bundled`, column, await checkBundles(folder, MEMBER_SAMPLE, node));
      if (!canFilterSystemCalls) continue;
      const filtered = runUnderUnitFilter(join(folder, 'node_modules', '.bin', 'kontikid'), node);
      table.check(`${name}, under the filter of the unit`, column, await filtered.then(() => '', String));
    }
    if (name === '@kontiki/client') {
      table.check(name, 'Bun', await checkRuntime(folder, example, 'bun', server.endpoint));
      table.check(name, 'Deno', await checkRuntime(folder, example, 'deno', server.endpoint));
    }
  }
}

function checkCtl(table: ResultTable, folder: string): void {
  for (const { column, node } of nodes) table.check('kontikictl', column, checkSession(folder, node, server.endpoint));
}

async function checkTarball(table: ResultTable, name: string, tarballs: string, project: string): Promise<void> {
  const pattern = new RegExp(`^${name.replace(/^@/, '').replace('/', '-')}-\\d`);
  const tarball = join(tarballs, readdirSync(tarballs).find((file) => pattern.test(file))!);
  const folder = join(project, 'node_modules', name);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => statSync(join(folder, file)));
  const unpacked = files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0);
  table.set(name, 'packed', kilobytes(statSync(tarball).size));
  table.set(name, 'unpacked', kilobytes(unpacked));
  table.check(name, 'publint', lines(await publintMessages(tarball)));
  table.check(name, 'attw', lines(await attwProblems(tarball)));
}

function kilobytes(bytes: number): string {
  return `${Math.ceil(bytes / 1000)} kB`;
}

function lines(problems: readonly unknown[]): string {
  return problems.map((each) => JSON.stringify(each)).join('\n');
}
