import { type Cluster, differ, type RunningMember } from '../clusters.js';
import type { ServerFacts } from '../facts.js';
import type { Finding, Step } from '../finding.js';
import { bestServer, commandAt, labels, megabytes, snapshotStep } from './text.js';

/** The share of the quota at which the alert fires too. */
const NEARLY_FULL = 0.8;
const LONG_HISTORY_REVISIONS = 10_000;
const NOTABLE_BYTES = 32e6;

/** Finds alarms, full databases, wasted space and members whose data differs. */
export function checkStorage(cluster: Cluster): readonly Finding[] {
  return [...checkData(cluster), ...checkSpace(cluster)];
}

/** The ids of the members that have raised this alarm. A member that lags may have an outdated list. */
function alarmed(cluster: Cluster, alarm: string): readonly string[] {
  return (bestServer(cluster)?.alarms ?? []).filter(({ name }) => name === alarm).map(({ memberId }) => memberId);
}

function alarmTexts(cluster: Cluster, alarm: string): readonly string[] {
  return alarmed(cluster, alarm).map((id) => {
    const label = cluster.members.find((each) => each.id === id)?.label;
    return `The alarm ${alarm} is raised for ${label ?? (id === '0' ? 'the cluster' : `the former member ${id}`)}.`;
  });
}

function quotaShare({ sizeBytes = 0, quotaBytes = 0 }: ServerFacts): number {
  return quotaBytes > 0 ? sizeBytes / quotaBytes : 0;
}

function* checkSpace(cluster: Cluster): Iterable<Finding> {
  const { running } = cluster;
  const [fullest] = running.map(({ server }) => server).sort((a, b) => quotaShare(b) - quotaShare(a));
  if (fullest === undefined) return;
  const { revision = 0, keys, sizeBytes = 0, usedBytes = sizeBytes } = fullest;
  const compacted = Math.max(0, fullest.compactRevision ?? 0);
  const share = quotaShare(fullest);
  const hasHistory = keys !== undefined && revision - compacted > 2 * keys + 1;
  const isFragmented = usedBytes < sizeBytes / 2;
  const isDefragEnough = isFragmented && quotaShare({ ...fullest, sizeBytes: usedBytes }) < 0.25;
  const alarms = alarmTexts(cluster, 'NOSPACE');
  const evidence = [
    ...alarms,
    ...running.map(
      ({ label, server: { sizeBytes = 0, usedBytes = 0, quotaBytes = 0 } }) =>
        `${label}: ${megabytes(sizeBytes)}, of which ${megabytes(usedBytes)} in use${quotaBytes > 0 ? `; quota ${megabytes(quotaBytes)}` : ''}`,
    ),
    ...(keys === undefined ? [] : [`Keys: ${keys}. Revisions that are not compacted: ${revision - compacted}.`]),
  ];
  const server = bestServer(cluster);
  const step = (text: string, words: string): Step => ({ text, command: commandAt(server, words) });
  const compact = step('Discard the history. Current values stay', `compaction ${revision} --physical`);
  const voterUrls = running.flatMap((member) => (member.isLearner ? [] : member.server.url));
  const defragment = {
    text: 'Release the unused space. Each member pauses in turn',
    command: commandAt({ url: voterUrls.join() }, 'defrag'),
  };
  const prevent = { text: 'Start the members with --auto-compaction-retention=1h, unless a client compacts' };
  const enlarge = {
    text: 'If the database stays near its quota, restart each member with a larger --quota-backend-bytes',
  };
  const reclaim = [
    snapshotStep(server),
    ...(revision > compacted && !isDefragEnough ? [compact] : []),
    defragment,
    enlarge,
  ];
  const later = hasHistory ? [prevent] : [];
  const content = isDefragEnough ? ' of space that is not defragmented' : hasHistory ? ' of uncompacted history' : '';
  const finding = (rule: string, severity: Finding['severity'], summary: string, remedy: readonly Step[]): Finding => ({
    ...{ rule, severity, summary, evidence, remedy },
    guide: 'docs/guides/disk-full.md',
  });
  if (alarms.length > 0) {
    // The command also ends CORRUPT, which must stay until the data is repaired.
    const disarm = alarmed(cluster, 'CORRUPT').length > 0 ? [] : [step('Clear the alarm', 'alarm disarm')];
    const hasRoom = share > 0 && share < 0.5;
    const [cause, remedy] =
      share < NEARLY_FULL && cluster.health.troubles.some(({ kind }) => kind === 'low_space')
        ? ['disks are full', [{ text: 'Free space on the disks. The alarm then ends by itself' }]]
        : hasRoom && running.length === cluster.members.length
          ? ['there is space again, but the alarm was not disarmed', disarm]
          : [`the database quota is full${content}`, [...reclaim, ...disarm, ...later]];
    yield finding('no-space', 'critical', `The alarm NOSPACE stops writes: ${cause}`, remedy);
  } else if (share >= NEARLY_FULL) {
    const summary = `The database quota is ${Math.round(share * 100)} % full${content}`;
    yield finding('quota-nearly-full', 'warning', summary, [...reclaim, ...later]);
  } else if (isFragmented && (sizeBytes > NOTABLE_BYTES || share > 0.25)) {
    const summary = 'Most of the database is unused space that is not defragmented';
    yield finding('fragmented', 'advice', summary, [snapshotStep(server), defragment]);
  } else if (
    hasHistory &&
    compacted === 0 &&
    (revision > LONG_HISTORY_REVISIONS || usedBytes > NOTABLE_BYTES || share > 0.25)
  ) {
    yield finding('uncompacted', 'advice', 'The history has never been compacted, and will fill the quota', [prevent]);
  }
  if (running.some((each) => differ(each.server.quotaBytes, fullest.quotaBytes))) {
    const remedy = [{ text: 'Give all members the largest of these values as --quota-backend-bytes' }];
    yield finding(
      'quotas-differ',
      'advice',
      'The members have different quotas, and the smallest stops writes',
      remedy,
    );
  }
}

/** Whether the data of two members is equal; `undefined` if it cannot be compared. */
export function hasEqualData(a: RunningMember, b: RunningMember): boolean | undefined {
  // A status is not atomic, so its index and revision belong together only while nothing is written.
  const isIdle = ({ server, earlier }: RunningMember): boolean =>
    server.clusterId !== undefined && server.revision === earlier?.revision;
  const isLevel =
    a.server.appliedIndex === b.server.appliedIndex && a.earlier?.appliedIndex === b.earlier?.appliedIndex;
  if (isIdle(a) && isIdle(b) && isLevel && differ(a.server.revision, b.server.revision)) return false;
  const [x, y] = [a.server.hash, b.server.hash];
  if (!x || !y || x.revision !== y.revision || x.compactRevision !== y.compactRevision) return undefined;
  // Releases of etcd differ in what a compaction keeps.
  return x.value === y.value || (x.compactRevision > 0 && a.server.version !== b.server.version ? undefined : false);
}

function* checkData(cluster: Cluster): Iterable<Finding> {
  const { running, health } = cluster;
  const contradicting = (member: RunningMember): readonly RunningMember[] =>
    running.filter((other) => hasEqualData(member, other) === false);
  const alarms = alarmTexts(cluster, 'CORRUPT');
  const reporting = running.filter(({ trouble }) => trouble.includes('corruption'));
  const differs = running.some((member) => contradicting(member).length > 0);
  if (alarms.length + reporting.length === 0 && !differs) return;
  const isInMajority = (member: RunningMember): boolean =>
    running.filter((other) => !other.isLearner && hasEqualData(member, other)).length >= health.needed;
  const damaged = running.filter((member) => reporting.includes(member) || contradicting(member).some(isInMajority));
  const sound = running.filter((member) => !member.isLearner && !damaged.includes(member));
  const repairs = damaged.map(({ id, label, server }): Step => {
    const via = sound[0]?.server;
    return !server.kontikiVersion
      ? {
          text: `Remove ${label}, move its data directory aside, and add it again`,
          command: commandAt(via, `member remove ${id}`),
        }
      : {
          text: `Give ${label} the data of the others. Its files are kept`,
          command: commandAt(via, `member rebuild --wait ${id}`),
        };
  });
  // A member that merely differs may be the one with the newer data.
  const rescues = damaged
    .filter((member) => !reporting.includes(member))
    .flatMap(({ id, label, server }): readonly Step[] => [
      {
        text: `${label} may have keys that the others lack, and replacing it discards them. Export its keys`,
        command: commandAt(server, `kv export '' > ${id}.json`),
      },
      {
        text: 'List the keys that differ. To keep any of them, remove the unwanted ones from the file, and import it without --dry-run',
        command: commandAt(sound[0]?.server, `kv import ${id}.json --dry-run`),
      },
    ]);
  const undecided = {
    text: 'Find out which data is right, as the guide describes. Until then, remove no member and leave any alarm raised',
  };
  yield {
    rule: 'corrupt-data',
    severity: 'critical',
    summary: `The data of ${labels(damaged) || 'a member'} is corrupt, or differs from that of the others`,
    evidence: [
      ...alarms,
      ...reporting.map(({ label }) => `${label} reports corrupt data.`),
      ...running.map(
        ({ label, server: { revision, appliedIndex, hash } }) =>
          `${label}: revision ${revision} at raft index ${appliedIndex}${hash ? `; hash ${hash.value} at revision ${hash.revision}` : ''}`,
      ),
      'Usual causes are a failing disk, a replaced database file, and members restored from different snapshots.',
    ],
    remedy: [
      ...running
        .filter((member) => !reporting.includes(member))
        .map(({ id, label, server }) => snapshotStep(server, `Save a snapshot of ${label}`, id)),
      ...(damaged.length > 0 && sound.length >= health.needed ? [...rescues, ...repairs] : [undecided]),
    ],
    guide: 'docs/guides/damaged-member.md',
  };
}
