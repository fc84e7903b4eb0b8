import { type Cluster, differ, type RunningMember } from '../clusters.js';
import { ctlStep, doing } from '../command.js';
import type { SelfReport, ServerFacts } from '../facts.js';
import type { Finding, Step } from '../finding.js';
import { datedName, onlyIf, snapshotStep } from './data-steps.js';
import { alarmTexts, bestServer, sizeText } from './text.js';

/** The share of the quota at which the alert fires too. */
const NEARLY_FULL = 0.8;
/** A compaction or defragmentation that frees a smaller share is not advised. */
const WORTH_FREEING = 0.1;
const LONG_HISTORY_REVISIONS = 10_000;
const NOTABLE_BYTES = 32e6;
/** A request of the default maximum size fits into this space. */
const REQUEST_BYTES = 2 * 2 ** 20;

const RETENTION = '--auto-compaction-retention=1h';
const PREVENT = doing('restart', `Start the members with ${RETENTION}, unless a client compacts`, {
  flags: [RETENTION],
});
const RETENTION_NOTE =
  'Automatic compaction is enabled. If history fills the quota, it needs a shorter retention or a larger quota.';
const ENLARGE: Step = doing(
  'restart',
  'Restart one member at a time with a larger --quota-backend-bytes. This discards nothing',
  { flags: ['--quota-backend-bytes=LARGER_QUOTA'] },
);

/** Finds the alarm NOSPACE, full databases and wasted space. */
export function* checkStorage(cluster: Cluster): Iterable<Finding> {
  const { running } = cluster;
  const [fullest] = running.map(({ server }) => server).sort((a, b) => quotaShare(b) - quotaShare(a));
  if (fullest === undefined) return;
  const { revision = 0, keys, sizeBytes = 0, usedBytes = sizeBytes, quotaBytes = 0 } = fullest;
  const compacted = Math.max(0, fullest.compactRevision ?? 0);
  const share = quotaShare(fullest);
  const sizes = sizesOf(cluster);
  const alarms = alarmTexts(cluster, 'NOSPACE');
  const evidence = [
    ...alarms,
    ...running.map(spaceText),
    ...(keys === undefined ? [] : [`Keys: ${keys}. Revisions that are not compacted: ${revision - compacted}.`]),
    sizes === undefined
      ? 'It is unknown how much of that is history.'
      : `Current keys take ${sizeText(sizes.liveBytes)}, and their history ${sizeText(sizes.historyBytes)}.`,
    ...(share >= NEARLY_FULL && compactsAutomatically(cluster) ? [RETENTION_NOTE] : []),
  ];
  const server = bestServer(cluster);
  const finding = (rule: string, severity: Finding['severity'], summary: string, remedy: readonly Step[]): Finding => ({
    ...{ rule, severity, summary, evidence, remedy },
    guide: 'docs/guides/disk-full.md',
  });
  const isNotable = (bytes: number): boolean => bytes > NOTABLE_BYTES || (quotaBytes > 0 && bytes > quotaBytes / 4);
  const hasLongHistory = sizes ? isNotable(sizes.historyBytes) : revision - (keys ?? revision) > LONG_HISTORY_REVISIONS;
  // The first automatic compaction comes only after the retention time.
  const willCompact = compactsAutomatically(cluster);
  const { content, steps } = makeRoom(cluster, fullest);
  if (alarms.length > 0) {
    // The command also ends CORRUPT, which must stay until the data is repaired.
    const disarm =
      alarmTexts(cluster, 'CORRUPT').length > 0 ? [] : [ctlStep('Clear the alarm', server, ['alarm', 'disarm'])];
    const hasRoom = share > 0 && share < (quotaBytes - sizeBytes > REQUEST_BYTES ? NEARLY_FULL : 0.5);
    const [cause, remedy] =
      share < NEARLY_FULL && cluster.health.troubles.some(({ kind }) => kind === 'low_space')
        ? ['disks are full', [{ text: 'Free space on the disks. The alarm then ends by itself' }]]
        : !hasRoom
          ? [`the database quota is full${content}`, [...steps, ...disarm]]
          : running.length === cluster.members.length
            ? ['there is space again, but the alarm was not disarmed', disarm]
            : [
                'the cause is unknown, because the members that respond have space',
                [{ text: 'Check the quota and the disk of the other members' }, ...disarm],
              ];
    yield finding('no-space', 'critical', `The alarm NOSPACE stops writes: ${cause}`, remedy);
  } else if (share >= NEARLY_FULL) {
    const summary = `The database quota is ${Math.round(share * 100)} % full${content}`;
    yield finding('quota-nearly-full', 'warning', summary, steps);
  } else if (usedBytes < sizeBytes / 2 && isNotable(sizeBytes)) {
    const summary = 'Most of the database is unused space that is not defragmented';
    yield finding('fragmented', 'advice', summary, [snapshotStep(cluster, server), defragmentStep(cluster)]);
  } else if (compacted === 0 && hasLongHistory && !willCompact) {
    yield finding('uncompacted', 'advice', 'The history has never been compacted, and will fill the quota', [PREVENT]);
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

/** Names what fills the database, if that is known, and the steps that make room. */
function makeRoom(
  cluster: Cluster,
  fullest: ServerFacts,
): { readonly content: string; readonly steps: readonly Step[] } {
  const { revision = 0, compactRevision = 0, sizeBytes = 0, usedBytes = sizeBytes } = fullest;
  const server = bestServer(cluster);
  const [snapshot, defragment] = [snapshotStep(cluster, server), defragmentStep(cluster)];
  if (usedBytes < sizeBytes / 2 && quotaShare({ ...fullest, sizeBytes: usedBytes }) < 0.5) {
    return { content: ' of space that is not defragmented', steps: [snapshot, defragment] };
  }
  const compact = [
    snapshot,
    ctlStep('Discard the history. Current values stay', server, ['compaction', String(revision), '--physical']),
    defragment,
  ];
  const release = sizeBytes - usedBytes > WORTH_FREEING * sizeBytes ? [snapshot, defragment] : [];
  const prevent = compactsAutomatically(cluster) ? [] : [PREVENT];
  const enlargeIfFull = onlyIf('still-full', 'the database is still near its quota', [ENLARGE]);
  const sizes = sizesOf(cluster);
  if (sizes === undefined) {
    if (revision <= compactRevision) return { content: '', steps: [...release, ...enlargeIfFull] };
    const file = `${datedName(cluster, 'keys')}.json`;
    const measure = ctlStep('Export the current keys, to see their size', server, ['kv', 'export', ''], file);
    const condition = `that file is much smaller than ${sizeText(usedBytes)}`;
    return {
      content: '',
      steps: [measure, ...onlyIf('mostly-history', condition, [...compact, ...prevent]), ...enlargeIfFull],
    };
  }
  const preview = ctlStep('See which keys and which history take the space', server, ['du']);
  if (sizes.historyBytes > sizes.liveBytes) {
    return { content: ' of uncompacted history', steps: [preview, ...compact, ...enlargeIfFull, ...prevent] };
  }
  const alternative =
    sizes.historyBytes > WORTH_FREEING * sizes.liveBytes
      ? compact
      : [snapshot, { text: 'Delete keys that you do not need, and compact as the guide describes' }, defragment];
  return {
    // Leases, users and the files' own overhead take space too.
    content: sizes.liveBytes > usedBytes / 2 ? ' of current keys' : '',
    steps: [preview, ENLARGE, ...onlyIf('fixed-quota', 'you cannot raise the quota', alternative)],
  };
}

/** Judges by the members that report their settings. */
function compactsAutomatically({ running }: Cluster): boolean {
  const reported = running.flatMap(({ server }) => server.report?.settings ?? []);
  return reported.length > 0 && reported.every(({ autoCompaction }) => autoCompaction);
}

function defragmentStep({ running }: Cluster): Step {
  const url = running.flatMap((member) => (member.isLearner ? [] : member.server.url)).join();
  return ctlStep('Release the unused space. Each member pauses in turn', { url }, ['defrag']);
}

/** All members have the same keys and history, so one that reports them is enough. */
function sizesOf({ running }: Cluster): SelfReport['sizes'] {
  const newestFirst = running.map(({ server }) => server).sort((a, b) => (b.revision ?? 0) - (a.revision ?? 0));
  return newestFirst.find(({ report }) => report?.sizes)?.report?.sizes;
}

function spaceText({ label, server: { sizeBytes = 0, usedBytes = 0, quotaBytes = 0 } }: RunningMember): string {
  const quota = quotaBytes > 0 ? `; quota ${sizeText(quotaBytes)}` : '';
  return `${label}: ${sizeText(sizeBytes)}, of which ${sizeText(usedBytes)} in use${quota}`;
}

function quotaShare({ sizeBytes = 0, quotaBytes = 0 }: ServerFacts): number {
  return quotaBytes > 0 ? sizeBytes / quotaBytes : 0;
}
