import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants, type OutgoingHttpHeaders } from 'node:http2';
import { createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { systemClock } from '@kontiki/std/node';
import { afterEach, describe, expect, it } from 'vitest';
import { type AcceptOptions, GrpcServer, type PlainHttpHandler } from '../src/index.js';
import { unary } from './support.js';

/** Requests without gRPC on HTTP/2 connections that also carry gRPC. The client is Node's. */
const open: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of open.splice(0).reverse()) await close();
});

const ECHO = '/test.Echo/Once';

async function join(
  options: AcceptOptions,
  { broken = [], messageMs = 60_000 }: { readonly broken?: unknown[]; readonly messageMs?: number } = {},
): Promise<ClientHttp2Session> {
  const server = new GrpcServer({
    clock: systemClock,
    limits: { messageMs },
    methods: new Map([[ECHO, unary((call) => call.respond(Buffer.from(call.identity ?? 'nobody')))]]),
    unknownPath: () => ({ code: 12, details: '' }),
    logger: { debug() {}, info() {}, warn() {}, error: (_, fields) => void broken.push(fields?.['error']) },
  });
  const listener = createServer((socket) => server.accept(socket, options));
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  const session = connect(`http://127.0.0.1:${(listener.address() as { port: number }).port}`);
  open.push(
    () => server.drain(0),
    () => listener.close(),
    () => session.destroy(),
  );
  return session;
}

interface Answer {
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly body: Buffer;
  readonly trailers: boolean;
}

function ask(session: ClientHttp2Session, headers: OutgoingHttpHeaders, body?: Uint8Array): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const stream = session.request(headers, { endStream: body === undefined });
    const chunks: Buffer[] = [];
    let answer: Omit<Answer, 'body' | 'trailers'> = { status: undefined, headers: {} };
    let trailers = false;
    stream.on('response', ({ ':status': status, ...rest }) => {
      answer = { status, headers: rest };
    });
    stream.on('trailers', () => {
      trailers = true;
    });
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    stream.on('error', reject);
    stream.on('end', () => resolve({ ...answer, body: Buffer.concat(chunks), trailers }));
    if (body !== undefined) stream.end(body);
  });
}

const echo: PlainHttpHandler = async ({ method, path, headers, body }) => ({
  status: 201,
  headers: { 'x-host': headers['host'] ?? '', 'x-one': headers['x-one'] ?? '' },
  body: Buffer.from(`${method} ${path} ${Buffer.from(body).toString()}`),
});

describe('a request that is not gRPC', () => {
  it('is asked for its body if it expects that', async () => {
    const session = await join({ web: echo });
    const stream = session.request({ ':method': 'POST', ':path': '/a', expect: '100-Continue' });
    await once(stream, 'continue');
    expect(await text(stream.end('body'))).toBe('POST /a body');
  });

  it('gets a complete response, without trailers', async () => {
    const session = await join({ web: echo });
    const got = await ask(session, { ':path': '/a?b=c', ':authority': 'k.example:1', 'x-one': '1' });
    expect(got).toMatchObject({ status: 201, headers: { 'x-host': 'k.example:1', 'x-one': '1' }, trailers: false });
    expect(got.body.toString()).toBe('GET /a?b=c ');
    const posted = await ask(session, { ':method': 'POST', ':path': '/p' }, Buffer.from('body'));
    expect(posted.body.toString()).toBe('POST /p body');
    const head = await ask(session, { ':method': 'HEAD', ':path': '/h' });
    expect([head.status, head.body.length]).toEqual([201, 0]);
  });

  it('may get a response in chunks, each after the previous one was sent, until the client disconnects', async () => {
    let made = 0;
    let ended = 0;
    const web: PlainHttpHandler = async ({ path }) => ({
      status: 200,
      headers: {},
      body: (async function* () {
        try {
          for (; path === '/endless' || made < 5; made++) yield Buffer.alloc(50_000, String(made % 10));
        } finally {
          ended++;
        }
      })(),
    });
    const session = await join({ web });
    const { body, trailers } = await ask(session, { ':path': '/five' });
    expect([body.length, body.at(-1), trailers, ended]).toEqual([250_000, 0x34, false, 1]);

    const endless = session.request({ ':path': '/endless' });
    await new Promise((resolve) => endless.once('readable', resolve));
    endless.close(constants.NGHTTP2_CANCEL);
    await expect.poll(() => ended).toBe(2);
    // As much as its windows allow.
    expect(made).toBeLessThan(100);
  });

  it('may get a response of any length, beside gRPC calls', async () => {
    const long = Buffer.alloc(3_000_000, 'x');
    const session = await join({
      web: async () => ({ status: 200, headers: { 'x-long': 'y'.repeat(20_000) }, body: long }),
      identity: 'alice',
    });
    const grpc = { ':method': 'POST', ':path': ECHO, 'content-type': 'application/grpc', te: 'trailers' };
    const [one, call, other] = await Promise.all([
      ask(session, { ':path': '/1' }),
      ask(session, grpc, Buffer.alloc(5)),
      ask(session, { ':path': '/2' }),
    ]);
    expect([one.body.equals(long), other.body.equals(long)]).toEqual([true, true]);
    expect(call.body.subarray(5).toString()).toBe('alice');
    expect(call.trailers).toBe(true);
  });

  it('has a limited body', async () => {
    const session = await join({ web: echo });
    const got = await ask(session, { ':method': 'POST', ':path': '/' }, Buffer.alloc(200_000));
    expect(got.status).toBe(413);
    expect((await ask(session, { ':path': '/next' })).status).toBe(201);
  });

  it('gets the error response of its handler', async () => {
    const tooLarge = ({ path }: { readonly path: string }) => ({ status: 429, headers: {}, body: Buffer.from(path) });
    const session = await join({
      web: Object.assign<PlainHttpHandler, object>((request) => echo(request), { tooLarge }),
    });
    const got = await ask(session, { ':method': 'POST', ':path': '/long' }, Buffer.alloc(200_000));
    expect([got.status, got.body.toString()]).toEqual([429, '/long']);
  });

  it('has a limited time', async () => {
    const session = await join({ web: echo }, { messageMs: 40 });
    const stream = session.request({ ':method': 'POST', ':path': '/' });
    const status = new Promise((resolve) => stream.on('response', (headers) => resolve(headers[':status'])));
    stream.write('a body that');
    expect(await status).toBe(408);
  });

  it('gets status 500 if the handler fails', async () => {
    const broken: unknown[] = [];
    const session = await join({ web: () => Promise.reject(new Error('oops')) }, { broken });
    expect((await ask(session, { ':path': '/' })).status).toBe(500);
    expect(String(broken[0])).toContain('oops');
  });

  it('can be cancelled', async () => {
    let aborted!: () => void;
    const gone = new Promise<void>((resolve) => {
      aborted = resolve;
    });
    let came!: () => void;
    const there = new Promise<void>((resolve) => {
      came = resolve;
    });
    const session = await join({
      web: ({ signal }) => {
        signal.addEventListener('abort', aborted);
        came();
        return new Promise(() => {});
      },
    });
    const stream = session.request({ ':path': '/' });
    stream.on('error', () => {});
    await there;
    stream.close(constants.NGHTTP2_CANCEL);
    await gone;
  });

  it('is rejected without a handler for such requests', async () => {
    const session = await join({});
    const got = await ask(session, { ':path': '/' });
    expect([got.status, got.headers['grpc-status']]).toEqual([415, '3']);
  });
});
