import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findEtcdOf, ServerProcess } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { missing, runEtcdctl, warnIfMissing } from './etcdctl.js';

const etcd = missing ? undefined : findEtcdOf('3.7');
warnIfMissing(etcd === undefined);

it.skipIf(etcd === undefined)('etcd starts on nothing but a log made here, and has everything', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-log-'));
  const ours = await ServerProcess.start({ kind: 'kontiki' });
  const theirs = ServerProcess.ofMember({
    kind: 'etcd',
    etcd: etcd!,
    member: {
      name: 'default',
      clientPort: ours.clientPort,
      peerPort: ours.peerPort,
      advertisedPeerUrl: ours.peerUrl,
      initialCluster: () => `default=${ours.peerUrl}`,
      initialClusterState: () => 'new',
      directory,
    },
  });
  const ctl = async (...args: readonly string[]): Promise<string> => {
    const printed = await runEtcdctl(ours.endpoint, args);
    expect(printed).toMatchObject({ code: 0 });
    return printed.stdout.replace(/"raft_term":\d+/, '');
  };
  const everything = (): Promise<string[]> =>
    Promise.all([ctl('get', '', '--prefix', '-w', 'json'), ctl('endpoint', 'hashkv'), ctl('member', 'list')]);
  try {
    for (let i = 0; i < 20; i++) await ctl('put', `key/${i}`, `value ${i}`);
    await ctl('del', 'key/7');
    await ctl('lease', 'grant', '600');
    const before = await everything();
    await ours.stop();
    const [from, to] = [ours, theirs].map((server) => join(server.dataDirectory, 'member', 'wal')) as [string, string];
    mkdirSync(to, { recursive: true, mode: 0o700 });
    for (const file of readdirSync(from))
      if (file.endsWith('.wal')) cpSync(join(from, file), join(to, file.replace('.kontiki', '')));
    await theirs.startAgain();
    expect(await everything()).toEqual(before);
  } finally {
    await Promise.all([ours.dispose(), theirs.dispose()]);
    rmSync(directory, { recursive: true, force: true });
  }
});
