/*
 * What members say about themselves. It is shown as it is, and is no finding.
 */
import type { Cluster, RunningMember } from './clusters.js';
import type { LoggedWarning } from './facts.js';
import type { MemberWarning, SettingDifference } from './finding.js';

const PEER_REJECTION = 'rejected connection on peer endpoint';
const PROBE_NOTE = 'doctor also probes this port, and may have caused this';

export function warningsOf({ members, running }: Cluster): readonly MemberWarning[] {
  const arePeersWell = running.every(
    ({ id, server: { activePeers, report } }) =>
      members.every((other) => other.id === id || activePeers?.includes(other.id) !== false) &&
      !report?.warnings?.some(({ state }) => state === 'current'),
  );
  // Probes of ports and certificates cause these on a healthy cluster.
  const isRoutine = ({ message, fields }: LoggedWarning): boolean =>
    (message === PEER_REJECTION && arePeersWell) ||
    (message.startsWith('rejected connection') &&
      /socket hang up|ECONNRESET|EPIPE|no application protocol/.test(fields['error'] ?? ''));
  return running.flatMap(({ id, label, server }) =>
    (server.report?.warnings ?? [])
      .filter((warning) => !isRoutine(warning))
      .map((warning) => ({
        ...{ member: label, memberId: id, ...warning },
        ...(warning.message === PEER_REJECTION && { fields: { ...warning.fields, note: PROBE_NOTE } }),
      })),
  );
}

/** A setting is compared among the members that report it, because another release may not have it. */
export function settingDifferencesOf(running: readonly RunningMember[]): readonly SettingDifference[] {
  const settings = new Map<string, Map<string, readonly string[]>>();
  for (const { label, server } of running) {
    for (const [name, value] of Object.entries(server.report?.comparableSettings ?? {})) {
      const values = settings.get(name) ?? new Map<string, readonly string[]>();
      settings.set(name, values.set(value, [...(values.get(value) ?? []), label]));
    }
  }
  return [...settings]
    .filter(([, values]) => values.size > 1)
    .map(([name, values]) => ({ name, values: [...values].map(([value, members]) => ({ value, members })) }));
}

/** Says whose warnings are missing, and what is known instead. */
export function* unreadWarningsOf(running: readonly RunningMember[]): Iterable<string> {
  for (const {
    label,
    server: { report },
  } of running) {
    if (report?.peerErrors === undefined) continue;
    const errors = report.peerErrors.length === 0 ? '' : ` Its errors with peers: ${report.peerErrors.join('; ')}.`;
    yield `The warnings of ${label}: until it serves clients, it shows them only to root's certificate, so read its log.${errors}`;
  }
}
