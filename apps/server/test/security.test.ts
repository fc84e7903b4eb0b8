/** Vulnerabilities of similar software, tried on Kontiki. docs/internals/known-vulnerabilities.md explains each. */

import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:http2';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import { election, health, lock, rpc } from '@kontiki/proto';
import { Authority, Client, type ClientTls, freePorts, type Identity, type Reply } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { logIn, prepare, type Somebody } from './compat/auth-matrix.js';
import { InProcess } from './in-process.js';
import { tlsFlags } from './tls-flags.js';

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const [ANONYMOUS, DENIED] = ['etcdserver: user name is empty', 'etcdserver: permission denied'];
const [UNIMPLEMENTED, UNAVAILABLE] = [12, 14];

/**
 * One server that requires a certificate on every listener, and has authentication enabled. `reader`, `writer` and
 * `both` have permissions for the keys from `a` to `b`; `z1` is a secret.
 */
let server: InProcess;
let folder: string;
let ports: readonly number[];
let authority: Authority;
let revoked: Identity;
/** A client whose certificate has no Common Name. */
let client: Client;
let shown: Awaited<ReturnType<typeof logIn>>;
const showing = ({ cert, key }: Identity): ClientTls => ({ ca: authority.certificate, cert, key });
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-security-'));
  authority = await Authority.create('security');
  const own = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
  revoked = await authority.issue({ commonName: 'root', addresses: ['127.0.0.1'] });
  const list = await authority.revocationList([revoked.serial]);
  ports = await freePorts(4);
  server = await InProcess.start([
    '--bcrypt-cost=4',
    '--client-cert-auth',
    ...tlsFlags(folder, ports, authority, own, list),
  ]);
  client = new Client(`127.0.0.1:${ports[0]}`, showing(await authority.issue()));
  await prepare(client);
  shown = await logIn(client);
});
afterAll(async () => {
  client.close();
  await server.dispose();
  rmSync(folder, { recursive: true });
});

const answer = (reply: Reply<unknown>): string => (reply.ok ? 'ok' : reply.details);

describe('a certificate', () => {
  it('that was revoked is rejected by every listener', async () => {
    const [grpc, ...web] = ports as [number, number, number, number];
    const calls = async (identity: Identity): Promise<boolean> => {
      const caller = new Client(`127.0.0.1:${grpc}`, showing(identity));
      const reply = await caller.auth.authStatus({});
      caller.close();
      return reply.ok || reply.code !== UNAVAILABLE;
    };
    const asks = (port: number, identity: Identity): Promise<boolean> =>
      new Promise((resolve) => {
        const asked = request({
          host: '127.0.0.1',
          port,
          path: '/',
          agent: false,
          servername: '',
          ...showing(identity),
        });
        // Any response shows that the certificate was accepted.
        asked.once('response', (response) => resolve(response.resume() === response));
        asked.once('error', () => resolve(false));
        asked.end();
      });
    const good = await authority.issue({ commonName: 'root', addresses: ['127.0.0.1'] });
    expect([await calls(good), await calls(revoked)]).toEqual([true, false]);
    for (const port of web)
      expect([port, await asks(port, good), await asks(port, revoked)]).toEqual([port, true, false]);
  });

  it('does not authenticate a call that a gateway has forwarded', async () => {
    const holder = new Client(`127.0.0.1:${ports[0]}`, showing(await authority.issue({ commonName: 'root' })));
    const list = async (metadata: Readonly<Record<string, string>>): Promise<string> =>
      answer(await holder.auth.userList({}, { metadata }));
    expect(await list({})).toBe('ok');
    expect(await list({ 'grpcgateway-accept': '*/*' })).toBe(ANONYMOUS);
    holder.close();
  });
});

it('the metrics name the users of certificates only to an administrator who asks for that', async () => {
  const namesAlice = async (commonName: string, port: number, path: string): Promise<boolean> => {
    const tls = showing(await authority.issue({ commonName }));
    const asked = request({ host: '127.0.0.1', port, path, agent: false, servername: '', ...tls }).end();
    const metrics = await text((await once(asked, 'response'))[0]);
    expect(metrics).toMatch(/client_certificate_expiry_timestamp_seconds\{name="[^"]/);
    return metrics.includes('alice');
  };
  const alice = new Client(`127.0.0.1:${ports[0]}`, showing(await authority.issue({ commonName: 'alice' })));
  await alice.auth.authStatus({});
  const [, http, monitoring] = ports as [number, number, number];
  const named = [
    await namesAlice('root', http, '/metrics?names=true'),
    // As through a proxy.
    await namesAlice('root', http, '/metrics'),
    await namesAlice('reader', http, '/metrics?names=true'),
    await namesAlice('reader', monitoring, '/metrics?names=true'),
  ];
  alice.close();
  expect(named).toEqual([true, false, false, false]);
});

it('the self-report shows warnings and settings only to administrators', async () => {
  const tls = showing(await authority.issue());
  const partsFor = async (user: Somebody): Promise<readonly string[]> => {
    const headers = { authorization: shown[user].metadata!['token']! };
    const url = `https://127.0.0.1:${ports[1]}/self-report`;
    const [response] = await once(request(url, { ...tls, headers, agent: false }).end(), 'response');
    const report = (await json(response)) as object;
    return ['id', 'warnings', 'settings', 'comparableSettings'].filter((part) => part in report);
  };
  expect(await partsFor('root')).toEqual(['id', 'warnings', 'settings', 'comparableSettings']);
  expect(await partsFor('both')).toEqual(['id']);
});

it('a form of another site cannot write with the client certificate of the browser', async () => {
  const { cert, key, ca } = showing(await authority.issue({ commonName: 'root' }));
  const message = rpc.PutRequest.encode(
    rpc.PutRequest.fromPartial({ key: bytes('z1'), value: bytes('forged') }),
  ).finish();
  const framed = Buffer.concat([Buffer.from([0, 0, 0, 0, message.length]), message]);
  const json = JSON.stringify({ key: btoa('z1'), value: btoa('forged') });
  // The content types of forms. For any other, a browser sends a preflight request first.
  for (const type of ['text/plain', 'application/x-www-form-urlencoded', 'multipart/form-data']) {
    for (const [path, body] of [
      ['/etcdserverpb.KV/Put', framed],
      ['/v3/kv/put', json],
    ] as const) {
      const session = connect(`https://127.0.0.1:${ports[0]}`, { cert, key, ca, servername: 'localhost' });
      const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': type, te: 'trailers' });
      stream.end(body);
      const [{ ':status': status }] = (await once(stream, 'response')) as [Readonly<Record<string, unknown>>];
      expect([path, type, status === 200]).toEqual([path, type, false]);
      session.destroy();
    }
  }
  const secret = await client.kv.range({ key: bytes('z1') }, shown.root);
  expect(secret.ok && Buffer.from(secret.response.kvs[0]!.value).toString()).toBe('x');
});

it('every method rejects anonymous callers, except for the listed ones', async () => {
  const definitions = [rpc, lock, election, health].flatMap((each) => Object.values(each));
  const services = definitions.filter((each): each is typeof rpc.KVDefinition => 'methods' in each);
  const paths = services.flatMap(({ fullName, methods }) =>
    Object.values(methods).map(({ name }) => `/${fullName}/${name}`),
  );
  expect(paths.length).toBeGreaterThan(40);
  const open: string[] = [];
  // Anyone may open a watch stream, and it never ends by itself. Its watchers are checked, which is tested below.
  for (const path of paths.filter((each) => each !== '/etcdserverpb.Watch/Watch')) {
    const stream = client.raw.duplex(path, () => stream.cancel());
    // An empty message, which every method can read.
    stream.send(new Uint8Array(0));
    stream.end();
    const { code, details } = await stream.ended;
    if (details !== ANONYMOUS && code !== UNIMPLEMENTED) open.push(path);
  }
  expect(open).toEqual([
    '/etcdserverpb.Auth/AuthStatus',
    '/etcdserverpb.Auth/Authenticate',
    // These reject an empty request before they authenticate the caller.
    '/v3electionpb.Election/Proclaim',
    '/v3electionpb.Election/Resign',
    '/grpc.health.v1.Health/Check',
    '/grpc.health.v1.Health/List',
    '/grpc.health.v1.Health/Watch',
  ]);
});

describe('a transaction', () => {
  type Operation = Parameters<Client['kv']['txn']>[0];
  const value = bytes('v');
  const secret = bytes('z1');
  const run = async (who: Somebody, txn: Operation): Promise<string> => answer(await client.kv.txn(txn, shown[who]));
  const within = (txn: Operation, depth: number): Operation =>
    depth === 0 ? txn : { failure: [{ request: { $case: 'requestTxn', value: within(txn, depth - 1) } }] };

  it.each([0, 1, 2, 5])('at depth %i is limited to the permissions of its user', async (depth) => {
    const forbidden: readonly Operation[] = [
      { success: [{ request: { $case: 'requestRange', value: { key: secret } } }] },
      { success: [{ request: { $case: 'requestPut', value: { key: secret, value } } }] },
      { success: [{ request: { $case: 'requestDeleteRange', value: { key: secret } } }] },
      { compare: [{ key: secret, target: 3, targetUnion: { $case: 'value', value } }] },
    ];
    const before = await client.kv.range({ key: secret }, shown.root);
    for (const txn of forbidden) expect(await run('both', within(txn, depth))).toBe(DENIED);
    const after = await client.kv.range({ key: secret }, shown.root);
    expect(after.ok && after.response.kvs).toEqual(before.ok && before.response.kvs);
    const allowed = { success: [{ request: { $case: 'requestPut' as const, value: { key: bytes('a1'), value } } }] };
    expect(await run('both', within(allowed, depth))).toBe('ok');
  });

  it.each([0, 1])(
    'at depth %i needs permission for the keys that prev_kv reads and that its lease has',
    async (depth) => {
      const put = (more: object): Operation => ({
        success: [{ request: { $case: 'requestPut', value: { key: bytes('a1'), value, ...more } } }],
      });
      const remove = (more: object): Operation => ({
        success: [{ request: { $case: 'requestDeleteRange', value: { key: bytes('a9'), ...more } } }],
      });
      const told = { prevKv: true };
      expect(await run('writer', within(put({}), depth))).toBe('ok');
      expect(await run('writer', within(put(told), depth))).toBe(DENIED);
      expect(await run('writer', within(remove({}), depth))).toBe('ok');
      expect(await run('writer', within(remove(told), depth))).toBe(DENIED);
      expect(await run('both', within(put(told), depth))).toBe('ok');
      // The lease has a key that the user may not write, so the user may not attach another one to it.
      expect(await run('both', within(put({ lease: 77n }), depth))).toBe(DENIED);
      expect(await run('both', within(put({ lease: 78n }), depth))).toBe('ok');
    },
  );
});

describe('a lease', () => {
  it('lists its keys only for a user who may read all of them', async () => {
    const ask = async (who: Somebody, ID: bigint): Promise<string> => {
      const reply = await client.lease.leaseTimeToLive({ ID, keys: true }, shown[who]);
      return reply.ok ? reply.response.keys.map((key) => Buffer.from(key).toString()).join() : reply.details;
    };
    await client.lease.leaseGrant({ ID: 79n, TTL: 1000 }, shown.root);
    for (const key of ['a5', 'z5']) await client.kv.put({ key: bytes(key), lease: 79n }, shown.root);
    expect(await ask('root', 79n)).toBe('a5,z5');
    for (const who of ['none', 'reader', 'writer', 'both'] as const) expect(await ask(who, 79n)).toBe(DENIED);
    const hidden = await client.lease.leaseTimeToLive({ ID: 79n }, shown.reader);
    expect(hidden.ok && hidden.response.keys).toEqual([]);
  });
});

describe('a watch', () => {
  it('sends only keys that its user may read, for every form of range', async () => {
    const ranges = ['', '\0', 'a', 'a1', 'az', 'b', 'bb', 'z'].flatMap((key) =>
      ['', '\0', 'a', 'a5', 'b', 'bb', 'zz'].map((rangeEnd) => ({ key: bytes(key), rangeEnd: bytes(rangeEnd) })),
    );
    const told = { nobody: [] as string[], reader: [] as string[], root: [] as string[] };
    const streams = (['nobody', 'reader', 'root'] as const).map((who) => {
      let answered = 0;
      let done!: () => void;
      const created = new Promise<void>((resolve) => {
        done = resolve;
      });
      const stream = client.raw.duplex(
        '/etcdserverpb.Watch/Watch',
        (message) => {
          const response = rpc.WatchResponse.decode(message);
          for (const { kv } of response.events) told[who].push(Buffer.from(kv!.key).toString());
          if (response.created && ++answered === ranges.length) done();
        },
        shown[who],
      );
      for (const range of ranges) {
        const request = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value: range } });
        stream.send(rpc.WatchRequest.encode(request).finish());
      }
      return { stream, created };
    });
    await Promise.all(streams.map(({ created }) => created));
    const keys = ['a', 'a3', 'az', 'b', 'c', 'z1', 'z\xff'];
    for (const key of keys) await client.kv.put({ key: bytes(key) }, shown.root);
    await expect.poll(() => told.root).toContain(Buffer.from(bytes('z\xff')).toString());
    await expect.poll(() => new Set(told.reader)).toEqual(new Set(['a', 'a3', 'az']));
    expect(new Set(told.root).size).toBe(keys.length);
    expect(told.nobody).toEqual([]);
    for (const { stream } of streams) stream.cancel();
  });
});
