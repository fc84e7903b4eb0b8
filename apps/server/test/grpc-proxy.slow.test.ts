import { type ClientStream, GrpcChannel } from '@kontiki/grpc/client';
import { rpc } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readExposition } from './exposition.js';
import { InProcess } from './in-process.js';
import { clientOf, Link, startProxy } from './proxies.js';

const key = Buffer.from('k');

let server: InProcess;
const closing: (() => unknown)[] = [];
beforeEach(async () => {
  server = await InProcess.start();
});
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
  await server.dispose();
});

/** @returns the address of a proxy in front of the server */
async function proxyWith(...flags: readonly string[]): Promise<string> {
  return (await startProxy('grpc-proxy', `--endpoints=${server.endpoint}`, ...flags)).address;
}

interface Watching {
  readonly stream: ClientStream;
  /** Versions of the key, as they arrive. */
  readonly versions: number[];
}

async function watch(address: string, startRevision = 0): Promise<Watching> {
  const channel = new GrpcChannel({ address, clock: systemClock });
  closing.push(() => channel.close());
  const stream = channel.stream(rpc.WatchDefinition.methods.watch.path);
  const value = { key, startRevision };
  stream.send(
    rpc.WatchRequest.encode(rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } })).finish(),
  );
  const versions: number[] = [];
  const take = (messages: readonly Uint8Array[] | undefined): void => {
    for (const message of messages ?? []) {
      versions.push(...rpc.WatchResponse.decode(message).events.map(({ kv }) => kv!.version));
    }
  };
  const first = (await stream.receive())!;
  expect(rpc.WatchResponse.decode(first[0]!).created).toBe(true);
  take(first);
  void (async () => {
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive())
      take(messages);
  })().catch(() => {});
  return { stream, versions };
}

it('equal watchers are one at the server, miss nothing while it restarts, and can begin in the past', async () => {
  const address = await proxyWith();
  const client = clientOf(address);
  const put = async (): Promise<void> => {
    const reply = await client.kv.put({ key });
    if (!reply.ok) throw new Error(reply.details);
  };
  await put();
  const watching = await Promise.all([watch(address), watch(address), watch(address)]);
  await put();
  await put();
  const late = await watch(address, 1);
  await expect.poll(() => late.versions).toEqual([1, 2, 3]);
  for (const { versions } of watching) await expect.poll(() => versions).toEqual([2, 3]);
  await expect
    .poll(async () =>
      readExposition((await server.get('/metrics')).body)
        .get('etcd_debugging_mvcc_watcher_total')!
        .series.get(''),
    )
    .toBe(1);

  await server.stop();
  await server.startAgain();
  await expect.poll(put, { timeout: 10_000 }).toBeUndefined();
  for (const { versions } of [...watching, late]) {
    await expect.poll(() => versions.at(-1), { timeout: 10_000 }).toBe(4);
  }
  expect(late.versions).toEqual([1, 2, 3, 4]);
});

it('pages of other sites are rejected', async () => {
  const url = `http://${await proxyWith()}/proxy/metrics`;
  expect((await fetch(url, { headers: { Origin: 'https://site.invalid' } })).status).toBe(403);
  expect((await fetch(url, { headers: { Origin: 'http://localhost:5173' } })).status).toBe(200);
});

it('serializable reads are cached until their keys change, and clients see the proxy as the only member', async () => {
  const address = await proxyWith('--advertise-client-url=proxy.example:1', '--cache-max-age=1h');
  const [client, direct] = [clientOf(address), clientOf(server.endpoint)];
  const read = async (): Promise<number | undefined> => {
    const reply = await client.kv.range({ key, serializable: true });
    return reply.ok ? reply.response.kvs[0]?.version : undefined;
  };
  await client.kv.put({ key });
  expect(await read()).toBe(1);
  const hits = async (): Promise<number | undefined> => {
    await read();
    const metrics = await (await fetch(`http://${address}/proxy/metrics`)).text();
    return readExposition(metrics).get('etcd_grpc_proxy_cache_hits_total')!.series.get('');
  };
  await expect.poll(hits).toBeGreaterThan(0);
  await direct.kv.put({ key });
  await expect.poll(read).toBe(2);
  await client.kv.put({ key });
  expect(await read()).toBe(3);
  const members = await client.cluster.memberList({});
  expect(members.ok && members.response.members.map(({ clientURLs }) => clientURLs)).toEqual([['proxy.example:1']]);
});

it('a namespace hides its prefix, and leases are renewed through the proxy', async () => {
  const address = await proxyWith('--namespace=a/');
  const [client, direct] = [clientOf(address), clientOf(server.endpoint)];
  const granted = await client.lease.leaseGrant({ TTL: 60 });
  if (!granted.ok) throw new Error(granted.details);
  await client.kv.put({ key, lease: granted.response.ID });
  const [inside, outside] = [await client.kv.range({ key }), await direct.kv.range({ key: Buffer.from('a/k') })];
  expect(inside.ok && inside.response.count).toBe(1);
  expect(outside.ok && outside.response.count).toBe(1);
  const watching = await watch(address, 1);
  await expect.poll(() => watching.versions).toEqual([1]);

  const channel = new GrpcChannel({ address, clock: systemClock });
  closing.push(() => channel.close());
  const stream = channel.stream(rpc.LeaseDefinition.methods.leaseKeepAlive.path);
  for (let i = 0; i < 3; i++) stream.send(rpc.LeaseKeepAliveRequest.encode({ ID: granted.response.ID }).finish());
  const renewed: number[] = [];
  while (renewed.length < 3) {
    renewed.push(...(await stream.receive())!.map((message) => rpc.LeaseKeepAliveResponse.decode(message).TTL));
  }
  expect(renewed).toEqual([60, 60, 60]);
});

it('calls and watchers leave a server that hangs', async () => {
  const [first, second] = [await Link.to(server.endpoint), await Link.to(server.endpoint)];
  const { address } = await startProxy('grpc-proxy', `--endpoints=${first.address},${second.address}`);
  const { kv } = clientOf(address);
  const watching = await Promise.all([watch(address), watch(address)]);
  first.silence();
  await clientOf(server.endpoint).kv.put({ key });
  for (const { versions } of watching) await expect.poll(() => versions, { timeout: 30_000 }).toEqual([1]);
  expect((await kv.put({ key })).ok).toBe(true);
  expect((await fetch(`http://${address}/metrics`)).status).toBe(200);
});

it('a proxy that has taken its endpoints from the members no longer needs the first one', async () => {
  const link = await Link.to(server.endpoint);
  const flags = [`--endpoints=${link.address}`, '--endpoints-auto-sync-interval=100ms'];
  const { address, lines } = await startProxy('grpc-proxy', ...flags);
  const { versions } = await watch(address);
  const synced = { message: 'set etcd endpoints by autoSync', endpoints: [`http://${server.endpoint}`] };
  await expect.poll(() => lines, { timeout: 10_000 }).toContainEqual(synced);
  link.cut();
  expect((await clientOf(address).kv.put({ key })).ok).toBe(true);
  await expect.poll(() => versions, { timeout: 10_000 }).toEqual([1]);
});
