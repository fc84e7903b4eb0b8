import { type Clock, type Logger, pause } from '@kontiki/std';
import { findUnsupportedVersion, incompatibilityOf, type PeerVersions } from './compatibility.js';
import { type InitialCluster, localNameProblem, parseInitialCluster } from './initial-cluster.js';
import { clusterId, hexId, memberId, type Sha1 } from './member-id.js';

/** Member of a running cluster, as another member describes it. */
export interface KnownMember {
  readonly id: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

/** Ids and cluster of a member that starts without data. */
export interface InitialMembers {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Initial members of a new cluster; empty if the member joins a running one. */
  readonly members: readonly { readonly id: bigint; readonly name: string; readonly peerUrls: readonly string[] }[];
  /**
   * The other members of the cluster that this member joins, so that it can connect before it has the log. Empty for a
   * new cluster.
   */
  readonly known: readonly KnownMember[];
}

export interface RunningCluster {
  readonly clusterId: bigint;
  readonly members: readonly KnownMember[];
}

export interface InitialMembersOptions {
  readonly name: string;
  /** `name=url` pairs. */
  readonly initialCluster: string;
  readonly state: 'new' | 'existing';
  readonly token: string;
  /** Whether a member also joins with the state `new` if its address was added to the running cluster. */
  readonly rejoins?: boolean | undefined;
  readonly sha1: Sha1;
  readonly logger: Logger;
  /** Requests the membership from a member. Rejects if it does not respond. */
  membersOf(peerUrls: readonly string[]): Promise<RunningCluster>;
  /** Requests the versions from a member. Rejects if it does not respond. */
  versionsOf(peerUrls: readonly string[]): Promise<PeerVersions>;
  /** Requests from a member whether a downgrade is enabled. Rejects if it does not respond. */
  isDowngrading(peerUrls: readonly string[]): Promise<boolean>;
  /** Replaces host names in URLs by IP addresses. A URL whose host cannot be resolved is returned unchanged. */
  resolve(urls: readonly string[]): Promise<readonly string[]>;
}

/** The cluster that the process of a removed member joins again. */
export interface Rejoin {
  readonly clusterId: bigint;
  readonly removedId: bigint;
  /** With which the new member was added. */
  readonly peerUrls: readonly string[];
  /** Peer URLs of the other members. */
  readonly others: readonly (readonly string[])[];
}

/** What it takes to join a running cluster. */
export type JoinPorts = Pick<InitialMembersOptions, 'logger' | 'membersOf' | 'versionsOf' | 'isDowngrading'>;

/** The cluster cannot be bootstrapped or joined with the given flags. */
export class ClusterBootstrapError extends Error {
  override readonly name = 'ClusterBootstrapError';
}

/**
 * Determines the initial members of a new cluster, or the running cluster that a member without data joins.
 *
 * A member that has run in the cluster before and lost its data is rejected in both cases: it does not remember its
 * votes and acknowledged entries, so it may only return with a new id.
 * @throws ClusterBootstrapError with the remedy
 */
export async function resolveInitialMembers(options: InitialMembersOptions): Promise<InitialMembers> {
  const parsed = parseInitialCluster(options.initialCluster);
  if ('problem' in parsed) throw new ClusterBootstrapError(parsed.problem);
  const cluster = parsed.value;
  if (!cluster.has(options.name)) {
    throw new ClusterBootstrapError(localNameProblem(options.name, [...cluster.keys()]));
  }
  return options.state === 'new' ? bootstrapNewCluster(cluster, options) : joinCluster(cluster, options);
}

/** Time for which a member that joins again waits for the others, which may be restarting or electing a leader. */
const REJOIN_MS = 60_000;
const REJOIN_PAUSE_MS = 500;

/**
 * Joins a cluster again, as the member that was added at the address of a removed one. Never bootstraps a cluster.
 * @throws ClusterBootstrapError with the remedy
 */
export async function rejoinCluster(rejoin: Rejoin, ports: JoinPorts, clock: Clock): Promise<InitialMembers> {
  const { clusterId, removedId, peerUrls, others } = rejoin;
  const deadlineMs = clock.monotonic() + REJOIN_MS;
  for (;;) {
    const found = await Promise.any(
      others.map(async (urls) => {
        const running = await ports.membersOf(urls);
        const added = running.clusterId === clusterId ? findAdded(running, peerUrls, removedId) : undefined;
        if (added === undefined) throw new Error('it has no new member at this address');
        return { added, running };
      }),
    ).catch(({ errors }: AggregateError) => errors as Error[]);
    if (!Array.isArray(found)) return join(found.added, found.running, ports);
    if (clock.monotonic() >= deadlineMs) {
      throw new ClusterBootstrapError(
        `this member was removed from cluster ${hexId(clusterId)} to be rebuilt, and cannot join it again: ` +
          `${found.map(({ message }, i) => `${others[i]!.join()}: ${message}`).join('; ')}. ` +
          `Start it again when the others run and "member list" has an unstarted member at ${peerUrls.join()}`,
      );
    }
    await pause(clock, REJOIN_PAUSE_MS);
  }
}

/** The member that was added at the address of a removed one, unless it has been started. */
export function findAdded(
  { members }: RunningCluster,
  peerUrls: readonly string[],
  removedId: bigint,
): KnownMember | undefined {
  const own = [...peerUrls].sort().join();
  return members.find((each) => each.id !== removedId && !wasStarted(each) && [...each.peerUrls].sort().join() === own);
}

async function bootstrapNewCluster(cluster: InitialCluster, options: InitialMembersOptions): Promise<InitialMembers> {
  const { sha1, name, token } = options;
  const initial = [...cluster].map(([name, urls]) => {
    const peerUrls = urls.map(({ text }) => text);
    return { id: memberId(peerUrls, token, sha1), name, peerUrls };
  });
  const self = initial.find((member) => member.name === name)!;
  const ids = initial.map(({ id }) => id);
  const newCluster = { memberId: self.id, clusterId: clusterId(ids, sha1), members: initial, known: [] };

  const others = initial.filter((member) => member !== self).map(({ peerUrls }) => peerUrls);
  const running = await requestMembers(others, options);
  if (running === undefined) return newCluster;
  const existing = running.members.find(({ id }) => id === self.id);
  const afterReset =
    `. If you are creating the cluster again on purpose, the server at ${running.source} still runs the earlier one: ` +
    'stop it, and start this member again';
  if (existing !== undefined && wasStarted(existing)) throw alreadyBootstrapped(self.id, afterReset);
  const isInitial = running.clusterId === newCluster.clusterId;
  // A cluster with another token will be replaced by this one.
  const hasGrown = !isInitial && hasGrownFrom(initial, running, options);
  if (!isInitial && !hasGrown) return newCluster;

  // An address that was added to a running cluster has another id.
  const added = running.members.find(
    ({ id, peerUrls }) => id !== self.id && peerUrls.some((url) => self.peerUrls.includes(url)),
  );
  if (added !== undefined) {
    if (options.rejoins === true) return join(added, running, options);
    throw new ClusterBootstrapError(
      `the cluster runs already, and "${name}" was added to it as member ${hexId(added.id)}: ` +
        `start it with --initial-cluster-state=existing${afterReset}`,
    );
  }
  // Together with other new members it could be a majority of a second cluster at the same addresses.
  if (hasGrown && existing === undefined) {
    throw new ClusterBootstrapError(
      `members of --initial-cluster run already, as a cluster without "${name}": add it with "member add" first. ` +
        'To replace that cluster, stop its members, or set another --initial-cluster-token',
    );
  }
  if (isInitial) await requestVersions(self.id, others, options);
  return newCluster;
}

/**
 * Whether the running cluster was bootstrapped by some of these members with the same token. Their ids and that of the cluster are hashes of
 * addresses and token; members that were added later have random ids.
 */
function hasGrownFrom(
  initial: InitialMembers['members'],
  running: RunningCluster,
  { token, sha1 }: InitialMembersOptions,
): boolean {
  const ids = initial.map(({ id }) => id);
  return (
    running.members.some((member) => wasStarted(member) && member.id === memberId(member.peerUrls, token, sha1)) ||
    // The first members may have been replaced since. Kubernetes numbers pods in the order in which they are added.
    ids.some((_, end) => running.clusterId === clusterId(ids.slice(0, end), sha1))
  );
}

async function joinCluster(cluster: InitialCluster, options: InitialMembersOptions): Promise<InitialMembers> {
  const others = [...cluster].filter(([name]) => name !== options.name);
  const running = await requestMembers(
    others.map(([, urls]) => urls.map(({ text }) => text)),
    options,
  );
  if (running === undefined) {
    throw new ClusterBootstrapError(
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
    );
  }
  return join(await matchMembers(cluster, running.members, options), running, options);
}

async function join(self: KnownMember, running: RunningCluster, options: JoinPorts): Promise<InitialMembers> {
  if (wasStarted(self)) throw alreadyBootstrapped(self.id);
  const known = running.members.filter(({ id }) => id !== self.id);
  await checkCompatible(self.id, known, options);
  return { memberId: self.id, clusterId: running.clusterId, members: [], known };
}

/**
 * The versions of the members that respond. The others may be down.
 * @throws ClusterBootstrapError if this member would crash the cluster
 */
async function requestVersions(
  selfId: bigint,
  others: readonly (readonly string[])[],
  { versionsOf }: JoinPorts,
): Promise<readonly PeerVersions[]> {
  const responses = await Promise.allSettled(others.map((urls) => versionsOf(urls)));
  const versions = responses.flatMap((response) => (response.status === 'fulfilled' ? [response.value] : []));
  const unsupported = findUnsupportedVersion(versions);
  if (unsupported === undefined) return versions;
  throw new ClusterBootstrapError(
    `incompatible with current running cluster: it runs etcd ${unsupported}, and members older than 3.5 would crash if ` +
      `this one joined. Remove this member with "etcdctl member remove ${hexId(selfId)}". Then move the data by snapshot ` +
      '("By snapshot" in docs/guides/move-in-from-etcd.md), or upgrade all members to etcd 3.5 first',
  );
}

/** @throws ClusterBootstrapError if the cluster does not support the version of this server */
async function checkCompatible(selfId: bigint, others: readonly KnownMember[], ports: JoinPorts): Promise<void> {
  const { isDowngrading, logger } = ports;
  const urls = others.map(({ peerUrls }) => peerUrls);
  const clusterVersions = (await requestVersions(selfId, urls, ports)).map(({ cluster }) => cluster);
  const problems = {
    normal: incompatibilityOf({ clusterVersions, isDowngrading: false }),
    downgrading: incompatibilityOf({ clusterVersions, isDowngrading: true }),
  };
  let problem = problems.normal;
  // Requested only if it makes a difference: without a quorum, for example while a second voter joins, the response
  // takes long.
  if ((problems.normal === undefined) !== (problems.downgrading === undefined)) {
    const response = Promise.any(others.map(({ peerUrls }) => isDowngrading(peerUrls)));
    if (await response.catch(() => false)) problem = problems.downgrading;
  }
  if (problem === undefined) return;
  logger.warn('the running cluster is not compatible', { reason: problem, 'cluster-versions': clusterVersions });
  throw new ClusterBootstrapError(`incompatible with current running cluster: ${problem}`);
}

/** Checks that `--initial-cluster` lists exactly the members of the cluster. @returns the entry of this member */
async function matchMembers(
  cluster: InitialCluster,
  members: readonly KnownMember[],
  { name, resolve }: InitialMembersOptions,
): Promise<KnownMember> {
  const problem = (what: string): ClusterBootstrapError =>
    new ClusterBootstrapError(
      `error validating peerURLs: ${what}. --initial-cluster must name every member as "member add" printed it, ` +
        'this one included',
    );
  if (members.length !== cluster.size) {
    throw problem(`member count is unequal: the cluster has ${members.length}, --initial-cluster ${cluster.size}`);
  }
  const canonical = async (urls: readonly string[]): Promise<string> => [...(await resolve(urls))].sort().join(',');
  const membersByUrls = new Map(
    await Promise.all(members.map(async (member) => [await canonical(member.peerUrls), member] as const)),
  );
  let self: KnownMember | undefined;
  for (const [listed, urls] of cluster) {
    const texts = urls.map(({ text }) => text);
    const member = membersByUrls.get(await canonical(texts));
    if (member === undefined) throw problem(`unmatched member while checking PeerURLs (${texts.join(',')})`);
    if (listed === name) self = member;
  }
  return self!;
}

/** Requests the membership from all members in parallel. @returns the first response; `undefined` if there is none */
async function requestMembers(
  others: readonly (readonly string[])[],
  { membersOf, logger }: InitialMembersOptions,
): Promise<(RunningCluster & { readonly source: string }) | undefined> {
  const requests = others.map(async (urls) => {
    try {
      return { ...(await membersOf(urls)), source: urls.join() };
    } catch (error) {
      logger.info('failed to request the member list from a member', { urls: urls.join(','), error: String(error) });
      throw error;
    }
  });
  return Promise.any(requests).catch(() => undefined);
}

/** Whether the member has run: it then published its client URLs. */
function wasStarted({ clientUrls }: KnownMember): boolean {
  return clientUrls.length > 0;
}

function alreadyBootstrapped(id: bigint, alternative = ''): ClusterBootstrapError {
  return new ClusterBootstrapError(
    `member ${hexId(id)} has already been bootstrapped: it has run in this cluster and its data is gone. ` +
      `Run "kontikictl member rebuild ${hexId(id)}", or remove it and add it anew; then start it with the settings that the command prints. ` +
      `If no majority is left, follow docs/guides/lose-the-quorum.md instead${alternative}`,
  );
}
