import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { routeOf } from '../../src/certificates/routes.js';
import { openTunnel } from '../../src/commands/tunnel.js';
import type { Service } from '../../src/deploy/plan/model.js';
import { installPackage } from '../../src/deploy/remote/machine.js';
import { relay } from '../../src/deploy/remote/relay.js';
import { CHUNK_BYTES, RemoteShell } from '../../src/deploy/remote/remote-shell.js';
import serveScript from '../../src/deploy/remote/scripts/serve.sh?raw';
import { UnreachableError } from '../../src/deploy/remote/ssh.js';
import { openSite } from '../../src/deploy/run/site.js';
import { Workbench } from '../certificates/workbench.js';

const canUnshare = spawnSync('unshare', ['--map-root-user', '--mount', 'true']).status === 0;
/** A machine whose user is not root, has the password `secret`, and greets at each login. */
const PROGRAMS = {
  ssh: `printf '%s\\n' "$@" >> "$(dirname "$0")/arguments"
    [[ $* != *down* ]] || { echo $'Host key\\r\\nverification failed.' >&2; exit 255; }
    [[ $* != *'-- 127.0.0.2 '* ]] || exit 255
    [[ $* != *127.0.0.2* || ! -e $(dirname "$0")/is-off ]] || { echo 'bash: /dev/tcp/host: No route to host' >&2; exit 1; }
    [[ $* != *verbose* ]] || printf 'debug1: Sending command: %s\\r\\n' "\${!#}" >&2
    if [[ $* = *confirm* ]]; then
      printf 'To log in, visit this page\\r\\n' >&2
      until [ -e "$(dirname "$0")/confirmed" ]; do sleep 0.05; done
    fi
    printf 'Welcome\\nto this machine'
    run=$(mktemp -d "$(dirname "$0")/run.XXXXXX") prepare=true
    [[ $* != *full-disk* ]] || prepare='mount -t tmpfs -o size=4k full /var/tmp && head -c 4096 /dev/zero > /var/tmp/all'
    exec unshare --map-root-user --mount sh -c 'mount --bind "$1" /run && eval "$2" && exec sh -c "$3"' sh "$run" "$prepare" "\${!#}"`,
  id: 'echo 1000',
  sudo: `for try in 1 2 3; do
      printf %s "$3" >&2
      read -r password || break
      [ "$password" != secret ] || PATH=/usr/bin:/bin exec "\${@:4}"
    done
    echo 'sudo: incorrect password' >&2; exit 1`,
};

describe.skipIf(!canUnshare)('a remote shell', () => {
  let bench: Workbench;
  const open = (passwords: string[], machine = 'm1') =>
    RemoteShell.open(machine, {
      user: '',
      controlPath: bench.at('100%'),
      askPassword: async () => passwords.shift() ?? '',
      report: (text) => text.includes('visit this page\n') && bench.write('confirmed', ''),
    });
  beforeEach(() => {
    bench = new Workbench();
    for (const [name, text] of Object.entries(PROGRAMS)) bench.write(name, `#!/bin/bash\n${text}\n`);
    spawnSync('chmod', ['+x', ...Object.keys(PROGRAMS)], { cwd: bench.path });
    vi.stubEnv('PATH', `${bench.path}:${process.env.PATH}`);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    bench[Symbol.dispose]();
  });

  it('asks for the password of sudo until it is right, and passes bytes and errors unchanged', async () => {
    await using shell = await open(['wrong', 'secret']);
    const bytes = Buffer.from(Array.from({ length: 300_000 }, (_, i) => i % 256));
    const [echoed, text] = await Promise.all([shell.run('cat', bytes), shell.run('echo "数据"')]);
    expect([echoed.equals(bytes), text.toString()]).toEqual([true, '数据\n']);
    await expect(shell.run('echo broken >&2; false; echo continued >&2')).rejects.toThrow(/^broken$/);
    expect(bench.read('arguments')).not.toMatch(/HostKey|KnownHosts|secret/i);
  });

  it.each([false, true])('holds the lock of the machine unless it only reads: %s', async (onlyReads) => {
    const options = { user: '', controlPath: undefined, askPassword: async () => 'secret', onlyReads };
    await using shell = await RemoteShell.open('m1', options);
    const state = await shell.run('flock -n /run/kontiki-deploy.lock echo free || echo held');
    expect(String(state)).toBe(onlyReads ? 'free\n' : 'held\n');
  });

  it('gives up a login that waits when its signal is aborted', async () => {
    const options = { user: '', controlPath: undefined, askPassword: async () => '', isBatch: true };
    const stop = new AbortController();
    const opening = RemoteShell.open('confirm', { ...options, signal: stop.signal, report: () => stop.abort() });
    await expect(opening).rejects.toThrow();
    expect(bench.read('arguments')).toContain('BatchMode=yes');
  });

  it('takes no debugging output of ssh for the prompt of sudo', async () => {
    const passwords = ['secret', 'unused'];
    await using _ = await open(passwords, 'verbose');
    expect(passwords).toEqual(['unused']);
  });

  it('shows what ssh prints while the login waits for the user', async () => {
    await using shell = await open(['secret'], 'confirm');
    expect(String(await shell.run('echo in'))).toBe('in\n');
  });

  it('asks once for a password that the machines share', async () => {
    const askSecret = vi.fn(async () => 'secret');
    const host = { stdin: { askSecret }, stdout: { write() {}, flushed() {} }, stderr: { write() {} } };
    const services = ['m1', 'm2', 'm3'].map((machine) => ({ machine }) as Service);
    await using machines = await openSite(host as never, undefined as never, services, { sshUser: '' } as never);
    expect([machines.shells.size, askSecret.mock.calls.length]).toEqual([3, 1]);
  });

  it('looks for programs in /usr/local/bin, although sudo does not', async () => {
    await using shell = await open(['secret']);
    expect(String(await shell.run('echo "$PATH"')).split(':')).toContain('/usr/local/bin');
  });

  it('says that it waits for the lock of apt', async () => {
    await using shell = await open(['secret']);
    const apt = `apt-get() { [[ $* != *Timeout=0* ]] || { echo 'E: Could not get lock. It is held by process 7'; exit 100; }; }`;
    const locked = { target: shell.target, run: (script: string) => shell.run(`${apt}\n${script}`) };
    const report = vi.fn();
    await installPackage(locked as RemoteShell, new Uint8Array(), report);
    expect(report.mock.calls).toEqual([[expect.stringMatching(/^Waiting .* apt on m1: .*process 7/)]]);
  });

  it('tells a refusal of sudo from a machine that ssh cannot use', async () => {
    await expect(open(['wrong'])).rejects.toThrow(/cannot become root on m1: sudo: incorrect password/);
    await expect(open([], 'down')).rejects.toEqual(new UnreachableError('Host key\nverification failed.'));
  });

  it.each([
    ['script', (file: string) => `1000 0\ntouch ${file}\n`],
    ['input', (file: string) => `${file.length + 6} 1000\ntouch ${file}abc`],
  ])('does not run a request whose %s has arrived incompletely', (_, request) => {
    const serve = (input: string) =>
      spawnSync('ssh', ['m1', 'bash'], { input: serveScript + input, encoding: 'utf8' }).stdout;
    const file = bench.at('ran');
    expect(serve(request(file))).toMatch(/ok\n$/);
    expect(existsSync(file)).toBe(false);
    serve(`${file.length + 6} 0\ntouch ${file}`);
    expect(existsSync(file)).toBe(true);
  });

  it('works on a machine whose /var/tmp is full, and says that a package does not fit there', async () => {
    await using shell = await open(['secret'], 'full-disk');
    await expect(shell.run('echo ran', Buffer.alloc(CHUNK_BYTES + 1))).rejects.toThrow(/\/var\/tmp: free some space/);
    expect(await shell.run('cat', Buffer.alloc(CHUNK_BYTES))).toHaveLength(CHUNK_BYTES);
  });

  it('passes an input that is larger than a chunk, and then removes it', async () => {
    await using shell = await open(['secret']);
    const [size, file] = String(await shell.run('wc -c; echo "$INPUT"', Buffer.alloc(CHUNK_BYTES + 1))).split('\n');
    await shell.run('true');
    expect([Number(size), existsSync(file!)]).toEqual([CHUNK_BYTES + 1, false]);
  });

  describe('with limits of two seconds', () => {
    const request = (script: string, inputBytes = 0) => `${script.length} ${inputBytes}\n${script}`;
    /** Nobody reads the output of this session. */
    const serve = () => {
      const ssh = spawn('ssh', ['m1', 'bash']);
      onTestFinished(() => void [ssh.stdin, ssh.stdout].map((each) => each.destroy()));
      ssh.stdin.write(serveScript.replace(/(?<=_SECONDS=)\d+/g, '2') + request('true'));
      return ssh;
    };

    it.each([
      ['a heartbeat', ''],
      ['the rest of an input', `${request('cat', 1000)}abc`],
      ['the receiver of an output', request('head -c 8000000 /dev/zero')],
      ['a command', request('sleep 600')],
    ])('frees the lock if it waits in vain for %s', async (_, text) => {
      const ssh = serve();
      ssh.stdin.write(text);
      await once(ssh, 'exit');
      const run = readdirSync(bench.path).find((name) => name.startsWith('run.'));
      expect(spawnSync('flock', ['-n', bench.at(`${run}/kontiki-deploy.lock`), 'true']).status).toBe(0);
    });

    it('lets a slow transfer go on, and a script that has asked for more time', async () => {
      const ssh = serve();
      ssh.stdin.write(request('time_limit 60; sleep 2.5; wc -c', 6 * 2 ** 18));
      for (let i = 0; i < 6; i++) ssh.stdin.write(await sleep(500, Buffer.alloc(2 ** 18)));
      ssh.stdin.end();
      expect(Buffer.concat(await ssh.stdout.toArray()).toString()).toMatch(/\n0 8 0\n1572864\n$/);
    });
  });

  it('ends a command that exceeds its limit, and says so', async () => {
    await using shell = await open(['secret']);
    const pid = bench.at('pid');
    await expect(shell.run(`time_limit 1; sleep 600 & echo $! > ${pid}; wait`)).rejects.toThrow(/not ended within 1 s/);
    await expect
      .poll(() => spawnSync('grep', ['-s', '^State:.S', `/proc/${bench.read('pid').trim()}/status`]).status)
      .not.toBe(0);
  });

  it.each([
    ['listens', true],
    ['refuses', true],
    ['is-off', false],
  ])('tunnels to a member without SSH that %s through another machine: %s', async (state, hasRoute) => {
    bench.write(state, '');
    const server = createServer((socket) => socket.resume());
    await once(server.listen(0, '127.0.0.2').unref(), 'listening');
    const urls = [1, 2].map((i) => `https://127.0.0.${i}:${(server.address() as AddressInfo).port}`);
    if (state === 'listens') onTestFinished(() => void server.close());
    else server.close();
    const flags = { isSet: () => false, setDefault() {}, text: () => '' };
    const members = urls.map((url) => ({ clientUrl: url, peerUrl: url }));
    await using _ = await openTunnel(
      { flags, host: { stderr: { write() {} } } } as never,
      { state: { ssh: {}, members } } as never,
    );
    expect(urls.map((url) => routeOf(url) !== undefined)).toEqual([true, hasRoute]);
  });

  it('relays a connection until the server closes it, without cat, which hangs if it is that of uutils', async () => {
    await using shell = await open(['secret']);
    bench.write('cat', '#!/bin/sh\nexit 1\n');
    spawnSync('chmod', ['+x', bench.at('cat')]);
    const server = createServer((socket) => socket.once('data', (data) => socket.end(`${data} back`)));
    const entrance = createServer((socket) =>
      relay(shell.target, socket, '127.0.0.1', (server.address() as AddressInfo).port),
    );
    for (const each of [server, entrance]) await once(each.listen(0, '127.0.0.1').unref(), 'listening');
    const client = connect((entrance.address() as AddressInfo).port, '127.0.0.1');
    client.write('there and');
    expect(Buffer.concat(await client.toArray()).toString()).toBe('there and back');
    for (const each of [server, entrance]) each.close();
  });
});
