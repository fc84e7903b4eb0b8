import { createClient, type WebClient } from '@kontiki/client/web';
import { type HttpRequest, HttpServer } from '@kontiki/daemon/http';
import { rpc } from '@kontiki/proto';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { gatewayRoutes } from '../src/gateway/gateway.js';
import { InProcess } from './in-process.js';

const KEY = Buffer.from('k').toString('base64');

interface Answer {
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
  readonly headers: Headers;
}

async function post(
  server: InProcess,
  path: string,
  body: unknown,
  headers: Readonly<Record<string, string>> = {},
): Promise<Answer> {
  const init = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(`http://${server.endpoint}/v3/${path}`, init);
  const text = await response.text();
  return {
    status: response.status,
    headers: response.headers,
    body: text.startsWith('{') ? JSON.parse(text) : { text },
  };
}

describe('the JSON gateway', () => {
  let server: InProcess;

  beforeAll(async () => {
    server = await InProcess.start(['--cors=http://good.example:8080']);
  });

  afterAll(() => server.dispose());

  it('carries out nothing for pages of origins that are not allowed', async () => {
    const put = (origin: string): Promise<Answer> => post(server, 'kv/put', { key: KEY }, { Origin: origin });
    expect(await put('http://evil.example:8080')).toMatchObject({ status: 403, body: { code: 7 } });
    expect((await post(server, 'kv/range', { key: KEY })).body['count']).toBeUndefined();
    const { status, headers } = await put('http://good.example:8080');
    expect([status, headers.get('access-control-allow-origin')]).toEqual([200, 'http://good.example:8080']);
    expect((await put(`http://${server.endpoint}`)).status).toBe(200);
  });

  it('names the storage version of a snapshot after each blob, as etcd does', async () => {
    const response = await fetch(`http://${server.endpoint}/v3/maintenance/snapshot`, { method: 'POST', body: '{}' });
    for (const line of (await response.text()).trimEnd().split('\n')) {
      expect(line).toMatch(/^\{"result":\{("remaining_bytes":"\d+",)?"blob":"[^"]+","version":"3\.7\.0"\}\}$/);
    }
  });

  it('says in the status of a member how much of each limit is in use', async () => {
    await post(server, 'lease/grant', { TTL: 60 });
    const { limits } = (await post(server, 'maintenance/status', {})).body;
    expect(limits).toEqual(
      expect.arrayContaining([
        { name: 'max-txn-ops', value: '128' },
        { name: 'leases', value: '-1', used: '1' },
      ]),
    );
  });

  it('refuses what is too large, as JSON and as a message', async () => {
    const put = (bytes: number): Promise<Answer> => post(server, 'kv/put', { key: KEY, value: 'A'.repeat(bytes) });
    const refused = await put(2_200_000);
    expect(refused).toMatchObject({ status: 400, body: { message: 'etcdserver: request is too large' } });
    expect(refused.headers.get('kontiki-limit')).toBe('--max-request-bytes=1572864');
    expect(await put(3_000_000)).toMatchObject({ status: 429, body: { code: 8 } });
    const message = expect.stringMatching(/^grpc: received message larger than max/);
    expect(await put(5_000_000)).toMatchObject({ status: 429, body: { code: 8, message } });
  });

  it('returns the encoded message to clients that accept it', async () => {
    await post(server, 'kv/put', { key: KEY, value: KEY });
    const init = { method: 'POST', headers: { Accept: 'application/protobuf' }, body: JSON.stringify({ key: KEY }) };
    const response = await fetch(`http://${server.endpoint}/v3/kv/range`, init);
    expect(response.headers.get('content-type')).toBe('application/protobuf');
    const { kvs } = rpc.RangeResponse.decode(new Uint8Array(await response.arrayBuffer()));
    expect(kvs.map(({ key }) => String.fromCharCode(...key))).toEqual(['k']);
  });

  it('ends a watch with its client, or when its time is up', async () => {
    const streams = async (): Promise<string | undefined> =>
      /^etcd_debugging_mvcc_watcher_total (\d+)$/m.exec((await server.get('/metrics')).body)?.[1];
    const body = JSON.stringify({ create_request: { key: KEY } });
    const gone = new AbortController();
    const url = `http://${server.endpoint}/v3/watch`;
    const response = await fetch(url, { method: 'POST', body, signal: gone.signal });
    await response.body!.getReader().read();
    expect(await streams()).toBe('1');
    gone.abort();
    await expect.poll(streams).toBe('0');

    const timed = await fetch(url, { method: 'POST', body, headers: { 'Grpc-Timeout': '200m' } });
    const lines = (await timed.text())
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as unknown);
    expect(lines).toEqual([
      { result: expect.objectContaining({ created: true }) },
      { error: { code: 4, message: 'context deadline exceeded' } },
    ]);
    await expect.poll(streams).toBe('0');
  });

  it('knows who calls by his token', async () => {
    for (const [path, body] of [
      ['auth/user/add', { name: 'root', password: 'secret' }],
      ['auth/role/add', { name: 'root' }],
      ['auth/user/grant', { user: 'root', role: 'root' }],
      ['auth/enable', {}],
    ] as const) {
      expect(await post(server, path, body)).toMatchObject({ status: 200 });
    }
    expect((await post(server, 'kv/range', { key: KEY })).status).toBe(400);
    const { token } = (await post(server, 'auth/authenticate', { name: 'root', password: 'secret' })).body;
    for (const authorization of [`${token}`, `Bearer ${token}`]) {
      expect((await post(server, 'kv/range', { key: KEY }, { authorization })).status).toBe(200);
    }
    expect(await post(server, 'kv/range', { key: KEY }, { authorization: 'nonsense' })).toMatchObject({ status: 401 });
    const { token: again } = (await post(server, 'auth/authenticate', { name: 'root', password: 'secret' })).body;
    expect((await post(server, 'auth/disable', {}, { authorization: `${again}` })).status).toBe(200);
  });
});

it('tells whoever shows a certificate that it stands for nobody', async () => {
  const routes = gatewayRoutes({
    methods: new Map(),
    maxReceiveBytes: 100,
    maxWholeBytes: 100,
    corsOrigins: undefined,
    authenticatesByCertificate: () => true,
    clock: systemClock,
  });
  const front = new HttpServer({ routes, access: undefined, clock: systemClock, logger: noopLogger });
  const asked: Omit<HttpRequest, 'path' | 'query'> = {
    method: 'POST',
    headers: {},
    body: new Uint8Array(0),
    signal: new AbortController().signal,
    peer: '',
    identity: 'root',
  };
  const answer = await front.handle({ ...asked, url: '/v3/kv/range', secure: true });
  expect(answer).toMatchObject({
    status: 400,
    body: expect.stringMatching(/^CommonName of client .* will be ignored/),
  });
});

describe('the client for browsers', () => {
  let server: InProcess;
  let client: WebClient;

  beforeAll(async () => {
    server = await InProcess.start();
    client = createClient({ endpoints: `http://${server.endpoint}`, timeout: '20s' });
  });

  afterAll(async () => {
    await client.close();
    await server.dispose();
  });

  it('puts, gets and commits', async () => {
    const { revision } = await client.put('a', 'ü');
    expect({ ...(await client.get('a')) }).toMatchObject({ key: 'a', value: 'ü', modRevision: revision });
    expect(await client.get('missing')).toBeUndefined();
    expect(await client.create('a', 'x')).toMatchObject({ ok: false, current: { value: 'ü' } });
    await expect(client.get('a', { revision: 1_000 })).rejects.toMatchObject({ code: 'FUTURE_REVISION' });
  });

  it('watches several ranges, each as long as somebody listens', async () => {
    const one = client.watch({ prefix: 'one/' });
    const two = client.watch({ prefix: 'two/' });
    await Promise.all([one.ready(), two.ready()]);
    const next = async (watch: typeof one): Promise<string> => {
      for await (const event of watch) return `${event.type} ${event.key}`;
      return 'nothing';
    };
    await client.put('one/a', '1');
    expect(await next(one)).toBe('put one/a');
    await client.delete('two/a');
    await client.put('two/b', '1');
    expect(await next(two)).toBe('put two/b');
  });

  it('keeps a lease, and hears of its end', async () => {
    const lease = await client.lease({ ttl: '5s' });
    await client.put('leased', 'x', { lease });
    const lost = new Promise((resolve) => lease.signal.addEventListener('abort', () => resolve(lease.signal.reason)));
    await fetch(`http://${server.endpoint}/v3/lease/revoke`, { method: 'POST', body: `{"ID":${lease.id}}` });
    expect(await lost).toMatchObject({ code: 'LEASE_LOST' });
    expect(await client.get('leased')).toBeUndefined();
  });
});
