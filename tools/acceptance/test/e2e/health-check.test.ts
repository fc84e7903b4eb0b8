/** The image's health check, with each way of configuring a member. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';

const SCRIPT = join(repositoryRoot, 'deploy', 'health.mjs');
const AS_INIT = ['--user', '--map-root-user', '--pid', '--fork', '--mount-proc'];
const HEALTHY = { status: 0, stderr: '' };
const cwd = mkdtempSync(join(tmpdir(), 'kontiki-health-'));
const folder = join(cwd, 'cluster');
let member: ChildProcess;
let port: number;

/** @param initArgs  the end of the command line of process 1 */
async function check(env: NodeJS.ProcessEnv, initArgs?: readonly string[]): Promise<typeof HEALTHY> {
  const options = { cwd: folder, env: { PATH: process.env['PATH'], ...env } };
  const child = initArgs
    ? spawn('unshare', [...AS_INIT, 'sh', '-c', '"$0" "$1"; exit $?', process.execPath, SCRIPT, ...initArgs], options)
    : spawn(process.execPath, [SCRIPT], options);
  const [stderr, [status]] = await Promise.all([child.stderr.toArray(), once(child, 'close')]);
  return { status, stderr: stderr.join('') };
}

beforeAll(async () => {
  const ports = await freePorts(2);
  port = ports[0]!;
  const kontikictl = (...args: string[]): unknown =>
    execFileSync(join(repositoryRoot, 'bin', 'kontikictl'), args, { cwd, stdio: 'pipe' });
  kontikictl('cluster', 'init', `m1=127.0.0.1:${ports.join(':')}`);
  member = spawn(join(repositoryRoot, 'bin', 'kontikid'), ['--config-file=m1/config.yml'], {
    cwd: folder,
    stdio: 'ignore',
  });
  kontikictl('cluster', 'enable-auth', '--dial-timeout=60s', '--command-timeout=60s');
});

afterAll(async () => {
  if (member?.kill('SIGKILL')) await once(member, 'exit');
  rmSync(cwd, { recursive: true });
});

it.each(['ETCD', 'KONTIKI'])('follows %s_CONFIG_FILE, which replaces all other variables', async (prefix) => {
  const env = { [`${prefix}_CONFIG_FILE`]: 'm1/config.yml', ETCD_LISTEN_METRICS_URLS: 'unix://ignored' };
  expect(await check(env)).toEqual(HEALTHY);
});

it.each(['ETCD', 'KONTIKI'])('presents the certificate that the %s variables name', async (prefix) => {
  const url = { [`${prefix}_LISTEN_CLIENT_URLS`]: `https://0.0.0.0:${port}` };
  const files = { [`${prefix}_CERT_FILE`]: 'm1/member.crt', [`${prefix}_KEY_FILE`]: 'm1/member.key' };
  expect(await check({ ...url, ...files })).toEqual(HEALTHY);
  expect(await check(url)).toEqual({ status: 1, stderr: expect.stringContaining('listen-metrics-urls') });
});

it.skipIf(spawnSync('unshare', [...AS_INIT, 'true']).status !== 0)('follows the flags of the container', async () => {
  expect(await check({}, ['kontikid', '--config-file', 'm1/config.yml'])).toEqual(HEALTHY);
  const flags = ['--client-cert-auth', `-listen-client-urls=https://localhost:${port}`, '--cert-file', 'm1/member.crt'];
  expect(await check({ ETCD_KEY_FILE: 'm1/member.key' }, ['--', '/usr/local/bin/etcd', ...flags])).toEqual(HEALTHY);
});

it('prefers a listener without TLS, and passes only while /livez does', async () => {
  let status = 200;
  const server = createServer(({ url }, response) => response.writeHead(url === '/livez' ? status : 404).end());
  onTestFinished(() => void server.close());
  await once(server.listen(join(folder, 'plain')), 'listening');
  const settings = `listen-client-urls: https://127.0.0.1:${port}\nlistenMetricsUrls:\n  - unix://plain\n`;
  writeFileSync(join(folder, 'other.yml'), settings);
  const env = { ETCD_CONFIG_FILE: 'other.yml' };
  expect(await check(env)).toEqual(HEALTHY);
  status = 503;
  expect(await check(env)).toEqual({ status: 1, stderr: expect.stringContaining('503') });
  await once(server.close(), 'close');
  expect(await check(env)).toEqual({ status: 1, stderr: expect.stringContaining('unix://plain') });
});
