/** The recipes of one process survive a compaction and a reconnect, directly and through each gRPC proxy. */
import { spawn } from 'node:child_process';
import { createClient } from '@kontiki/client';
import { configuration, doubleBarrier, lock, openSession } from '@kontiki/client/recipes';
import { findEtcd, IS_THOROUGH, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { freeAddress, Link, startProxy } from '../proxies.js';

const LOCKS = IS_THOROUGH ? 5_000 : 500;
const PATIENCE = { timeout: 60_000 };

let server: ServerProcess;
beforeAll(async () => {
  server = await ServerProcess.start({ kind: 'kontiki', flags: ['--unsafe-no-fsync'] });
});
afterAll(() => server?.dispose());

async function startEtcdProxy(): Promise<string> {
  const address = await freeAddress();
  const flags = [`--endpoints=${server.endpoint}`, `--listen-addr=${address}`, `--advertise-client-url=${address}`];
  const proxy = spawn(findEtcd()!, ['grpc-proxy', 'start', ...flags], { cwd: server.directory, stdio: 'ignore' });
  onTestFinished(() => void proxy.kill('SIGKILL'));
  return address;
}

const WAYS: Readonly<Record<string, () => Promise<string>>> = {
  directly: async () => server.endpoint,
  "through Kontiki's proxy": async () => (await startProxy('grpc-proxy', `--endpoints=${server.endpoint}`)).address,
  ...(findEtcd() && { "through etcd's proxy": startEtcdProxy }),
};

it.each(Object.keys(WAYS))('%s', { timeout: 180_000 }, async (way) => {
  const link = await Link.to(await WAYS[way]!());
  await using root = createClient({ endpoints: server.endpoint, timeout: '60s' });
  await using client = createClient({ endpoints: link.address, timeout: '60s' });
  const [operator, app] = [root.namespace(`${way}/`), client.namespace(`${way}/`)];
  await app.get('ready');
  const ttl = '5m';
  const session = await openSession(app, { ttl });
  const locks = await Promise.all(Array.from({ length: LOCKS }, (_, n) => lock(app, `devices/${n}`, { session })));
  const lost = (): number[] => locks.flatMap(({ signal }, n) => (signal.aborted ? n : []));
  // etcd's proxy shares one watcher among those of the same range.
  const many = <T>(open: () => Promise<T>): Promise<T[]> => Promise.all(Array.from({ length: 10 }, open));
  const configs = await many(() => configuration(app, 'shop', { size: { default: 0 } }));
  const replicas = await many(() => app.replica({ prefix: 'stock/' }));
  const blocker = await lock(operator, 'job', { ttl });
  const waiters = Promise.all([lock(app, 'job', { session }), doubleBarrier(app, 'round', { session, parties: 2 })]);
  await operator.delete(locks.at(-1)!.key);
  await expect.poll(lost, PATIENCE).toEqual([LOCKS - 1]);
  await expect.poll(() => operator.count({ prefix: 'job/' }), PATIENCE).toBe(2);

  const countCurrent = (): number => [...configs, ...replicas].filter(({ isCurrent }) => isCurrent).length;
  link.cut();
  await expect.poll(countCurrent, PATIENCE).toBe(0);
  await operator.delete(locks[LOCKS - 2]!.key);
  await root.compact((await operator.put('other', '')).revision);
  link.mend();
  await expect.poll(lost, PATIENCE).toEqual([LOCKS - 2, LOCKS - 1]);
  await expect.poll(countCurrent, PATIENCE).toBe(configs.length + replicas.length);

  await operator.put('shop/size', '50');
  await operator.put('stock/pens', '7');
  await operator.delete(locks[0]!.key);
  await expect.poll(() => configs.map((config) => config.get('size')), PATIENCE).toEqual(configs.map(() => 50));
  await expect.poll(() => replicas.map(({ size }) => size), PATIENCE).toEqual(replicas.map(() => 1));
  await expect.poll(lost, PATIENCE).toEqual([0, LOCKS - 2, LOCKS - 1]);
  await blocker.release();
  await Promise.all([waiters, doubleBarrier(operator, 'round', { ttl, parties: 2 })]);
  await session.close();
});
