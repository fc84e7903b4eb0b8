import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot, type ServerProcess, until } from '@kontiki-tools/harness';
import { startInstalled } from './installed-server.js';
import { findProgram } from './programs.js';

const python = findProgram('python3', 'install it');

export const canFilterSystemCalls: boolean =
  python !== undefined && findProgram('systemd-analyze', 'it comes with systemd') !== undefined;

/** They use the threads and files that a start does not. */
const CALLS = {
  'kv/put': { key: 'YQ==' },
  'auth/user/add': { name: 'ada', password: 'secret' },
  'maintenance/defragment': {},
  'maintenance/snapshot': {},
};

/**
 * Runs a member as the systemd unit does: under its system-call filter, with notifications and the watchdog. The filter
 * is stricter here: a call that it does not allow ends the process, or the helper that notifies.
 *
 * @throws Error if the member does not start, serve, notify and stop
 */
export async function runUnderUnitFilter(kontikid: string, node: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
  const script = (name: string): string => join(repositoryRoot, 'tools', 'acceptance', 'python', name);
  const unit = join(repositoryRoot, 'deploy', 'systemd', 'kontikid.service');
  const command = [python, script('system_call_filter.py'), unit, node, kontikid].map((word) => `'${word}'`);
  const [filtered, socket] = [join(folder, 'kontikid'), join(folder, 'notify')];
  writeFileSync(filtered, `#!/bin/sh\nexec ${command.join(' ')} "$@" --bcrypt-cost=4\n`, { mode: 0o755 });
  const manager = spawn(python!, [script('notify_socket.py'), socket], { stdio: ['ignore', 'pipe', 'inherit'] });
  let notifications = '';
  manager.stdout.on('data', (chunk) => {
    notifications += String(chunk);
  });
  const notified = (text: string): Promise<boolean> => until(() => notifications.includes(text), text);
  let member: ServerProcess | undefined;
  try {
    await notified('listening');
    member = await startInstalled({ kontikid: filtered, env: { NOTIFY_SOCKET: socket, WATCHDOG_USEC: '500000' } });
    for (const [path, request] of Object.entries(CALLS)) {
      const response = await fetch(`${member.clientUrl}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) });
      assert.equal(response.status, 200, `${path}: ${await response.text()}`);
    }
    for (const text of ['READY=1', 'WATCHDOG=1']) await notified(text);
    assert.deepEqual(await member.stop(), { code: null, signal: 'SIGTERM' });
    await notified('STOPPING=1');
  } finally {
    await member?.dispose();
    manager.kill();
    rmSync(folder, { recursive: true });
  }
}
