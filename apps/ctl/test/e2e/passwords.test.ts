import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Client, ok, ServerProcess, until } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
/** In UTF-16, one byte of 上 is that of a newline. */
const PASSWORD = ' several 上 words ';
const ROOT = { ETCDCTL_USER: 'root:root' };
let server: ServerProcess;
let client: Client;

function kontikictl(command: string, env: Readonly<Record<string, string>>, input: string | Buffer = ''): object {
  const flags = [`--endpoints=${server.endpoint}`, '--dial-timeout=1m', '--command-timeout=1m'];
  const { status, stderr } = spawnSync(process.execPath, [program, ...flags, ...command.split(' ')], { env, input });
  return { status, stderr: stderr.toString() };
}

const SUCCESS = { status: 0, stderr: '' };
const logsIn = async (name: string, password: string): Promise<boolean> =>
  (await client.auth.authenticate({ name, password })).ok;

beforeAll(async () => {
  server = await ServerProcess.start({ kind: 'kontiki', flags: ['--bcrypt-cost=4'] });
  client = new Client(server.endpoint);
  for (const [name, password] of [
    ['root', 'root'],
    ['admin', PASSWORD],
    ['ann', 'old'],
  ] as const) {
    await client.auth.userAdd({ name, password });
    await client.auth.userGrantRole({ user: name, role: 'root' });
  }
  await client.auth.authEnable({});
});
afterAll(async () => {
  client?.close();
  await server?.dispose();
});

it.each([
  ['add', 'lf', `${PASSWORD}\nnext line\n`],
  ['add', 'no-newline', PASSWORD],
  ['add', 'utf-16', Buffer.from(`\ufeff${PASSWORD}\r\n`, 'utf16le')],
  ['passwd', 'ann', `\ufeff${PASSWORD}\r\n`],
])('user %s %s --interactive=false takes the whole first line', async (command, name, input) => {
  expect(kontikictl(`user ${command} ${name} --interactive=false`, ROOT, input)).toEqual(SUCCESS);
  expect(await logsIn(name, PASSWORD)).toBe(true);
});

it('empty input does not become a password', () => {
  expect(kontikictl('user add empty --interactive=false', ROOT)).toEqual({
    status: 128,
    stderr: expect.stringContaining('empty password'),
  });
});

it('each prompt takes one line of a pipe', async () => {
  const input = Buffer.from(`\ufeffnew one\r\nnew one\r\n${PASSWORD}`, 'utf16le');
  expect(kontikictl('user add asked', { ETCDCTL_USER: 'admin' }, input)).toEqual(SUCCESS);
  expect(await logsIn('asked', 'new one')).toBe(true);
});

it.each([{ ETCDCTL_USER: 'admin', ETCDCTL_PASSWORD: `${PASSWORD}\n` }, { ETCDCTL_USER: `admin:${PASSWORD}\r\n` }])(
  'a final newline in %j is not part of the password',
  (env) => expect(kontikictl('user list', env)).toEqual(SUCCESS),
);

it('lease keep-alive and watch log in again after a restart has invalidated their tokens', async () => {
  const { token } = await ok(client.auth.authenticate({ name: 'root', password: 'root' }));
  const { header } = await ok(client.lease.leaseGrant({ ID: 1n, TTL: 600 }, { metadata: { token } }));
  const printed = ['', ''];
  for (const [i, command] of ['lease keep-alive 1', `watch key --rev=${header!.revision}`].entries()) {
    const args = [program, `--endpoints=${server.endpoint}`, '--dial-timeout=1m', ...command.split(' ')];
    const child = spawn(process.execPath, args, { env: ROOT });
    onTestFinished(() => void child.kill());
    child.stdout.on('data', (text) => (printed[i] += text));
  }
  const expectBothToWork = async (value: string) => {
    expect(kontikictl(`put key ${value}`, ROOT)).toEqual(SUCCESS);
    await expect.poll(() => printed).toEqual([expect.stringContaining('keepalived'), expect.stringContaining(value)]);
  };
  await expectBothToWork('before');
  await server.stop();
  printed.fill('');
  server.launch();
  await until(() => logsIn('root', 'root'));
  await expectBothToWork('after');
});
