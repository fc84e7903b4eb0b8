import type { X509Certificate } from 'node:crypto';
import { derObjectId, type Element, readDer, Tag } from './der.js';
import { hasKnownForm } from './general-names.js';

/** What the verification of a chain needs of a certificate, and Node does not tell. @see RFC 5280 §4 */
export interface CertificateFields {
  readonly x509: X509Certificate;
  /** Encoded names. */
  readonly subject: Buffer;
  readonly issuer: Buffer;
  readonly publicKeyInfo: Buffer;
  readonly isVersion3: boolean;
  readonly hasSecureSignature: boolean;
  /** `undefined` for versions 1 and 2, which cannot say it. */
  readonly isCa: boolean | undefined;
  /** How many intermediate CAs may follow. */
  readonly maxPathLength: number;
  /** Whether the key usage, if there is one, includes signing certificates. */
  readonly maySignCertificates: boolean;
  /** What the extended key usage, if there is one, allows. */
  readonly purposes: Readonly<Record<Purpose, boolean>>;
  readonly alternativeNames: readonly Element[];
  readonly nameConstraints: NameConstraints | undefined;
  readonly requiresPolicy: boolean;
  /** The encoded extensions about policies. */
  readonly policies: Readonly<Record<'asserted' | 'mappings' | 'constraints', Uint8Array | undefined>>;
  readonly hasUnknownCriticalExtension: boolean;
}

export type Purpose = 'client' | 'server';

export interface NameConstraints {
  readonly permitted: readonly Element[];
  readonly excluded: readonly Element[];
}

interface Extension {
  readonly isCritical: boolean;
  readonly value: Uint8Array;
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const id = (dotted: string): string => hex(derObjectId(dotted).subarray(2));

const EXTENSIONS = {
  keyUsage: id('2.5.29.15'),
  subjectAltName: id('2.5.29.17'),
  basicConstraints: id('2.5.29.19'),
  nameConstraints: id('2.5.29.30'),
  policyConstraints: id('2.5.29.36'),
  extendedKeyUsage: id('2.5.29.37'),
  crlDistributionPoints: id('2.5.29.31'),
  certificatePolicies: id('2.5.29.32'),
  policyMappings: id('2.5.29.33'),
  inhibitAnyPolicy: id('2.5.29.54'),
};
const KNOWN_EXTENSIONS = new Set(Object.values(EXTENSIONS));
const USAGES = { any: id('2.5.29.37.0'), server: id('1.3.6.1.5.5.7.3.1'), client: id('1.3.6.1.5.5.7.3.2') };
const KEY_CERT_SIGN = 0x04;

/** RSA and ECDSA with SHA-256, SHA-384 or SHA-512, and Ed25519. */
const SIGNATURES = new Set([
  ...[11, 12, 13].map((n) => id(`1.2.840.113549.1.1.${n}`)),
  ...[2, 3, 4].map((n) => id(`1.2.840.10045.4.3.${n}`)),
  id('1.3.101.112'),
]);
const RSA_PSS = id('1.2.840.113549.1.1.10');
/** SHA-256, SHA-384 and SHA-512, with their lengths in bytes. */
const PSS_HASHES = new Map([32, 48, 64].map((bytes, i) => [id(`2.16.840.1.101.3.4.2.${i + 1}`), bytes]));

/** Tags of optional fields: `[0]` to `[3]` with elements inside, and `[0]` with a plain value. */
const Field = { First: 0xa0, Second: 0xa1, Third: 0xa2, Extensions: 0xa3, FirstPlain: 0x80 } as const;

/** @throws Error if the certificate or an extension that matters is malformed */
export function readFields(x509: X509Certificate): CertificateFields {
  const fields = inside(sequence(x509.raw)[0]);
  const hasVersion = fields[0]?.tag === Field.First;
  const isVersion3 = hasVersion && integer(inside(fields[0], Field.First)[0]) >= 2;
  const [, algorithm, issuer, , subject, publicKeyInfo, ...optional] = fields.slice(hasVersion ? 1 : 0);
  const extensions = readExtensions(optional);
  const list = (name: keyof typeof EXTENSIONS): readonly Element[] | undefined => {
    const extension = extensions.get(EXTENSIONS[name]);
    return extension && sequence(extension.value);
  };
  const basic = list('basicConstraints');
  const pathLength = basic?.find(({ tag }) => tag === Tag.Integer);
  const keyUsage = extensions.get(EXTENSIONS.keyUsage);
  const usages = list('extendedKeyUsage')?.map(objectId);
  const allows = (usage: string): boolean => usages?.some((each) => each === usage || each === USAGES.any) ?? true;
  const constraints = list('nameConstraints');
  const nameConstraints = constraints && readConstraints(constraints);
  const alternativeNames = list('subjectAltName') ?? [];
  const isUnderstood = (name: string): boolean => {
    if (name === EXTENSIONS.subjectAltName) return !isVersion3 || alternativeNames.some(hasKnownForm);
    if (name !== EXTENSIONS.nameConstraints) return KNOWN_EXTENSIONS.has(name);
    return !isVersion3 || [...nameConstraints!.permitted, ...nameConstraints!.excluded].every(hasKnownForm);
  };
  return {
    x509,
    isVersion3,
    subject: Buffer.from(contentsOf(subject, Tag.Sequence)),
    issuer: Buffer.from(contentsOf(issuer, Tag.Sequence)),
    publicKeyInfo: Buffer.from(contentsOf(publicKeyInfo, Tag.Sequence)),
    hasSecureSignature: isSecure(inside(algorithm)),
    isCa: isVersion3 || basic !== undefined ? isTrue(basic?.[0]) : undefined,
    maxPathLength: pathLength === undefined ? Number.POSITIVE_INFINITY : integer(pathLength),
    maySignCertificates:
      keyUsage === undefined || ((contentsOf(readDer(keyUsage.value)[0], Tag.BitString)[1] ?? 0) & KEY_CERT_SIGN) !== 0,
    purposes: { client: allows(USAGES.client), server: allows(USAGES.server) },
    alternativeNames,
    nameConstraints,
    policies: {
      asserted: extensions.get(EXTENSIONS.certificatePolicies)?.value,
      mappings: extensions.get(EXTENSIONS.policyMappings)?.value,
      constraints: extensions.get(EXTENSIONS.policyConstraints)?.value,
    },
    requiresPolicy: list('policyConstraints')?.some(({ tag }) => tag === Field.FirstPlain) ?? false,
    hasUnknownCriticalExtension: [...extensions].some(([name, each]) => each.isCritical && !isUnderstood(name)),
  };
}

/** Node's `subjectAltName` throws for an empty list, which etcd accepts. @throws Error if they are malformed */
export function readAlternativeNames(x509: X509Certificate): readonly Element[] {
  const extension = readExtensions(inside(sequence(x509.raw)[0])).get(EXTENSIONS.subjectAltName);
  return extension === undefined ? [] : sequence(extension.value);
}

function readExtensions(fields: readonly Element[]): ReadonlyMap<string, Extension> {
  const field = fields.find(({ tag }) => tag === Field.Extensions);
  const extensions = new Map<string, Extension>();
  for (const extension of field === undefined ? [] : sequence(field.contents)) {
    const parts = inside(extension);
    const name = objectId(parts[0]);
    if (extensions.has(name)) throw new Error('duplicate extension');
    extensions.set(name, { isCritical: isTrue(parts[1]), value: contentsOf(parts.at(-1), Tag.OctetString) });
  }
  return extensions;
}

function readConstraints(fields: readonly Element[]): NameConstraints {
  const subtrees = (tag: number): readonly Element[] =>
    fields
      .filter((field) => field.tag === tag)
      .flatMap(({ contents }) => readDer(contents))
      .map((subtree) => {
        const [base, ...distances] = inside(subtree);
        if (base === undefined || distances.length > 0) throw new Error('unsupported name constraint');
        return base;
      });
  if (fields.some(({ tag }) => tag !== Field.First && tag !== Field.Second)) throw new Error('invalid name constraint');
  return { permitted: subtrees(Field.First), excluded: subtrees(Field.Second) };
}

function isSecure([algorithm, parameters]: readonly Element[]): boolean {
  if (objectId(algorithm) !== RSA_PSS) return SIGNATURES.has(objectId(algorithm));
  // The defaults of these fields are those of SHA-1. etcd needs the same hash for the mask, and a salt of its length.
  const [hash, mask, salt] = inside(parameters);
  if (hash?.tag !== Field.First || mask?.tag !== Field.Second || salt?.tag !== Field.Third) return false;
  const hashes = [sequence(hash.contents), inside(sequence(mask.contents)[1])];
  const saltBytes = integer(readDer(salt.contents)[0]);
  return hashes.every(
    ([name, more]) => PSS_HASHES.get(objectId(name)) === saltBytes && (more?.tag ?? Tag.Null) === Tag.Null,
  );
}

function contentsOf(element: Element | undefined, tag: number): Uint8Array {
  if (element?.tag !== tag) throw new Error('malformed DER: unexpected type');
  return element.contents;
}

function inside(element: Element | undefined, tag: number = Tag.Sequence): readonly Element[] {
  return readDer(contentsOf(element, tag));
}

function sequence(bytes: Uint8Array): readonly Element[] {
  const [whole, ...more] = readDer(bytes);
  if (more.length > 0) throw new Error('malformed DER: trailing data');
  return inside(whole);
}

function objectId(element: Element | undefined): string {
  return hex(contentsOf(element, Tag.ObjectId));
}

function integer(element: Element | undefined): number {
  const digits = contentsOf(element, Tag.Integer);
  if (!(digits[0]! < 0x80)) throw new Error('malformed DER: negative number');
  return digits.reduce((sum, digit) => sum * 256 + digit, 0);
}

function isTrue(element: Element | undefined): boolean {
  return element?.tag === Tag.Boolean && element.contents.some((byte) => byte !== 0);
}
