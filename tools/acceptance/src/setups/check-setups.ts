import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { build, transformSync } from 'esbuild';
import { MEMBER_SAMPLE } from '../bundle.js';
import { compile, compilerVersion } from '../compile.js';
import { run } from '../examples.js';
import { scenarioProgram } from './program.js';
import { SCENARIOS } from './scenarios.js';

/** The packages that the project installs from tarballs. */
export const SETUP_PACKAGES: readonly string[] = [
  ...['raft', 'wal', 'mvcc', 'lease', 'auth', 'client'].map((name) => `@kontiki/${name}`),
  'kontiki',
];
/** The packages that it installs from the registry. */
export const SETUP_TOOLS: readonly string[] = [
  ...['jest@30.5.2', 'vitest@5.1.2', 'webpack@5.114.6'],
  ...['level@10.0.0', 'memory-level@3.1.0', '@types/node@26.6.13'],
];

/** Records a result. `problem` is empty if the check passed. */
type Check = (row: string, column: string, problem: string) => void;

const fakeTimersOf = (api: string): string =>
  `${api}.useFakeTimers();
  await runScenario(name, (ms) => ${api}.advanceTimersByTimeAsync(ms)).finally(() => ${api}.useRealTimers());`;

/** Each with its default configuration. The arguments are relative to a folder in the project. */
const RUNNERS = {
  Jest: { args: ['../node_modules/jest/bin/jest.js'], isCommonJs: true, imports: '', fake: fakeTimersOf('jest') },
  Vitest: {
    args: ['../node_modules/vitest/vitest.mjs', 'run'],
    isCommonJs: false,
    imports: `import { test, vi } from 'vitest';`,
    fake: fakeTimersOf('vi'),
  },
  'node:test': {
    args: ['--test'],
    isCommonJs: true,
    imports: `import { mock, test } from 'node:test';`,
    // As in docs/reference/packages.md.
    fake: `
      mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] });
      mock.method(performance, 'now', () => Date.now());
      const advance = async (ms) => {
        for (let left = ms; left > 0; left -= 100) {
          mock.timers.tick(Math.min(left, 100));
          await new Promise(setImmediate);
        }
      };
      await runScenario(name, advance).finally(() => mock.reset());`,
  },
};

/** Each writes `main.js`. @returns its errors and warnings */
const BUNDLERS: Readonly<Record<string, (entry: string, target: string) => Promise<string>>> = {
  esbuild: (entry, target) =>
    build({ entryPoints: [entry], bundle: true, platform: 'node', outdir: target, logLevel: 'silent' }).then(
      () => '',
      String,
    ),
  webpack(entry, target) {
    // Minifying would take most of the time of these checks.
    const options = { mode: 'production', target: 'node', optimization: { minimize: false } };
    const config = JSON.stringify({ ...options, entry, output: { path: target } });
    const report = `(error, stats) => {
      if (error || stats.hasErrors() || stats.hasWarnings()) console.log(error ?? stats.toString('errors-warnings'));
    }`;
    return run(process.execPath, ['--eval', `require('webpack')(${config}, ${report})`], join(entry, '..'), TIMEOUT_MS);
  },
};
const TIMEOUT_MS = 300_000;

/** Runs the scenarios under each test runner, with real and with fake timers. */
export async function checkTestRunners(project: string, check: Check): Promise<void> {
  for (const [runner, { args, isCommonJs, imports, fake }] of Object.entries(RUNNERS)) {
    const bodies = { [runner]: 'await runScenario(name);', [`${runner}, fake timers`]: fake };
    for (const [column, body] of Object.entries(bodies)) {
      const tests = `for (const name of names) test(name, async () => {${body}}, 30_000);`;
      const folder = writeProgram(
        project,
        'all.test.js',
        imports + (await scenarioProgram('disk')) + tests,
        isCommonJs,
      );
      record(folder, column, await run(process.execPath, args, folder, TIMEOUT_MS), check);
    }
  }
}

/** Bundles the scenarios and an embedded server, and runs them in a place without `node_modules`. */
export async function checkBundlers(project: string, check: Check): Promise<void> {
  for (const [bundler, bundle] of Object.entries(BUNDLERS)) {
    const runBundled = async (code: string, isCommonJs: boolean, use: (output: string, folder: string) => void) => {
      const entry = join(writeProgram(project, 'main.js', code, isCommonJs), 'main.js');
      const target = mkdtempSync(join(tmpdir(), 'kontiki-bundled-'));
      try {
        const problems = await bundle(entry, target);
        // webpack writes the paths of installed files into a bundle, which must not depend on them.
        const [installed, hidden] = [join(project, 'node_modules'), join(project, 'hidden')];
        renameSync(installed, hidden);
        const output = problems || (await run(process.execPath, ['main.js'], target));
        renameSync(hidden, installed);
        use(output, target);
      } finally {
        rmSync(target, { recursive: true });
      }
    };
    const main = 'for (const name of names) runScenario(name).catch((error) => console.error(name, error));';
    for (const load of ['import', 'require']) {
      await runBundled((await scenarioProgram('memory')) + main, load === 'require', (output, folder) =>
        record(folder, `${bundler}, ${load}`, output, check),
      );
    }
    await runBundled(MEMBER_SAMPLE.code, false, (output) =>
      check('kontiki', `${bundler}, import`, output === MEMBER_SAMPLE.output ? '' : `it prints:\n${output}`),
    );
  }
}

/** Compiles the Level example of raft's README, and one with `startRaftLevel`, without `skipLibCheck` and `types`. */
export function checkLevelTypes(project: string, check: Check): void {
  const readme = readFileSync(join(repositoryRoot, 'packages', 'raft', 'README.md'), 'utf8');
  const examples = {
    'raft/abstract-level': /```ts\n(import \{ ReplicatedLevel [\s\S]*?)```/.exec(readme)![1]!,
    'raft/level': `import { startRaftLevel } from '@kontiki/raft/level'; import { Level } from 'level';
      startRaftLevel({ id: 1n, peers: {}, directory: 'raft', store: new Level('store') }).then((db) => db.get('a'));`,
  };
  for (const [row, code] of Object.entries(examples)) {
    const folder = writeProgram(project, 'example.ts', code, false);
    for (const compiler of ['oldest', 'newest'] as const) {
      const problems = compile(folder, compiler, ['--module', 'nodenext', '--noEmit'], []);
      check(row, `TypeScript ${compilerVersion(compiler)}`, problems);
    }
  }
}

/** @returns a new folder in the project, with the program and a manifest */
function writeProgram(project: string, name: string, code: string, isCommonJs: boolean): string {
  const folder = mkdtempSync(join(project, 'setup-'));
  writeFileSync(join(folder, 'package.json'), '{}\n');
  writeFileSync(join(folder, name), isCommonJs ? transformSync(code, { format: 'cjs' }).code : code);
  return folder;
}

/** Records which scenarios have passed in a folder. None has if the program failed after all of them, as by a late error. */
function record(folder: string, column: string, output: string, check: Check): void {
  const file = join(folder, 'passed');
  const passed = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const names = Object.keys(SCENARIOS);
  const missing = names.filter((name) => !passed.includes(name));
  const failed = missing.length === 0 && output.includes('Command failed') ? names : missing;
  for (const name of names) {
    const problem = name === failed[0] ? `it prints:\n${output}` : `see ${failed[0]}`;
    check(name, column, failed.includes(name) ? problem : '');
  }
}
