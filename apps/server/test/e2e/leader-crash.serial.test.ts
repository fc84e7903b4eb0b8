/** A crash of the leader is only a pause for the clients of the other members. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, type ClusterMember, ok, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const key = Buffer.from('counter');
const patient = { timeoutMs: 30_000 };

/** Each makes one version of the key, without a condition. */
const REQUESTS: ((member: ClusterMember) => Promise<unknown>)[] = [
  ({ client }) => ok(client.kv.put({ key }, patient)),
  ({ client }) => ok(client.kv.put({ key, value: Buffer.alloc(20_000) }, patient)),
  ({ client }) => ok(client.kv.txn({ success: [{ request: { $case: 'requestPut', value: { key } } }] }, patient)),
  async ({ client }) => {
    const { ID } = await ok(client.lease.leaseGrant({ TTL: 600 }, patient));
    const lock = await ok(client.lock.lock({ name: Buffer.from('lock'), lease: ID }, patient));
    await ok(client.kv.put({ key }, patient));
    await ok(client.lock.unlock({ key: lock.key }, patient));
    await ok(client.lease.leaseRevoke({ ID }, patient));
  },
  async ({ process }) => {
    const body = JSON.stringify({ key: key.toString('base64') });
    const response = await fetch(`${process.clientUrl}/v3/kv/put`, { method: 'POST', body });
    expect(await response.json()).toHaveProperty('header');
  },
];

it('no request fails or is applied twice when the leader freezes, and then its successor is killed', async () => {
  const cluster = await Cluster.start({ size: 3, kind: 'kontiki' });
  onTestFinished(() => cluster.dispose());
  const errors: unknown[] = [];
  let acknowledged = 0;
  const progress = (target = acknowledged + 50) => until(() => acknowledged >= target, 'more writes');
  const underLoad = async (members: readonly ClusterMember[], fault: () => Promise<unknown>) => {
    let isRunning = true;
    const repeat = async (request: () => Promise<unknown>) => {
      for (; isRunning; await sleep(20))
        await request().then(
          () => acknowledged++,
          (error) => errors.push(error),
        );
    };
    const clients = members.flatMap((member) => REQUESTS.map((request) => repeat(() => request(member))));
    try {
      await progress();
      await fault();
      await progress();
    } finally {
      isRunning = false;
      await Promise.all(clients);
    }
  };

  const frozen = await cluster.waitHealthy();
  await underLoad(cluster.members, async () => {
    frozen.process.pause();
    await progress().finally(() => frozen.process.resume());
  });
  const killed = await cluster.waitHealthy();
  const survivors = cluster.members.filter((member) => member !== killed);
  await underLoad(survivors, () => killed.process.kill());

  expect(errors).toEqual([]);
  expect((await ok(survivors[0]!.client.kv.range({ key }))).kvs[0]!.version).toBe(acknowledged);
});
