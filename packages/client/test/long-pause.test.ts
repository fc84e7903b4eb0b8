/** A process is frozen, as a serverless function is between calls, and a balancer forgets its connection meanwhile. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { systemClock } from '@kontiki/std/node';
import { describe, expect, it, onTestFinished } from 'vitest';
import { connectGrpc } from '../src/adapters/grpc.js';
import { endpointOf } from '../src/endpoints/endpoint.js';
import { connectGrpcJs } from '../src/grpc-js/transport.js';

import type { ConnectingTransport } from '../src/transport.js';
import { bytes, text } from './support/calls.js';
import { EchoServer } from './support/echo-server.js';

const ECHO = '/test.Test/Echo';
const PAUSE_MS = 600_000;

/** What the balancer does with the next packet of a connection that it has forgotten. */
type Fate = 'reset' | 'drop';

describe.each([
  ['the built-in transport', connectGrpc],
  ['grpc-js', connectGrpcJs],
])('%s', (_, connectTo) => {
  async function start(timeoutMs = 60_000) {
    const server = new EchoServer();
    const port = Number((await server.listen()).split(':')[1]);
    const links: (readonly [near: Socket, far: Socket])[] = [];
    const balancer = createServer((near) => {
      const far = connect(port, '127.0.0.1').on('error', () => {});
      near
        .on('error', () => {})
        .pipe(far)
        .pipe(near);
      links.push([near, far]);
    });
    await once(balancer.listen(0, '127.0.0.1'), 'listening');
    let pausedMs = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + pausedMs };
    const endpoint = endpointOf(`127.0.0.1:${(balancer.address() as AddressInfo).port}`, false);
    const options = { tls: undefined, keepalive: { timeMs: 60_000, timeoutMs }, clock };
    const transport = connectTo(endpoint, options) as Required<ConnectingTransport>;
    onTestFinished(async () => {
      for (const socket of links.flat()) socket.destroy();
      await transport.close();
      balancer.close();
      await server.close();
    });
    const write = async (message: string) => text(await transport.unary(ECHO, bytes(message)));
    await write('first');
    return {
      transport,
      links,
      write,
      writes: () => server.calls.filter((call) => call[':path'] === ECHO).length,
      pause: () => void (pausedMs += PAUSE_MS),
      forget(fate: Fate) {
        const [near, far] = links.at(-1)!;
        near.unpipe();
        far.unpipe().destroy();
        near.on('data', () => fate === 'reset' && near.resetAndDestroy()).resume();
      },
    };
  }

  it.each<Fate>(['reset', 'drop'])('sends each write once, on a new connection, after a %s', async (fate) => {
    const { write, writes, pause, forget, links } = await start(fate === 'drop' ? 200 : 60_000);
    pause();
    forget(fate);
    const messages = Array.from({ length: fate === 'drop' ? 1 : 1000 }, (_, at) => `${at}`);
    expect(await Promise.all(messages.map(write))).toEqual(messages);
    expect([writes(), links.length]).toEqual([1 + messages.length, 2]);
  });

  it('does not take data that arrived during the pause for a sign of life', async () => {
    const { transport, write, pause, forget } = await start();
    const stream = transport.stream('/test.Test/Watch');
    stream.send(bytes('opened'));
    await stream.receive();
    stream.send(bytes('event'));
    pause();
    await stream.receive();
    forget('reset');
    expect(await write('second')).toBe('second');
  });

  it('prepares a new connection without a call', async () => {
    const { transport, pause, forget, links } = await start();
    pause();
    forget('reset');
    await transport.prepareConnection();
    expect([links.length, transport.prepareConnection()]).toEqual([2, undefined]);
  });

  it('keeps a connection that still works, with its streams', async () => {
    const { transport, write, pause, links } = await start();
    const stream = transport.stream('/test.Test/Watch');
    for (const message of ['a', 'b', 'c']) {
      pause();
      expect(await write(message)).toBe(message);
      stream.send(bytes(message));
      expect((await stream.receive())?.map(text)).toEqual([message]);
    }
    expect(links.length).toBe(1);
  });
});
