import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttp2Server, createSecureServer, type ServerHttp2Session } from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ManualClock } from '@kontiki/std/testing';
import { Authority, freePorts, type Identity, until } from '@kontiki-tools/harness';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type Client, type ClientOptions, createClient, type EtcdError } from '../src/index.js';

const isWindows = process.platform === 'win32';

const HOST = '127.0.0.1';
const DAY_MS = 86_400_000;

let authority: Authority;
let stranger: Authority;
let server: Identity;
let expired: Identity;
let elsewhere: Identity;
beforeAll(async () => {
  authority = await Authority.create('ours');
  stranger = await Authority.create('theirs');
  server = await authority.issue({ addresses: [HOST] });
  expired = await authority.issue({ addresses: [HOST], fromMs: -2 * DAY_MS, untilMs: -DAY_MS });
  elsewhere = await authority.issue({ names: ['etcd.example'] });
});

const clients: Client[] = [];
const servers: Server[] = [];
const sockets = new Set<Socket>();
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  for (const socket of sockets) socket.destroy();
  for (const each of servers.splice(0)) await new Promise((resolve) => each.close(resolve));
});

/** @returns the port on loopback */
async function listen(each: Server, port = 0): Promise<number> {
  servers.push(each);
  each.on('connection', (socket: Socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => undefined);
  });
  await new Promise<void>((resolve) => void each.listen(port, HOST, resolve));
  return (each.address() as AddressInfo).port;
}

/** Responds to every call with an unknown method. */
function answering<Http2 extends Server>(each: Http2): Http2 {
  each.on('stream', (stream) => {
    stream.respond({ ':status': 200, 'content-type': 'application/grpc', 'grpc-status': '12' }, { endStream: true });
  });
  each.on('sessionError', () => undefined);
  return each;
}
const plain = (): Server => answering(createHttp2Server());
const secure = ({ cert, key }: Identity, options: object = {}): Server =>
  answering(createSecureServer({ cert, key, ...options }));

function connect(options: ClientOptions): Client {
  const client = createClient({ timeout: '10s', ...options });
  clients.push(client);
  return client;
}
const failureOf = (client: Client): Promise<EtcdError> =>
  client.get('a').then(
    () => Promise.reject(new Error('it was answered')),
    (error: EtcdError) => error,
  );

/** The program on the port, the client's options, and the expected error. */
const mistakes: Readonly<Record<string, () => readonly [Server, string, ClientOptions['tls'], RegExp]>> = {
  'http:// to a server with TLS': () => [secure(server), 'http', undefined, /speaks TLS: write https:/],
  'https:// to a server without': () => [plain(), 'https', { ca: authority.certificate }, /without TLS: write http:/],
  'another CA': () => [secure(server), 'https', { ca: stranger.certificate }, /not trusted here.*`tls.ca`/],
  'no CA at all': () => [secure(server), 'https', undefined, /not trusted here.*`tls.ca`/],
  'a certificate that has expired': () => [
    secure(expired),
    'https',
    { ca: authority.certificate },
    /certificate has expired: renew it/,
  ],
  'a certificate of another name': () => [
    secure(elsewhere),
    'https',
    { ca: authority.certificate },
    /for DNS:etcd\.example: connect to/,
  ],
  'no certificate where one is wanted': () => [
    secure(server, { ca: authority.certificate, requestCert: true, rejectUnauthorized: true }),
    'https',
    { ca: authority.certificate },
    /certificate.*`tls.cert`/,
  ],
  'no certificate where one is wanted, by TLS 1.2': () => [
    secure(server, { ca: authority.certificate, requestCert: true, rejectUnauthorized: true, maxVersion: 'TLSv1.2' }),
    'https',
    { ca: authority.certificate },
    /certificate.*`tls.cert`/,
  ],
  'a server of HTTP/1': () => [createHttpServer(), 'http', undefined, /something else than etcd.*HTTP\/1/],
  'a server of HTTP/1 with TLS': () => [
    createHttpsServer({ cert: server.cert, key: server.key }),
    'https',
    { ca: authority.certificate },
    /HTTP\/2/,
  ],
  'another program': () => [
    createServer((socket) => void socket.write('SSH-2.0-OpenSSH_9.2\r\n')),
    'http',
    undefined,
    /something else than etcd/,
  ],
  'a function for `tls` that fails': () => [
    secure(server),
    'https',
    () => Promise.reject(new Error('no such secret')),
    /`tls` has failed: no such secret/,
  ],
  'a function for `tls` that returns a path': () => [
    secure(server),
    'https',
    () => ({ ca: '/etc/etcd/ca.pem' }),
    /tls\.ca must be the content of a PEM file, not its path/,
  ],
};

describe('the first call fails immediately with the cause:', () => {
  it.each(Object.entries(mistakes))('%s', async (_, prepare) => {
    const [each, scheme, tls, message] = prepare();
    const endpoint = `${scheme}://${HOST}:${await listen(each)}`;
    const client = connect({ endpoints: endpoint, tls });
    const error = await failureOf(client);
    expect(error).toMatchObject({ code: 'MISCONFIGURED', endpoint, retryable: false, attempts: 1 });
    expect(error.message).toMatch(message);
    expect(error.message).toContain(endpoint);
    await expect(client.watch('a').ready()).rejects.toMatchObject({ code: 'MISCONFIGURED' });
  });

  it.skipIf(isWindows)('a socket that does not exist', async () => {
    const path = join(tmpdir(), `kontiki-${process.pid}`, 'etcd.sock');
    const error = await failureOf(connect({ endpoints: `unix:${path}` }));
    expect(error).toMatchObject({ code: 'MISCONFIGURED' });
    expect(error.message).toContain(`there is no socket ${path}`);
  });

  it('each of several servers with its cause', async () => {
    const ports = [await listen(secure(server)), await listen(createHttpServer())];
    const error = await failureOf(connect({ endpoints: ports.map((port) => `http://${HOST}:${port}`) }));
    expect(error.message).toMatch(/speaks TLS.*\n.*HTTP\/1/);
  });
});

describe('a call waits', () => {
  it('for a server that is not running yet', async () => {
    const [port] = await freePorts(1);
    const call = failureOf(connect({ endpoints: `${HOST}:${port}`, retry: { max: 20 } }));
    await new Promise((resolve) => setTimeout(resolve, 200));
    await listen(plain(), port);
    expect(await call).toMatchObject({ code: 'UNIMPLEMENTED' });
  });

  it('for a server that stops while the client connects', async () => {
    let closed = 0;
    const port = await listen(
      createServer((socket) => {
        socket.destroy();
        closed++;
      }),
    );
    const client = connect({ endpoints: `${HOST}:${port}`, retry: { attempts: 3, max: 20 } });
    expect(await failureOf(client)).toMatchObject({ code: 'UNAVAILABLE', retryable: true });
    expect(closed).toBeGreaterThan(1);
  });

  it('and reports why earlier attempts failed if there is no time for the last one', async () => {
    // The first attempt and the search for its cause are turned away; the second attempt gets no response.
    let accepted = 0;
    const port = await listen(createServer((socket) => void (++accepted <= 2 && socket.destroy())));
    const clock = new ManualClock();
    const call = failureOf(connect({ endpoints: `${HOST}:${port}`, timeout: 1_000, retry: { base: 2 }, clock }));
    await until(() => clock.advance(1).then(() => accepted > 2));
    const error = await clock.until(call, 100);
    expect(error).toMatchObject({ code: 'UNAVAILABLE', retryable: true });
    expect(error.message).not.toContain('has never answered');
  });

  it('for a server that does not respond, and reports possible causes', async () => {
    const port = await listen(createServer());
    const error = await failureOf(connect({ endpoints: `${HOST}:${port}`, timeout: 300 }));
    expect(error).toMatchObject({ code: 'DEADLINE_EXCEEDED', retryable: true });
    expect(error.message).toMatch(new RegExp(`^http://${HOST}:${port} has never answered: .* another program`));
  });

  it('for the usable one of several servers', async () => {
    const wrong = await listen(secure(server));
    const [absent] = await freePorts(1);
    const endpoints = [wrong, absent].map((port) => `http://${HOST}:${port}`);
    const call = failureOf(connect({ endpoints, retry: { max: 20 } }));
    await new Promise((resolve) => setTimeout(resolve, 200));
    await listen(plain(), absent);
    expect(await call).toMatchObject({ code: 'UNIMPLEMENTED' });
  });

  it('for a server that was reached before, whatever its certificate is', async () => {
    const sessions: ServerHttp2Session[] = [];
    const each = secure(server) as ReturnType<typeof createSecureServer>;
    each.on('session', (session) => sessions.push(session));
    const port = await listen(each);
    const retry = { attempts: 4 };
    const client = connect({ endpoints: `https://${HOST}:${port}`, tls: { ca: authority.certificate }, retry });
    expect(await failureOf(client)).toMatchObject({ code: 'UNIMPLEMENTED' });
    each.setSecureContext(expired);
    for (const session of sessions) session.destroy();
    await expect(client.get('a')).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      message: expect.stringContaining('certificate has expired'),
    });
    each.setSecureContext(server);
    expect(await failureOf(client)).toMatchObject({ code: 'UNIMPLEMENTED' });
  });
});

describe('a client cannot be created with', () => {
  const make =
    (tls: object): (() => Client) =>
    () =>
      connect({ endpoints: `https://${HOST}:1`, tls });

  it('a path instead of the content of the file', () => {
    expect(make({ ca: '/etc/etcd/ca.pem' })).toThrow('not its path: readFileSync("/etc/etcd/ca.pem")');
    expect(make({ cert: ['ca.pem'] })).toThrow('tls.cert must be the content of a PEM file, not its path');
    expect(make({ key: 'c2VjcmV0' })).not.toThrow('c2VjcmV0');
  });

  it('certificates in another format', () => {
    expect(make({ ca: Buffer.from([0x30, 0x82, 0x01]) })).toThrow('tls.ca must be the content of a PEM file');
    expect(make({ ca: 5 })).toThrow('not a number');
  });

  it('the key of another certificate', () => {
    expect(make({ cert: server.cert, key: expired.key })).toThrow('`key` does not belong to `cert`');
  });
});
