import { rpc } from '@kontiki/proto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, type ClientOptions, createClient, type Transport } from '../src/index.js';
import { configuration, lock } from '../src/recipes/index.js';
import { type MemoryEtcd, memoryEtcd } from '../src/testing/index.js';
import { TestEnvironment } from './support/environment.js';

let environment: TestEnvironment;
/** The server behind the endpoint. */
let current: MemoryEtcd;
let next: MemoryEtcd;
let client: Client;
let resets: string[];
/** Changes a response on its way to the client. */
let alter: (path: string, request: Uint8Array, response: Uint8Array) => Uint8Array;

function connect(options: Partial<ClientOptions> = {}): Client {
  const ways = new Map([current, next].map((etcd) => [etcd, etcd.connect()]));
  const transport = (): Transport => ({
    unary: async (path, message, call) => alter(path, message, await ways.get(current)!.unary(path, message, call)),
    stream: (...call) => ways.get(current)!.stream(...call),
    close: async () => void (await Promise.all([...ways.values()].map((way) => way.close()))),
  });
  const connected = createClient({ endpoints: 'memory', transport, clock: environment.clock, ...options });
  connected.on('reset', ({ code }) => void resets.push(code));
  return connected;
}

/** Prepares the server that {@link replace} puts behind the endpoint. */
async function prepare(write: (client: Client) => Promise<unknown>): Promise<void> {
  await using other = createClient({ endpoints: 'memory', transport: next.connect, clock: environment.clock });
  await write(other);
}

function replace(): void {
  const old = current;
  current = next;
  old.faults.disconnect();
}

beforeEach(async () => {
  environment = new TestEnvironment();
  current = environment.etcd;
  next = memoryEtcd({ clock: environment.clock });
  resets = [];
  alter = (_path, _request, response) => response;
  client = connect();
  await client.put('app/mode', '"old"');
  for (let n = 0; n < 10; n++) await client.put('app/gone', '1');
});
afterEach(async () => {
  await client.close();
  await next.close();
  await environment.close();
});

describe('when the revision has gone back', () => {
  it('caches load again without any call, also a key with the same revision', async () => {
    const view = await client.replica({ prefix: 'app/' });
    const config = await configuration(client, 'app', { mode: { default: '' } });
    const seen: unknown[] = [];
    view.on('reset', () => void seen.push([...view.values()].map(({ value }) => value)));
    config.on('reset', () => void seen.push(config.get('mode')));
    await environment.clock.advance(100);
    await prepare((other) => other.put('app/mode', '"new"'));
    replace();
    await environment.clock.advance(3_000);
    expect(seen).toEqual([['"new"'], 'new']);
    await client.put('app/mode', '"newer"');
    await environment.clock.advance(100);
    expect([config.get('mode'), view.status, resets]).toEqual(['newer', 'live', ['HISTORY_CHANGED']]);
  });

  it('a replica shows a write of the new history after waitForRevision', async () => {
    const view = await client.replica({ prefix: 'app/' });
    const never = view.waitForRevision(1_000).catch((error: unknown) => error);
    replace();
    const { revision } = await client.put('app/mode', 'new');
    const read = view.waitForRevision(revision).then(() => view.get('app/mode')?.value);
    expect(await environment.until(read)).toBe('new');
    expect(await environment.until(never)).toMatchObject({ code: 'HISTORY_CHANGED' });
  });

  it('a watch ends', async () => {
    const watch = client.watch('app/mode');
    await watch.ready();
    replace();
    await expect(environment.until(watch.batches().next())).rejects.toMatchObject({ code: 'HISTORY_CHANGED' });
  });

  it('a lock is lost although its lease has survived', async () => {
    const held = await lock(client, 'job', { ttl: '30s' });
    await prepare((other) => other.lease({ ttl: '30s', id: held.queuedKey.session.lease.id }));
    replace();
    await environment.clock.advance(15_000);
    expect(held.signal.reason).toMatchObject({ code: 'LEASE_LOST', cause: { code: 'HISTORY_CHANGED' } });
  });

  it('a lock and a watch that begin afterwards are not affected', async () => {
    replace();
    const held = await environment.until(lock(client, 'job'));
    const watch = client.watch('a');
    await environment.until(watch.ready());
    await environment.clock.advance(20_000);
    expect([held.signal.aborted, watch.status, resets]).toEqual([false, 'live', ['HISTORY_CHANGED']]);
  });

  it('monotonic ordering starts again', async () => {
    await using ordered = connect({ ordering: 'monotonic' });
    await ordered.get('app/mode');
    replace();
    expect(await environment.until(ordered.get('app/mode', { serializable: true }))).toBeUndefined();
  });
});

describe('the header of a read', () => {
  const withHeader = (change: Partial<rpc.ResponseHeader>): void => {
    alter = (path, request, response) => {
      if (!path.endsWith('/Range') || rpc.RangeRequest.decode(request).revision > 0) return response;
      const decoded = rpc.RangeResponse.decode(response);
      return rpc.RangeResponse.encode({ ...decoded, header: { ...decoded.header!, ...change } }).finish();
    };
  };

  it('with another cluster id shows a new history, unless the read is serializable', async () => {
    withHeader({ clusterId: 7n });
    await client.get('app/mode', { serializable: true });
    expect(resets).toEqual([]);
    await client.get('app/mode');
    expect(resets).toEqual(['HISTORY_CHANGED']);
  });

  it('from the cache of a proxy or a lagging member shows nothing', async () => {
    const lease = await client.lease({ ttl: '10s' });
    withHeader({ revision: 2 });
    await client.get('app/mode', { serializable: true });
    await client.get('app/mode');
    await environment.clock.advance(1_000);
    expect([resets, lease.signal.aborted]).toEqual([[], false]);
  });
});
