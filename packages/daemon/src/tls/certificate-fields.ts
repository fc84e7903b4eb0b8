import type { X509Certificate } from 'node:crypto';
import { type Extensions, readExtensions } from './certificate-extensions.js';
import { checkKey, checkName, checkValidity } from './certificate-syntax.js';
import { Tag } from './der.js';
import { DerCursor } from './der-cursor.js';

/** What the verification of a chain needs of a certificate. @see RFC 5280 §4 */
export interface CertificateFields extends Extensions {
  readonly x509: X509Certificate;
  /** Encoded names. */
  readonly subject: Buffer;
  readonly issuer: Buffer;
  readonly publicKeyInfo: Buffer;
  readonly isVersion3: boolean;
  readonly hasSecureSignature: boolean;
}

/** RSA and ECDSA with SHA-256, SHA-384 or SHA-512, and Ed25519. */
const SIGNATURES = new Set([
  ...[11, 12, 13].map((n) => `1.2.840.113549.1.1.${n}`),
  ...[2, 3, 4].map((n) => `1.2.840.10045.4.3.${n}`),
  '1.3.101.112',
]);
const RSA_PSS = '1.2.840.113549.1.1.10';
/** SHA-256, SHA-384 and SHA-512, with their lengths in bytes. */
const PSS_HASHES = new Map([32, 48, 64].map((bytes, i) => [`2.16.840.1.101.3.4.2.${i + 1}`, bytes]));

/** Tags of the optional fields of a certificate, and of the parameters of RSA-PSS. */
const Field = { Version: 0xa0, IssuerId: 0x81, SubjectId: 0x82, Extensions: 0xa3 } as const;
const Pss = { Hash: 0xa0, Mask: 0xa1, Salt: 0xa2 } as const;

/**
 * Reads a certificate in one pass, so that what is checked is what is used.
 *
 * @param isStrict  accepts only what etcd could parse. Without it, `kontikictl` describes and renews other certificates
 * @throws Error that names the invalid part
 * @see RFC 5280 §4.1
 */
export function readFields(
  x509: X509Certificate,
  { isStrict = false }: { readonly isStrict?: boolean } = {},
): CertificateFields {
  const certificate = new DerCursor(x509.raw, isStrict).enterLast();
  const fields = certificate.enter();
  const version = 1 + (fields.optional(Field.Version)?.int64() ?? 0);
  fields.expect(version >= 1 && version <= 3, 'invalid version');
  fields.expect(fields.integer() >= 0n, 'negative serial number');
  const algorithm = fields.enter();
  fields.expect(Buffer.compare(algorithm.bytes, certificate.enter().bytes) === 0, 'two different signature algorithms');
  const hasSecureSignature = isSecure(algorithm);
  const [issuer, validity, subject, key] = [fields.enter(), fields.enter(), fields.enter(), fields.enter()];
  if (isStrict) {
    checkName(issuer);
    checkValidity(validity, x509);
    checkName(subject);
    checkKey(key, x509);
  }
  const isVersion3 = version >= 3;
  // etcd ignores the extensions of earlier versions. Their restrictions apply here all the same.
  const optional = new DerCursor(fields.unread, isStrict && isVersion3);
  optional.optional(Field.IssuerId);
  optional.optional(Field.SubjectId);
  while (!optional.isStrict && optional.hasMore && !optional.isAt(Field.Extensions)) optional.next();
  return {
    ...readExtensions(optional.hasMore ? optional.enter(Field.Extensions).enterLast() : undefined, isVersion3),
    x509,
    subject: Buffer.from(subject.bytes),
    issuer: Buffer.from(issuer.bytes),
    publicKeyInfo: Buffer.from(key.bytes),
    isVersion3,
    hasSecureSignature,
  };
}

function isSecure(algorithm: DerCursor): boolean {
  const type = algorithm.objectId();
  if (type !== RSA_PSS) {
    if (algorithm.hasMore) algorithm.next();
    return SIGNATURES.has(type);
  }
  // The defaults of these fields are those of SHA-1. etcd needs the same hash for the mask, and a salt of its length.
  const parameters = algorithm.enter();
  const [hash, mask, salt] = [Pss.Hash, Pss.Mask, Pss.Salt].map((tag) => parameters.optional(tag));
  if (hash === undefined || mask === undefined || salt === undefined) return false;
  const generator = mask.enterLast();
  generator.next();
  const saltBytes = salt.int64();
  return [hash.enterLast(), generator.enter()].every(
    (each) => PSS_HASHES.get(each.objectId()) === saltBytes && (!each.hasMore || each.isAt(Tag.Null)),
  );
}
