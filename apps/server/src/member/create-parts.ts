import type { Passwords } from '@kontiki/auth';
import { createIdentity, type MemberChange } from '@kontiki/cluster';
import { Lessor } from '@kontiki/lease';
import type { Reply } from '@kontiki/rules';
import { Consensus } from '../consensus/consensus.js';
import { LeaseForwarder } from '../consensus/lease-forwarder.js';
import { Proposer } from '../consensus/propose.js';
import { RequestIds } from '../consensus/request-ids.js';
import { UniformTimeout } from '../consensus/uniform-timeout.js';
import { UserAuthentication } from '../consensus/user-authentication.js';
import { ClusterTrouble } from '../maintenance/cluster-trouble.js';
import type { MemberParts, Parts } from '../member-parts.js';
import { Candidacies, DEFAULT_PRIORITY } from '../membership/candidacy.js';
import { EtcdMembers } from '../membership/etcd-members.js';
import { EventLoopProbe } from '../membership/event-loop-probe.js';
import { LearnerLimit } from '../membership/learner-limit.js';
import { MembershipChanges } from '../membership/membership-changes.js';
import { Rebuilds, type RebuildsOptions } from '../membership/rebuilds.js';
import type { MemoryGuard } from '../memory/memory-guard.js';
import { acquireIdentity } from '../recovery/acquire-identity.js';
import { rejoinReadiness } from '../recovery/removal.js';
import type { MemberSnapshots } from '../storage/snapshots.js';
import type { StartContext } from './context/start-context.js';
import type { MemberTables } from './files/load-tables.js';
import type { MemberStorage } from './files/open-storage.js';
import type { StartedRaft } from './raft/start-raft.js';

/** How long a response about a lease waits until all committed entries are applied. */
const APPLY_TIMEOUT_MS = 1000;
const VERSION_TIMEOUT_MS = 2000;
/** Well below the time that `kontikictl doctor` waits for an endpoint. */
const QUOTA_SUPPORT_TIMEOUT_MS = 500;

interface Inputs {
  readonly storage: MemberStorage;
  readonly tables: MemberTables;
  readonly snapshots: MemberSnapshots;
  readonly raft: StartedRaft;
  readonly memory?: MemoryGuard | undefined;
}

interface CreatedParts {
  readonly parts: Omit<MemberParts, 'autopilot'>;
  readonly proposer: Proposer;
}

/** Creates the parts through which the services use raft and the tables. */
export function createParts(context: StartContext, inputs: Inputs): CreatedParts {
  const { options, dependencies, trouble, onStop } = context;
  const { clock, metrics, remote, shares } = dependencies;
  const { storage, tables, snapshots, raft } = inputs;
  const { driver, leadership, quota } = raft;
  const { memberId, database } = storage;
  const { store, leases, membership, alarms, auth } = tables;

  const passwords = dependencies.openPasswords(options.auth.bcryptCost);
  onStop(() => passwords.close());
  const ids = new RequestIds(memberId, clock.now());
  let election = { term: leadership.term, seenMs: Number.NEGATIVE_INFINITY };
  leadership.onChange(({ term }) => {
    if (term !== election.term) election = { term, seenMs: clock.monotonic() };
  });
  const proposer = new Proposer({
    driver,
    ids,
    maxRequestBytes: options.limits.maxRequestBytes,
    window: { maxBytes: shares.unapplied, members: () => Math.max(1, membership.list().length) },
    prioritizesRevocation: options.featureGates.get('PriorityRequest') === true,
    clock,
    timeoutMs: options.limits.requestTimeoutMs,
    timeoutCondition: (sinceMs) => (isConnectedSince(sinceMs, inputs) ? 'Timeout' : 'TimeoutDueToConnectionLost'),
    hasSeenElection: (sinceMs) => election.seenMs >= sinceMs,
    hasLostFiles: () => trouble.has('files_lost'),
  });
  const consensus = new Consensus({
    memberId,
    driver,
    proposer,
    leadership,
    ids,
    store,
    membership,
    candidateIdentity: storage.origin && createIdentity(storage.origin, dependencies.random),
    trouble,
    recoveredIndex: driver.status().last,
    minLeaseTtlSeconds: options.limits.minLeaseTtlSeconds,
    isReadReplica: options.clustering.isReadReplica === true,
    clock,
    applyTimeout: new UniformTimeout(clock, APPLY_TIMEOUT_MS),
    readMetrics: metrics.reads,
  });
  const clusterTrouble = new ClusterTrouble({
    memberId,
    own: trouble,
    membership,
    request: async ({ peerUrls }, timeoutMs) => (await remote.status(peerUrls, timeoutMs)).trouble ?? [],
    electionMs: options.member.electionMs,
  });
  const parts: CreatedParts['parts'] = {
    ...{ consensus, store, leases, auth, membership, alarms, database, snapshots, quota, trouble, clusterTrouble },
    ...createProcedures(context, { ...inputs, consensus, clusterTrouble, proposer, passwords }),
    memory: inputs.memory,
    holdings: tables.holdings,
    renewers: tables.renewers,
    peerGuard: raft.peerGuard,
    async membersWithoutQuotas() {
      const others = membership.list().filter(({ id }) => id !== memberId);
      const statuses = await Promise.all(
        // Nothing is known about a member that does not respond.
        others.map(({ peerUrls }) => remote.status(peerUrls, QUOTA_SUPPORT_TIMEOUT_MS).catch(() => undefined)),
      );
      return others.filter((_, at) => statuses[at] && !statuses[at].enforcesQuotas).map(({ name }) => name);
    },
    installer: inputs.raft.installer,
    rejoinReadiness: (sizeBytes) => rejoinReadiness(context, storage.dataDir, sizeBytes),
  };
  acquireIdentity(context, parts);
  return { parts, proposer };
}

/**
 * Whether the leader, or for the leader a quorum, has been connected without interruption since `sinceMs` (monotonic).
 */
function isConnectedSince(sinceMs: number, { storage, tables, raft: { leadership, transport } }: Inputs): boolean {
  const isConnected = (id: bigint): boolean => (transport.activeSince(id) ?? Number.POSITIVE_INFINITY) <= sinceMs;
  if (!leadership.isLeader) return isConnected(leadership.leader);
  const voters = tables.membership.voters();
  return voters.filter(({ id }) => id === storage.memberId || isConnected(id)).length > voters.length / 2;
}

interface ProcedureInputs extends Inputs, Parts<'consensus' | 'clusterTrouble'> {
  readonly proposer: Proposer;
  readonly passwords: Passwords;
}

function createProcedures(
  context: StartContext,
  inputs: ProcedureInputs,
): Parts<'lessor' | 'renewals' | 'users' | 'members' | 'rebuilds' | 'candidacies' | 'hasEtcdMember'> {
  const { options, dependencies } = context;
  const { clock, remote, sha1, jwt, metrics, logger } = dependencies;
  const { consensus, clusterTrouble, proposer, passwords, storage, tables, raft } = inputs;
  const { driver, leadership, transport, tokens } = raft;
  const { leases, membership, auth } = tables;
  const timeoutMs = options.limits.requestTimeoutMs;
  const readBarrier = (): Promise<void> => consensus.readBarrier();
  const etcdMembers = new EtcdMembers({
    others: () => membership.list().filter(({ id }) => id !== storage.memberId),
    isEtcd: async ({ peerUrls }) =>
      (await remote.status(peerUrls, options.member.electionMs)).version.startsWith('etcd'),
    clock,
  });
  const users = new UserAuthentication({
    hasLostFiles: () => context.trouble.has('files_lost'),
    isOnlyVoter: () => consensus.isOnlyVoter,
    hasEtcdMember: () => etcdMembers.any(),
    auth,
    passwords,
    tokens,
    jwt,
    clock,
    applied: driver.applied,
    readBarrier,
    propose: (request, origin) => proposer.propose(request, origin),
  });
  const probe = new EventLoopProbe(clock);
  context.onStop(async () => probe.stop());
  const candidacies = new Candidacies({
    isOverloaded: () => probe.poll(),
    memberId: storage.memberId,
    priority: options.clustering.leaderPriority ?? DEFAULT_PRIORITY,
    membership,
    connectedSince: (id) => transport.activeSince(id),
    request: async ({ peerUrls }) => (await remote.status(peerUrls, options.member.electionMs)).candidacy ?? {},
  });
  const learnerLimit = new LearnerLimit({
    memberId: storage.memberId,
    membership,
    async reportOf(member) {
      const { maxLearners, version } = await remote.status(member.peerUrls, VERSION_TIMEOUT_MS);
      if (maxLearners !== undefined) return { followsEntries: true, maxLearners };
      const asked = version.startsWith('etcd') ? undefined : dependencies.maxLearnersOf?.(member);
      // Its client addresses may be closed to this member.
      return { followsEntries: false, maxLearners: await asked?.catch(() => undefined) };
    },
    readBarrier,
    logger: logger('cluster'),
  });
  const change = (wanted: MemberChange): Promise<Reply> =>
    learnerLimit.propose(wanted, (limited) => proposer.proposeChange(limited));
  const members = new MembershipChanges({
    candidacies,
    memberId: storage.memberId,
    membership,
    leadership,
    driver,
    change,
    links: transport,
    sha1,
    clock,
    timeoutMs,
    strict: options.clustering.strictReconfigCheck,
    troubleOf: (id) => clusterTrouble.particularTo(id),
    maxLagMs: options.member.electionMs,
    metrics: metrics.members,
    forwardPromotion: (leader, id, ms) => remote.promote(leader.peerUrls, id, ms),
    isAuthEnabled: () => auth.enabled,
    // Members of etcd and of Kontiki answer this after a read barrier.
    readAt: ({ peerUrls }, ms) => remote.isDowngrading(peerUrls, ms),
    isReadReplica: async ({ peerUrls }) => (await remote.version(peerUrls, VERSION_TIMEOUT_MS)).isReadReplica === true,
    caughtUp: () => consensus.caughtUp(),
    readBarrier,
  });
  const lessor = new Lessor({
    table: leases,
    clock,
    logger: logger('lease'),
    onExpired: async (id) => {
      await consensus.leaseExpire(id, users.itself, leadership.term);
      metrics.leaseExpired.add();
    },
    onCheckpoint: async (checkpoints) => {
      const listed = checkpoints.map(({ id, remainingSeconds }) => ({ ID: id, remainingTTL: remainingSeconds }));
      await consensus.leaseCheckpoint({ checkpoints: listed }, leadership.term);
    },
    onCountdown: async ({ clockSeconds, idle, ends }) => {
      const knownSince = leases.countdowns > 0 ? tables.leaseStore.series()!.firstIndex : 0;
      const listed = [
        ...idle.map((ID) => ({ ID, end: 0 })),
        ...ends.map(({ id, endSeconds }) => ({ ID: id, end: endSeconds })),
      ];
      await consensus.leaseCountdown({ knownSince, step: { clock: clockSeconds, leases: listed } }, leadership.term);
    },
    confirmPrimary: readBarrier,
  });
  return {
    lessor,
    renewals: new LeaseForwarder({
      leadership,
      membership,
      clock,
      timeoutMs,
      table: leases,
      lessor,
      auth: tables.auth,
      isCurrent: () => driver.canReadLocally,
      isCurrentFor: ({ id, term }) => driver.canReadFor(id, term),
      readBarrier,
      remote: {
        renew: (leader, id, ms, signal) => remote.renewLease(leader.peerUrls, id, ms, signal),
        renewBatch(leader, ids, ms, authRevision) {
          const { directReads } = transport.featuresOf(leader.id);
          const sender = directReads ? { id: storage.memberId, term: leadership.term } : undefined;
          return remote.renewLeases(leader.peerUrls, ids, ms, authRevision, sender);
        },
        async timeToLive(leader, id, ms) {
          const lease = await remote.leaseTimeToLive(leader.peerUrls, { id, keys: false }, ms);
          return lease && { ttlSeconds: lease.TTL, grantedSeconds: lease.grantedTTL };
        },
      },
    }),
    members,
    candidacies,
    hasEtcdMember: () => etcdMembers.any(),
    rebuilds: startRebuilds(context, inputs, members, { change, hasRoomFor: (each) => learnerLimit.hasRoomFor(each) }),
    users,
  };
}

function startRebuilds(
  { dependencies, onStop }: StartContext,
  inputs: ProcedureInputs,
  members: MembershipChanges,
  changes: Pick<RebuildsOptions, 'change' | 'hasRoomFor'>,
): Rebuilds {
  const { clock, remote, sha1, logger } = dependencies;
  const { consensus, clusterTrouble, storage, tables, raft } = inputs;
  const rebuilds = new Rebuilds({
    memberId: storage.memberId,
    membership: tables.membership,
    isHealthy: async (id) => members.isConnectedSteadily(id) && clusterTrouble.isHealthy(id),
    isLeader: () => raft.leadership.isLeader,
    readBarrier: () => consensus.readBarrier(),
    ...changes,
    readinessOf: ({ peerUrls }) =>
      remote.rejoinReadiness(peerUrls, storage.database.sizeInUseBytes(), VERSION_TIMEOUT_MS),
    sha1,
    clock,
    logger: logger('cluster/rebuilds'),
  });
  onStop(async () => rebuilds.stop());
  return rebuilds;
}
