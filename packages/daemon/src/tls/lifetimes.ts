import type { X509Certificate } from 'node:crypto';
import { commonNameOf, keyIdOf } from './certificate.js';
import type { Credentials } from './credentials.js';
import { parseCertificates } from './pem.js';

/** A file of public CAs has hundreds. Those that end first are kept. */
const MAX_AUTHORITIES = 32;

/** When a certificate that is in use begins and ends. */
export interface Lifetime {
  /** `intermediate` is a CA that is sent with the own certificate, `ca` one of the CA file. */
  readonly kind: 'certificate' | 'intermediate' | 'ca';
  /** The common name; empty if there is none. */
  readonly name: string;
  /** @see keyIdOf */
  readonly key: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** No two results have the same kind, name and key. */
export function lifetimesOf({ own, dial, ca }: Credentials): readonly Lifetime[] {
  const parse = (pem: Buffer | undefined): readonly X509Certificate[] => parseCertificates(pem?.toString() ?? '');
  // Of a CA that was renewed, the file may have both versions: the later one counts.
  const authorities = lastOfEach(
    parse(ca)
      .map((each) => lifetimeOf('ca', each))
      .sort(byEnd),
  );
  const presented = [own, dial].flatMap((pair) => {
    const chain = parse(pair?.cert).map((each, i) => lifetimeOf(i === 0 ? 'certificate' : 'intermediate', each));
    // What follows a trusted CA only serves those who still trust its predecessor.
    const trusted = chain.findIndex((link, i) => i > 0 && authorities.some(({ key }) => key === link.key));
    return trusted < 0 ? chain : chain.slice(0, trusted);
  });
  return [...lastOfEach(presented.sort(byEnd).reverse()), ...authorities.sort(byEnd).slice(0, MAX_AUTHORITIES)];
}

function lifetimeOf(kind: Lifetime['kind'], certificate: X509Certificate): Lifetime {
  const [fromMs, untilMs] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
  return { kind, name: commonNameOf(certificate) ?? '', key: keyIdOf(certificate), fromMs, untilMs };
}

function byEnd(a: Lifetime, b: Lifetime): number {
  return a.untilMs - b.untilMs;
}

function lastOfEach(lifetimes: readonly Lifetime[]): Lifetime[] {
  return [...new Map(lifetimes.map((each) => [`${each.kind} ${each.key} ${each.name}`, each])).values()];
}
