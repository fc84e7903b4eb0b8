import type { X509Certificate } from 'node:crypto';
import { commonNameOf, readFields } from '@kontiki/daemon/tls';

/** A certificate, followed by the CAs that are sent or stored with it. */
export type Chain = readonly X509Certificate[];

export function endOf({ validTo }: X509Certificate): number {
  return new Date(validTo).getTime();
}

/** For messages: the common name, or else the whole subject, in quotes. */
export function titleOf(certificate: X509Certificate): string {
  return JSON.stringify(commonNameOf(certificate) ?? (certificate.subject ?? '').replaceAll('\n', ', '));
}

/** To the second, in UTC. */
export function timeText(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}

export function pemOf(chain: Chain): string {
  return chain.map(String).join('');
}

/** By name and signature alone. Go compares the bytes of the names. */
export function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return readFields(certificate).issuer.equals(readFields(issuer).subject) && certificate.verify(issuer.publicKey);
}

/** Whether both are versions of one CA: they have one name and one key. */
export function isSameAuthority(a: X509Certificate, b: X509Certificate): boolean {
  return a.publicKey.equals(b.publicKey) && readFields(a).subject.equals(readFields(b).subject);
}

export function includes(chain: Chain, certificate: X509Certificate): boolean {
  return chain.some(({ raw }) => raw.equals(certificate.raw));
}

/** The one path that OpenSSL tries: it takes a trusted issuer, or else the first one that was sent, and never goes back. */
export function firstPathOf([leaf, ...sent]: Chain, trusted: Chain): Chain {
  const path = [leaf!];
  for (;;) {
    const issuer = [...trusted, ...sent].find((each) => !includes(path, each) && path.at(-1)!.checkIssued(each));
    if (issuer === undefined || includes(trusted, issuer)) return path;
    path.push(issuer);
  }
}

export function isSelfSigned(certificate: X509Certificate): boolean {
  return isIssuedBy(certificate, certificate);
}

/**
 * A certificate and its issuers, as far as they are found. It ends at the first one of `trusted`. Of several versions of
 * an issuer it has the one that is valid longest.
 */
export function pathOf([leaf, ...sent]: Chain, trusted: Chain): { readonly path: Chain; readonly isTrusted: boolean } {
  const path = [leaf!];
  for (;;) {
    const last = path.at(-1)!;
    if (trusted.some(({ raw }) => raw.equals(last.raw))) return { path, isTrusted: true };
    const issuerIn = (all: Chain): X509Certificate | undefined =>
      all
        .filter((each) => !path.some(({ raw }) => raw.equals(each.raw)) && isIssuedBy(last, each))
        .sort((a, b) => endOf(b) - endOf(a))[0];
    const issuer = issuerIn(trusted) ?? issuerIn(sent);
    if (issuer === undefined) return { path, isTrusted: false };
    path.push(issuer);
  }
}
