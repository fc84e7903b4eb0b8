/** Compares with etcd how events are divided into responses and HTTP chunks, and the revisions in their headers. */
import { findEtcd, findKontiki, ok, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { clientOf, startProxy } from '../proxies.js';
import { chunkReader, connectTo, grpcReader, webSocketReader } from '../watch-readers.js';

/** etcd buffers 128 responses for a stream, so it merges none of these however busy the machine is. */
const BURST = 100;
const range = { key: Buffer.from('a'), rangeEnd: Buffer.from('b') };

/** Each step waits for all watchers, so that nothing depends on timing. */
async function shapesOf(kind: ServerKind, ...flags: readonly string[]): Promise<Record<string, readonly string[]>> {
  const server = await ServerProcess.start({ kind, flags: ['--max-txn-ops=2000', ...flags] });
  onTestFinished(() => server.dispose());
  const { endpoint } = server;
  const client = clientOf(endpoint);
  const proxy = kind === 'etcd' ? endpoint : (await startProxy('grpc-proxy', `--endpoints=${endpoint}`)).address;
  const readers = {
    grpc: grpcReader(client),
    proxy: grpcReader(clientOf(proxy)),
    http: chunkReader(() => connectTo(endpoint)),
    webSocket: webSocketReader(endpoint),
  };
  const shapes: Record<string, readonly string[]> = {};
  const open = (what: string, request: object): void => {
    for (const [name, read] of Object.entries(readers)) shapes[`${what}, ${name}`] = read({ ...range, ...request });
  };
  const reach = (last: RegExp): Promise<void> =>
    expect
      .poll(() => Object.entries(shapes).filter(([, seen]) => !last.test(seen.at(-1) ?? '')), { timeout: 60_000 })
      .toEqual([]);
  let revision = 1;
  const commit = async (...writes: readonly Promise<unknown>[]): Promise<void> => {
    await Promise.all(writes);
    revision += writes.length;
    await reach(new RegExp(`^\\d+-${revision} `));
  };
  const entry = (i: number, bytes: number) => ({ key: Buffer.from(`a${i}`), value: Buffer.alloc(bytes) });
  const burst = (length: number, bytes: number): Promise<void> =>
    commit(...Array.from({ length }, (_, i) => ok(client.kv.put(entry(i, bytes)))));

  for (const watchId of [0n, 1n, 2n]) open(`id ${watchId}`, { watchId });
  open('in fragments', { fragment: true, prevKv: true, watchId: 300n });
  await reach(/^created/);
  await burst(BURST, 10);
  await ok(client.kv.put({ key: Buffer.from('not watched') }));
  open('history', { startRevision: 2 });
  await commit();
  revision++;
  await burst(BURST, 10);
  await burst(4, 700_000);
  await commit(client.kv.deleteRange({ key: Buffer.from('a0'), rangeEnd: Buffer.from('a4') }));
  const puts = Array.from({ length: 2000 }, (_, i) => ({ $case: 'requestPut', value: entry(i, 100) }) as const);
  await commit(client.kv.txn({ success: puts.map((request) => ({ request })) }));
  await commit(client.kv.deleteRange(range));
  return shapes;
}

it.skipIf(findEtcd() === undefined || findKontiki() === undefined)(
  'watch responses have the boundaries and headers of etcd on every transport',
  async () => {
    const expected = await shapesOf('etcd');
    expect(expected['history, http']![1]).toBe('2-101 (100) at 102');
    expect(await shapesOf('kontiki')).toEqual(expected);
    expect(await shapesOf('kontiki', '--grpc-engine=grpc-js')).toEqual(expected);
  },
);
