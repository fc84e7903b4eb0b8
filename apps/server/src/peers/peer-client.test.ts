import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ETCD_VERSION } from '@kontiki/cluster';
import { HttpServer, type Routes } from '@kontiki/daemon/http';
import { MvccError } from '@kontiki/mvcc';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { afterEach, describe, expect, it } from 'vitest';
import { versionHandler } from '../http/version.js';
import { type HashKvPorts, hashKvHandler } from './hashkv.js';
import { membersHandler } from './members.js';
import { PeerClient } from './peer-client.js';
import { PeerHttpClient } from './peer-http-client.js';
import { STATUS_PATH, statusHandler } from './status.js';
import { CLUSTER, MEMBERS, PeerApi, TIMEOUT_MS, unusedUrl } from './testing/peer-api.js';

const isWindows = process.platform === 'win32';

const api = new PeerApi();
afterEach(() => api.close());

const membersRoutes: Routes = new Map([
  ['/members', membersHandler({ clusterId: CLUSTER, membership: { list: () => MEMBERS } })],
]);

describe('the members', () => {
  it('have exact 64-bit ids, and the id of their cluster', async () => {
    const url = await api.startMember(membersRoutes);
    expect(await api.client(undefined).members([url], TIMEOUT_MS)).toEqual({ clusterId: CLUSTER, members: MEMBERS });
    expect(await api.client().members([url], TIMEOUT_MS)).toEqual({ clusterId: CLUSTER, members: MEMBERS });
  });

  it('of another cluster are rejected', async () => {
    const url = await api.startMember(membersRoutes);
    await expect(api.client(5n).members([url], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_OTHER_CLUSTER' });
  });

  it('are requested from each URL until one responds', async () => {
    const url = await api.startMember(membersRoutes);
    const silent = await api.startServer(() => {});
    const addresses = [await unusedUrl(), 'not an address', (await unusedUrl()).replace('http', 'https'), url];
    expect((await api.client().members(addresses, TIMEOUT_MS)).members).toHaveLength(2);
    await expect(api.client().members([await unusedUrl()], TIMEOUT_MS)).rejects.toMatchObject({
      code: 'REMOTE_UNREACHABLE',
    });
    await expect(api.client().members([silent], 50)).rejects.toMatchObject({ code: 'REMOTE_TIMEOUT' });
    await expect(api.client().members([], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_UNREACHABLE' });
  });

  it('are requested from the next URL when a silent one has had its share of the time', async () => {
    const clock = new ManualClock();
    const client = new PeerClient({ http: new PeerHttpClient({ clock }), logger: noopLogger });
    api.onClose(() => client.close());
    const silent = await api.startServer(() => void clock.advance(600));
    expect((await client.members([silent, await api.startMember(membersRoutes)], 1200)).members).toHaveLength(2);
  });

  it.skipIf(isWindows)('can be requested over a Unix socket', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-remote-'));
    api.onClose(() => rmSync(folder, { recursive: true }));
    const front = new HttpServer({
      routes: membersRoutes,
      access: undefined,
      clock: systemClock,
      logger: noopLogger,
    });
    const server = createServer((socket) => front.accept(socket)).listen(join(folder, 'peer'));
    await once(server, 'listening');
    api.onClose(() => Promise.all([server.close(), front.close(0)]));
    expect((await api.client().members([`unix://${join(folder, 'peer')}`], TIMEOUT_MS)).members).toHaveLength(2);
  });

  it.each([
    ['not JSON', { 'X-Etcd-Cluster-ID': 'cdf818194e3a8c32' }, '[', 'REMOTE_MALFORMED'],
    ['no list', { 'X-Etcd-Cluster-ID': 'cdf818194e3a8c32' }, '{}', 'REMOTE_MALFORMED'],
    ['no id', { 'X-Etcd-Cluster-ID': 'cdf818194e3a8c32' }, '[{"name":"a"}]', 'REMOTE_MALFORMED'],
    ['null', { 'X-Etcd-Cluster-ID': 'cdf818194e3a8c32' }, '[null]', 'REMOTE_MALFORMED'],
    ['no cluster', {}, '[]', 'REMOTE_MALFORMED'],
    ['no end', { 'X-Etcd-Cluster-ID': 'cdf818194e3a8c32' }, 'x'.repeat(17 * 2 ** 20), 'REMOTE_TOO_LARGE'],
  ])('are rejected if the response has the error: %s', async (_, headers, body, code) => {
    const url = await api.startServer((_request, response) => response.writeHead(200, headers).end(body));
    await expect(api.client().members([url], TIMEOUT_MS)).rejects.toMatchObject({ name: 'PeerRequestError', code });
  });

  it('are rejected if the response is incomplete', async () => {
    const url = await api.startServer((_, response) => {
      response.writeHead(200, { 'Content-Length': '100' });
      response.write('[', () => response.destroy());
    });
    await expect(api.client().members([url], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_UNREACHABLE' });
  });
});

describe('the version', () => {
  it('is that of the server and that of the cluster', async () => {
    const versions = { clusterVersion: () => undefined, storageVersion: () => undefined };
    const url = await api.startMember(new Map([['/version', versionHandler(versions)]]));
    expect(await api.client().version([url], TIMEOUT_MS)).toEqual({ server: ETCD_VERSION, cluster: 'not_decided' });
    const odd = await api.startServer((_, response) => response.end('{"etcdserver":36}'));
    await expect(api.client().version([odd], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_MALFORMED' });
  });
});

describe('the status', () => {
  const status = { version: '0.1.0', sizeBytes: 2048, usedBytes: 1024, lags: { a: 3 } };

  it('is what the member responds', async () => {
    const url = await api.startMember(new Map([[STATUS_PATH, statusHandler(CLUSTER, () => status)]]));
    expect(await api.client().status([url], TIMEOUT_MS)).toEqual(status);
    await expect(api.client(5n).status([url], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_OTHER_CLUSTER' });
    const odd = await api.startServer((_, response) => response.end('{"version":"0.1.0","lags":{"a":-1}}'));
    await expect(api.client().status([odd], TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_MALFORMED' });
  });

  it('of a member of etcd is its version', async () => {
    const versions = { clusterVersion: () => undefined, storageVersion: () => undefined };
    const url = await api.startMember(new Map([['/version', versionHandler(versions)]]));
    expect(await api.client().status([url], TIMEOUT_MS)).toEqual({ version: `etcd ${ETCD_VERSION}`, lags: {} });
  });
});

describe('a hash', () => {
  const ports: HashKvPorts = {
    clusterId: CLUSTER,
    memberId: 0xabcn,
    async hash(revision) {
      if (revision === 3) throw new MvccError('COMPACTED', 'compacted');
      if (revision === 99) throw new MvccError('FUTURE_REVISION', 'future');
      return { hash: 4_294_967_295, compactRevision: -1, hashRevision: revision === 0 ? 12 : revision };
    },
    revision: () => 12,
  };
  const at = (given: HashKvPorts = ports): Promise<string> =>
    api.startMember(new Map([['/members/hashkv', hashKvHandler(given)]]));

  it('is that of the requested revision', async () => {
    const url = await at();
    const hash = { hash: 4_294_967_295, compactRevision: -1, revision: 12, member: 'abc' };
    expect(await api.client().hashKv([url], 5, TIMEOUT_MS)).toEqual({ ...hash, hashRevision: 5 });
    expect(await api.client().hashKv([url], 0, TIMEOUT_MS)).toEqual({ ...hash, hashRevision: 12 });
    await expect(api.client().hashKv([url], 3, TIMEOUT_MS)).rejects.toMatchObject({ condition: 'Compacted' });
    await expect(api.client().hashKv([url], 99, TIMEOUT_MS)).rejects.toMatchObject({ condition: 'FutureRev' });
  });

  it('can come from an etcd, which omits zeros', async () => {
    const ours = { 'X-Etcd-Cluster-Id': 'cdf818194e3a8c32' };
    const url = await api.startServer((_, response) => response.writeHead(200, ours).end('{"header":{"revision":6}}'));
    expect(await api.client().hashKv([url], 5, TIMEOUT_MS)).toEqual({
      hash: 0,
      compactRevision: 0,
      hashRevision: 0,
      revision: 6,
    });
    const odd = await api.startServer((_, response) => response.writeHead(200, ours).end('{"hash":"x"}'));
    await expect(api.client().hashKv([odd], 5, TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_MALFORMED' });
    const zero = await at({ ...ports, hash: async () => ({ hash: 0, compactRevision: 0, hashRevision: 0 }) });
    expect(await api.client().hashKv([zero], 5, TIMEOUT_MS)).toMatchObject({
      hash: 0,
      compactRevision: 0,
      hashRevision: 0,
    });
  });

  it('is only for members of the same cluster', async () => {
    await expect(api.client(5n).hashKv([await at()], 5, TIMEOUT_MS)).rejects.toMatchObject({
      code: 'REMOTE_OTHER_CLUSTER',
    });
    const silent = await api.startServer((_, response) => response.end('{"header":{"revision":6}}'));
    await expect(api.client().hashKv([silent], 5, TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_OTHER_CLUSTER' });
    const lost = new PeerClient({ http: new PeerHttpClient({ clock: systemClock }), logger: noopLogger });
    await expect(lost.hashKv([await at()], 5, TIMEOUT_MS)).rejects.toMatchObject({ code: 'REMOTE_OTHER_CLUSTER' });
  });

  it.each([
    ['', 400],
    ['zz', 400],
    ['null', 400],
    ['[]', 400],
    ['{"revision":"3"}', 400],
    ['{"revision":1.5}', 400],
    ['{}', 200],
  ])('with the request %j has status %i', async (body, status) => {
    const headers = { 'Content-Length': String(body.length) };
    const sent = request(`${await at()}/members/hashkv`, { method: 'GET', agent: false, headers });
    sent.end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    response.resume();
    expect(response.statusCode).toBe(status);
  });

  it('requires GET', async () => {
    const response = await fetch(`${await at()}/members/hashkv`, { method: 'POST', body: '{}' });
    expect([response.status, response.headers.get('allow')]).toEqual([405, 'GET']);
  });
});

it('has no connection after close', async () => {
  const front = await api.startMember(membersRoutes);
  let open = 0;
  const server = createServer((socket) => {
    open++;
    socket.once('close', () => open--);
    socket.on('error', () => {});
    socket.once('data', () => {
      const body = '[]\n';
      socket.write(`HTTP/1.1 200 OK\r\nX-Etcd-Cluster-ID: 1\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  api.onClose(() => server.close());
  const client = new PeerClient({ http: new PeerHttpClient({ clock: systemClock }), logger: noopLogger });
  await client.members([`http://127.0.0.1:${(server.address() as AddressInfo).port}`], TIMEOUT_MS);
  await client.members([front], TIMEOUT_MS);
  expect(open).toBe(1);
  client.close();
  while (open > 0) await new Promise(setImmediate);
});
