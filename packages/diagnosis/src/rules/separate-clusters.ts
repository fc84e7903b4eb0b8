import { type Cluster, differ } from '../clusters.js';
import type { Finding } from '../finding.js';
import { bestServer, labels, snapshotStep } from './text.js';

/** Explains why servers that were expected to be one cluster are several. */
export function separateClusters(clusters: readonly Cluster[]): Finding {
  const causes = clusters.flatMap((a) => clusters.flatMap((b) => (a === b ? [] : causesOf(a, b))));
  if (causes.length === 0) {
    causes.push(
      'They do not list each other: they were bootstrapped or restored with an --initial-cluster that did not name all members, or were started with --force-new-cluster.',
    );
  }
  return {
    rule: 'separate-clusters',
    severity: 'critical',
    summary: `The servers belong to ${clusters.length} separate clusters, which do not share their data`,
    evidence: [...new Set(causes), ...clusters.map(describe)],
    remedy: [
      { text: 'If they are meant to be separate, correct the endpoints, and skip the other steps' },
      { text: 'Stop the clients: each cluster may have writes that the others lack' },
      ...clusters.map((cluster, i) =>
        snapshotStep(bestServer(cluster), `Save a snapshot of cluster ${i + 1}`, `cluster${i + 1}`),
      ),
      {
        text: 'Choose the cluster to keep. Copy the keys that it lacks from the others, with `kontikictl kv export` and `kv import`',
      },
      {
        text: 'When that cluster has a leader, take the other servers one at a time: stop it, move its data directory aside, remove it from the member list if it is there, and add it as a new member',
      },
    ],
    guide: 'docs/guides/lose-a-member.md',
  };
}

function describe(cluster: Cluster, i: number): string {
  const { id = 'unknown', members, running, hasLeader } = cluster;
  const { revision = 'unknown', keys = 'unknown' } = bestServer(cluster) ?? {};
  const urls = running.map(({ server }) => server.url).join(', ');
  return `Cluster ${i + 1} at ${urls}: id ${id}; members ${labels(members)}; ${hasLeader ? 'has a' : 'no'} leader; revision ${revision}; keys ${keys}`;
}

/** What has happened to the servers of `other`, from the point of view of `own`. */
function causesOf(own: Cluster, other: Cluster): readonly string[] {
  return other.running.flatMap(({ id, server, peerUrls }) => {
    const listed = own.members.find(
      (each) => each.id === id || each.clientUrls.includes(server.url) || peerUrls.includes(each.peerUrls[0] ?? ''),
    );
    if (listed === undefined) return [];
    if (listed.server !== undefined) {
      return listed.id === id
        ? `Several servers have the member id ${id}: a data directory was copied, or they were restored or bootstrapped with the same (default) --initial-cluster and peer URL.`
        : [];
    }
    const who = `${listed.label} at ${server.url}`;
    if (!listed.isStarted && listed.name === '') {
      return `${who} was added as a member, but runs another cluster: it was started with old data, or without --initial-cluster-state=existing.`;
    }
    if (listed.id !== id || differ(own.id, other.id)) {
      return `${who} is listed as a member by ${labels(own.running)}, but has another cluster id or member id: one side was wiped and bootstrapped again, was restored from a snapshot alone, or has another --initial-cluster or token.`;
    }
    return `${who} has the same cluster id as ${labels(own.running)}, but no longer lists them: it was started with --force-new-cluster, or was wiped or restored alone${own.hasLeader ? '' : ', or they were removed and still run with their old data'}.`;
  });
}
