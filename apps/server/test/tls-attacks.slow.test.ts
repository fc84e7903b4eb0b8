/** Invalid certificates and slow clients, over real sockets on every listener of a server. */

import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls, TLSSocket } from 'node:tls';
import { Authority, type CertificateOptions, Client, freePorts, type Identity } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { InProcess } from './in-process.js';
import { tlsFlags } from './tls-flags.js';

const ADDRESSES = ['grpc', 'http', 'metrics', 'peers'] as const;
const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const SETTINGS = '\0\0\0\x04\0\0\0\0\0';
const HERE: CertificateOptions = { addresses: ['127.0.0.1'], names: ['localhost'] };

let server: InProcess;
let folder: string;
let ports: readonly number[];
let authority: Authority;
let good: Identity;
let flags: readonly string[];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-attacks-'));
  authority = await Authority.create('attacks');
  good = await authority.issue(HERE);
  const own = await authority.issue(HERE);
  ports = await freePorts(ADDRESSES.length);
  const files = tlsFlags(folder, ports, authority, own, await authority.revocationList([]));
  flags = [...files, '--client-cert-auth', '--peer-client-cert-auth'];
  server = await InProcess.start(flags);
});
afterAll(async () => {
  await server.dispose();
  rmSync(folder, { recursive: true });
});

function secure(port: number, identity?: Identity): TLSSocket {
  const own = identity && { cert: identity.cert, key: identity.key };
  return ignoring(connectTls({ port, host: '127.0.0.1', ca: authority.certificate, ...own }));
}

function ignoring<S extends Socket>(socket: S): S {
  // The tests wait for the connection to close, with or without an error.
  return socket.on('error', () => {}).resume();
}

/** Whether a client with this certificate gets any response. */
async function isLetIn(port: number, identity?: Identity): Promise<boolean> {
  const socket = secure(port, identity);
  const answered = new Promise<boolean>((resolve) => {
    socket.once('data', () => resolve(true));
    socket.once('close', () => resolve(false));
  });
  // The first listener serves only gRPC, and would not respond to HTTP/1.1.
  socket.write(port === ports[0] ? PREFACE + SETTINGS : 'GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n', 'latin1');
  const letIn = await answered;
  socket.destroy();
  return letIn;
}

const strangers: readonly (readonly [string, () => Promise<Identity | undefined>])[] = [
  ['no certificate', async () => undefined],
  ['a certificate of another authority', async () => (await Authority.create('elsewhere')).issue(HERE)],
  [
    'a certificate of another authority with the same name',
    async () => (await Authority.create('attacks')).issue(HERE),
  ],
  ['an expired certificate', () => authority.issue({ ...HERE, untilMs: -1000 })],
  ['a certificate that is not valid yet', () => authority.issue({ ...HERE, fromMs: 80_000_000, untilMs: 90_000_000 })],
  ['a certificate for servers only', () => authority.issue({ ...HERE, usages: ['server'] })],
  ['a self-signed certificate', async () => (await Authority.create('attacks')).own()],
];

it.each(strangers)('every listener rejects a client with %s', async (_, make) => {
  const identity = await make();
  for (const [i, name] of ADDRESSES.entries()) {
    expect([name, await isLetIn(ports[i]!, good), await isLetIn(ports[i]!, identity)]).toEqual([name, true, false]);
  }
});

it('revoking a certificate ends the open watch of its client, and no other', async () => {
  const watchers = [good, await authority.issue(HERE)].map((identity) => {
    const { cert, key } = identity;
    const client = new Client(`127.0.0.1:${ports[0]}`, { ca: authority.certificate, cert, key });
    const heard: string[] = [];
    const watch = client.watch(({ created, events }) => {
      heard.push(...(created ? ['created'] : []), ...events.map(({ kv }) => Buffer.from(kv!.value).toString()));
    });
    watch.send({ requestUnion: { $case: 'createRequest', value: { key: Buffer.from('key') } } });
    return { identity, client, watch, heard };
  });
  const [kept, robbed] = watchers as [(typeof watchers)[number], (typeof watchers)[number]];
  const put = (value: string): Promise<unknown> =>
    kept.client.kv.put({ key: Buffer.from('key'), value: Buffer.from(value) });
  await expect.poll(() => watchers.map(({ heard }) => heard)).toEqual([['created'], ['created']]);
  await put('before');
  await expect.poll(() => robbed.heard).toEqual(['created', 'before']);
  writeFileSync(join(folder, 'list.crl'), await authority.revocationList([robbed.identity.serial]));
  await robbed.watch.ended;
  await put('after');
  await expect.poll(() => kept.heard).toEqual(['created', 'before', 'after']);
  expect(robbed.heard).toEqual(['created', 'before']);
  for (const { client } of watchers) client.close();
});

/** Slow clients by stage: what each sends at once, and what it then sends one byte at a time. */
const dawdlers: readonly (readonly [string, open: () => Socket, said: string, slowly: string])[] = [
  [
    'the handshake',
    () => ignoring(connect({ port: ports[0]!, host: '127.0.0.1' })),
    '\x16\x03\x01\x02\0',
    '\x01\0\x01\xfc',
  ],
  ['the preface', () => secure(ports[0]!, good), PREFACE.slice(0, 2), PREFACE.slice(2)],
  ['the first frame', () => secure(ports[0]!, good), PREFACE, `\0\0\x3c${SETTINGS.slice(3)}${'\0'.repeat(60)}`],
  ['a frame', () => secure(ports[0]!, good), `${PREFACE}${SETTINGS}\0\x40\0`, '\0'.repeat(1000)],
  ['headers', () => secure(ports[1]!, good), 'GET /health HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Slow: ', 'a'.repeat(1000)],
  [
    'headers of a member',
    () => secure(ports[3]!, good),
    'GET /raft HTTP/1.1\r\nHost: 127.0.0.1\r\nX: ',
    'a'.repeat(1000),
  ],
];

it('a client that sends too slowly is disconnected, at every stage of a connection', async () => {
  await server.stop();
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'],
    shouldAdvanceTime: true,
  });
  onTestFinished(() => server.stop().finally(() => vi.useRealTimers()));
  await server.startAgain(flags);
  const clients = await Promise.all(
    dawdlers.map(async ([stage, open, said, slowly]) => {
      const socket = open();
      await once(socket, socket instanceof TLSSocket ? 'secureConnect' : 'connect');
      socket.write(said, 'latin1');
      return { stage, socket, slowly };
    }),
  );
  const connected = () => clients.filter(({ socket }) => !socket.closed);
  for (let at = 0; at < 200 && connected().length > 0; at++) {
    for (const { socket, slowly } of connected()) socket.write(slowly.charAt(at), 'latin1');
    // The server has also read those bytes by the time it responds.
    expect(await isLetIn(ports[0]!, good)).toBe(true);
    vi.advanceTimersByTime(900);
  }
  expect(connected().map(({ stage }) => stage)).toEqual([]);
  expect(await isLetIn(ports[0]!, good)).toBe(true);
});
