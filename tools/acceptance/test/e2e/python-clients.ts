import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { ServerProcess } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';

/** Python programs that were written for etcd. */
export function pythonClients(python: string, server: () => ServerProcess): void {
  const run = async (script: string, ...args: string[]): Promise<unknown> => {
    const file = fileURLToPath(new URL(`../../python/${script}`, import.meta.url));
    const { stdout } = await promisify(execFile)(python, [file, ...args], { timeout: 120_000 });
    return JSON.parse(stdout);
  };

  it('the client etcd3 works', async () => {
    expect(await run('etcd3_client.py', '127.0.0.1', String(server().clientPort))).toEqual({
      get: '1',
      prefix: ['2', '1'],
      replace: [true, false],
      put_if_not_exists: [true, false],
      txn: [true, '3'],
      lease: [30, true, ['/py/leased']],
      refresh: [30],
      revoked: true,
      watch: ['PutEvent', 'DeleteEvent'],
      lock: [true, false],
      members: 1,
      status: true,
      snapshot: true,
      delete_prefix: 4,
    });
  });

  it('Patroni elects a leader and switches over', async () => {
    expect(await run('patroni_store.py', server().endpoint)).toEqual({
      initialize: [true, false],
      leader: [true, false],
      config: true,
      'seen by the other': ['one', ['one', 'two'], { ttl: 30 }],
      update: true,
      failover: true,
      'hand over': [true, true],
      'next leader': 'two',
    });
  });
}
