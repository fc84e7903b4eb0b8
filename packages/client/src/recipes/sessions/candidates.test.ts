import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import type { Client } from '../../client.js';
import { leaseId } from '../../values/ids.js';
import {
  discover,
  doubleBarrier,
  election,
  lock,
  openSession,
  queue,
  readLock,
  register,
  semaphore,
  writeLock,
} from '../index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(async () => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

/** What a program may keep below a name that it also uses for a lock: none of it is a candidate. */
async function putOwnKeys(): Promise<void> {
  const lease = await client.lease({ ttl: '1h' });
  await client.put('jobs/last-run', 'x');
  await client.put('jobs/cafe', 'hexadecimal, and on no lease', {});
  await client.put('jobs/beef', 'on a lease, and not named after it', { lease });
  await client.put(`jobs/${lease.id.toString(16)}-a`, 'nearly', { lease });
  await client.put(Uint8Array.of(0x6a, 0x6f, 0x62, 0x73, 0x2f, 0xff), Uint8Array.of(0xff));
  for (const place of ['read', 'write', 'items', 'taken']) await client.put(`jobs/${place}/note`, 'x');
}

/** Each ends at once unless it waits for a key that is none of its own kind. */
const recipes: Readonly<Record<string, () => Promise<unknown>>> = {
  lock: () => lock(client, 'jobs', { wait: 0 }),
  'lock that is nested': () => lock(client, 'jobs/last-run', { wait: 0 }),
  election: async () => {
    const race = election(client, 'jobs');
    const leaders = race.observe();
    expect([await race.leader(), (await leaders.next()).value]).toEqual([undefined, undefined]);
    const term = await race.campaign('me', { wait: 0 });
    const expected = { key: term.key, value: 'me' };
    expect([await race.leader(), (await leaders.next()).value]).toMatchObject([expected, expected]);
    await term.resign();
    expect((await leaders.next()).value).toBeUndefined();
    await leaders.return();
  },
  semaphore: () => semaphore(client, 'jobs', { permits: 1, wait: 0 }),
  'reader’s lock': () => readLock(client, 'jobs', { wait: 0 }),
  'writer’s lock': () => writeLock(client, 'jobs', { wait: 0 }),
  'double barrier': async () => {
    const party = await doubleBarrier(client, 'jobs', { parties: 1, wait: 0 });
    await party.leave({ wait: 0 });
  },
  queue: async () => {
    const jobs = queue(client, 'jobs');
    expect(await jobs.size()).toBe(0);
    await expect(jobs.take({ wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await jobs.put('1');
    const element = await jobs.take({ wait: 0 });
    expect([element.value, await jobs.size()]).toEqual(['1', 1]);
    await element.done();
    expect(await jobs.size()).toBe(0);
  },
};

describe('other keys below the name do not block:', () => {
  it.each(Object.entries(recipes))('%s', async (_, run) => {
    await putOwnKeys();
    await run();
  });

  it('a hundred other keys, older and newer than a candidate', async () => {
    for (let n = 0; n < 50; n++) await client.put(`jobs/${n}`, 'x');
    const held = await lock(client, 'jobs');
    for (let n = 50; n < 100; n++) await client.put(`jobs/${n}`, 'x');
    await expect(lock(client, 'jobs', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    const next = lock(client, 'jobs');
    await held.release();
    await (await next).release();
  });
});

it('a lock is held while a key of etcd’s own client exists', async () => {
  for (const id of [leaseId(0x2040_a293_01b5_8e05n), leaseId(-0xcafen)]) {
    const lease = await client.lease({ ttl: '1h', id });
    // Go prints the id as a signed number.
    await client.put(`jobs/${id.toString(16)}`, '', { lease });
    await expect(lock(client, 'jobs', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await lease.revoke();
    await (await lock(client, 'jobs', { wait: 0 })).release();
  }
});

it('a leader that etcd’s own client has resumed with another lease still leads', async () => {
  const [old, own] = [await client.lease({ ttl: '1h' }), await client.lease({ ttl: '1h' })];
  const key = `jobs/${old.id.toString(16)}`;
  await client.put(key, 'before', { lease: old });
  await client.put(key, 'after', { lease: own });
  expect(await election(client, 'jobs').leader()).toMatchObject({ key, value: 'after' });
  await expect(lock(client, 'jobs', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
});

it('two candidates with one session are distinct', async () => {
  await using session = await openSession(client);
  const permits = [1, 2].map(() => semaphore(client, 'jobs', { permits: 2, session }));
  await Promise.all(permits);
  await expect(semaphore(client, 'jobs', { permits: 2, wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
});

it('a service does not include instances of another one whose name starts with its own', async () => {
  await using _one = await register(client, 'api', { address: '10.0.0.1:80' });
  await using _socket = await register(client, 'api', { address: 'unix:/run/api.sock' });
  await using instances = await discover(client, 'api');
  const changes = instances.changes();
  await using _other = await register(client, 'api/v2', { address: '10.0.0.2:80' });
  await client.put('api/settings', '{"Addr":5}');
  await using _late = await register(client, 'api', { address: '10.0.0.3:80' });
  expect((await changes.next()).value).toMatchObject({ key: '10.0.0.3:80' });
  const addresses = [...instances.values()].map(({ value }) => value.address);
  expect(addresses.sort()).toEqual(['10.0.0.1:80', '10.0.0.3:80', 'unix:/run/api.sock']);
});
