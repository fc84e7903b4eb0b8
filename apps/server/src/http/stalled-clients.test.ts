import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { HttpServer, readingBody } from '@kontiki/daemon/http';
import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';

it('closes connections that read nothing for a second, except those to keep, and never an idle one', async () => {
  async function* endless() {
    for (;;) yield Buffer.alloc(2 ** 20, 'x');
  }
  const handler = readingBody(async () => ({ status: 200, headers: {}, body: endless() }), { supportsWebSocket: true });
  const clock = new ManualClock();
  const http = new HttpServer({
    routes: new Map([['/endless', handler]]),
    access: undefined,
    clock,
    logger: noopLogger,
  });
  const accepted: Socket[] = [];
  const listener = createServer((socket) => accepted.push(socket) && http.accept(socket)).listen(0, '127.0.0.1');
  onTestFinished(() => {
    listener.close();
    for (const socket of accepted) socket.destroy();
  });
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  for (const path of ['/missing', '/endless', '/endless']) {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    onTestFinished(() => void socket.destroy());
    socket.write(`GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`);
    await once(socket, 'readable');
  }
  const webSocket = new WebSocket(`ws://127.0.0.1:${port}/endless`).on('error', () => {});
  onTestFinished(() => webSocket.terminate());
  await once(webSocket, 'open');
  webSocket.pause();
  webSocket.send('{}');
  await expect.poll(() => accepted.filter(({ writableLength }) => writableLength > 0).length).toBe(3);

  expect(http.closeStalled(0)).toBe(0);
  await clock.advance(999);
  expect(http.closeStalled(0)).toBe(0);
  // The buffers of the system may still take some output.
  for (let closed = 0; closed < 2; closed += http.closeStalled(1))
    await Promise.all([clock.advance(1000), setTimeout(10)]);
  expect(accepted.filter(({ destroyed }) => destroyed)).toHaveLength(2);
  expect(accepted[0]!.destroyed).toBe(false);
});
