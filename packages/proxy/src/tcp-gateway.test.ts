import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import { OwnAddress } from './own-address.js';
import { TcpGateway } from './tcp-gateway.js';

const options = {
  resolve: async () => [{ address: '127.0.0.1', family: 4 }],
  maxConnections: 100,
  retryMs: 60_000,
  clock: new ManualClock(),
  logger: noopLogger,
};
const closing: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0)) await close();
});

async function portOf(server: Server, port = 0): Promise<number> {
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  closing.push(() => server.listening && server.close());
  return (server.address() as AddressInfo).port;
}

/** A server that answers each message with its name. */
const named = (name: string): Server => createServer((socket) => socket.on('data', () => socket.end(name)));

/** @returns the answer; empty if the connection is closed without one */
async function ask(port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  socket.write('who?');
  const answer = Buffer.concat(await socket.toArray()).toString();
  socket.destroy();
  return answer;
}

it('connections go to the endpoints in turn, and past those that do not answer', async () => {
  const b = named('b');
  const ports = [await portOf(named('a')), await portOf(b)];
  const gateway = new TcpGateway({
    endpoints: ports.map((port) => ({ address: `127.0.0.1:${port}`, secure: false, priority: 0 })),
    ...options,
  });
  closing.push(() => gateway.close());
  const port = await portOf(gateway.server);
  expect([await ask(port), await ask(port), await ask(port)]).toEqual(['a', 'b', 'a']);
  b.close();
  expect([await ask(port), await ask(port), await ask(port)]).toEqual(['a', 'a', 'a']);
});

it('an endpoint that starts late is found without waiting for the next attempt', async () => {
  const server = named('late');
  const [serverPort] = await freePorts(1);
  const gateway = new TcpGateway({
    endpoints: [{ address: `127.0.0.1:${serverPort}`, secure: false, priority: 0 }],
    ...options,
  });
  closing.push(() => gateway.close());
  const port = await portOf(gateway.server);
  // It sends nothing, because a connection that is closed with unread data is reset.
  expect(await connect(port, '127.0.0.1').toArray()).toEqual([]);
  await portOf(server, serverPort);
  expect(await ask(port)).toBe('late');
});

it('the best priority gets all connections, shared by weight', async () => {
  const records = [
    ['a', 1, 1],
    ['b', 1, 3],
    ['c', 2, 100],
  ] as const;
  const endpoints = [];
  for (const [name, priority, weight] of records) {
    endpoints.push({ address: `127.0.0.1:${await portOf(named(name))}`, secure: false, priority, weight });
  }
  const gateway = new TcpGateway({ ...options, endpoints });
  closing.push(() => gateway.close());
  const port = await portOf(gateway.server);
  const answers = [];
  for (let i = 0; i < 8; i++) answers.push(await ask(port));
  expect(answers.sort().join('')).toBe('aabbbbbb');
});

it('an endpoint whose name has come to mean the gateway is not connected to', async () => {
  const [port] = (await freePorts(1)) as [number];
  const own = await OwnAddress.of(`127.0.0.1:${port}`, options.resolve);
  const addresses = [`member.test:${port}`, `member.test:${await portOf(named('a'))}`];
  const gateway = new TcpGateway({
    ...options,
    endpoints: addresses.map((address) => ({ address, secure: false, priority: 0 })),
    resolve: (endpoint) => own.resolve(endpoint),
  });
  closing.push(() => gateway.close());
  await portOf(gateway.server, port);
  let accepted = 0;
  gateway.server.on('connection', () => accepted++);
  expect([await ask(port), accepted]).toEqual(['a', 1]);
});

it('gateways that forward to each other stop at their limit of connections', async () => {
  const ports = await freePorts(2);
  let accepted = 0;
  for (const [i, port] of ports.entries()) {
    const endpoints = [{ address: `127.0.0.1:${ports[1 - i]}`, secure: false, priority: 0 }];
    const gateway = new TcpGateway({ ...options, endpoints, maxConnections: 10 });
    closing.push(() => gateway.close());
    gateway.server.on('connection', () => accepted++);
    await portOf(gateway.server, port);
  }
  expect([await ask(ports[0]!).catch(() => ''), accepted]).toEqual(['', 20]);
});
