import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Deferred, type LogFields, noopLogger } from '@kontiki/std';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type StartedMember, SystemdNotifier } from './systemd.js';

/** Prints each message with the process it came from, as systemd sees it: Node has no datagram sockets of this kind. */
const RECEIVER = `
import json, socket, struct, sys
name = sys.argv[1]
receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
receiver.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
receiver.bind('\\0' + name[1:] if name[0] == '@' else name)
print('bound', flush=True)
while True:
    text, ancillary, _, _ = receiver.recvmsg(4096, 256)
    pid = struct.unpack('3i', ancillary[0][2])[0]
    print(json.dumps([pid, text.decode()]), flush=True)
`;
const path = process.env['PATH'];
const folder = mkdtempSync(join(tmpdir(), 'kontiki-notify-'));
const cleanups: (() => void)[] = [() => rmSync(folder, { recursive: true })];
afterEach(() => {
  vi.useRealTimers();
  process.env['PATH'] = path;
  delete process.env['NOTIFY_SOCKET'];
  for (const step of cleanups.splice(1)) step();
});

/** @returns reads the next message */
async function receive(name: string): Promise<() => Promise<readonly [number, string]>> {
  const receiver = spawn('python3', ['-c', RECEIVER, name], { stdio: ['ignore', 'pipe', 'inherit'] });
  cleanups.push(() => receiver.kill());
  const lines = createInterface(receiver.stdout)[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe('bound');
  // The children that open the socket look there, too.
  process.env['NOTIFY_SOCKET'] = name;
  return async () => JSON.parse((await lines.next()).value as string);
}

/** The socket holds about ten messages and drops further ones, so real intervals can outrun the receiver. */
const useManualIntervals = (): void => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });

const joined: StartedMember = { ready: Promise.resolve(), hasLeader: () => true };

const hasPython = spawnSync('python3', ['--version']).status === 0;

/** Needs Python to receive what is sent. */
describe.runIf(process.platform === 'linux' && hasPython)('the service manager', () => {
  it.each([join(folder, 'socket'), `@kontiki-${process.pid}`])(
    'gets messages from the process itself at %s',
    async (name) => {
      const next = await receive(name);
      useManualIntervals();
      const manager = new SystemdNotifier({ NOTIFY_SOCKET: name, WATCHDOG_USEC: '2000' }, noopLogger);
      manager.started(joined);
      const [pid, ready] = await next();
      expect(pid).toBe(process.pid);
      expect(ready.split('\n')).toContain('READY=1');
      vi.advanceTimersByTime(1);
      expect(await next()).toEqual([process.pid, 'WATCHDOG=1']);
      manager.stopping();
      expect((await next())[1].split('\n')).toContain('STOPPING=1');
    },
  );

  it.each([
    ['perl', '-e', 'print $^X'],
    ['python3', '-c', 'import sys; print(sys.executable, end="")'],
  ] as const)('needs no more than %s', async (program, option, script) => {
    const next = await receive(join(folder, `by-${program}`));
    const alone = mkdtempSync(join(folder, 'bin-'));
    symlinkSync(execFileSync(program, [option, script], { encoding: 'utf8' }), join(alone, program));
    process.env['PATH'] = alone;
    new SystemdNotifier({ NOTIFY_SOCKET: process.env['NOTIFY_SOCKET'] }, noopLogger).started(joined);
    expect((await next())[0]).toBe(process.pid);
  });

  it('waits longer for a start that goes on', async () => {
    const next = await receive(join(folder, 'slow'));
    const manager = new SystemdNotifier({ NOTIFY_SOCKET: join(folder, 'slow') }, noopLogger, 5);
    expect((await next())[1].split('\n')).toContain('EXTEND_TIMEOUT_USEC=15000');
    manager.started(joined);
    let last = await next();
    while (last[1].startsWith('EXTEND')) last = await next();
    expect(last[1]).toMatch(/^READY=1/);
  });

  it('hears of readiness only with a quorum, and waits longer only for a member that has a leader', async () => {
    const next = await receive(join(folder, 'quorum'));
    useManualIntervals();
    const manager = new SystemdNotifier(
      { NOTIFY_SOCKET: join(folder, 'quorum'), WATCHDOG_USEC: '2000' },
      noopLogger,
      5,
    );
    const after = async (repeated: string): Promise<string> => {
      const [, message] = await next();
      return message === repeated ? after(repeated) : message;
    };
    const ready = new Deferred<void>();
    let hasLeader = false;
    manager.started({ ready: ready.promise, hasLeader: () => hasLeader });
    const waiting = 'STATUS=waiting for a quorum';
    for (let i = 0; i < 3; i++) {
      expect((await next())[1]).toBe(waiting);
      vi.advanceTimersByTime(5);
    }
    hasLeader = true;
    vi.advanceTimersByTime(5);
    const catchingUp = 'EXTEND_TIMEOUT_USEC=15000\nSTATUS=catching up with the leader';
    expect(await after(waiting)).toBe(catchingUp);
    ready.resolve();
    expect(await after(catchingUp)).toMatch(/^READY=1/);
    manager.stopping();
  });

  it('gets no watchdog messages if they are expected from another process', async () => {
    const next = await receive(join(folder, 'other'));
    const environment = { NOTIFY_SOCKET: join(folder, 'other'), WATCHDOG_USEC: '1000', WATCHDOG_PID: '1' };
    const manager = new SystemdNotifier(environment, noopLogger);
    manager.started(joined);
    await next();
    await new Promise((resolve) => setTimeout(resolve, 20));
    manager.stopping();
    expect((await next())[1]).toMatch(/^STOPPING=1/);
  });

  it('is reported as unreachable if no program can open its socket', async () => {
    const warnings: (LogFields | undefined)[] = [];
    const logger = { ...noopLogger, warn: (_message: string, fields?: LogFields) => warnings.push(fields) };
    process.env['PATH'] = folder;
    const manager = new SystemdNotifier({ NOTIFY_SOCKET: '/nowhere' }, logger);
    manager.started(joined);
    await expect.poll(() => warnings).toEqual([{ socket: '/nowhere' }]);
    manager.stopping();
  });

  it('is not contacted without NOTIFY_SOCKET', async () => {
    const logger = { ...noopLogger, warn: () => expect.unreachable() };
    const manager = new SystemdNotifier({ WATCHDOG_USEC: '1000' }, logger);
    manager.started(joined);
    manager.stopping();
  });
});
