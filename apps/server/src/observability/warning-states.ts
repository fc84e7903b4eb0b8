import { reasonOf, type WarningReason } from '@kontiki/daemon/log';
import type { RecentWarning } from './recent-warnings.js';

/** A rolling restart disconnects a peer less often than this. */
const FLAPPING_COUNT = 3;
const FLAPPING_MS = 600_000;
/** Requests from before a connection may fail this much later. */
const SETTLE_MS = 2000;
/** A server that is not listed, and still runs, tries again within this time. */
const RETRY_MS = 10_000;
const ABOUT_A_LINK: readonly (WarningReason | undefined)[] = [
  'peer-disconnected',
  'no-peer-stream',
  'peer-dial-timeout',
  'peer-read-timeout',
  'peer-url-needs-tls',
  'peer-unavailable',
];
/** The errors that this process finds itself, as they are reported. */
const OWN_ERRORS: Partial<Record<WarningReason, string>> = {
  'peer-dial-timeout': 'outgoing: the connection timed out',
  'peer-read-timeout': 'outgoing: read timeout',
  'peer-url-needs-tls': 'outgoing: requires TLS',
  'peer-sent-no-tls': 'incoming: does not look like a TLS handshake',
  'peer-sent-tls': 'incoming: this address has no TLS',
};
/** Fixed phrases of Node, of other members and of the verification of certificates. They reveal no name or address. */
const PEER_ERRORS =
  /\bE(?:CONNREFUSED|CONNRESET|NOTFOUND|AI_AGAIN|HOSTUNREACH|NETUNREACH)\b|cluster ID mismatch|signed by unknown authority|self.signed certificate|unable to verify|incompatible key usage|has expired or is not yet valid|certificate is not valid for|does not match any of DNSNames|no allowed (?:common name|hostname)|revoked|protocol version|handshake failure/;

export interface ReportedWarning extends RecentWarning {
  /** Absent unless the member knows whether the cause still exists. */
  readonly state?: 'current' | 'ended' | undefined;
}

export interface MemberCondition {
  /** Whether it has a leader and serves clients. */
  readonly isServing: boolean;
  readonly hasAlarm: boolean;
  readonly hasInvalidCertificateFiles: boolean;
  readonly trouble: readonly string[];
  /** For each listed peer, how long it has been connected; `undefined` if it is not. */
  readonly connectedMs: ReadonlyMap<string, number | undefined>;
  /** @returns `undefined` for a reason of another source than the check of peers */
  peerHasProblem(id: string, reason: WarningReason | undefined): boolean | undefined;
}

/** Marks the warnings whose cause has ended, as after a rolling restart, and those whose cause is known to persist. */
export function withStates(warnings: readonly RecentWarning[], now: MemberCondition): readonly ReportedWarning[] {
  const isFlapping = (id: string): boolean =>
    warnings
      .filter(
        (each) => reasonOf(each.fields) === 'peer-disconnected' && peerOf(each) === id && each.ageMs < FLAPPING_MS,
      )
      .reduce((sum, { count }) => sum + count, 0) >= FLAPPING_COUNT;
  const hasLinkRecovered = (id: string, ageMs: number): boolean => {
    if (!now.connectedMs.has(id)) return ageMs > RETRY_MS;
    const connectedMs = now.connectedMs.get(id);
    return connectedMs !== undefined && ageMs + SETTLE_MS > connectedMs && !isFlapping(id);
  };
  const hasEnded = (warning: RecentWarning): boolean => {
    const { fields } = warning;
    const reason = reasonOf(fields);
    if (ABOUT_A_LINK.includes(reason)) return hasLinkRecovered(peerOf(warning), warning.ageMs);
    const notCompared = fields['not-compared-member-ids']?.split(',');
    if (notCompared && !fields['corrupt-member-ids'])
      return notCompared.every((id) => hasLinkRecovered(id, warning.ageMs));
    if (reason === 'not-serving') return now.isServing;
    if (reason === 'invalid-certificate-files') return !now.hasInvalidCertificateFiles;
    if (fields['trouble'] !== undefined) return !now.trouble.includes(fields['trouble']) && warning.count === 1;
    return fields['alarm'] !== undefined && !now.hasAlarm;
  };
  return warnings.map((warning) => {
    const isCurrent = now.peerHasProblem(peerOf(warning), reasonOf(warning.fields));
    // An earlier one has had another cause.
    const latest = warnings.find((each) => each.message === warning.message && peerOf(each) === peerOf(warning));
    if (isCurrent && warning === latest) return { ...warning, state: 'current' };
    return isCurrent !== undefined || hasEnded(warning) ? { ...warning, state: 'ended' } : warning;
  });
}

/** The kinds of error on connections with peers. */
export function peerErrorsOf(warnings: readonly ReportedWarning[]): readonly string[] {
  const errors = warnings.flatMap(({ fields, state }) => {
    const reason = reasonOf(fields);
    if (reason === undefined || state === 'ended') return [];
    const own = OWN_ERRORS[reason];
    if (own !== undefined) return own;
    const [phrase] = PEER_ERRORS.exec(fields['error'] ?? '') ?? [];
    if (phrase === undefined) return [];
    const text = phrase.endsWith(' for') ? `${phrase} the address` : phrase;
    if (reason === 'no-peer-stream') return `outgoing: ${text}`;
    return reason === 'peer-connection-rejected' ? `incoming: ${text}` : [];
  });
  return [...new Set(errors)];
}

function peerOf({ fields }: RecentWarning): string {
  return fields['remote-peer-id'] ?? fields['peer-id'] ?? fields['remote-member-id'] ?? '';
}
