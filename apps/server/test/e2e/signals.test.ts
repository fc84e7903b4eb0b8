import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { getPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, findKontiki, freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';

/** The programs of `kontikid` among the processes of a host: signals, terminals, containers, systemd. */
const SOON = { timeout: 60_000 };
const works = (program: string, ...args: string[]): boolean => spawnSync(program, args).status === 0;
/** Runs a command as the first process of a container. */
const AS_INIT = ['unshare', '--user', '--map-root-user', '--pid', '--fork', '--kill-child'] as const;
const hasNamespaces = works(...AS_INIT, 'true');

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-signals-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}

interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<unknown[]>;
  output(): string;
}

function launch([program, ...args]: readonly string[], { cwd = temporaryFolder(), env = {} } = {}): Running {
  const child = spawn(program!, args, { cwd, env: { PATH: process.env['PATH'], ...env } });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  const ended = once(child, 'close');
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, ended, output: () => output };
}

const kontikid = (...args: string[]): string[] => [process.execPath, findKontiki()!, ...args];
const childOf = (pid: number | undefined): number => Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));

function member(name: string, port: number, peerPorts: Readonly<Record<string, number>>): string[] {
  const cluster = Object.entries(peerPorts).map(([each, peerPort]) => `${each}=http://127.0.0.1:${peerPort}`);
  return kontikid(
    `--name=${name}`,
    `--data-dir=${temporaryFolder()}`,
    ...['listen-client-urls', 'advertise-client-urls'].map((flag) => `--${flag}=http://127.0.0.1:${port}`),
    ...['listen-peer-urls', 'initial-advertise-peer-urls'].map((f) => `--${f}=http://127.0.0.1:${peerPorts[name]}`),
    `--initial-cluster=${cluster.join(',')}`,
  );
}

const answers = (port: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${port}/version`, { headers: { Connection: 'close' } }).then(
    ({ ok }) => ok,
    () => false,
  );

/** Starts a member of a cluster of one. @param before  a program that runs it */
async function startMember(before: readonly string[] = [], cwd?: string): Promise<Running & { port: number }> {
  const [port, peerPort] = (await freePorts(2)) as [number, number];
  const running = launch([...before, ...member('a', port, { a: peerPort })], cwd === undefined ? {} : { cwd });
  await expect.poll(() => answers(port), SOON).toBe(true);
  return { ...running, port };
}

async function startProxy(name: string, target: number, before: readonly string[]) {
  const [port] = (await freePorts(1)) as [number];
  const flags = [`--listen-addr=127.0.0.1:${port}`, `--endpoints=127.0.0.1:${target}`];
  const running = launch([...before, ...kontikid(name, 'start', ...flags)]);
  const client = new Client(`127.0.0.1:${port}`);
  onTestFinished(() => client.close());
  const serves = async (): Promise<boolean> => (await client.kv.put({ key: Buffer.from('a') })).ok;
  await expect.poll(serves, SOON).toBe(true);
  return { ...running, serves };
}

describe.runIf(process.platform === 'linux')('the programs of kontikid', () => {
  it('survive a hangup under nohup, and stop in order at a signal that comes twice', async () => {
    const server = await startMember(['nohup']);
    server.child.kill('SIGHUP');
    for (const name of ['gateway', 'grpc-proxy']) {
      const proxy = await startProxy(name, server.port, ['nohup']);
      proxy.child.kill('SIGHUP');
      expect(await proxy.serves()).toBe(true);
    }
    server.child.stderr!.once('data', () => server.child.kill('SIGINT'));
    server.child.kill('SIGTERM');
    expect(await server.ended).toEqual([null, 'SIGTERM']);
    expect(server.output()).toContain('closed etcd server');
  });

  it.runIf(hasNamespaces)('end with code 0 as the first process of a container', async () => {
    const server = await startMember(AS_INIT);
    const proxies = [
      await startProxy('gateway', server.port, AS_INIT),
      await startProxy('grpc-proxy', server.port, AS_INIT),
    ];
    for (const { child, ended } of [...proxies, server]) {
      process.kill(childOf(child.pid), 'SIGTERM');
      expect(await ended).toEqual([0, null]);
    }
  });
});

describe.runIf(process.platform === 'linux')('a member', () => {
  it.runIf(hasNamespaces)('that is the first process of a container stops while it waits for its cluster', async () => {
    const [port, a, b] = (await freePorts(3)) as [number, number, number];
    const { child, ended, output } = launch([...AS_INIT, ...member('a', port, { a, b })]);
    await expect.poll(output, SOON).toContain('added member');
    process.kill(childOf(child.pid), 'SIGTERM');
    expect(await ended).toEqual([0, null]);
    expect(output()).toContain('closed etcd server');
  });

  it.runIf(works('script', '--version'))('stops in order when its terminal is closed', async () => {
    const [port, a] = (await freePorts(2)) as [number, number];
    const log = join(temporaryFolder(), 'log');
    const command = ['exec', ...member('a', port, { a }), `--log-outputs=stderr,${log}`].join(' ');
    const { child } = launch(['script', '--quiet', '--command', command, '/dev/null']);
    await expect.poll(() => answers(port), SOON).toBe(true);
    child.kill('SIGKILL');
    await expect.poll(() => readFileSync(log, 'utf8'), SOON).toMatch(/"SIGHUP".*closed etcd server/s);
  });

  it('needs neither its working directory nor a reader of its log, and lowers the priority of no thread', async () => {
    const cwd = join(temporaryFolder(), 'gone');
    mkdirSync(cwd);
    const { child, ended, port } = await startMember([], cwd);
    rmdirSync(cwd);
    child.stderr!.destroy();
    const client = new Client(`127.0.0.1:${port}`);
    onTestFinished(() => client.close());
    // Both start a thread.
    expect(await client.auth.userAdd({ name: 'root', password: 'secret' })).toMatchObject({ ok: true });
    const snapshot = client.raw.duplex('/etcdserverpb.Maintenance/Snapshot', () => {});
    snapshot.send(new Uint8Array(0));
    snapshot.end();
    expect(await snapshot.ended).toMatchObject({ code: 0 });
    const priorities = readdirSync(`/proc/${child.pid}/task`).map((thread) => getPriority(Number(thread)));
    expect(new Set(priorities)).toEqual(new Set([getPriority()]));
    child.kill('SIGTERM');
    expect(await ended).toEqual([null, 'SIGTERM']);
  });

  it.runIf(works('python3', '--version'))('tells systemd that it is ready only when there is a quorum', async () => {
    const socket = join(temporaryFolder(), 'notify');
    const systemd = launch(['python3', join(repositoryRoot, 'tools/acceptance/python/notify_socket.py'), socket]);
    await expect.poll(systemd.output, SOON).toContain('listening');
    const [portA, portB, a, b] = (await freePorts(4)) as [number, number, number, number];
    launch(member('a', portA, { a, b }), { env: { NOTIFY_SOCKET: socket } });
    await expect.poll(systemd.output, SOON).toMatch(/waiting for a quorum|READY=1/);
    expect(await answers(portA)).toBe(true);
    expect(systemd.output()).not.toContain('READY=1');
    launch(member('b', portB, { a, b }));
    await expect.poll(systemd.output, SOON).toContain('READY=1');
  });

  it.runIf(works('python3', '--version')).each(['gateway', 'grpc-proxy'])(
    '%s tells systemd that it listens',
    async (name) => {
      const socket = join(temporaryFolder(), 'notify');
      const systemd = launch(['python3', join(repositoryRoot, 'tools/acceptance/python/notify_socket.py'), socket]);
      await expect.poll(systemd.output, SOON).toContain('listening');
      const [own, target] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
      launch(kontikid(name, `--listen-addr=${own}`, `--endpoints=${target}`, 'start'), {
        env: { NOTIFY_SOCKET: socket },
      });
      await expect.poll(systemd.output, SOON).toContain('READY=1');
    },
  );
});
