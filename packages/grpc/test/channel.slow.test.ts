/** The client over real sockets, with our own server. */
import { createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { freePorts, until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { GrpcChannel, type GrpcChannelOptions } from '../src/client.js';
import { GrpcServer } from '../src/index.js';
import type { Method, StreamCall, UnaryCall } from '../src/method.js';
import { outcome } from './client-raw.js';
import { inPieces, type Serving, serve, stream, unary } from './support.js';

const isWindows = process.platform === 'win32';

const closing: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

const echo = unary((call) => call.respond(call.message));

async function served(...[methods, options]: Parameters<typeof serve>): Promise<Serving> {
  const serving = await serve(methods, options);
  closing.push(() => serving.close());
  return serving;
}

function channel(to: number | string, options: Partial<GrpcChannelOptions> = {}): GrpcChannel {
  const address = typeof to === 'string' ? to : `127.0.0.1:${to}`;
  const made = new GrpcChannel({ address, clock: systemClock, ...options });
  closing.push(() => made.close());
  return made;
}

async function listening(server: Server, ...where: [number, string] | [string]): Promise<void> {
  const sockets: Socket[] = [];
  server.on('connection', (socket: Socket) => sockets.push(socket));
  closing.push(async () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await new Promise<void>((resolve) => server.listen(...(where as [number, string]), resolve));
}

const portOf = (server: Server): number => (server.address() as { readonly port: number }).port;

it('sends all calls of one event-loop iteration in one write', async () => {
  const { port, sockets } = await served({ '/t.T/Echo': echo });
  const calls = channel(port);
  await calls.unary('/t.T/Echo', Buffer.from('first'));
  const chunks: number[] = [];
  sockets[0]!.on('data', (chunk: Buffer) => chunks.push(chunk.length));
  const answers = await Promise.all(Array.from({ length: 50 }, (_, i) => calls.unary('/t.T/Echo', Buffer.from([i]))));
  expect(answers.map(([first]) => first)).toEqual(Array.from({ length: 50 }, (_, i) => i));
  expect(chunks).toHaveLength(1);
});

it('rejects text as a message at both ends, and nothing else', async () => {
  const text = 'text' as unknown as Buffer;
  const { port } = await served({ '/t.T/Echo': echo, '/t.T/Text': unary((call) => call.respond(text)) });
  const calls = channel(port);
  await expect(calls.unary('/t.T/Echo', text)).rejects.toThrow('a message must be a Uint8Array, not string');
  expect(() => calls.stream('/t.T/Echo').send(text)).toThrow('a message must be a Uint8Array, not string');
  expect(await outcome(calls.unary('/t.T/Text', Buffer.from('a')))).toBe('13: internal error');
  expect(await calls.unary('/t.T/Echo', Buffer.from('b'))).toEqual(Uint8Array.from(Buffer.from('b')));
});

it('fails the call of an asynchronous handler that rejects', async () => {
  const fail = async (): Promise<void> => {
    await undefined;
    throw new Error('of the handler');
  };
  const { port } = await served({
    '/t.T/Unary': unary(fail),
    '/t.T/Stream': stream(fail),
    '/t.T/End': stream((call) => call.onMessage(() => {}, fail)),
    '/t.T/Echo': echo,
  });
  const calls = channel(port);
  expect(await outcome(calls.unary('/t.T/Unary', Buffer.from('a')))).toBe('13: internal error');
  for (const path of ['/t.T/Stream', '/t.T/End']) {
    const call = calls.stream(path);
    call.end();
    expect(await outcome(call.receive())).toBe('13: internal error');
  }
  expect(await outcome(calls.unary('/t.T/Echo', Buffer.from('b')))).toBe('answered b');
});

it('receives long responses intact though they share memory blocks and the socket is often full', async () => {
  const text = (seed: number, bytes: number): Buffer => {
    const all = Buffer.allocUnsafe(bytes);
    for (let at = 0; at < bytes; at++) all[at] = seed + at * 7 + (at >>> 8) * 13;
    return all;
  };
  const { port } = await served({
    '/t.T/Long': unary((call) => {
      const [seed = 0, size = 0] = call.message;
      call.respondWith(inPieces(text(seed, size * 300_000), seed % 3 === 0 ? 0 : 20_000));
    }),
  });
  // More than the kernel buffers for a socket.
  const asked = Array.from({ length: 30 }, (_, seed) => Buffer.from([seed, (seed * 7) % 13]));
  const calls = channel(port, { maxMessageBytes: 1e7 });
  const answers = await Promise.all(asked.map((message) => calls.unary('/t.T/Long', message)));
  for (const [i, [seed, size]] of asked.entries()) {
    expect(Buffer.from(answers[i]!).equals(text(seed!, size! * 300_000))).toBe(true);
  }
});

it('transfers messages of many sizes in both directions, beyond every window', async () => {
  const { port } = await served(
    {
      '/t.T/Echo': echo,
      '/t.T/Chat': stream(async (call) => {
        for (let next = await call.read(); next !== undefined; next = await call.read()) {
          if (!call.write(next)) await call.drained();
        }
        call.end();
      }),
    },
    { limits: { maxReceiveBytes: 20_000_000 } },
  );
  const calls = channel(port, { maxMessageBytes: 20_000_000 });
  const sizes = [0, 1, 4091, 4092, 16_384, 70_000, 3_000_000];
  const messages = sizes.map((bytes, i) => Buffer.alloc(bytes, i + 1));
  const answers = await Promise.all(messages.map((message) => calls.unary('/t.T/Echo', message)));
  for (const [i, answer] of answers.entries()) expect(Buffer.from(answer).equals(messages[i]!)).toBe(true);
  const chat = calls.stream('/t.T/Chat');
  const received: Uint8Array[] = [];
  const reading = (async () => {
    for (let next = await chat.receive(); next !== undefined; next = await chat.receive()) received.push(...next);
  })();
  for (const message of messages) if (!chat.send(message)) await chat.drained();
  chat.end();
  await reading;
  expect(received.map(({ length }) => length)).toEqual(sizes);
  expect(Buffer.concat(received).equals(Buffer.concat(messages))).toBe(true);
});

it('slows down a server whose stream is not read, and no other stream', async () => {
  let written = 0;
  let full: () => void = () => {};
  const stuck = new Promise<void>((resolve) => {
    full = resolve;
  });
  const { port } = await served({
    '/t.T/Echo': echo,
    '/t.T/Flood': stream(async (call) => {
      while (call.write(Buffer.alloc(10_000))) written++;
      full();
      await call.drained();
      call.end();
    }),
  });
  const calls = channel(port, { streamWindowBytes: 100_000 });
  const flood = calls.stream('/t.T/Flood');
  await stuck;
  expect(written * 10_000).toBeLessThan(1_000_000);
  expect(await outcome(calls.unary('/t.T/Echo', Buffer.from('still there')))).toBe('answered still there');
  let messages = 0;
  for (let next = await flood.receive(); next !== undefined; next = await flood.receive()) messages += next.length;
  expect(messages).toBe(written + 1);
});

describe('an unavailable server', () => {
  it('fails each call as unsent; a later call connects when it is back', async () => {
    const [port] = (await freePorts(1)) as [number];
    const calls = channel(port);
    const failures = await Promise.all(
      [calls.unary('/t.T/Echo', Buffer.alloc(0)), calls.stream('/a').receive()].map(outcome),
    );
    for (const failure of failures) expect(failure).toMatch(/^14 unsent: 127\.0\.0\.1:\d+: connect ECONNREFUSED/);
    const { server } = await served({ '/t.T/Echo': echo });
    await listening(
      createServer((socket) => server.accept(socket)),
      port,
      '127.0.0.1',
    );
    expect(await outcome(calls.unary('/t.T/Echo', Buffer.from('now')))).toBe('answered now');
  });

  it('that does not respond is given up after a timeout', async () => {
    const silent = createServer();
    await listening(silent, 0, '127.0.0.1');
    const calls = channel(portOf(silent), { connectTimeoutMs: 50 });
    expect(await outcome(calls.unary('/t.T/Echo', Buffer.alloc(0)))).toContain('14 unsent: ');
  });
});

it('reports that a call may have been processed if its connection is lost, and reconnects', async () => {
  const { port, sockets } = await served({ '/t.T/Echo': echo, '/t.T/Break': unary(() => sockets.at(-1)!.destroy()) });
  const calls = channel(port);
  expect(await outcome(calls.unary('/t.T/Break', Buffer.alloc(0)))).toMatch(/^14: /);
  expect(await outcome(calls.unary('/t.T/Echo', Buffer.from('again')))).toBe('answered again');
  expect(sockets).toHaveLength(2);
});

it('completes calls on a connection that the server drains', async () => {
  let connections = 0;
  const { server, port } = await served({
    '/t.T/Later': unary((call) => {
      setTimeout(() => call.respond(Buffer.from('late')), 30);
      void server.drain(10_000);
      connections = server.connections;
    }),
  });
  const calls = channel(port);
  expect(await outcome(calls.unary('/t.T/Later', Buffer.alloc(0)))).toBe('answered late');
  expect(connections).toBe(1);
  await server.drain(10_000);
});

it('notifies the server of cancelled calls, passed deadlines and the end of the channel', async () => {
  const ended: string[] = [];
  let held = 0;
  const hold = (call: StreamCall): void => {
    held++;
    call.onCancel(() => ended.push(call.metadata('name')!));
  };
  const { port } = await served({ '/t.T/Echo': echo, '/t.T/Hold': stream(hold) });
  const clock = new ManualClock();
  const calls = channel(port, { clock, keepalive: { timeMs: 600_000 } });
  await calls.unary('/t.T/Echo', Buffer.alloc(0));
  const open = (name: string, options = {}): ReturnType<GrpcChannel['stream']> =>
    calls.stream('/t.T/Hold', { metadata: { name }, ...options });
  const controller = new AbortController();
  const streams = [
    open('late', { timeoutMs: 60_000 }),
    open('aborted', { signal: controller.signal }),
    open('cancelled'),
    open('closed'),
  ];
  await until(() => held === streams.length);
  clock.advanceSync(61_000);
  expect(await outcome(streams[0]!.receive())).toMatch(/^4: /);
  controller.abort();
  await expect.poll(() => ended).toHaveLength(2);
  streams[2]!.cancel();
  await expect.poll(() => ended).toHaveLength(3);
  await calls.close();
  await expect.poll(() => ended).toEqual(['late', 'aborted', 'cancelled', 'closed']);
  for (const each of streams.slice(1)) expect(await outcome(each.receive())).toMatch(/^1: /);
  expect(await outcome(calls.unary('/t.T/Hold', Buffer.alloc(0)))).toBe('1 unsent: the channel is closed');
});

it('does not keep the process alive while it is idle', async () => {
  let held: UnaryCall | undefined;
  const { port } = await served({
    '/t.T/Echo': echo,
    '/t.T/Hold': unary((call) => {
      held = call;
    }),
  });
  const calls = channel(port);
  const sockets = (): number => process.getActiveResourcesInfo().filter((each) => each === 'TCPSocketWrap').length;
  await calls.unary('/t.T/Echo', Buffer.alloc(0));
  const idle = sockets();
  const open = calls.unary('/t.T/Hold', Buffer.alloc(0));
  await expect.poll(() => held).toBeDefined();
  expect(sockets()).toBe(idle + 1);
  held!.respond(Buffer.alloc(0));
  await open;
  expect(sockets()).toBe(idle);
});

it('closes although its certificates are never loaded', async () => {
  const calls = channel(1, { tls: () => new Promise(() => {}) });
  const call = outcome(calls.unary('/t.T/Echo', Buffer.alloc(0)));
  await calls.close();
  expect(await call).toBe('1 unsent: context canceled');
});

it.skipIf(isWindows)('connects by Unix socket and IPv6, with the configured authority', async () => {
  const seen: (string | undefined)[] = [];
  const { server } = await served({
    '/t.T/Who': unary((call) => {
      seen.push(call.metadata(':authority'));
      call.respond(Buffer.alloc(0));
    }),
  });
  const accept = (socket: Socket): void => server.accept(socket);
  const path = join(tmpdir(), `grpc-${process.pid}-${Date.now()}.sock`);
  await listening(createServer(accept), path);
  const six = createServer(accept);
  await listening(six, 0, '::1');
  for (const [address, authority] of [
    [`unix:${path}`, undefined],
    [`unix://${path}`, 'me'],
    [`[::1]:${portOf(six)}`, undefined],
  ] as const) {
    await channel(address, authority === undefined ? {} : { authority }).unary('/t.T/Who', Buffer.alloc(0));
  }
  expect(seen).toEqual(['localhost', 'me', `[::1]:${portOf(six)}`]);
});

it.each<[string, Partial<GrpcChannelOptions>]>([
  ['address', { address: 'http://localhost:1' }],
  ['address', { address: 'localhost' }],
  ['address', { address: '[localhost]:1' }],
  ['address', { address: 'localhost:65536' }],
  ['authority', { authority: 'a\nb' }],
  ['userAgent', { userAgent: '' }],
  ['connectTimeoutMs', { connectTimeoutMs: -1 }],
  ['keepalive.timeMs', { keepalive: { timeMs: 0 } }],
  ['maxMessageBytes', { maxMessageBytes: Number.NaN }],
  ['streamWindowBytes', { streamWindowBytes: 2 ** 31 }],
])('refuses a wrong %s: %o', (name, options) => {
  expect(() => new GrpcChannel({ address: 'localhost:1', clock: systemClock, ...options })).toThrow(
    expect.objectContaining({ code: 'GRPC_BAD_OPTION', message: expect.stringMatching(`^${name} `) }),
  );
});

describe('wrong use', () => {
  const fail = (): never => {
    throw new Error('mine');
  };
  const wrong = <T>(value: unknown): T => value as T;

  it('names missing options', () => {
    const create = (options?: object): GrpcChannel => new GrpcChannel(wrong(options));
    expect(() => create()).toThrow('new GrpcChannel needs an object with the options address, clock');
    expect(() => create({ address: '127.0.0.1:1' })).toThrow(
      "must be a Clock, such as systemClock of '@kontiki/std/node'",
    );
    expect(() => new GrpcServer(wrong({}))).toThrow('new GrpcServer: methods must be an object, not undefined');
  });

  it.each<[string, Method]>([
    ['no status code', unary((call) => call.fail(wrong(undefined), 'text'))],
    ['no status text', unary((call) => call.fail(5, wrong(undefined)))],
    ['a stream without status code', stream((call) => call.end(Number.NaN))],
    ['no kind', wrong({ handle: fail })],
  ])('a handler gets its error, and the call ends: %s', async (_name, method) => {
    const errors: unknown[] = [];
    const logger = { ...noopLogger, error: (message: string) => void errors.push(message) };
    const { port } = await served({ '/t.T/Wrong': method }, { logger });
    await expect(channel(port).unary('/t.T/Wrong', Buffer.alloc(0))).rejects.toMatchObject({ grpcCode: 13 });
    expect(errors).toEqual(['a gRPC handler threw']);
  });

  it('an observer or unknownPath that throws does not end the process', async () => {
    const observe = { opened: fail, closed: fail };
    const { port } = await served({ '/t.T/Echo': echo }, { observe, unknownPath: fail });
    await expect(channel(port).unary('/t.T/None', Buffer.alloc(0))).rejects.toMatchObject({ grpcCode: 13 });
    expect(await channel(port).unary('/t.T/Echo', Buffer.from([7]))).toEqual(new Uint8Array([7]));
  });

  it('call options are checked before anything is sent', async () => {
    const { port } = await served({ '/t.T/Echo': echo });
    const calls = channel(port);
    const call = (options: object): Promise<unknown> => calls.unary('/t.T/Echo', Buffer.from([7]), wrong(options));
    await expect(call({ timeoutMs: '5s' })).rejects.toThrow('timeoutMs is not a number');
    await expect(call({ signal: new AbortController() })).rejects.toThrow('pass controller.signal');
    expect(await call({})).toEqual(new Uint8Array([7]));
  });
});

it('is closed at the end of an `await using` block', async () => {
  const { port } = await served({ '/t.T/Echo': echo });
  let closed: GrpcChannel;
  {
    await using calls = new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock });
    closed = calls;
  }
  await expect(closed.unary('/t.T/Echo', Buffer.alloc(0))).rejects.toThrow('the channel is closed');
});
