import { readFileSync } from 'node:fs';
import { type Client, createClient, json, memberId } from '@kontiki/client';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { example, printed } from './examples.js';

const readme = readFileSync(new URL('../../../../packages/client/README.md', import.meta.url), 'utf8');

/** Runs the README's quick start with another endpoint. @returns what it prints */
function quickStart(endpoint: string): Promise<string> {
  const [, code = ''] = /```ts\n([\s\S]*?)```/.exec(readme)!;
  return printed(example(code.replace('http://127.0.0.1:2379', endpoint).replace(/^main\(\);$/m, 'await main();')), {
    createClient,
    json,
  });
}

/** On a busy machine everything takes its time. */
const PATIENCE = '60s';

/** `@kontiki/client` against Kontiki and, where there is one, a real etcd: the same answers. */
describe.each(['kontiki', 'etcd'] as const)('the client works with %s', (kind) => {
  const isThere = kind === 'kontiki' || findEtcd() !== undefined;
  let server: ServerProcess;
  let client: Client;

  beforeAll(async () => {
    if (!isThere) return;
    server = await ServerProcess.start({ kind, flags: ['--bcrypt-cost=4'] });
    client = createClient({ endpoints: server.clientUrl, timeout: PATIENCE });
  });

  afterAll(async () => {
    await client?.close();
    await server?.dispose();
  });

  const works = it.skipIf(!isThere);

  works('runs the quick start of its README', async () => {
    expect(await quickStart(server.clientUrl)).toBe(/```text\n([\s\S]*?)```/.exec(readme)![1]);
  });

  works('puts, gets, creates, updates, touches, deletes', async () => {
    const { revision, prev } = await client.put('kv/a', 'one', { prevKv: true });
    expect(prev).toBeUndefined();
    const kv = await client.get('kv/a');
    expect({ ...kv }).toEqual({
      key: 'kv/a',
      value: 'one',
      modRevision: revision,
      createRevision: revision,
      version: 1,
      lease: undefined,
    });
    expect(await client.get('kv/missing')).toBeUndefined();
    expect(await client.create('kv/a', 'x')).toMatchObject({ ok: false, current: { value: 'one' } });
    const stale = await client.update('kv/a', 'x', { ifModRevision: revision - 1 });
    expect(stale).toMatchObject({ ok: false, current: { value: 'one' } });
    const updated = await client.update('kv/a', 'two', { ifModRevision: revision });
    expect(updated).toEqual({ ok: true, revision: revision + 1 });
    expect((await client.get('kv/a', { revision }))?.value).toBe('one');
    expect((await client.touch('kv/a', { prevKv: true })).prev?.value).toBe('two');
    await expect(client.touch('kv/missing')).rejects.toMatchObject({ code: 'KEY_NOT_FOUND' });
    const { deleted, prev: gone } = await client.delete({ prefix: 'kv/' }, { prevKv: true });
    expect([deleted, gone[0]?.value]).toEqual([1, 'two']);
  });

  works('refreshes a ttl on the same lease, while another writer uses that lease', async () => {
    await client.put('ttl/a', 'one', { ttl: '1h' });
    const { lease } = (await client.get('ttl/a'))!;
    for (let i = 0; i < 20; i++) {
      await Promise.all([client.touch('ttl/a', { ttl: '1h' }), client.put('ttl/a', `${i}`, { lease })]);
      expect(await client.get('ttl/a')).toMatchObject({ value: `${i}`, lease });
    }
    await client.leases.revoke(lease!);
  });

  works('lists in pages of one revision', async () => {
    const space = client.namespace('list/');
    for (let i = 0; i < 10; i++) await space.put(`k${i}`, String(i));
    const seen: string[] = [];
    for await (const kv of space.list({ prefix: '', pageSize: 3 })) {
      if (seen.length === 0) await space.put('k5', 'changed');
      seen.push(kv.key + kv.value);
    }
    expect(seen).toEqual(Array.from({ length: 10 }, (_, i) => `k${i}${i}`));
    expect(await space.count({ prefix: 'k' })).toBe(10);
    const latest = await space.list({ prefix: '', sort: ['mod', 'desc'], pageSize: 4 }).all();
    expect(latest.kvs.map(({ key }) => key)).toEqual(['k5', 'k9', 'k8', 'k7', 'k6', 'k4', 'k3', 'k2', 'k1', 'k0']);
  });

  works('commits transactions', async () => {
    const t = await client
      .txn()
      .if((t) => [t.missing('txn/a')])
      .then((t) => [t.put('txn/a', '1'), t.get('txn/a'), t.txn(client.txn().then((t) => [t.get('txn/a')]))])
      .else((t) => [t.get('txn/a')])
      .commit();
    if (!t.succeeded) throw new Error('it is there');
    expect(t.results[1].kv?.value).toBe('1');
    expect(t.results[2].results[0].kvs).toHaveLength(1);
  });

  works('watches, from now and from then', async () => {
    await using watch = client.watch({ prefix: 'watch/' });
    const from = await watch.ready();
    await client.put('watch/a', '1');
    await client
      .txn()
      .then((t) => [t.put('watch/b', '2'), t.put('watch/c', '3')])
      .commit();
    await client.delete('watch/a');
    const events: string[] = [];
    for await (const batch of watch.batches()) {
      events.push(batch.events.map((event) => event.type + event.key).join());
      if (batch.revision === from + 3) break;
    }
    expect(events).toEqual(['putwatch/a', 'putwatch/b,putwatch/c', 'deletewatch/a']);
    for await (const event of client.watch('watch/b', { from })) {
      expect(event).toMatchObject({ type: 'put', kv: { value: '2' } });
      break;
    }
  });

  works('ends keys with their lease, and tells whoever relied on it', async () => {
    const lease = await client.lease({ ttl: '60s' });
    await client.put('lease/a', 'here', { lease });
    expect((await client.get('lease/a'))?.lease).toBe(lease.id);
    expect(await lease.status({ keys: true })).toMatchObject({
      grantedTtlMs: 60_000,
      keys: [new TextEncoder().encode('lease/a')],
    });
    expect(await client.leases.list()).toContain(lease.id);
    await expect(client.lease({ ttl: '60s', id: lease.id })).rejects.toMatchObject({ code: 'ALREADY_EXISTS' });
    await lease[Symbol.asyncDispose]();
    expect(await client.get('lease/a')).toBeUndefined();
    await expect(lease.status()).rejects.toMatchObject({ code: 'LEASE_NOT_FOUND' });

    await using other = await client.lease({ ttl: '60s' });
    await client.leases.revoke(other.id);
    expect(other.signal.reason).toMatchObject({ code: 'LEASE_LOST' });
  });

  works('keeps a replica', async () => {
    const space = client.namespace('replica/').store({ value: json<{ zone: string }>() });
    await space.put('a', { zone: 'eu' });
    await using view = await space.replica({ prefix: '' }, { indexes: { zone: (kv) => kv.value.zone } });
    const { revision } = await space.put('b', { zone: 'us' });
    await client.put('elsewhere', 'x');
    await view.waitForRevision(revision + 1);
    expect(view.by('zone', 'us').map(({ key }) => key)).toEqual(['b']);
    expect(view.size).toBe(2);
  });

  works('tells what was compacted, or begins anew', async () => {
    const { revision } = await client.put('compact/a', '1');
    await client.put('compact/a', '2');
    const latest = await client.put('compact/a', '3');
    await client.compact(latest.revision, { physical: true });
    await expect(client.get('compact/a', { revision })).rejects.toMatchObject({ code: 'COMPACTED', grpcCode: 11 });
    const watch = client.watch({ prefix: 'compact/' }, { from: revision });
    const compactRevision = latest.revision;
    await expect(watch[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: 'COMPACTED', compactRevision });
    for await (const event of client.watch({ prefix: 'compact/' }, { from: revision, onCompacted: 'resync' })) {
      expect(event).toMatchObject({ type: 'reset', kvs: [{ key: 'compact/a', value: '3' }] });
      break;
    }
  });

  works('looks after members', async () => {
    const status = await client.maintenance.status();
    expect(status.leader).toBe(status.id);
    const members = await client.cluster.members();
    expect(members.map(({ id }) => id)).toEqual([status.id]);
    await client.cluster.sync();
    expect(client.endpoints).toEqual([server.clientUrl]);
    expect(await client.maintenance.alarms()).toEqual([]);
    await client.maintenance.defragment(server.clientUrl);
    expect(await client.maintenance.hashKv()).toMatchObject({ hash: expect.any(Number) });
    await expect(client.cluster.promote(memberId('abc'))).rejects.toMatchObject({ code: 'NOT_FOUND' });
    await expect(client.maintenance.moveLeader(memberId('abc'))).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
  });

  works('saves a store, and sees to it that it is whole', async () => {
    let told = { bytes: 0, total: 0 };
    let bytes = 0;
    const stream = client.maintenance.snapshot({
      onProgress: (progress) => {
        told = progress;
      },
    });
    for await (const chunk of stream) bytes += chunk.length;
    expect(bytes % 512).toBe(32);
    expect(told).toEqual({ bytes, total: bytes });
  });

  // The last one: it closes the door.
  works('proves who it is, and may do what its roles allow', async () => {
    const { users, roles } = client.auth;
    await users.add('root', { password: 'r' });
    await users.grantRole('root', 'root');
    await users.add('app', { password: 'a' });
    await roles.add('reader');
    await roles.grant('reader', { prefix: 'auth/', access: 'read' });
    expect(await roles.permissions('reader')).toMatchObject([{ access: 'read' }]);
    await users.grantRole('app', 'reader');
    await client.put('auth/a', '1');
    await client.auth.enable();
    await expect(client.get('auth/a')).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });

    let password = 'wrong';
    const as = (username: string, secret: string | (() => string)): Client =>
      createClient({ endpoints: server.clientUrl, timeout: PATIENCE, auth: { username, password: secret } });
    await using root = as('root', 'r');
    await using app = as('app', () => password);
    await expect(app.get('auth/a')).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
    password = 'a';
    expect((await app.get('auth/a'))?.value).toBe('1');
    await expect(app.put('auth/a', '2')).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
    await expect(app.watch('other').ready()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });

    // Tokens die with the password they were got for. Nobody notices, on streams either.
    await using watch = app.watch('auth/a');
    await watch.ready();
    password = 'b';
    await root.auth.users.setPassword('app', password);
    expect((await app.get('auth/a'))?.value).toBe('1');
    await using second = app.watch('auth/a');
    await second.ready();
    await root.put('auth/a', '3');
    for (const each of [watch, second]) {
      for await (const event of each) {
        expect(event).toMatchObject({ type: 'put', kv: { value: '3' } });
        break;
      }
    }
    await root.auth.disable();
    expect((await app.get('auth/a'))?.value).toBe('3');
  });
});
