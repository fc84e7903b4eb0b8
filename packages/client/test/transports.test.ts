/** The obligations of the port `Transport`, and what is built on them, for both transports that use sockets. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { getEventListeners } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { credentials, InterceptingCall, type Interceptor, Metadata } from '@grpc/grpc-js';
import { systemClock } from '@kontiki/std/node';
import { Authority, freePorts, type Identity } from '@kontiki-tools/harness';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { connectGrpc } from '../src/adapters/grpc.js';
import { endpointOf } from '../src/endpoints/endpoint.js';
import * as grpcJs from '../src/grpc-js/index.js';
import { connectGrpcJs } from '../src/grpc-js/transport.js';
import { type Client, createClient, type MessageStream, type TlsMaterial, type Transport } from '../src/index.js';
import { bytes, failure, text } from './support/calls.js';
import { EchoServer } from './support/echo-server.js';

const ECHO = { path: '/test.Test/Echo', isRepeatable: false };
const HANG = '/test.Test/Hang';
const A = bytes('a');

let authority: Authority;
let identity: Identity;
beforeAll(async () => {
  authority = await Authority.create('ours');
  identity = await authority.issue({ addresses: ['127.0.0.1'] });
});

const opened: { close(): Promise<void> }[] = [];
const closedLater = <Each extends { close(): Promise<void> }>(each: Each): Each => {
  opened.unshift(each);
  return each;
};
let server: EchoServer;
let address: string;
beforeEach(async () => {
  server = closedLater(new EchoServer());
  address = await server.listen();
});
afterEach(async () => {
  for (const each of opened.splice(0)) await each.close();
});

async function receiveAll(stream: MessageStream): Promise<string[]> {
  const received: string[] = [];
  for (let next = await stream.receive(); next !== undefined; next = await stream.receive()) {
    received.push(...next.map(text));
  }
  return received;
}

describe.each([
  ['the built-in transport', connectGrpc],
  ['grpc-js', connectGrpcJs],
])('%s', (_, connect) => {
  const transportTo = (to: string, tls?: TlsMaterial): Transport => {
    const options = { tls, keepalive: { timeMs: 60_000, timeoutMs: 60_000 }, clock: systemClock };
    return closedLater(connect(endpointOf(to, tls !== undefined), options));
  };

  it('makes calls on one connection, with empty messages and those beyond the default limit of gRPC', async () => {
    const transport = transportTo(address);
    const sizes = [0, 1, 5_000_000];
    const responses = await Promise.all(sizes.map((size) => transport.unary(ECHO.path, new Uint8Array(size))));
    expect(responses.map(({ length }) => length)).toEqual(sizes);
    expect(server.sessions.size).toBe(1);
  });

  it('sends metadata and the deadline', async () => {
    await transportTo(address).unary(ECHO.path, A, { metadata: { a: '1', 'b-bin': '\xff\0\x01' }, timeoutMs: 60_000 });
    expect(server.calls).toMatchObject([{ a: '1', 'b-bin': '/wAB', 'grpc-timeout': expect.any(String) }]);
  });

  it('reports the status of the server with its text', async () => {
    const transport = transportTo(address);
    const expected = { grpcCode: 5, message: 'not here', unsent: false };
    expect(await failure(transport.unary('/test.Test/Fail', A))).toMatchObject(expected);
    expect(await failure(transport.stream('/test.Test/Fail').receive())).toMatchObject(expected);
  });

  it('reports a call as unsent while nothing listens, and connects with the next one', async () => {
    const [port] = await freePorts(1);
    const transport = transportTo(`127.0.0.1:${port}`);
    for (const call of [() => transport.unary(ECHO.path, A), () => transport.stream(ECHO.path).receive()]) {
      const error = await failure(call());
      expect(error).toMatchObject({ grpcCode: 14, unsent: true, message: expect.stringContaining('ECONNREFUSED') });
      expect(await transport.diagnose!(error)).toBeUndefined();
    }
    await closedLater(new EchoServer()).listen(port);
    await expect.poll(() => transport.unary(ECHO.path, A).then(text, String)).toBe('a');
  });

  it('neither repeats a call whose connection is lost nor reports it as unsent', async () => {
    const transport = transportTo(address);
    expect(await failure(transport.unary('/test.Test/Drop', A))).toMatchObject({ unsent: false });
    expect(server.calls).toHaveLength(1);
    await expect.poll(() => transport.unary(ECHO.path, A).then(text, String)).toBe('a');
  });

  it('ends a call at its deadline, also while it waits for a connection', async () => {
    const transport = transportTo(address);
    await transport.unary(ECHO.path, A);
    expect(await failure(transport.unary(HANG, A, { timeoutMs: 20 }))).toMatchObject({ grpcCode: 4 });
    const waiting = transportTo(address, () => new Promise(() => {}));
    expect(await failure(waiting.unary(HANG, A, { timeoutMs: 20 }))).toMatchObject({ grpcCode: 4, unsent: true });
  });

  it('cancels calls at both ends with one listener on their signal, and leaves none', async () => {
    const transport = transportTo(address);
    const controller = new AbortController();
    const { signal } = controller;
    await transport.unary(ECHO.path, A, { signal });
    expect(getEventListeners(signal, 'abort').length).toBeLessThanOrEqual(1);
    const calls = Array.from({ length: 12 }, () => failure(transport.unary(HANG, A, { signal })));
    calls.push(failure(transport.stream(HANG, { signal }).receive()));
    await expect.poll(() => server.calls).toHaveLength(14);
    expect(getEventListeners(signal, 'abort')).toHaveLength(1);
    controller.abort();
    for (const call of calls) expect(await call).toMatchObject({ grpcCode: 1, unsent: false });
    expect(await failure(transport.unary(ECHO.path, A, { signal }))).toMatchObject({ grpcCode: 1, unsent: true });
    expect(getEventListeners(signal, 'abort')).toHaveLength(0);
    await expect.poll(() => server.streams.size).toBe(0);
  });

  it('streams in order from before the connection is there, and receives after the end of the requests', async () => {
    const stream = transportTo(address).stream(ECHO.path);
    stream.send(A);
    expect((await stream.receive())?.map(text)).toEqual(['a']);
    const messages = ['', ...Array.from({ length: 100 }, (_, i) => String(i))];
    for (const message of messages) stream.send(bytes(message));
    stream.end();
    expect(await receiveAll(stream)).toEqual(messages);
  });

  it('stops a sender whose responses are not read', async () => {
    const stream = transportTo(address).stream(ECHO.path);
    const message = new Uint8Array(1_000_000);
    const pause = (): Promise<boolean> => new Promise((resolve) => void setTimeout(resolve, 100, true));
    let sent = 0;
    while (++sent < 200 && (stream.send(message) || !(await Promise.race([stream.drained(), pause()]))));
    expect(sent).toBeLessThan(200);
    const drained = stream.drained();
    stream.cancel();
    await drained;
    expect(await failure(stream.receive())).toMatchObject({ grpcCode: 1 });
  });

  it('ends all calls and its connection when it is closed', async () => {
    const [transport, waiting] = [transportTo(address), transportTo(address, () => new Promise(() => {}))];
    const calls = [transport, waiting].flatMap((each) =>
      [each.unary(HANG, A), each.stream(HANG).receive()].map(failure),
    );
    await expect.poll(() => server.calls).toHaveLength(2);
    await Promise.all([transport.close(), waiting.close()]);
    for (const call of calls) expect(await call).toMatchObject({ grpcCode: 1 });
    expect(await failure(transport.unary(ECHO.path, A))).toMatchObject({ unsent: true });
    await expect.poll(() => server.sessions.size).toBe(0);
  });

  it('asks for certificates before each connection, and checks the name of the server', async () => {
    const secure = closedLater(new EchoServer(identity));
    const at = await secure.listen();
    let asked = 0;
    const transport = transportTo(at, () => {
      asked++;
      return { ca: authority.certificate };
    });
    await failure(transport.unary('/test.Test/Drop', A));
    await expect.poll(() => transport.unary(ECHO.path, A).then(text, String)).toBe('a');
    expect([asked, secure.calls[0]![':authority']]).toEqual([2, at]);
    const elsewhere = closedLater(new EchoServer(await authority.issue({ addresses: ['127.0.0.2'] })));
    const other = transportTo(await elsewhere.listen(), { ca: authority.certificate });
    expect(await other.diagnose!(await failure(other.unary(ECHO.path, A)))).toContain('is for IP Address:127.0.0.2');
  });

  it('checks the certificate for `servername` instead of the address', async () => {
    const tls = { ca: authority.certificate, servername: 'etcd.example' };
    const named = closedLater(new EchoServer(await authority.issue({ names: ['etcd.example'] })));
    expect(text(await transportTo(await named.listen(), tls).unary(ECHO.path, A))).toBe('a');
    const unnamed = transportTo(await closedLater(new EchoServer(identity)).listen(), tls);
    expect(await failure(unnamed.unary(ECHO.path, A))).toMatchObject({ cause: { host: 'etcd.example' } });
  });

  it.skipIf(process.platform === 'win32')('connects to a unix socket', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kontiki-socket-'));
    closedLater({ close: async () => rmSync(folder, { recursive: true }) });
    const at = await closedLater(new EchoServer()).listen(join(folder, 's'));
    expect(text(await transportTo(at).unary(ECHO.path, A))).toBe('a');
  });
});

describe.each([
  ['@kontiki/client', createClient, process.env['KONTIKI_CLIENT_TRANSPORT'] === 'grpc-js'],
  ['@kontiki/client/grpc-js', grpcJs.createClient, true],
])('a client of %s', (_, create, isGrpcJs) => {
  it('uses its transport, and sends the metadata of the application and of observers', async () => {
    const observer = (_start: unknown, metadata?: Record<string, string>): undefined => {
      metadata!['traceparent'] = 'ours';
    };
    await closedLater(create({ endpoints: address, metadata: { a: '1' }, observers: [observer] })).call(ECHO, A);
    expect(server.calls).toMatchObject([{ a: '1', traceparent: 'ours', hasleader: 'true' }]);
    expect(server.calls[0]!['user-agent']!.includes('grpc-node-js')).toBe(isGrpcJs);
  });
});

describe('a client on grpc-js', () => {
  const connect = (options: Partial<grpcJs.GrpcJsClientOptions>): Client =>
    closedLater(grpcJs.createClient({ endpoints: address, ...options }));

  it('runs interceptors in the context of each caller, also for calls that waited for the connection', async () => {
    const callers = new AsyncLocalStorage<string>();
    const interceptor: Interceptor = (options, next) =>
      new InterceptingCall(next(options), {
        start(metadata, listener, proceed) {
          metadata.set('caller', callers.getStore()!);
          proceed(metadata, listener);
        },
      });
    const client = connect({ interceptors: [interceptor], channelOptions: { 'grpc.secondary_user_agent': 'app' } });
    await Promise.all(['1', '2'].map((caller) => callers.run(caller, () => client.call(ECHO, A))));
    expect(server.calls.map((headers) => headers['caller'])).toEqual(['1', '2']);
    expect(server.calls[0]!['user-agent']).toMatch(/ app$/);
  });

  it('fails a call whose interceptor throws', async () => {
    const broken: Interceptor = () => {
      throw new Error('a fault of the application');
    };
    await expect(connect({ interceptors: [broken] }).call(ECHO, A)).rejects.toThrow('a fault of the application');
  });

  it('connects with credentials of grpc-js', async () => {
    const secure = closedLater(new EchoServer(await authority.issue({ names: ['etcd.example'] })));
    const bearer = credentials.createFromMetadataGenerator((_, give) =>
      give(null, Metadata.fromHttp2Headers({ authorization: 'Bearer 1' })),
    );
    const client = connect({
      endpoints: await secure.listen(),
      credentials: credentials.createSsl(Buffer.from(authority.certificate)).compose(bearer),
      channelOptions: { 'grpc.ssl_target_name_override': 'etcd.example' },
    });
    await client.call(ECHO, A);
    expect(secure.calls).toMatchObject([{ authorization: 'Bearer 1', ':scheme': 'https' }]);
  });

  it('refuses credentials that contradict the other options', () => {
    const [secure, insecure] = [credentials.createSsl(), credentials.createInsecure()];
    expect(() => connect({ credentials: secure, tls: {} })).toThrow('pass one of them');
    expect(() => connect({ credentials: secure, endpoints: `http://${address}` })).toThrow('say https');
    expect(() => connect({ credentials: insecure, endpoints: `https://${address}` })).toThrow('needs TLS');
  });
});
