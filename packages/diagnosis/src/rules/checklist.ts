import type { Cluster } from '../clusters.js';
import type { ReportedSettings, ServerFacts } from '../facts.js';
import type { Finding, Step } from '../finding.js';
import { labels } from './text.js';
import { CLIENT_TLS_STEPS, peerTlsSteps } from './tls-steps.js';

const GUIDE = 'docs/production-checklist.md';
const TLS_GUIDE = 'docs/reference/doctor.md#enable-tls';

interface Risk extends Pick<Finding, 'rule' | 'summary'> {
  applies(settings: ReportedSettings): boolean;
  readonly evidence: string;
  remedy(cluster: Cluster): readonly Step[];
  readonly guide: string;
}

const RISKS: readonly Risk[] = [
  {
    rule: 'unsafe-no-fsync',
    applies: ({ unsafeNoFsync }) => unsafeNoFsync,
    summary: 'A power failure can lose acknowledged writes',
    evidence: '--unsafe-no-fsync is set',
    remedy: () => [
      { text: 'Remove the setting from the flags, variables or configuration file, and restart one member at a time' },
    ],
    guide: GUIDE,
  },
  {
    rule: 'open-access',
    applies: ({ authentication, clientExposure }) => !authentication && ['plaintext', 'tls'].includes(clientExposure),
    summary: 'Anyone who reaches the client port can read and change all keys',
    evidence: 'listens on the network, without authentication or client certificates',
    remedy: () => [
      { text: 'Add the user root, give each application a user and a role, and then enable authentication' },
    ],
    guide: 'docs/guides/users-and-roles.md',
  },
  {
    rule: 'plaintext-clients',
    applies: ({ clientExposure }) => clientExposure === 'plaintext',
    summary: 'Values and passwords cross the network unencrypted',
    evidence: 'listens for clients on the network, without TLS',
    remedy: () => CLIENT_TLS_STEPS,
    guide: TLS_GUIDE,
  },
  {
    rule: 'open-peer-port',
    applies: ({ peerExposure }) => ['plaintext', 'tls'].includes(peerExposure),
    summary: 'Anyone who reaches the peer port can act as a member',
    evidence: 'listens for peers on the network, and requires no certificate',
    remedy: peerTlsSteps,
    guide: TLS_GUIDE,
  },
];

/** Whether a finding is about a setting that the operator has chosen, and not about something that has gone wrong. */
export function isStandingAdvice({ rule }: Finding): boolean {
  return rule === 'production-checklist' || RISKS.some((risk) => risk.rule === rule);
}

/** Checks the settings that members report against the production checklist. A trial on loopback gets only advice. */
export function* checkChecklist(cluster: Cluster): Iterable<Finding> {
  const { running, health, hasList } = cluster;
  const where = (applies: Risk['applies'], text: string): readonly string[] => {
    const members = running.filter(({ server: { report } }) => report?.settings && applies(report.settings));
    return members.length === 0 ? [] : [`${labels(members)}: ${text}.`];
  };
  const reported = running.flatMap(({ server }) => server.report?.settings ?? []);
  if (reported.length === 0) return;
  const isTrial = reported.every((each) => each.clientExposure === 'local' && each.peerExposure === 'local');
  for (const { rule, summary, guide, ...risk } of RISKS) {
    const [evidence, remedy] = [where(risk.applies, risk.evidence), risk.remedy(cluster)];
    if (evidence.length > 0) yield { rule, severity: isTrial ? 'advice' : 'warning', summary, evidence, remedy, guide };
  }

  const unequal = (flag: string, read: (server: ServerFacts) => number | undefined): readonly string[] => {
    const values = new Set(running.flatMap(({ server }) => read(server) ?? []));
    return values.size > 1 ? [`The members differ in ${flag}: ${[...values].join(', ')}.`] : [];
  };
  // Kubernetes compacts by itself.
  const isCompacted = running.some(({ server }) => (server.compactRevision ?? 0) > 0);
  const evidence = [
    ...(hasList && health.voters < 3 ? ['With fewer than three voters, the cluster survives no failure.'] : []),
    ...where((each) => !each.authentication && each.clientExposure === 'local', 'authentication is disabled'),
    ...where((each) => !each.autoCompaction && !isCompacted, '--auto-compaction-retention is not set'),
    ...where((each) => !each.emergencyCompaction, '--emergency-compaction-retention is not set'),
    ...unequal('--heartbeat-interval', ({ report }) => report?.settings?.heartbeatMs),
    ...unequal('--election-timeout', ({ report }) => report?.settings?.electionMs),
    ...unequal('their memory budget (MiB)', ({ memoryBudgetBytes: bytes }) => bytes && Math.round(bytes / 2 ** 20)),
  ];
  if (evidence.length === 0) return;
  yield {
    rule: 'production-checklist',
    severity: 'advice',
    summary: isTrial ? 'These settings suit a trial, but not production' : 'Items of the production checklist are open',
    evidence,
    remedy: [{ text: 'Work through the checklist before production. It also covers backups and alerts' }],
    guide: GUIDE,
  };
}
