/**
 * `npm run acceptance:matrix`: installs each package alone, with the command in its README, and uses it with all supported versions of Node
 * and TypeScript; then the same from git. Prints a table, and the problems below it. Arguments select some of these: `-- raft ctl git`.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { nodeBinary, publishedLibraries, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { compilerVersion } from '../compile.js';
import { writeExamples } from '../examples.js';
import { Installation } from '../installation.js';
import { attwProblems, publintMessages } from '../package-checks.js';
import { readQuickStart } from '../quick-start.js';
import { checkExample, checkRuntime, checkServer, checkSession, checkTypes } from './checks.js';
import { ResultTable } from './table.js';

/** The oldest of the first two that load ES modules with `require`, and the newest of the others. */
const NODE_VERSIONS = ['20.19.0', '22.12.0', '24', '26'];
const nodes = NODE_VERSIONS.map((version) => ({ column: `Node ${version}`, node: nodeBinary(version).path }));
const compilers = ['oldest', 'newest'] as const;

const selected = process.argv.slice(2);
const isSelected = (name: string): boolean => selected.length === 0 || selected.includes(name);
const examples = [...publishedLibraries(), 'server'].map(readQuickStart);
const nameOf = ({ installs }: { readonly installs: readonly string[] }): string => installs[0]!;
const table = new ResultTable();

const server = await ServerProcess.start({ kind: 'kontiki' });
try {
  for (const example of examples.filter(({ name }) => isSelected(name))) {
    const name = nameOf(example);
    await withInstallation(Installation.make(...example.installs), async (installation) => {
      const { folder } = installation;
      await checkTarball(name, installation);
      await writeExamples(folder, [example], server.clientUrl);
      for (const compiler of compilers) {
        table.check(name, `TypeScript ${compilerVersion(compiler)}`, checkTypes(folder, compiler));
      }
      for (const { column, node } of nodes) {
        table.check(name, column, await checkExample(folder, example, node));
        if (name === 'kontiki') table.check(name, column, await checkServer(folder, node));
      }
      if (name === '@kontiki/client') {
        table.check(name, 'Bun', await checkRuntime(folder, example, 'bun', server.endpoint));
        table.check(name, 'Deno', await checkRuntime(folder, example, 'deno', server.endpoint));
      }
    });
  }
  if (isSelected('ctl')) {
    await withInstallation(Installation.make('kontikictl'), async (installation) => {
      await checkTarball('kontikictl', installation);
      for (const { column, node } of nodes) {
        table.check('kontikictl', column, checkSession(installation.folder, node, server.endpoint));
      }
    });
  }
  if (isSelected('git')) {
    // The last commit of this checkout.
    await withInstallation(Installation.fromGit(`git+file://${repositoryRoot}`), async ({ folder }) => {
      const node = process.execPath;
      for (const example of examples) {
        await writeExamples(folder, [example], server.clientUrl);
        const problems = compilers.map((compiler) => checkTypes(folder, compiler)).join('');
        table.check(nameOf(example), 'from git', problems + (await checkExample(folder, example, node)));
      }
      table.check('kontiki', 'from git', await checkServer(folder, node));
      table.check('kontikictl', 'from git', checkSession(folder, node, server.endpoint));
    });
  }
  if (server.pid === undefined) throw new Error(`the server of the examples has ended:\n${server.log()}`);
} finally {
  await server.dispose();
}
process.stdout.write(`${table}\n`);
process.exitCode = table.hasProblems ? 1 : 0;

async function withInstallation(
  installation: Installation,
  check: (installation: Installation) => Promise<void>,
): Promise<void> {
  try {
    await check(installation);
  } finally {
    installation.dispose();
  }
}

async function checkTarball(name: string, installation: Installation): Promise<void> {
  const tarball = installation.tarballOf(name);
  const folder = join(installation.folder, 'node_modules', name);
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
