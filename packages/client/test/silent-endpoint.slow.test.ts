/** A member that joins its cluster accepts connections, but does not complete the HTTP/2 handshake. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import * as grpcJs from '../src/grpc-js/index.js';
import { createClient } from '../src/index.js';
import * as web from '../src/web/index.js';
import { bytes, text } from './support/calls.js';
import { EchoServer } from './support/echo-server.js';

const WRITE = { path: '/test.Test/Echo', isRepeatable: false };
const A = bytes('a');

async function listen(server: Server) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const hangUp = () => {
    for (const socket of sockets.splice(0)) socket.destroy();
  };
  onTestFinished(() => {
    server.close();
    hangUp();
  });
  /** Passes open and later connections on to a server. */
  const forward = (address: string) => {
    const pass = (socket: Socket) => {
      socket.pipe(connect(Number(address.split(':')[1]), '127.0.0.1').on('error', () => undefined)).pipe(socket);
    };
    sockets.forEach(pass);
    server.on('connection', pass);
  };
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, sockets, hangUp, forward };
}

const startSilent = () => listen(createServer());

async function startHealthy() {
  const server = new EchoServer();
  onTestFinished(() => server.close());
  return { address: await server.listen(), calls: server.calls };
}

describe.each([
  ['the built-in transport', createClient, '../src/index.ts'],
  ['grpc-js', grpcJs.createClient, '../src/grpc-js/index.ts'],
])('%s', (_, create, entryPoint) => {
  const clientOf = (...servers: { address: string }[]) => {
    const client = create({ endpoints: servers.map(({ address }) => address), timeout: '60s', retry: { attempts: 1 } });
    onTestFinished(() => client.close());
    return client;
  };

  it('sends each write once, past a silent endpoint, and uses that endpoint when it answers', async () => {
    const [silent, healthy, joined] = await Promise.all([startSilent(), startHealthy(), startHealthy()]);
    const client = clientOf(silent, healthy);
    let writes = 0;
    const write = () => client.call(WRITE, A).then(() => writes++);
    await Promise.all([write(), write(), write()]);
    await expect.poll(() => silent.sockets.length).toBe(1);
    silent.hangUp();
    while (silent.sockets.length === 0) await write();
    silent.forward(joined.address);
    while (joined.calls.length === 0) await write();
    expect(healthy.calls.length + joined.calls.length).toBe(writes);
  });

  it('opens a stream past silent endpoints', async () => {
    const stream = await clientOf(await startSilent(), await startSilent(), await startHealthy()).stream(WRITE.path);
    stream.send(A);
    expect((await stream.receive())?.map(text)).toEqual(['a']);
  });

  it('waits for the first endpoint that answers if all are silent', async () => {
    const [first, second, joined] = await Promise.all([startSilent(), startSilent(), startHealthy()]);
    const response = clientOf(first, second).call(WRITE, A);
    await expect.poll(() => first.sockets.length + second.sockets.length).toBe(2);
    first.forward(joined.address);
    expect(text(await response)).toBe('a');
  });

  it('ends that wait at the timeout, the signal and close', async () => {
    const client = clientOf(await startSilent(), await startSilent());
    const waiting = client.call(WRITE, A).catch((error: unknown) => error);
    await expect(client.call(WRITE, A, { timeout: 20 })).rejects.toThrow('has never answered');
    await expect(client.call(WRITE, A, { signal: AbortSignal.timeout(20) })).rejects.toMatchObject({
      code: 'CANCELED',
    });
    await client.close();
    expect(await waiting).toMatchObject({ code: 'CLOSED' });
  });

  it('keeps the process alive for a call, but not for a handshake in the background', async () => {
    const endpoints = [(await startSilent()).address, (await startHealthy()).address];
    const program = `
      import { createClient } from '${new URL(entryPoint, import.meta.url)}';
      const client = createClient({ endpoints: ${JSON.stringify(endpoints)}, timeout: '60s' });
      client.on('connection', ({ status }) => console.log(status));
      await client.call(${JSON.stringify(WRITE)}, new Uint8Array(0));`;
    const flags = ['--import=tsx', '--conditions=@kontiki/source', '--input-type=module', '--eval'];
    // A process that waited for the end of the handshake would report its failure.
    expect((await promisify(execFile)(process.execPath, [...flags, program])).stdout).toBe('connected\n');
  });
});

it.each([
  ['etcdserver: this member does not serve clients yet (joining): it has no state; use another member', 'written'],
  ['etcdserver: request timed out', 'MAYBE_APPLIED'],
])('a write that the JSON gateway answers with "%s": %s', async (message, outcome) => {
  const gateway = async (status: number, body: object) =>
    (await listen(createHttpServer((_, response) => response.writeHead(status).end(JSON.stringify(body))))).address;
  const endpoints = [await gateway(503, { code: 14, message }), await gateway(200, { header: { revision: '2' } })];
  await using client = web.createClient({ endpoints, timeout: '60s' });
  expect(
    await client.put('key', 'value').then(
      () => 'written',
      ({ code }) => code,
    ),
  ).toBe(outcome);
});
