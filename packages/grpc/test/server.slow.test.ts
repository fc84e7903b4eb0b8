/** Behaviour that needs real sockets. */

import { mkdtempSync, rmSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import * as tls from 'node:tls';
import { gzipSync } from 'node:zlib';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { poll, until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { Flag, FrameType, PREFACE, Setting } from '../src/frames/frame.js';
import { GrpcError, GrpcServer, type Method, type UnaryCall } from '../src/index.js';
import {
  call,
  cut,
  data,
  type Frame,
  frame,
  headers,
  describe as lines,
  message,
  request,
  settings,
  windowUpdate,
} from './raw.js';
import { type Serving, serve, unary } from './support.js';

const ECHO = '/t.T/Echo';
const echo: Record<string, Method> = { [ECHO]: unary((each) => each.respond(each.message)) };
const HELLO = Buffer.concat([PREFACE, settings(), frame(FrameType.Settings, Flag.Ack, 0)]);

const open: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of open.splice(0).reverse()) await close();
});

async function serving(methods: Record<string, Method>, options: Parameters<typeof serve>[1] = {}): Promise<Serving> {
  const one = await serve(methods, options);
  open.push(() => one.close());
  return one;
}

/** A client that sends and receives bytes. */
class Raw {
  readonly socket: Socket;
  readonly frames: Frame[] = [];
  #chunks: Buffer[] = [];
  #bytes = 0;
  /** Length of the next frame, as far as it is known. */
  #wanted = 9;

  constructor(port: number) {
    // A client that keeps its side open.
    this.socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
    this.socket.on('data', (chunk: Buffer) => this.#take(chunk));
    this.socket.on('error', () => {});
    open.push(() => this.socket.destroy());
  }

  async until(done: (frames: Frame[]) => boolean): Promise<Frame[]> {
    if (!(await poll(() => done(this.frames)))) {
      throw new Error(`not in time, after ${this.frames.length} frames: ${lines(this.frames.slice(-20)).join(', ')}`);
    }
    return this.frames;
  }

  #take(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#wanted) return;
    const bytes = Buffer.concat(this.#chunks);
    let at = 0;
    for (;;) {
      this.#wanted = bytes.length - at < 9 ? 9 : 9 + bytes.readUIntBE(at, 3);
      if (bytes.length - at < this.#wanted) break;
      this.frames.push(...cut(bytes.subarray(at, at + this.#wanted)));
      at += this.#wanted;
    }
    this.#chunks = [bytes.subarray(at)];
    this.#bytes = bytes.length - at;
  }
}

const ended =
  (id: number) =>
  (frames: Frame[]): boolean =>
    frames.some((each) => each.id === id && each.type === FrameType.Headers && (each.flags & 1) !== 0);
const goneAway = (frames: Frame[]): boolean => frames.some(({ type }) => type === FrameType.GoAway);

it('accepts a socket from which some bytes were read already', async () => {
  const server = new GrpcServer({
    methods: new Map(Object.entries(echo)),
    unknownPath: () => ({ code: 12, details: '' }),
    clock: systemClock,
  });
  const listener = createServer((socket) => {
    socket.once('data', (chunk: Buffer) => {
      socket.pause();
      socket.removeAllListeners('data');
      server.accept(socket, { head: chunk });
    });
  });
  open.push(
    () => listener.close(),
    () => server.drain(0),
  );
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  const client = new Raw((listener.address() as { port: number }).port);
  client.socket.write(HELLO);
  client.socket.write(call(1, ECHO));
  await client.until(ended(1));
});

it('calls onGreeted once, when the SETTINGS of the client have arrived', async () => {
  const { server } = await serving(echo);
  let greeted = 0;
  const listener = createServer((socket) => server.accept(socket, { onGreeted: () => greeted++ }));
  open.push(() => listener.close());
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  const client = new Raw((listener.address() as { port: number }).port);
  client.socket.write(PREFACE);
  await client.until((frames) => frames.length > 0);
  expect(greeted).toBe(0);
  client.socket.write(settings());
  await client.until((frames) => frames.some(({ type, flags }) => type === FrameType.Settings && flags === Flag.Ack));
  client.socket.write(settings());
  await client.until((frames) => frames.filter(({ flags }) => flags === Flag.Ack).length === 2);
  expect(greeted).toBe(1);
});

it('serves over TLS and over a Unix socket', async () => {
  let peer: string | undefined;
  const server = new GrpcServer({
    methods: new Map([
      [
        ECHO,
        unary((each) => {
          peer = each.peer;
          each.respond(each.message);
        }),
      ],
    ]),
    unknownPath: () => ({ code: 12, details: '' }),
    clock: systemClock,
  });
  const folder = mkdtempSync(join(tmpdir(), 'grpc-'));
  const unix = createServer((socket) => server.accept(socket));
  const secure = tls.createServer({ key: KEY, cert: CERTIFICATE, ALPNProtocols: ['h2'] }, (socket) =>
    server.accept(socket),
  );
  open.push(
    () => rmSync(folder, { recursive: true }),
    () => unix.close(),
    () => secure.close(),
    () => server.drain(0),
  );
  await new Promise<void>((resolve) => unix.listen(join(folder, 's'), resolve));
  await new Promise<void>((resolve) => secure.listen(0, '127.0.0.1', resolve));
  const { port } = secure.address() as { port: number };
  const large = Buffer.alloc(3_000_000, 'x');
  for (const session of [
    connectHttp2('http://unix', { createConnection: () => connect(join(folder, 's')) }),
    connectHttp2(`https://127.0.0.1:${port}`, { rejectUnauthorized: false }),
  ]) {
    open.push(() => session.destroy());
    for (const text of ['small', large]) {
      const stream = session.request({
        ':method': 'POST',
        ':path': ECHO,
        'content-type': 'application/grpc',
        te: 'trailers',
      });
      const pieces: Buffer[] = [];
      stream.on('data', (piece: Buffer) => pieces.push(piece));
      stream.end(message(text));
      await new Promise((resolve) => stream.on('end', resolve));
      expect(Buffer.concat(pieces).equals(message(text))).toBe(true);
    }
    session.close();
  }
  expect(peer).toMatch(/^127\.0\.0\.1:\d+$/);
});

it('writes the responses of one event-loop iteration together', async () => {
  const { port } = await serving(echo);
  const client = new Raw(port);
  client.socket.write(HELLO);
  await client.until((frames) => frames.length > 1);
  let chunks = 0;
  client.socket.on('data', () => chunks++);
  client.socket.write(Buffer.concat(Array.from({ length: 100 }, (_, index) => call(2 * index + 1, ECHO))));
  await client.until(ended(199));
  expect(chunks).toBeLessThan(10);
});

it('responses that wait in the socket are not overwritten by later ones', async () => {
  const size = 3000;
  const { port } = await serving(
    { [ECHO]: unary((each) => each.respond(Buffer.alloc(size, each.message[0]!))) },
    { limits: { maxConcurrentStreams: Number.POSITIVE_INFINITY } },
  );
  const client = new Raw(port);
  client.socket.pause();
  client.socket.write(
    Buffer.concat([PREFACE, settings([Setting.InitialWindowSize, 2 ** 30]), frame(FrameType.Settings, Flag.Ack, 0)]),
  );
  client.socket.write(windowUpdate(0, 2 ** 30));
  const count = 4000;
  for (let index = 0; index < count; index++) {
    client.socket.write(call(2 * index + 1, ECHO, String.fromCharCode(index % 120)));
    if (index % 50 === 0) await wait(1);
  }
  await wait(50);
  // It reads in small chunks. Meanwhile another client gets responses from the same memory pool.
  const other = new Raw(port);
  other.socket.write(HELLO);
  let id = -1;
  client.socket.on('data', () => {
    client.socket.pause();
    id += 2;
    other.socket.write(call(id, ECHO, 'z'));
    setTimeout(() => client.socket.resume(), 1);
  });
  client.socket.resume();
  const frames = await client.until(ended(2 * count - 1));
  const wrong = frames.filter(
    ({ type, id, payload }) =>
      type === FrameType.Data && !payload.equals(message(Buffer.alloc(size, ((id - 1) / 2) % 120))),
  );
  expect(wrong).toEqual([]);
  expect(frames.filter(({ type }) => type === FrameType.Data).length).toBe(count);
});

/** After a collection, so that the garbage of other tests in this worker does not count. */
function allocatedBytes(): number {
  globalThis.gc!();
  const { arrayBuffers, heapUsed } = process.memoryUsage();
  return arrayBuffers + heapUsed;
}

describe('a client that never reads', () => {
  it('uses a bounded amount of memory and does not affect other clients', async () => {
    const size = 1_000_000;
    let requested = 0;
    const one = await serving({
      ...echo,
      '/t.T/Big': unary((each) => {
        requested++;
        each.respond(Buffer.alloc(size));
      }),
    });
    const greedy = connect(one.port, '127.0.0.1');
    greedy.on('error', () => {});
    open.push(() => greedy.destroy());
    greedy.pause();
    greedy.write(
      Buffer.concat([
        PREFACE,
        settings([Setting.InitialWindowSize, 2 ** 31 - 1]),
        frame(FrameType.Settings, Flag.Ack, 0),
        windowUpdate(0, 2 ** 31 - 1 - 65_535),
      ]),
    );
    const before = allocatedBytes();
    for (let id = 1; id < 1999; id += 2) greedy.write(call(id, '/t.T/Big'));
    await until(() => requested > 3 && greedy.writableLength === 0);
    // Each round trip gives the server an event-loop iteration, in which one without a limit would go on.
    const other = new Raw(one.port);
    other.socket.write(HELLO);
    for (let id = 1; id < 200; id += 2) {
      other.socket.write(call(id, ECHO));
      await other.until(ended(id));
    }
    // Of 1000 responses with one megabyte each.
    expect(requested).toBeLessThan(50);
    expect(allocatedBytes() - before).toBeLessThan(100_000_000);
  });

  it('is not closed for a buffer that many connections send, which counts once', async () => {
    const dropped: string[] = [];
    const shared = Buffer.alloc(1_000_000);
    let responses = 0;
    const respond = (part: () => Buffer): Method =>
      unary((each) => {
        each.respond(part());
        responses++;
      });
    const one = await serving(
      { '/t.T/Shared': respond(() => shared), '/t.T/Own': respond(() => Buffer.alloc(1_500_000)) },
      { limits: { maxQueuedBytesOfAll: 3_000_000 }, observe: { guardTripped: (_peer, limit) => dropped.push(limit) } },
    );
    const ask = async (path: string): Promise<void> => {
      const before = responses;
      new Raw(one.port).socket.write(Buffer.concat([HELLO, call(1, path)]));
      await until(() => responses > before);
    };
    for (let i = 0; i < 10; i++) await ask('/t.T/Shared');
    await ask('/t.T/Own');
    expect(dropped).toEqual([]);
    await ask('/t.T/Own');
    await expect.poll(() => dropped).toEqual(['maxQueuedBytesOfAll']);
  });

  it('is closed if all connections together use too much memory and it uses the most', async () => {
    const dropped: string[] = [];
    let responses = 0;
    const one = await serving(
      {
        ...echo,
        '/t.T/Big': unary((each) => {
          each.respond(Buffer.alloc(Number(Buffer.from(each.message).toString())));
          responses++;
        }),
      },
      {
        limits: { maxQueuedBytesOfAll: 30_000_000 },
        observe: { guardTripped: (_peer, limit) => dropped.push(limit) },
      },
    );
    const ask = async (bytes: number): Promise<Socket> => {
      const socket = connect(one.port, '127.0.0.1');
      socket.on('error', () => {});
      open.push(() => socket.destroy());
      socket.pause();
      const before = responses;
      socket.write(Buffer.concat([HELLO, call(1, '/t.T/Big', String(bytes))]));
      await until(() => responses > before);
      return socket;
    };
    await ask(20_000_000);
    await ask(9_000_000);
    expect([dropped, one.server.connections]).toEqual([[], 2]);
    await ask(9_000_000);
    await expect.poll(() => dropped).toEqual(['maxQueuedBytesOfAll']);
    await expect.poll(() => one.server.connections).toBe(2);
    const other = new Raw(one.port);
    other.socket.write(Buffer.concat([HELLO, call(1, ECHO)]));
    await other.until(ended(1));
    expect(dropped.length).toBe(1);
  });

  it('counts as stalled after a second, and is then closed before one that holds more', async () => {
    const clock = new ManualClock();
    const calls: UnaryCall[] = [];
    const one = await serving(
      { '/t.T/Big': unary((each) => void calls.push(each)) },
      { clock, limits: { maxQueuedBytesOfAll: 3_000_000, maxIterationMs: Number.POSITIVE_INFINITY } },
    );
    const ask = async (bytes: number): Promise<void> => {
      const before = calls.length;
      new Raw(one.port).socket.write(Buffer.concat([HELLO, call(1, '/t.T/Big')]));
      await until(() => calls.length > before);
      calls[before]!.respond(Buffer.alloc(bytes));
      await new Promise(setImmediate);
    };
    open.push(() => one.sockets.map((socket) => socket.destroy()));
    await ask(1_000_000);
    expect(one.server.stalledBytes).toBe(0);
    await clock.advance(2000);
    expect(one.server.stalledBytes).toBe(1_000_005 - 65_535);
    await ask(2_500_000);
    expect([calls.length, one.sockets.map(({ destroyed }) => destroyed)]).toEqual([2, [true, false]]);
    expect(one.server.stalledBytes).toBe(0);
    await ask(100_000);
    expect(one.server.closeInactive(0)).toBe(0);
    await clock.advance(2000);
    expect(one.server.closeInactive(1)).toBe(1);
    expect(one.sockets.map(({ destroyed }) => destroyed)).toEqual([true, true, false]);
  });

  it('is not read from while it keeps sending', async () => {
    const { sockets, port } = await serving(echo, {
      limits: { maxPings: Number.POSITIVE_INFINITY, minPingIntervalMs: 0, permitPingWithoutStream: true },
    });
    const flood = connect(port, '127.0.0.1');
    flood.on('error', () => {});
    open.push(() => flood.destroy());
    flood.pause();
    flood.write(HELLO);
    const pings = Buffer.concat(Array.from({ length: 40_000 }, () => frame(FrameType.Ping, 0, 0, Buffer.alloc(8))));
    // Far more than the buffers of two sockets.
    for (let i = 0; i < 60; i++) flood.write(pings);
    // A socket also pauses while its input waits for a turn, and resumes while the kernel still takes responses.
    // Only when no more is read for a while is the pause that for unsent output.
    const socket = await until(() => sockets[0]);
    let bytesRead = -1;
    const isStopped = (): boolean => {
      const before = bytesRead;
      bytesRead = socket.bytesRead;
      return socket.isPaused() && socket.writableLength > 0 && bytesRead === before;
    };
    await until(isStopped, 'the end of reading', { intervalMs: 100 });
    expect(bytesRead).toBeLessThan(30 * pings.length);
    expect(socket.writableLength).toBeLessThan(3_000_000);
    // The rest is processed once the client reads.
    flood.resume();
    await until(() => socket.bytesRead > bytesRead);
  });
});

describe('the end of a connection', () => {
  it('sends the reason, then closes the socket even if the client keeps its side open', async () => {
    const { port, server } = await serving(echo, { limits: { closeGraceMs: 100 } });
    const client = new Raw(port);
    client.socket.write(Buffer.concat([HELLO, frame(FrameType.Ping, 0, 1, Buffer.alloc(8))]));
    await client.until(goneAway);
    await expect.poll(() => server.connections).toBe(0);
  });

  it('follows the handshake timeout if the client sends nothing or only a part of it', async () => {
    const closed: string[] = [];
    const { port, server } = await serving(echo, {
      limits: { handshakeMs: 100, closeGraceMs: 50 },
      observe: { closed: (_peer, reason) => closed.push(reason) },
    });
    const silent = new Raw(port);
    const half = new Raw(port);
    half.socket.write(PREFACE.subarray(0, 10));
    await until(() => server.connections === 0 && closed.length >= 2);
    expect(closed).toEqual(['limit handshakeMs', 'limit handshakeMs']);
    expect(server.connections).toBe(0);
    expect([silent, half].length).toBe(2);
  });

  it('cancels calls when the client resets the socket', async () => {
    let held: UnaryCall | undefined;
    const { port, server } = await serving({
      [ECHO]: unary((each) => {
        held = each;
      }),
    });
    const client = new Raw(port);
    client.socket.write(Buffer.concat([HELLO, call(1, ECHO)]));
    while (held === undefined) await wait(5);
    client.socket.resetAndDestroy();
    await new Promise<void>((resolve) => held!.onCancel(resolve));
    await expect.poll(() => server.connections).toBe(0);
    held.respond(Buffer.from('after the end'));
  });

  it('a deadline passes without any other event', async () => {
    const { port } = await serving({ [ECHO]: unary(() => {}) });
    const client = new Raw(port);
    client.socket.write(
      Buffer.concat([HELLO, headers(1, request(ECHO, [['grpc-timeout', '80m']])), data(1, message('x'))]),
    );
    const startMs = performance.now();
    await client.until(ended(1));
    expect(performance.now() - startMs).toBeGreaterThan(70);
  });
});

describe('drain', () => {
  it('notifies clients first, accepts calls that are on their way, and ends after the last call', async () => {
    const held: UnaryCall[] = [];
    // The server waits only a second for the answer to its ping.
    const clock = new ManualClock();
    const { port, server } = await serving({ [ECHO]: unary((each) => void held.push(each)) }, { clock });
    const client = new Raw(port);
    client.socket.write(Buffer.concat([HELLO, call(1, ECHO)]));
    while (held.length < 1) await wait(5);
    const drained = server.drain(5000);
    const first = (await client.until(goneAway)).find(({ type }) => type === FrameType.GoAway)!;
    expect(first.payload.readUInt32BE(0)).toBe(2 ** 31 - 1);
    client.socket.write(call(3, ECHO));
    while (held.length < 2) await wait(5);
    const ping = await until(() => client.frames.find(({ type, flags }) => type === FrameType.Ping && flags === 0));
    client.socket.write(frame(FrameType.Ping, Flag.Ack, 0, ping.payload));
    const goAways = (
      await client.until((frames) => frames.filter(({ type }) => type === FrameType.GoAway).length === 2)
    ).filter(({ type }) => type === FrameType.GoAway);
    expect(goAways[1]!.payload.readUInt32BE(0)).toBe(3);
    client.socket.write(call(5, ECHO));
    for (const each of held) each.respond(each.message);
    await clock.until(drained);
    expect(clock.monotonic(), 'it has ended before the grace period').toBeLessThan(5000);
    expect(held.length).toBe(2);
    await client.until((frames) => ended(1)(frames) && ended(3)(frames));
    expect(ended(5)(client.frames)).toBe(false);
  });

  it('forcibly closes connections that do not end by themselves', async () => {
    let held: UnaryCall | undefined;
    const { port, server } = await serving(
      {
        [ECHO]: unary((each) => {
          held = each;
        }),
      },
      { limits: { closeGraceMs: 50 } },
    );
    const client = new Raw(port);
    client.socket.write(Buffer.concat([HELLO, call(1, ECHO)]));
    while (held === undefined) await wait(5);
    await server.drain(50);
    expect(held.cancelled).toBe(true);
    expect(server.connections).toBe(0);
  });

  it('closes later sockets, and may be called twice', async () => {
    const { port, server } = await serving(echo);
    await Promise.all([server.drain(10), server.drain(10)]);
    const late = new Raw(port);
    await new Promise((resolve) => late.socket.once('end', resolve));
    expect(server.connections).toBe(0);
  });
});

it('rejects a decompression bomb and keeps the connection', async () => {
  const { port } = await serving(echo);
  const client = new Raw(port);
  client.socket.write(HELLO);
  client.socket.write(
    Buffer.concat([
      headers(1, request(ECHO, [['grpc-encoding', 'gzip']])),
      data(1, message(gzipSync(Buffer.alloc(10_000_000)), 1)),
      call(3, ECHO),
    ]),
  );
  const frames = await client.until(ended(3));
  expect(frames.filter(({ id, type }) => id === 1 && type === FrameType.Data)).toEqual([]);
});

it.each([
  { maxReceiveBytes: -1 },
  { maxPings: Number.NaN },
  { streamWindowBytes: 2 ** 31 },
  { streamWindowBytes: 10 },
  { connectionWindowBytes: 1000 },
  { connectionWindowBytes: 70_000.5 },
])('limits of %o are refused', (limits) => {
  const make = (): GrpcServer =>
    new GrpcServer({ methods: new Map(), unknownPath: () => ({ code: 12, details: '' }), clock: systemClock, limits });
  expect(make).toThrow(GrpcError);
  expect(make).toThrow(expect.objectContaining({ code: 'GRPC_BAD_OPTION' }));
});

const KEY = `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgJbqk4nq90/Wyslxu
CCfWH1F80lr6vZJ0zOMgls3WpwihRANCAATAtYElAFlEyfglq6woZWA7AW8+pK+p
0a9g+95xoGZxTb2uor05AFSqu3InyhvBrWbea9/XiotI79KcyAZV34hv
-----END PRIVATE KEY-----
`;
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBfzCCASWgAwIBAgIULtKvFQwMav7qYIbQtdO2x/YLpG0wCgYIKoZIzj0EAwIw
FDESMBAGA1UEAwwJbG9jYWxob3N0MCAXDTI2MTEyNTA0MTI0NFoYDzIxMjYxMTAx
MDQxMjQ0WjAUMRIwEAYDVQQDDAlsb2NhbGhvc3QwWTATBgcqhkjOPQIBBggqhkjO
PQMBBwNCAATAtYElAFlEyfglq6woZWA7AW8+pK+p0a9g+95xoGZxTb2uor05AFSq
u3InyhvBrWbea9/XiotI79KcyAZV34hvo1MwUTAdBgNVHQ4EFgQUVBGMR5uWgzHz
rcCY8aEFns+NTUwwHwYDVR0jBBgwFoAUVBGMR5uWgzHzrcCY8aEFns+NTUwwDwYD
VR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiAd76yroHdqPNlC3Hran6wm
Py8bKkly6p7cJbWZN/8TigIhAPOMEH8gQJYYo8b5DZLldOfMu9T7wmIrnRt/YmXR
HeTA
-----END CERTIFICATE-----
`;

describe('connections that take turns', () => {
  it('get their data processed in order, and completely before they are closed', async () => {
    const received: string[] = [];
    const hold = unary((each) => {
      received.push(Buffer.from(each.message).toString());
      each.respond();
    });
    // One chunk in each event-loop iteration.
    const { port } = await serving({ [ECHO]: hold }, { limits: { maxIterationMs: 0 } });
    const clients = Array.from({ length: 5 }, () => new Raw(port));
    const bodies = Array.from({ length: 30 }, (_, i) => `${String(i).padStart(3, '0')}${'x'.repeat(10_000)}`);
    for (const { socket } of clients) {
      socket.write(HELLO);
      for (const [i, body] of bodies.entries()) {
        const id = 2 * i + 1;
        socket.write(Buffer.concat([headers(id, request(ECHO)), data(id, message(body))]));
      }
    }
    clients[0]!.socket.end();
    const isAnswered = (frames: Frame[]): boolean =>
      frames.filter(({ type, flags }) => type === FrameType.Headers && (flags & Flag.EndStream) !== 0).length === 30;
    for (const client of clients.slice(1)) await client.until(isAnswered);
    // The client that has ended may have the last turn.
    await expect.poll(() => received).toHaveLength(150);
    expect(received.filter((body) => body === bodies[7])).toHaveLength(5);
  });
});
