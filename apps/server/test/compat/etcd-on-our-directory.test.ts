/** etcd's programs and runbooks, tried on a directory of Kontiki: they fail or do no harm. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync } from 'node:fs';
import { hashKv } from '@kontiki/datadir/offline';
import { findEtcd, findEtcdOf, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missingUtl, runEtcdctl, runEtcdutl, warnIfMissing } from './etcdctl.js';

warnIfMissing(missingUtl);

describe.skipIf(missingUtl)('a directory of Kontiki', () => {
  let server: ServerProcess;
  let database: string;
  beforeAll(async () => {
    server = await ServerProcess.start({ kind: 'kontiki' });
    database = `${server.dataDirectory}/member/snap/db`;
    expect(await runEtcdctl(server.endpoint, ['put', 'colour', 'green'])).toMatchObject({ code: 0 });
    await server.stop();
  });
  afterAll(() => server.dispose());

  it('has no member/snap/db that a script could copy as a backup', () => {
    for (const flags of [[], ['-r']]) expect(spawnSync('cp', [...flags, database, server.directory]).status).toBe(1);
  });

  const programs = [findEtcd(), findEtcdOf('3.5'), findEtcdOf('3.6')].filter((path) => path !== undefined);
  it.each(programs)('is refused by %s, and opens whole afterwards', async (etcd) => {
    const hash = await hashKv({ path: server.dataDirectory });
    const prepare = (data: string): void => cpSync(server.dataDirectory, data, { recursive: true });
    const other = await ServerProcess.start({ kind: 'etcd', etcd, prepare, isReady: async () => true });
    expect((await other.exited).code).not.toBe(0);
    expect(other.log()).toContain('wal: file not found');
    cpSync(other.dataDirectory, server.dataDirectory, { recursive: true });
    await other.dispose();

    expect(existsSync(database)).toBe(true);
    expect(await hashKv({ path: server.dataDirectory })).toEqual(hash);
    await server.startAgain();
    expect((await runEtcdctl(server.endpoint, ['get', 'colour', '--print-value-only'])).stdout).toBe('green\n');
    expect(existsSync(database)).toBe(false);
    await server.stop();
  });

  it('is refused by etcdutl', async () => {
    expect(await runEtcdutl(['defrag', `--data-dir=${server.dataDirectory}`])).toMatchObject({ code: 1 });
    expect(await runEtcdutl(['hashkv', database])).toMatchObject({ code: 1 });
  });
});
