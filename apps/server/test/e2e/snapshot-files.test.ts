import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, Container, freePorts, ok, ServerProcess, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const MIB = 2 ** 20;
/** More than two files of the leader, and than the memory of the new member. */
const VALUES = 140;

/** Forwards connections. Each that has carried 30 MiB meets the next of `faults`, which ends it. */
async function startProxy(port: number, targetPort: number, faults: (() => unknown)[]): Promise<void> {
  const sockets = new Set<Socket>();
  const proxy = createServer((near) => {
    const far = connect(targetPort, '127.0.0.1');
    let bytes = 0;
    near.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes < 30 * MIB || faults.length === 0 || near.destroyed) return;
      near.destroy();
      faults.shift()!();
    });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on('error', () => to.destroy()).on('close', () => to.end());
      from.pipe(to);
    }
  }).listen(port, '127.0.0.1');
  onTestFinished(() => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(proxy, 'listening');
}

it('a new member with little memory gets the files of the leader, over a kill and a cut connection', async () => {
  const flags = ['--snapshot-count=20', '--snapshot-catchup-entries=5'];
  const leader = await ServerProcess.start({ kind: 'kontiki', flags });
  onTestFinished(() => leader.dispose());
  const client = new Client(leader.endpoint);
  onTestFinished(() => client.close());
  const { ID: lease } = await ok(client.lease.leaseGrant({ TTL: 600 }));
  await ok(client.kv.put({ key: Buffer.from('leased'), lease }));
  await ok(client.auth.roleAdd({ name: 'reader' }));
  const value = randomBytes(MIB);
  for (let i = 0; i < VALUES; i++) await ok(client.kv.put({ key: Buffer.from(`large ${i % 130}`), value }));
  const { header } = await ok(client.kv.deleteRange({ key: Buffer.from('large 7') }));
  for (let i = 0; i < 30; i++) await ok(client.kv.put({ key: Buffer.from('small') }));
  await ok(client.kv.compact({ revision: header!.revision + 1, physical: true }));

  const [clientPort, peerPort, proxyPort] = (await freePorts(3)) as [number, number, number];
  const advertisedPeerUrl = `http://127.0.0.1:${proxyPort}`;
  const { members } = await ok(client.cluster.memberAdd({ peerURLs: [advertisedPeerUrl], isLearner: true }));
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-snapshot-files-'));
  const container = Container.isPossible() ? new Container(128) : undefined;
  const added = ServerProcess.ofMember({
    kind: 'kontiki',
    flags,
    container,
    member: {
      name: 'added',
      clientPort,
      peerPort,
      advertisedPeerUrl,
      initialCluster: () => members.map(({ name, peerURLs }) => `${name || 'added'}=${peerURLs[0]}`).join(),
      initialClusterState: () => 'existing',
      directory,
    },
  });
  onTestFinished(async () => {
    await added.dispose();
    rmSync(directory, { recursive: true, force: true });
  });
  await startProxy(proxyPort, peerPort, [() => added.kill(), () => {}]);
  const databases = (): string[] =>
    readdirSync(join(added.dataDirectory, 'member/snap')).filter((name) => name.startsWith('kontiki-db'));
  added.launch();
  await added.exited;
  expect(databases()).toContain('kontiki-db.received.tmp');

  added.launch();
  await until(() => added.log(MIB).includes('applied snapshot of the leader'));
  expect(added.log(MIB)).toMatch(/resumed an interrupted snapshot.*"kept-bytes":[23]\d{7}\b/);
  expect(added.log(MIB)).toMatch(/received a snapshot from the leader.*"format":"files"/);
  const id = members.find(({ isLearner }) => isLearner)!.ID;
  await expect.poll(async () => (await client.cluster.memberPromote({ ID: id })).ok, { timeout: 30_000 }).toBe(true);
  await added.stop();
  expect(databases()).toEqual(['kontiki-db']);

  await added.startAgain();
  const other = new Client(added.endpoint);
  onTestFinished(() => other.close());
  const contentOf = async ({ maintenance, lease, auth, kv }: Client): Promise<unknown> => ({
    count: (await ok(kv.range({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), countOnly: true }))).count,
    hash: (await ok(maintenance.hashKV({}))).hash,
    leases: (await ok(lease.leaseLeases({}))).leases,
    roles: (await ok(auth.roleList({}))).roles,
  });
  expect(await contentOf(other)).toEqual(await contentOf(client));
  expect(container?.hasKilled ?? false).toBe(false);
});
