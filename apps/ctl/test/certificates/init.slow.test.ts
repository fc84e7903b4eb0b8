import { X509Certificate } from 'node:crypto';
import { existsSync, renameSync, statSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { CA_EXTENSIONS, hasOpenssl, Workbench } from './workbench.js';

const isWindows = process.platform === 'win32';

const INIT = 'cluster init --dir @/c m1=10.0.0.1,fd00::9 m2=[fd00:0::2]:3379,10.0.0.2 m3=DB.example.com.';
const WITH_CA = `${INIT} --ca-cert @/ca.crt --ca-key @/ca.key`;
const LEAVES = 'c/m1/member.crt c/m2/member.crt c/m3/member.crt c/admin/client.crt';

const withKey = (key: string) => (bench: Workbench) => bench.make('ca', CA_EXTENSIONS, { key });

const AUTHORITIES: readonly (readonly [string, (bench: Workbench) => void])[] = [
  [
    'an RSA key in PKCS#1, as kubeadm and cfssl write it',
    (bench) => {
      bench.make('ca', CA_EXTENSIONS, {
        key: 'rsa:2048',
        subject: '/C=DE/O=a\\+b,c/emailAddress=x@example.com/CN=etcd-ca',
      });
      bench.write('ca.key', bench.openssl('pkey -in ca.key -traditional'));
    },
  ],
  ['a P-384 key', withKey('ec -pkeyopt ec_paramgen_curve:P-384')],
  ['an Ed25519 key', withKey('ed25519')],
  ['a key identifier of its own choice', (bench) => bench.make('ca', `${CA_EXTENSIONS}\nsubjectKeyIdentifier=01:02`)],
  ['name constraints', (bench) => bench.make('ca', `${CA_EXTENSIONS}\nnameConstraints=permitted;DNS:example.com`)],
  [
    'an encrypted key',
    (bench) => {
      bench.make('ca', CA_EXTENSIONS);
      bench.write('ca.key', bench.openssl('pkey -in ca.key -traditional -aes128 -passout pass:word'));
    },
  ],
  [
    'a root above it',
    (bench) => {
      bench.make('root', CA_EXTENSIONS);
      bench.make('ca', CA_EXTENSIONS, { by: 'root' });
      bench.write('ca.crt', bench.read('root.crt', 'ca.crt'));
    },
  ],
];

describe.skipIf(!hasOpenssl)('cluster init', () => {
  it.skipIf(isWindows)(
    'writes certificates that strict verifiers accept, and keys that only their owner reads',
    async () => {
      using bench = new Workbench();
      const { code, stdout, stderr } = await bench.ctl(INIT);
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).not.toContain('KEY');
      bench.openssl(`verify -x509_strict -purpose sslclient -CAfile c/admin/ca.crt ${LEAVES}`);
      bench.openssl('verify -x509_strict -purpose sslserver -verify_ip fd00::2 -CAfile c/m1/ca.crt c/m2/member.crt');
      const before = bench.contents('c');
      const keys = Object.keys(before).filter((name) => before[name]!.includes('PRIVATE KEY'));
      expect(keys.map((name) => statSync(bench.at(`c/${name}`)).mode & 0o777)).toEqual(Array(5).fill(0o600));
      expect((await bench.ctl(INIT)).stderr).toContain('is not empty');
      expect((await bench.ctl('cert issue m1 --offline --dir @/c')).stderr).toContain('exists');
      expect(bench.contents('c')).toEqual(before);
      expect((await bench.ctl('cert check @/c @/c/m2/config.yml @/c/m3/config.yml')).code).toBe(0);
    },
  );

  it.each(AUTHORITIES)('uses a CA with %s', async (_, make) => {
    using bench = new Workbench();
    make(bench);
    for (const line of [WITH_CA, 'cert renew --dir @/c'])
      expect((await bench.ctl(line, { stdin: 'word' })).code).toBe(0);
    bench.openssl(`verify -x509_strict -CAfile ca.crt ${LEAVES}`);
    expect(bench.read('c/m1/ca.crt').match(/BEGIN/g)).toHaveLength(1);
    expect(bench.read('c/ca/1/ca.key').includes('ENCRYPTED')).toBe(bench.read('ca.key').includes('ENCRYPTED'));
  });

  it('uses a CA without key identifiers, and its renewal satisfies strict verifiers', async () => {
    using bench = new Workbench();
    bench.make('ca', 'basicConstraints=critical,CA:TRUE\nsubjectKeyIdentifier=none\nauthorityKeyIdentifier=none');
    await bench.ctl(WITH_CA);
    bench.openssl(`verify -CAfile ca.crt ${LEAVES}`);
    await bench.ctl('cert renew ca --dir @/c');
    bench.openssl(`verify -x509_strict -CAfile c/admin/ca.crt ${LEAVES}`);
  });

  it('lets certificates end with their CA, and says so', async () => {
    using bench = new Workbench();
    bench.make('ca', CA_EXTENSIONS, { flags: '-days 50' });
    expect((await bench.ctl(WITH_CA)).stderr).toContain('certificates end with the CA "ca"');
    const [leaf, ca] = ['c/m1/member.crt', 'ca.crt'].map((name) => new X509Certificate(bench.read(name)).validTo);
    expect(leaf).toBe(ca);
  });

  it.each([
    [CA_EXTENSIONS, '-days -1', 'expired at'],
    ['basicConstraints=CA:FALSE', '-days 500', 'is no CA'],
    [`${CA_EXTENSIONS}\nextendedKeyUsage=serverAuth`, '-days 500', 'lacks the extended key usage clientAuth'],
    [
      `${CA_EXTENSIONS}\nnameConstraints=permitted;DNS:example.org`,
      '-days 500',
      'not authorized to sign for this name',
    ],
  ])('writes nothing with a CA whose certificates a member would refuse (%#)', async (extensions, flags, cause) => {
    using bench = new Workbench();
    bench.make('ca', extensions, { flags });
    expect(await bench.ctl(WITH_CA)).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
    expect(existsSync(bench.at('c'))).toBe(false);
  });

  it.each([
    ['m1', 'not of the form'],
    ['m1=https://10.0.0.1:2380', 'not of the form'],
    ['../m1=10.0.0.1', 'cannot be a name'],
    ['Admin=10.0.0.1', 'reserved'],
    ['m1=0.0.0.0', 'no address at which'],
    ['m1=10.0.0.256', 'neither a host name nor'],
    ['m1=[fe80::1%eth0]', 'neither a host name nor'],
    ['m1=10.0.0.1:65535', 'cannot have the port 65536'],
    ['m1=10.0.0.1 M1=10.0.0.2', 'two members have the name'],
    ['m1=127.0.0.1 m2=127.0.0.1:2380', 'is used twice'],
    ['m1=127.0.0.1 m2=10.0.0.2', 'cannot reach each other'],
    ['m1=10.0.0.1 m2=fd00::2', 'from an IPv6 address'],
    ['m1=10.0.0.1 --valid-for 365', 'must be a time'],
  ])('refuses %s', async (members, cause) => {
    using bench = new Workbench();
    expect((await bench.ctl(`cluster init --dir @/c ${members}`)).stderr).toContain(cause);
    expect(existsSync(bench.at('c'))).toBe(false);
  });
});

describe.skipIf(!hasOpenssl)('cert renew', () => {
  it('signs no certificate of another CA, and rewrites no file with a key', async () => {
    using bench = new Workbench();
    await bench.ctl(INIT);
    bench.make('stranger', '', { subject: '/CN=root' });
    bench.write('both.pem', bench.read('c/m1/member.crt', 'c/m1/member.key'));
    renameSync(bench.at('stranger.crt'), bench.at('c/m3/member.crt'));
    const before = bench.contents('.');
    const ca = '--ca-cert @/c/ca/1/ca.crt --ca-key @/c/ca/1/ca.key';
    expect((await bench.ctl('cert renew --dir @/c')).stderr).toContain("is not of this cluster's CA");
    expect((await bench.ctl(`cert renew @/c/m1/member.crt @/c/m3/member.crt ${ca}`)).stderr).toContain(
      'is not signed by',
    );
    expect((await bench.ctl(`cert renew @/both.pem ${ca}`)).stderr).toContain('a key is never rewritten');
    expect(bench.contents('.')).toEqual(before);
  });
});
