import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

it('a key with a ttl expires, unless it is put again without one', async () => {
  const client = environment.client();
  await client.put('a', '1', { ttl: '5s' });
  await client.put('b', '1', { ttl: '5s' });
  await client.put('b', '2');
  await environment.clock.advance(4_000);
  expect(await client.count({ prefix: '' })).toBe(2);
  await environment.clock.advance(3_000);
  expect((await client.list({ prefix: '' }).all()).kvs.map(({ key }) => key)).toEqual(['b']);
  expect(await client.leases.list()).toEqual([]);
});

it('touch can keep a ttl', async () => {
  const client = environment.client();
  await client.put('a', '1', { ttl: '5s' });
  await client.touch('a', { lease: 'keep' });
  await environment.clock.advance(7_000);
  expect(await client.get('a')).toBeUndefined();
});

it('a rejected put leaves no lease, and one without a response keeps its key', async () => {
  const client = environment.client();
  await expect(client.put('a', 'x'.repeat(1_800_000), { ttl: '1h' })).rejects.toMatchObject({ code: 'TOO_LARGE' });
  expect(await client.leases.list()).toEqual([]);
  environment.etcd.faults.loseAnswers(1, { method: 'Put' });
  await expect(environment.until(client.put('a', '1', { ttl: '1h' }))).rejects.toMatchObject({ code: 'MAYBE_APPLIED' });
  expect(await client.count({ prefix: '' })).toBe(1);
});

it('the error for a ttl in days names the units', async () => {
  await expect(environment.client().put('a', '1', { ttl: '1d' as never })).rejects.toThrow('ms, s, m or h');
});

it('create, update and touch take a ttl, and leave no lease if they write nothing', async () => {
  const client = environment.client();
  for (const key of ['b', 'c']) await client.put(key, '1');
  const options = { ttl: '5s' } as const;
  await client.create('a', '1', options);
  await client.update('b', '2', { ...options, ifModRevision: 2 });
  await client.touch('c', options);
  expect(await client.create('a', '2', options)).toMatchObject({ ok: false });
  await expect(client.touch('d', options)).rejects.toMatchObject({ code: 'KEY_NOT_FOUND' });
  expect([await client.count({ prefix: '' }), (await client.leases.list()).length]).toEqual([3, 3]);
  await environment.clock.advance(7_000);
  expect(await client.count({ prefix: '' })).toBe(0);
});
