import { type Cluster, clustersOf, type Member } from './clusters.js';
import { forConfigFiles } from './config-file-advice.js';
import type { Facts } from './facts.js';
import type { Diagnosis, Finding } from './finding.js';
import { settingDifferencesOf, unreadWarningsOf, warningsOf } from './member-reports.js';
import { checkAddresses } from './rules/addresses.js';
import { checkAuditLogs } from './rules/audit-log.js';
import { checkAvailability } from './rules/availability.js';
import { checkCertificates } from './rules/certificates.js';
import { checkChecklist } from './rules/checklist.js';
import { aheadOfLeader, checkData, differentOrigins, hasEqualData } from './rules/different-data.js';
import { checkStrangers, differentIdentities } from './rules/different-identities.js';
import { checkEndpoints } from './rules/endpoints.js';
import { lostFiles } from './rules/lost-files.js';
import { checkPerformance } from './rules/performance.js';
import { checkPrefixQuotas } from './rules/prefix-quotas.js';
import { separateClusters } from './rules/separate-clusters.js';
import { checkSettings } from './rules/settings.js';
import { checkStorage } from './rules/storage.js';
import { labels, versionOf } from './rules/text.js';

const SEVERITIES: readonly Finding['severity'][] = ['critical', 'warning', 'advice'];
/** Causes come before their symptoms. */
const CLUSTER_RULES = [
  checkStrangers,
  checkAddresses,
  checkAvailability,
  checkData,
  checkAuditLogs,
  checkStorage,
  checkPrefixQuotas,
  checkPerformance,
  checkSettings,
  checkChecklist,
];

export function diagnose(facts: Facts): Diagnosis {
  const clusters = clustersOf(facts);
  // Advice for one of several clusters could destroy the one that is to be kept.
  const only = clusters.length === 1 ? clusters[0] : undefined;
  const findings = [
    ...(clusters.length > 1 ? [separateClusters(clusters)] : []),
    ...checkCertificates(facts),
    ...(only === undefined ? [] : checkCluster(only)),
    ...checkEndpoints(facts, clusters),
  ];
  const running = clusters.flatMap((cluster) => cluster.running);
  const reason = clusters.length === 0 ? 'no member responds' : 'the servers are not one cluster';
  return {
    members: clusters
      .flatMap(({ members }) => members)
      .map((member) => ({
        id: member.id,
        name: member.name,
        state: stateOf(member),
        endpoint: member.server?.url ?? member.clientUrls[0] ?? '',
        version: member.server === undefined ? '' : versionOf(member.server),
      })),
    findings: findings
      .map((finding) => forConfigFiles(finding, running))
      .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity)),
    unchecked: only === undefined ? [`Quorum, data and performance: ${reason}.`] : [...uncheckedOf(only)],
    warnings: clusters.flatMap(warningsOf),
    settingDifferences: settingDifferencesOf(running),
  };
}

export function needsAction({ findings }: Diagnosis): boolean {
  return findings.some(({ severity }) => severity !== 'advice');
}

function checkCluster(cluster: Cluster): readonly Finding[] {
  const loss = lostFiles(cluster);
  // The remedies of other rules restart members, which would destroy the data.
  if (loss !== undefined) return [loss];
  const difference = differentIdentities(cluster) ?? differentOrigins(cluster) ?? aheadOfLeader(cluster);
  // The other rules would report its symptoms, with remedies that assume equal data.
  if (difference !== undefined) return [difference, ...checkSettings(cluster)];
  return CLUSTER_RULES.flatMap((rule) => [...rule(cluster)]);
}

function stateOf({ server, isConnected, isStarted, isLearner }: Member): string {
  if (server === undefined) return isConnected ? 'unknown' : isStarted ? 'down' : 'unstarted';
  if (!server.hasLeader) return 'leaderless';
  return server.isLeader ? 'leader' : isLearner ? 'learner' : 'follower';
}

function* uncheckedOf({ members, running, hasList }: Cluster): Iterable<string> {
  if (!hasList) {
    const reason = running[0]?.server.callError ?? 'no endpoint returns the member list';
    yield `The stored membership, and members that are not among the endpoints: ${reason}. With authentication this needs a login, and a login by password needs a quorum.`;
  }
  if (members.length === 1) {
    yield 'Other machines: this cluster has only one member. If you expect more, name them all in --endpoints.';
  }
  const isCompared = (member: (typeof running)[number]): boolean =>
    running.length === 1 || running.some((other) => other !== member && hasEqualData(member, other) !== undefined);
  const gaps: readonly (readonly [what: string, members: readonly Member[], why: string])[] = [
    ['The state', members.filter(({ server }) => server === undefined), 'no response at a client URL'],
    [
      'The alarms',
      running.filter(({ server }) => server.clusterId === undefined),
      'only the metrics can be read (a request failed, or needs a password, which is sent only to members that are named in --endpoints)',
    ],
    [
      'Connections, disk and elections',
      running.filter(({ server }) => !server.activePeers),
      'no metrics at the client URL',
    ],
    [
      'Unsafe settings, refused peers, the memory estimate and the history size',
      running.filter(({ server }) => server.report === undefined),
      'no self-report was received, and etcd has none',
    ],
    [
      'Unsafe settings and the history size',
      running.filter(({ server: { report } }) => report !== undefined && report.settings === undefined),
      'a member reports them only while it serves clients, and with authentication only to root',
    ],
    [
      'The warnings and differing settings',
      running.filter(({ server: { report } }) => report && !report.warnings && !report.peerErrors),
      'they need the role root, and a password is sent only to members that are named in --endpoints',
    ],
    [
      'The peer URL',
      running.filter(({ peers }) => peers.some(({ failure }) => failure)),
      'no response from here, which needs no action if only members may reach that port',
    ],
    [
      'The data',
      running.filter((member) => !isCompared(member)),
      'no hash to compare, which needs the role root, a small database and a common revision',
    ],
  ];
  for (const [what, affected, why] of gaps) if (affected.length > 0) yield `${what} of ${labels(affected)}: ${why}.`;
  yield* unreadWarningsOf(running);
}
