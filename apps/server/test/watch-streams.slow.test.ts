import { connect as connectTls } from 'node:tls';
import { createClient } from '@kontiki/client';
import { Authority, ok } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { InProcess } from './in-process.js';
import { clientOf, Link, startProxy } from './proxies.js';
import { chunkReader, connectTo, grpcReader, httpRequest, webSocketReader } from './watch-readers.js';

const key = Buffer.from('a');
const range = { key, rangeEnd: Buffer.from('b') };
const PATIENT = { timeout: 30_000 };

async function start(...args: Parameters<typeof InProcess.start>) {
  const server = await InProcess.start(...args);
  const client = server.client();
  onTestFinished(async () => {
    client.close();
    await server.dispose();
  });
  return { server, client, endpoint: server.endpoint };
}

async function expectAll(watches: readonly (readonly string[])[], ...shapes: readonly string[]): Promise<void> {
  await expect.poll(() => watches, PATIENT).toEqual(watches.map(() => shapes));
}

it.each(['builtin', 'grpc-js'])('revoked credentials end a stream with an error (%s)', async (engine) => {
  const { client, endpoint } = await start(['--bcrypt-cost=4', `--grpc-engine=${engine}`]);
  const { auth } = client;
  for (const name of ['root', 'app']) {
    await ok(auth.userAdd({ name, password: 'p' }));
    await ok(auth.userGrantRole({ user: name, role: 'root' }));
  }
  await ok(auth.authEnable({}));
  const logIn = async (name: string): Promise<string> => (await ok(auth.authenticate({ name, password: 'p' }))).token;
  const root = { metadata: { token: await logIn('root') } };
  const proxied = grpcReader(clientOf((await startProxy('grpc-proxy', `--endpoints=${endpoint}`)).address));
  const readers = [
    grpcReader(client),
    proxied,
    proxied,
    chunkReader(() => connectTo(endpoint)),
    webSocketReader(endpoint),
  ];
  const expectEndAfter = async (revision: number, revoke: () => Promise<unknown>): Promise<void> => {
    const token = await logIn('app');
    const watches = readers.map((read) => read({ key }, token));
    await expectAll(watches, `created at ${revision}`);
    await revoke();
    await ok(client.kv.put({ key }, root));
    await expectAll(watches, `created at ${revision}`, 'error 14 etcdserver: invalid auth token');
  };
  const ours = createClient({ endpoints: `http://${endpoint}`, auth: { username: 'app', password: 'p' } });
  onTestFinished(() => ours.close());
  const watch = ours.watch('a');
  await watch.ready();
  const events = watch[Symbol.asyncIterator]();

  await expectEndAfter(1, () => auth.userChangePassword({ name: 'app', password: 'p' }, root));
  expect((await events.next()).value).toMatchObject({ revision: 2 });
  await expectEndAfter(2, () => auth.userDelete({ name: 'app' }, root));
  await expect(events.next()).rejects.toThrow(/authentication failed/);
});

it('the proxy sends each revision separately also after it has moved a watcher', async () => {
  const { client, endpoint } = await start();
  const link = await Link.to(endpoint);
  const read = grpcReader(clientOf((await startProxy('grpc-proxy', `--endpoints=${link.address}`)).address));
  const watches = [read({ key }), read({ key }), read({ key, fragment: true })];
  await expectAll(watches, 'created at 1');
  link.cut();
  for (const each of [key, key, Buffer.from('other')]) await ok(client.kv.put({ key: each }));
  link.mend();
  await expectAll(watches, 'created at 1', '2-2 (1) at 2', '3-3 (1) at 3');
});

it('a JSON response of megabytes is one chunk with TLS, while another client does not read', async () => {
  const authority = await Authority.create('watch');
  const identity = await authority.issue({ addresses: ['127.0.0.1'] });
  const tls = { ...identity, ca: authority.certificate };
  const { client, endpoint } = await start([], { ...tls, clients: tls });
  const open = () => connectTls({ ...tls, host: '127.0.0.1', port: Number(endpoint.split(':')[1]) });
  for (let i = 0; i < 7; i++) await ok(client.kv.put({ key: Buffer.from(`a${i}`), value: Buffer.alloc(2 ** 20 + i) }));
  const stalled = open();
  const watches = [open, () => stalled].map((each) => chunkReader(each)({ ...range, prevKv: true }));
  await expectAll(watches, 'created at 8');
  stalled.pause();
  await ok(client.kv.deleteRange(range));
  await ok(client.kv.put({ key, value: Buffer.alloc(50_000) }));
  const shapes = ['created at 8', '9-9 (7) at 9', '10-10 (1) at 10'];
  await expectAll(watches.slice(0, 1), ...shapes);
  stalled.resume();
  await expectAll(watches, ...shapes);
});

it('a shutdown ends JSON watches with an error line, also pipelined ones and those of HTTP/1.0', async () => {
  const { server, endpoint } = await start();
  const request = httpRequest({ key });
  const requests = [
    request.replace('HTTP/1.1', 'HTTP/1.0'),
    `GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n${request}`,
  ];
  const texts = ['', ''];
  for (const [i, each] of requests.entries()) {
    const socket = connectTo(endpoint).on('data', (data) => (texts[i] += String(data)));
    onTestFinished(() => void socket.destroy());
    socket.write(each);
  }
  const watches = [chunkReader(() => connectTo(endpoint))({ key }), webSocketReader(endpoint)({ key })];
  await expectAll(watches, 'created at 1');
  await expect.poll(() => texts.every((text) => text.includes('created')), PATIENT).toBe(true);
  await server.stop();
  await expectAll(watches, 'created at 1', 'error 14 etcdserver: server stopped');
  await expect.poll(() => texts[0], PATIENT).toMatch(/\r\n\r\n\{"result".*\n\{"error".*\n$/);
  await expect
    .poll(() => texts[1], PATIENT)
    .toMatch(/"health"[\s\S]*\r\n\r\n\w+\r\n\{"result".*\n\r\n\w+\r\n\{"error".*\n\r\n0\r\n\r\n$/);
});
