import { StatusCode } from '@kontiki/grpc/client';
import { lock, rpc } from '@kontiki/proto';
import { Deferred, EMPTY } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import {
  callError,
  FakeClient,
  type FakeCluster,
  fakeCluster,
  LEARNER,
  LOST,
  NO_LEADER,
  NO_SPACE,
  REFUSED,
  settled,
} from './testing/fake-servers.js';

const { range, put } = rpc.KVDefinition.methods;
const TIMED_OUT = callError(StatusCode.Unavailable, 'etcdserver: request timed out');
const JOINING = callError(StatusCode.Unavailable, 'etcdserver: this member does not serve clients yet (joining)');
const current = ({ upstream }: FakeCluster): string => upstream.current.endpoint.address;
const puts = ({ servers }: FakeCluster): number[] =>
  servers.map(({ calls }) => calls.filter((path) => path === put.path).length);

/** @returns the outcome of the call so far */
function start({ upstream }: FakeCluster, path: string, options = {}): () => string {
  let outcome = 'open';
  void upstream
    .unary(path, EMPTY, options)
    .then(
      () => 'ok',
      (error: Error) => error.message,
    )
    .then((text) => {
      outcome = text;
    });
  return () => outcome;
}

describe('a write that waits for a handshake', () => {
  const pass = async ({ clock }: FakeCluster, durationMs: number): Promise<void> => {
    for (let passedMs = 0; passedMs < durationMs; passedMs += 100) {
      await clock.advance(100);
      await settled();
    }
  };

  it.each([
    ['at once', 0],
    ['late', 3000],
  ])('is sent only to the server that completes its own %s', async (_, delayMs) => {
    const cluster = fakeCluster();
    const handshakes = cluster.servers.map(() => new Deferred<void>());
    for (const [i, server] of cluster.servers.entries()) server.handshake = handshakes[i]!.promise;
    const complete = (i: 0 | 1): Promise<void> => {
      cluster.servers[i].handshake = undefined;
      handshakes[i]!.resolve();
      return pass(cluster, 3000);
    };
    const outcome = start(cluster, put.path);
    await pass(cluster, delayMs);
    await complete(1);
    expect(outcome()).toBe('ok');
    await complete(0);
    expect(puts(cluster)).toEqual([0, 1, 0]);
    expect(current(cluster)).toBe('1');
  });
});

describe('a call goes to the next server', () => {
  it.each([
    ['a read', 'is lost', range.path, LOST],
    ['a read', 'has no leader', range.path, NO_LEADER],
    ['a write', 'refuses connections', put.path, REFUSED],
    ['a write', 'is joining', put.path, JOINING],
    ['a write', 'is a learner', put.path, LEARNER],
  ])('if it is %s and the first one %s', async (_what, _why, path, error) => {
    const { upstream, servers } = fakeCluster();
    servers[0].state = error;
    await upstream.unary(path, EMPTY);
    expect(servers.map(({ calls }) => calls.length)).toEqual([1, 1, 0]);
  });

  it.each([LOST, NO_LEADER, NO_SPACE, TIMED_OUT])(
    'never if it is a write that may have been applied: $message',
    async (error) => {
      const cluster = fakeCluster();
      cluster.servers[0].state = error;
      await expect(cluster.upstream.unary(put.path, EMPTY)).rejects.toBe(error);
      expect(puts(cluster)).toEqual([1, 0, 0]);
    },
  );

  it('until all were tried; what a server has answered says more than a lost connection', async () => {
    const { upstream, servers, warnings } = fakeCluster();
    [servers[0].state, servers[1].state, servers[2].state] = [REFUSED, NO_LEADER, REFUSED];
    for (let i = 0; i < 3; i++) await expect(upstream.unary(range.path, EMPTY)).rejects.toBe(NO_LEADER);
    expect(warnings.map(({ endpoint }) => endpoint)).toEqual(['0', '2']);
  });
});

describe('a server that keeps its connection', () => {
  it.each(['hangs', 'lags'] as const)(
    'is replaced if it %s: reads move with it, writes are not repeated',
    async (state) => {
      const cluster = fakeCluster();
      cluster.servers[0].state = state;
      const [read, write] = [start(cluster, range.path), start(cluster, put.path)];
      await cluster.clock.advance(3000);
      expect([current(cluster), read(), write()]).toEqual(['1', 'ok', 'open']);
      await cluster.upstream.unary(put.path, EMPTY);
      await cluster.clock.advance(10_000);
      expect(puts(cluster)).toEqual([1, 1, 0]);
      // A server that still answers may still apply the write.
      expect(write()).toBe(state === 'hangs' ? 'kontikid grpc-proxy: 0 does not serve clients' : 'open');
    },
  );

  it('is replaced if calls time out between two checks', async () => {
    const cluster = fakeCluster();
    cluster.servers[0].state = 'lags';
    start(cluster, put.path, { timeoutMs: 100 });
    await cluster.clock.advance(2000);
    expect(current(cluster)).toBe('1');
  });

  it('is replaced if it has no leader, by one that serves', async () => {
    const cluster = fakeCluster();
    [cluster.servers[0].state, cluster.servers[1].state] = [NO_LEADER, 'hangs'];
    start(cluster, put.path);
    await cluster.clock.advance(1000);
    expect(current(cluster)).toBe('2');
  });

  it('is replaced if it has no space, until one takes the writes', async () => {
    const cluster = fakeCluster();
    [cluster.servers[0].state, cluster.servers[1].state] = ['full', 'full'];
    const writes = [];
    for (let i = 0; i < 4; i++) {
      writes.push(start(cluster, put.path));
      await cluster.clock.advance(1000);
    }
    expect(writes.map((outcome) => outcome())).toEqual([NO_SPACE.message, NO_SPACE.message, 'ok', 'ok']);
  });

  it('keeps its streams while it has no space, until it falls behind', async () => {
    const cluster = fakeCluster();
    const [full] = cluster.servers;
    full.state = 'full';
    cluster.upstream.current.stream(rpc.WatchDefinition.methods.watch.path, { isRepeatable: true });
    start(cluster, put.path);
    await cluster.clock.advance(5000);
    expect([current(cluster), full.streams.length]).toEqual(['1', 1]);
    full.state = 'lags';
    await cluster.clock.advance(3000);
    expect(full.streams).toEqual([]);
  });

  it('stays while no other one is better', async () => {
    const cluster = fakeCluster();
    for (const server of cluster.servers) server.state = 'lags';
    const read = start(cluster, range.path);
    await cluster.clock.advance(30_000);
    expect([current(cluster), read(), cluster.warnings]).toEqual(['0', 'open', []]);
  });

  it('stays while a client waits for a lock', async () => {
    const cluster = fakeCluster();
    cluster.servers[0].state = 'lags';
    const locking = start(cluster, lock.LockDefinition.methods.lock.path);
    await cluster.clock.advance(30_000);
    expect([current(cluster), locking()]).toEqual(['0', 'open']);
  });
});

it('an idle proxy calls no server', async () => {
  const { clock, servers } = fakeCluster();
  await clock.advance(30_000);
  expect(servers.flatMap(({ calls }) => calls)).toEqual([]);
});

it('new endpoints do not end calls in progress, and former ones are disconnected afterwards', async () => {
  const cluster = fakeCluster();
  const { upstream, servers, clock } = cluster;
  servers[0].state = 'lags';
  const locking = start(cluster, lock.LockDefinition.methods.lock.path, { timeoutMs: 20_000 });
  upstream.use([{ address: '2', secure: false, priority: 0 }]);
  await clock.advance(19_000);
  expect([current(cluster), locking()]).toEqual(['2', 'open']);
  await clock.advance(5000);
  expect([locking(), servers[0].connections]).toEqual(['context deadline exceeded', 0]);
});

it('clients that cancel at once do not make the proxy look like a flood of resets, but a lock is given up at once', async () => {
  const cluster = fakeCluster();
  cluster.servers[0].state = 'hangs';
  const client = new FakeClient(() => {});
  const calls = [range, lock.LockDefinition.methods.lock].map(({ path }) =>
    start(cluster, path, { client: client.call }),
  );
  client.cancel();
  await cluster.clock.advance(100);
  expect(calls.map((outcome) => outcome())).toEqual(['open', 'context canceled']);
  await cluster.clock.advance(100);
  expect(calls[0]!()).toBe('context canceled');
});

it('at most 100 streams share a connection', async () => {
  const { upstream, servers, clock } = fakeCluster();
  const open = (count: number) => Array.from({ length: count }, () => upstream.current.stream('/a/b', {}));
  for (const stream of open(250)) stream.cancel();
  await clock.advance(500);
  open(300);
  expect(servers[0].connections).toBe(3);
});
