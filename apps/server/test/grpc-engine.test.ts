/** `--grpc-engine=grpc-js`. With `KONTIKI_GRPC_ENGINE=grpc-js`, the tests that start the program run on that engine too. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { connect as connectTcp } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { createClient } from '@kontiki/client';
import { GrpcServer } from '@kontiki/grpc';
import { rpc } from '@kontiki/proto';
import { Authority, freePorts, RawClient } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { startTestMember, type TestMember } from '../src/testing/index.js';
import { startProxy } from './proxies.js';

const directory = mkdtempSync(join(tmpdir(), 'kontiki-engine-'));
const hasUnixSockets = process.platform !== 'win32';
const socketPath = join(directory, 'client.sock');
let authority: Authority;
let member: TestMember;
let ports: { plain: number; secure: number; metrics: number; peer: number };

beforeAll(async () => {
  authority = await Authority.create('engine');
  const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
  const file = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text, { mode: 0o600 });
    return join(directory, name);
  };
  const [plain, secure, metrics, peer] = (await freePorts(4)) as [number, number, number, number];
  ports = { plain, secure, metrics, peer };
  member = await startTestMember({
    grpcEngine: 'grpc-js',
    // These values ask for nothing that grpc-js lacks.
    ...{ floodPause: 0, requestOrder: 'arrival', grpcKeepaliveMinTime: 0 },
    listenClientUrls: [
      `http://127.0.0.1:${plain}`,
      `https://127.0.0.1:${secure}`,
      ...(hasUnixSockets ? [`unixs://${socketPath}`] : []),
    ],
    listenMetricsUrls: `http://127.0.0.1:${metrics}`,
    listenPeerUrls: `http://127.0.0.1:${peer}`,
    certFile: file('server.crt', cert),
    keyFile: file('server.key', key),
    trustedCaFile: file('ca.crt', authority.certificate),
    clientCertAuth: true,
    maxRequestBytes: 200_000,
    bcryptCost: 4,
  });
});

afterAll(async () => {
  await member.stop();
  rmSync(directory, { recursive: true });
});

// In no test may a connection reach the built-in engine.
beforeEach(() => void vi.spyOn(GrpcServer.prototype, 'accept'));
afterEach(() => {
  const { calls } = vi.mocked(GrpcServer.prototype.accept).mock;
  const accepted = calls.length;
  vi.mocked(GrpcServer.prototype.accept).mockRestore();
  expect(accepted).toBe(0);
});

function rawClient(endpoint: string): RawClient {
  const client = new RawClient(endpoint);
  onTestFinished(() => client.close());
  return client;
}

const put = (bytes: number): Uint8Array =>
  rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: Uint8Array.of(1), value: new Uint8Array(bytes) })).finish();

it('serves puts, a watch and a large range, also through the proxy', async () => {
  const proxy = await startProxy('grpc-proxy', '--grpc-engine=grpc-js', `--endpoints=127.0.0.1:${ports.plain}`);
  const client = createClient({ endpoints: `http://${proxy.address}` });
  onTestFinished(() => client.close());
  const value = 'v'.repeat(150_000);
  for (let i = 0; i < 10; i++) await client.put(`large/${i}`, value);
  let events = 0;
  for await (const _ of client.watch({ prefix: 'large/' }, { from: 1 })) if (++events === 10) break;
  expect((await client.list({ prefix: 'large/' }).all()).kvs.map((kv) => kv.value)).toEqual(Array(10).fill(value));
});

it("refuses large requests with etcd's errors", async () => {
  const client = rawClient(`127.0.0.1:${ports.plain}`);
  const { path } = rpc.KVDefinition.methods.put;
  expect(await client.unary(path, put(200_001))).toMatchObject({
    code: 3,
    details: 'etcdserver: request is too large',
  });
  const details = 'grpc: received message larger than max (800007 vs. 724288)';
  expect(await client.unary(path, put(800_000))).toMatchObject({ code: 8, details });
});

it('gives browsers HTTP/1.1 on the port that they share with gRPC', async () => {
  const tls = { ...(await authority.issue()), ca: authority.certificate };
  const socket = connectTls({ host: '127.0.0.1', port: ports.secure, ...tls, ALPNProtocols: ['h2', 'http/1.1'] });
  onTestFinished(() => void socket.destroy());
  await once(socket, 'secureConnect');
  expect(socket.alpnProtocol).toBe('http/1.1');
  socket.write('GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n');
  expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 200/);
});

it.each(['metrics', 'peer'] as const)('closes HTTP/2 connections to the %s address', async (name) => {
  expect((await fetch(`http://127.0.0.1:${ports[name]}/${name === 'peer' ? 'version' : 'health'}`)).status).toBe(200);
  const socket = connectTcp(ports[name], '127.0.0.1');
  socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  const first = await Promise.race([once(socket, 'data'), once(socket, 'close').then(() => 'closed')]);
  socket.destroy();
  expect(first).toBe('closed');
});

it('refuses a limit of pings for the proxy', async () => {
  await expect(startProxy('grpc-proxy', '--grpc-engine=grpc-js', '--grpc-keepalive-min-time=5s')).rejects.toThrow(
    '--grpc-keepalive-min-time cannot work with --grpc-engine=grpc-js',
  );
});

// Last, because it enables authentication.
it.runIf(hasUnixSockets)('keeps the identities of clients apart that have no address', async () => {
  const admin = createClient({ endpoints: `http://127.0.0.1:${ports.plain}` });
  onTestFinished(() => admin.close());
  await admin.auth.users.add('root', { password: 'secret' });
  await admin.auth.users.grantRole('root', 'root');
  await admin.auth.enable();
  const callers = [];
  for (const commonName of ['root', 'stranger']) {
    const tls = { ...(await authority.issue({ commonName })), ca: authority.certificate };
    const session = connectHttp2('https://localhost', {
      createConnection: () => connectTls({ path: socketPath, servername: 'localhost', ...tls, ALPNProtocols: ['h2'] }),
    });
    onTestFinished(() => session.destroy());
    await once(session, 'remoteSettings');
    callers.push(async () => {
      const { path } = rpc.AuthDefinition.methods.userList;
      const call = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
      call.end(new Uint8Array(5)).resume();
      const [headers] = await once(call, 'response');
      return headers['grpc-status'] === undefined ? 'served' : 'refused';
    });
  }
  expect(await Promise.all(callers.map((call) => call()))).toEqual(['served', 'refused']);
});
