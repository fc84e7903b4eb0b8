import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Client, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

/** `kontikictl` as a process: signals, and what the command of `lock` gets. */
const program = join(import.meta.dirname, '../../bin/kontikictl.js');
const SOON = { timeout: 60_000 };
const AS_INIT = 'unshare --user --map-root-user --pid --fork --kill-child';
let server: ServerProcess;
let client: Client;

/** Runs a script of bash in a process group of its own, without a terminal. In it, `$CTL` is the program. */
function bash(script: string) {
  const env = { PATH: process.env['PATH'], CTL: program, ETCDCTL_ENDPOINTS: server.endpoint };
  const child = spawn('bash', ['--norc', '--noprofile', '-c', script], { cwd: server.directory, env, detached: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk.toString('latin1')));
  const ended = once(child, 'close');
  onTestFinished(
    () => void (child.exitCode === null && child.signalCode === null && process.kill(-child.pid!, 'SIGKILL')),
  );
  return { child, ended, output: () => output };
}

async function outputOf(script: string): Promise<string> {
  const { ended, output } = bash(script);
  await ended;
  return output();
}

async function holders(name: string): Promise<number | undefined> {
  const reply = await client.kv.range({ key: Buffer.from(`${name}/`), rangeEnd: Buffer.from(`${name}0`) });
  return reply.ok ? reply.response.kvs.length : undefined;
}

describe.runIf(process.platform === 'linux')('kontikictl', () => {
  beforeAll(async () => {
    server = await ServerProcess.start({ kind: 'kontiki' });
    client = new Client(server.endpoint);
  });

  afterAll(async () => {
    client?.close();
    await server?.dispose();
  });

  it('loads no dependency, and nothing for TLS, compression or other programs, to get a key', async () => {
    // A report of coverage names each script that has run.
    const script = 'NODE_V8_COVERAGE=coverage "$CTL" get missing && cat coverage/*';
    const urls = JSON.parse(await outputOf(script)).result.map(({ url }: { url: string }) => url);
    expect(urls).toContain('node:net');
    const unneeded = /node_modules|^node:(tls|crypto|zlib|child_process|dgram|readline|worker_threads)$/;
    expect(urls.filter((url: string) => unneeded.test(url))).toEqual([]);
  });

  it('keeps a lock through signals that etcdctl ignores, and releases it at one that comes twice', async () => {
    const { child, ended, output } = bash('exec nohup "$CTL" lock held');
    await expect.poll(output, SOON).toContain('held/');
    for (const signal of ['SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGTERM', 'SIGINT'] as const) child.kill(signal);
    expect(await ended).toEqual([0, null]);
    expect(output()).not.toMatch(/debugger/i);
    expect(await holders('held')).toBe(0);
  });

  it('passes nohup on to the command of a lock, and keeps the lock until that has ended', async () => {
    const command = `sh -c 'echo $PPID; until [ -e done ]; do sleep 0.1; done; exit 3'`;
    const { child, ended, output } = bash(`trap '' HUP; nohup "$CTL" lock job -- ${command}; exit $?`);
    await expect.poll(output, SOON).toMatch(/^\d+\n/);
    process.kill(-child.pid!, 'SIGHUP');
    process.kill(Number(output()), 'SIGTERM');
    // Later than a repetition, which is ignored anyway.
    await delay(1500);
    process.kill(Number(output()), 'SIGTERM');
    expect(await holders('job')).toBe(1);
    await outputOf('touch done');
    expect(await ended).toEqual([3, null]);
    expect(await holders('job')).toBe(0);
  });

  it('stops the command of a lost lock with all its processes, and kills those that ignore the request', async () => {
    const stubborn = `(trap "" TERM; echo $ETCD_LOCK_KEY; sleep 600)`;
    const { ended, output } = bash(`exec "$CTL" lock lost -- sh -c 'trap "echo asked; exit" TERM; ${stubborn} & wait'`);
    await expect.poll(output, SOON).toMatch(/^lost\/\w+\n/);
    await outputOf(`"$CTL" lease revoke ${output().slice('lost/'.length)}`);
    // The pipes close only when every process has ended.
    expect(await ended).toEqual([1, null]);
    expect(output()).toMatch(/asked.*Error: session expired/s);
  });

  it.each([
    ['at its start', 'kill -9 $PPID; exec sleep 600', ''],
    ['at its start under nohup', 'kill -9 $PPID; exec sleep 600', 'nohup'],
    [
      'while it starts processes',
      '(while :; do (sleep 600; :) & sleep 0.01; done) & sleep 0.3; kill -9 $PPID; wait',
      '',
    ],
    [
      'after its command has dropped its variables',
      'exec env -i sh -c "sleep 600 & sleep 0.3; kill -9 $PPID; wait"',
      '',
    ],
    ['with its process group', 'setsid sleep 600 & sleep 0.3; kill -9 0', ''],
    [
      'while it stops the command of a lost lock',
      '(trap "" TERM; "$CTL" del "$ETCD_LOCK_KEY"; while kill -0 $$; do sleep 0.05; done; kill -9 $PPID; sleep 600) & wait',
      '',
    ],
  ])('leaves no process of the command if it is killed %s', async (name, script, wrapper) => {
    const { child, ended } = bash(`exec ${wrapper} "$CTL" lock --ttl=60 '${name}' -- sh -c '${script}'`);
    onTestFinished(() => void spawnSync('kill', ['-KILL', '--', `-${child.pid}`]));
    // The pipes close only when every process has ended.
    expect(await ended).toEqual([null, 'SIGKILL']);
  });

  it('does not kill what a command has left running when it ends', async () => {
    const command = `sh -c '(until [ -e released ]; do sleep 0.1; done; echo alive) &'`;
    expect(await outputOf(`"$CTL" lock job -- ${command}; sleep 0.5; touch released`)).toBe('alive\n');
  });

  it.each(['put key </dev/zero', 'txn </dev/zero', 'get key --cacert /dev/zero'])(
    'stops reading at %s',
    async (words) => {
      expect(await outputOf(`ulimit -d 1000000; "$CTL" ${words}`)).toMatch(/^Error: .* has more than \d+ bytes/);
    },
  );

  it('is not thrown out for its pings during a silent call', async () => {
    let received = '';
    const relay = createServer((socket) => {
      const upstream = connect(server.clientPort, '127.0.0.1').on('data', (chunk) => (received += chunk));
      for (const side of [socket, upstream]) side.on('error', () => {});
      socket.pipe(upstream).pipe(socket);
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void relay.close());
    await once(relay, 'listening');
    await client.kv.put({ key: Buffer.from('silent') });
    const endpoint = `ETCDCTL_ENDPOINTS=127.0.0.1:${(relay.address() as AddressInfo).port}`;
    const { output } = bash(`${endpoint} exec "$CTL" watch silent --rev 1 --keepalive-time 20ms`);
    await expect.poll(output, SOON).toContain('PUT');
    await delay(1500);
    expect(received).not.toContain('too_many_pings');
  });

  it('leaves SIGHUP to a command that no terminal can hang up on', async () => {
    expect(await outputOf(`"$CTL" lock job -- sh -c 'trap "echo trapped" HUP; kill -HUP $$'`)).toBe('trapped\n');
  });

  it('gives a command every byte of its arguments and variables', async () => {
    const bytes = Array.from({ length: 255 }, (_, i) => i + 1);
    const word = `$'${bytes.map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('')}'`;
    const text = String.fromCharCode(...bytes);
    expect(await outputOf(`"$CTL" lock job -- printf '%s|' ${word} '' '$(x)'`)).toBe(`${text}||$(x)|`);
    const variables = `A=${word} log.level=${word} "$CTL" lock ${word} -- printenv A log.level ETCD_LOCK_KEY`;
    expect(await outputOf(`env ${variables}`)).toContain(`${text}\n${text}\n${text}/`);
    expect(await outputOf(`"$CTL" lock job -- missing ${word}`)).toContain('"missing": executable file not found');
  });

  it('gives a command the descriptors that it has inherited, and no others', async () => {
    const list = `sh -c 'ls /proc/$$/fd' 3>three 5< <(:) 9</dev/null 40>forty`;
    const direct = await outputOf(list);
    expect(direct.split('\n')).toEqual(expect.arrayContaining(['3', '5', '9', '40']));
    expect(await outputOf(`"$CTL" lock job -- ${list}`)).toBe(direct);
    expect(await outputOf(`nohup "$CTL" lock job -- ${list}`)).toBe(direct);
  });

  it.runIf(spawnSync('sh', ['-c', `${AS_INIT} true`]).status === 0)(
    'ends as the first process of a container',
    async () => {
      await client.kv.put({ key: Buffer.from('watched') });
      const { child, ended, output } = bash(`exec ${AS_INIT} "$CTL" watch watched --rev 1`);
      await expect.poll(output, SOON).toContain('PUT');
      process.kill(Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')), 'SIGTERM');
      expect(await ended).toEqual([143, null]);
    },
  );
});
