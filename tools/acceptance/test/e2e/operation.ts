import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { startInstalled } from '../../src/installed-server.js';

/** With `Type=notify`, systemd is notified when the server is ready and when it stops. */
export function serviceManager(python: string, kontikid: () => string): void {
  it('notifies systemd with READY=1 and STOPPING=1', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-notify-'));
    const path = join(folder, 'notify');
    const script = fileURLToPath(new URL('../../python/notify_socket.py', import.meta.url));
    const manager = spawn(python, [script, path], { stdio: ['ignore', 'pipe', 'inherit'] });
    let notifications = '';
    manager.stdout.on('data', (chunk) => {
      notifications += String(chunk);
    });
    const closed = new Promise((resolve) => manager.once('close', resolve));
    try {
      await expect.poll(() => notifications, { timeout: 10_000 }).toContain('listening');
      const server = await startInstalled({ kontikid: kontikid(), env: { NOTIFY_SOCKET: path } });
      await expect.poll(() => notifications, { timeout: 20_000 }).toContain('READY=1');
      await server.stop();
      await server.dispose();
      await closed;
      expect(notifications).toContain('STOPPING=1');
    } finally {
      manager.kill();
      rmSync(folder, { recursive: true });
    }
  });
}

/** The same configuration as saved by different editors. */
const FORMS: Readonly<Record<string, (text: string) => string | Uint8Array>> = {
  'with a byte-order mark and lines of Windows': (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  'in UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'with tabs behind the colons and no last line end': (text) => text.replaceAll(': ', ':\t').trimEnd(),
  'as JSON': (text) =>
    JSON.stringify(
      Object.fromEntries(
        text
          .trim()
          .split('\n')
          .map((line) => line.split(': ', 2)),
      ),
      undefined,
      '\t',
    ),
};

export function configurationFiles(kontikid: () => string): void {
  it.each(Object.entries(FORMS))('%s', async (_name, save) => {
    const [client, peer] = (await freePorts(2)) as [number, number];
    const text = `name: filed
data-dir: data
listen-client-urls: http://127.0.0.1:${client}
advertise-client-urls: http://127.0.0.1:${client}
listen-peer-urls: http://127.0.0.1:${peer}
initial-advertise-peer-urls: http://127.0.0.1:${peer}
initial-cluster: filed=http://127.0.0.1:${peer}
`;
    const server = await startInstalled({
      kontikid: kontikid(),
      ports: { client, peer },
      files: { 'server.yml': save(text) },
      flags: ['--config-file=server.yml'],
    });
    try {
      const answer = await fetch(`${server.clientUrl}/v3/cluster/member/list`, { method: 'POST', body: '{}' });
      expect(await answer.json()).toMatchObject({ members: [{ name: 'filed' }] });
    } finally {
      await server.dispose();
    }
  });
}
