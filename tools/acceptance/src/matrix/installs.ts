import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot, until } from '@kontiki-tools/harness';
import { MODULE_TYPES, writeExamples } from '../examples.js';
import type { QuickStart } from '../quick-start.js';
import { readInstallPage, type Usage } from './install-page.js';
import { createProject, PACKAGE_MANAGERS, type Project } from './package-managers.js';
import type { ResultTable } from './table.js';

/** The versions that this repository has. */
const COMPILER = ['typescript', '@types/node'].map((name) => {
  const manifest = readFileSync(join(repositoryRoot, 'node_modules', name, 'package.json'), 'utf8');
  return `${name}@${JSON.parse(manifest).version}`;
});

/** Follows `docs/install.md` with each package manager, for the last commit, and uses the result. */
export async function checkInstalls(table: ResultTable, examples: readonly QuickStart[]): Promise<void> {
  const page = readInstallPage();
  const home = mkdtempSync(join(tmpdir(), 'kontiki-installs-'));
  const lookups: string[] = [];
  const registry = createServer((request, response) => {
    lookups.push(`${request.url}\n`);
    response.writeHead(404).end('{}');
  });
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  const registries = {
    ours: `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`,
    others: execFileSync('npm', ['config', 'get', 'registry', '--loglevel=error'], { encoding: 'utf8' }).trim(),
  };
  try {
    // This step builds, and is the same for every package manager.
    const first = createProject(home, registries);
    const problem = await problemOf(first, page.pack);
    if (problem !== '') throw new Error(problem);
    for (const manager of PACKAGE_MANAGERS) {
      const usage = page.usages.get(manager.name)!;
      const project = createProject(home, registries, manager);
      const version = (await shell(project, `${manager.name.toLowerCase()} --version`)).output.trim();
      const check = (column: string, problem: string): void =>
        table.check(`${manager.name} ${version}`, column, problem);
      cpSync(join(first.folder, 'vendor'), join(project.folder, 'vendor'), { recursive: true });
      check('installs', await problemOf(project, usage.install));
      // Adding other packages resolves ours again.
      check('installs', await problemOf(project, usage.install.replace(/\S+$/, COMPILER.join(' '))));
      check('no lookup', lookups.splice(0).join(''));
      await checkUse({ project, usage, examples, check });
      await shell(project, usage.install.replace(/\S+$/, '@kontiki/absent'));
      check('no lookup', lookups.splice(0).length > 0 ? '' : 'a lookup would not have been noticed');
      rmSync(project.folder, { recursive: true });
    }
  } finally {
    registry.closeAllConnections();
    registry.close();
    rmSync(home, { recursive: true, force: true, maxRetries: 3 });
  }
}

interface Use {
  readonly project: Project;
  readonly usage: Usage;
  readonly examples: readonly QuickStart[];
  readonly check: (column: string, problem: string) => void;
}

/** Runs the installed server, and uses it with `kontikictl` and the examples. */
async function checkUse(use: Use): Promise<void> {
  const { usage, check } = use;
  // Without this, npx would fetch a missing program from the registry.
  const project = { ...use.project, env: { ...use.project.env, npm_config_offline: 'true' } };
  const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`) as [string, string];
  const flags = `--listen-client-urls=${client} --advertise-client-urls=${client} --listen-peer-urls=${peer}`;
  const options = { cwd: project.folder, env: project.env, stdio: 'ignore', shell: true, detached: true } as const;
  const server = spawn(`${usage.exec} kontikid --data-dir=member ${flags} > kontikid.log 2>&1`, options);
  const exited = once(server, 'exit');
  // The package manager and the server are a process group.
  const kill = (): unknown => server.exitCode === null && process.kill(-server.pid!, 'SIGKILL');
  process.once('exit', kill);
  try {
    const serves = (path: string): Promise<boolean> =>
      fetch(client + path).then(
        ({ ok }) => ok,
        () => false,
      );
    const isSettled = async (): Promise<boolean> => server.exitCode !== null || serves('/readyz');
    await until(isSettled, 'the installed server', { timeoutMs: 120_000, intervalMs: 250 });
    check(
      'kontikid',
      (await serves('/console/')) ? '' : `no console\n${readFileSync(join(project.folder, 'kontikid.log'))}`,
    );
    // Each loads dependencies or workers that a start does not.
    const connect = `--endpoints=${client} --command-timeout=60s`;
    const commands = [`${connect} user add alice:secret`, `${connect} snapshot save a.db`, 'cluster init a=127.0.0.1'];
    for (const command of commands)
      check('kontikictl', await problemOf(project, `${usage.exec} kontikictl ${command}`));
    await writeExamples(project.folder, use.examples, client);
    await checkImports({ ...use, project });
  } finally {
    process.off('exit', kill);
    kill();
    await exited;
  }
}

async function checkImports({ project, usage, examples, check }: Use): Promise<void> {
  const options = '--strict --target es2022 --module nodenext --types node';
  check('types', await problemOf(project, `${usage.exec} tsc ${options} module/*.ts commonjs/*.ts`));
  for (const type of MODULE_TYPES) {
    const load = type === 'module' ? 'import' : 'require';
    const entryPoints = examples.map(({ name }) => `${load}('./${type}/${name}-entry-points.js');`).join('');
    check(load, await problemOf(project, `${usage.node} --eval "${entryPoints}"`));
  }
  for (const { name, output } of examples) {
    const printed = (await shell(project, `${usage.node} module/${name}.js`)).output;
    // Yarn 1 adds a line before and after.
    check('examples', printed.includes(output) ? '' : `${name} prints:\n${printed}`);
  }
}

/** @returns an empty text if the commands succeed */
async function problemOf(project: Project, commands: string): Promise<string> {
  const { hasFailed, output } = await shell(project, commands);
  return hasFailed ? `$ ${commands}\n${output}` : '';
}

function shell({ folder, env }: Project, commands: string): Promise<{ hasFailed: boolean; output: string }> {
  return new Promise((resolve) => {
    execFile('sh', ['-ec', commands], { cwd: folder, env, timeout: 900_000 }, (error, stdout, stderr) =>
      resolve({ hasFailed: error !== null, output: stdout + stderr }),
    );
  });
}
