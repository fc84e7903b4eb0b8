import { rpc } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { RangeCache } from './range-cache.js';
import { fakeCluster, LOST, settled } from './testing/fake-servers.js';
import { History, WatchModel } from './testing/watch-model.js';

function cacheOf(maxBytes = 10_000) {
  const cluster = fakeCluster();
  const { servers, clock } = cluster;
  const history = new History();
  const cache = new RangeCache({ ...cluster, maxAgeMs: 1000, maxBytes });
  let model: WatchModel | undefined;
  const serve = async (): Promise<void> => {
    const [stream] = servers[0].streams;
    if (stream === undefined) return;
    model ??= new WatchModel(history, stream, new Uint8Array(0));
    while (stream.requests.length > 0) model.handleRequest();
    for (const id of model.watchers.keys()) model.sendEvents(id);
    model.transmit();
    await settled();
  };
  /** @param meanwhile  runs after the server has read. @returns whether the response came from the cache */
  const read = async (key: string, more: Partial<rpc.RangeRequest> = {}, meanwhile = (): unknown => undefined) => {
    let isCached = true;
    await cache.get(rpc.RangeRequest.create({ key: Buffer.from(key), serializable: true, ...more }), async () => {
      isCached = false;
      const response = rpc.RangeResponse.fromPartial({ header: { revision: history.revision } });
      await meanwhile();
      return rpc.RangeResponse.encode(response).finish();
    });
    await serve();
    return isCached;
  };
  const write = (key: string): Promise<void> => {
    history.changes.push([key]);
    return serve();
  };
  return { cache, clock, servers, read, write, serve, model: () => model! };
}

it('serves a response again until it is too old, and then stops watching', async () => {
  const { read, clock, servers } = cacheOf();
  expect([await read('a'), await read('a'), await read('a', { keysOnly: true })]).toEqual([false, true, false]);
  await clock.advance(1001);
  expect(await read('a')).toBe(false);
  await clock.advance(3000);
  expect(servers[0].streams).toEqual([]);
});

it.each([{ serializable: false }, { revision: 1 }])('does not keep the response to %j', async (more) => {
  const { read } = cacheOf();
  expect([await read('a', more), await read('a', more)]).toEqual([false, false]);
});

it('ends the responses whose keys are changed elsewhere, and no others', async () => {
  const { read, write } = cacheOf();
  const readAll = async () => [await read('a'), await read('b'), await read('a', { rangeEnd: Buffer.from('c') })];
  await readAll();
  await write('b');
  expect(await readAll()).toEqual([true, false, false]);
});

it('does not serve a response that is older than its watcher, or than a write through the proxy', async () => {
  const { read, write, cache } = cacheOf();
  await read('a', {}, () => write('a'));
  await read('b');
  await read('c', {}, () => cache.clear());
  expect([await read('b'), await read('c')]).toEqual([false, false]);
  await read('d', {}, () => write('d'));
  expect(await read('d')).toBe(false);
});

it('ends all responses with the connection, and one whose watcher the server cancels', async () => {
  const { read, servers, model, serve } = cacheOf();
  await read('a');
  model().respond({ watchId: 1n, canceled: true, cancelReason: 'etcdserver: user name is empty' });
  await serve();
  expect([await read('a'), await read('a')]).toEqual([false, true]);
  servers[0].fail(LOST);
  await settled();
  expect(await read('a')).toBe(false);
});

it('the oldest responses make room', async () => {
  const { read, cache } = cacheOf(600);
  for (const key of 'abc') await read(key);
  expect([cache.size, await read('c'), await read('b'), await read('a')]).toEqual([2, true, true, false]);
});
