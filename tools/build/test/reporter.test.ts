import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startVitest } from 'vitest/node';
import Summary from '../src/vitest/reporter.js';
import { timeSummary } from '../src/vitest/time-summary.js';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-reporter-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Returns the lines of a run with these test files that follow the slowest files, and whether it failed. */
async function run(files: Record<string, string>, { allowedSkips = '', project = 'slow' } = {}) {
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(directory, name), `const { describe, it, beforeAll } = globalThis;\n${text}`);
  }
  const lines: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((line: string) => void lines.push(line));
  const exitCode = process.exitCode;
  const vitest = await startVitest('test', [], {
    root: directory,
    config: false,
    globals: true,
    watch: false,
    name: project,
    reporters: [new Summary({ allowedSkips })],
  });
  await vitest.close();
  log.mockRestore();
  const failed = process.exitCode === 1;
  process.exitCode = exitCode;
  return { lines: lines.slice(lines.findIndex((line) => line.includes('slowest:')) + 1), failed };
}

const closingLine = async (files: Record<string, string>) => (await run(files)).lines.at(-1);

const good = "it('a', () => {}); describe('s', () => { it('b', () => {}); });";

it('counts what passed, failed and was skipped', async () => {
  const mixed = "it('a', () => {}); it('b', () => { throw new Error('b'); }); it.skip('c', () => {}); it.todo('d');";
  const { lines } = await run({ 'mixed.test.js': mixed, 'good.test.js': good });
  expect(lines.at(-1)).toBe('3 passed, 1 failed, 2 skipped');
});

it('adds up all files of each project, and lists only the slowest', () => {
  const files = [
    { project: 'slow', path: 'a', durationMs: 2000 },
    { project: 'e2e', path: 'b', durationMs: 500 },
    { project: 'e2e', path: 'c', durationMs: 10_000 },
  ];
  expect(timeSummary(files, 2).split(/\n */)).toEqual([
    'projects:',
    '10.5 s  e2e (2 files)',
    '2.0 s  slow (1 file)',
    'slowest:',
    '10.0 s  c',
    '2.0 s  a',
  ]);
});

it('names the command that installs each missing program, if tests were skipped', async () => {
  mkdirSync(join(directory, '.setup', 'etcd'), { recursive: true });
  const { lines } = await run({ 'skipped.test.js': "it.skip('a', () => {});" });
  expect(lines).toContain('  Helm: run tools/setup/install-helm.sh');
  expect(lines.join()).not.toContain('install-etcd.sh');
});

it('says so shortly when all is well', async () => {
  expect(await closingLine({ 'good.test.js': good })).toBe('2 passed, 0 failed');
});

it('counts a file that does not load, and a hook that fails, as failures', async () => {
  const hook = "describe('s', () => { beforeAll(() => { throw new Error('hook'); }); it('a', () => {}); });";
  const broken = { 'hook.test.js': hook, 'broken.test.js': 'import "./nowhere.js";', 'good.test.js': good };
  expect(await closingLine(broken)).toBe('2 passed, 2 failed, 1 skipped');
});

it('fails a test that passes only at the second attempt', async () => {
  const unsteady =
    "let attempts = 0; it('a', { retry: 1 }, () => { if (attempts++ === 0) throw new Error('first'); });";
  expect(await run({ 'unsteady.test.js': unsteady })).toEqual({
    lines: ['passed only at the second attempt: unsteady.test.js > a', '0 passed, 1 failed'],
    failed: true,
  });
});

it('with a list of allowed skips, fails every other skip', async () => {
  const allowedSkips = join(directory, 'skips.json');
  writeFileSync(allowedSkips, JSON.stringify([{ reason: 'needs Windows', tests: ['skipped.test.js > a'] }]));
  const listed = "it.skip('a', () => {});";
  expect(await run({ 'skipped.test.js': listed }, { allowedSkips })).toMatchObject({ failed: false });
  const others = "it('ab', ({ skip }) => skip()); describe.skip('s', () => it('a', () => {}));";
  const { lines, failed } = await run({ 'skipped.test.js': listed + others }, { allowedSkips });
  expect(lines).toContain(`skipped, but not listed in ${allowedSkips}: skipped.test.js > ab`);
  expect([lines.at(-1), failed]).toEqual(['0 passed, 2 failed, 1 skipped', true]);
});

it('ends the quick tier with the command for the full one', async () => {
  const { lines } = await run({ 'good.test.js': `${good} it.skip('c', () => {});` }, { project: 'quick' });
  expect(lines).toEqual(['2 passed, 0 failed, 1 skipped', expect.stringContaining('npm run test:full')]);
});

it('counts an error nobody caught', async () => {
  const stray =
    "it('a', () => { setTimeout(() => { throw new Error('stray'); }); return new Promise((r) => setTimeout(r, 50)); });";
  expect(await closingLine({ 'stray.test.js': stray })).toBe('1 passed, 1 failed');
});
