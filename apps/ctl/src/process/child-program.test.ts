import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { runChild } from './child-program.js';

const isWindows = process.platform === 'win32';
let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki child-'));
  const script = join(folder, 'main.cjs');
  writeFileSync(
    script,
    "require('fs').writeFileSync(__dirname + '/args', JSON.stringify(process.argv.slice(2))); process.exit(7);",
  );
  // Like the wrappers that npm installs.
  if (isWindows) writeFileSync(join(folder, 'record.cmd'), `@"${process.execPath}" "%~dp0main.cjs" %*\r\n`);
  else
    writeFileSync(join(folder, 'record'), `#!/bin/sh\nexec "${process.execPath}" "${script}" "$@"\n`, { mode: 0o700 });
});
afterAll(() => rmSync(folder, { recursive: true }));

const run = (...command: string[]): Promise<number> =>
  runChild(command, { env: { WORD: 'expanded' }, isInteractive: false, descriptors: [], ignoresHangup: false });

it.each([
  ['spaces and operators', ['a b', '', 'a&echo b', 'a|b', '(a)', '^', '*', 'folder\\']],
  ['quotes', ['say "a"', '"&echo b', "'"]],
  ['variables', ['$WORD', '!WORD!']],
  ['percent signs', ['%WORD%', '100%']],
])('a script gets %s as text, and returns its exit code', async (_, args) => {
  expect(await run(join(folder, 'record'), ...args)).toBe(7);
  expect(JSON.parse(readFileSync(join(folder, 'args'), 'utf8'))).toEqual(args);
});

it('a line break stays text, or is rejected where cmd.exe would end the command there', async () => {
  const result = run(join(folder, 'record'), 'a\necho b');
  await (isWindows ? expect(result).rejects.toThrow('line breaks') : expect(result).resolves.toBe(7));
});

it('a missing program is an error', async () => {
  // A directory on the PATH that this user cannot read would cause EACCES instead.
  vi.stubEnv('PATH', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(run('kontiki-no-such-program')).rejects.toThrow('not found');
});
