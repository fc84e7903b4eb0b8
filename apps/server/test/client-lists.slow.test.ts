/** `kontikipb.Clients/List`. The steps build on each other: the last one has authentication. */
import { once } from 'node:events';
import { Agent, request } from 'node:http';
import { kontiki, type rpc } from '@kontiki/proto';
import { Client, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { startTestMember, type TestMember } from '../src/testing/index.js';
import { http1Client, webSocketClient } from './json-clients.js';
import { startProxy } from './proxies.js';

const { SENT, QUEUED, NOT_SENT, STARTS_LATER, FILTERED } = kontiki.ClientWatch_Delivery;
const { path, requestType, responseType } = kontiki.ClientsDefinition.methods.list;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const eventually = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 20_000 });

describe.each(['builtin', 'grpc-js'] as const)('the clients of a member with the engine %s', (grpcEngine) => {
  let member: TestMember;
  let endpoint: string;
  let admin: Client;

  beforeAll(async () => {
    member = await startTestMember({ grpcEngine, bcryptCost: 4 });
    endpoint = new URL(member.clientUrls[0]!).host;
    admin = new Client(endpoint);
  });

  afterAll(async () => {
    admin.close();
    await member.stop();
  });

  function connect(address = endpoint): Client {
    const client = new Client(address);
    onTestFinished(() => client.close());
    return client;
  }

  async function pagesOf(key = '', limit = 0, metadata = {}): Promise<kontiki.ListClientsResponse[]> {
    const pages: kontiki.ListClientsResponse[] = [];
    const stream = admin.raw.duplex(path, (page) => pages.push(responseType.decode(page)), { metadata });
    stream.send(requestType.encode(requestType.create({ key: bytes(key), limit })).finish());
    stream.end();
    expect(await stream.ended).toMatchObject({ code: 0 });
    return pages;
  }

  const list = async (...args: Parameters<typeof pagesOf>): Promise<kontiki.Client[]> =>
    (await pagesOf(...args)).flatMap(({ clients }) => clients);
  const deliveries = async (key: string): Promise<number[]> =>
    (await list(key)).flatMap(({ watches }) => watches.map(({ delivery }) => delivery)).sort();

  async function watch(client: Client, requests: readonly Partial<rpc.WatchCreateRequest>[]): Promise<void> {
    let created = 0;
    const stream = client.watch((response) => (created += Number(response.created)));
    for (const value of requests) stream.send({ requestUnion: { $case: 'createRequest', value } } as never);
    await eventually(() => expect(created).toBe(requests.length));
  }

  async function postJson(open: typeof http1Client, path: string, request: object, agent: string) {
    const response = await open(
      { endpoint },
      { path, messages: [JSON.stringify(request)], headers: { 'user-agent': agent } },
    );
    onTestFinished(() => response.close());
    await response.pieces[Symbol.asyncIterator]().next();
    return response;
  }

  it('are listed with their agents and watches on every protocol, until they disconnect', async () => {
    const reader = connect();
    await reader.kv.range({ key: bytes('a') });
    await watch(reader, [{ key: bytes('p/'), rangeEnd: bytes('p0') }]);
    const json = await postJson(http1Client, '/v3/watch', { create_request: { key: btoa('p/j') } }, 'json');
    await postJson(webSocketClient, '/v3/watch', { create_request: { key: btoa('w') } }, 'w'.repeat(300));
    const shown = async (key?: string): Promise<string[]> =>
      (await list(key)).flatMap(({ userAgent, watches }) =>
        watches.map(({ key, rangeEnd }) => `${userAgent.split('/')[0]} ${Buffer.from(key)}-${Buffer.from(rangeEnd)}`),
      );
    expect((await shown()).sort()).toEqual(['grpc-node-js p/-p0', 'json p/j-', `${'w'.repeat(200)} w-`]);
    expect(await shown('p/k')).toEqual(['grpc-node-js p/-p0']);
    reader.close();
    json.close();
    await eventually(async () => expect(await list()).toHaveLength(2));
  });

  it('have been sent the last put or deletion of a key only if they have asked for it', async () => {
    const [client, key] = [connect(), bytes('changed')];
    await watch(client, [{ key }, { key, filters: [0] }]);
    await admin.kv.put({ key });
    await watch(client, [{ key }]);
    expect(await deliveries('changed')).toEqual([SENT, STARTS_LATER, FILTERED]);
    await admin.kv.deleteRange({ key });
    expect(await deliveries('changed')).toEqual([SENT, SENT, SENT]);
  });

  it('have not been sent a change while they do not read', async () => {
    const request = { create_request: { key: btoa('slow/'), range_end: btoa('slow0') } };
    await postJson(http1Client, '/v3/watch', request, 'stalled');
    await admin.kv.put({ key: bytes('slow/first') });
    await eventually(async () => {
      await admin.kv.put({ key: bytes('slow/last'), value: new Uint8Array(1_000_000) });
      expect(await deliveries('slow/last')).toEqual([NOT_SENT]);
    });
    expect(await list('slow/first')).toMatchObject([{ watches: [{ delivery: QUEUED }], pendingCount: 1 }]);
  });

  it('include the last renewer of the lease that holds a lock, also after it has disconnected', async () => {
    for (const ID of [0xbn, 0xan]) {
      await admin.lease.leaseGrant({ ID, TTL: 500 });
      await admin.kv.put({ key: bytes(`lock/${ID.toString(16)}`), lease: ID });
    }
    await admin.kv.put({ key: bytes('lock/b'), lease: 0xbn });
    await postJson(webSocketClient, '/v3/lease/keepalive', { ID: 0xb }, 'earlier');
    await postJson(webSocketClient, '/v3/lease/keepalive', { ID: 0xa }, 'waiter');
    const holder = await postJson(webSocketClient, '/v3/lease/keepalive', { ID: 0xb }, 'holder');
    expect(await pagesOf('lock')).toMatchObject([
      { key: { lease: 0xbn, contenders: 2 }, clients: [{ userAgent: 'holder', renewals: [{ lease: 0xbn }] }] },
    ]);
    holder.close();
    await eventually(async () => expect(await list('lock')).toMatchObject([{ userAgent: 'holder', closed: true }]));
    await admin.lease.leaseRevoke({ ID: 0xbn });
    expect(await list('lock/')).toMatchObject([{ userAgent: 'waiter' }]);
  });

  it('come in pages, and a limit leaves the counts complete', async () => {
    await watch(connect(), Array(600).fill({ key: bytes('many') }));
    expect((await pagesOf('many')).length).toBeGreaterThan(1);
    expect(await deliveries('many')).toHaveLength(600);
    expect(await list('many', 1)).toMatchObject([{ watches: [{}], watchCount: 600 }]);
  });

  it('have their own counts of requests and bytes on every protocol', async () => {
    const [writer, watcher, key] = [connect(), connect(), bytes('counted')];
    await watch(watcher, [{ key }, { key: bytes('other') }]);
    for (let i = 0; i < 5; i++) await writer.kv.put({ key, value: new Uint8Array(10_000) });
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    onTestFinished(() => agent.destroy());
    for (let i = 0; i < 4; i++) {
      const sent = request(`http://${endpoint}/v3/kv/range`, { method: 'POST', agent });
      const [response] = await once(sent.end(JSON.stringify({ key: btoa('counted') })), 'response');
      await once(response.resume(), 'end');
    }
    const messages = Array(6).fill(JSON.stringify({ create_request: { key: btoa('other') } }));
    const socket = await webSocketClient({ endpoint }, { path: '/v3/watch', messages });
    onTestFinished(() => socket.close());
    await eventually(async () => {
      const counts = (await list()).sort((a, b) => a.ID - b.ID).map(({ recent }) => recent!);
      const tens = (count: number): number => Math.floor(count / 10_000);
      expect(counts.slice(-4).map((each) => [each.requests, tens(each.receivedBytes), tens(each.sentBytes)])).toEqual([
        [3, 0, 5],
        [5, 5, 0],
        [4, 0, 5],
        [7, 0, 0],
      ]);
    });
    expect(await list('counted')).toMatchObject([{ recent: { requests: 3 } }]);
  });

  it('have one entry for all connections of a proxy', async () => {
    const { address } = await startProxy('grpc-proxy', `--endpoints=${endpoint}`);
    await connect(address).kv.put({ key: bytes('a') });
    for (const key of ['a', 'b']) await watch(connect(address), [{ key: bytes(key) }]);
    const proxies = (await list()).filter(({ userAgent }) => userAgent.includes('proxy'));
    expect(proxies).toMatchObject([{ proxy: true, address: '127.0.0.1', watchCount: 2 }]);
    expect(proxies[0]!.recent!.requests).toBeGreaterThanOrEqual(4);
  });

  it('have the user of their login or their first token', async () => {
    await admin.auth.userAdd({ name: 'root', password: 'secret' });
    await admin.auth.userGrantRole({ user: 'root', role: 'root' });
    await admin.auth.authEnable({});
    const login = { name: 'root', password: 'secret' };
    const { token } = await ok(connect().auth.authenticate(login));
    await connect().kv.range({ key: bytes('a') }, { metadata: { token } });
    expect((await list('', 0, { token })).filter(({ user }) => user === 'root')).toHaveLength(2);
  });
});
