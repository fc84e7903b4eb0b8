import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Deferred, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, onTestFinished } from 'vitest';
import { parseUrls } from '../flags/urls.js';
import { type HttpHandler, textResponse } from '../http/response.js';
import { HttpServer } from '../http/server.js';
import { ConnectionLimit } from './connection-limit.js';
import { listen } from './connection-mux.js';
import { ConnectionQueue } from './connection-queue.js';
import { IdleConnections } from './idle-connections.js';

const HOUR_MS = 3_600_000;

/** Sends the requests at once. @returns the first bytes of the response */
async function get(socket: Socket, ...paths: string[]): Promise<string> {
  socket.write(paths.map((path) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`).join(''));
  return String(await once(socket, 'data'));
}

async function serve(maxConnections: number) {
  const clock = new ManualClock();
  const idle = new IdleConnections(clock);
  const [started, finished] = [new Deferred<void>(), new Deferred<void>()];
  const slow: HttpHandler = async () => {
    started.resolve();
    await finished.promise;
    return textResponse(200, 'late');
  };
  const routes = new Map<string, HttpHandler>([
    ['/hello', () => textResponse(200, 'hello')],
    ['/slow', slow],
    ['/endless', () => new Promise(() => {})],
  ]);
  const http = new HttpServer({ routes, access: undefined, idle, clock, logger: noopLogger });
  const queue = new ConnectionQueue(clock, idle);
  const urls = parseUrls('http://127.0.0.1:0');
  if ('problem' in urls) throw new Error(urls.problem);
  const options = { clock, logger: noopLogger, queue, connectionLimit: new ConnectionLimit(maxConnections, idle) };
  const mux = await listen(urls.value, { http: (socket, info) => http.accept(socket, info) }, options);
  onTestFinished(async () => {
    await Promise.all([mux.close(0), http.close(0), clock.advance(1)]);
  });
  const dial = (): Socket => connect(Number(new URL(mux.urls[0]!).port), '127.0.0.1').resume();
  return { clock, idle, queue, dial, started, finished };
}

it('an idle connection stays open until a new one needs its descriptor', async () => {
  const { clock, dial } = await serve(3);
  const [waiting, older, newer] = [dial(), dial(), dial()];
  await get(waiting, '/hello', '/endless');
  for (const socket of [older, newer]) expect(await get(socket, '/hello')).not.toMatch(/timeout/);
  // None has been idle for long yet.
  await once(dial(), 'close');
  await clock.advance(HOUR_MS);
  await Promise.all([get(dial(), '/hello'), once(older, 'close')]);
  expect(await get(newer, '/hello')).toContain('200 OK');
  await once(dial(), 'close');
  expect(waiting.destroyed).toBe(false);
});

it('an idle connection is closed when a new one lacks memory', async () => {
  const { clock, queue, dial } = await serve(10);
  queue.hasRoom = () => queue.open === 0;
  const first = dial();
  await get(first, '/hello');
  await clock.advance(HOUR_MS);
  const response = get(dial(), '/hello');
  await once(first, 'close');
  await clock.advance(1000);
  expect(await response).toContain('200 OK');
});

it('a connection that is used again is not idle until that request is answered', async () => {
  const { clock, idle, dial, started, finished } = await serve(10);
  const socket = dial();
  await get(socket, '/hello');
  const response = get(socket, '/slow');
  await started.promise;
  await clock.advance(HOUR_MS);
  expect(idle.closeOldest()).toBe(0);
  finished.resolve();
  expect(await response).toContain('200 OK');
});
