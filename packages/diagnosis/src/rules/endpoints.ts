import type { Cluster, Member } from '../clusters.js';
import { doing } from '../command.js';
import type { EndpointFacts, Facts, Failure } from '../facts.js';
import type { Finding } from '../finding.js';
import { importSteps, onlyIf, replaceSteps, snapshotStep } from './data-steps.js';
import { failuresOf, holdingsOf } from './text.js';

const EXPLANATIONS: Readonly<Record<Failure['kind'], readonly [state: string, remedy: string]>> = {
  refused: [
    'is down: nothing listens there',
    'Start the member with its data; if it exits, the end of its log says why. If it runs, compare the endpoint with its --listen-client-urls',
  ],
  dns: ['has a host name that does not resolve', 'Correct the endpoint or the DNS record'],
  unreachable: ['cannot be reached', 'Check the address, the machine and the firewall'],
  silent: [
    'accepts connections but does not respond: it has had no quorum since its start, or is frozen',
    'Start the other members with their data. If they run, their stored peer URLs may be outdated, or their cluster ids may differ: add their present peer URLs to the endpoints, and run this command again',
  ],
  'expects-tls': ['expects TLS', 'Use https:// and --cacert, and if clients need certificates, --cert and --key'],
  'expects-plain': ['does not use TLS', 'Use http://'],
  tls: ['fails the TLS handshake', 'Check --cacert, --cert and --key; `kontikictl cert check` examines them'],
  other: ['does not respond like a member', "Use a URL from the member's --listen-client-urls"],
};

const KEEP_DATA =
  'Keep its data directory, unless you removed the member yourself. After a forced new cluster or a restore, it may have writes that this cluster lacks';

/** Finds endpoints that do not work, unless a finding about a member explains that. */
export function* checkEndpoints({ latest, ownCertificate }: Facts, clusters: readonly Cluster[]): Iterable<Finding> {
  const members = clusters.flatMap((cluster) => cluster.members);
  const isComplete =
    clusters.length > 0 && clusters.every((each) => each.hasList) && members.every((each) => each.server);
  const isWaiting = clusters.length === 0 && latest.endpoints.some(({ failure }) => failure?.kind === 'silent');
  if (isWaiting && latest.endpoints.length > 1) {
    yield noneServing(latest.endpoints);
    return;
  }
  const forced = members.length === 1 && members[0]!.server?.forcesNewCluster ? members[0] : undefined;
  const dropped: EndpointFacts[] = [];
  for (const endpoint of latest.endpoints) {
    const { url, failure, isGiven, certificate } = endpoint;
    if (failure === undefined || !(isGiven || failure.kind === 'tls')) continue;
    const owner = members.find(({ endpoints }) => endpoints.includes(endpoint));
    if (owner?.isConnected === false && failure.kind !== 'tls' && clusters.length === 1) continue;
    const [state, text] = EXPLANATIONS[failure.kind];
    const [ofServer, ofClient] = [certificate, ownCertificate].map((each) =>
      failure.kind === 'tls' ? (each?.problems ?? []) : [],
    );
    const isStale = isComplete && owner === undefined && !/tls|plain/.test(failure.kind);
    if (isStale && forced !== undefined) {
      dropped.push(endpoint);
      continue;
    }
    yield {
      rule: isStale ? 'endpoint-stale' : 'endpoint-failed',
      severity: clusters.length === 0 ? 'critical' : isGiven || owner?.server === undefined ? 'warning' : 'advice',
      summary: `Endpoint ${url} ${isStale ? 'belongs to no member: its member was removed, has moved, or was never added' : state}`,
      evidence: [
        `${url}: ${failure.message}`,
        ...ofServer!.map(({ cause }) => `Its certificate: ${cause}`),
        ...ofClient!.map(({ cause }) => `The certificate of --cert: ${cause}`),
      ],
      remedy: [
        ...[...new Set([...ofServer!, ...ofClient!].map(({ remedy }) => remedy))].map((text) => ({ text })),
        ...(isStale ? [{ text: KEEP_DATA }] : []),
        {
          text: isStale
            ? 'Update the endpoints of the clients; with a cluster folder, run `kontikictl cluster sync`'
            : text,
        },
      ],
    };
  }
  if (dropped.length > 0) yield membersDropped(clusters[0]!, forced!, dropped);
  for (const { url, isGiven, members: stored = [], clusterId } of latest.peers) {
    if (!isGiven) continue;
    const list = stored.map(({ id, name, peerUrls }) => `${name || id}=${peerUrls.join()}`).join(', ');
    const evidence = [`It has the cluster id ${clusterId}, and the stored members ${list}.`];
    if (stored.some(({ peerUrls }) => peerUrls.includes(url)) || clusters.some(({ hasLeader }) => hasLeader)) {
      const summary = `Endpoint ${url} is a peer URL, which clients cannot use`;
      const remedy = [{ text: `Give clients the client URLs: ${stored.flatMap((each) => each.clientUrls).join()}` }];
      yield { rule: 'endpoint-is-peer', severity: 'warning', summary, evidence, remedy };
      continue;
    }
    yield {
      rule: 'peer-url-mismatch',
      severity: 'critical',
      summary: `A member listens for peers at ${url}, which is not among the stored peer URLs`,
      evidence,
      remedy: [{ text: 'If the members have moved, return to the stored addresses, or follow the guide' }],
      guide: 'docs/guides/change-addresses.md',
    };
  }
  const refusals = latest.endpoints.flatMap(({ url, server }) =>
    server?.loginError ? `${url}: ${server.loginError}` : [],
  );
  if (refusals.length === 0) return;
  const remedy = [
    { text: 'Pass the credentials of a user with the role root' },
    {
      text: 'If the error is "too many requests", the member probably delays logins from this address after wrong passwords: stop the client that sends them, and run this command again',
    },
  ];
  yield { rule: 'login-failed', severity: 'warning', summary: 'The login is refused', evidence: refusals, remedy };
}

function membersDropped(cluster: Cluster, member: Member, dropped: readonly EndpointFacts[]): Finding {
  const { label, server } = member;
  return {
    rule: 'members-dropped',
    severity: 'critical',
    summary: `${label} was started with --force-new-cluster, which removed all other members. They may have newer data`,
    evidence: [
      `The only member is ${holdingsOf(member)}`,
      ...failuresOf(dropped, 'Endpoint'),
      'Members that were running exit when they learn of their removal.',
    ],
    remedy: [
      snapshotStep(cluster, server, `Stop the clients, delete no data directory, and save a snapshot of ${label}`),
      ...onlyIf('data-exists', "another member's data still exists", [
        doing(
          'export-stopped',
          'To copy the missing keys, keep it stopped, and export it to rescued.json as the guide describes',
        ),
        ...importSteps('rescued.json', 'that member', server),
        doing('put-skipped', 'Keys marked ! were not imported. Use `put` for those whose value in the file is right'),
      ]),
      doing(
        'restart',
        `Remove the setting from ${label}, and restart it. Then take the next steps for one removed server at a time`,
        { member: label, without: ['--force-new-cluster'] },
      ),
      ...replaceSteps(cluster, { name: '', label: 'that server', peerUrls: [] }, server),
    ],
    guide: 'docs/guides/lose-the-quorum.md#if-you-forced-the-wrong-member',
  };
}

/** etcd accepts connections at once, and responds only after it has been part of a quorum. */
function noneServing(endpoints: readonly EndpointFacts[]): Finding {
  const isMajority = endpoints.filter(({ failure }) => failure?.kind === 'silent').length > endpoints.length / 2;
  return {
    rule: 'none-serving',
    severity: 'critical',
    summary: isMajority
      ? 'The members run, but none responds. The cause is unknown'
      : 'The quorum is lost: most endpoints are down, and the others wait for them',
    evidence: [
      ...failuresOf(endpoints, 'Endpoint'),
      'Changed addresses, frozen processes, blocked peer ports, rejected peer certificates and different cluster ids look the same from here.',
    ],
    remedy: [
      { text: 'Start any stopped members with their data. Delete no data directory, and force no new cluster' },
      {
        text: 'Add the present peer URLs to the endpoints, and run this command again. It reads the stored membership there',
      },
      {
        text: 'Only if the data of most members is lost: run `kontikictl cluster recover`, or without a cluster folder follow docs/guides/lose-the-quorum.md',
      },
    ],
    guide: isMajority ? 'docs/guides/change-addresses.md' : 'docs/guides/lose-the-quorum.md',
  };
}
