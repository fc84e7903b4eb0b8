/** What the proxies refuse, and what does not get through them. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { election, health, lock, rpc } from '@kontiki/proto';
import { resolveEndpoints } from '@kontiki/proxy';
import { noopLogger } from '@kontiki/std';
import { Authority, type Client, freePorts, type Identity, type Reply } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { logIn, prepare } from './compat/auth-matrix.js';
import { InProcess } from './in-process.js';
import { clientOf, freeAddress, startProxy } from './proxies.js';

const answer = (reply: Reply<unknown>): string => (reply.ok ? 'ok' : reply.details);
const ANONYMOUS = 'etcdserver: user name is empty';
const SOON = { timeout: 20_000 };

/** One server that asks for certificates and users. */
let server: InProcess;
let direct: Client;
let shown: Awaited<ReturnType<typeof logIn>>;
let authority: Authority;
let folder: string;
let nobody: Identity;
let root: Identity;
let own: Identity;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-proxy-guards-'));
  authority = await Authority.create('guards');
  [nobody, root] = [await authority.issue(), await authority.issue({ commonName: 'root' })];
  own = await authority.issue({ addresses: ['127.0.0.1'], names: ['localhost'] });
  const ca = authority.certificate;
  server = await InProcess.start(['--bcrypt-cost=4'], { ...own, ca, clients: { ...nobody, ca } });
  direct = server.client();
  await prepare(direct);
  shown = await logIn(direct);
});
afterAll(async () => {
  direct.close();
  await server.dispose();
  rmSync(folder, { recursive: true });
});

/** Flags whose values are files with these contents. */
function files(contents: Readonly<Record<string, string | Uint8Array>>): string[] {
  return Object.entries(contents).map(([flag, content]) => {
    writeFileSync(join(folder, flag), content, { mode: 0o600 });
    return `--${flag}=${join(folder, flag)}`;
  });
}

const dialling = ({ cert, key }: Identity): string[] => [
  `--endpoints=${server.endpoint}`,
  ...files({ cert, key, cacert: authority.certificate }),
];

describe('the certificate of a gRPC proxy', () => {
  it('must have no Common Name', async () => {
    await expect(startProxy('grpc-proxy', ...dialling(root))).rejects.toThrow('cert has non empty Common Name (root)');
  });

  it('is read again when it changes, but not if it has got a Common Name', async () => {
    const stranger = await (await Authority.create('other')).issue();
    const { address, lines } = await startProxy('grpc-proxy', ...dialling(stranger));
    const list = async (): Promise<string> => answer(await clientOf(address).auth.userList({}));
    dialling(root);
    await expect.poll(() => JSON.stringify(lines), SOON).toContain('non empty Common Name');
    expect(['ok', ANONYMOUS]).not.toContain(await list());
    dialling(nobody);
    await expect.poll(list, SOON).toBe(ANONYMOUS);
  });
});

describe('behind a gRPC proxy', () => {
  it('a client without a user gets from every method what it gets from a server', async () => {
    const { address } = await startProxy('grpc-proxy', ...dialling(nobody), '--advertise-client-url=');
    const definitions = [rpc, lock, election, health].flatMap((each) => Object.values(each));
    const paths = definitions
      .filter((each): each is typeof rpc.KVDefinition => 'methods' in each)
      .flatMap(({ methods }) => Object.values(methods).map(({ path }): string => path))
      // That stream never ends by itself.
      .filter((path) => path !== rpc.WatchDefinition.methods.watch.path);
    const outcomes = async ({ raw }: Client): Promise<string[]> => {
      const all: string[] = [];
      for (const path of paths) {
        const stream = raw.duplex(path, () => stream.cancel());
        stream.send(new Uint8Array(0));
        stream.end();
        const { code, details } = await stream.ended;
        all.push(`${path}: ${code <= 1 ? 'answered' : `${code} ${details}`}`);
      }
      return all;
    };
    expect(paths.length).toBeGreaterThan(40);
    expect(await outcomes(clientOf(address))).toEqual(await outcomes(direct));
    await expect.poll(async () => (await fetch(`http://${address}/health`)).status).toBe(200);
  });

  it('nobody reads or watches with the rights of another client', async () => {
    const client = clientOf((await startProxy('grpc-proxy', ...dialling(nobody), '--cache-max-age=1h')).address);
    const secret = { key: Buffer.from('z1'), serializable: true };
    const users = ['root', 'root', 'root', 'reader', 'nobody'] as const;
    const [reads, events]: [string[], string[]] = [[], []];
    for (const who of users) {
      reads.push(answer(await client.kv.range(secret, shown[who])));
      await new Promise<void>((resolve) => {
        const take = (message: Uint8Array): void => {
          events.push(...rpc.WatchResponse.decode(message).events.map(() => who));
          resolve();
        };
        const create = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value: secret } });
        client.raw.duplex('/etcdserverpb.Watch/Watch', take, shown[who]).send(rpc.WatchRequest.encode(create).finish());
      });
    }
    expect(reads).toEqual(['ok', 'ok', 'ok', 'etcdserver: permission denied', ANONYMOUS]);
    for (let i = 0; i < 2; i++) await direct.kv.put({ key: secret.key }, shown.root);
    await expect.poll(() => events, SOON).toEqual(Array(6).fill('root'));
  });

  it('a client that guesses passwords is delayed by the proxy, before the server delays all its clients', async () => {
    const { address } = await startProxy('grpc-proxy', ...dialling(nobody));
    const { auth } = clientOf(address);
    const loginsAtServer = async (): Promise<number> => {
      const metrics = await (await fetch(`http://${address}/metrics`)).text();
      return Number(/^grpc_server_started_total\{.*"Authenticate".*\} (\d+)$/m.exec(metrics)![1]);
    };
    const before = await loginsAtServer();
    const guesses = Array.from({ length: 20 }, (_, i) => auth.authenticate({ name: 'guessed', password: `x${i}` }));
    expect((await Promise.all(guesses)).map(answer)).toContain('etcdserver: too many requests');
    expect((await loginsAtServer()) - before).toBeLessThan(10);
  });

  it('passwords and tokens are not in the log', async () => {
    const flags = [...dialling(nobody), '--debug', '--experimental-enable-grpc-logging'];
    const { address, lines } = await startProxy('grpc-proxy', ...flags);
    const { auth } = clientOf(address);
    await auth.authenticate({ name: 'root', password: 'a-secret' });
    await auth.userAdd({ name: 'new', password: 'a-secret' }, shown.root);
    const log = JSON.stringify(lines);
    expect(log).toContain('UserAdd');
    for (const secret of ['a-secret', shown.root.metadata!['token']!]) expect(log).not.toContain(secret);
  });
});

describe('the addresses of a gRPC proxy', () => {
  it('are opened by no revoked certificate, and by none of another CA', async () => {
    const revoked = await authority.issue();
    const metrics = await freeAddress();
    const ca = authority.certificate;
    const { address } = await startProxy(
      'grpc-proxy',
      ...dialling(nobody),
      `--metrics-addr=https://${metrics}`,
      ...files({ 'cert-file': own.cert, 'key-file': own.key, 'trusted-ca-file': ca }),
      ...files({ 'client-crl-file': await authority.revocationList([revoked.serial]) }),
    );
    const opens = async ({ cert, key }: Identity): Promise<boolean[]> => {
      const asks = (at: string): Promise<boolean> =>
        new Promise((resolve) => {
          request(`https://${at}/proxy/metrics`, { agent: false, servername: '', ca, cert, key }, (r) =>
            resolve(r.resume() === r),
          )
            .once('error', () => resolve(false))
            .end();
        });
      const calls = await clientOf(address, { ca, cert, key }).auth.authStatus({});
      return [calls.ok, await asks(address), await asks(metrics)];
    };
    expect(await opens(nobody)).toEqual([true, true, true]);
    expect(await opens(revoked)).toEqual([false, false, false]);
    expect(await opens(await (await Authority.create('other')).issue())).toEqual([false, false, false]);
  });

  it('serve health checks over HTTP/2, which curl chooses with TLS', async () => {
    const metrics = await freeAddress();
    const flags = [`--metrics-addr=https://${metrics}`, ...files({ 'cert-file': own.cert, 'key-file': own.key })];
    const { address } = await startProxy('grpc-proxy', ...dialling(nobody), ...flags);
    for (const at of [address, metrics]) {
      const session = connect(`https://${at}`, { servername: 'localhost', ca: authority.certificate });
      onTestFinished(() => session.destroy());
      const status = async () =>
        (await once(session.request({ ':path': '/health' }).resume(), 'response'))[0][':status'];
      await expect.poll(status, SOON).toBe(200);
    }
  });

  it('have no JSON gateway and no console for web pages to call', async () => {
    const { address } = await startProxy('grpc-proxy', ...dialling(nobody));
    const paths = ['/v3/kv/put', '/etcdserverpb.KV/Put', '/console/keys.json', '/debug/vars'];
    const responses = await Promise.all(
      paths.map((path) => fetch(`http://${address}${path}`, { method: 'POST', body: '{}' })),
    );
    expect(responses.map(({ status }) => status)).toEqual([404, 404, 404, 404]);
  });

  it('have profiles only for clients, not at the address for metrics', async () => {
    const metrics = await freeAddress();
    const flags = [...dialling(nobody), '--enable-pprof', `--metrics-addr=http://${metrics}`];
    const { address } = await startProxy('grpc-proxy', ...flags);
    const urls = [`${address}/debug/pprof/`, `${metrics}/debug/pprof/`, `${metrics}/metrics`];
    const statuses = await Promise.all(urls.map(async (url) => (await fetch(`http://${url}`)).status));
    expect(statuses).toEqual([200, 404, 200]);
  });

  it('take no request above --max-send-bytes', async () => {
    const { kv } = clientOf((await startProxy('grpc-proxy', ...dialling(nobody), '--max-send-bytes=1000')).address);
    const put = (bytes: number) => kv.put({ key: Buffer.from('a'), value: Buffer.alloc(bytes) }, shown.root);
    expect([await put(900), await put(1100)]).toMatchObject([{ ok: true }, { code: 8 }]);
  });
});

it.each([
  ['--resolver-prefix=p', 'invalid resolver-ttl 0'],
  ['--resolver-ttl=5', 'invalid resolver-prefix ""'],
  ['--resolver-prefix=p --resolver-ttl=5 --advertise-client-url=', 'invalid advertise-client-url ""'],
  ['--trusted-ca-file=ca.crt', '--trusted-ca-file needs --cert-file'],
  ['--client-crl-file=list.crl', '--client-crl-file needs --cert-file'],
  ['--key-file=own.key', '--key-file needs --cert-file'],
  ['--cert-file=own.crt', 'must both be present'],
  ['--cert=own.crt', '--cert and --key must both be present'],
  ['--cacert=missing.crt', 'missing.crt'],
  ['--metrics-addr=https://127.0.0.1:0', 'needs --cert-file'],
  ['--auto-tls --self-signed-cert-validity=0', 'self-signed-cert-validity'],
  ['--tls-min-version=TLS1.1', 'TLS1.1'],
  ['--tls-min-version=TLS1.3 --tls-max-version=TLS1.2', 'greater than max version'],
  ['--tls-min-version=TLS1.3 --listen-cipher-suites=TLS_AES_128_GCM_SHA256', 'only TLS1.3'],
  ['--listen-cipher-suites=NONE', 'NONE'],
])('a gRPC proxy does not start with %s', async (flags, problem) => {
  await expect(startProxy('grpc-proxy', `--endpoints=${server.endpoint}`, ...flags.split(' '))).rejects.toThrow(
    problem,
  );
});

describe.each(['gateway', 'grpc-proxy'] as const)('%s', (name) => {
  it.each([
    ['127.0.0.1', '127.0.0.1'],
    ['127.0.0.1', 'http://localhost'],
    ['localhost', '127.0.0.1'],
  ])('at %j does not forward to itself as %s', async (own, endpoint) => {
    const [port] = await freePorts(1);
    const flags = [`--listen-addr=${own}:${port}`, `--endpoints=${server.endpoint},${endpoint}:${port}`];
    await expect(startProxy(name, ...flags)).rejects.toThrow('should not resolve to the listen address');
  });

  it.each([
    ['--endpoints=', 'no endpoints found'],
    ['--endpoints=127.0.0.1', 'expected host:port'],
    ['--endpoints=127.0.0.1:70000', 'expected host:port'],
  ])('does not start with %s', async (flag, problem) => {
    await expect(startProxy(name, flag)).rejects.toThrow(problem);
  });
});

describe('a discovered server', () => {
  const options = { endpoints: ['127.0.0.1:1'], 'discovery-srv': 'cluster.test', 'discovery-srv-name': '' };

  /** @returns whether the only record is used */
  async function isUsed(identity: Identity | undefined, isInsecure = false): Promise<boolean> {
    const listener = createServer(identity ?? own, (socket) => socket.end());
    onTestFinished(() => void listener.close());
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const { port } = listener.address() as AddressInfo;
    const service = `_etcd-client${identity === undefined ? '' : '-ssl'}._tcp.cluster.test`;
    const findServices = async (name: string) =>
      name === service ? [{ name: '127.0.0.1', port, priority: 0, weight: 0 }] : Promise.reject(new Error('ENOTFOUND'));
    const flags = { ...options, 'insecure-discovery': isInsecure };
    const [endpoint] = await resolveEndpoints(flags, { ca: authority.certificate }, noopLogger, false, findServices);
    return endpoint!.address === `127.0.0.1:${port}`;
  }

  it('needs a certificate of the named CA, for the domain or for itself', async () => {
    const forDomain = await authority.issue({ names: ['cluster.test'] });
    const forOthers = await authority.issue({ names: ['other.test'] });
    const ofOthers = await (await Authority.create('other')).issue({ names: ['cluster.test'] });
    const used = await Promise.all([own, forDomain, forOthers, ofOthers, undefined].map((each) => isUsed(each)));
    expect(used).toEqual([true, true, false, false, false]);
    expect(await isUsed(undefined, true)).toBe(true);
  });

  it('must exist: the default endpoint does not stand in for it', async () => {
    const findServices = (): Promise<never> => Promise.reject(new Error('ENOTFOUND'));
    await expect(
      resolveEndpoints({ ...options, 'insecure-discovery': true }, {}, noopLogger, false, findServices),
    ).rejects.toThrow('dns lookup errors');
  });
});
