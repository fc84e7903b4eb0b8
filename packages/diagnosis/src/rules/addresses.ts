import { type Cluster, differ, isSameProcess, type Member, type RunningMember } from '../clusters.js';
import { ctlStep, when } from '../command.js';
import type { Finding, Step } from '../finding.js';
import { DIFFERENT_DATA_GUIDE } from './data-steps.js';
import { bestServer, failuresOf, holdingsOf, LOOPBACK_URL, labels } from './text.js';

const REFUSALS: Readonly<Record<string, string>> = {
  'cluster-id': 'it has another cluster id',
  version: 'its version is incompatible',
  origin: 'it was restored from other data, or not at all',
};

/** Compares the stored addresses with what responds there, and finds members that do not reach each other. */
export function checkAddresses(cluster: Cluster): readonly Finding[] {
  const explained: Member[] = [];
  const findings = cluster.members.flatMap((member) => {
    const found =
      foreignPeer(cluster, member) ?? wrongPeerUrl(cluster, member) ?? wrongPeerCertificate(cluster, member);
    if (found !== undefined) explained.push(member);
    return [found, wrongClientUrl(cluster, member)];
  });
  return [...findings, refusedPeers(cluster), partition(cluster, explained)].filter((each) => each !== undefined);
}

function refusedPeers({ running, members }: Cluster): Finding | undefined {
  const evidence = running.flatMap(({ label, server: { report, activePeers } }) =>
    (report?.refusedPeers ?? [])
      .filter(({ id, reason }) => reason !== 'identity' && !activePeers?.includes(id))
      .map(({ id, reason }) => {
        const peer = members.find((each) => each.id === id)?.label ?? `a server with the member id ${id}`;
        return `${label} refuses ${peer}: ${REFUSALS[reason] ?? reason}.`;
      }),
  );
  if (evidence.length === 0) return undefined;
  return {
    rule: 'peer-refused',
    severity: 'warning',
    summary: 'Members refuse a server that tries to connect as their peer',
    evidence,
    remedy: [{ text: 'Add the client URL of that server to the endpoints, and run this command again. Keep its data' }],
  };
}

/** The running members that lack a connection to or from this one. */
function cutOffFrom({ running }: Cluster, member: Member): readonly RunningMember[] {
  const lacks = ({ server }: Member, { id }: Member): boolean => server?.activePeers?.includes(id) === false;
  return running.filter((other) => other !== member && (lacks(other, member) || lacks(member, other)));
}

function foreignPeer(cluster: Cluster, { label, peers, server }: Member): Finding | undefined {
  const foreign = peers.find(({ clusterId }) => differ(clusterId, cluster.id));
  if (foreign === undefined || (server?.clusterId !== undefined && server.hasLeader)) return undefined;
  return {
    rule: 'cluster-id-mismatch',
    severity: 'critical',
    summary: `The server at the peer URL of ${label} belongs to another cluster`,
    evidence: [
      `${foreign.url} has the cluster id ${foreign.clusterId}, and this cluster has ${cluster.id}.`,
      'It was wiped and bootstrapped again, was restored alone, has old data, or was started with another --initial-cluster or token, or without --initial-cluster-state=existing.',
      ...cluster.running.map(holdingsOf),
    ],
    remedy: [
      { text: 'Replace nothing yet: that server may have data that this cluster lacks' },
      {
        text: 'Add its client URL to the endpoints, and run this command again to see what it holds. If it does not respond there, follow the guide',
      },
    ],
    guide: DIFFERENT_DATA_GUIDE,
  };
}

export function wrongPeerUrl(cluster: Cluster, member: Member): Finding | undefined {
  const { id, label, peers, peerUrls, server, endpoints } = member;
  const kind = peers[0]?.failure?.kind;
  if (kind === undefined || peers.some(({ failure }) => failure === undefined)) return undefined;
  const hasWrongScheme = kind === 'expects-tls' || kind === 'expects-plain';
  const cutOff = cutOffFrom(cluster, member);
  const configured = differ(server?.configuredPeerUrls, peerUrls.join()) ? server?.configuredPeerUrls : undefined;
  if (!hasWrongScheme) {
    const runs = member.isConnected || endpoints.some(({ failure }) => failure?.kind === 'silent');
    if (!runs || !['refused', 'dns', 'unreachable'].includes(kind)) return undefined;
    // A firewall may keep this machine from the peer ports, so a failure alone proves nothing.
    const isAnyOpen = cluster.members.some((each) => each.peers.some(({ failure }) => failure === undefined));
    const isException = isAnyOpen && kind !== 'unreachable';
    const hasOtherHost = server !== undefined && !peerUrls.some((url) => hostOf(url) === hostOf(server.url));
    const lacksElection = server !== undefined && !cluster.hasLeader && !cluster.health.isQuorumLost;
    const isConfirmed = (cutOff.length > 0 || lacksElection) && (kind !== 'unreachable' || hasOtherHost);
    if (!isException && !isConfirmed && configured === undefined) return undefined;
  }
  const otherScheme = peerUrls.map((url) => url.replace(/^https?/, kind === 'expects-tls' ? 'https' : 'http')).join();
  const target = configured ?? (hasWrongScheme ? otherScheme : 'NEW_PEER_URL');
  const update: Step = cluster.hasLeader
    ? when(
        'address-changed',
        ctlStep('If its address has changed, store the new one', bestServer(cluster, member) ?? server, [
          'member',
          'update',
          id,
          `--peer-urls=${target}`,
        ]),
      )
    : {
        text: hasWrongScheme
          ? 'Restart the members with their previous peer URLs and TLS flags. Then change one member at a time: run `member update` with its new URL, and restart it with the new flags'
          : 'If its address has changed, return to the stored one, and move one member at a time. If the old addresses are gone, follow the guide',
      };
  return {
    rule: 'peer-url-mismatch',
    severity: cluster.hasLeader ? 'warning' : 'critical',
    summary: hasWrongScheme
      ? `The stored peer URL of ${label} has the wrong scheme: TLS was turned ${kind === 'expects-tls' ? 'on' : 'off'} without updating it`
      : `Member ${label} runs, but not at its stored peer URL: its address has changed, or the port is blocked`,
    evidence: [
      ...failuresOf(peers, 'Stored peer URL'),
      ...(server === undefined ? [] : [`It responds to clients at ${server.url}.`]),
      ...(configured === undefined ? [] : [`It was started with --initial-advertise-peer-urls=${configured}.`]),
      ...(cutOff.length === 0 ? [] : [`Its connections with ${labels(cutOff)} fail in at least one direction.`]),
      'Members use the stored URL. Changing flags does not change it.',
    ],
    remedy: [update, when('otherwise', 'Otherwise correct its --listen-peer-urls, the firewall or the DNS record')],
    guide: 'docs/guides/change-addresses.md',
  };
}

function hostOf(url: string): string {
  return url.replace(/^\w+:\/\/|:\d+$/g, '');
}

function wrongPeerCertificate(cluster: Cluster, member: Member): Finding | undefined {
  const cutOff = cutOffFrom(cluster, member);
  const certificate = member.peers[0]?.certificate;
  const others = cluster.running.filter((each) => each !== member);
  if (certificate === undefined || (member.isConnected && (cutOff.length === 0 || cutOff.length < others.length)))
    return undefined;
  const problems = [...certificate.problems];
  const [issuer, ...more] = new Set(others.flatMap(({ peers }) => peers[0]?.certificate?.issuer ?? []));
  if (more.length === 0 && differ(issuer, certificate.issuer)) {
    const cause = `it is issued by ${certificate.issuer}, and those of the others by ${issuer}`;
    problems.push({ cause, remedy: 'issue it with a CA that all members trust' });
  }
  if (problems.length === 0) return undefined;
  return {
    rule: 'peer-certificate',
    severity: cluster.hasLeader ? 'warning' : 'critical',
    summary: `Member ${member.label} is cut off, and its peer certificate has a problem`,
    evidence: problems.map(({ cause }) => `The certificate at ${member.peers[0]!.url}: ${cause}`),
    remedy: problems.map(({ remedy }) => ({ text: remedy })),
    guide: 'docs/reference/certificates.md',
  };
}

function partition(cluster: Cluster, explained: readonly Member[]): Finding | undefined {
  const members = cluster.running.filter((member) => !explained.includes(member));
  const evidence = members.flatMap((member, i) =>
    cutOffFrom(cluster, member)
      .filter((other) => members.indexOf(other) > i)
      .map((other) => `${member.label} and ${other.label} both run, but are not connected.`),
  );
  if (evidence.length === 0) return undefined;
  return {
    rule: 'peers-disconnected',
    severity: 'warning',
    summary: 'Members do not reach each other: the network is partitioned, or they reject each other',
    evidence: [...evidence, ...members.flatMap(({ peers }) => failuresOf(peers, 'Peer URL'))],
    remedy: [
      { text: "Check that each member's machine can connect to the stored peer URLs of the others" },
      { text: 'Search their logs for "rejected connection" (certificates), "mismatch" and "restored from different"' },
    ],
  };
}

/** Whether each member is meant for the clients of its own machine, as under k0s. */
function servesOnlyLocalClients(members: readonly Member[]): boolean {
  const clientUrls = new Set(members.flatMap((member) => member.clientUrls));
  const isOnOneMachine = members.every(({ peerUrls }) => peerUrls.every((url) => LOOPBACK_URL.test(url)));
  const shareOneUrl = members.length > 1 && clientUrls.size === 1;
  return [...clientUrls].every((url) => LOOPBACK_URL.test(url)) && (shareOneUrl || !isOnOneMachine);
}

function wrongClientUrl({ members, hasLeader }: Cluster, member: Member): Finding | undefined {
  const isReached = ({ server, endpoints }: Member): boolean =>
    endpoints.some((each) => server && each.server && isSameProcess(server, each.server));
  const { label, server, endpoints, isConnected } = member;
  if (!hasLeader || !isConnected || endpoints.length === 0 || isReached(member)) return undefined;
  if (endpoints.some(({ failure }) => failure?.kind === 'tls' || failure?.kind === 'silent')) return undefined;
  if (servesOnlyLocalClients(members)) return undefined;
  // From outside a container network or a firewall, the advertised URLs of a healthy cluster fail too.
  const isCertain = members.some(isReached) && endpoints.every(({ failure }) => failure?.kind !== 'unreachable');
  return {
    rule: 'client-url-mismatch',
    severity: isCertain ? 'warning' : 'advice',
    summary: `Member ${label} runs, but its advertised client URL does not lead to it from here`,
    evidence: [
      ...failuresOf(endpoints, 'Advertised URL'),
      ...endpoints.flatMap((each) => (each.server ? `${each.url} leads to another server, ${each.server.id}.` : [])),
      ...(server === undefined ? [] : [`It responds at ${server.url}.`]),
      'Clients that take their endpoints from the member list use the advertised URL.',
    ],
    remedy: [
      {
        text: 'If clients do not reach it either, correct its --advertise-client-urls or --listen-client-urls, and restart it',
      },
    ],
  };
}
