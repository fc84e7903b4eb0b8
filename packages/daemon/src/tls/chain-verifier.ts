import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Purpose } from './certificate-extensions.js';
import { type CertificateFields, readFields } from './certificate-fields.js';
import { allowsNames } from './name-constraints.js';
import { pemBlocks } from './pem.js';

export type ChainVerdict =
  /** `intermediates` are the CAs between the certificate and `anchor`, the one of the CA file. */
  | { readonly kind: 'trusted'; readonly intermediates: readonly X509Certificate[]; readonly anchor: X509Certificate }
  | { readonly kind: 'rejected'; readonly reason: string };

export interface VerifyOptions {
  readonly purpose: Purpose;
  readonly nowMs: number;
  /** A resumed session has only the first certificate of its chain. */
  readonly isResumed: boolean;
}

/** Certificates that are tried as issuers for one chain. */
const MAX_CANDIDATES = 100;
const MAX_REMEMBERED_INTERMEDIATES = 1000;
const MIN_RSA_BITS = 1024;
const MAX_RSA_EXPONENT = 2n ** 31n - 1n;
export const UNKNOWN_AUTHORITY = 'certificate signed by unknown authority';

type Path = readonly CertificateFields[];

/**
 * Verifies chains against a CA file by the rules of Go, and so of etcd. OpenSSL's verdict cannot be used: it wants a
 * self-signed root, looks at other extensions, and reports only one error of a chain. Here every certificate of the file
 * is a trust anchor. Host names and revocation are left to the caller.
 */
export class ChainVerifier {
  readonly #anchors: readonly CertificateFields[];
  /** Why certificates of the CA file are no anchors, by subject. */
  readonly #malformed = new Map<string, string>();
  /** Those of trusted chains by fingerprint, for resumed sessions. The least recently used one is first. */
  readonly #intermediates = new Map<string, CertificateFields>();

  /** @param ca  PEM. As in etcd, a malformed certificate is trusted for nothing. */
  constructor(ca: Buffer) {
    this.#anchors = pemBlocks(ca.toString('latin1')).flatMap(({ label, text }) => {
      if (label !== 'CERTIFICATE') return [];
      let x509: X509Certificate | undefined;
      try {
        x509 = new X509Certificate(text);
        return [parse(x509)];
      } catch (error) {
        if (x509 !== undefined) this.#malformed.set(x509.subject, (error as Error).message);
        return [];
      }
    });
  }

  /** @param presented  the certificate of the other side, then the others that it has sent, in any order */
  verify(presented: readonly X509Certificate[], options: VerifyOptions): ChainVerdict {
    try {
      const [leaf, ...others] = presented.map(parse);
      const found = this.#findPath(
        leaf!,
        options.isResumed ? [...others, ...this.#intermediates.values()] : others,
        options,
      );
      const flaw =
        found === UNKNOWN_AUTHORITY && presented.map(({ issuer }) => this.#malformed.get(issuer)).find(Boolean);
      if (flaw) return { kind: 'rejected', reason: `malformed certificate in the CA file: ${flaw}` };
      if (typeof found === 'string') return { kind: 'rejected', reason: found };
      const intermediates = found.slice(1, -1);
      for (const each of intermediates) this.#remember(each);
      return { kind: 'trusted', intermediates: intermediates.map(({ x509 }) => x509), anchor: found.at(-1)!.x509 };
    } catch (error) {
      return { kind: 'rejected', reason: `malformed certificate: ${(error as Error).message}` };
    }
  }

  /** @returns the path from the leaf to an anchor, or why there is none */
  #findPath(leaf: CertificateFields, others: Path, options: VerifyOptions): Path | string {
    const problem = problemOf(leaf, options);
    if (problem !== undefined) return problem;
    if (this.#anchors.some((anchor) => isSame(anchor, leaf))) return [leaf];
    let reason = UNKNOWN_AUTHORITY;
    let candidates = 0;
    const issuers = [...this.#anchors, ...others];
    const extend = (path: Path): Path | undefined => {
      for (const [i, issuer] of issuers.entries()) {
        if (!issuer.subject.equals(path.at(-1)!.issuer) || path.some((link) => hasSameHolder(link, issuer))) continue;
        if (++candidates > MAX_CANDIDATES) return undefined;
        const longer = [...path, issuer];
        const isAnchor = i < this.#anchors.length;
        const found = isAnchor ? (isSigned(longer) ? longer : undefined) : extend(longer);
        if (found === undefined) continue;
        const flaw = isAnchor ? problemOfIssuers(found, options) : undefined;
        if (flaw === undefined) return found;
        reason = flaw;
      }
      return undefined;
    };
    return extend([leaf]) ?? reason;
  }

  #remember(intermediate: CertificateFields): void {
    const key = intermediate.x509.fingerprint256;
    this.#intermediates.delete(key);
    this.#intermediates.set(key, intermediate);
    if (this.#intermediates.size > MAX_REMEMBERED_INTERMEDIATES)
      this.#intermediates.delete(this.#intermediates.keys().next().value!);
  }
}

function parse(x509: X509Certificate): CertificateFields {
  return readFields(x509, { isStrict: true });
}

/** A holder appears in a path only once, even with several certificates. */
function hasSameHolder(a: CertificateFields, b: CertificateFields): boolean {
  const namesOf = ({ isVersion3, alternativeNames }: CertificateFields): unknown =>
    isVersion3 ? alternativeNames : [];
  if (!a.subject.equals(b.subject) || !isDeepStrictEqual(namesOf(a), namesOf(b))) return false;
  return a.publicKeyInfo.equals(b.publicKeyInfo);
}

function isSame(a: CertificateFields, b: CertificateFields): boolean {
  return a.x509.raw.equals(b.x509.raw);
}

/** From the anchor down, so that no time is spent on keys that a stranger has chosen. */
function isSigned(path: Path): boolean {
  for (let i = path.length - 1; i > 0; i--) if (!path[i - 1]!.x509.verify(path[i]!.x509.publicKey)) return false;
  return true;
}

/** What is required of every certificate of a path. */
function problemOf(certificate: CertificateFields, { purpose, nowMs }: VerifyOptions): string | undefined {
  const { x509, purposes, hasUnknownCriticalExtension } = certificate;
  // `Date.parse` takes the year 49 for 2049.
  const hasShortYear = / \d\d?(?: GMT)?$/.test(x509.validTo);
  if (hasShortYear || !(Date.parse(x509.validFrom) <= nowMs && nowMs <= Date.parse(x509.validTo)))
    return 'certificate has expired or is not yet valid';
  if (hasUnknownCriticalExtension) return 'unhandled critical extension';
  if (!purposes[purpose]) return 'certificate specifies an incompatible key usage';
  return hasSecureKey(x509) ? undefined : 'certificate has an insecure or unsupported key';
}

function problemOfIssuers(path: Path, options: VerifyOptions): string | undefined {
  for (let i = 1; i < path.length; i++) {
    const [child, issuer] = [path[i - 1]!, path[i]!];
    const { isCa, maySignCertificates, maxPathLength, isVersion3 } = issuer;
    if (!child.hasSecureSignature) return 'certificate is signed with an insecure or unsupported algorithm';
    if (child.requiresPolicy) return 'certificate requires an explicit policy, which is not supported';
    // A certificate of version 1 is a CA only if the CA file has it.
    if (isCa === false || !(isVersion3 || i === path.length - 1) || !maySignCertificates)
      return 'certificate is not authorized to sign other certificates';
    if (i - 1 > maxPathLength) return 'too many intermediates for path length constraint';
    if (!path.slice(0, i).every((below) => allowsNames(issuer, below)))
      return 'a root or intermediate certificate is not authorized to sign for this name';
    const problem = problemOf(issuer, options);
    if (problem !== undefined) return problem;
    const exponent = issuer.x509.publicKey.asymmetricKeyDetails?.publicExponent;
    if (exponent !== undefined && (exponent < 3n || exponent % 2n === 0n || exponent > MAX_RSA_EXPONENT))
      return 'certificate is signed by an RSA key with an insecure or unsupported exponent';
  }
  return mapsAnyPolicy(path.slice(1, -1).reverse()) ? 'certificate has an invalid policy mapping' : undefined;
}

/**
 * Whether a mapping from or to `anyPolicy` takes effect. Nothing else about policies invalidates a chain that requires
 * no explicit policy.
 *
 * @param intermediates  from the anchor down
 * @see RFC 5280 §6.1.4
 */
function mapsAnyPolicy(intermediates: Path): boolean {
  let mappingsLeft = Number.POSITIVE_INFINITY;
  for (const each of intermediates) {
    if (!each.hasPolicies || mappingsLeft === 0) return false;
    if (each.mapsAnyPolicy) return true;
    if (!each.subject.equals(each.issuer)) mappingsLeft--;
    mappingsLeft = Math.min(mappingsLeft, each.maxMappings ?? mappingsLeft);
  }
  return false;
}

/** `checkKey` has checked the curve. */
function hasSecureKey({
  publicKey: { asymmetricKeyType: type, asymmetricKeyDetails: details },
}: X509Certificate): boolean {
  if (type === 'rsa') return (details?.modulusLength ?? 0) >= MIN_RSA_BITS;
  return type === 'ed25519' || type === 'ec';
}
