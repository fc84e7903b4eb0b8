import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from '@kontiki/client';
import { expect, it } from 'vitest';
import { InProcess } from './in-process.js';

it('the audit log has the calls that end because the server stops', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
  const path = join(folder, 'audit.log');
  const server = await InProcess.start([`--audit-log=${path}`, '--audit-log-reads']);
  const client = createClient({ endpoints: server.endpoint });
  try {
    const watch = client.watch('a')[Symbol.asyncIterator]();
    const first = watch.next();
    await client.put('a', '1');
    await first;
    const paths = (): unknown[] =>
      readFileSync(path, 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line).method);
    expect(paths()).not.toContain('Watch/Watch');
    await server.stop();
    expect(paths()).toContain('Watch/Watch');
    expect(readFileSync(path, 'utf8')).toMatch(/"Watch\/Watch".*"keys":\["read a"\]/);
  } finally {
    await client.close();
    await server.dispose();
    rmSync(folder, { recursive: true });
  }
});

it('the audit log names who got a role, the user of a failed login and a new lease, but no password', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
  const path = join(folder, 'audit.log');
  const server = await InProcess.start([`--audit-log=${path}`, '--bcrypt-cost=4']);
  const client = server.client();
  try {
    const granted = await client.lease.leaseGrant({ TTL: 60 });
    await client.auth.userAdd({ name: 'root', password: 'secret' });
    await client.auth.userGrantRole({ user: 'root', role: 'root' });
    await client.auth.authEnable({});
    await client.auth.authenticate({ name: 'mallory', password: 'secret' });
    await server.stop();
    const text = readFileSync(path, 'utf8');
    expect(text).not.toContain('secret');
    expect(JSON.parse(`[${text.trim().replaceAll('\n', ',')}]`)).toMatchObject([
      { event: 'begins' },
      { method: 'Lease/LeaseGrant', target: { lease: granted.ok && granted.response.ID.toString(16) } },
      { method: 'Auth/UserAdd', target: { user: 'root' } },
      { method: 'Auth/UserGrantRole', target: { user: 'root', role: 'root' } },
      { method: 'Auth/AuthEnable' },
      { method: 'Auth/Authenticate', result: 'InvalidArgument', target: { user: 'mallory' } },
    ]);
  } finally {
    client.close();
    await server.dispose();
    rmSync(folder, { recursive: true });
  }
});
