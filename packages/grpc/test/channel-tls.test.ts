/** The client over TLS: server names, client certificates, and certificates that change. */
import type { AddressInfo } from 'node:net';
import { createServer, type Server, type TLSSocket, type TlsOptions } from 'node:tls';
import { systemClock } from '@kontiki/std/node';
import { Authority, type Identity } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { GrpcChannel, type GrpcChannelOptions } from '../src/client.js';
import { outcome } from './client-raw.js';
import { type Serving, serve, unary } from './support.js';

let authority: Authority;
let own: Identity;
let alice: Identity;
let serving: Serving;
let listener: Server;
let port: number;
const channels: GrpcChannel[] = [];

async function listen(options: TlsOptions): Promise<Server> {
  const server = createServer({ ...own, ca: authority.certificate, ...options }, (socket: TLSSocket) => {
    const { subject } = socket.getPeerCertificate();
    serving.server.accept(socket, { identity: subject === undefined ? undefined : String(subject.CN) });
  });
  // Errors of rejected clients; the clients report them too.
  server.on('tlsClientError', () => {});
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return server;
}

beforeAll(async () => {
  authority = await Authority.create('root');
  own = await authority.issue({ addresses: ['127.0.0.1'], names: ['kv.test'] });
  alice = await authority.issue({ commonName: 'alice', usages: ['client'] });
  serving = await serve({
    '/t.T/Buffer': unary((call) => call.respond(Buffer.from(String(call.message.buffer.byteLength)))),
    '/t.T/Who': unary((call) => call.respond(Buffer.from(call.identity ?? 'nobody'))),
  });
  listener = await listen({ requestCert: true, ALPNProtocols: ['h2'] });
  port = (listener.address() as AddressInfo).port;
});
afterEach(async () => {
  for (const channel of channels.splice(0)) await channel.close();
});
afterAll(async () => {
  listener.close();
  await serving.close();
});

function who(options: Partial<GrpcChannelOptions>): Promise<string> {
  const channel = new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock, ...options });
  channels.push(channel);
  return outcome(channel.unary('/t.T/Who', Buffer.alloc(0)));
}

it.each(['TLSv1.2', 'TLSv1.3'] as const)(
  'explains that a server of %s closes the connection without an alert',
  async (maxVersion) => {
    const ca = authority.certificate;
    const as = (identity: Identity): Promise<string> => who({ tls: { ca, maxVersion, ...identity } });
    expect(await as(await authority.issue({ untilMs: -60_000 }))).toMatch(
      /^14.*client certificate expired on .*: renew it/,
    );
    expect(await as(await authority.issue({ fromMs: 3_600_000 }))).toMatch(
      /^14.*client certificate is not valid before/,
    );
    expect(await as(await authority.issue({ usages: ['server'] }))).toMatch(/^14.*refuses the client certificate/);
    expect(await as(await authority.issue({ commonName: 'renewed' }))).toBe('answered renewed');
  },
);

it('authenticates with its certificate', async () => {
  const ca = authority.certificate;
  expect(await who({ tls: { ca, ...alice } })).toBe('answered alice');
  expect(await who({ tls: { ca }, authority: 'kv.test:1' })).toMatch(/^14/);
});

it('a short message keeps no large buffer in memory, on either side', async () => {
  const tls = { ca: authority.certificate, ...alice };
  const channel = new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock, tls });
  channels.push(channel);
  const response = await channel.unary('/t.T/Buffer', Buffer.alloc(100));
  expect(Number(Buffer.from(response))).toBeLessThan(16_384);
  expect(response.buffer.byteLength).toBeLessThan(16_384);
});

it('a server that lacks memory drains idle connections that have carried long messages', async () => {
  const ask = async (channel: GrpcChannel, bytes: number) => outcome(channel.unary('/t.T/Who', Buffer.alloc(bytes)));
  for (const bytes of [100_000, 100_000, 100]) {
    const tls = { ca: authority.certificate, ...alice };
    channels.push(new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock, tls }));
    await ask(channels.at(-1)!, bytes);
  }
  let drained = 0;
  await expect.poll(() => (drained += serving.server.closeInactive(1))).toBe(1);
  await expect.poll(() => serving.server.connections).toBe(2);
  for (const channel of channels) expect(await ask(channel, 0)).toBe('answered alice');
});

it('connects only to the server that it is configured for', async () => {
  const ca = authority.certificate;
  const mallory = await Authority.create('root');
  expect(await who({ tls: { ca, ...alice }, authority: 'kv.test' })).toBe('answered alice');
  expect(await who({ tls: { ca, ...alice }, authority: '127.0.0.1:7' })).toBe('answered alice');
  for (const [reason, options] of [
    ['altnames', { tls: { ca, ...alice }, authority: 'other.test' }],
    ['altnames', { tls: { ca, ...alice }, authority: '10.0.0.1:7' }],
    ['certificate', { tls: { ca: mallory.certificate, ...alice } }],
    ['', {}],
  ] as const) {
    expect(await who(options)).toMatch(new RegExp(`^14 unsent: .*${reason}`));
  }
});

it('checks the certificate for an address that is given as servername', async () => {
  const tls = { ca: authority.certificate, ...alice };
  expect(await who({ tls: { ...tls, servername: '127.0.0.1' }, authority: 'other.test' })).toBe('answered alice');
  for (const servername of ['127.0.0.2', '::1']) {
    expect(await who({ tls: { ...tls, servername } })).toMatch(/^14 unsent: .*altnames/);
    const names: string[] = [];
    const checkServerIdentity = (name: string): undefined => void names.push(name);
    expect(await who({ tls: { ...tls, servername, checkServerIdentity } })).toBe('answered alice');
    expect(names).toEqual([servername]);
  }
});

it('loads its certificates for each connection, and reports what is wrong with them', async () => {
  const bob = await authority.issue({ commonName: 'bob', usages: ['client'] });
  const identities = [alice, bob];
  const tls = async (): Promise<object> => {
    const next = identities.shift();
    if (next === undefined) throw new Error('no more certificates');
    return { ca: authority.certificate, ...next };
  };
  const channel = new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock, tls });
  channels.push(channel);
  const call = (): Promise<string> => outcome(channel.unary('/t.T/Who', Buffer.alloc(0)));
  const broken = async (): Promise<void> => {
    const { connections } = serving.server;
    for (const socket of sockets.splice(0)) socket.destroy();
    await expect.poll(() => serving.server.connections).toBeLessThan(connections);
  };
  const sockets: TLSSocket[] = [];
  const remember = (socket: TLSSocket): void => void sockets.push(socket);
  listener.on('secureConnection', remember);
  expect(await call()).toBe('answered alice');
  expect(await call()).toBe('answered alice');
  await broken();
  // The client may notice the disconnect only now.
  await expect.poll(call).toBe('answered bob');
  await broken();
  await expect.poll(call).toMatch(/^14 unsent: .*no more certificates/);
  listener.off('secureConnection', remember);
});
