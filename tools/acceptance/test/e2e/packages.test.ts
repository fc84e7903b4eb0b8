/**
 * The packages as their users get them: packed, and installed by npm into an empty folder. The example at the beginning of each
 * README is compiled as printed, as an ES module and as CommonJS, and its output is compared with the README.
 * `npm run tool -- acceptance:matrix` does this with each package alone, and on every supported Node.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publishedLibraries, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compile } from '../../src/compile.js';
import { MODULE_TYPES, run, writeExamples } from '../../src/examples.js';
import { Installation } from '../../src/installation.js';
import { checkRuntime } from '../../src/matrix/checks.js';
import { readQuickStart, readTasks } from '../../src/quick-start.js';

const names = publishedLibraries();
const examples = names.map(readQuickStart);
const tasks = ['auth', 'client', 'lease', 'mvcc', 'wal'].flatMap(readTasks);

describe('installed packages', () => {
  let installed: Installation;
  let server: ServerProcess;

  beforeAll(async () => {
    installed = Installation.make(...names.map((name) => `@kontiki/${name}`));
    server = await ServerProcess.start({ kind: 'kontiki' });
    await writeExamples(installed.folder, examples, server.clientUrl);
    for (const { name, code } of tasks) {
      writeFileSync(
        join(installed.folder, 'module', `${name}.ts`),
        code.replaceAll('http://127.0.0.1:2379', server.clientUrl),
      );
    }
  }, 300_000);
  afterAll(async () => {
    await server?.dispose();
    installed?.dispose();
  });

  it.each([
    ['module', 'newest', ['--module', 'nodenext']],
    ['commonjs', 'newest', ['--module', 'node16', '--noEmit', '--skipLibCheck']],
    ['commonjs', 'oldest', ['--module', 'commonjs', '--moduleResolution', 'node', '--skipLibCheck']],
  ] as const)('have types for a %s, with the %s TypeScript and %j', (type, compiler, options) => {
    expect(compile(join(installed.folder, type), compiler, options)).toBe('');
  });

  it.each(['newest', 'oldest'] as const)(
    'have types without those of Node, where they run without it: %s',
    (compiler) => {
      const folder = join(installed.folder, 'portable');
      mkdirSync(folder, { recursive: true });
      const entries = ['client/web', 'lease', 'mvcc', 'mvcc/level', 'raft', 'std', 'wal'];
      writeFileSync(
        join(folder, 'all.ts'),
        entries.map((entry, i) => `export * as e${i} from '@kontiki/${entry}';\n`).join(''),
      );
      const options = ['--module', 'node16', '--moduleResolution', 'node16', '--lib', 'es2022,dom', '--noEmit'];
      // An empty folder of types: none are global.
      expect(compile(folder, compiler, options, ['--typeRoots', folder])).toBe('');
    },
  );

  it.each(MODULE_TYPES)('print what their READMEs say, as a %s', async (type) => {
    const folder = join(installed.folder, type);
    const printed = examples.map(async ({ name }) => [name, await run(process.execPath, [`${name}.js`], folder)]);
    expect(Object.fromEntries(await Promise.all(printed))).toEqual(
      Object.fromEntries(examples.map(({ name, output }) => [name, output])),
    );
  });

  it.each(tasks)('print what the further example $name says', async ({ name, output }) => {
    expect(await run(process.execPath, [`${name}.js`], join(installed.folder, 'module'))).toBe(output);
  });

  describe('the client', () => {
    it.each(['bun', 'deno'] as const)('prints what its README says on %s', async (runtime) => {
      const client = examples.find(({ name }) => name === 'client')!;
      expect(await checkRuntime(installed.folder, client, runtime, server.endpoint)).toBe('');
    });

    it('installs nothing else', () => {
      const manifest = readFileSync(join(installed.folder, 'node_modules/@kontiki/client/package.json'), 'utf8');
      expect(JSON.parse(manifest)).not.toHaveProperty('dependencies');
    });

    it('loads without ES modules, as in Jest', async () => {
      const load = ['', '/recipes', '/testing', '/web'].map((entry) => `require('@kontiki/client${entry}');`);
      const args = ['--no-experimental-require-module', '--eval', load.join('')];
      expect(await run(process.execPath, args, installed.folder)).toBe('');
    });
  });
});

describe('the install command of the README', () => {
  it.each(names)('of %s has every package that the example imports', (name) => {
    const { code, installs } = readQuickStart(name);
    const imported = [...code.matchAll(/from '(@kontiki\/[a-z]+)/g)].map(([, each]) => each);
    expect(installs).toEqual(expect.arrayContaining(imported));
  });
});
