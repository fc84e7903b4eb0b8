import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../src/workspace.mjs';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const workflow = read('.github/workflows/test.yml');

it('the workflow installs a Go that can build every module', () => {
  const versionOf = (file: string): string => /^go (\S+)/m.exec(read(file))![1]!;
  const installed = versionOf(/go-version-file: (\S+)/.exec(workflow)![1]!);
  const modules = execFileSync('git', ['ls-files', '*go.mod'], { cwd: root, encoding: 'utf8' }).trim().split('\n');
  expect(modules.filter((file) => versionOf(file).localeCompare(installed, 'en', { numeric: true }) > 0)).toEqual([]);
});

it('the workflow lets tests in user namespaces read the checkout', () => {
  expect(workflow).toMatch(/chmod o\+rx "\$HOME".*matrix\.command/s);
});
