import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import type { Client } from '../../client.js';
import type { KeyValue, Op } from '../../index.js';
import { json } from '../../typed/codec.js';
import { openSession, type QueueItem, queue } from '../index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

it('returns items by priority, then in the order in which they were put', async () => {
  const jobs = queue(client, 'jobs', json<number>());
  for (const [value, priority] of [
    [1, 5],
    [2, 0],
    [3, 5],
    [4, 0],
  ] as const) {
    await jobs.put(value, { priority });
  }
  await using session = await openSession(client);
  const order: number[] = [];
  for (let n = 0; n < 4; n++) {
    const element = await jobs.take({ session });
    order.push(element.value);
    await element.done();
  }
  expect(order).toEqual([2, 4, 1, 3]);
  await expect(jobs.take({ wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  await expect(jobs.put(1, { priority: -1 })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  expect((await client.list({ prefix: '' }).all()).count).toBe(0);
});

it('returns an item to other consumers if it is disposed of or its consumer fails', async () => {
  const jobs = queue(client, 'jobs');
  await jobs.put('a');
  const first = await jobs.take({ ttl: '5s' });
  const mortal = await openSession(environment.client());
  const second = queue(environment.client(), 'jobs').take({ session: mortal });
  await environment.clock.advance(1_000);
  await first[Symbol.asyncDispose]();
  const given = await second;
  expect(given.value).toBe('a');
  const third = jobs.take();
  await environment.clock.advance(0);
  await client.leases.revoke(mortal.lease.id);
  const last = await environment.until(third);
  await expect(given.done([client.op.put('result', 'late')])).rejects.toMatchObject({ code: 'LEASE_LOST' });
  await last.done([client.op.put('result', 'fine')]);
  expect([(await client.get('result'))?.value, await jobs.size()]).toEqual(['fine', 0]);
});

describe('done after a lost', () => {
  const results = (): Op[] => [client.op.put('result', 'a')];
  const takeOne = async (): Promise<QueueItem<string>> => {
    const jobs = queue(client, 'jobs');
    await jobs.put('a');
    environment.etcd.faults.loseAnswers(1, { method: 'LeaseGrant' });
    return environment.until(jobs.take());
  };

  it('request is repeated', async () => {
    const item = await takeOne();
    environment.etcd.faults.loseRequests(1, { method: 'Txn' });
    await environment.until(item.done(results()));
    expect(await client.get('result')).toMatchObject({ value: 'a', version: 1 });
  });

  it.each([1, Number.POSITIVE_INFINITY])('response (%d of them) writes once, and does not deny it', async (times) => {
    const item = await takeOne();
    environment.etcd.faults.loseAnswers(times, { method: 'Txn' });
    if (times > 1)
      environment.clock.after(1_000, () => void client.leases.list().then(([id]) => client.leases.revoke(id!)));
    await expect(environment.until(item.done(results()))).rejects.toMatchObject({ code: 'MAYBE_APPLIED' });
    await expect(item.done(results())).rejects.toMatchObject({ code: 'MAYBE_APPLIED' });
    expect([await client.get('result'), item.signal.aborted]).toMatchObject([{ value: 'a', version: 1 }, true]);
  });

  it.each([
    ['jobs/', 'MAYBE_APPLIED'],
    ['jobs/taken/', 'LEASE_LOST'],
  ])('request does not succeed if %s was deleted', async (prefix, code) => {
    const item = await takeOne();
    await client.delete({ prefix });
    environment.etcd.faults.loseRequests(1, { method: 'Txn' });
    await expect(environment.until(item.done(results()))).rejects.toMatchObject({ code });
    expect(await client.get('result')).toBeUndefined();
  });
});

it('reports and keeps an item that cannot be decoded, and passes over it until it is corrected', async () => {
  const reported: unknown[] = [];
  client.on('retry', ({ code, key }) => reported.push([code, key]));
  const jobs = queue(client, 'jobs', json<number>());
  await queue(client, 'jobs').put('{');
  await jobs.put(2);
  const [{ key }] = (await client.list({ prefix: 'jobs/items/', sort: ['create', 'asc'] }).all()).kvs as [KeyValue];
  await using session = await openSession(client);
  const second = await jobs.take({ session });
  await second.done();
  const waiting = jobs.take();
  await environment.clock.advance(5_000);
  expect([second.value, reported]).toEqual([2, [['INVALID_VALUE', key]]]);
  expect((await client.list({ prefix: 'jobs/' }).all()).kvs).toMatchObject([{ key, value: '{' }]);
  await client.put(key, '1');
  expect((await environment.until(waiting)).value).toBe(1);
});
