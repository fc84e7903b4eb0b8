import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../src/workspace.mjs';

const output = (program: string, ...args: string[]) =>
  execFileSync(program, args, { cwd: root, encoding: 'utf8', env: { ...process.env, KONTIKI_THOROUGH: '1' } });

it('every test file is in exactly one project, and every smoke test is quick', () => {
  const listed: { file: string; projectName: string }[] = JSON.parse(
    output(process.execPath, 'node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'),
  );
  const files = output('git', 'ls-files', '--cached', '--others', '--exclude-standard', '*.test.*')
    .split('\n')
    .filter((file) => /\.test\.[cm]?[jt]sx?$/.test(file))
    .map((file) => join(root, file))
    .filter((file) => existsSync(file));
  expect(listed.map(({ file }) => join(file)).sort()).toEqual(files.sort());
  const smoke = listed.filter(({ file }) => file.endsWith('.smoke.test.ts'));
  expect(new Set(smoke.map(({ projectName }) => projectName))).toEqual(new Set(['quick']));
});
