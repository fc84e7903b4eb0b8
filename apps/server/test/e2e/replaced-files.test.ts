import { generateKeyPairSync } from 'node:crypto';
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { connect } from 'node:tls';
import { Authority, Client, freePorts, ok, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Talk } from '../talk.js';

/**
 * An upgrade replaces the installed files while the old version still runs. So this server loses all of them as soon as it serves, and
 * then has to do everything that it can do for the first time.
 */
const folder = mkdtempSync(join(tmpdir(), 'kontiki-installed-'));
const installed = join(folder, 'installed');
let server: ServerProcess;
let client: Client;
let url: string;
/** Changed by the test that renews the certificates. */
const tls = { cert: '', key: '', ca: '' };
let authority: Authority;

beforeAll(async () => {
  install('apps/server');
  authority = await Authority.create('test root');
  await renew();
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const keyFile = join(folder, 'tokens.pem');
  writeFileSync(keyFile, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
  const [port] = await freePorts(1);
  url = `http://127.0.0.1:${port}`;
  server = await ServerProcess.start({
    kind: 'kontiki',
    kontiki: join(installed, 'apps/server/dist/main.js'),
    tls,
    flags: [`--listen-client-http-urls=${url}`, `--auth-token=jwt,sign-method=ES256,priv-key=${keyFile}`],
  });
  rmSync(installed, { recursive: true });
  client = new Client(server.endpoint, { ca: tls.ca });
});

afterAll(async () => {
  client?.close();
  await server?.dispose();
  rmSync(folder, { recursive: true, force: true });
});

async function renew(): Promise<void> {
  const { cert, key } = await authority.issue({ commonName: 'server', addresses: ['127.0.0.1'] });
  Object.assign(tls, { cert, key, ca: authority.certificate });
}

/** Copies a package of ours as it is when installed, with everything it needs. */
function install(path: string): void {
  const from = join(repositoryRoot, path);
  if (existsSync(join(installed, path))) return;
  mkdirSync(join(installed, path), { recursive: true });
  for (const part of ['package.json', 'dist']) {
    cpSync(join(from, part), join(installed, path, part), { recursive: true });
  }
  const { dependencies = {} } = JSON.parse(readFileSync(join(from, 'package.json'), 'utf8')) as {
    readonly dependencies?: Readonly<Record<string, string>>;
  };
  for (const name of Object.keys(dependencies)) installLink(join(path, 'node_modules', name));
}

/** Packages are found behind links: into the folders of our own, or into the store of those of others. */
function installLink(path: string): void {
  const target = readlinkSync(join(repositoryRoot, path));
  const to = relative(repositoryRoot, resolve(repositoryRoot, dirname(path), target));
  mkdirSync(dirname(join(installed, path)), { recursive: true });
  // Those in the store came with it.
  if (lstatSync(join(installed, path), { throwIfNoEntry: false }) === undefined)
    symlinkSync(target, join(installed, path));
  if (to.startsWith('packages/')) return install(to);
  const [store = ''] = /^node_modules\/\.pnpm\/[^/]+\/node_modules/.exec(to) ?? [];
  if (existsSync(join(installed, store))) return;
  cpSync(join(repositoryRoot, store), join(installed, store), { recursive: true, verbatimSymlinks: true });
  for (const entry of readdirSync(join(repositoryRoot, store), { withFileTypes: true })) {
    if (entry.isSymbolicLink()) installLink(join(store, entry.name));
  }
}

const bytes = (text: string): Uint8Array => Buffer.from(text);
const post = async (path: string, body: object, token = ''): Promise<{ status: number; body: string }> => {
  const headers: Record<string, string> = token === '' ? {} : { authorization: token };
  const response = await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), headers });
  return { status: response.status, body: await response.text() };
};

it('answers every endpoint', async () => {
  expect(existsSync(installed)).toBe(false);
  const asked = ['/metrics', '/health', '/livez', '/readyz', '/version', '/debug/vars'].map(async (path) => {
    const response = await fetch(url + path);
    return `${path} ${response.status}`;
  });
  expect(await Promise.all(asked)).toEqual([
    '/metrics 200',
    '/health 200',
    '/livez 200',
    '/readyz 200',
    '/version 200',
    '/debug/vars 200',
  ]);
});

it('reads, writes, watches, compacts, defragments, hashes', async () => {
  const events: string[] = [];
  const watching = client.watch((response) => {
    for (const { kv } of response.events) events.push(Buffer.from(kv!.key).toString());
  });
  watching.send({ requestUnion: { $case: 'createRequest', value: { key: bytes('a'), rangeEnd: bytes('b') } } });
  const { ID } = await ok(client.lease.leaseGrant({ ID: 0n, TTL: 60 }));
  const { header } = await ok(client.kv.put({ key: bytes('a1'), value: bytes('v'), lease: ID }));
  await ok(client.kv.txn({ success: [{ request: { $case: 'requestPut', value: { key: bytes('a2') } } }] }));
  await expect.poll(() => events).toEqual(['a1', 'a2']);
  watching.cancel();
  await ok(client.lease.leaseRevoke({ ID }));
  await ok(client.kv.compact({ revision: header!.revision, physical: true }));
  await ok(client.maintenance.defragment({}));
  await ok(client.maintenance.hashKV({}));
  expect((await ok(client.kv.range({ key: bytes('a'), rangeEnd: bytes('b') }))).kvs).toHaveLength(1);
});

it('makes a snapshot', async () => {
  let received = 0;
  const stream = client.raw.duplex('/etcdserverpb.Maintenance/Snapshot', (message) => {
    received += message.length;
  });
  stream.send(new Uint8Array(0));
  stream.end();
  expect(await stream.ended).toMatchObject({ code: 0 });
  expect(received).toBeGreaterThan(4096);
});

it('talks over WebSockets', async () => {
  const talk = await Talk.begin(url, 'watch');
  talk.say({ create_request: { key: 'YQ==' } });
  await expect.poll(() => talk.heard).toMatchObject([{ result: { created: true } }]);
  talk.leave();
});

it('takes new certificates', async () => {
  const shown = (): Promise<string> =>
    new Promise((resolve, reject) => {
      const socket = connect({ host: '127.0.0.1', port: server.clientPort, ca: tls.ca }, () => {
        resolve(socket.getPeerCertificate().serialNumber);
        socket.destroy();
      });
      socket.once('error', reject);
    });
  const before = await shown();
  await renew();
  server.writeCertificates();
  await expect.poll(shown, { timeout: 30_000 }).not.toBe(before);
});

it('enables authentication, and signs and checks tokens', async () => {
  await ok(client.auth.userAdd({ name: 'root', password: 'secret' }));
  await ok(client.auth.roleAdd({ name: 'root' }));
  await ok(client.auth.userGrantRole({ user: 'root', role: 'root' }));
  await ok(client.auth.authEnable({}));
  const answer = await post('auth/authenticate', { name: 'root', password: 'secret' });
  const { token } = JSON.parse(answer.body) as { readonly token: string };
  expect(await post('kv/range', { key: 'YQ==' }, token)).toMatchObject({ status: 200 });
  expect(await post('kv/range', { key: 'YQ==' })).toMatchObject({ status: 400 });
});

it('stops in order', async () => {
  expect(await server.stop()).toEqual({ code: null, signal: 'SIGTERM' });
  expect(server.log(1 << 20)).not.toMatch(/Cannot find|ENOENT|ERR_MODULE/);
});
