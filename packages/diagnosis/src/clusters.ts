import type { EndpointFacts, Facts, PeerFacts, Sample, ServerFacts, StoredMember } from './facts.js';
import { assessHealth, type Health } from './health.js';

/** A stored member, with what was found at its addresses. */
export interface Member extends StoredMember {
  /** Its name, or else its id. */
  readonly label: string;
  readonly server: ServerFacts | undefined;
  /** The same process in the first sample. */
  readonly earlier: ServerFacts | undefined;
  readonly endpoints: readonly EndpointFacts[];
  readonly peers: readonly PeerFacts[];
  readonly isStarted: boolean;
  /** False only if there is evidence that it does not run. */
  readonly isConnected: boolean;
  readonly trouble: readonly string[];
}

export interface RunningMember extends Member {
  readonly server: ServerFacts;
}

export interface Cluster {
  readonly id: string | undefined;
  readonly members: readonly Member[];
  /** Those that have responded. */
  readonly running: readonly RunningMember[];
  /** Without the stored list, only the ids of members are known. */
  readonly hasList: boolean;
  readonly hasLeader: boolean;
  readonly health: Health<Member>;
  readonly nowMs: number;
}

/** Sorts the servers into clusters. Cluster ids are not enough for that: a restore or a forced cluster can keep them. */
export function clustersOf(facts: Facts): readonly Cluster[] {
  const { endpoints, peers } = facts.latest;
  let groups: (readonly ServerFacts[])[] = [];
  for (const server of distinctServers(facts.latest)) {
    const joined: ServerFacts[] = [server];
    groups = groups.filter((group) => {
      const hasTwin = group.some(({ id }) => joined.some((each) => each.id === id));
      if (hasTwin || !group.some((other) => belongTogether(server, other))) return true;
      joined.unshift(...group);
      return false;
    });
    groups.push(joined);
  }
  if (groups.length === 0) return peers.some(({ members }) => members !== undefined) ? [clusterOf([], facts)] : [];
  const clusters = groups.map((group) => clusterOf(group, facts));
  const has = ({ running }: Cluster, { server }: EndpointFacts): boolean =>
    server !== undefined && running.some((member) => isSameProcess(member.server, server));
  const given = clusters.filter((cluster) => endpoints.some((each) => each.isGiven && has(cluster, each)));
  if (given.length === 0) return clusters;
  // If a member responds elsewhere, another server at its advertised URL only shows that this URL is wrong.
  const vacant = given.flatMap(({ members }) => members.flatMap((each) => (each.server ? [] : each.endpoints)));
  return clusters.filter((cluster) => given.includes(cluster) || vacant.some((each) => has(cluster, each)));
}

export function isSameProcess(a: ServerFacts, b: ServerFacts): boolean {
  const ownUrls = ({ id, members }: ServerFacts): string | undefined =>
    members?.find((each) => each.id === id)?.clientUrls.join();
  return (
    a.id === b.id &&
    !differ(a.clusterId, b.clusterId) &&
    !differ(a.startedMs, b.startedMs) &&
    !differ(ownUrls(a), ownUrls(b))
  );
}

/** Whether both are known, and not equal. */
export function differ<T>(a: T | undefined, b: T | undefined): boolean {
  return a !== undefined && b !== undefined && a !== b;
}

function distinctServers({ endpoints }: Sample): readonly ServerFacts[] {
  const detail = (server: ServerFacts): number => Number(!!server.members) + Number(!!server.activePeers);
  const all = endpoints.flatMap(({ server }) => server ?? []).sort((a, b) => detail(b) - detail(a));
  return all.filter((server, i) => all.findIndex((other) => isSameProcess(server, other)) === i);
}

function belongTogether(a: ServerFacts, b: ServerFacts): boolean {
  if (differ(a.clusterId, b.clusterId)) return false;
  const excludes = (server: ServerFacts, { id }: ServerFacts): boolean =>
    // A member that is still joining has only a part of the list.
    server.waitingState !== 'joining' &&
    (server.members?.map((each) => each.id) ?? server.knownPeers)?.includes(id) === false;
  return !excludes(a, b) && !excludes(b, a);
}

function clusterOf(servers: readonly ServerFacts[], facts: Facts): Cluster {
  const newestFirst = servers.toSorted((a, b) => (b.appliedIndex ?? 0) - (a.appliedIndex ?? 0));
  const ofPeers = facts.latest.peers.filter(({ members }) =>
    servers.every(({ id }) => members?.some((each) => each.id === id)),
  );
  const source = [...newestFirst, ...ofPeers].find(({ members }) => members !== undefined);
  const list = source?.members ?? [];
  const unlisted = new Set([...servers.map(({ id }) => id), ...(source ? [] : (newestFirst[0]?.knownPeers ?? []))]);
  for (const { id } of list) unlisted.delete(id);
  const members = [
    ...list,
    ...[...unlisted].map((id): StoredMember => {
      const isLearner = servers.some((each) => each.id === id && each.isLearner);
      return { id, name: '', peerUrls: [], clientUrls: [], isLearner };
    }),
  ]
    .map((stored) => memberOf(stored, servers, facts))
    .sort((a, b) => a.label.localeCompare(b.label, 'en', { numeric: true }));
  return {
    id: source?.clusterId ?? servers[0]?.clusterId,
    members,
    running: members.filter((member): member is RunningMember => member.server !== undefined),
    hasList: source !== undefined,
    hasLeader: servers.some(({ hasLeader }) => hasLeader),
    health: assessHealth(members),
    nowMs: facts.latest.atMs,
  };
}

function memberOf(stored: StoredMember, servers: readonly ServerFacts[], { latest, first }: Facts): Member {
  const server = servers.find(({ id }) => id === stored.id);
  const endpoints = latest.endpoints.filter(({ url }) => stored.clientUrls.includes(url));
  const peers = latest.peers.filter(({ url }) => stored.peerUrls.includes(url));
  const isStarted = stored.clientUrls.length > 0 || stored.peerUrls.length === 0;
  const failures = endpoints.map(({ failure }) => failure?.kind);
  const witnesses = servers.flatMap(({ activePeers }) => (activePeers === undefined ? [] : [activePeers]));
  // This machine may have no route to a healthy member, so the word of the other members counts.
  const isSeen =
    witnesses.length > 0
      ? witnesses.some((active) => active.includes(stored.id))
      : isStarted && !failures.includes('refused');
  return {
    ...stored,
    label: stored.name || stored.id,
    server,
    earlier: server && distinctServers(first).find((each) => isSameProcess(each, server)),
    endpoints,
    peers,
    isStarted,
    // Connections to a frozen process stay open for a while.
    isConnected: server !== undefined || (isSeen && !failures.includes('silent')),
    trouble: server?.trouble ?? [],
  };
}
