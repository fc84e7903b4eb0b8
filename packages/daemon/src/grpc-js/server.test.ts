import { once } from 'node:events';
import { type ClientHttp2Session, type ClientHttp2Stream, connect, constants } from 'node:http2';
import { type AddressInfo, connect as connectTcp, createServer } from 'node:net';
import type { MessageSource, Method, StreamCall, UnaryCall } from '@kontiki/grpc';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, onTestFinished } from 'vitest';
import type { GrpcEngine, GrpcEngineOptions } from '../grpc/engine.js';
import { loadGrpcJs } from './load.js';

const MIB = 2 ** 20;

interface Served {
  readonly engine: GrpcEngine;
  readonly port: number;
  readonly session: ClientHttp2Session;
  /** The calls that have reached their handlers, which leave them to the test. */
  readonly unary: UnaryCall[];
  readonly streams: StreamCall[];
}

async function serve(options: Partial<GrpcEngineOptions> = {}, memoryBudgetBytes?: number): Promise<Served> {
  const [unary, streams]: [UnaryCall[], StreamCall[]] = [[], []];
  const methods = new Map<string, Method>([
    ['/t/Unary', { kind: 'unary', handle: (call) => void unary.push(call) }],
    ['/t/Stream', { kind: 'stream', open: (call) => void streams.push(call) }],
  ]);
  const create = loadGrpcJs({ logger: noopLogger, memoryBudgetBytes });
  const engine = create({ methods, clock: systemClock, limits: {}, ...options });
  const listener = createServer((socket) => engine.accept(socket)).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  const session = connect(`http://127.0.0.1:${port}`).on('error', () => {});
  onTestFinished(() => {
    session.destroy();
    listener.close();
  });
  return { engine, port, session, unary, streams };
}

function frame(bytes: number): Buffer {
  const framed = Buffer.alloc(5 + bytes);
  framed.writeUInt32BE(bytes, 1);
  return framed;
}

interface Outcome {
  readonly code: number | undefined;
  readonly details: string;
  readonly bytes: number;
}

/** Nothing is read until `finish`, which resolves with the outcome. */
function call(
  { session }: Served,
  name: 'Unary' | 'Stream',
  headers: Readonly<Record<string, string | string[]>> = {},
): { readonly stream: ClientHttp2Stream; finish(): Promise<Outcome> } {
  const stream = session.request({
    ':method': 'POST',
    ':path': `/t/${name}`,
    'content-type': 'application/grpc',
    ...headers,
  });
  const fields: Record<string, string> = {};
  for (const event of ['response', 'trailers']) stream.on(event, (more) => Object.assign(fields, more));
  stream.on('error', () => {});
  if (name === 'Unary') stream.end(frame(1));
  const ended = new Promise((resolve) => stream.once('end', resolve).once('close', resolve));
  const finish = async (): Promise<Outcome> => {
    let bytes = 0;
    stream.on('data', (data: Buffer) => {
      bytes += data.length;
    });
    await ended;
    const { 'grpc-status': code, 'grpc-message': details = '' } = fields;
    return { code: code === undefined ? undefined : Number(code), details: decodeURI(details), bytes };
  };
  return { stream, finish };
}

async function arrived<T>(calls: readonly T[], count = 1): Promise<T> {
  await expect.poll(() => calls.length, { interval: 2 }).toBe(count);
  return calls[count - 1]!;
}

/** Resolves when both sides have handled what they can. */
async function settled({ session }: Served): Promise<void> {
  for (let i = 0; i < 20; i++) await new Promise((resolve) => session.ping(resolve));
}

function sourceOf(byteLength: number): MessageSource & { readBytes: number } {
  return {
    byteLength,
    readBytes: 0,
    async read({ length }) {
      this.readBytes += length;
      return length;
    },
  };
}

it('counts the memory of tiny responses, and sends them in order before the status', async () => {
  const served = await serve();
  const client = call(served, 'Stream');
  const stream = await arrived(served.streams);
  const usedBytes = (): number => {
    for (let i = 0; i < 2; i++) gc!();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  const before = usedBytes();
  const sent: Buffer[] = [];
  for (let i = 0; i < 10_000; i++) stream.write(Uint8Array.of(i));
  expect(usedBytes() - before).toBeLessThan(1.5 * served.engine.queuedBytes);
  for (let i = 0; i < 10_000; i++) sent.push(frame(1).fill(i, 5));
  sent.push(frame(2), frame(0), frame(3));
  stream.writeFramed!(Buffer.concat(sent.slice(-3)));
  stream.end();
  const received: Buffer[] = [];
  const finished = client.finish();
  client.stream.on('data', (data: Buffer) => received.push(data));
  expect(await finished).toMatchObject({ code: 0 });
  expect(Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true);
  await expect.poll(() => served.engine.queuedBytes).toBe(0);
});

it('pauses the handler of a stream until its client reads', async () => {
  const served = await serve();
  const client = call(served, 'Stream');
  const stream = await arrived(served.streams);
  let written = 0;
  const writing = (async () => {
    for (; written < 200; written++) if (!stream.write(new Uint8Array(20_000))) await stream.drained();
    stream.end();
  })();
  await settled(served);
  expect(written).toBeLessThan(50);
  expect(served.engine.queuedBytes).toBeGreaterThan(0);
  expect(await client.finish()).toEqual({ code: 0, details: '', bytes: 200 * 20_005 });
  await writing;
  expect(served.engine.queuedBytes).toBe(0);
});

it('reads the next source of a stream only when the client has taken the last one', async () => {
  const served = await serve();
  const client = call(served, 'Stream');
  const stream = await arrived(served.streams);
  const sources = [sourceOf(MIB), sourceOf(MIB)];
  void (async () => {
    for (const source of sources) await stream.writeFrom(source);
    stream.end();
  })();
  await settled(served);
  expect(sources.map(({ readBytes }) => readBytes)).toEqual([MIB, 0]);
  expect((await client.finish()).bytes).toBe(2 * (MIB + 5));
});

it('pauses a client whose requests the handler does not take', async () => {
  const served = await serve();
  const client = call(served, 'Stream');
  for (let i = 0; i < 200; i++) client.stream.write(frame(10_000));
  client.stream.end();
  const stream = await arrived(served.streams);
  await stream.read();
  await settled(served);
  expect(client.stream.writableLength).toBeGreaterThan(MIB);
  let taken = 1;
  await new Promise<void>((resolve) => stream.onMessage(() => void taken++, resolve));
  expect(taken).toBe(200);
});

it.each(['reset', 'disconnect', 'deadline'])('cancels a stream with unread responses after a %s', async (how) => {
  const served = await serve();
  const client = call(served, 'Stream', how === 'deadline' ? { 'grpc-timeout': '500m' } : {});
  const stream = await arrived(served.streams);
  const cancelled = new Promise<void>((resolve) => stream.onCancel(resolve));
  stream.write(new Uint8Array(MIB));
  if (how === 'reset') client.stream.close(constants.NGHTTP2_CANCEL);
  if (how === 'disconnect') served.session.destroy();
  await Promise.all([cancelled, stream.drained()]);
  expect(stream.cancelled).toBe(true);
  if (how === 'deadline')
    expect(await client.finish()).toMatchObject({ code: 4, details: 'context deadline exceeded' });
  await expect.poll(() => served.engine.queuedBytes).toBe(0);
});

it('keeps few large responses of a connection in memory, and lets a cancelled one go', async () => {
  const served = await serve();
  const clients = [0, 1, 2].map(() => call(served, 'Unary'));
  await arrived(served.unary, 3);
  const sources = clients.map(() => sourceOf(9 * MIB));
  const sent = served.unary.map((each, i) => each.respondFrom(sources[i]!));
  await settled(served);
  expect(sources.map(({ readBytes }) => readBytes)).toEqual([9 * MIB, 0, 0]);
  clients[1]!.stream.close(constants.NGHTTP2_CANCEL);
  expect(await sent[1]).toBe(false);
  for (const i of [0, 2]) expect(await clients[i]!.finish()).toEqual({ code: 0, details: '', bytes: 9 * MIB + 5 });
  expect(sources[1]!.readBytes).toBe(0);
  await expect.poll(() => [served.engine.queuedBytes, served.engine.openUnaryCalls]).toEqual([0, 0]);
});

it('refuses a response above a quarter of the memory budget', async () => {
  const served = await serve({}, 4 * MIB);
  const client = call(served, 'Unary');
  expect(await (await arrived(served.unary)).respondFrom(sourceOf(MIB + 1))).toBe(false);
  expect(await client.finish()).toEqual({ code: 8, details: expect.stringContaining('read it in pages'), bytes: 0 });
});

it('serves a call with a timeout of a month', async () => {
  const served = await serve();
  const client = call(served, 'Stream', { 'grpc-timeout': '720H' });
  const stream = await arrived(served.streams);
  await new Promise((resolve) => setTimeout(resolve, 1));
  stream.end();
  expect((await client.finish()).code).toBe(0);
});

it('does not count a call whose request is incomplete', async () => {
  const served = await serve();
  const headers = { ':method': 'POST', ':path': '/t/Unary', 'content-type': 'application/grpc' };
  served.session.request(headers).on('error', () => {});
  call(served, 'Unary');
  await arrived(served.unary);
  expect(served.engine.openUnaryCalls).toBe(1);
});

it('leaves half of the open calls to other connections', async () => {
  const served = await serve({ limits: { maxUnaryCallsOfAll: 4 }, overloaded: { code: 8, details: 'too many' } });
  const clients = [0, 1, 2].map(() => call(served, 'Unary'));
  expect(await clients[2]!.finish()).toMatchObject({ code: 8, details: 'too many' });
  expect(served.engine.openUnaryCalls).toBe(2);
});

it('gives handlers the first value of a header, and clients any text of an error', async () => {
  const served = await serve();
  const client = call(served, 'Unary', { token: ['first', 'second'] });
  const unary = await arrived(served.unary);
  expect(unary.metadata('token')).toBe('first');
  unary.fail(3, '100% \ud83d');
  expect(await client.finish()).toMatchObject({ code: 3, details: '100% \ufffd' });
  expect(unary.cancelled).toBe(false);
});

it('completes open calls in a drain, and aborts the others after the grace period', async () => {
  const clock = new ManualClock();
  const served = await serve({ clock });
  const [short, endless] = [call(served, 'Unary'), call(served, 'Stream')];
  const [unary, stream] = await Promise.all([arrived(served.unary), arrived(served.streams)]);
  const drained = served.engine.drain(1000);
  await once(served.session, 'goaway');
  unary.respond(new Uint8Array(3));
  expect(await short.finish()).toEqual({ code: 0, details: '', bytes: 8 });
  clock.advance(1000);
  await drained;
  expect((await endless.finish()).code).toBeUndefined();
  await expect.poll(() => stream.cancelled).toBe(true);
});

it('announces its limit of calls, and closes a connection that does not answer a ping', async () => {
  const served = await serve({ limits: { maxConcurrentStreams: 7, keepaliveIntervalMs: 50, keepaliveTimeoutMs: 50 } });
  expect((await once(served.session, 'remoteSettings'))[0]).toMatchObject({ maxConcurrentStreams: 7 });
  const silent = connectTcp(served.port, '127.0.0.1').resume();
  silent.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0');
  await once(silent, 'close');
});

it.each([
  [undefined, 'which is not installed'],
  ['1.9.15', 'but 1.9.15 is installed'],
])('says how to install grpc-js if its version is %s', (version, cause) => {
  const require = (): unknown => {
    if (version === undefined) throw Object.assign(new Error('not found'), { code: 'MODULE_NOT_FOUND' });
    return { version };
  };
  expect(() => loadGrpcJs({ logger: noopLogger, require })).toThrow(`${cause}. Run "npm install @grpc/grpc-js@1"`);
});

it('announces larger flow-control windows than the default of HTTP/2', async () => {
  const { session } = await serve();
  await expect.poll(() => session.remoteSettings.initialWindowSize).toBeGreaterThan(65_535);
  await expect.poll(() => session.state.remoteWindowSize).toBeGreaterThan(65_535);
});

it('keeps a call open while its client cancels 1,500 others at once', async () => {
  const served = await serve({ limits: { maxConcurrentStreams: 2_000 } });
  const kept = call(served, 'Stream');
  const stream = await arrived(served.streams);
  let lastId = 3_001;
  served.session.once('goaway', (_code, id) => {
    lastId = id;
  });
  const others = Array.from({ length: 1_500 }, () => call(served, 'Stream').stream);
  // Exactly the calls that were not refused have reached their handlers.
  await expect.poll(() => served.streams.length * 2 - 1 - lastId, { timeout: 20_000 }).toBe(0);
  for (const other of others) other.close(constants.NGHTTP2_CANCEL);
  await expect.poll(() => served.streams.at(-1)!.cancelled, { timeout: 20_000 }).toBe(true);
  stream.end();
  expect((await kept.finish()).code).toBe(0);
});
