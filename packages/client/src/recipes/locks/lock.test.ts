import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import type { Client } from '../../client.js';
import { lock, openSession, withLock } from '../index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const keys = async (prefix: string): Promise<string[]> =>
  (await client.list({ prefix, sort: ['create', 'asc'] }).all()).kvs.map(({ key }) => key);

describe('a lock', () => {
  it('has the same key as with etcd’s own client: the name, a slash, the lease id', async () => {
    await using session = await openSession(client);
    await using held = await lock(client, 'jobs/nightly', { session });
    const kv = await client.get(`jobs/nightly/${session.lease.id.toString(16)}`);
    expect(kv).toMatchObject({ lease: session.lease.id, createRevision: held.fencingToken });
  });

  it('is acquired in the order of the requests', async () => {
    const order: string[] = [];
    const first = await lock(client, 'a');
    const others = ['b', 'c', 'd'].map(async (name, index) => {
      await environment.sleep(index * 10);
      await using held = await lock(environment.client(), 'a');
      order.push(name);
      expect(held.fencingToken).toBeGreaterThan(first.fencingToken);
    });
    await environment.clock.advance(1_000);
    expect(order).toEqual([]);
    expect(await keys('a/')).toHaveLength(4);
    await first.release();
    await environment.until(Promise.all(others));
    expect(order).toEqual(['b', 'c', 'd']);
    expect(await keys('a/')).toEqual([]);
  });

  it('excludes two holders with the same session', async () => {
    await using session = await openSession(client);
    const first = await lock(client, 'a', { session });
    const second = lock(client, 'a', { session });
    await environment.clock.advance(1_000);
    expect(await keys('a/')).toEqual([first.key, `${first.key}-2`]);
    await first.release();
    await (await second).release();
    expect(session.signal.aborted).toBe(false);
    expect(await keys('a/')).toEqual([]);
  });

  it('skips a waiter that leaves the middle of the queue', async () => {
    const first = await lock(client, 'a');
    const leaver = new AbortController();
    const left = lock(client, 'a', { signal: leaver.signal });
    await environment.clock.advance(0);
    const third = lock(client, 'a');
    await environment.clock.advance(0);
    leaver.abort();
    await expect(left).rejects.toMatchObject({ code: 'CANCELED' });
    await environment.clock.advance(1_000);
    expect(await keys('a/')).toHaveLength(2);
    await first.release();
    await (await third).release();
  });

  it('is waited for at most `wait`, and then leaves no key', async () => {
    await using held = await lock(client, 'a');
    await using session = await openSession(client);
    await expect(lock(client, 'a', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    const late = lock(client, 'a', { wait: '2s', session });
    late.catch(() => undefined);
    await environment.clock.advance(1_999);
    expect(await keys('a/')).toHaveLength(2);
    await environment.clock.advance(1);
    await expect(late).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED', message: 'a was not free in time' });
    expect(await keys('a/')).toEqual([held.key]);
  });

  it('notifies its holder of the loss before another client acquires it', async () => {
    const held = await lock(client, 'a', { ttl: '5s' });
    let lostMs = Number.POSITIVE_INFINITY;
    held.signal.addEventListener('abort', () => {
      lostMs = environment.clock.monotonic();
    });
    const next = lock(environment.client(), 'a').then((other) => ({ other, hadMs: environment.clock.monotonic() }));
    await environment.clock.advance(0);
    environment.etcd.faults.answer('Unhealthy', Number.POSITIVE_INFINITY, { method: 'LeaseKeepAlive' });
    environment.etcd.faults.endStreams();
    const { other, hadMs } = await environment.until(next);
    expect(lostMs).toBeLessThanOrEqual(hadMs);
    expect(held.signal.reason).toMatchObject({ code: 'LEASE_LOST' });
    const late = client.txn().if(() => [held.guard]);
    expect(await late.then((t) => [t.put('x', 'late')]).commit()).toMatchObject({ succeeded: false });
    const fine = client.txn().if(() => [other.guard]);
    expect(await fine.then((t) => [t.put('x', 'fine')]).commit()).toMatchObject({ succeeded: true });
  });

  it('is not acquired if the key was lost while waiting', async () => {
    const held = await lock(client, 'a');
    await using session = await openSession(client);
    const robbed = lock(client, 'a', { session });
    robbed.catch(() => undefined);
    await environment.clock.advance(0);
    await client.delete(`a/${session.lease.id.toString(16)}`);
    await held.release();
    await expect(robbed).rejects.toMatchObject({ code: 'LEASE_LOST' });
  });

  it('ends with its session, and aborts its signal when it is released', async () => {
    const session = await openSession(client);
    const one = await lock(client, 'a', { session });
    const two = await lock(client, 'b', { session });
    await one.release();
    expect([one.signal.aborted, two.signal.aborted]).toEqual([true, false]);
    await session.close();
    expect(two.signal.reason).toMatchObject({ code: 'CLOSED' });
    expect(await keys('')).toEqual([]);
    await expect(lock(client, 'a', { session })).rejects.toMatchObject({ code: 'CLOSED' });
  });

  it('is released although no server responds at first', async () => {
    await using session = await openSession(client);
    const held = await lock(client, 'a', { session });
    environment.etcd.faults.loseRequests(3, { method: 'DeleteRange' });
    await environment.until(held.release());
    expect(await keys('a/')).toEqual([]);
  });

  it('rejects a ttl together with a session', async () => {
    await using session = await openSession(client);
    // @ts-expect-error the session has one
    await expect(lock(client, 'a', { session, ttl: '5s' })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  });
});

describe('withLock', () => {
  it('returns the result of its function or throws its error, and releases the lock', async () => {
    expect(await withLock(client, 'a', ({ fencingToken }) => fencingToken)).toBe(2);
    await expect(withLock(client, 'a', () => Promise.reject(new Error('mine')))).rejects.toThrow('mine');
    expect(await keys('a/')).toEqual([]);
  });

  it('fails if the lock was lost before the function ended', async () => {
    const done = withLock(client, 'a', async ({ queuedKey }) => {
      await client.leases.revoke(queuedKey.session.lease.id);
      await environment.sleep(20_000);
    });
    done.catch(() => undefined);
    await environment.clock.advance(20_000);
    await expect(done).rejects.toMatchObject({ code: 'LEASE_LOST' });
  });
});
