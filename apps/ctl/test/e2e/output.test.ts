import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from '../in-process.js';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
const run = (command: string): { readonly status: number | null; readonly stderr: string } =>
  spawnSync('sh', ['-c', command, 'sh', process.execPath, program], { encoding: 'utf8' });

/** Writing to it fails as to a full disk. */
const FULL = '/dev/full';

it.skipIf(!existsSync(FULL))('output that is lost is an error', () => {
  const message = expect.stringMatching(/^Error: cannot write the output: ENOSPC/);
  expect(run(`"$1" "$2" version > ${FULL}`)).toMatchObject({ status: 1, stderr: message });
});

it.skipIf(process.platform === 'win32')('a reader that has had enough is none', () => {
  expect(run(`{ "$1" "$2" options; echo $? >&2; } | true`)).toMatchObject({ stderr: '0\n' });
});

it.skipIf(process.platform === 'win32')(
  'without a reader, a change is completed or fails, and a watch ends',
  async () => {
    const server = await ServerProcess.start({ kind: 'kontiki' });
    onTestFinished(() => server.dispose());
    const endpoints = `--endpoints=${server.endpoint}`;
    const unread = (line: string, input = ''): string =>
      run(`printf '${input}' | { "$1" "$2" ${endpoints} ${line}; echo $? >&2; } | true`).stderr;
    // It prints prompts before it writes.
    expect(unread('txn --interactive', '\nput a written\n\n\n')).toBe('0\n');
    expect((await runInProcess([endpoints, 'get', 'a'])).stdout).toContain('written');
    expect(unread('txn --interactive', '\nput a 1\nput a 2\n\n\n')).toMatch(/duplicate key.*\n1\n$/);
    expect(unread('watch a --rev=1')).toBe('0\n');
  },
);
