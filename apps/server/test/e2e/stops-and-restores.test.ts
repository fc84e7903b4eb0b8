/** What the clients of a member are told when it stops, cannot serve, or has been restored. */
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { Client, Cluster, ok, ServerProcess, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { runKontikictl } from '../compat/etcdctl.js';
import { clientOf } from '../proxies.js';
import { chunkReader, connectTo, grpcReader, webSocketReader } from '../watch-readers.js';

const key = Buffer.from('key');

it.each(['builtin', 'grpc-js'])(
  'before an orderly stop, only watchers that asked for progress get it, and waiters leave no key: %s',
  async (engine) => {
    const server = await ServerProcess.start({ kind: 'kontiki', flags: [`--grpc-engine=${engine}`] });
    onTestFinished(() => server.dispose());
    const client = clientOf(server.endpoint);
    const readers = [
      grpcReader(client),
      chunkReader(() => connectTo(server.endpoint)),
      webSocketReader(server.endpoint),
    ];
    const asking = readers.map((read) => read({ key, progressNotify: true }));
    const others = [
      ...readers.map((read) => read({ key })),
      readers[0]!({ key, progressNotify: true, startRevision: 50 }),
    ];
    await until(() => [...asking, ...others].every((lines) => lines.length > 0));
    await ok(client.kv.put({ key }));
    const name = Buffer.from('lock');
    for (const ID of [1n, 2n, 3n]) await ok(client.lease.leaseGrant({ ID, TTL: 600 }));
    const held = await ok(client.lock.lock({ name, lease: 1n }));
    const waiting = [client.lock.lock({ name, lease: 2n })];
    const locks = { key: name, rangeEnd: Buffer.from('locl') };
    await until(async () => (await ok(client.kv.range(locks))).count === 2);
    waiting.push(client.lock.lock({ name, lease: 3n }));
    await until(async () => (await ok(client.kv.range(locks))).count === 3);

    await server.stop();
    const progressOf = (lines: readonly string[]) => lines.filter((line) => line.startsWith('no events'));
    await expect.poll(() => asking.map(progressOf)).toEqual(asking.map(() => ['no events at 5']));
    expect(others.flatMap(progressOf)).toEqual([]);
    for (const each of waiting) expect(await each).toMatchObject({ ok: false, code: 14 });

    await server.startAgain();
    const again = clientOf(server.endpoint);
    expect((await ok(again.kv.range(locks))).kvs).toMatchObject([{ lease: 1n }]);
    await ok(again.lock.unlock({ key: held.key }));
    await ok(again.lock.lock({ name, lease: 3n }));
    expect((await ok(again.kv.range(locks))).kvs).toMatchObject([{ lease: 3n }]);
  },
);

it('a member that is left behind by a restore turns JSON clients away, and the restored one warns of old watchers', async () => {
  const cluster = await Cluster.start({ size: 2, kind: 'kontiki', isDirect: true });
  onTestFinished(() => cluster.dispose());
  const [restored, old] = [cluster.member('m1'), cluster.member('m2')];
  await ok(restored.client.kv.put({ key }));
  const file = `${cluster.directory}/snapshot.db`;
  expect(await runKontikictl([`--endpoints=${restored.endpoint}`, 'snapshot', 'save', file])).toMatchObject({
    code: 0,
  });
  for (const member of cluster.members) await member.kill();
  const { dataDirectory } = restored.process;
  rmSync(dataDirectory, { recursive: true });
  const alone = [
    '--name=m1',
    `--initial-cluster=m1=${restored.peerUrl}`,
    `--initial-advertise-peer-urls=${restored.peerUrl}`,
  ];
  expect(
    await runKontikictl(['snapshot', 'restore', file, `--data-dir=${dataDirectory}`, '--bump-revision=0', ...alone]),
  ).toMatchObject({
    code: 0,
  });

  // Alone, the old member serves its own data.
  old.launch();
  const post = (path: string, body: object, headers = {}) =>
    fetch(`${old.process.clientUrl}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), headers });
  const range = { key: btoa('key'), serializable: true };
  await until(() =>
    post('kv/range', range).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
  const watches = [chunkReader(() => connectTo(old.endpoint))({ key }), webSocketReader(old.endpoint)({ key })];
  const openSocket = (query: string): WebSocket => {
    const socket = new WebSocket(`ws://${old.endpoint}/v3/watch${query}`).on('error', () => {});
    onTestFinished(() => socket.terminate());
    return socket;
  };
  const ofConsole = openSocket('?kontiki-console');
  const createWatcher = async (): Promise<string> => {
    ofConsole.send(JSON.stringify({ create_request: { key: btoa('key') } }));
    return String(await once(ofConsole, 'message'));
  };
  await once(ofConsole, 'open');
  await createWatcher();
  await until(() => watches.every((lines) => lines.length > 0));

  restored.process.launch(alone);
  await until(() => watches.every((lines) => /^error 14 .*others_serve/.test(lines.at(-1)!)));
  for (const path of ['kv/range', 'watch', 'lease/leases', 'kv/lease/leases', 'lock/lock', 'election/leader']) {
    expect([path, (await post(path, range)).status]).toEqual([path, 503]);
  }
  expect(String(await once(openSocket(''), 'error'))).toContain('503');
  for (const path of ['maintenance/status', 'cluster/member/list']) expect((await post(path, {})).status).toBe(200);
  expect((await post('kv/range', range, { 'Kontiki-Console': '1' })).status).toBe(200);
  expect(await createWatcher()).toContain('"created":true');

  const warning = 'waits for a revision far ahead';
  const client = new Client(restored.endpoint);
  onTestFinished(() => client.close());
  const [resumed, restarted] = [grpcReader(client)({ key, startRevision: 50_000 }), grpcReader(client)({ key })];
  await until(() => restored.process.log().includes(warning) && restarted.length > 0);
  await ok(client.kv.put({ key }));
  await until(() => restarted.length === 2);
  expect(resumed).toEqual(['created at 2']);
  expect((await runKontikictl([`--endpoints=${restored.endpoint}`, 'doctor'])).stdout).toContain(warning);
});
