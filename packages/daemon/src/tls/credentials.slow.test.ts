import { generateKeyPairSync, type KeyObject, X509Certificate } from 'node:crypto';
import {
  appendFileSync,
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type Clock, type LogFields, type Logger, noopLogger } from '@kontiki/std';
import { Authority, type Identity } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CredentialReloader } from './credential-reloader.js';
import { type CredentialFiles, readCredentials } from './credentials.js';

const isWindows = process.platform === 'win32';

const DAY_MS = 86_400_000;
const VERSIONS = { min: 'TLSv1.2', max: 'TLSv1.3', ciphers: 'TLS_AES_128_GCM_SHA256' } as const;

/** Certificates that the test CA cannot issue: one on the curve secp256k1, and one with a 512-bit key. */
const K1_CERT = [
  'MIIBazCCARKgAwIBAgIUGwjIeAZHUM4O9YrcxCjNtJvrW04wCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBazAgFw0yNjEyMjAxMDI3',
  'NDVaGA8yMTI2MTEyNjEwMjc0NVowDDEKMAgGA1UEAwwBazBWMBAGByqGSM49AgEGBSuBBAAKA0IABK7UMVOKHXs8Bb+t85CWBcuW',
  'OeCZw/pcO1TlryDhKdnJ2gLwdADwohNVXFxnj3wJ2jEAQvu04zArgEQ58zLJkzCjUzBRMB0GA1UdDgQWBBQb2Qg9+IIF+pnK+Lv4',
  '+BMyv5CQ4zAfBgNVHSMEGDAWgBQb2Qg9+IIF+pnK+Lv4+BMyv5CQ4zAPBgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQC',
  'ID4gEzJkHGShlHkiwzueB8enNe4uMJT0mviHmgFwHx1FAiAnDOV7QCSg0FXDTi31lfXFhvK+NDNj0Sp7joUddMHDJQ==',
].join('');
const K1_KEY = [
  'MIGEAgEAMBAGByqGSM49AgEGBSuBBAAKBG0wawIBAQQgnXAzUiHuBUgfcLHYcw5/3ZOKx1d2SFxsYU5bM5YK89qhRANCAASu1DFT',
  'ih17PAW/rfOQlgXLljngmcP6XDtU5a8g4SnZydoC8HQA8KITVVxcZ498CdoxAEL7tOMwK4BEOfMyyZMw',
].join('');
const SHORT_CERT = [
  'MIIBcTCCARugAwIBAgIURu2wtI45auOpjOl2IPDqNEEuaukwDQYJKoZIhvcNAQELBQAwDDEKMAgGA1UEAwwBcjAgFw0yNjEyMjAx',
  'MDI3NDVaGA8yMTI2MTEyNjEwMjc0NVowDDEKMAgGA1UEAwwBcjBcMA0GCSqGSIb3DQEBAQUAA0sAMEgCQQCt3eLlCC6iswzDbcCM',
  'Mnyh7z3vBN+1LQx2zUj29nShrVM+4/a+4RDK2IMXSWngmxIXDaJcNWXweJMBXZVIASa3AgMBAAGjUzBRMB0GA1UdDgQWBBQPMAtF',
  'IfGbdYymH1hrFNrN8Ag5tzAfBgNVHSMEGDAWgBQPMAtFIfGbdYymH1hrFNrN8Ag5tzAPBgNVHRMBAf8EBTADAQH/MA0GCSqGSIb3',
  'DQEBCwUAA0EAWXln3sgEo711pRV+yLwVKf23DEENdMKxG1ObmX+a5kjIBdokMUDAjb9UN8RysxdgE1/a69WD8SSwulVYir106Q==',
].join('');
const SHORT_KEY = [
  'MIIBVAIBADANBgkqhkiG9w0BAQEFAASCAT4wggE6AgEAAkEArd3i5QguorMMw23AjDJ8oe897wTftS0Mds1I9vZ0oa1TPuP2vuEQ',
  'ytiDF0lp4JsSFw2iXDVl8HiTAV2VSAEmtwIDAQABAkEArOlj0nUttB8vjVgkSwmWy5Fb3c7SEKPppmkIrJt0aKiL+8EBU6+T4UQr',
  'US95ofRq8g6t+BQTkTniHLYspoMywQIhAOFNwZk3N4xq1HM+0yzZ/opWAM7Mjkoi6FgmXIe7OTkhAiEAxY4Wesf90wl7qfxDp0Us',
  'NlhpdnFPg1Fssa8MH7aQrNcCIGV05mFghBsvYEwlVmM0J3OUFvkJFGo+HfLUE4brwHEBAiAtridAiNIGZGD182DpYrNQda0dOCI8',
  'qS1LAMD67EoTzQIgNirpWT1T4EEu377ioTL2XOfrXJEDsx9EUmHFXf8ccGo=',
].join('');
/** A CA with a 1024-bit RSA key, and a certificate of it on the curve P-256. */
const WEAK_CA = [
  'MIIB9jCCAV+gAwIBAgIUdcUWNrBBpbQpN5Bv6A+T1s75QkUwDQYJKoZIhvcNAQELBQAwDDEKMAgGA1UEAwwBdzAgFw0yNzAxMDgx',
  'OTQxMTlaGA8yMTI2MTIxNTE5NDExOVowDDEKMAgGA1UEAwwBdzCBnzANBgkqhkiG9w0BAQEFAAOBjQAwgYkCgYEAxVL5Ztq9cUh1',
  'hDmdQD7onrS0eyYZQWtt+evqv91eoZ+zfwC8doio93R3gHZuTJIJeGLP25MCTPsURioNe/CUD69lwbjbhPFWUt3/l/dbYff4E0j2',
  'BCbgo6hNYAOxVhnvERbjEx9SEy2oo45hcq8Q472R51XBynaK1IC2oGnFrXcCAwEAAaNTMFEwHQYDVR0OBBYEFHxiUogy9T5TFlGA',
  'GgjWcXPNDBbHMB8GA1UdIwQYMBaAFHxiUogy9T5TFlGAGgjWcXPNDBbHMA8GA1UdEwEB/wQFMAMBAf8wDQYJKoZIhvcNAQELBQAD',
  'gYEAjCx4Shx1u5wGx6PMYsBEbcqT1PA7Rw2byyhnm0WnRFTk+ZJ/+Dqr1GpQ023SH2R2MU29zzFlQCkLUfbHtf1myvxWseVQymRZ',
  '6EAYZCTWyCdDRLvt/gYCixWF9JpleDcP/S3z6jRKwWpAQI34QLEPEHXY6lzNTvmvU0WT1CyceQA=',
].join('');
const WEAK_CA_CERT = [
  'MIIBVDCBvgIUYC+xhsQh42W4bQZp7/Q7fvi40OYwDQYJKoZIhvcNAQELBQAwDDEKMAgGA1UEAwwBdzAgFw0yNzAxMDgxOTQxMTla',
  'GA8yMTI2MTIxNTE5NDExOVowDDEKMAgGA1UEAwwBbTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABER3pqByO4o4x5e+NG/RAmlN',
  'iLL5McHSw0/a7ecBGA4RAdR6Zp5kDNaDHHlBRUc6TzG7C16OIaPhugnALFIGBpUwDQYJKoZIhvcNAQELBQADgYEAqjE659fPsETh',
  'FMGe+ImRURWh89bSCqJ377d6aEM25l3Z04jCBy/s0a52e0FtstmqPDnLsHosaAQ2eNwEfgGcHjiaW1EmP0za/86sfmVj5uz1gnRs',
  'xI72b8zwtZfWzsurBAXTA8oD7xVXRSPVSpXhd2aQ8HA0p9EQ/cI1DX5Ak3o=',
].join('');
const WEAK_CA_KEY = [
  'MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgV0sHCzNCWxqnbsKmS864/KjvWq+vlx5RfmxpckwMutehRANCAARE',
  'd6agcjuKOMeXvjRv0QJpTYiy+THB0sNP2u3nARgOEQHUemaeZAzWgxx5QUVHOk8xuwtejiGj4boJwCxSBgaV',
].join('');
const OF_WEAK_CA = { cert: pem('CERTIFICATE', WEAK_CA_CERT), key: pem('PRIVATE KEY', WEAK_CA_KEY) };

let authority: Authority;
let directory: string;
let files: CredentialFiles;
const at = (name: string): string => join(directory, name);

beforeEach(async () => {
  authority ??= await Authority.create('test root');
  directory = mkdtempSync(join(tmpdir(), 'kontiki-credentials-'));
  files = {
    certificate: { certFile: at('crt'), keyFile: at('key') },
    dialCertificate: undefined,
    trustedCaFile: at('ca'),
    crlFile: at('crl'),
    readableKeys: undefined,
    versions: VERSIONS,
  };
  install(await authority.issue({ commonName: 'first' }));
  writeFileSync(at('ca'), authority.certificate);
  writeFileSync(at('crl'), await authority.revocationList([]));
});
afterEach(() => rmSync(directory, { recursive: true }));

function install({ cert, key }: Pick<Identity, 'cert' | 'key'>): void {
  writeFileSync(at('crt'), cert);
  writeFileSync(at('key'), key, { mode: 0o600 });
}

describe('credentials', () => {
  it('are the contents of the files', async () => {
    const { serial } = await authority.issue();
    writeFileSync(at('crl'), await authority.revocationList([serial]));
    const { own, dial, ca, revoked } = await readCredentials(files);
    expect(own?.cert.toString()).toContain('BEGIN CERTIFICATE');
    expect(dial).toBe(own);
    expect(ca?.toString().trim()).toBe(authority.certificate);
    expect(revoked.size).toBe(1);
  });

  it('can trust a CA with a short key that has not issued them', async () => {
    appendFileSync(at('ca'), `\n${pem('CERTIFICATE', WEAK_CA)}`);
    await readCredentials(files);
  });

  it('can have a separate certificate for dialled connections', async () => {
    const other = await authority.issue();
    writeFileSync(at('dial'), other.cert + other.key, { mode: 0o600 });
    const pair = { certFile: at('dial'), keyFile: at('dial') };
    const { own, dial } = await readCredentials({ ...files, dialCertificate: pair });
    expect(dial?.key.equals(own!.key)).toBe(false);
  });

  it.each<[string, () => Promise<void> | void, RegExp]>([
    ['a file is not there', () => unlinkSync(at('crt')), /^open \S+crt: no such file or directory$/],
    ['a file is a directory', () => toDirectory('key'), /^open \S+key: is a directory, not a file$/],
    [
      'the key is of another certificate',
      async () => writeFileSync(at('key'), (await authority.issue()).key),
      /^tls: private key does not match public key: \S+key is not the key of \S+crt$/,
    ],
    ['the key is not PEM', () => writeFileSync(at('key'), 'x'), /^\S+key: expected a private key, .* nothing in PEM$/],
    [
      'the key is empty',
      () => writeFileSync(at('key'), ' \n'),
      /^\S+key: expected a private key, but the file is empty$/,
    ],
    [
      'the key is a request',
      () => writeFileSync(at('key'), pem('CERTIFICATE REQUEST')),
      /^\S+key: expected a private key, but the file holds certificate request$/,
    ],
    [
      'the key is corrupt',
      () => writeFileSync(at('key'), pem('PRIVATE KEY')),
      /^\S+key: the private key is corrupt or of an unsupported type$/,
    ],
    [
      'the key is encrypted',
      () => writeFileSync(at('key'), encrypted('pkcs8')),
      /^\S+key: the private key is encrypted, .* decrypt it with `openssl pkey -in \S+key -out NEW`$/,
    ],
    [
      'the key is encrypted in the traditional format',
      () => writeFileSync(at('key'), encrypted('sec1')),
      /^\S+key: the private key is encrypted/,
    ],
    [
      'key and certificate are exchanged',
      () => {
        renameSync(at('crt'), at('x'));
        renameSync(at('key'), at('crt'));
        renameSync(at('x'), at('key'));
      },
      /^\S+crt holds a private key and \S+key a certificate: exchange the two file names$/,
    ],
    [
      'a certificate is in binary form',
      () => writeFileSync(at('crt'), new X509Certificate(authority.certificate).raw),
      /^\S+crt: expected a certificate, .* convert it to PEM with `openssl x509 -inform der -in \S+crt -out NEW`$/,
    ],
    [
      'a key is in binary form',
      () => writeFileSync(at('key'), ec('prime256v1').privateKey.export({ type: 'pkcs8', format: 'der' })),
      /^\S+key: expected a private key, .* `openssl pkey -inform der/,
    ],
    [
      'the certificate has a key on a curve that clients reject',
      () => install({ cert: pem('CERTIFICATE', K1_CERT), key: pem('PRIVATE KEY', K1_KEY) }),
      /^\S+crt: the certificate has a key on the curve secp256k1, which TLS clients do not accept: have it made with P-256/,
    ],
    [
      'the key is too short',
      () => install({ cert: pem('CERTIFICATE', SHORT_CERT), key: pem('PRIVATE KEY', SHORT_KEY) }),
      /^\S+crt: the key of the certificate is too short: have it made with 2048 bits or more$/,
    ],
    [
      'the key of their CA is too short',
      () => {
        install(OF_WEAK_CA);
        writeFileSync(at('ca'), pem('CERTIFICATE', WEAK_CA));
      },
      /^\S+crt with \S+ca: the key of the CA is too short: it needs 2048 bits or more$/,
    ],
    [
      'no cipher suite fits their key',
      () => {
        files = { ...files, versions: { min: 'TLSv1.2', max: 'TLSv1.2', ciphers: 'ECDHE-RSA-AES128-GCM-SHA256' } };
      },
      /none of --cipher-suites fits/,
    ],
    ['a certificate is truncated', () => cut('crt'), /^\S+crt: is truncated$/],
    [
      'a certificate is corrupt',
      () => writeFileSync(at('crt'), pem('CERTIFICATE')),
      /^\S+crt: certificate 1 of 1 is corrupt$/,
    ],
    ['a CA is not PEM', () => writeFileSync(at('ca'), 'x'), /^\S+ca: expected a certificate/],
    [
      'the second CA is truncated',
      () => writeFileSync(at('ca'), authority.certificate + authority.certificate.slice(0, 99)),
      /is truncated/,
    ],
    [
      'the revocation list is truncated',
      async () => writeFileSync(at('crl'), (await authority.revocationList(['01'])).subarray(0, 99)),
      /^\S+crl: malformed/,
    ],
  ])('are rejected if %s', async (_, spoil, reason) => {
    await spoil();
    const { message } = await readCredentials(files).then(
      () => new Error('accepted'),
      (error: Error) => error,
    );
    expect(message).toMatch(reason);
    // The name of the directory is random.
    expect(message.replaceAll(directory, '')).not.toMatch(/routines|ERR_|asn1|0x/i);
  });

  it.skipIf(isWindows)('can have a key that every user can read, unless that is forbidden', async () => {
    chmodSync(at('key'), 0o644);
    await readCredentials(files);
    await expect(readCredentials({ ...files, readableKeys: false })).rejects.toThrow(
      /--allow-readable-key-files=false forbids that: run `chmod o-r \S+key`$/,
    );
    chmodSync(at('key'), 0o640);
    await readCredentials({ ...files, readableKeys: false });
  });

  it.each<[string, (text: string) => string | Buffer]>([
    ['in UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['in UTF-16 with wide spaces', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\n\u2003')}`, 'utf16le')],
    ['in UTF-16 without a byte-order mark', (text) => Buffer.from(text, 'utf16le').swap16()],
    ['with NUL and invalid UTF-8 around them', (text) => Buffer.from(`a\0b\0\xff\n${text}\0`, 'latin1')],
    ['with a byte-order mark and CRLF', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
    [
      'with text in a code page around them',
      (text) => Buffer.from(`subject=CN = x\nBag Attributes: b\u00fc\n${text}\nend`, 'latin1'),
    ],
    ['with headers in the blocks', (text) => text.replace(/(-BEGIN .*)$/gm, '$1\nComment: x\n')],
    ['indented', (text) => text.replace(/^/gm, '    ')],
    ['with spaces at the ends of lines', (text) => text.replace(/$/gm, '  ')],
    ['on one line', (text) => text.replaceAll('\n', ' ')],
    ['with written-out line ends', (text) => text.trim().replaceAll('\n', '\\n')],
  ])('are the same when their files are saved %s', async (_, save) => {
    const expected = await readCredentials(files);
    for (const name of ['crt', 'key', 'ca']) writeFileSync(at(name), save(readFileSync(at(name), 'utf8')));
    const list = (await authority.revocationList(['0a'])).toString('base64');
    writeFileSync(at('crl'), save(`-----BEGIN X509 CRL-----\n${list}\n-----END X509 CRL-----\n`));
    expect(await readCredentials(files)).toEqual({ ...expected, revoked: new Set(['A']) });
  });
});

function toDirectory(name: string): void {
  unlinkSync(at(name));
  mkdirSync(at(name));
}

function ec(namedCurve: string): { readonly publicKey: KeyObject; readonly privateKey: KeyObject } {
  return generateKeyPairSync('ec', { namedCurve });
}

function encrypted(type: 'pkcs8' | 'sec1'): string {
  const options = { type, format: 'pem', cipher: 'aes-256-cbc', passphrase: 'x' } as const;
  return ec('prime256v1').privateKey.export(options) as string;
}

/** @param base64  default: content that cannot be parsed */
function pem(label: string, base64 = 'AAAA'): string {
  return `-----BEGIN ${label}-----\n${base64}\n-----END ${label}-----\n`;
}

function cut(name: string): void {
  writeFileSync(at(name), '-----BEGIN CERTIFICATE-----\nMIIB');
}

describe('the credential reloader', () => {
  let check: () => Promise<void>;
  let nowMs: number;
  /** Runs in place of each pause in which changed files settle. The pause ends when it resolves. */
  let whileSettling: () => unknown;
  let makeOverdue: () => void;
  const logged: string[] = [];

  async function start(): Promise<CredentialReloader> {
    nowMs = Date.now();
    logged.length = 0;
    whileSettling = () => {};
    let callback: () => unknown = () => {};
    const clock: Clock = {
      now: () => nowMs,
      monotonic: () => nowMs,
      after(ms, then) {
        if (ms < 1000) void Promise.resolve(whileSettling()).then(then);
        else makeOverdue = then;
        return { cancel() {} };
      },
      every: (_, each) => {
        callback = each;
        return { cancel() {} };
      },
    };
    const log = (message: string, fields?: LogFields): void => {
      logged.push(`${message}${fields?.['error'] === undefined ? '' : `: ${String(fields['error'])}`}`);
    };
    const logger: Logger = { ...noopLogger, info: log, warn: log };
    const reloader = await CredentialReloader.start(files, { clock, logger });
    check = async () => {
      callback();
      await reloader.refresh();
    };
    return reloader;
  }

  const checks = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) await check();
  };

  it('keeps the previous certificates while the files together fail every handshake, but not the revocations', async () => {
    appendFileSync(at('ca'), `\n${pem('CERTIFICATE', WEAK_CA)}`);
    const reloader = await start();
    const { own } = reloader.current;
    install(OF_WEAK_CA);
    writeFileSync(at('crl'), await authority.revocationList(['0a']));
    await check();
    expect(reloader.current).toMatchObject({ own, revoked: new Set(['A']) });
    expect(reloader.hasInvalidFiles).toBe(true);
    expect(logged.join()).toContain('the key of the CA is too short');
    writeFileSync(at('ca'), authority.certificate);
    await check();
    expect(reloader.current.own?.cert.toString()).toContain(WEAK_CA_CERT.slice(0, 60));
    expect(reloader.hasInvalidFiles).toBe(false);
  });

  it('loads new files at the next check, once', async () => {
    const reloader = await start();
    const changes: unknown[] = [];
    reloader.onChange(() => changes.push(reloader.current));
    const first = reloader.current;
    await checks(3);
    expect(changes).toEqual([]);
    install(await authority.issue({ commonName: 'second' }));
    await reloader.refresh();
    expect(reloader.current).not.toBe(first);
    await checks(3);
    expect(changes).toEqual([reloader.current]);
    expect(logged.slice(1)).toEqual(['reloaded certificates']);
  });

  it.each([true, false])('with keepsAuthorities=%s renews the certificate, and the CAs otherwise', async (keeps) => {
    files = { ...files, keepsAuthorities: keeps };
    const reloader = await start();
    const first = reloader.current;
    writeFileSync(at('ca'), (await Authority.create('next root')).certificate);
    install(await authority.issue({ commonName: 'second' }));
    await reloader.refresh();
    expect(reloader.current.own).not.toEqual(first.own);
    expect(reloader.current.ca!.equals(first.ca!)).toBe(keeps);
  });

  it('keeps the previous certificates while the new ones are invalid, and logs it once', async () => {
    const reloader = await start();
    const first = reloader.current;
    const second = await authority.issue();
    writeFileSync(at('crt'), second.cert);
    await checks(4);
    expect(reloader.current).toBe(first);
    expect(logged.filter((line) => line.includes('keeping the previous certificates: tls: private key'))).toHaveLength(
      1,
    );
    writeFileSync(at('key'), second.key);
    await checks(2);
    expect(reloader.current.own?.key.toString()).toBe(second.key);
  });

  it('sees a change that is made while another check is in progress', async () => {
    const reloader = await start();
    const [second, list] = [await authority.issue(), await authority.revocationList(['0a'])];
    install(second);
    const later = new Promise<void>((resolve) => {
      whileSettling = async () => {
        whileSettling = () => {};
        // The check has passed the list by then.
        await setTimeout(20);
        writeFileSync(at('crl'), list);
        resolve(reloader.refresh());
      };
    });
    void reloader.refresh();
    await later;
    expect([...reloader.current.revoked]).toEqual(['A']);
  });

  it('does not use a list of CAs that is valid but still being written', async () => {
    const reloader = await start();
    const seen: unknown[] = [];
    reloader.onChange(() => seen.push(reloader.current.ca!.toString().match(/BEGIN/g)!.length));
    const rest = [authority.certificate, (await Authority.create('third')).certificate];
    writeFileSync(at('ca'), (await Authority.create('next')).certificate);
    whileSettling = () => rest.length > 0 && appendFileSync(at('ca'), rest.pop()!);
    await reloader.refresh();
    expect(seen).toEqual([3]);
  });

  it.each([
    ['crt', { own: false, ca: true, revoked: true }],
    ['ca', { own: true, ca: false, revoked: true }],
    ['crl', { own: true, ca: true, revoked: false }],
  ])('replaces the other parts while the file %s is invalid', async (name, expected) => {
    const reloader = await start();
    const before = reloader.current;
    install(await authority.issue());
    writeFileSync(at('ca'), (await Authority.create('next')).certificate);
    writeFileSync(at('crl'), await authority.revocationList(['0a']));
    cut(name);
    await reloader.refresh();
    const { own, ca, revoked } = reloader.current;
    expect({ own: own !== before.own, ca: ca !== before.ca, revoked: revoked !== before.revoked }).toEqual(expected);
  });

  it('lets nobody wait for a check that hangs, and uses its result when it ends', async () => {
    const reloader = await start();
    const first = reloader.current;
    install(await authority.issue());
    let resume = (): void => {};
    whileSettling = () =>
      new Promise<void>((resolve) => {
        resume = resolve;
        makeOverdue();
      });
    await Promise.all([reloader.refresh(), reloader.refresh()]);
    await reloader.refresh();
    expect(reloader.current).toBe(first);
    resume();
    await expect.poll(() => reloader.current).not.toBe(first);
  });

  it.skipIf(isWindows)('detects replaced symbolic links, as in a mounted Kubernetes secret', async () => {
    for (const name of ['crt', 'key']) {
      renameSync(at(name), at(`old-${name}`));
      symlinkSync(at(`old-${name}`), at(name));
    }
    const reloader = await start();
    const second = await authority.issue();
    for (const [name, content] of [
      ['crt', second.cert],
      ['key', second.key],
    ] as const) {
      writeFileSync(at(`new-${name}`), content, { mode: 0o600 });
      symlinkSync(at(`new-${name}`), at('link'));
      renameSync(at('link'), at(name));
    }
    await checks(2);
    expect(reloader.current.own?.cert.toString()).toBe(second.cert);
  });

  it.each([
    [3650, 181, []],
    [3650, 179, ['a CA expires soon']],
    [365, 120, []],
  ])('warns once a day if a CA for %i days has %i left: %j', async (days, left, warnings) => {
    const { cert } = await authority.issue({ fromMs: (left - days) * DAY_MS, untilMs: left * DAY_MS });
    install(await authority.issue({ untilMs: 100 * DAY_MS }));
    writeFileSync(at('ca'), cert);
    await start();
    await checks(3);
    expect(logged).toEqual(warnings);
  });

  it('warns of an expiring certificate once a day', async () => {
    install(await authority.issue({ untilMs: 3 * DAY_MS }));
    await start();
    expect(logged).toEqual(['a certificate expires soon']);
    await checks(3);
    expect(logged).toHaveLength(1);
    nowMs += DAY_MS;
    await check();
    nowMs += 3 * DAY_MS;
    await check();
    expect(logged).toEqual([
      'a certificate expires soon',
      'a certificate expires soon',
      'a certificate has expired: clients reject it until it is replaced',
    ]);
  });
});
