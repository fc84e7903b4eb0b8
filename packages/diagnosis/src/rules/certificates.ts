import { findReplacement } from '../certificate-state.js';
import { ctlStep } from '../command.js';
import type { Facts } from '../facts.js';
import type { Finding } from '../finding.js';
import { type Expiry, expiryStateOf } from '../health.js';

const STATES = [
  ['expired', 'critical', 'Certificates have expired, so new connections fail'],
  ['due', 'warning', 'Certificates expire soon'],
  ['short-lived', 'advice', 'Short-lived certificates expire soon, unless they are renewed automatically'],
] as const;

/** Finds certificates that expire, an unfinished replacement of the CA, and files with which a member could not start. */
export function* checkCertificates({ latest, ownCertificate }: Facts): Iterable<Finding> {
  const places = [
    ...[...latest.endpoints, ...latest.peers].map(({ url, certificate }) => ({ url, expiries: certificate?.expiries })),
    ...latest.endpoints.map(({ url, server }) => ({ url, expiries: server?.expiries })),
    { url: '--cert', expiries: ownCertificate?.expiries },
  ];
  for (const [state, severity, summary] of STATES) {
    const urlsOf = new Map<string, Set<string>>();
    for (const { url, expiries = [] } of places) {
      for (const text of expiries
        .filter((each) => stateOf(each, latest.atMs) === state)
        .map((each) => describe(each, latest.atMs))) {
        urlsOf.set(text, (urlsOf.get(text) ?? new Set<string>()).add(url));
      }
    }
    if (urlsOf.size === 0) continue;
    yield {
      rule: state === 'expired' ? 'certificate-expired' : 'certificate-expiring',
      severity,
      summary,
      evidence: [...urlsOf].map(([text, urls]) => `${text} (${[...urls].join(', ')})`),
      remedy: [ctlStep('Renew them. This prints the command for each', undefined, ['cert', 'check'])],
      guide: 'docs/guides/expired-certificates.md',
    };
  }
  yield* checkReplacement(latest);
  const invalid = latest.endpoints.filter(({ server }) => server?.hasInvalidCertificateFiles);
  if (invalid.length === 0) return;
  yield {
    rule: 'certificate-files',
    severity: 'warning',
    summary: 'Certificate files on disk are invalid, so a restart would fail',
    evidence: invalid.map(({ url }) => `${url} runs with its previous files.`),
    remedy: [{ text: 'Give the member valid files before you restart it. Its log names the invalid one' }],
  };
}

/** It is only advice, because a replacement may take days, and scripts check the cluster between its steps. */
function* checkReplacement({ endpoints }: Facts['latest']): Iterable<Finding> {
  const signs = endpoints.flatMap(({ url, server }) => {
    const sign = server?.certificateState && findReplacement(server.certificateState);
    return sign === undefined ? [] : [{ url, ...sign }];
  });
  if (signs.length === 0) return;
  yield {
    rule: 'ca-replacement',
    severity: 'advice',
    summary: 'The replacement of the CA is not finished',
    evidence: signs.map(({ url, cause }) => `${url} ${cause}.`),
    remedy: [...new Set(signs.map(({ remedy }) => remedy))].map((remedy) => ({ text: `To finish it, ${remedy}` })),
    guide: 'docs/guides/tls.md#replace-the-ca',
  };
}

/** A client that renews its certificate keeps its open connections, which still have the old one. */
function stateOf(expiry: Expiry, nowMs: number): ReturnType<typeof expiryStateOf> {
  const state = expiryStateOf(expiry, nowMs);
  if (expiry.kind !== 'client' || state === 'valid') return state;
  return expiryStateOf(expiry, expiry.fromMs) === 'short-lived' ? 'short-lived' : state === 'expired' ? 'due' : state;
}

function describe({ kind, name, untilMs }: Expiry, nowMs: number): string {
  const what = kind === 'client' ? 'certificate of a connected client' : kind === 'certificate' ? kind : 'CA';
  return `The ${what}${name && ` ${JSON.stringify(name)}`} ${untilMs < nowMs ? 'expired at' : 'is valid until'} ${new Date(untilMs).toISOString()}`;
}
