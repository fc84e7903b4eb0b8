/** etcd's programs and runbooks, tried on a directory of Kontiki: they fail or do no harm. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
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

  it.each(['forgotten', 'removed'])(
    'is not replaced by the empty cluster that etcd founds if the log is %s',
    async (how) => {
      const log = `${server.directory}/${how}`;
      const prepare = (data: string): void => {
        cpSync(server.dataDirectory, data, { recursive: true });
        cpSync(`${data}/member/wal`, log, { recursive: true });
        rmSync(`${data}/member/wal`, { recursive: true });
      };
      const etcd = await ServerProcess.start({ kind: 'etcd', prepare });
      await runEtcdctl(etcd.endpoint, ['put', 'stray', 'key']);
      await etcd.stop();
      const start = (change: (data: string) => void, flags: readonly string[]): Promise<ServerProcess> =>
        ServerProcess.start({
          kind: 'kontiki',
          flags,
          prepare: (data) => {
            cpSync(etcd.dataDirectory, data, { recursive: true });
            change(data);
          },
        });
      const flags = [`--wal-dir=${log}`];
      await expect(start(() => {}, how === 'forgotten' ? flags : [])).rejects.toThrow('may have started without data');
      const mended = await start((data) => {
        for (const path of ['snap/db', 'wal']) rmSync(`${data}/member/${path}`, { recursive: true });
      }, flags);
      expect((await runEtcdctl(mended.endpoint, ['get', '', '--prefix'])).stdout).toBe('colour\ngreen\n');
      for (const each of [etcd, mended]) await each.dispose();
    },
  );

  it('is refused by etcdutl', async () => {
    expect(await runEtcdutl(['defrag', `--data-dir=${server.dataDirectory}`])).toMatchObject({ code: 1 });
    expect(await runEtcdutl(['hashkv', database])).toMatchObject({ code: 1 });
  });
});
