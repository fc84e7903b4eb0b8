import { generateKeyPairSync, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpsServer, get } from 'node:https';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type ConnectionOptions, connect, createServer as createTlsServer } from 'node:tls';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CredentialReloader } from './credential-reloader.js';
import { der, derInteger, derObjectId, derTime, Tag } from './der.js';
import { TlsHandshaker } from './handshaker.js';
import { trustOnly } from './trust-only.js';

interface Issued {
  readonly name: Buffer;
  readonly key: KeyObject;
  readonly pem: string;
}

interface Variation {
  readonly hash?: 'sha1' | 'sha224' | 'sha256';
  readonly isExpired?: boolean;
  readonly isVersion1?: boolean;
  readonly rsaBits?: number;
}

const DAY_MS = 86_400_000;
const ALGORITHMS = { sha1: '1.2.840.10045.4.1', sha224: '1.2.840.10045.4.3.1', sha256: '1.2.840.10045.4.3.2' };
const TRUE = der(Tag.Boolean, Buffer.of(0xff));
const seq = (...parts: Buffer[]): Buffer => der(Tag.Sequence, ...parts);
const extension = (id: string, value: Buffer, isCritical = false): Buffer =>
  seq(derObjectId(id), ...(isCritical ? [TRUE] : []), der(Tag.OctetString, value));
const nameOf = (name: string): Buffer =>
  seq(der(Tag.Set, seq(derObjectId('2.5.4.3'), der(Tag.Utf8String, Buffer.from(name)))));
const ca = (...pathLength: number[]): Buffer =>
  extension('2.5.29.19', seq(TRUE, ...pathLength.map((n) => derInteger(Buffer.of(n)))), true);
const keyUsage = (bits: number): Buffer => extension('2.5.29.15', der(Tag.BitString, Buffer.of(0, bits)), true);
const usages = (...ids: string[]): Buffer => extension('2.5.29.37', seq(...ids.map(derObjectId)));
const dns = (name: string): Buffer => der(0x82, Buffer.from(name));
const email = (name: string): Buffer => der(0x81, Buffer.from(name));
const uri = (name: string): Buffer => der(0x86, Buffer.from(name));
const ip = (...bytes: number[]): Buffer => der(0x87, Buffer.from(bytes));
const names = (...more: Buffer[]): Buffer => extension('2.5.29.17', seq(ip(127, 0, 0, 1), ...more));
const permits = (base: Buffer, isCritical = true): Buffer =>
  extension('2.5.29.30', seq(der(0xa0, seq(base))), isCritical);
const excludes = (base: Buffer): Buffer => extension('2.5.29.30', seq(der(0xa1, seq(base))), true);
const UNKNOWN = extension('1.2.3.4', seq(), true);
const CODE_SIGNING = usages('1.3.6.1.5.5.7.3.3');

let serial = 0;
function issue(commonName: string, by: Issued | undefined, extensions: Buffer[], variation: Variation = {}): Issued {
  const { hash = 'sha256', isExpired, isVersion1, rsaBits } = variation;
  const { publicKey, privateKey: key } = rsaBits
    ? generateKeyPairSync('rsa', { modulusLength: rsaBits })
    : generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const name = nameOf(commonName);
  const algorithm = seq(derObjectId(ALGORITHMS[hash]));
  const signed = seq(
    ...(isVersion1 ? [] : [der(0xa0, derInteger(Buffer.of(2)))]),
    derInteger(Buffer.of(++serial >> 8, serial & 0xff)),
    algorithm,
    by?.name ?? name,
    seq(derTime(Date.now() - 2 * DAY_MS), derTime(Date.now() + (isExpired ? -DAY_MS : DAY_MS))),
    name,
    publicKey.export({ type: 'spki', format: 'der' }),
    ...(isVersion1 ? [] : [der(0xa3, seq(...extensions))]),
  );
  const whole = seq(signed, algorithm, der(Tag.BitString, Buffer.of(0), sign(hash, signed, by?.key ?? key)));
  const lines = whole.toString('base64').replace(/.{1,64}/g, '$&\n');
  return { name, key, pem: `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n` };
}

interface Case {
  readonly trusted: readonly Issued[];
  readonly sent: readonly Issued[];
}

const root = issue('root', undefined, [ca()]);
const middle = issue('middle', root, [ca()]);
const sister = issue('sister', root, [ca()]);
const leaf = (by: Issued | undefined, more: Buffer[] = [], variation?: Variation): Issued =>
  issue('alice.admin', by, [names(), ...more], variation);
const ofRoot = (more: Buffer[], variation?: Variation): Case => ({
  trusted: [root],
  sent: [leaf(root, more, variation)],
});
const pinned = (own: Issued): Case => ({ trusted: [own], sent: [own] });
function ofAnchor(extensions: Buffer[], variation?: Variation, ...alternatives: Buffer[]): Case {
  const anchor = issue('anchor', undefined, extensions, variation);
  return { trusted: [anchor], sent: [issue('alice.admin', anchor, [names(...alternatives)])] };
}
function through(extensions: Buffer[], variation?: Variation, anchor = root): Case {
  const between = issue('between', anchor, extensions, variation);
  return { trusted: [anchor], sent: [leaf(between), between] };
}
const constrained = (constraint: Buffer, ...alternatives: Buffer[]): Case =>
  ofAnchor([ca(), constraint], {}, ...alternatives);

const OK = /^admitted$/;
const STRANGER = /unknown authority/;
const EXPIRED = /expired/;
const NO_CA = /not authorized to sign other/;
const NAME = /not authorized to sign for this name/;
const USAGE = /incompatible key usage/;

const CASES: readonly (readonly [string, RegExp, Case])[] = [
  ['a leaf of the root', OK, ofRoot([])],
  ['a chain to the root', OK, through([ca()])],
  ['a chain in disorder', OK, { trusted: [root], sent: [leaf(middle), sister, root, middle] }],
  ['a chain without its intermediate CA', STRANGER, { trusted: [root], sent: [leaf(middle)] }],
  ['a leaf of a trusted intermediate CA', OK, { trusted: [middle], sent: [leaf(middle)] }],
  ['a leaf of its sister', STRANGER, { trusted: [middle], sent: [leaf(sister), sister, root, middle] }],
  ['a leaf of its root', STRANGER, { trusted: [middle], sent: [leaf(root), root] }],
  ['a leaf of its namesake', STRANGER, { trusted: [middle], sent: [leaf(issue('middle', root, [ca()])), middle] }],
  ['a chain of a namesake', STRANGER, { ...through([ca()], {}, issue('root', undefined, [ca()])), trusted: [root] }],
  ['a pinned leaf', OK, pinned(leaf(middle))],
  ['a pinned leaf that is self-signed', OK, pinned(leaf(undefined, [keyUsage(0xa0)]))],
  ['a pinned leaf that has expired', EXPIRED, pinned(leaf(middle, [], { isExpired: true }))],
  ['a namesake of a pinned leaf', STRANGER, { trusted: [leaf(middle)], sent: [leaf(middle), middle] }],
  ['a leaf of a pinned leaf', NO_CA, ofAnchor([names()])],
  ['RSA without digitalSignature', OK, ofRoot([keyUsage(0x30)], { rsaBits: 2048 })],
  ['anyExtendedKeyUsage', OK, ofRoot([usages('2.5.29.37.0')])],
  ['another nsCertType', OK, ofRoot([extension('2.16.840.1.113730.1.1', der(Tag.BitString, Buffer.of(5, 0x20)))])],
  ['another extended key usage', USAGE, ofRoot([CODE_SIGNING])],
  ['another extended key usage of the CA', USAGE, through([ca(), CODE_SIGNING])],
  ['an expired leaf', EXPIRED, ofRoot([keyUsage(0x80)], { isExpired: true })],
  ['an expired intermediate CA', EXPIRED, through([ca()], { isExpired: true })],
  ['an expired anchor', EXPIRED, ofAnchor([ca()], { isExpired: true })],
  ['an unknown critical extension', /critical/, ofRoot([UNKNOWN])],
  ['an unknown critical extension of the CA', /critical/, through([ca(), UNKNOWN])],
  ['a duplicate extension', /malformed/, ofRoot([CODE_SIGNING, usages('2.5.29.37.0')])],
  ['SHA-224', /insecure/, ofRoot([], { hash: 'sha224' })],
  ['SHA-1 in the chain', /insecure/, through([ca()], { hash: 'sha1' })],
  ['an anchor with SHA-1', OK, ofAnchor([ca()], { hash: 'sha1' })],
  ['an anchor without basic constraints', NO_CA, ofAnchor([keyUsage(0x04)])],
  ['an anchor without keyCertSign', NO_CA, ofAnchor([ca(), keyUsage(0x80)])],
  ['an anchor of version 1', OK, ofAnchor([], { isVersion1: true })],
  ['an intermediate of version 1', NO_CA, through([], { isVersion1: true })],
  ['an intermediate that is no CA', NO_CA, through([extension('2.5.29.19', seq())])],
  ['the longest path', OK, through([ca(0)], {}, issue('short', undefined, [ca(1)]))],
  ['a longer path', /path length/, through([ca()], {}, issue('short', undefined, [ca(0)]))],
  ['a required policy', /policy/, through([ca(), extension('2.5.29.36', seq(der(0x80, Buffer.of(0))))])],
  ['a common name outside the permitted domain', OK, constrained(permits(dns('a.test')))],
  ['a permitted host', OK, constrained(permits(dns('a.test')), dns('X.a.test'))],
  ['another host', NAME, constrained(permits(dns('a.test')), dns('a.test'), dns('xa.test'))],
  ['an excluded host', NAME, constrained(excludes(dns('a.test')), dns('x.A.test'))],
  ['an excluded host with a final dot', NAME, constrained(excludes(dns('a.test')), dns('a.test.'))],
  ['a wildcard for an excluded host', NAME, constrained(excludes(dns('x.a.test')), dns('*.a.test'))],
  ['a permitted address', OK, constrained(permits(ip(127, 0, 0, 0, 255, 0, 0, 0)))],
  ['another address', NAME, through([ca(), permits(ip(10, 0, 0, 0, 255, 0, 0, 0))])],
  ['a permitted mailbox', OK, constrained(permits(email('a.test')), email('x@a.test'))],
  ['another mailbox', NAME, constrained(permits(email('a.test')), email('x@b.test'))],
  ['a permitted URI', OK, constrained(permits(uri('a.test')), uri('spiffe://a.test/x'))],
  ['another URI', NAME, constrained(permits(uri('a.test')), uri('spiffe://a.test@b.test/x'))],
  ['a permitted subject', OK, constrained(permits(der(0xa4, nameOf('Alice.admin')), false))],
  ['another subject', NAME, constrained(permits(der(0xa4, nameOf('bob')), false))],
];

const VERSIONS = { min: 'TLSv1.2', max: 'TLSv1.3', ciphers: 'DEFAULT' } as const;
const own = leaf(root);
const pemOf = (all: readonly Issued[]): string => all.map(({ pem }) => pem).join('');
const keyOf = ({ key }: Issued): string => key.export({ type: 'pkcs8', format: 'pem' }).toString();
/** The other side presents whatever it has. */
const identityOf = ({ sent }: Case) => ({ cert: pemOf(sent), key: keyOf(sent[0]!), ciphers: 'DEFAULT@SECLEVEL=0' });

async function openHandshaker({ trusted }: Case): Promise<TlsHandshaker> {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-chain-'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(directory, name), text, { mode: 0o600 });
    return join(directory, name);
  };
  const shared = { clock: systemClock, logger: noopLogger };
  const credentials = await CredentialReloader.start(
    {
      certificate: { certFile: write('crt', own.pem), keyFile: write('key', keyOf(own)) },
      dialCertificate: undefined,
      trustedCaFile: write('ca', pemOf(trusted)),
      crlFile: undefined,
      readableKeys: false,
      versions: VERSIONS,
    },
    shared,
  );
  onTestFinished(() => {
    credentials.stop();
    rmSync(directory, { recursive: true });
  });
  return new TlsHandshaker({
    ...shared,
    side: { allowedNames: undefined, checkAddress: false },
    credentials,
    versions: VERSIONS,
    protocols: ['h2'],
    verifyServers: true,
    dns: { reverse: async () => [], lookup: async () => [] },
  });
}

async function listen(server: Server): Promise<{ readonly host: string; readonly port: number }> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

async function visit(handshaker: TlsHandshaker, options: ConnectionOptions) {
  let session: Buffer | undefined;
  let verdict = Promise.resolve('');
  let isResumed = false;
  const server = createServer((socket) => {
    verdict = new Promise((refused) =>
      handshaker.accept(socket, {
        refused,
        secured(secure) {
          isResumed = secure.isSessionReused();
          secure.on('error', () => {}).end('hello');
          refused('admitted');
        },
      }),
    );
  });
  const client = connect({ ...(await listen(server)), ca: root.pem, ...options });
  client.on('session', (ticket) => (session = ticket)).on('error', () => {});
  await new Promise((resolve) => client.resume().once('close', resolve));
  return { verdict: await verdict, session, isResumed };
}

describe.each(CASES)('%s', (_, expected, chain) => {
  it(`of a client: ${expected.source}`, async () => {
    expect((await visit(await openHandshaker(chain), identityOf(chain))).verdict).toMatch(expected);
  });

  it(`of a server: ${expected.source}`, async () => {
    const handshaker = await openHandshaker(chain);
    const server = createTlsServer(identityOf(chain), (secure) => {
      secure.on('error', () => {}).once('data', () => secure.end('admitted'));
    });
    const socket = handshaker.connect(await listen(server));
    socket.write('request');
    expect(await once(socket, 'data').then(String, String)).toMatch(expected);
  });

  it(`of a server that a tool calls: ${expected.source}`, async () => {
    const server = createHttpsServer(identityOf(chain), (_, response) => response.end('admitted'));
    const request = get({ ...(await listen(server)), ...trustOnly(Buffer.from(pemOf(chain.trusted))) });
    const answer = once(request, 'response').then(([response]) => text(response), String);
    expect(await answer).toMatch(expected);
  });
});

it('a tool learns that the CA is unknown, whatever else OpenSSL objects to', async () => {
  const address = await listen(createHttpsServer(identityOf(ofRoot([usages('2.5.29.37.0')]))));
  const request = get({ ...address, ...trustOnly(Buffer.from(sister.pem)) });
  expect(await once(request, 'error')).toMatchObject([{ code: 'UNABLE_TO_GET_ISSUER_CERT' }]);
});

it('a tool verifies the name of a trusted server', async () => {
  const address = await listen(createHttpsServer(identityOf(ofRoot([]))));
  const request = get({ ...address, ...trustOnly(Buffer.from(root.pem)), servername: 'other.test' });
  expect(await once(request, 'error')).toMatchObject([{ code: 'ERR_TLS_CERT_ALTNAME_INVALID' }]);
});

describe.each(['TLSv1.2', 'TLSv1.3'] as const)('a resumed session of %s', (maxVersion) => {
  it('is admitted, although it lacks the intermediate CA', async () => {
    const chain = through([ca()]);
    const handshaker = await openHandshaker(chain);
    const { session } = await visit(handshaker, { ...identityOf(chain), maxVersion });
    expect(await visit(handshaker, { session, maxVersion })).toMatchObject({ verdict: 'admitted', isResumed: true });
  });

  it('does not admit a chain that was refused', async () => {
    const chain = through([ca()], { hash: 'sha224' });
    const handshaker = await openHandshaker(chain);
    const { session } = await visit(handshaker, { ...identityOf(chain), maxVersion });
    expect((await visit(handshaker, { session, maxVersion })).verdict).not.toBe('admitted');
  });
});
