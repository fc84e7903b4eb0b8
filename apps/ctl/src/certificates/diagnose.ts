import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { ChainVerifier, PeerCertificate, type Purpose, readFields } from '@kontiki/daemon/tls';
import { expiryStateOf } from '@kontiki/diagnosis';
import { type Chain, endOf, isSelfSigned, pathOf, pemOf, timeText, titleOf } from './chain.js';

/** OpenSSL refuses shorter keys. */
const MIN_RSA_BITS = 2048;
/** The encoded object identifier of the extension that names the issuer's key. */
const AUTHORITY_KEY_ID = Buffer.from('0603551d23', 'hex');

export interface Finding {
  /** A warning is about what works today with most programs. */
  readonly severity: 'error' | 'warning';
  readonly cause: string;
  readonly remedy: string;
}

/** The commands that mend a certificate, which depend on where it is kept. */
export interface Remedies {
  /** @param flags  of `cert renew`, with a space before them */
  renew(flags: string): string;
  readonly renewAuthority: string;
  /** Default: {@link ASK_ISSUER}. */
  readonly renewIntermediate?: string;
}

export const ASK_ISSUER = 'have that CA renewed by its issuer';

export interface Requirements {
  /** The CA file; `undefined` if the issuers are not to be checked. */
  readonly trusted: Chain | undefined;
  readonly hosts: readonly string[];
  readonly usages: readonly Purpose[];
  readonly nowMs: number;
  /** An expiry within this time is an error. */
  readonly withinMs: number;
  readonly remedies: Remedies;
}

/** Everything that is wrong with a certificate. It finds an error whenever a member would reject the chain. */
export function diagnose(chain: Chain, requirements: Requirements): readonly Finding[] {
  const { trusted, usages, nowMs, remedies } = requirements;
  const { path, isTrusted } = pathOf(chain, trusted ?? []);
  const findings = [
    ...path.flatMap((each, i) => checkValidity(each, i > 0, requirements)),
    ...checkHosts(path[0]!, requirements),
    ...checkUsages(path, requirements),
    ...checkStrength(path, remedies),
    ...(trusted === undefined || isTrusted ? [] : [unknownIssuer(chain, path, trusted)]),
    ...path.slice(1).flatMap(checkIssuer),
    ...checkIdentifiers(path, [...(trusted ?? []), ...chain], remedies),
  ];
  if (trusted !== undefined && findings.every(({ severity }) => severity !== 'error')) {
    const verifier = new ChainVerifier(Buffer.from(pemOf(trusted)));
    // Without a required usage, either will do.
    const { purposes } = readFields(path[0]!);
    for (const purpose of usages.length > 0 ? usages : ([purposes.client ? 'client' : 'server'] as const)) {
      const verdict = verifier.verify(chain, { purpose, nowMs, isResumed: false });
      if (verdict.kind === 'trusted') continue;
      return [
        error(`it is rejected: ${verdict.reason}`, 'have it issued within the limits of its CAs, or by another CA'),
      ];
    }
  }
  if (isSelfSigned(path[0]!) || path[0]!.raw.includes(AUTHORITY_KEY_ID)) return findings;
  const cause = 'it has no authority key identifier, which strict clients such as Python 3.13 demand';
  return [...findings, { severity: 'warning', cause, remedy: remedies.renew('') }];
}

export function checkValidity(
  certificate: X509Certificate,
  isAuthority: boolean,
  { nowMs, withinMs, remedies }: Pick<Requirements, 'nowMs' | 'withinMs' | 'remedies'>,
): readonly Finding[] {
  const name = isAuthority ? `the CA ${titleOf(certificate)}` : 'it';
  const [fromMs, untilMs] = [Date.parse(certificate.validFrom), endOf(certificate)];
  if (fromMs > nowMs) {
    const remedy = `correct the clock of this machine (${timeText(nowMs)}), or that of the issuer and renew it`;
    return [error(`${name} is not valid before ${timeText(fromMs)}`, remedy)];
  }
  const severity = expirySeverity({ isAuthority, fromMs, untilMs }, { nowMs, withinMs });
  if (severity === undefined) return [];
  const ofAuthority = isSelfSigned(certificate) ? remedies.renewAuthority : (remedies.renewIntermediate ?? ASK_ISSUER);
  const cause = `${name} ${untilMs < nowMs ? 'expired' : 'expires'} at ${timeText(untilMs)}`;
  return [{ severity, cause, remedy: isAuthority ? ofAuthority : remedies.renew('') }];
}

/** An expiry within `withinMs` is an error. Before that, a CA gets a warning from the day on which `doctor` warns. */
export function expirySeverity(
  {
    isAuthority,
    fromMs,
    untilMs,
  }: { readonly isAuthority: boolean; readonly fromMs: number; readonly untilMs: number },
  { nowMs, withinMs }: Pick<Requirements, 'nowMs' | 'withinMs'>,
): Finding['severity'] | undefined {
  if (untilMs < nowMs + withinMs) return 'error';
  return isAuthority && expiryStateOf({ kind: 'ca', name: '', fromMs, untilMs }, nowMs) === 'due'
    ? 'warning'
    : undefined;
}

function checkHosts(leaf: X509Certificate, { hosts, remedies }: Requirements): readonly Finding[] {
  const certificate = new PeerCertificate(leaf);
  const why = (host: string): string => {
    if (!certificate.hasAlternativeNames) return 'it has no alternative names, and the common name does not count';
    if (isIP(host) !== 0 && certificate.hostnames.includes(host)) return 'it has that IP address as a DNS name';
    return `it has only ${leaf.subjectAltName}`;
  };
  return hosts
    .filter((host) => !certificate.isFor(host))
    .map((host) => error(`it is not valid for ${host}: ${why(host)}`, remedies.renew(` --add-host ${host}`)));
}

function checkUsages([leaf, ...issuers]: Chain, { usages, remedies }: Requirements): readonly Finding[] {
  return usages.flatMap((usage) => [
    ...(readFields(leaf!).purposes[usage]
      ? []
      : [error(`it lacks the extended key usage ${usage}Auth`, remedies.renew(` --add-usage ${usage}`))]),
    ...issuers
      .filter((issuer) => !readFields(issuer).purposes[usage])
      .map((issuer) =>
        error(
          `the CA ${titleOf(issuer)} lacks the extended key usage ${usage}Auth, and so do all its certificates`,
          'use a CA that has no extended key usage, or both serverAuth and clientAuth',
        ),
      ),
  ]);
}

function checkStrength(path: Chain, remedies: Remedies): readonly Finding[] {
  return path.flatMap((each, i) => {
    const name = i === 0 ? 'it' : `the CA ${titleOf(each)}`;
    const bits = each.publicKey.asymmetricKeyDetails?.modulusLength ?? MIN_RSA_BITS;
    const remedy = i === 0 ? 'issue a certificate with a new key: kontikictl cert issue' : 'replace that CA';
    if (bits < MIN_RSA_BITS)
      return [error(`${name} has an RSA key of ${bits} bits, and ${MIN_RSA_BITS} are needed`, remedy)];
    // Nobody verifies the signature of a trusted CA.
    if (readFields(each).hasSecureSignature || (i === path.length - 1 && (i > 0 || isSelfSigned(each)))) return [];
    const cause = `${name} is signed with SHA-1 or another insecure algorithm`;
    return [error(cause, i === 0 ? remedies.renew('') : (remedies.renewIntermediate ?? ASK_ISSUER))];
  });
}

function checkIssuer(issuer: X509Certificate): readonly Finding[] {
  const { isCa, maySignCertificates } = readFields(issuer);
  if (isCa !== false && maySignCertificates) return [];
  const lack = isCa === false ? 'the basic constraint CA:TRUE' : 'the key usage keyCertSign';
  const cause = `its issuer ${titleOf(issuer)} is no CA: it lacks ${lack}`;
  return [error(cause, 'issue it with a CA; `kontikictl cluster init` creates one')];
}

/** Go ignores an authority key identifier that does not match, and OpenSSL does not. */
function checkIdentifiers(path: Chain, known: Chain, remedies: Remedies): readonly Finding[] {
  return path.slice(1).flatMap((issuer, i) => {
    const issued = path[i]!;
    if (checkIssuer(issuer).length > 0 || known.some((each) => issued.checkIssued(each))) return [];
    const name = i === 0 ? 'it' : `the CA ${titleOf(issued)}`;
    const cause = `${name} names another serial number or key identifier than its issuer ${titleOf(issuer)} has, so OpenSSL rejects it`;
    return [error(cause, i === 0 ? remedies.renew('') : (remedies.renewIntermediate ?? ASK_ISSUER))];
  });
}

function unknownIssuer(chain: Chain, path: Chain, trusted: Chain): Finding {
  const last = path.at(-1)!;
  const { issuer } = readFields(last);
  const namesake = trusted.find((each) => readFields(each).subject.equals(issuer));
  if (namesake !== undefined) {
    return error(
      `it is not signed by the CA ${titleOf(namesake)} of the CA file, but by another CA of that name`,
      'the CA was created twice: use the CA file that belongs to it, or issue it with this CA',
    );
  }
  if (path.length === 1 && isSelfSigned(last)) {
    return chain.length > 1
      ? error('its file begins with a CA', 'put the certificate first, and its CAs after it')
      : error('it is self-signed, and not in the CA file', 'issue it with the CA: kontikictl cert issue');
  }
  const known = `${trusted.slice(0, 3).map(titleOf).join(', ')}${trusted.length > 3 ? ' and others' : ''}`;
  const name = JSON.stringify((last.issuer ?? '').replaceAll('\n', ', '));
  const wrongFile = 'use the CA file that belongs to it';
  if (isSelfSigned(last)) return error(`its chain ends at the CA ${name}, but the CA file has ${known}`, wrongFile);
  return error(
    `the issuer ${name} is neither in its chain nor in the CA file, which has ${known}`,
    `if that is an intermediate CA, append it to the certificate: cat INTERMEDIATE >> CERTIFICATE; else ${wrongFile}`,
  );
}

export function error(cause: string, remedy: string): Finding {
  return { severity: 'error', cause, remedy };
}
