import { X509Certificate } from 'node:crypto';
import type { ConnectionOptions } from 'node:tls';
import { commonNameOf, type Purpose } from '@kontiki/daemon/tls';
import type { CertificateFacts, Failure } from '@kontiki/diagnosis';
import { fileRemedies } from '../administration/cert-check/check-files.js';
import { type Chain, endOf, isSelfSigned, pathOf } from '../certificates/chain.js';
import { diagnose } from '../certificates/diagnose.js';
import { probe } from '../certificates/probe.js';
import { hostOf } from '../formats/member-address.js';
import { type Deadline, get } from '../session/http.js';

/** The certificate of `--cert`. */
export function ownCertificateOf(tls: ConnectionOptions | undefined): CertificateFacts | undefined {
  return factsOf(chainOf(tls?.cert), chainOf(tls?.ca), [], ['client']);
}

/** The certificate that a server presents; `undefined` if it shows none. */
export async function readCertificate(
  url: string,
  side: 'client' | 'peer',
  tls: ConnectionOptions | undefined,
  deadline: Deadline,
): Promise<CertificateFacts | undefined> {
  if (!url.startsWith('https://') || !URL.canParse(url)) return undefined;
  const identity = tls?.cert === undefined ? undefined : { cert: tls.cert as Buffer, key: tls.key as Buffer };
  // A probe may connect twice.
  const answer = await probe(url, { identity, timeoutMs: deadline.leftMs() / 2 });
  if (answer.kind === 'unreachable' || answer.chain.length === 0) return undefined;
  const { chain } = answer;
  const trusted = chainOf(tls?.ca);
  if (side === 'client') return factsOf(chain, trusted, [hostOf(url)], ['server']);
  // Members do not verify the certificates of --peer-auto-tls.
  if (isSelfSigned(chain[0]!)) return factsOf(chain, [], [], []);
  // Peers may have a CA of their own.
  return factsOf(chain, pathOf(chain, trusted).isTrusted ? trusted : [], [hostOf(url)], ['server', 'client']);
}

/** Finds out whether a connection has failed because the URL has the wrong scheme. It sends no credentials. */
export async function checkScheme(url: string, failure: Failure, deadline: Deadline): Promise<Failure> {
  if (failure.kind === 'tls' && url.startsWith('https://')) {
    const { body } = await get(url.replace('https', 'http'), '/version', undefined, deadline);
    if (body !== undefined) return { kind: 'expects-plain', message: 'the server does not use TLS' };
  } else if (failure.kind === 'other' && url.startsWith('http://')) {
    const { kind } = await probe(url, { identity: undefined, timeoutMs: deadline.leftMs() / 2 });
    if (kind !== 'unreachable') return { kind: 'expects-tls', message: 'the server expects TLS' };
  }
  return failure;
}

/** Applies the checks of `cert check`. */
function factsOf(
  chain: Chain,
  trusted: Chain,
  hosts: readonly string[],
  usages: readonly Purpose[],
): CertificateFacts | undefined {
  if (chain.length === 0) return undefined;
  const requirements = { hosts, usages, nowMs: Date.now(), withinMs: 0, remedies: fileRemedies() };
  const findings = diagnose(chain, { ...requirements, trusted: trusted.length > 0 ? trusted : undefined });
  const { path, isTrusted } = pathOf(chain, trusted);
  return {
    issuer: `${JSON.stringify((chain[0]!.issuer ?? '').replaceAll('\n', ', '))}${isTrusted ? ' of --cacert' : ''}`,
    problems: findings.filter(({ severity }) => severity === 'error'),
    expiries: path.map((each, i) => ({
      kind: i === 0 ? 'certificate' : 'ca',
      name: commonNameOf(each) ?? '',
      fromMs: Date.parse(each.validFrom),
      untilMs: endOf(each),
    })),
  };
}

function chainOf(pem: ConnectionOptions['ca']): Chain {
  const blocks = String(pem ?? '').match(/-----BEGIN [A-Z ]*CERTIFICATE-----[^-]+-----END [A-Z ]*CERTIFICATE-----/g);
  return (blocks ?? []).map((block) => new X509Certificate(block));
}
