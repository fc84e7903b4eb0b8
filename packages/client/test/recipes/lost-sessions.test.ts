import { rpc } from '@kontiki/proto';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Client, createClient } from '../../src/index.js';
import { lock, openSession, queue } from '../../src/recipes/index.js';
import { interceptUnary } from '../support/delayed-calls.js';
import { TestEnvironment } from '../support/environment.js';

let environment: TestEnvironment;
let client: Client;
let responseBytes: number[] = [];
/** Lets the client see the jump of the revision that a recovery makes. */
let recover: () => Promise<unknown>;
beforeEach(() => {
  environment = new TestEnvironment();
  let bump = 0;
  const transport = interceptUnary(environment.etcd.connect, async (path, send) => {
    if (bump === 0 || !path.endsWith('/Put')) return send();
    const { header } = rpc.PutResponse.decode(await send());
    return rpc.PutResponse.encode({
      header: { ...header!, revision: header!.revision + bump },
      prevKv: undefined,
    }).finish();
  });
  const observers = [() => (end: { responseBytes: number }) => void responseBytes.push(end.responseBytes)];
  client = createClient({ endpoints: 'memory', transport, clock: environment.clock, observers });
  recover = () => {
    bump = 1e9;
    return client.put('any', '');
  };
});
afterEach(async () => {
  await client.close();
  await environment.close();
});

async function outage(during: () => Promise<unknown>): Promise<void> {
  environment.etcd.faults.noLeader();
  await environment.until(during());
  environment.etcd.faults.elect();
}

it.each(['a recovery', 'a long outage', 'a release in an outage'])('a lock is free after %s', async (cause) => {
  const locks = await Promise.all(Array.from({ length: 100 }, (_, n) => lock(client, `${n}`, { ttl: '60s' })));
  if (cause === 'a recovery') await recover();
  else if (cause === 'a long outage') await outage(() => environment.sleep(70_000));
  else await outage(() => Promise.all(locks.map((held) => held.release())));
  expect(locks.some(({ isHeld }) => isHeld)).toBe(false);
  await environment.clock.advance(5_000);
  expect(await environment.client().leases.list()).toEqual([]);
});

it("a recovery revokes no other lease, and the caller's lease of a session only when that is closed", async () => {
  await client.put('a', '', { ttl: '1h' });
  await client.put('b', '', { lease: await client.lease({ ttl: '1h', keepAlive: false }) });
  const session = await openSession(client, await client.lease({ ttl: '1h' }));
  await recover();
  const leases = async () => environment.clock.advance(5_000).then(() => environment.client().leases.list());
  expect(await leases()).toHaveLength(3);
  await session.close();
  expect(await leases()).toHaveLength(2);
});

it('a queue is read again after a recovery', async () => {
  const jobs = queue(client, 'q');
  for (let n = 0; n < 100; n++) await jobs.put(`${n}`);
  await (await jobs.take()).done();
  await recover();
  responseBytes = [];
  await jobs.take();
  expect(Math.max(...responseBytes)).toBeGreaterThan(99 * 30);
});
