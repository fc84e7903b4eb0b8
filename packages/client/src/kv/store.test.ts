import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../test/support/environment.js';
import { typed } from '../../test/support/schemas.js';
import { recordWarnings } from '../../test/support/warnings.js';
import type { Client, KeyValue } from '../index.js';
import { counter, lock } from '../recipes/index.js';
import { json } from '../typed/codec.js';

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

it.each<[string, (client: Client) => Promise<unknown>]>([
  ['touch', (client) => client.touch('a')],
  [
    'touch in a transaction',
    (client) =>
      client
        .txn()
        .then((t) => [t.touch('a')])
        .commit(),
  ],
  ['a counter', (client) => counter(client, 'a').add()],
])('%s keeps a ttl', async (_, write) => {
  const client = environment.client();
  await client.put('a', '1', { ttl: '5s' });
  await write(client);
  expect((await client.get('a'))?.version).toBe(2);
  await environment.clock.advance(7_000);
  expect(await client.get('a')).toBeUndefined();
});

it('touch removes a ttl if it is asked to, and a counter starts again after its key has expired', async () => {
  const client = environment.client();
  for (const key of ['a', 'b']) await client.put(key, '5', { ttl: '5s' });
  await client.touch('a', { lease: 'none' });
  await environment.clock.advance(7_000);
  expect([await counter(client, 'a').add(), await counter(client, 'b').add()]).toEqual([6, 1]);
});

it.each([
  [{ lease: 'keep' }, false],
  [{ ttl: '1h' }, true],
  [{ lease: 'none' }, true],
] as const)('update of a key with a ttl writes nothing until the call says %j', async (remedy, survives) => {
  const client = environment.client();
  const { revision } = await client.put('a', '1', { ttl: '5s' });
  await expect(client.update('a', '2', { ifModRevision: revision })).rejects.toMatchObject({
    code: 'FAILED_PRECONDITION',
  });
  const skipping = client.store({ value: json(typed('string')), onInvalid: 'skip' });
  await expect(skipping.update('a', '2', { ifModRevision: revision })).rejects.toThrow("{ lease: 'keep' }");
  expect(await client.update('a', '2', { ifModRevision: revision - 1 })).toMatchObject({
    ok: false,
    current: { value: '1' },
  });
  expect(await client.update('a', '2', { ifModRevision: revision, ...remedy })).toMatchObject({ ok: true });
  await environment.clock.advance(7_000);
  expect((await client.get('a'))?.value).toBe(survives ? '2' : undefined);
});

it.each<[string, (client: Client) => Promise<KeyValue | undefined>]>([
  ['delete', async (client) => (await client.delete('a', { prevKv: true })).prev[0]],
  ['put', async (client) => (await client.put('a', 'new', { prevKv: true })).prev],
  ['put with a ttl', async (client) => (await client.put('a', 'new', { prevKv: true, ttl: '1m' })).prev],
  [
    'a transaction',
    async (client) =>
      (
        await client
          .txn()
          .then((t) => [t.get('a'), t.delete('a')])
          .commit()
      ).results[0].kv,
  ],
  [
    'a nested transaction',
    async (client) => {
      const read = client.txn().then((t) => [t.get('a')]);
      return (
        await client
          .txn()
          .then((t) => [t.txn(read), t.delete('a')])
          .commit()
      ).results[0].results[0].kv;
    },
  ],
])('%s succeeds although the previous value cannot be decoded, and does not lose it', async (_, write) => {
  const client = environment.client();
  const { revision } = await client.put('a', Uint8Array.of(0xff));
  const previous = await write(client);
  expect(previous?.modRevision).toBe(revision);
  expect(() => previous?.value).toThrow(expect.objectContaining({ code: 'INVALID_VALUE', bytes: Uint8Array.of(0xff) }));
  expect((await client.get('a'))?.modRevision).not.toBe(revision);
});

it('a delete returns all previous keys although one is not text, but a call that writes nothing throws', async () => {
  const client = environment.client();
  await client.put('a/1', Uint8Array.of(0xff));
  await expect(client.create('a/1', '')).rejects.toMatchObject({ code: 'INVALID_VALUE' });
  await client.put('a/1', '1');
  await client.put(Uint8Array.of(0x61, 0x2f, 0xff), '2');
  const { prev } = await client.namespace('a/').delete({ prefix: '' }, { prevKv: true });
  expect([prev.map(({ key }) => key), prev[0]?.value]).toEqual([['1', Uint8Array.of(0xff)], '1']);
  expect(() => prev[1]?.value).toThrow('not UTF-8');
});

it('a rejected put leaves no lease, and one without a response keeps its key', async () => {
  const client = environment.client();
  await expect(client.put('a', 'x'.repeat(1_800_000), { ttl: '1h' })).rejects.toMatchObject({ code: 'TOO_LARGE' });
  expect(await client.leases.list()).toEqual([]);
  environment.etcd.faults.loseAnswers(1, { method: 'Put' });
  await expect(environment.until(client.put('a', '1', { ttl: '1h' }))).rejects.toMatchObject({ code: 'MAYBE_APPLIED' });
  expect(await client.count({ prefix: '' })).toBe(1);
});

it('a ttl can be given in days', async () => {
  expect((await environment.client().lease({ ttl: '7d' })).ttlMs).toBe(604_800_000);
});

it.each([17_000, 18_000])('the ttl %i lacks a unit, and is refused with both spellings', async (number) => {
  const client = environment.client();
  const ttl = number as never;
  const spellings = new RegExp(`'${ttl}s'.*'${ttl}ms'`);
  await expect(client.put('a', '1', { ttl })).rejects.toThrow(spellings);
  await expect(client.lease({ ttl })).rejects.toThrow(spellings);
  await expect(lock(client, 'a', { ttl })).rejects.toThrow(spellings);
  expect(await client.leases.list()).toEqual([]);
  for (const other of [`${number}s`, `${number}ms`] as const) await client.put('a', '1', { ttl: other });
});

it('a ttl is rounded up to whole seconds', async () => {
  const leases = (['4001ms', '1.1h'] as const).map((ttl) => environment.client().lease({ ttl }));
  expect((await Promise.all(leases)).map(({ ttlMs }) => ttlMs)).toEqual([5_000, 3_960_000]);
});

it.each([-3, 0, '-0.5s'] as const)('a write whose timeout is %s is not sent', async (timeout) => {
  const client = environment.client();
  for (const ttl of [undefined, '1m'] as const) {
    await expect(client.put('a', '1', { timeout, ttl })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  }
  expect(await client.get('a')).toBeUndefined();
});

it('a key keeps one lease, however many clients refresh its ttl', async () => {
  const open = () => environment.client().namespace('café/');
  await open().put('a', '0', { ttl: '1h' });
  await Promise.all(Array.from({ length: 10 }, () => open().put('a', '1', { ttl: '1h' })));
  const { revision } = await open().touch('a', { ttl: '60m' });
  await open().update('a', '2', { ifModRevision: revision, ttl: '1h' });
  expect(await environment.client().leases.list()).toEqual([(await open().get('a'))!.lease]);
});

it.each(['1h', '2h'] as const)('a lease that was read before a refresh to %s can still be used', async (ttl) => {
  const [refresher, writer] = [environment.client(), environment.client()];
  await refresher.put('session', '1', { ttl: '1h' });
  const { lease } = (await writer.get('session'))!;
  await refresher.touch('session', { ttl });
  await writer.put('session/cart', '1', { lease });
  await refresher.touch('session', { ttl });
  expect(await writer.count({ prefix: 'session' })).toBe(2);
});

it.each([
  ['the same ttl', 10_000, false],
  ['a shorter ttl', 3_000, false],
  ['a longer ttl', 20_000, false],
  ['a renewal that fails', 10_000, true],
])('a key expires as its last write says, with %s', async (_, ttlMs, fails) => {
  const ttl = `${ttlMs}ms` as const;
  const client = environment.client();
  await client.put('a', '1', { ttl: '10s' });
  await environment.clock.advance(4_000);
  if (fails) environment.etcd.faults.answer('NoLeader', 1, { method: 'LeaseKeepAlive' });
  await client.touch('a', { ttl });
  await environment.clock.advance(ttlMs - 1_000);
  expect(await client.update('a', '2', { ifModRevision: 1, ttl })).toMatchObject({
    ok: false,
    current: { value: '1' },
  });
  await environment.clock.advance(2_000);
  expect(await client.get('a')).toBeUndefined();
});

it('a rejected refresh keeps the key, and one whose lease has just ended gets a new one', async () => {
  const client = environment.client();
  await client.put('a', '1', { ttl: '1h' });
  await expect(client.put('a', 'x'.repeat(1_800_000), { ttl: '1h' })).rejects.toMatchObject({ code: 'TOO_LARGE' });
  const before = await client.get('a');
  expect(before?.value).toBe('1');
  environment.etcd.faults.answer('LeaseNotFound', 1, { method: 'Put' });
  await client.put('a', '2', { ttl: '1h' });
  expect((await client.get('a'))!.lease).not.toBe(before!.lease);
});

it('a refresh spares the leases of the application, adopted ones, and those with other keys', async () => {
  const client = environment.client();
  await client.put('owned', '1', { lease: await environment.client().lease({ ttl: '1h' }) });
  for (const key of ['shared', 'adopted']) await client.put(key, '1', { ttl: '1h' });
  await client.put('other', '1', { lease: (await client.get('shared'))!.lease });
  await client.leases.adopt((await client.get('adopted'))!.lease!);
  for (const key of ['owned', 'shared', 'adopted']) await client.put(key, '2', { ttl: '1h' });
  expect(await client.leases.list()).toHaveLength(6);
});

it('a refresh does not decode the previous value', async () => {
  const client = environment.client();
  const key = Uint8Array.of(255);
  await client.put(key, 'no JSON', { ttl: '1h' });
  expect(await client.store({ value: json<number>() }).put(key, 1, { ttl: '1h' })).toEqual({ revision: 3 });
});

it('a user who may not read the previous value can put with a ttl', async () => {
  const warnings = recordWarnings();
  environment.etcd.faults.answer('PermissionDenied', 1, { method: 'Range' });
  await environment.client().put('a', '1', { ttl: '1h' });
  expect(warnings).toEqual([expect.stringContaining('KONTIKI_TTL_LEASES')]);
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
