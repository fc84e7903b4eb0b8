import { type Cluster, differ, type RunningMember } from '../clusters.js';
import { ctlStep, doing, when } from '../command.js';
import type { Finding, Step } from '../finding.js';
import { copyOf, DIFFERENT_DATA_GUIDE, isBlank, mergeSteps, onlyIf, replaceSteps } from './data-steps.js';
import { bestServer, holdingsOf, LOOPBACK_URL, labels } from './text.js';

const ANY_SERVER = { id: 'MEMBER_ID', name: '', label: 'that server', peerUrls: [] };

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
    evidence: [...new Set(causes), ...clusters.flatMap(describe)],
    remedy: reunite(clusters),
    guide: DIFFERENT_DATA_GUIDE,
  };
}

function reunite(clusters: readonly Cluster[]): readonly Step[] {
  const copies = clusters.map((cluster, i) => copyOf(cluster, bestMember(cluster), `cluster${i + 1}`));
  // Without a leader, an empty member says nothing about those that do not respond.
  const withData = clusters.filter(
    ({ hasLeader, running, members }) => !(hasLeader ? running : members).every(isBlank),
  );
  // After a reset, the empty cluster may be the wanted one.
  const mayBeReset = clusters.some(({ running }) =>
    running.some(({ server }) => server.report?.identityConflicts?.length),
  );
  const certain = !mayBeReset && withData.length === 1 && bestServer(withData[0]!)?.keys ? withData[0] : undefined;
  const kept = certain === undefined ? { url: 'KEPT_ENDPOINT' } : bestServer(certain);
  const choice =
    certain === undefined
      ? 'Choose the cluster to keep, by what each holds. Neither more members nor a higher revision proves that it is right. KEPT_ENDPOINT is one of its client URLs'
      : `Keep cluster ${clusters.indexOf(certain) + 1}: no other has any data`;
  const recover = {
    text: 'Stop the servers of the other clusters, and start its own missing members. If their data is lost, follow docs/guides/lose-the-quorum.md',
  };
  const merges = copies.flatMap((copy, i) =>
    onlyIf(`drop-cluster-${i + 1}`, `you do not keep cluster ${i + 1}`, mergeSteps(copy, kept)),
  );
  return [
    when('meant-separate', 'If they are meant to be separate, correct the endpoints, and skip the other steps'),
    doing('stop-clients', 'Stop the clients, and run this command again if any has written meanwhile'),
    ...copies.flatMap(({ steps }) => steps),
    doing('decide', choice),
    ...(withData.every(({ hasLeader }) => hasLeader)
      ? []
      : onlyIf('no-leader', 'the kept cluster has no leader', [recover])),
    ...(certain === undefined ? merges : []),
    doing('restart', 'Remove force-new-cluster from the settings of every server that has it', {
      without: ['--force-new-cluster'],
    }),
    ...(certain === undefined
      ? clusters.flatMap((cluster, i) =>
          onlyIf(`keep-cluster-${i + 1}`, `you keep cluster ${i + 1}`, peerUrlSteps(cluster, clusters)),
        )
      : peerUrlSteps(certain, clusters)),
    doing(
      'list-members',
      ctlStep(
        'List the kept members. Then take the next steps for one server of the other clusters at a time. MEMBER_ID is the id that is listed with its peer URL, and never that of a kept server',
        kept,
        ['member', 'list'],
      ),
    ),
    ...replaceSteps(clusters[0]!, ANY_SERVER, kept),
  ];
}

/** A joining server connects to the stored peer URLs. A server that was first started with defaults has stored localhost. */
function peerUrlSteps(kept: Cluster, clusters: readonly Cluster[]): readonly Step[] {
  const all = clusters.flatMap(({ running }) => running);
  const spansMachines = all.some(({ server }) => !LOOPBACK_URL.test(server.url));
  return kept.running.flatMap(({ id, label, peerUrls, server }) => {
    const isLocal = peerUrls.length > 0 && peerUrls.every((url) => LOOPBACK_URL.test(url));
    const stored = peerUrls.toSorted().join();
    const configured = server.configuredPeerUrls ?? stored;
    const update = (urls: string): Step =>
      ctlStep(`Store the peer URL at which the other servers reach ${label}`, bestServer(kept), [
        'member',
        'update',
        id,
        `--peer-urls=${urls}`,
      ]);
    const listen = {
      text: `Restart ${label} with that URL in --initial-advertise-peer-urls, and its IP address in --listen-peer-urls`,
    };
    if (!isLocal && kept.members.length > 1) return [];
    if (spansMachines && LOOPBACK_URL.test(configured)) return [update('NEW_PEER_URL'), listen];
    if (configured === stored) return [];
    const listensLocally = spansMachines && server.report?.settings?.peerExposure === 'local';
    return [update(configured), ...(listensLocally ? [listen] : [])];
  });
}

function bestMember(cluster: Cluster): RunningMember {
  return cluster.running.find(({ server }) => server === bestServer(cluster))!;
}

function describe({ id = 'unknown', members, running, hasLeader }: Cluster, i: number): readonly string[] {
  return [
    `Cluster ${i + 1}: id ${id}; members ${labels(members)}; ${hasLeader ? 'has a' : 'no'} leader`,
    ...running.map((member) => `Cluster ${i + 1}, ${holdingsOf(member)}`),
  ];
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
    if (own.running.some((member) => differ(member.server.report?.identity, server.report?.identity))) {
      return `${who} has the same ids as a member that is listed by ${labels(own.running)}, but another cluster identity: one side was wiped and bootstrapped again, or was restored, without the other.`;
    }
    return `${who} has the same cluster id as ${labels(own.running)}, but no longer lists them: it was started with --force-new-cluster, or was wiped or restored alone${own.hasLeader ? '' : ', or they were removed and still run with their old data'}.`;
  });
}
