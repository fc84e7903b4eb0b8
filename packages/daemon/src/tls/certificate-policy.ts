import type { PeerCertificate } from './certificate.js';
import type { TlsSide } from './options.js';

/** Requirements for a certificate beyond a trusted CA. */
export interface CertificatePolicy extends Pick<TlsSide, 'allowedNames'> {
  /** @see revokedSerials */
  readonly revoked: ReadonlySet<string>;
  readonly nowMs: number;
}

/** @returns why the certificate is rejected; `undefined` if it is accepted */
export function rejectionReason(
  certificate: PeerCertificate,
  { allowedNames, revoked, nowMs }: CertificatePolicy,
): string | undefined {
  if (!certificate.isValidAt(nowMs)) return 'certificate has expired or is not yet valid';
  const serial = findRevoked(certificate.serials, revoked);
  if (serial !== undefined) return `certificate serial ${serial} revoked`;
  if (allowedNames === undefined) return undefined;
  const { kind, names } = allowedNames;
  const isAllowed =
    kind === 'hostname'
      ? names.some((name) => certificate.isFor(name))
      : certificate.commonName !== undefined && names.includes(certificate.commonName);
  return isAllowed ? undefined : `client certificate authentication failed: no allowed ${kind}`;
}

/**
 * The user that an accepted certificate logs in as; `undefined` if it is none. Every way into a server gets the identity
 * of a connection from here, and never sees the certificate.
 */
export function identityOf(
  certificate: PeerCertificate | undefined,
  { identifiesUsers }: Pick<TlsSide, 'identifiesUsers'>,
): string | undefined {
  return identifiesUsers ? certificate?.commonName : undefined;
}

/** @returns the first revoked serial number, if any */
export function findRevoked(serials: readonly string[], revoked: ReadonlySet<string>): string | undefined {
  return revoked.size === 0 ? undefined : serials.find((serial) => revoked.has(serial));
}
