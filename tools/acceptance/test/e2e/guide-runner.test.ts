import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { SessionOptions } from '../../src/guides/guide-session.js';
import { runGuide, runSessions } from '../../src/guides/run-guide.js';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-guides-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

async function run(lines: readonly string[], options?: SessionOptions): Promise<void> {
  writeFileSync(join(folder, 'small.md'), lines.join('\n'));
  await runGuide(join(folder, 'small.md'), options);
}

it('a guide whose commands print what it says passes', async () => {
  await run([
    'Variables and jobs are kept from block to block, and paths are those of the guide:',
    '```sh',
    'echo 127.0.0.1:2379 > /var/lib/address',
    '(until [ -e printed ]; do sleep 0.1; done; echo from the background) &',
    'cat /var/lib/address; ls /var/lib/address; touch printed',
    '```',
    '```text',
    '127.0.0.1:2379',
    '/var/lib/add…',
    'from the background',
    '```',
    '```sh fails',
    'ls /var/lib/nothing',
    '```',
    '',
    '```text',
    '…',
    '…No such file or directory',
    '```',
  ]);
});

it('a wrong command is reported with its line, itself and the output', async () => {
  const guide = [
    '# Small',
    '',
    '```sh',
    'true',
    '```',
    '',
    '```sh',
    'echo before',
    'ls \\',
    '  /var/lib/nothing',
    'echo after',
    '```',
  ];
  await expect(run(guide)).rejects.toThrow(
    /^small\.md:9: failed with status 2\n {2}ls \\\noutput:\n {2}before\n {2}ls: .*'\/var\/lib\/nothing'.*$/,
  );
});

it('a section of another guide is followed where the guide names it', async () => {
  writeFileSync(
    join(folder, 'other.md'),
    '# Other\n```sh\nfalse\n```\n## Its start\n```sh\nx=1$x\n```\n## Its end\n```sh\nfalse\n```\n',
  );
  const other = '<!-- continues other.md#its-start -->';
  await run([other, '```sh\nx=2$x\n```', other, '```sh\necho $x\n```', '```text\n121\n```']);
});

it('wrong output is reported with the line that is missing', async () => {
  const guide = ['```sh', 'echo one; echo two', '```', '```text', 'one', 'three', '```'];
  await expect(run(guide, { outputMs: 0 })).rejects.toThrow(
    'small.md:6: this line is not in the output\n  three\noutput:\n  one\n  two',
  );
});

it('a terminal session is typed, whether its commands succeed or not', async () => {
  const page = join(folder, 'session.md');
  const session = (output: string): string =>
    ['```sh', 'false', '```', '```console', '$ x=1', '$ echo $x; ls nothing', output, '…', '$ true', '```'].join('\n');
  writeFileSync(page, session('1'));
  await runSessions([page]);
  writeFileSync(page, session('2'));
  await expect(runSessions([page], { outputMs: 0 })).rejects.toThrow('session.md:7: this line is not in the output');
});

it('a command that should fail and does not is reported', async () => {
  await expect(run(['```sh fails', 'true', '```'])).rejects.toThrow('small.md:2: succeeded, but should fail');
});

it('a command that does not end is reported, and ended', async () => {
  await expect(run(['```sh', 'sleep 1000', '```'], { timeoutMs: 500 })).rejects.toThrow(
    'small.md:2: does not end in time\n  sleep 1000',
  );
});

it('processes may not be ended by name', async () => {
  await expect(run(['```sh', 'true', 'kill "$(pidof etcd)"', '```'])).rejects.toThrow(
    'small.md:3: ends processes by name',
  );
});

it('other machines may not be named', async () => {
  await expect(run(['```sh', 'curl http://127.0.0.1:2379 https://192.0.2.1/', '```'])).rejects.toThrow(
    'small.md:2: names another machine',
  );
});

it('ends a process that has left the session, as the services of a deployment do', async () => {
  const mark = `60.${process.pid}`;
  await run([
    '```sh',
    `setsid sh -c 'touch left; exec sleep ${mark}' &`,
    'until [ -e left ]; do sleep 0.05; done',
    '```',
  ]);
  expect(spawnSync('sh', ['-c', 'cat /proc/[0-9]*/cmdline']).stdout.toString()).not.toContain(mark);
});
