import { createHash, type X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { readFields } from './certificate-fields.js';
import type { Element } from './der-cursor.js';
import { Form } from './general-names.js';
import { serialOf } from './revocations.js';

/** The certificate of the other side. Its signatures must have been verified. */
export class PeerCertificate {
  /** The last one if there are several; `undefined` if there is none or it is empty. */
  readonly commonName: string | undefined;
  /** Serial numbers of the certificate and of its chain. */
  readonly serials: readonly string[];
  readonly hasAlternativeNames: boolean;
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
    // Node's `subjectAltName` throws for an empty list, which etcd accepts.
    const alternatives = readFields(certificate).alternativeNames;
    this.hasAlternativeNames = alternatives.length > 0;
    this.hostnames = alternatives.filter(({ tag }) => tag === Form.Dns).map(hostnameOf);
    this.hasAddresses = alternatives.some(({ tag }) => tag === Form.Address);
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

/** A name with spaces or control characters is quoted, so that it matches no host. */
function hostnameOf({ contents }: Element): string {
  const name = Buffer.from(contents).toString('latin1');
  return /^[!-~]*$/.test(name) ? name : JSON.stringify(name);
}
