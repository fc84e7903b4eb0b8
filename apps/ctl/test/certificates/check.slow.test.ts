import { mkdirSync, renameSync } from 'node:fs';
import { Authority, type CertificateOptions } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { CA_EXTENSIONS, hasOpenssl, Workbench } from './workbench.js';

const DAY_MS = 86_400_000;
const NAMES = 'subjectAltName=IP:10.0.0.1,DNS:db.example.com';
const MEMBER = `${NAMES}\nextendedKeyUsage=serverAuth,clientAuth`;
const CHECK = 'cert check @/m.crt --host 10.0.0.1,db.example.com --usage server,client';

type Prepare = (bench: Workbench) => unknown;

const issued =
  (extensions: string, options = {}): Prepare =>
  (bench) =>
    bench.make('m', extensions, { by: 'ca', ...options });

const damaged =
  (damage: Prepare): Prepare =>
  (bench) => {
    issued(MEMBER)(bench);
    damage(bench);
  };

const dated =
  (dates: CertificateOptions): Prepare =>
  async (bench) => {
    const { cert, key } = await (await Authority.create('other')).issue({
      addresses: ['10.0.0.1'],
      names: ['db.example.com'],
      ...dates,
    });
    bench.write('m.crt', cert);
    bench.write('m.key', key);
  };

const below =
  (extensions: string, file: readonly string[] = ['m.crt', 'middle.crt'], flags = '-days 3650'): Prepare =>
  (bench) => {
    bench.make('middle', extensions, { by: 'ca', flags });
    bench.make('m', MEMBER, { by: 'middle' });
    bench.write('m.crt', bench.read(...file));
  };

/** Its remedy is a command, which must mend it. */
const MENDED: readonly (readonly [string, Prepare, string])[] = [
  ['expired', issued(MEMBER, { flags: '-days -1' }), 'it expired at'],
  ['about to expire', issued(MEMBER, { flags: '-days 20' }), 'it expires at'],
  ['without the address', issued('subjectAltName=DNS:db.example.com'), 'not valid for 10.0.0.1: it has only DNS:db'],
  [
    'with the address as a DNS name',
    issued('subjectAltName=DNS:10.0.0.1,DNS:db.example.com'),
    'that IP address as a DNS name',
  ],
  [
    'with a wildcard in place of the name',
    issued('subjectAltName=IP:10.0.0.1,DNS:*.db.example.com'),
    'not valid for db.example.com',
  ],
  [
    'with the host only as common name',
    issued('', { subject: '/CN=db.example.com' }),
    'the common name does not count',
  ],
  ['for servers only', issued(`${NAMES}\nextendedKeyUsage=serverAuth`), 'lacks the extended key usage clientAuth'],
  ['for clients only', issued(`${NAMES}\nextendedKeyUsage=clientAuth`), 'lacks the extended key usage serverAuth'],
  ['signed with SHA-1', issued(MEMBER, { flags: '-days 365 -sha1' }), 'signed with SHA-1'],
  [
    'of a CA that has expired',
    (bench) => [bench.make('ca', CA_EXTENSIONS, { flags: '-days -1' }), issued(MEMBER)(bench)],
    'the CA "ca" expired at',
  ],
];

const NAMED: readonly (readonly [string, Prepare, string])[] = [
  ['from the future', dated({ fromMs: DAY_MS, untilMs: 100 * DAY_MS }), 'it is not valid before'],
  [
    'of another CA',
    dated({ untilMs: 100 * DAY_MS }),
    '"CN=other" is neither in its chain nor in the CA file, which has "ca"',
  ],
  ['of a CA that was created twice', damaged((bench) => bench.make('ca', CA_EXTENSIONS)), 'another CA of that name'],
  ['self-signed', (bench) => bench.make('m', MEMBER), 'it is self-signed'],
  ['without its intermediate CA', below(CA_EXTENSIONS, ['m.crt']), 'the issuer "CN=middle" is neither in its chain'],
  ['behind its intermediate CA', below(CA_EXTENSIONS, ['middle.crt', 'm.crt']), 'is number 2 in the file'],
  ['of an intermediate CA that has expired', below(CA_EXTENSIONS, undefined, '-days -1'), 'the CA "middle" expired'],
  [
    'of a CA for servers',
    below(`${CA_EXTENSIONS}\nextendedKeyUsage=serverAuth`),
    '"middle" lacks the extended key usage clientAuth',
  ],
  [
    'of a CA for other names',
    below(`${CA_EXTENSIONS}\nnameConstraints=permitted;DNS:example.org`),
    'not authorized to sign for this name',
  ],
  ['of an issuer that is no CA', below('basicConstraints=CA:FALSE'), 'lacks the basic constraint CA:TRUE'],
  ['with a short key', issued(MEMBER, { key: 'rsa:1024' }), 'an RSA key of 1024 bits'],
  ['with the key of another', damaged((bench) => bench.write('m.key', bench.read('ca.key'))), '@/m.key is not its key'],
  [
    'with an encrypted key',
    damaged((bench) => bench.write('m.key', bench.openssl('pkey -in m.key -aes128 -passout pass:word'))),
    'is encrypted',
  ],
  ['in DER', damaged((bench) => bench.openssl('x509 -in m.crt -outform der -out m.crt')), 'in binary form'],
  ['cut off', damaged((bench) => bench.write('m.crt', bench.read('m.crt').slice(0, 300))), 'is truncated'],
];

async function prepared(prepare: Prepare): Promise<Workbench> {
  const bench = new Workbench();
  bench.make('ca', CA_EXTENSIONS);
  await prepare(bench);
  return bench;
}

describe.skipIf(!hasOpenssl)('cert check', () => {
  it.each([issued(MEMBER), below(CA_EXTENSIONS)])('accepts a sound certificate (%#)', async (prepare) => {
    using bench = await prepared(prepare);
    expect(await bench.ctl(CHECK)).toMatchObject({ code: 0, stderr: '' });
  });

  it.each(MENDED)('names the cause for a certificate %s, and the command that mends it', async (_, prepare, cause) => {
    using bench = await prepared(prepare);
    const { code, stderr } = await bench.ctl(CHECK);
    expect([code, stderr]).toEqual([1, expect.stringContaining(cause)]);
    const keys = bench.read('m.key', 'ca.key');
    for (const [, command] of stderr.matchAll(/Remedy: kontikictl (.*)/g))
      expect((await bench.ctl(command!)).code).toBe(0);
    expect(await bench.ctl(CHECK)).toMatchObject({ code: 0, stderr: '' });
    expect(bench.read('m.key', 'ca.key')).toBe(keys);
    bench.openssl('verify -x509_strict -CAfile ca.crt m.crt');
  });

  it.each(NAMED)('names the cause for a certificate %s', async (_, prepare, cause) => {
    using bench = await prepared(prepare);
    expect(await bench.ctl(CHECK)).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
  });

  it('takes the names and usages from a configuration file', async () => {
    using bench = await prepared(issued(`${NAMES}\nextendedKeyUsage=serverAuth`));
    const files = {
      'cert-file': bench.at('m.crt'),
      'key-file': bench.at('m.key'),
      'trusted-ca-file': bench.at('ca.crt'),
    };
    const peer = { ...files, 'allowed-cn': ['peer'] };
    bench.write(
      'etcd.yml',
      JSON.stringify({ 'initial-advertise-peer-urls': 'https://[fd00::1]:2380', 'peer-transport-security': peer }),
    );
    const { stderr } = await bench.ctl('cert check @/etcd.yml');
    for (const cause of ['not valid for fd00::1', 'usage clientAuth', 'peers may have: peer'])
      expect(stderr).toContain(cause);
  });

  it("finds the CA of each certificate in kubeadm's directory, and does not pass one without a CA", async () => {
    using bench = await prepared(issued(MEMBER));
    mkdirSync(bench.at('etcd'));
    renameSync(bench.at('ca.crt'), bench.at('etcd/moved.crt'));
    expect((await bench.ctl('cert check @/m.crt')).stderr).toContain('its CA is not known');
    renameSync(bench.at('etcd/moved.crt'), bench.at('etcd/ca.crt'));
    bench.make('ca', CA_EXTENSIONS, { subject: '/CN=kubernetes' });
    const { code, stdout } = await bench.ctl('cert check @/ -w json');
    expect([code, JSON.parse(stdout).findings]).toEqual([0, []]);
  });
});
