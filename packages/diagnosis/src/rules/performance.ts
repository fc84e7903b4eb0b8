import type { Cluster, RunningMember } from '../clusters.js';
import type { Histogram } from '../facts.js';
import type { Finding } from '../finding.js';
import { sizeText, troubleText } from './text.js';

const HOUR_MS = 3_600_000;
const FREQUENT_ELECTIONS = 4;
/** Fewer slow operations are outliers, as during a start. */
const MIN_SLOW_OPERATIONS = 20;
/** A slow disk completes only a few operations between two samples. */
const MIN_RECENT_OPERATIONS = 5;
/** A start or a short CPU shortage delays more operations slightly than severely. */
const MIN_DELAYED_OPERATIONS = 100;
/** As in the alert. A member keeps 150 descriptors from its clients, so they cannot take 90 % of a limit of 1,024. */
const NEAR_LIMIT = 0.8;
/** A member refuses new keys when its estimate reaches 90 % of the budget. */
const NEAR_MEMORY_BUDGET = 0.8;

const TROUBLES: Readonly<Record<string, readonly [rule: string, state: string, remedy: string]>> = {
  low_space: [
    'low-space',
    'is low on space',
    'Free space on its disk, or raise its quota; its log says which. Delete nothing in its data directory',
  ],
  low_memory: [
    'low-memory',
    'is at its memory budget, and refuses new keys',
    'Give all members more memory. `kontikictl du` shows what fills it',
  ],
  disk_stall: [
    'disk-stall',
    'has a disk that hangs',
    'Check `dmesg` and the volume. The member continues when the disk responds',
  ],
};

/** Finds members that are short of a resource, slow disks and networks, and frequent elections. */
export function* checkPerformance(cluster: Cluster): Iterable<Finding> {
  for (const { member, kind } of cluster.health.troubles) {
    if (kind === 'corruption') continue;
    const [rule, state, text] = TROUBLES[kind] ?? ['trouble', 'is in trouble', 'Read its log'];
    const evidence = [troubleText(member, kind)];
    yield { rule, severity: 'warning', summary: `Member ${member.label} ${state}`, evidence, remedy: [{ text }] };
  }
  for (const member of cluster.running) yield* checkMember(member);
  yield* checkElections(cluster);
}

function* checkMember({ label, server, earlier, trouble }: RunningMember): Iterable<Finding> {
  const { fsyncs = [], roundTrips = [], memoryBudgetBytes, openFiles = 0, maxOpenFiles } = server;
  const estimateBytes = server.report?.memoryEstimateBytes ?? 0;
  const isPastStart = (fsyncs.at(-1)?.count ?? 0) >= MIN_DELAYED_OPERATIONS;
  const recent = fsyncs.map(({ seconds, count }, i) => ({
    seconds,
    count: count - (earlier?.fsyncs?.[i]?.count ?? 0),
  }));
  const verySlow =
    slowPart(fsyncs, 0.128, 0.1) ??
    slowPart(fsyncs, 0.032, 0.5, MIN_DELAYED_OPERATIONS) ??
    (isPastStart ? slowPart(recent, 0.128, 0.5, MIN_RECENT_OPERATIONS) : undefined);
  const slow = verySlow ?? slowPart(fsyncs, 0.016, 0.1, MIN_DELAYED_OPERATIONS);
  if (slow !== undefined) {
    yield {
      rule: 'slow-disk',
      severity: verySlow === undefined ? 'advice' : 'warning',
      summary: `Member ${label} has a slow disk`,
      evidence: [`Of the fsyncs of its log, ${slow}. A suitable disk needs less than 10 ms.`],
      remedy: [{ text: 'Give it an SSD that other programs do not keep busy, and check that it gets enough CPU time' }],
    };
  }
  const distant = slowPart(roundTrips, 0.1, 0.5);
  if (distant !== undefined) {
    yield {
      rule: 'slow-network',
      severity: 'advice',
      summary: `Member ${label} has a slow network to its peers`,
      evidence: [`Of its round trips, ${distant}.`],
      remedy: [{ text: 'Check the network. On all members, --election-timeout should be at least ten round trips' }],
    };
  }
  if (memoryBudgetBytes && estimateBytes > NEAR_MEMORY_BUDGET * memoryBudgetBytes && !trouble.includes('low_memory')) {
    yield {
      rule: 'low-memory',
      severity: 'advice',
      summary: `Member ${label} is near its memory budget`,
      evidence: [
        `It needs an estimated ${sizeText(estimateBytes)} of ${sizeText(memoryBudgetBytes)}, and refuses new keys from 90 %.`,
      ],
      remedy: [{ text: 'Give all members more memory before the data grows' }],
    };
  }
  if (maxOpenFiles && openFiles > NEAR_LIMIT * maxOpenFiles) {
    yield {
      rule: 'open-files',
      severity: 'warning',
      summary: `Member ${label} is running out of file descriptors`,
      evidence: [`It uses ${openFiles} of ${maxOpenFiles}.`],
      remedy: [{ text: 'Look for a client that leaks connections, or raise the limit (LimitNOFILE, ulimit -n)' }],
    };
  }
  if (server.slowWatchers && earlier?.slowWatchers) {
    yield {
      rule: 'slow-watchers',
      severity: 'advice',
      summary: `Member ${label} has watchers that do not keep up`,
      evidence: [`Watchers that are behind: ${server.slowWatchers}.`],
      remedy: [{ text: 'Look for clients that read their events too slowly' }],
    };
  }
}

/** Describes the operations that took longer than `seconds`, if they are at least `share` of all. */
function slowPart(
  histogram: Histogram,
  seconds: number,
  share: number,
  least = MIN_SLOW_OPERATIONS,
): string | undefined {
  const all = histogram.at(-1)?.count ?? 0;
  const slow = all - (histogram.find((bucket) => bucket.seconds >= seconds)?.count ?? all);
  return slow >= Math.max(least, all * share) ? `${slow} of ${all} took longer than ${seconds * 1000} ms` : undefined;
}

function* checkElections({ running, members, nowMs }: Cluster): Iterable<Finding> {
  const evidence = running.flatMap(({ label, server: { leaderChanges = 0, startedMs } }) => {
    if (startedMs === undefined) return [];
    // Each member that may have been restarted since then explains one change.
    const restarts = members.filter(({ server }) => (server?.startedMs ?? nowMs) > startedMs).length;
    const uptimeMs = nowMs - startedMs;
    if (leaderChanges - 1 - restarts < FREQUENT_ELECTIONS * Math.max(1, uptimeMs / HOUR_MS)) return [];
    return `${label} has seen ${leaderChanges - 1} changes of leader in the ${Math.ceil(uptimeMs / 60_000)} min since its start.`;
  });
  if (evidence.length === 0) return;
  yield {
    rule: 'frequent-elections',
    severity: 'warning',
    summary: 'The leader changes frequently, and writes pause during each election',
    evidence,
    remedy: [
      { text: 'Look for a slow disk, a CPU limit, packet loss, or a member that keeps restarting' },
      { text: 'If the delays cannot be avoided, raise --heartbeat-interval and --election-timeout on all members' },
    ],
    guide: 'docs/guides/monitoring.md',
  };
}
