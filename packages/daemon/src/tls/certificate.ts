import { createHash, type X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { serialOf } from './revocations.js';

/** The certificate of the other side. Its signatures must have been verified. */
export class PeerCertificate {
  /** The last one if there are several; `undefined` if there is none or it is empty. */
  readonly commonName: string | undefined;
  /** Serial numbers of the certificate and of its chain. */
  readonly serials: readonly string[];
  /** DNS names among the SANs, including wildcards. */
  readonly hostnames: readonly string[];
  readonly hasAddresses: boolean;
  /** The certificate of the CA file at which its chain ends. */
  readonly anchor: X509Certificate | undefined;
  /** When its validity begins and ends. */
  readonly fromMs: number;
  readonly untilMs: number;
  readonly #certificate: X509Certificate;

  /** @param issuers  of its verified chain, which a resumed session does not present */
  constructor(certificate: X509Certificate, issuers: readonly X509Certificate[] = [], anchor?: X509Certificate) {
    this.anchor = anchor;
    this.commonName = commonNameOf(certificate);
    this.serials = [...presentedWith(certificate), ...issuers].map(({ serialNumber }) => serialOf(serialNumber));
    const alternatives = alternativesOf(certificate.subjectAltName ?? '');
    this.hostnames = alternatives.filter(({ kind }) => kind === 'DNS').map(({ value }) => value);
    this.hasAddresses = alternatives.some(({ kind }) => kind === 'IP Address');
    this.fromMs = Date.parse(certificate.validFrom);
    this.untilMs = Date.parse(certificate.validTo);
    this.#certificate = certificate;
  }

  /** Must be checked for every connection: TLS does not check the validity when a session is resumed. */
  isValidAt(nowMs: number): boolean {
    return this.fromMs <= nowMs && nowMs <= this.untilMs;
  }

  /** Whether a SAN matches a host name or IP address. The common name is ignored; `*.` matches one label. */
  isFor(host: string): boolean {
    if (isIP(host) !== 0) return this.#certificate.checkIP(host) !== undefined;
    const exact = host.toLowerCase().replace(/\.$/, '');
    const wildcard = exact.replace(/^[^.]+/, '*');
    return this.hostnames.some((name) => [exact, wildcard].includes(name.toLowerCase()));
  }
}

/** The last one if there are several; `undefined` if there is none or it is empty. */
export function commonNameOf(certificate: X509Certificate): string | undefined {
  // `toLegacyObject` leaves node:tls incomplete if it is the first to load it.
  process.getBuiltinModule('node:tls');
  return [certificate.toLegacyObject().subject?.CN ?? []].flat().at(-1) || undefined;
}

/** Tells CAs apart: unlike the name it differs between two, and unlike the serial number it outlasts a renewal. */
export function keyIdOf({ publicKey }: X509Certificate): string {
  const key = publicKey.export({ type: 'spki', format: 'der' });
  return createHash('sha256').update(key).digest('hex').slice(0, 16);
}

/** The certificate of `getPeerX509Certificate` and those that were sent with it. Node links them as sent, unverified. */
export function presentedWith(certificate: X509Certificate): readonly X509Certificate[] {
  const all: X509Certificate[] = [];
  for (let link: X509Certificate | undefined = certificate; link && !all.includes(link); link = link.issuerCertificate)
    all.push(link);
  return all;
}

/** Parses `DNS:a.example, IP Address:10.0.0.1`. Node quotes values that contain special characters. */
function alternativesOf(text: string): readonly { readonly kind: string; readonly value: string }[] {
  const each = /(?:^|, )([^:,"]+):("(?:[^"\\]|\\.)*"|[^,]*)/gy;
  return [...text.matchAll(each)].map(([, kind, value]) => ({ kind: kind!, value: value! }));
}
