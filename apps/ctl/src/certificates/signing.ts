/*
 * The only file that loads the certificate library. Everything else uses the types of `node:crypto`.
 */
import 'reflect-metadata';
import { type KeyObject, randomBytes, webcrypto, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { Purpose } from '@kontiki/daemon/tls';
import * as x509 from '@peculiar/x509';
import { fromBER, OctetString, type Sequence } from 'asn1js';
import { isIssuedBy } from './chain.js';

/** Certificates are valid from so long ago, because the clock of a member may be behind, even by a time zone. */
export const BACKDATED_MS = 86_400_000;
const SEQUENCE_TAG = 0x30;
const HASH_BY_CURVE: Readonly<Record<string, readonly [curve: string, hash: string]>> = {
  prime256v1: ['P-256', 'SHA-256'],
  secp384r1: ['P-384', 'SHA-384'],
  secp521r1: ['P-521', 'SHA-512'],
};

export interface Signer {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
}

/** What a certificate is valid for. */
export interface Scope {
  /** Host names and IP addresses. */
  readonly hosts: readonly string[];
  readonly usages: readonly Purpose[];
}

/** A common name is a login, an organizational unit is only a label. */
export type Subject = { readonly CN: string } | { readonly OU: string };

interface Contents {
  readonly subject: x509.Name;
  readonly publicKey: KeyObject;
  /** Hexadecimal. Default: a random one. */
  readonly serialNumber?: string;
  /** Without the identifier of the issuer's key. */
  readonly extensions: readonly x509.Extension[];
}

/** A self-signed CA. Its path length is not limited, so that it can sign its successor. */
export function signAuthority(
  name: string,
  key: KeyObject,
  publicKey: KeyObject,
  untilMs: number,
): Promise<X509Certificate> {
  return sign({ subject: nameOf({ CN: name }), publicKey, extensions: authorityExtensions() }, { key }, untilMs);
}

export function signLeaf(
  leaf: Scope & { readonly subject: Subject; readonly publicKey: KeyObject },
  signer: Signer,
  untilMs: number,
): Promise<X509Certificate> {
  const extensions = [
    new x509.BasicConstraintsExtension(false, undefined, true),
    new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
    usagesExtension(leaf.usages),
    ...(leaf.hosts.length === 0 ? [] : [hostsExtension(leaf.hosts)]),
  ];
  return sign({ subject: nameOf(leaf.subject), publicKey: leaf.publicKey, extensions }, signer, untilMs);
}

/**
 * Signs the name, the public key and the extensions of a certificate anew.
 *
 * @param added  a certificate without an extended key usage has all usages, and keeps them
 * @param newKey  replaces the public key
 */
export function signAgain(
  old: X509Certificate,
  signer: Signer,
  untilMs: number,
  added?: Scope,
  newKey?: KeyObject,
): Promise<X509Certificate> {
  const { subjectName, extensions: all } = new x509.X509Certificate(new Uint8Array(old.raw));
  const extensions = all.flatMap((each): readonly x509.Extension[] => {
    if (each instanceof x509.AuthorityKeyIdentifierExtension) return [];
    if (each instanceof x509.SubjectKeyIdentifierExtension && newKey !== undefined) return [];
    if (each instanceof x509.ExtendedKeyUsageExtension) return [extended(each, usagesExtension(added?.usages ?? []))];
    return each instanceof x509.SubjectAlternativeNameExtension && added?.hosts.length ? [] : [each];
  });
  if (added?.hosts.length) {
    const names = all.find((each) => each instanceof x509.SubjectAlternativeNameExtension);
    const hosts = hostsExtension(added.hosts);
    extensions.push(extended(names ?? hosts, hosts));
  }
  const isSelfSigned = old.publicKey.equals(signer.certificate.publicKey);
  // Strict verifiers want these of a CA, and `openssl req -x509` leaves out the key usage.
  if (old.ca) extensions.push(...authorityExtensions().filter(({ type }) => !all.some((each) => each.type === type)));
  // Certificates may name their CA by its issuer and serial number, and OpenSSL then accepts no other.
  const keepsSerial = isSelfSigned || (old.ca && isIssuedBy(old, signer.certificate));
  const serial = keepsSerial && !/^(?:-|0+$)/.test(old.serialNumber) && { serialNumber: old.serialNumber };
  const contents = { subject: subjectName, publicKey: newKey ?? old.publicKey, extensions, ...serial };
  return sign(contents, isSelfSigned ? { key: signer.key } : signer, untilMs);
}

/** @param signer  without a certificate for a self-signed one */
async function sign(
  { subject, publicKey, extensions, serialNumber }: Contents,
  signer: Pick<Signer, 'key'> & Partial<Signer>,
  untilMs: number,
): Promise<X509Certificate> {
  const issuer = signer.certificate && new x509.X509Certificate(new Uint8Array(signer.certificate.raw));
  const spki = new Uint8Array(publicKey.export({ type: 'spki', format: 'der' }));
  const ownId = await keyIdExtension(extensions, spki);
  const issuerId = issuer && (await keyIdExtension(issuer.extensions, issuer.publicKey.rawData));
  const algorithm = algorithmOf(signer.key);
  const pkcs8 = signer.key.export({ type: 'pkcs8', format: 'der' });
  const serial = randomBytes(16);
  // Positive, and of its full length.
  serial[0] = (serial[0]! & 0x3f) | 0x40;
  const signed = await x509.X509CertificateGenerator.create({
    serialNumber: serialNumber ?? serial.toString('hex'),
    subject,
    issuer: issuer?.subjectName ?? subject,
    notBefore: new Date(Date.now() - BACKDATED_MS),
    notAfter: new Date(untilMs),
    publicKey: spki,
    signingKey: await webcrypto.subtle.importKey('pkcs8', pkcs8, algorithm, false, ['sign']),
    signingAlgorithm: algorithm,
    extensions: [
      ...extensions.filter((each) => each !== ownId),
      ownId,
      new x509.AuthorityKeyIdentifierExtension((issuerId ?? ownId).keyId),
    ],
  });
  return new X509Certificate(Buffer.from(signed.rawData));
}

/** The identifier that a certificate has for its key, or else the usual one. */
async function keyIdExtension(
  extensions: readonly x509.Extension[],
  spki: ArrayBuffer | Uint8Array<ArrayBuffer>,
): Promise<x509.SubjectKeyIdentifierExtension> {
  const present = extensions.find((each) => each instanceof x509.SubjectKeyIdentifierExtension);
  return present ?? x509.SubjectKeyIdentifierExtension.create(spki);
}

function algorithmOf({ asymmetricKeyType: type, asymmetricKeyDetails: details }: KeyObject) {
  if (type === 'rsa') return { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' };
  if (type === 'ed25519') return { name: 'Ed25519' };
  const [namedCurve, hash] = HASH_BY_CURVE[details?.namedCurve ?? ''] ?? [];
  if (namedCurve !== undefined) return { name: 'ECDSA', namedCurve, hash };
  const kind = details?.namedCurve ?? type;
  throw new Error(`the CA has a key of the kind ${kind}, which etcd does not accept: use RSA, P-256, P-384 or Ed25519`);
}

function nameOf(subject: Subject): x509.Name {
  // As a plain string, the library would read `#` and `\` as syntax.
  return new x509.Name(Object.entries(subject).map(([type, utf8String]) => ({ [type]: [{ utf8String }] })));
}

function authorityExtensions(): readonly x509.Extension[] {
  const { keyCertSign, cRLSign } = x509.KeyUsageFlags;
  return [
    new x509.BasicConstraintsExtension(true, undefined, true),
    new x509.KeyUsagesExtension(keyCertSign | cRLSign, true),
  ];
}

function usagesExtension(usages: readonly Purpose[]): x509.Extension {
  return new x509.ExtendedKeyUsageExtension([...new Set(usages)].map((usage) => x509.ExtendedKeyUsage[`${usage}Auth`]));
}

function hostsExtension(hosts: readonly string[]): x509.Extension {
  const names = [...new Set(hosts)].map((value) => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const);
  return new x509.SubjectAlternativeNameExtension(names);
}

/**
 * Adds the items of one extension to another of its type. The present items are copied byte for byte, because the
 * library drops the kinds of names that it does not know.
 */
function extended(present: x509.Extension, added: x509.Extension): x509.Extension {
  const items = [present, added].flatMap(({ value }) => (fromBER(value).result as Sequence).valueBlock.value);
  const unique = new Map(items.map(({ valueBeforeDecodeView: data }) => [Buffer.from(data).toString('hex'), data]));
  // A `Sequence` would encode its items anew. But for its tag, it is an octet string of their bytes.
  const sequence = new Uint8Array(new OctetString({ valueHex: Buffer.concat([...unique.values()]) }).toBER());
  sequence[0] = SEQUENCE_TAG;
  return new x509.Extension(present.type, present.critical, sequence);
}
