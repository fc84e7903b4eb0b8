import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const readme = readFileSync(join(repositoryRoot, 'README.md'), 'utf8');

/** Runs the example of a package on its build, and compares the output with the comment after `console.log`. */
async function checkExample(name: string, localize: (code: string) => string): Promise<void> {
  const examples = [...readme.matchAll(/```js\n(.*?)```/gs)].map(([, code]) => code!);
  const code = examples.find((each) => each.includes(`from '@kontiki/${name}`))!;
  const args = ['--input-type=module', '--eval', localize(code)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: join(repositoryRoot, 'packages', name) });
  expect(stdout).toBe(/console\.log.* \/\/ (.*\n)/.exec(code)![1]);
}

it('the client example of the README prints what it says', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  await checkExample('client', (code) => code.replace(/http:\/\/[^']+/, server.clientUrl));
});

it('the calls of the page "Work with keys" succeed', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const page = readFileSync(join(repositoryRoot, 'docs', 'work-with-keys.md'), 'utf8');
  const calls = [...page.matchAll(/\| `(\w+\(.*?\))` \|/g)].map(([, call]) => `await client.${call};`);
  expect(calls).not.toEqual([]);
  await checkExample('client', (code) =>
    code
      .replace(/http:\/\/[^']+/, server.clientUrl)
      .replace('await client.close', () => `${calls.join('\n')}\n${transactionOf(page)}\nawait client.close`),
  );
});

function transactionOf(page: string): string {
  return /```js\n(.*?)```/s.exec(page)![1]!.replace(/console\.log\((\w+)\); \/\/ true/, 'if (!$1) process.exit(1);');
}

it('the raft example of the README prints what it says', async () => {
  const ports = await freePorts(3);
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-readme-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await checkExample('raft', (code) =>
    code.replace(/710([123])/g, (_, id) => String(ports[id - 1])).replaceAll('data/', `${folder}/`),
  );
});
