import type { Cluster } from '../clusters.js';
import { doing } from '../command.js';
import type { Finding } from '../finding.js';
import { versionOf } from './text.js';

const MAX_CLOCK_SKEW_MS = 1000;
const RELEASES_WITH_ADVISORIES: readonly string[] = ['0.1.0', '0.2.0', '0.3.0', '0.4.0', '0.5.0', '0.6.0', '0.7.0'];

/** Finds members that differ in version or time, or have a dangerous flag. */
export function* checkSettings({ running, members }: Cluster): Iterable<Finding> {
  const known = running.filter(({ server }) => versionOf(server) !== '');
  if (new Set(known.map(({ server }) => versionOf(server))).size > 1) {
    const minors = new Set(known.map(({ server }) => server.version?.split('.', 2).join('.')));
    const isMoving = new Set(known.map(({ server }) => server.kontikiVersion === '')).size > 1;
    yield {
      rule: 'mixed-versions',
      severity: minors.size > 1 ? 'warning' : 'advice',
      summary: 'The members run different versions',
      evidence: known.map(({ label, server }) => `${label}: ${versionOf(server)}`),
      remedy: [{ text: `Save a snapshot, and complete the ${isMoving ? 'move' : 'upgrade'}, one member at a time` }],
      guide: isMoving ? 'docs/guides/move-in-from-etcd.md#while-both-servers-run' : 'docs/guides/upgrade.md',
    };
  }
  const vulnerable = known.filter(({ server }) => RELEASES_WITH_ADVISORIES.includes(server.kontikiVersion ?? ''));
  if (vulnerable.length > 0) {
    yield {
      rule: 'security-advisories',
      severity: 'advice',
      summary: 'Members run a release with security or data safety advisories',
      evidence: vulnerable.map(({ label, server }) => `${label}: ${versionOf(server)}`),
      remedy: [{ text: 'Check which advisories affect you, and upgrade' }],
      guide: 'ADVISORIES.md',
    };
  }
  const clocks = running.flatMap(({ label, server: { clockOffsetMs: range } }) => (range ? [{ label, range }] : []));
  if (clocks.some((a) => clocks.some((b) => a.range[0] - b.range[1] > MAX_CLOCK_SKEW_MS))) {
    yield {
      rule: 'clock-skew',
      severity: 'warning',
      summary: 'The clocks of the members differ, which affects tokens and certificates',
      evidence: clocks.map(
        ({ label, range }) => `${label}: ${Math.round((range[0] + range[1]) / 2000)} s from this machine`,
      ),
      remedy: [{ text: 'Synchronize the clocks with NTP' }],
    };
  }
  for (const { label, server } of running) {
    if (!server.forcesNewCluster) continue;
    yield {
      rule: 'force-new-cluster',
      severity: members.length > 1 ? 'warning' : 'advice',
      summary: `Member ${label} still runs with --force-new-cluster`,
      evidence: [
        'With this flag, etcd and Kontiki up to 0.6.0 drop all other members at each start, and so split the cluster.',
        'Later releases do that again if the data directory or the peer listeners change.',
      ],
      remedy: [
        doing(
          'restart',
          'Remove the setting from its flags, variables or configuration file, and only then restart it',
          { member: label, without: ['--force-new-cluster'] },
        ),
      ],
    };
  }
}
