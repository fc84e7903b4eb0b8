import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as grpc from '@grpc/grpc-js';
import { type Clock, type LogFields, type Logger, noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { freePorts, until } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { type EndpointUrl, parseUrls } from '../flags/urls.js';
import { HttpServer } from '../http/server.js';
import { ConnectionLimit } from './connection-limit.js';
import { type ConnectionMux, listen, type ProtocolHandlers } from './connection-mux.js';
import { ConnectionQueue } from './connection-queue.js';
import type { PendingConnectionLimits } from './pending-connections.js';

const isWindows = process.platform === 'win32';

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const cleanups: (() => Promise<unknown> | unknown)[] = [];
afterEach(async () => {
  for (const step of cleanups.splice(0).reverse()) await step();
});

function urls(text: string): readonly EndpointUrl[] {
  const parsed = parseUrls(text);
  if ('problem' in parsed) throw new Error(parsed.problem);
  return parsed.value;
}

const echo = {
  say: {
    path: '/test.Echo/Say',
    requestStream: false,
    responseStream: false,
    requestSerialize: (text: string) => Buffer.from(text),
    requestDeserialize: (bytes: Buffer) => bytes.toString(),
    responseSerialize: (text: string) => Buffer.from(text),
    responseDeserialize: (bytes: Buffer) => bytes.toString(),
  },
} as const;

/** A gRPC server and an HTTP server without listen sockets. */
function backends(): { readonly protocols: Required<ProtocolHandlers>; drain(): Promise<void> } {
  const server = new grpc.Server();
  server.addService(echo, {
    say: (call: grpc.ServerUnaryCall<string, string>, done: grpc.sendUnaryData<string>) =>
      done(null, `${call.request}!`),
  });
  const injector = server.createConnectionInjector(grpc.ServerCredentials.createInsecure());
  const front = new HttpServer({
    routes: new Map([['/hello', () => ({ status: 200, headers: {}, body: 'hello' })]]),
    access: undefined,
    clock: systemClock,
    logger: noopLogger,
  });
  cleanups.push(() => {
    injector.destroy();
    server.forceShutdown();
  });
  return {
    protocols: {
      grpc(socket, { onFirstRequest }) {
        onFirstRequest();
        injector.injectConnection(socket);
      },
      http: (socket, connection) => front.accept(socket, connection),
    },
    async drain() {
      injector.drain(100);
      await front.close(100);
    },
  };
}

async function start(
  protocols: ProtocolHandlers,
  limits: Partial<PendingConnectionLimits> = {},
  at = 'http://127.0.0.1:0',
  {
    logger = noopLogger,
    clock = systemClock,
    connectionLimit = new ConnectionLimit(1000),
  }: { readonly logger?: Logger; readonly clock?: Clock; readonly connectionLimit?: ConnectionLimit } = {},
): Promise<{ readonly mux: ConnectionMux; readonly port: number }> {
  const mux = await listen(urls(at), protocols, { clock, logger, limits, connectionLimit });
  cleanups.push(() => mux.close(0));
  return { mux, port: Number(mux.urls[0]!.split(':').at(-1)) };
}

function client(target: string): grpc.Client {
  const made = new grpc.Client(target, grpc.credentials.createInsecure());
  cleanups.push(() => made.close());
  return made;
}

function say(caller: grpc.Client, text: string): Promise<string> {
  const { path, requestSerialize, responseDeserialize } = echo.say;
  return new Promise((resolve, reject) => {
    caller.makeUnaryRequest(path, requestSerialize, responseDeserialize, text, (error, answer) =>
      error === null ? resolve(answer!) : reject(error),
    );
  });
}

async function dial(port: number): Promise<Socket> {
  const socket = connect(port, '127.0.0.1');
  socket.on('error', () => {});
  cleanups.push(() => socket.destroy());
  await once(socket, 'connect');
  return socket;
}

/** Resolves when the socket is closed, also by a reset. */
function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.once('close', () => resolve()));
}

/** A proxy that forwards every byte in a write of its own. @returns its port */
async function byteByByte(port: number): Promise<number> {
  const proxy = createServer((near) => {
    const far = connect({ port, host: '127.0.0.1', noDelay: true });
    const queue: number[] = [];
    let busy = false;
    const pump = (): void => {
      const byte = queue.shift();
      busy = byte !== undefined;
      if (byte !== undefined) far.write(Buffer.of(byte), () => setImmediate(pump));
    };
    near.on('data', (chunk: Buffer) => {
      queue.push(...chunk);
      if (!busy) pump();
    });
    far.pipe(near);
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      one.on('error', () => other.destroy());
      one.on('close', () => other.destroy());
    }
    cleanups.push(() => near.destroy());
  });
  proxy.listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  cleanups.push(() => proxy.close());
  return (proxy.address() as { port: number }).port;
}

describe('one port', () => {
  it('serves gRPC and HTTP, several calls on each connection', async () => {
    const { protocols } = backends();
    const { port } = await start(protocols);
    const caller = client(`127.0.0.1:${port}`);
    const [a, b, hello] = await Promise.all([
      say(caller, 'a'),
      say(caller, 'b'),
      fetch(`http://127.0.0.1:${port}/hello`),
    ]);
    expect([a, b, hello.status, await hello.text()]).toEqual(['a!', 'b!', 200, 'hello']);
    expect(await (await fetch(`http://127.0.0.1:${port}/hello`)).text()).toBe('hello');
    expect(await say(caller, 'x'.repeat(1_000_000))).toHaveLength(1_000_001);
  });

  it('serves both when their bytes come one at a time', async () => {
    const { protocols } = backends();
    const { port } = await start(protocols);
    const slow = await byteByByte(port);
    expect(await say(client(`127.0.0.1:${slow}`), 'slow')).toBe('slow!');
    expect(await (await fetch(`http://127.0.0.1:${slow}/hello`)).text()).toBe('hello');
  });

  it('passes all bytes to the handler, however they are split', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(PREFACE, 'GET /x HTTP/1.1\r\n\r\n', 'PRI / HTTP/1.1\r\n\r\n'),
        fc.uint8Array({ maxLength: 100 }),
        fc.array(fc.nat(120), { maxLength: 5 }),
        async (head, rest, cuts) => {
          const bytes = Buffer.concat([Buffer.from(head, 'latin1'), rest]);
          const got = new Promise<readonly [string, Buffer]>((resolve) => {
            const handler = (name: string) => (socket: Socket) => {
              const chunks: Buffer[] = [];
              socket.on('data', (chunk: Buffer) => chunks.push(chunk));
              socket.on('end', () => {
                socket.end();
                resolve([name, Buffer.concat(chunks)]);
              });
            };
            void start({ grpc: handler('grpc'), http: handler('http') }).then(async ({ port, mux }) => {
              const socket = await dial(port);
              socket.setNoDelay(true);
              let at = 0;
              for (const cut of [...cuts].sort((a, b) => a - b)) {
                socket.write(bytes.subarray(at, Math.max(at, cut)));
                at = Math.max(at, cut);
                await new Promise((next) => setImmediate(next));
              }
              socket.end(bytes.subarray(at));
              await until(() => mux.connections.all === 0);
            });
          });
          expect(await got).toEqual([head === PREFACE ? 'grpc' : 'http', bytes]);
        },
      ),
      { numRuns: 60 },
    );
  });

  it('closes connections of a protocol without a handler', async () => {
    const { protocols } = backends();
    const grpcOnly = await start({ grpc: protocols.grpc });
    await expect(fetch(`http://127.0.0.1:${grpcOnly.port}/hello`)).rejects.toThrow();
    expect(await say(client(`127.0.0.1:${grpcOnly.port}`), 'a')).toBe('a!');
    const httpOnly = await start({ http: protocols.http });
    const socket = await dial(httpOnly.port);
    socket.write(PREFACE);
    await closed(socket);
    expect(await (await fetch(`http://127.0.0.1:${httpOnly.port}/hello`)).text()).toBe('hello');
  });

  it('closes a connection at once, without a response, if its first bytes are neither', async () => {
    const { port } = await start(backends().protocols, {}, undefined, { clock: new ManualClock() });
    const socket = await dial(port);
    const seen: Buffer[] = [];
    socket.on('data', (chunk: Buffer) => seen.push(chunk));
    socket.write(Buffer.of(0x16, 0x03, 0x01, 0, 1, 0));
    await closed(socket);
    expect(Buffer.concat(seen)).toHaveLength(0);
  });
});

describe('pending connections', () => {
  it('are closed at the deadline, with half a preface or none', async () => {
    const clock = new ManualClock();
    const { port, mux } = await start(backends().protocols, { firstRequestTimeoutMs: 50 }, undefined, { clock });
    const silent = await dial(port);
    const half = await dial(port);
    half.write(PREFACE.slice(0, 10));
    await until(() => mux.connections.pending === 2);
    clock.advanceSync(49);
    expect(mux.connections.pending).toBe(2);
    clock.advanceSync(1);
    await Promise.all([closed(silent), closed(half)]);
    await until(() => mux.connections.all === 0);
    expect(mux.connections).toEqual({ all: 0, pending: 0 });
    expect(clock.pending).toBe(0);
  });

  it('include those whose first request is incomplete', async () => {
    const clock = new ManualClock();
    const { port, mux } = await start(backends().protocols, { firstRequestTimeoutMs: 50 }, undefined, { clock });
    const [slow, quick] = [await dial(port), await dial(port)];
    slow.write('GET /hello HTTP/1.1\r\nHost: ');
    quick.write('GET /hello HTTP/1.1\r\nHost: k\r\n\r\n');
    await once(quick, 'data');
    expect(mux.connections).toEqual({ all: 2, pending: 1 });
    clock.advanceSync(50);
    await closed(slow);
    await until(() => mux.connections.all === 1);
    quick.write('GET /hello HTTP/1.1\r\nHost: k\r\n\r\n');
    await once(quick, 'data');
  });

  it('do not keep other clients out: the oldest are closed', async () => {
    const logged: string[] = [];
    const logger: Logger = {
      ...noopLogger,
      warn: (message: string, _fields?: LogFields) => void logged.push(message),
    };
    const { port, mux } = await start(backends().protocols, { maxPending: 3 }, undefined, { logger });
    const first = await dial(port);
    const firstClosed = closed(first);
    for (let i = 0; i < 3; i++) await dial(port);
    await firstClosed;
    await until(() => mux.connections.pending === 3);
    expect(await say(client(`127.0.0.1:${port}`), 'in')).toBe('in!');
    expect(logged).toEqual(['too many silent connections; closed the oldest']);
  });

  it('are not counted after the client has closed them', async () => {
    const { port, mux } = await start(backends().protocols);
    for (const close of ['end', 'destroy', 'resetAndDestroy'] as const) {
      const socket = await dial(port);
      await until(() => mux.connections.pending === 1);
      socket[close]();
      await until(() => mux.connections.all === 0);
      expect(mux.connections.pending).toBe(0);
    }
  });

  it('are no longer pending after their first request', async () => {
    const clock = new ManualClock();
    const { port, mux } = await start(backends().protocols, {}, undefined, { clock });
    const caller = client(`127.0.0.1:${port}`);
    await say(caller, 'a');
    expect(mux.connections).toEqual({ all: 1, pending: 0 });
    expect(clock.pending).toBe(0);
    clock.advanceSync(1e9);
    expect(await say(caller, 'b')).toBe('b!');
  });
});

it('accepts no more connections than the limit that listeners share', async () => {
  const connectionLimit = new ConnectionLimit(2);
  const one = await start(backends().protocols, {}, undefined, { connectionLimit });
  const other = await start(backends().protocols, {}, undefined, { connectionLimit });
  const first = await dial(one.port);
  await dial(other.port);
  await until(() => one.mux.connections.all === 1 && other.mux.connections.all === 1);
  await closed(await dial(one.port));
  await closed(await dial(other.port));
  expect([one.mux.connections.all, other.mux.connections.all]).toEqual([1, 1]);
  first.destroy();
  await until(() => one.mux.connections.all === 0);
  await dial(other.port);
  await until(() => other.mux.connections.all === 2);
  await closed(await dial(one.port));
});

it('new connections wait while there is no memory for them, and are closed with a warning only after 10 s', async () => {
  const clock = new ManualClock();
  const warnings: string[] = [];
  const logger = { ...noopLogger, warn: (text: string) => void warnings.push(text) };
  const queue = new ConnectionQueue(clock);
  queue.hasRoom = () => queue.open < 1;
  const mux = await listen(urls('http://127.0.0.1:0'), backends().protocols, { clock, logger, queue });
  cleanups.push(() => mux.close(0));
  const port = Number(mux.urls[0]!.split(':').at(-1));
  const sockets: Socket[] = [];
  for (const count of [1, 2, 3]) {
    sockets.push(await dial(port));
    await until(() => mux.connections.all === count);
  }
  expect(mux.connections.pending).toBe(1);
  sockets[1]!.write('GET /hello HTTP/1.1\r\nHost: a\r\n\r\n');
  sockets[0]!.destroy();
  await until(() => queue.open === 0);
  clock.advanceSync(100);
  expect(String(await new Promise((resolve) => sockets[1]!.once('data', resolve)))).toContain('200');
  clock.advanceSync(9800);
  expect(warnings).toEqual([]);
  clock.advanceSync(100);
  await closed(sockets[2]!);
  expect(warnings).toEqual([expect.stringContaining('lack of memory')]);
});

describe('closing', () => {
  it('lets handlers finish, then closes the remaining connections', async () => {
    const { protocols, drain } = backends();
    const { port, mux } = await start(protocols);
    await say(client(`127.0.0.1:${port}`), 'a');
    await fetch(`http://127.0.0.1:${port}/hello`).then((response) => response.text());
    await dial(port);
    await until(() => mux.connections.all === 3);
    await Promise.all([mux.close(5000), drain()]);
    expect(mux.connections).toEqual({ all: 0, pending: 0 });
    await expect(fetch(`http://127.0.0.1:${port}/hello`)).rejects.toThrow();
  });

  it('does not wait longer than the grace period for handlers', async () => {
    const clock = new ManualClock();
    const { port, mux } = await start({ http: (_, { onFirstRequest }) => onFirstRequest() }, {}, undefined, {
      clock,
    });
    const socket = await dial(port);
    socket.write('GET / HTTP/1.1\r\n');
    await until(() => mux.connections.all === 1 && mux.connections.pending === 0);
    const all = Promise.all([mux.close(20), closed(socket), mux.close(30)]);
    clock.advanceSync(19);
    expect(mux.connections.all).toBe(1);
    clock.advanceSync(1);
    await all;
    expect(mux.connections.all).toBe(0);
    expect(clock.pending).toBe(0);
  });

  it('survives a handler that throws', async () => {
    const { port, mux } = await start({
      http: () => {
        throw new Error('no');
      },
    });
    const socket = await dial(port);
    socket.write('GET / HTTP/1.1\r\n');
    await closed(socket);
    await until(() => mux.connections.all === 0);
  });
});

describe('addresses', () => {
  it('can be several, including localhost', async () => {
    const { mux } = await start(backends().protocols, {}, 'http://127.0.0.1:0,http://localhost:0');
    expect(mux.urls).toHaveLength(2);
    for (const url of mux.urls) expect(await (await fetch(`${url}/hello`)).text()).toBe('hello');
    expect(mux.urls[1]).toMatch(/^http:\/\/localhost:[1-9]/);
  });

  it('are all released if one of them is in use', async () => {
    const { port } = await start(backends().protocols);
    const [free] = await freePorts(1);
    const both = `http://127.0.0.1:${free},http://127.0.0.1:${port}`;
    const sorted = urls(both);
    await expect(listen(sorted, {}, { clock: systemClock, logger: noopLogger })).rejects.toThrow(
      `cannot listen on http://127.0.0.1:${port}: address already in use`,
    );
    const again = await start(backends().protocols, {}, `http://127.0.0.1:${free}`);
    expect(again.mux.urls).toEqual([`http://127.0.0.1:${free}`]);
  });

  it.skipIf(isWindows)(
    'can be unix sockets; a file left by a dead process is replaced, one in use is not',
    async () => {
      const directory = mkdtempSync(join(tmpdir(), 'kontiki-listen-'));
      cleanups.push(() => rmSync(directory, { recursive: true }));
      const path = join(directory, 'k.sock');
      const at = `unix://${path}`;
      // A killed process leaves its socket file.
      const { spawnSync } = await import('node:child_process');
      const script = `require('net').createServer().listen(${JSON.stringify(path)}, () => process.kill(process.pid, 'SIGKILL'))`;
      spawnSync(process.execPath, ['-e', script]);
      expect(existsSync(path)).toBe(true);

      const { mux } = await start(backends().protocols, {}, at);
      expect(mux.urls).toEqual([at]);
      expect(await say(client(`unix:${path}`), 'a')).toBe('a!');
      const [response] = (await once(request({ socketPath: path, path: '/hello' }).end(), 'response')) as [
        NodeJS.ReadableStream,
      ];
      response.resume();
      await expect(listen(urls(at), {}, { clock: systemClock, logger: noopLogger })).rejects.toThrow(
        'address already in use',
      );
      await mux.close(0);
      expect(existsSync(path)).toBe(false);

      writeFileSync(path, 'a regular file');
      await expect(listen(urls(at), {}, { clock: systemClock, logger: noopLogger })).rejects.toThrow(
        `cannot listen on ${at}`,
      );
      expect(existsSync(path)).toBe(true);
    },
  );
});
