import { X509Certificate } from 'node:crypto';
import { chmodSync, chownSync, cpSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { freePorts } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { CA_EXTENSIONS, hasOpenssl, Workbench } from './workbench.js';

const BY_ROOT = '--ca-cert @/root.crt --ca-key @/root.key';
const BY_MIDDLE = '--ca-cert @/chain.crt --ca-key @/middle.key';

/** With a root, an intermediate CA of 20 days, and the folder `c` of members that do not run. */
async function prepared(flags?: string): Promise<Workbench> {
  const bench = new Workbench();
  bench.make('root', CA_EXTENSIONS);
  bench.make('middle', CA_EXTENSIONS, { by: 'root', flags: '-days 20' });
  bench.write('chain.crt', bench.read('middle.crt', 'root.crt'));
  const [a, b, c, d] = await freePorts(4);
  await succeeds(bench, `cluster init --dir @/c m1=127.0.0.1:${a}:${b} m2=127.0.0.2:${c}:${d} ${flags ?? ''}`.trim());
  return bench;
}

async function succeeds(bench: Workbench, line: string): Promise<void> {
  const { code, stderr } = await bench.ctl(line);
  expect(code, stderr).toBe(0);
}

async function changesNothing(bench: Workbench, line: string, cause: string): Promise<void> {
  const before = bench.contents('.');
  expect(await bench.ctl(line)).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
  expect(bench.contents('.')).toEqual(before);
}

describe.skipIf(!hasOpenssl)('changes of a folder and of files', () => {
  it('keeps every kind of name, and what is critical, when it adds hosts', async () => {
    using bench = new Workbench();
    bench.make('root', CA_EXTENSIONS);
    const names = [
      ...['DNS:old.test', 'IP:::1', 'email:a@old.test', 'URI:spiffe://old.test/a', 'RID:1.2.3.4', 'dirName:directory'],
      ...['1.3.6.1.4.1.32473.1', '1.3.6.1.4.1.311.20.2.3'].map((id) => `otherName:${id};UTF8:kept`),
    ];
    const make = (name: string, more: string): string => {
      const lines = ['extendedKeyUsage=critical,serverAuth,clientAuth', `subjectAltName=critical,${names}${more}`];
      bench.make(name, [...lines, '[directory]', 'CN=a', 'O=b'].join('\n'), { by: 'root', flags: '-days 30' });
      return name;
    };
    const dump = (name: string): unknown[] =>
      ['Alternative Name', 'Extended Key Usage'].map(
        (title) =>
          new RegExp(`${title}\n.*BOOLEAN.*\n.*:(\\w+)\n`).exec(bench.openssl(`asn1parse -in ${name}.crt`))?.[1],
      );
    const expected = dump(make('expected', ',DNS:new.test,IP:10.0.0.1'));
    expect(expected).not.toContain(undefined);
    const hosts = ['new.test', 'old.test', '10.0.0.1', '0::1'].map((host) => `--add-host ${host}`).join(' ');
    await succeeds(bench, `cert renew @/${make('member', '')}.crt ${BY_ROOT} ${hosts}`);
    expect(dump('member')).toEqual(expected);
  });

  it('renews the intermediate CA of a chain, and does not guess if the root is first', async () => {
    using bench = await prepared();
    await succeeds(bench, `cert renew @/chain.crt ${BY_ROOT}`);
    bench.openssl('x509 -in chain.crt -noout -checkend 50000000');
    expect(bench.read('chain.crt')).toContain(bench.read('root.crt'));
    bench.write('reversed.crt', bench.read('root.crt', 'middle.crt'));
    await changesNothing(bench, `cert renew @/reversed.crt ${BY_ROOT}`, 'put "middle" first');
  });

  it.each(['by command', 'by hand'])('brings a renewed intermediate CA into every file %s', async (way) => {
    using bench = await prepared(BY_MIDDLE);
    await changesNothing(bench, 'cert renew ca --dir @/c', 'cert renew ca --ca-cert FILE');
    await changesNothing(bench, `cert renew ca --dir @/c ${BY_ROOT}`, 'replace-ca start');
    await succeeds(bench, `cert renew @/middle.crt ${BY_ROOT}`);
    if (way === 'by hand') bench.write('c/ca/1/ca.crt', bench.read('middle.crt', 'root.crt'));
    else await succeeds(bench, 'cert renew ca --dir @/c --ca-cert @/middle.crt');
    await succeeds(bench, 'cert renew --dir @/c');
    expect(bench.read('c/m1/ca.crt')).toBe(bench.read('middle.crt'));
    expect(bench.read('c/admin/ca.crt')).toBe(bench.read('middle.crt', 'root.crt'));
    await succeeds(bench, 'cert check @/c');
  });

  it.each([
    ['c/m1/member.key', 'c/m2/member.key', 'is not the key of'],
    ['root.crt', 'c/m2/ca.crt', 'has another CA'],
    ['c/m1', 'c/m2', 'is not valid for 127.0.0.2'],
  ])('renews nothing with %s as %s', async (from, to, cause) => {
    using bench = await prepared();
    cpSync(bench.at(from), bench.at(to), { recursive: true });
    await changesNothing(bench, 'cert renew --dir @/c', cause);
  });

  it.each(['5', '0xf1020304'])('keeps the serial number %s of a CA, which certificates may name', async (serial) => {
    using bench = new Workbench();
    bench.make('root', CA_EXTENSIONS, { flags: `-days 100 -set_serial ${serial}` });
    bench.make('m', 'authorityKeyIdentifier=keyid,issuer:always', { by: 'root' });
    const before = new X509Certificate(bench.read('root.crt')).serialNumber;
    await succeeds(bench, `cert renew @/root.crt ${BY_ROOT}`);
    expect(new X509Certificate(bench.read('root.crt')).serialNumber).toBe(before);
    bench.openssl('verify -CAfile root.crt m.crt');
  });

  it('says that the serial number 0 is not kept', async () => {
    using bench = new Workbench();
    bench.make('root', CA_EXTENSIONS, { flags: '-days 100 -set_serial 0' });
    expect((await bench.ctl(`cert renew @/root.crt ${BY_ROOT}`)).stderr).toContain('another serial number');
  });

  it('finds and mends a certificate that names another serial number of its CA', async () => {
    using bench = new Workbench();
    bench.make('root', CA_EXTENSIONS);
    bench.make('m', 'authorityKeyIdentifier=keyid,issuer:always', { by: 'root' });
    bench.write('root.crt', bench.openssl('x509 -in root.crt -signkey root.key -set_serial 7 -days 900'));
    await changesNothing(bench, 'cert check @/m.crt --cacert @/root.crt', 'another serial number');
    await succeeds(bench, `cert renew @/m.crt ${BY_ROOT}`);
    bench.openssl('verify -CAfile root.crt m.crt');
  });

  it('gives up a replacement whose key is lost, and starts another', async () => {
    using bench = await prepared();
    const before = bench.contents('c');
    await succeeds(bench, 'cert replace-ca start --dir @/c');
    rmSync(bench.at('c/ca/2/ca.key'));
    await changesNothing(bench, 'cert replace-ca switch --dir @/c', 'replace-ca abort');
    await succeeds(bench, 'cert replace-ca abort --dir @/c');
    expect(bench.contents('c')).toEqual({ ...before, 'ca/2/ca.crt': expect.any(String) });
    await succeeds(bench, `cert replace-ca start --dir @/c ${BY_ROOT}`);
  });

  it('does not replace an intermediate CA by its root', async () => {
    using bench = await prepared(BY_MIDDLE);
    await changesNothing(bench, `cert replace-ca start --dir @/c ${BY_ROOT}`, 'would be valid under "root"');
  });

  it('does not start a replacement while it cannot read an earlier CA that has signed', async () => {
    using bench = await prepared();
    mkdirSync(bench.at('c/ca/0'));
    bench.write('c/ca/0/admin.crt', bench.read('root.crt'));
    bench.write('c/ca/0/ca.crt', 'damaged');
    await changesNothing(bench, `cert replace-ca start --dir @/c ${BY_ROOT}`, 'ca/0/ca.crt');
  });

  it('lets one command at a time change a folder', async () => {
    using bench = await prepared();
    const both = await Promise.all([1, 2].map(() => bench.ctl('cert replace-ca start --dir @/c')));
    for (const { stderr } of both) expect(stderr).toMatch(/^$|another command is changing/);
    expect(Object.keys(bench.contents('c/ca')).filter((name) => name.endsWith('.key'))).toHaveLength(2);
  });

  it.each(['ca/1/ca.key', 'admin/password'])('finds that everybody can read %s', async (name) => {
    using bench = await prepared();
    bench.write('c/admin/password', 'secret');
    chmodSync(bench.at(`c/${name}`), 0o644);
    for (const line of ['cert check @/c', 'cert check --dir @/c']) await changesNothing(bench, line, `o-r @/c/${name}`);
    expect((await bench.ctl('cert renew --dir @/c')).stderr.includes('lets every user')).toBe(name.endsWith('.key'));
  });

  it.skipIf(process.geteuid?.() !== 0)("gives what root creates to the folder's owner", async () => {
    using bench = await prepared();
    rmSync(bench.at('c/.lock'), { recursive: true });
    const paths = () => ['', ...readdirSync(bench.at('c'), { recursive: true })].map((name) => bench.at(`c/${name}`));
    for (const path of paths()) chownSync(path, 65_534, 65_534);
    rmSync(bench.at('c/m1/ca.crt'));
    for (const line of ['renew', 'replace-ca start', 'issue bob --offline'])
      await succeeds(bench, `cert ${line} --dir @/c`);
    expect(paths().filter((path) => statSync(path).uid !== 65_534)).toEqual([]);
  });

  it('encrypts the successor of an encrypted key, and tells a missing passphrase from a wrong one', async () => {
    using bench = await prepared();
    bench.write('plain.key', bench.read('c/ca/1/ca.key'));
    bench.write('c/ca/1/ca.key', bench.openssl('pkey -in plain.key -aes256 -passout pass:secret'));
    await changesNothing(bench, 'cert renew --dir @/c', 'no passphrase was given');
    expect((await bench.ctl('cert replace-ca start --dir @/c', { stdin: 'secret' })).code).toBe(0);
    expect(bench.read('c/ca/2/ca.key')).toContain('ENCRYPTED');
    bench.openssl('pkey -in c/ca/2/ca.key -passin pass:secret');
    await succeeds(bench, 'cert replace-ca abort --dir @/c');
    expect((await bench.ctl('cert replace-ca start --dir @/c --ca-key @/plain.key')).stderr).toContain('not encrypted');
  });

  it('removes the keys that killed commands have left', async () => {
    using bench = await prepared();
    for (const name of ['c/.bob.unfinished-a1', 'c/ca/.2.unfinished-b2']) {
      mkdirSync(bench.at(name));
      bench.write(`${name}/left.key`, 'secret');
    }
    await succeeds(bench, 'cert renew --dir @/c');
    expect(Object.keys(bench.contents('c')).join()).not.toContain('unfinished');
  });
});
