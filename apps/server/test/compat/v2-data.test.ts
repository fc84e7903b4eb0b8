/** Keys of etcd 3.5's v2 API are discarded only if `--v2-deprecation` says so, however they reach a member. */
import { findEtcdOf, poll, type ServerKind } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { missing } from './etcdctl.js';
import { TestCluster } from './test-cluster.js';

const etcd = findEtcdOf('3.5');
let cluster: TestCluster;
let ownFlags: readonly string[];
afterEach(() => cluster?.dispose());

async function found(kinds: readonly ServerKind[], ...etcdFlags: string[]): Promise<void> {
  ownFlags = [];
  const flags = (kind: ServerKind): readonly string[] => (kind === 'etcd' ? ['--enable-v2', ...etcdFlags] : ownFlags);
  cluster = await TestCluster.found({ kinds, etcd: etcd!, flags });
}

async function callV2(method: string, query = ''): Promise<string> {
  const url = `${cluster.server('m1').clientUrl}/v2/keys/config${query}`;
  return (await fetch(url, { method, headers: { connection: 'close' } })).text();
}

/** Afterwards the v2 key is only in a snapshot, if etcd takes them often. */
async function writeKeys(): Promise<void> {
  expect(await callV2('PUT', '?value=kept')).toContain('kept');
  for (let i = 0; i < 10; i++) await cluster.ctl('m1', 'put', 'key', 'v3');
}

async function expectRefusal(name: string, source: string): Promise<void> {
  expect((await cluster.server(name).exited).code).toBe(1);
  expect(cluster.server(name).log()).toMatch(new RegExp(`v2store: .*${source} has .*/config.*write-only-drop-data`));
}

async function expectDiscarding(name: string): Promise<void> {
  ownFlags = ['--v2-deprecation=write-only-drop-data'];
  await cluster.exchange(name, 'kontiki');
  const hasKey = async (): Promise<boolean> => (await cluster.ctl(name, 'get', 'key')).stdout === 'key\nv3\n';
  expect(await poll(hasKey, { timeoutMs: 30_000 })).toBe(true);
  expect(cluster.server(name).log(100_000)).toContain("discarding data of etcd's v2 API");
}

describe.skipIf(missing || etcd === undefined)('v2 keys', () => {
  it('prevent a conversion, and etcd still has them', async () => {
    await found(['etcd'], '--snapshot-count=3');
    await writeKeys();
    await expect(cluster.exchange('m1', 'kontiki')).rejects.toThrow();
    await expectRefusal('m1', 'data');
    await cluster.exchange('m1', 'etcd');
    expect(await callV2('GET')).toContain('kept');
    await expectDiscarding('m1');
  });

  it('that are written in a mixed cluster stop the member', async () => {
    await found(['etcd', 'etcd', 'kontiki']);
    await cluster.lead('m1');
    await writeKeys();
    await expectRefusal('m3', 'log');
    await expectDiscarding('m3');
  });

  it("in the leader's snapshot stop the member", async () => {
    await found(['etcd', 'etcd', 'kontiki'], '--snapshot-count=3', '--experimental-snapshot-catchup-entries=1');
    await cluster.lead('m1');
    await cluster.server('m3').stop();
    await writeKeys();
    // etcd keeps its log for a while if m3 has joined by snapshot. After a restart, the log begins at the last snapshot.
    for (const name of ['m2', 'm1']) await cluster.exchange(name, 'etcd');
    cluster.server('m3').launch();
    await expectRefusal('m3', 'snapshot');
    await expectDiscarding('m3');
  });
});
