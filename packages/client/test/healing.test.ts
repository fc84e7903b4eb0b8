import { getEventListeners } from 'node:events';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { type Client, type ClientOptions, createClient, type KeyEvent } from '../src/index.js';
import { ManualClock, type MemoryEtcd, memoryEtcd } from '../src/testing/index.js';
import { interceptUnary } from './support/delayed-calls.js';

let etcd: MemoryEtcd<ManualClock>;
let client: Client;

const connect = (options: Partial<ClientOptions> = {}): Client =>
  createClient({ endpoints: 'memory', transport: etcd.connect, clock: etcd.clock, ...options });

beforeEach(() => {
  etcd = memoryEtcd({ clock: new ManualClock() });
  client = connect();
});

/** Advances the clock until the promise is settled. */
async function soon<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  promise.then(settle, settle);
  for (let turn = 0; !isSettled && turn < 10_000; turn++) await etcd.clock.advance(20);
  expect(isSettled).toBe(true);
  return promise;
}

async function take<T>(events: AsyncIterable<T>, count: number): Promise<T[]> {
  const taken: T[] = [];
  for await (const event of events) if (taken.push(event) === count) break;
  return taken;
}

it('a write without a token, as with a certificate, survives a simultaneous change of users', async () => {
  etcd.faults.answer('AuthOldRevision', 2, { method: 'Put' });
  await soon(client.put('a', '1'));
  expect(await client.get('a')).toMatchObject({ version: 1 });
  etcd.faults.answer('AuthOldRevision', Number.POSITIVE_INFINITY, { method: 'Put' });
  await expect(soon(client.put('a', '2'))).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
});

describe('a read', () => {
  it('survives lost responses, an unavailable server and an election', async () => {
    await client.put('a', '1');
    etcd.faults.loseAnswers(3);
    expect((await soon(client.get('a')))?.value).toBe('1');
    etcd.faults.disconnect();
    etcd.faults.refuse(5);
    expect((await soon(client.get('a')))?.value).toBe('1');
    etcd.faults.noLeader();
    const got = client.get('a');
    expect((await client.get('a', { serializable: true }))?.value).toBe('1');
    await etcd.clock.advance(1_000);
    etcd.faults.elect();
    expect((await soon(got))?.value).toBe('1');
  });

  it('ends after its timeout, and reports the cause', async () => {
    etcd.faults.refuse(Number.POSITIVE_INFINITY);
    const failed = soon(client.get('a', { timeout: '2s' }));
    await expect(failed).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      retryable: true,
      endpoint: 'http://memory:2379',
    });
    expect(etcd.clock.monotonic()).toBeLessThanOrEqual(2_100);
  });

  it('ends immediately when its signal aborts', async () => {
    etcd.faults.delay(1_000);
    const reason = new Error('enough');
    const abort = new AbortController();
    const got = client.get('a', { signal: abort.signal });
    await etcd.clock.advance(10);
    abort.abort(reason);
    await expect(got).rejects.toMatchObject({ code: 'CANCELED', cause: reason });
    await expect(client.get('a', { signal: abort.signal })).rejects.toMatchObject({ attempts: 0 });
  });
});

describe('with several servers', () => {
  it('a read and later ones do not wait long for a server that hangs', async () => {
    const hung = memoryEtcd({ clock: etcd.clock });
    hung.faults.delay(60_000);
    const two = connect({
      endpoints: ['hung', 'well'],
      transport: ({ address }) => (address.startsWith('hung') ? hung : etcd).connect(),
    });
    expect(await soon(two.get('a'))).toBeUndefined();
    const nowMs = etcd.clock.monotonic();
    expect(nowMs).toBeLessThan(3_000);
    await two.put('a', '1');
    expect((await two.get('a'))?.value).toBe('1');
    expect(etcd.clock.monotonic()).toBe(nowMs);
  });

  it('with monotonic ordering, no response is older than an earlier one', async () => {
    const behind = memoryEtcd({ clock: etcd.clock });
    await client.put('a', '1');
    const both = (ordering?: 'monotonic'): Client =>
      connect({
        endpoints: ['ahead', 'behind'],
        transport: ({ address }) => (address.startsWith('behind') ? behind : etcd).connect(),
        ordering,
      });
    const read = async (from: Client): Promise<(string | undefined)[]> => {
      const values: (string | undefined)[] = [];
      for (let i = 0; i < 4; i++) values.push((await soon(from.get('a', { serializable: true })))?.value);
      return values;
    };
    expect(await read(both())).toEqual(['1', undefined, '1', undefined]);
    expect(await read(both('monotonic'))).toEqual(['1', '1', '1', '1']);
  });

  it('a serializable list continues if a member lags behind the first page', async () => {
    const behind = memoryEtcd({ clock: etcd.clock });
    for (const key of ['a', 'b', 'c']) await client.put(key, '1');
    const both = connect({
      endpoints: ['ahead', 'behind'],
      transport: ({ address }) => (address.startsWith('behind') ? behind : etcd).connect(),
    });
    const { kvs } = await soon(both.list({ prefix: '', pageSize: 1, serializable: true }).all());
    expect(kvs.map(({ key }) => key)).toEqual(['a', 'b', 'c']);
    const next = both.get('a', { revision: 99, serializable: true });
    await expect(soon(next)).rejects.toMatchObject({ code: 'FUTURE_REVISION' });
  });
});

describe('a write', () => {
  it('whose response is lost is not retried, and reports that', async () => {
    etcd.faults.loseAnswers(1);
    await expect(soon(client.put('a', '1'))).rejects.toMatchObject({
      code: 'MAYBE_APPLIED',
      retryable: false,
      attempts: 1,
    });
    expect(await client.get('a')).toMatchObject({ value: '1', version: 1 });
  });

  it('that was never sent, or was rejected, is retried', async () => {
    etcd.faults.refuse(2);
    await soon(client.put('a', '1'));
    etcd.faults.answer('RequestTooManyRequests', 2);
    await soon(client.put('a', '2'));
    expect(await client.get('a')).toMatchObject({ value: '2', version: 2 });
  });
});

describe('a token', () => {
  const password = 'open sesame';
  const login = async (): Promise<Client> => {
    await client.auth.users.add('root', { password });
    await client.auth.users.grantRole('root', 'root');
    await client.auth.enable();
    return connect({ auth: { username: 'root', password } });
  };

  it('that members do not know yet is retried until they do', async () => {
    const root = await login();
    await root.put('a', '1');
    etcd.faults.answer('InvalidAuthToken', 4, { method: 'Put' });
    await soon(root.put('a', '2'));
    expect(await root.get('a')).toMatchObject({ value: '2', version: 2 });
    etcd.faults.answer('InvalidAuthToken', Number.POSITIVE_INFINITY, { method: 'Put' });
    await expect(soon(root.put('a', '3'))).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
  });

  it.each(['Range', 'Authenticate'])(
    'that has expired is no wrong password if the time runs out in %s',
    async (slow) => {
      await login();
      let lateMs = 0;
      let isArmed = false;
      // The process is suspended while the response is on its way.
      const transport = interceptUnary(etcd.connect, (path, send) =>
        send().finally(() => {
          if (isArmed && path.endsWith(slow)) lateMs += 10_000;
        }),
      );
      const clock = {
        now: () => etcd.clock.now(),
        monotonic: () => etcd.clock.monotonic() + lateMs,
        after: etcd.clock.after.bind(etcd.clock),
        every: etcd.clock.every.bind(etcd.clock),
      };
      const root = connect({ auth: { username: 'root', password }, transport, clock });
      await root.put('a', '1');
      etcd.faults.expireTokens();
      isArmed = true;
      await expect(soon(root.get('a'))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED', retryable: true });
    },
  );

  it('that cannot be obtained does not extend the timeout of a call', async () => {
    const root = await login();
    etcd.faults.loseAnswers(Number.POSITIVE_INFINITY, { method: 'Authenticate' });
    const startedMs = etcd.clock.monotonic();
    await expect(soon(root.get('a', { timeout: '1s' }))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    expect(etcd.clock.monotonic() - startedMs).toBeLessThan(1_100);
  });
});

describe('a lease', () => {
  it('is granted once although the response is lost, and is renewed while it is held', async () => {
    etcd.faults.loseAnswers(1, { method: 'LeaseGrant' });
    const lease = await soon(client.lease({ ttl: '10s' }));
    expect(await client.leases.list()).toEqual([lease.id]);
    await client.put('a', '1', { lease });
    for (let minute = 0; minute < 10; minute++) {
      await etcd.clock.advance(60_000);
      etcd.faults.disconnect();
    }
    expect(await soon(client.get('a'))).toBeDefined();
    expect(lease.signal.aborted).toBe(false);
    await soon(lease[Symbol.asyncDispose]());
    expect(await client.get('a')).toBeUndefined();
  });

  it('that cannot be renewed ends here before it ends on the server', async () => {
    const lease = await client.lease({ ttl: '10s' });
    await client.put('a', '1', { lease });
    const other = connect();
    const gone = take(other.watch('a'), 1).then(() => etcd.clock.monotonic());
    let lostMs = 0;
    lease.signal.addEventListener('abort', () => {
      lostMs = etcd.clock.monotonic();
    });
    await etcd.clock.advance(4_000);
    etcd.faults.answer('NoLeader', Number.POSITIVE_INFINITY, { method: 'LeaseKeepAlive' });
    etcd.faults.endStreams();
    await soon(gone);
    expect(lostMs).toBeGreaterThan(10_000);
    expect(lostMs).toBeLessThanOrEqual(await gone);
    expect(lease.signal.reason).toMatchObject({ code: 'LEASE_LOST', cause: { code: 'NO_LEADER' } });
  });
});

describe('a watch', () => {
  it('with a slow reader is paused, and does not delay others', async () => {
    const slow = client.watch({ prefix: '' }, { buffer: 2 });
    const quick = client.watch({ prefix: '' });
    await Promise.all([slow.ready(), quick.ready()]);
    const revisions: number[] = [];
    for (let i = 0; i < 20; i++) revisions.push((await client.put('a', String(i))).revision);
    expect((await soon(take(quick, 20))).map(({ revision }) => revision)).toEqual(revisions);
    expect((await soon(take(slow, 20))).map(({ revision }) => revision)).toEqual(revisions);
  });

  it('reports its status', async () => {
    const watch = client.watch('a');
    const told: string[] = [];
    watch.on('status', (status, error) => void told.push(error === undefined ? status : `${status}: ${error.code}`));
    await watch.ready();
    etcd.faults.disconnect();
    etcd.faults.refuse(1);
    await etcd.clock.advance(5_000);
    await watch.close();
    expect(told).toEqual(['live', 'resuming: UNAVAILABLE', 'resuming: UNAVAILABLE', 'live', 'closed']);
    expect(await take(watch, 1)).toEqual([]);
  });

  it('ends with its client', async () => {
    const watch = client.watch('a');
    const next = take(watch, 1);
    await watch.ready();
    await client.close();
    await expect(next).rejects.toMatchObject({ code: 'CLOSED' });
    await expect(client.get('a')).rejects.toMatchObject({ code: 'CLOSED' });
    await etcd.clock.advance(60_000);
  });
});

describe('a replica', () => {
  it('contains the current state after every disconnect, also if missed events are compacted', async () => {
    const view = await client.replica({ prefix: '' }, { indexes: { first: (kv) => kv.value[0] } });
    const changes = view.changes();
    await client.put('a', 'x1');
    await client.put('b', 'y1');
    const b = await client.put('b', 'x2');
    await soon(view.waitForRevision(b.revision));
    expect(view.by('first', 'x').map(({ key }) => key)).toEqual(['a', 'b']);
    const other = connect();
    etcd.faults.disconnect();
    etcd.faults.refuse(1);
    await soon(other.delete('a'));
    const { revision } = await soon(other.put('c', 'x3'));
    await soon(other.compact(revision));
    await soon(view.waitForRevision(revision));
    expect([...view.entries()].map(([key]) => key).sort()).toEqual(['b', 'c']);
    expect(
      view
        .by('first', 'x')
        .map(({ key }) => key)
        .sort(),
    ).toEqual(['b', 'c']);
    const told = await take(changes, 3);
    expect(told.map(({ type, key }) => `${type} ${key}`).sort()).toEqual(['delete a', 'put b', 'put c']);
  });
});

it('a complete list is read again if it is compacted meanwhile', async () => {
  for (const key of ['a', 'b', 'c']) await client.put(key, '1');
  let lists = 0;
  const transport = interceptUnary(etcd.connect, async (path, send) => {
    if (path.endsWith('/Range') && ++lists === 2) await client.compact((await client.put('a', '2')).revision);
    return send();
  });
  const interrupted = connect({ transport });
  const all = interrupted.list({ prefix: '', pageSize: 1 });
  expect((await all.all()).kvs.map(({ value }) => value)).toEqual(['2', '1', '1']);
  expect(lists).toBe(5);
  await expect(interrupted.list({ prefix: '', revision: 2 }).all()).rejects.toMatchObject({ code: 'COMPACTED' });
});

it('a replica keeps no reference to callers that have waited for a revision', async () => {
  const view = await client.replica({ prefix: '' });
  const { signal } = new AbortController();
  etcd.faults.disconnect();
  etcd.faults.refuse(Number.POSITIVE_INFINITY);
  const waiting = view.waitForRevision(view.revision + 1, { signal });
  await etcd.clock.advance(2_000);
  expect(getEventListeners(signal, 'abort').length).toBe(1);
  etcd.faults.heal();
  await soon(connect().put('a', '1'));
  await soon(waiting);
  expect(getEventListeners(signal, 'abort').length).toBe(0);
});

/** A fault of the server, its clients or connections. */
const happening = fc.record({
  what: fc.constantFrom(
    'put',
    'put',
    'put',
    'delete',
    'txn',
    'disconnect',
    'endStreams',
    'refuse',
    'election',
    'watch',
  ),
  n: fc.nat(5),
  pauseMs: fc.constantFrom(0, 0, 0, 10, 500),
});

it('under all faults, each watch receives every event once, and each write is applied at most once', async () => {
  await fc.assert(
    fc.property(fc.array(happening, { maxLength: 40 }), async (happenings) => {
      etcd = memoryEtcd({ clock: new ManualClock() });
      client = connect();
      const heard: { readonly from: number; readonly events: KeyEvent[] }[] = [];
      const listen = (from: number, buffer: number): void => {
        const events: KeyEvent[] = [];
        heard.push({ from, events });
        void (async () => {
          for await (const event of client.watch({ prefix: 'k' }, { from, buffer, ifFuture: 'wait' })) {
            events.push(event);
            if (event.revision % 3 === 0)
              await new Promise((resolve) => etcd.clock.after(30, () => resolve(undefined)));
          }
        })().catch(() => undefined);
      };
      listen(1, 1_000);
      let writes = 0;
      let unsure = 0;
      const write = async (made: Promise<unknown>): Promise<void> => {
        writes++;
        await soon(made).catch((error: unknown) => {
          expect(error).toMatchObject({ code: 'MAYBE_APPLIED' });
          unsure++;
        });
      };
      for (const { what, n, pauseMs } of happenings) {
        if (what === 'put') await write(client.put(`k${n}`, 'x'));
        else if (what === 'delete') await write(client.put(`k${n}`, 'y').then(() => client.delete(`k${n}`)));
        else if (what === 'txn') {
          await write(
            client
              .txn()
              .then((t) => [t.put('k0', 'z'), t.put('k1', 'z'), t.put('other', 'z')])
              .commit(),
          );
        } else if (what === 'refuse') etcd.faults.refuse(n + 1);
        else if (what === 'election') {
          etcd.faults.noLeader();
          etcd.clock.after(n * 300, () => etcd.faults.elect());
        } else if (what === 'watch') listen(1 + n, 1 + n);
        else etcd.faults[what]();
        if (pauseMs > 0) await etcd.clock.advance(pauseMs);
      }
      etcd.faults.heal();
      await soon(client.put('k-last', 'x'));
      await etcd.clock.advance(20_000);
      const told = ({ type, key, revision }: KeyEvent): string => `${revision} ${type} ${key}`;
      const [all] = heard;
      const revisions = new Set(all!.events.map(({ revision }) => revision));
      expect(revisions.size).toBeGreaterThanOrEqual(writes - unsure);
      expect(all!.events.at(-1)?.key).toBe('k-last');
      for (const { from, events } of heard) {
        expect(events.map(told)).toEqual(all!.events.filter(({ revision }) => revision >= from).map(told));
      }
      await client.close();
    }),
    { numRuns: 25 },
  );
});
