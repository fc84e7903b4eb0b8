/** The real client of S3 with services that have quirks, all on loopback. */
import { randomBytes } from 'node:crypto';
import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { Authority } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createS3Client, type S3Settings } from '../../src/backup/storage/s3-client.js';
import { proxyOf } from '../../src/backup/storage/s3-proxy.js';
import { S3Storage } from '../../src/backup/storage/s3-storage.js';
import { listAll } from '../../src/backup/storage/storage.js';
import { S3Mock } from './s3-mock.js';

const folder = mkdtempSync(join(tmpdir(), 'kontiki-s3-'));
afterAll(() => rmSync(folder, { recursive: true }));
const write = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
};
const keys = (id: string): string => `[default]\naws_access_key_id = ${id}\naws_secret_access_key = secret\n`;
const authority = await Authority.create('store');
const tls = await authority.issue({ names: ['s3.test'] });
/** From this size on the library asks whether to continue, with an agent of its own. */
const PART_BYTES = 2 << 20;
const [small, large] = [randomBytes(10), randomBytes(PART_BYTES + 10)];
const warn = vi.fn();

beforeEach(() => {
  for (const name of Object.keys(process.env)) if (/^AWS_|_proxy$/i.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_CONFIG_FILE', write('config', ''));
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', write('credentials', keys('first')));
  vi.stubEnv('AWS_MAX_ATTEMPTS', '1');
  // Every name is this machine, and no resolver is asked.
  const { lookup } = dns;
  vi.spyOn(dns, 'lookup').mockImplementation(((_: string, options: object, done: () => void) =>
    lookup('127.0.0.1', options, done)) as typeof lookup);
  warn.mockClear();
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

async function open(endpoint: string, settings: Partial<S3Settings> = {}): Promise<S3Storage> {
  const client = await createS3Client({ endpoint, usesMetadataService: false, ...settings });
  return new S3Storage(client, { bucket: 'backups', prefix: '', partBytes: PART_BYTES, logger: { warn } });
}

async function expectToStore(storage: S3Storage, { objects }: S3Mock): Promise<void> {
  objects.clear();
  await storage.create('small', [small]);
  await storage.create('large', [large]);
  expect([objects.get('small')?.equals(small), objects.get('large')?.equals(large)]).toEqual([true, true]);
}

it('ignores a final newline in the variables of a Secret', async () => {
  using mock = await S3Mock.start({});
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'first\n');
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret\r\n');
  await expectToStore(await open(`http://s3.test:${mock.port}`), mock);
});

describe('conditional writes', () => {
  it.each([
    { conditions: [501, 'NotImplemented'] },
    { conditions: [400, 'InvalidArgument'] },
    { conditions: [501, 'NotImplemented'], isMultipartOnly: true },
    { conditions: 'ignored' },
  ] as const)('are done without, with one warning, by a service with %j', async (quirks) => {
    using mock = await S3Mock.start(quirks);
    const storage = await open(`http://s3.test:${mock.port}`);
    await expectToStore(storage, mock);
    await expect(storage.create('small', [large])).rejects.toMatchObject({ code: 'EXISTS' });
    await expect(storage.create('large', [small])).rejects.toMatchObject({ code: 'EXISTS' });
    expect([...mock.objects.values()].map(({ length }) => length)).toEqual([small.length, large.length]);
    expect(warn.mock.calls).toEqual([['the object store has no conditional writes', expect.anything()]]);
  });

  it('are replaced by reading back, which finds the file of another writer', async () => {
    using mock = await S3Mock.start({ conditions: 'ignored' });
    const storage = await open(`http://s3.test:${mock.port}`);
    mock.onWrite = (key) => mock.objects.set(key, Buffer.from('another'));
    await expect(storage.create('name', [small])).rejects.toMatchObject({ code: 'EXISTS' });
  });

  it('take one request for a file where the service has them', async () => {
    using mock = await S3Mock.start();
    const storage = await open(`http://s3.test:${mock.port}`);
    await expectToStore(storage, mock);
    mock.requests.length = 0;
    await storage.create('next', [small]);
    expect([mock.requests, warn.mock.calls]).toEqual([['PUT /backups/next'], []]);
  });

  it('are not given up for another error', async () => {
    using mock = await S3Mock.start({ conditions: [400, 'BadDigest'] });
    await expect((await open(`http://s3.test:${mock.port}`)).create('name', [small])).rejects.toThrow('BadDigest');
    expect(mock.objects.size).toBe(0);
  });
});

describe('the bucket', () => {
  it('is in the host name by the flag or the profile, which an error tells', async () => {
    using mock = await S3Mock.start({ isVirtualHosted: true });
    const endpoint = `http://s3.test:${mock.port}`;
    await expect(listAll(await open(endpoint))).rejects.toThrow('give --s3-addressing-style virtual');
    await expectToStore(await open(endpoint, { addressingStyle: 'virtual' }), mock);
    write('config', '[default]\ns3 =\n  addressing_style = virtual\n');
    await expectToStore(await open(endpoint), mock);
    await expect(open(endpoint, { addressingStyle: 'host' })).rejects.toThrow('auto, path or virtual, not host');
  });

  it('is in the path for the endpoint of a section `services`, which comes before that of the profile', async () => {
    using mock = await S3Mock.start();
    using other = await S3Mock.start();
    const services = `[services own]\ns3 =\n  endpoint_url = http://s3.test:${mock.port}\n`;
    write('config', `[default]\nservices = own\nendpoint_url = http://s3.test:${other.port}\n${services}`);
    await expectToStore(await open(''), mock);
  });
});

describe('a private CA', () => {
  it('is named by the variable or the profile, which an error tells', async () => {
    using mock = await S3Mock.start({ tls });
    const endpoint = `https://s3.test:${mock.port}`;
    await expect(listAll(await open(endpoint))).rejects.toThrow('of its CA in AWS_CA_BUNDLE');
    write('config', `[default]\nca_bundle = ${write('ca.crt', authority.certificate)}\n`);
    await expectToStore(await open(endpoint), mock);
    vi.stubEnv('AWS_CA_BUNDLE', join(folder, 'none'));
    await expect(open(endpoint)).rejects.toThrow('none cannot be read');
  });

  it('is read again when its file is renewed', async () => {
    using mock = await S3Mock.start({ tls });
    vi.stubEnv('AWS_CA_BUNDLE', write('ca.crt', (await Authority.create('earlier')).certificate));
    const storage = await open(`https://s3.test:${mock.port}`);
    await expect(listAll(storage)).rejects.toMatchObject({ code: 'REFUSED' });
    write('ca.crt', authority.certificate);
    await expectToStore(storage, mock);
  });
});

it('reads a renewed file of credentials, also after it was half written', async () => {
  using mock = await S3Mock.start();
  const storage = await open(`http://s3.test:${mock.port}`);
  await listAll(storage);
  mock.keyId = 'second';
  write('credentials', '[default]\n');
  await expect(listAll(storage)).rejects.toMatchObject({ code: 'REFUSED' });
  write('credentials', keys('second'));
  await expectToStore(storage, mock);
});

describe('a proxy', () => {
  /** It sends everything to the mock. `seen` has the credentials and target of each request. */
  async function startProxy({ port }: S3Mock): Promise<{ readonly address: string; readonly seen: Set<string> }> {
    const seen = new Set<string>();
    const server = createServer((incoming, response) => {
      const { method, url = '', headers } = incoming;
      seen.add(`${headers['proxy-authorization']} ${/^http:..[^:]+/.exec(url)}`);
      const forwarded = request({ host: '127.0.0.1', port, method, path: url, headers, agent: false }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
      );
      incoming.pipe(forwarded);
    }).on('connect', ({ url = '', headers }, socket) => {
      seen.add(`${headers['proxy-authorization']} ${url.split(':')[0]}`);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(socket, connect(port, '127.0.0.1'), socket, () => undefined);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, seen };
  }

  it.each([
    { variable: 'HTTPS_PROXY', scheme: 'https', prefix: 'http://', target: 's3.test' },
    { variable: 'https_proxy', scheme: 'https', prefix: '', target: 's3.test' },
    { variable: 'HTTP_PROXY', scheme: 'http', prefix: 'http://', target: 'http://s3.test' },
  ])('in $variable gets all requests, unless NO_PROXY has the host', async ({ variable, scheme, prefix, target }) => {
    using mock = await S3Mock.start(scheme === 'https' ? { tls } : {});
    const { address, seen } = await startProxy(mock);
    vi.stubEnv('AWS_CA_BUNDLE', write('ca.crt', authority.certificate));
    vi.stubEnv(variable, `${prefix}user:word@${address}`);
    await expectToStore(await open(`${scheme}://s3.test:${mock.port}`), mock);
    expect([...seen]).toEqual([`Basic ${btoa('user:word')} ${target}`]);
    seen.clear();
    vi.stubEnv('NO_PROXY', 'other.example,.test');
    await expectToStore(await open(`${scheme}://s3.test:${mock.port}`), mock);
    expect([...seen]).toEqual([]);
  });

  it.each([
    ['*', 's3.test', true],
    ['test', 's3.test', true],
    ['a, *.TEST', 's3.test', true],
    ['s3.test:443', 'backups.s3.test', true],
    ['10.0.0.0/8', '10.1.2.3', true],
    ['fd00::/8', 'fd00::1', true],
    ['3.test,s3.test:9000,10.0.0.0/8,', 's3.test', false],
    ['10.0.0.0/8,10.0.0.0/99', '11.1.2.3', false],
  ])('with NO_PROXY=%s is passed by for %s: %s', (exceptions, host, isDirect) => {
    vi.stubEnv('HTTPS_PROXY', 'proxy.test:3128');
    vi.stubEnv('NO_PROXY', exceptions);
    expect(proxyOf('https', host, 443)).toBe(isDirect ? undefined : 'http://proxy.test:3128');
  });

  it('is not used for loopback, and its password is in no error', async () => {
    using mock = await S3Mock.start();
    vi.stubEnv('HTTP_PROXY', 'socks5://user:word@127.0.0.1:1');
    await expectToStore(await open(`http://127.0.0.1:${mock.port}`), mock);
    await expect(listAll(await open(`http://s3.test:${mock.port}`))).rejects.toThrow(/^HTTP_PROXY must be a URL[^@]+$/);
  });
});

it.each([
  ['eu-north-1', 'eu-north-1'],
  [undefined, 'sa-east-1'],
])('with the metadata service and AWS_DEFAULT_REGION=%s, the region is %s', async (variable, region) => {
  // This server of the test is both the metadata service and the store.
  const signatures: string[] = [];
  const server = createServer(({ url, headers }, response) => {
    if (url!.startsWith('/latest/')) return response.end('sa-east-1');
    signatures.push(headers.authorization!);
    return response.end('<ListBucketResult></ListBucketResult>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  vi.stubEnv('AWS_EC2_METADATA_SERVICE_ENDPOINT', url);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', undefined);
  vi.stubEnv('AWS_DEFAULT_REGION', variable);
  await listAll(await open(url, { usesMetadataService: true }));
  expect(signatures).toEqual([expect.stringContaining(`/${region}/s3/`)]);
});
