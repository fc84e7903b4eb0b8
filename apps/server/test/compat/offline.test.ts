import { copyFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  defragment,
  exportEtcdDirectory,
  type HashKvResult,
  hashKv,
  migrate,
  restoreSnapshot,
  snapshotStatus,
} from '@kontiki/datadir/offline';
import { Client, findEtcdOf, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missingUtl, runEtcdctl, runEtcdutl, warnIfMissing } from './etcdctl.js';

/**
 * What `kontiki/offline` says of files and directories, `etcdutl` says too; and a real etcd starts from what it writes, with its own checks
 * of the state on the disk switched on.
 */
warnIfMissing(missingUtl);

const VERIFY = { ETCD_VERIFY: 'all' };
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

describe.skipIf(missingUtl)('offline commands and a real etcd', () => {
  const folder = mkdtempSync(join(tmpdir(), 'kontiki-offline-'));
  const servers: ServerProcess[] = [];
  let copies = 0;
  afterAll(async () => {
    for (const server of servers) await server.dispose();
    rmSync(folder, { recursive: true, force: true });
  });

  async function start(kind: 'etcd' | 'kontiki', directory?: string, etcd?: string): Promise<ServerProcess> {
    const server = await ServerProcess.start({
      kind,
      env: kind === 'etcd' ? VERIFY : {},
      ...(directory !== undefined && { prepare: (data) => cpSync(directory, data, { recursive: true }) }),
      ...(etcd !== undefined && { etcd }),
    });
    servers.push(server);
    return server;
  }

  async function calling<T>(server: ServerProcess, call: (client: Client) => Promise<T>): Promise<T> {
    const client = new Client(server.endpoint);
    try {
      return await call(client);
    } finally {
      client.close();
    }
  }

  /** Overwrites, deletes, a key that came back, a compaction, leases. */
  const fill = (server: ServerProcess): Promise<void> =>
    calling(server, async ({ kv, lease }) => {
      const put = (i: number) => kv.put({ key: bytes(`key/${i % 11}`), value: new Uint8Array(500).fill(i) });
      await Promise.all(Array.from({ length: 80 }, (_, i) => put(i)));
      await lease.leaseGrant({ TTL: 3000, ID: 0x7001n });
      await kv.put({ key: bytes('leased'), value: bytes('x'), lease: 0x7001n });
      await kv.deleteRange({ key: bytes('key/3') });
      await kv.compact({ revision: 60, physical: true });
      await kv.put({ key: bytes('key/3'), value: bytes('back') });
      await kv.deleteRange({ key: bytes('key/4') });
    });

  const served = (server: ServerProcess): Promise<HashKvResult> =>
    calling(server, async ({ maintenance }) => {
      const reply = await maintenance.hashKV({ revision: 0 });
      if (!reply.ok) throw new Error(reply.details);
      const { hash, hashRevision, compactRevision } = reply.response;
      return { hash, hashRevision, compactRevision };
    });

  const leases = (server: ServerProcess): Promise<readonly bigint[]> =>
    calling(server, async ({ lease }) => {
      const reply = await lease.leaseLeases({});
      return reply.ok ? reply.response.leases.map(({ ID }) => ID) : [];
    });

  /** etcdutl changes the files it looks at. */
  async function utl(command: readonly string[], file: string): Promise<Record<string, unknown>> {
    const copy = join(folder, `copy-${++copies}`);
    copyFileSync(file, copy);
    const printed = await runEtcdutl([...command, copy, '-w', 'json']);
    expect(printed).toMatchObject({ code: 0 });
    return JSON.parse(printed.stdout) as Record<string, unknown>;
  }

  async function compareWithUtl(file: string): Promise<void> {
    const { totalKeys, ...status } = await snapshotStatus(file);
    expect({ ...status, totalKey: totalKeys }).toEqual(await utl(['snapshot', 'status'], file));
    expect(await hashKv({ path: file })).toEqual(await utl(['hashkv'], file));
  }

  describe.each(['etcd', 'kontiki'] as const)('a snapshot of %s', (kind) => {
    const file = join(folder, `${kind}.db`);
    let hash: HashKvResult;
    beforeAll(async () => {
      const server = await start(kind);
      await fill(server);
      hash = await served(server);
      expect(await runEtcdctl(server.endpoint, ['snapshot', 'save', file])).toMatchObject({ code: 0 });
      await server.dispose();
    });

    it('has the status and hash that etcdutl prints, and etcd starts from what is restored', async () => {
      await compareWithUtl(file);
      const dataDirectory = join(folder, `restored-${kind}`);
      await restoreSnapshot({ file, dataDirectory, bumpRevision: 0 });
      await compareWithUtl(join(dataDirectory, 'member/snap/db'));
      const etcd = await start('etcd', dataDirectory);
      expect(await served(etcd)).toEqual(hash);
      expect(await leases(etcd)).toEqual([0x7001n]);
      await etcd.dispose();
    });

    it('is restored with a later latest revision, as by etcdutl', async () => {
      const [ours, theirs] = [join(folder, `bumped-${kind}`), join(folder, `bumped-by-etcdutl-${kind}`)];
      const bumped = ['--bump-revision=1000000000', '--mark-compacted'];
      const printed = await runEtcdutl(['snapshot', 'restore', file, `--data-dir=${theirs}`, ...bumped]);
      expect(printed).toMatchObject({ code: 0 });
      await restoreSnapshot({ file, dataDirectory: ours, bumpRevision: 1_000_000_000 });
      await compareWithUtl(join(ours, 'member/snap/db'));
      const revision = hash.hashRevision + 1_000_000_000;
      const etcd = await start('etcd', ours);
      expect(await served(etcd)).toEqual(await hashKv({ path: theirs }));
      expect(await served(etcd)).toMatchObject({ hashRevision: revision, compactRevision: revision });
      await etcd.dispose();
    });
  });

  it.each(['etcd', 'kontiki'] as const)(
    'refuse the directory of a running %s, and change that of a stopped one',
    async (kind) => {
      const server = await start(kind);
      await fill(server);
      const { dataDirectory } = server;
      const inUse = expect.objectContaining({ code: 'OFFLINE_IN_USE' });
      await expect(hashKv({ path: dataDirectory })).rejects.toEqual(inUse);
      await expect(defragment({ dataDirectory })).rejects.toEqual(inUse);
      await expect(migrate({ dataDirectory, targetVersion: '3.5' })).rejects.toEqual(inUse);
      if (kind === 'etcd') await expect(snapshotStatus(join(dataDirectory, 'member/snap/db'))).rejects.toEqual(inUse);
      const hash = await served(server);
      await server.stop();
      expect(await hashKv({ path: dataDirectory })).toEqual(hash);
      const { to } = await migrate({ dataDirectory, targetVersion: '3.5' });
      expect(to).toBe('3.5');
      await defragment({ dataDirectory });
      await server.startAgain();
      expect(await served(server)).toEqual(hash);
      await server.dispose();
    },
  );

  const releases = (['3.7', '3.6'] as const).filter((release) => findEtcdOf(release) !== undefined);
  it.each(releases)('export a killed Kontiki to an etcd %s, which continues', async (version) => {
    const kontiki = await start('kontiki');
    await fill(kontiki);
    const hash = await served(kontiki);
    const members = await calling(kontiki, ({ cluster }) => cluster.memberList({}));
    // Some of it is in the log alone.
    await kontiki.kill();
    const to = join(folder, `exported-${version}`);
    await exportEtcdDirectory({ from: kontiki.dataDirectory, to, version });
    const etcd = await start('etcd', to, findEtcdOf(version));
    expect(await served(etcd)).toEqual(hash);
    expect(await leases(etcd)).toEqual([0x7001n]);
    const taken = await calling(etcd, ({ cluster }) => cluster.memberList({}));
    const idsOf = (reply: typeof members): unknown =>
      reply.ok && [reply.response.header?.clusterId, reply.response.members.map(({ ID, name }) => [ID, name])];
    expect(idsOf(taken)).toEqual(idsOf(members));
    await calling(etcd, ({ kv }) => kv.put({ key: bytes('key/3'), value: bytes('goes on') }));
    await etcd.dispose();
    await kontiki.dispose();
  });
});
