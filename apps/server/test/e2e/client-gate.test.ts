import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { createClient } from '@kontiki/client';
import { createClient as createWebClient } from '@kontiki/client/web';
import { Cluster, type ClusterMember, freePorts, ok, until } from '@kontiki-tools/harness';
import { it, type TestContext } from 'vitest';
import { startMember } from '../../src/index.js';

const key = Buffer.from('key');
const DEADLINE_EXCEEDED = 4;
const FLAGS = ['--snapshot-count=5', '--snapshot-catchup-entries=1', '--strict-reconfig-check=false'];

async function start({ onTestFinished }: TestContext) {
  const cluster = await Cluster.start({ kind: 'kontiki', size: 1, flags: FLAGS });
  onTestFinished(() => cluster.dispose());
  return { cluster, first: cluster.member('m1') };
}

/** Afterwards m2 needs a snapshot, which takes minutes to arrive. */
async function writeWithoutSecond(cluster: Cluster) {
  const { kv } = cluster.member('m1').client;
  for (let i = 0; i < 20; i++) await ok(kv.put({ key: Buffer.from(`fill/${i}`), value: randomBytes(200_000) }));
  for (let i = 0; i < 20; i++) await ok(kv.put({ key, value: Buffer.from('current') }));
  cluster.links.set('m1', 'm2', { bytesPerSecond: 20_000 });
}

async function http({ process }: ClusterMember, path: string, body?: object) {
  const response = await fetch(process.clientUrl + path, body && { method: 'POST', body: JSON.stringify(body) });
  return `${response.status} ${await response.text()}`;
}

async function expectClosedUntilCaughtUp({ expect }: TestContext, cluster: Cluster, state: string) {
  const second = cluster.member('m2');
  await until(() => http(second, '/livez').then(Boolean, () => false));
  const refusal = new RegExp(`^503 .*\\(${state}\\)`, 's');
  expect(await http(second, '/v3/kv/range', { key: btoa('key'), serializable: true })).toMatch(refusal);
  for (const path of ['/readyz', '/readyz?exclude=linearizable_read', '/console/slow.json', '/console/settings.json']) {
    expect(await http(second, path)).toMatch(refusal);
  }
  expect(await http(second, '/health')).toMatch(/^503/);
  expect(await http(second, '/livez')).toMatch(/^200/);
  expect(await http(second, '/metrics')).toContain(`kontiki_server_client_gate{state="${state}"} 1`);

  const endpoints = [second, cluster.member('m1')].map(({ process }) => process.clientUrl);
  for (const create of [createClient, createWebClient]) {
    await using client = create({ endpoints });
    await expect(client.put('other', 'value')).resolves.toBeDefined();
  }

  // A connection that has waited too long is closed, and the client opens another.
  const waiting = until(async () => {
    const reply = await second.client.kv.range({ key, serializable: true });
    return reply.ok && reply.response;
  });
  const fresh = second.connect();
  expect(await fresh.maintenance.status({}, { timeoutMs: 300 })).toMatchObject({ code: DEADLINE_EXCEEDED });
  fresh.close();
  cluster.links.heal();
  for (const member of cluster.members) member.resetConnections();
  expect((await waiting).kvs.map(({ value }) => Buffer.from(value).toString())).toEqual(['current']);
  expect(await http(second, '/readyz/client_gate')).toMatch(/^200/);
}

it('a joining member serves no client before it has its snapshot', async (context) => {
  const { cluster, first } = await start(context);
  await writeWithoutSecond(cluster);
  const second = await cluster.add(first, { learner: true });
  const members = () => fetch(`${second.peerUrl}/members`).then((response) => response.text(), String);
  await context.expect.poll(members, { timeout: 60_000 }).toContain('still joining');
  await expectClosedUntilCaughtUp(context, cluster, 'joining');
});

it('nor does a restarted one that is far behind its returning leader, whose clients are disconnected', async (context) => {
  const { cluster, first } = await start(context);
  const second = await cluster.add(first, { learner: true });
  const status = () => second.client.maintenance.status({}, { timeoutMs: 1000 });
  await until(async () => (await status()).ok);
  await second.stop();
  await writeWithoutSecond(cluster);
  await first.stop();
  second.launch();
  await until(async () => (await status()).ok);
  first.launch();
  await context.expect.poll(() => http(second, '/readyz/client_gate'), { timeout: 60_000 }).toContain('catching_up');
  await context.expect.poll(status).toMatchObject({ code: DEADLINE_EXCEEDED });
  await expectClosedUntilCaughtUp(context, cluster, 'catching_up');
});

it('a member that was killed serves its own data without a quorum', async (context) => {
  const { first } = await start(context);
  await ok(first.client.kv.put({ key }));
  await ok(first.client.cluster.memberAdd({ peerURLs: [`http://127.0.0.1:${(await freePorts(1))[0]}`] }));
  await first.kill();
  first.launch();
  await context.expect
    .poll(() => first.client.kv.range({ key, serializable: true }), { timeout: 60_000 })
    .toMatchObject({ response: { count: 1 } });
});

it('probes on a TLS address get HTTP/1.1 until the gate opens', async ({ expect, onTestFinished }) => {
  const directory = await mkdtemp(join(tmpdir(), 'kontiki-gate-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const [a, b] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`) as [string, string];
  const found = async (name: string, url: string) => {
    const member = await startMember({
      name,
      dataDir: join(directory, name),
      autoTls: true,
      listenClientUrls: 'https://127.0.0.1:0',
      advertiseClientUrls: 'https://127.0.0.1:0',
      listenPeerUrls: url,
      initialAdvertisePeerUrls: url,
      initialCluster: `a=${a},b=${b}`,
    });
    onTestFinished(() => member.stop());
    await member.ready;
    return member;
  };
  const port = Number(new URL((await found('a', a)).clientUrls[0]!).port);
  const negotiated = async () => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ALPNProtocols: ['h2', 'http/1.1'] });
    await once(socket, 'secureConnect');
    socket.destroy();
    return socket.alpnProtocol;
  };
  expect(await negotiated()).toBe('http/1.1');
  await found('b', b);
  await expect.poll(negotiated).toBe('h2');
});

it('a watch of the client for browsers leaves a member that is cut off', async ({ expect, onTestFinished }) => {
  const cluster = await Cluster.start({ kind: 'kontiki', size: 3 });
  onTestFinished(() => cluster.dispose());
  await using client = createWebClient({ endpoints: cluster.members.map(({ process }) => process.clientUrl) });
  const watch = client.watch('key');
  await watch.ready();
  const hasWatcher = async (member: ClusterMember) =>
    /^etcd_debugging_mvcc_watcher_total 1/m.test(await http(member, '/metrics'));
  const at = (await Promise.all(cluster.members.map(hasWatcher))).indexOf(true);
  for (const { name } of cluster.members.toSpliced(at, 1)) {
    cluster.links.setBoth(cluster.members[at]!.name, name, { cut: 'hold' });
    // The requests with which it would find out that it has fallen behind name no sender.
    cluster.links.set('', name, { cut: 'hold' });
  }
  const other = cluster.members[(at + 1) % 3]!;
  await until(async () => (await other.client.kv.put({ key, value: Buffer.from('new') })).ok);
  for await (const event of watch) return void expect(event).toMatchObject({ type: 'put', key: 'key' });
  expect.unreachable();
});
