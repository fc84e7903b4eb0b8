import { BcryptPasswords } from '@kontiki/auth/node';
import { Lessor } from '@kontiki/lease';
import { rpc } from '@kontiki/proto';
import { LeaseForwarder } from '../consensus/lease-forwarder.js';
import { Node, type NodeServices } from '../consensus/node.js';
import { Proposer } from '../consensus/propose.js';
import { RequestIds } from '../consensus/request-ids.js';
import { UniformTimeout } from '../consensus/uniform-timeout.js';
import { UserAuthentication } from '../consensus/user-authentication.js';
import { ClusterTrouble } from '../maintenance/cluster-trouble.js';
import { MembershipChanges } from '../membership/membership-changes.js';
import { Rebuilds } from '../membership/rebuilds.js';
import type { MemberSnapshots } from '../storage/snapshots.js';
import type { MemberTables } from './load-tables.js';
import type { MemberStorage } from './open-storage.js';
import { rejoinReadiness } from './removal.js';
import type { StartContext } from './start-context.js';
import type { StartedRaft } from './start-raft.js';

/** How long a response about a lease waits until all committed entries are applied. */
const APPLY_TIMEOUT_MS = 1000;
const VERSION_TIMEOUT_MS = 2000;

export interface NodeInputs {
  readonly storage: MemberStorage;
  readonly tables: MemberTables;
  readonly snapshots: MemberSnapshots;
  readonly raft: StartedRaft;
}

export interface StartedNode {
  readonly node: Node;
  readonly proposer: Proposer;
}

/** Creates the node, through which the services use raft and the tables. */
export function startNode(context: StartContext, inputs: NodeInputs): StartedNode {
  const { options, dependencies, trouble, onStop } = context;
  const { clock, metrics, remote } = dependencies;
  const { storage, tables, snapshots, raft } = inputs;
  const { driver, leadership, quota } = raft;
  const { memberId, database } = storage;
  const { store, leases, membership, alarms, auth } = tables;

  const passwords = new BcryptPasswords({ cost: options.auth.bcryptCost });
  onStop(() => passwords.close());
  const ids = new RequestIds(memberId, clock.now());
  const proposer = new Proposer({
    driver,
    ids,
    maxRequestBytes: options.limits.maxRequestBytes,
    prioritizesRevocation: options.featureGates.get('PriorityRequest') === true,
    clock,
    timeoutMs: options.limits.requestTimeoutMs,
    timeoutCondition: (sinceMs) => (isConnectedSince(sinceMs, inputs) ? 'Timeout' : 'TimeoutDueToConnectionLost'),
  });
  const node = new Node(
    {
      memberId,
      driver,
      proposer,
      leadership,
      ids,
      store,
      leases,
      membership,
      alarms,
      trouble,
      clusterTrouble: new ClusterTrouble({
        memberId,
        own: trouble,
        membership,
        request: async ({ peerUrls }) => (await remote.status(peerUrls, options.member.electionMs)).trouble ?? [],
      }),
      auth,
      quota,
      minLeaseTtlSeconds: options.limits.minLeaseTtlSeconds,
      isReadReplica: options.clustering.isReadReplica === true,
      database,
      snapshots,
      clock,
      applyTimeout: new UniformTimeout(clock, APPLY_TIMEOUT_MS),
      readMetrics: metrics.reads,
    },
    (node) => createNodeServices(context, { ...inputs, node, proposer, passwords }),
  );
  return { node, proposer };
}

/**
 * Whether the leader, or for the leader a quorum, has been connected without interruption since `sinceMs` (monotonic).
 */
function isConnectedSince(sinceMs: number, { storage, tables, raft: { leadership, transport } }: NodeInputs): boolean {
  const isConnected = (id: bigint): boolean => (transport.activeSince(id) ?? Number.POSITIVE_INFINITY) <= sinceMs;
  if (!leadership.isLeader) return isConnected(leadership.leader);
  const voters = tables.membership.voters();
  return voters.filter(({ id }) => id === storage.memberId || isConnected(id)).length > voters.length / 2;
}

interface NodeServiceInputs extends NodeInputs, StartedNode {
  readonly passwords: BcryptPasswords;
}

function createNodeServices(context: StartContext, inputs: NodeServiceInputs): NodeServices {
  const { options, dependencies } = context;
  const { clock, remote, sha1, jwt, metrics, logger } = dependencies;
  const { node, proposer, passwords, storage, tables, raft } = inputs;
  const { driver, leadership, transport, tokens } = raft;
  const { leases, membership, auth } = tables;
  const timeoutMs = options.limits.requestTimeoutMs;
  const readBarrier = (): Promise<void> => node.readBarrier();
  const lessor = new Lessor({
    table: leases,
    clock,
    logger: logger('lease'),
    onExpired: async (id) => {
      await node.leaseExpire(id, leadership.term);
      metrics.leaseExpired.add();
    },
    onCheckpoint: async (checkpoints) => {
      const listed = checkpoints.map(({ id, remainingSeconds }) => ({ ID: id, remainingTTL: remainingSeconds }));
      await node.leaseCheckpoint({ checkpoints: listed }, leadership.term);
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
      isCurrent: () => driver.canReadLocally,
      readBarrier,
      remote: {
        renew: (leader, id, ms, signal) => remote.renewLease(leader.peerUrls, id, ms, signal),
        renewBatch: (leader, ids, ms, signal) => remote.renewLeases(leader.peerUrls, ids, ms, signal),
        async timeToLive(leader, id, keys, ms) {
          const lease = await remote.leaseTimeToLive(leader.peerUrls, { id, keys }, ms);
          return lease && { ttlSeconds: lease.TTL, grantedSeconds: lease.grantedTTL, keys: lease.keys };
        },
      },
    }),
    members: new MembershipChanges({
      memberId: storage.memberId,
      membership,
      leadership,
      driver,
      proposer,
      links: transport,
      sha1,
      clock,
      timeoutMs,
      strict: options.clustering.strictReconfigCheck,
      troubleOf: (id) => node.clusterTrouble.of(id),
      maxLagMs: options.member.electionMs,
      metrics: metrics.members,
      forwardPromotion: (leader, id, ms) => remote.promote(leader.peerUrls, id, ms),
      isReadReplica: async ({ peerUrls }) =>
        (await remote.version(peerUrls, VERSION_TIMEOUT_MS)).isReadReplica === true,
      caughtUp: () => node.caughtUp(),
      readBarrier,
    }),
    rebuilds: startRebuilds(context, inputs),
    rejoinReadiness: (sizeBytes) => rejoinReadiness(context, storage.dataDir, sizeBytes),
    users: new UserAuthentication({
      auth,
      passwords,
      tokens,
      jwt,
      clock,
      applied: driver.applied,
      readBarrier,
      propose: (request, by) => proposer.propose(request, by),
    }),
  };
}

function startRebuilds({ dependencies, onStop }: StartContext, inputs: NodeServiceInputs): Rebuilds {
  const { clock, remote, sha1, logger } = dependencies;
  const { node, proposer, storage, tables, raft } = inputs;
  const rebuilds = new Rebuilds({
    memberId: storage.memberId,
    membership: tables.membership,
    isHealthy: async (id) => node.members.isConnectedSteadily(id) && node.clusterTrouble.isHealthy(id),
    isLeader: () => raft.leadership.isLeader,
    readBarrier: () => node.readBarrier(),
    change: (change) => proposer.proposeChange(change),
    async endAlarmsOf(id) {
      for (const { memberID, alarm } of tables.alarms.list(rpc.AlarmType.NONE)) {
        if (memberID === id) await node.endAlarm(memberID, alarm);
      }
    },
    readinessOf: ({ peerUrls }) =>
      remote.rejoinReadiness(peerUrls, storage.database.sizeInUseBytes(), VERSION_TIMEOUT_MS),
    sha1,
    clock,
    logger: logger('cluster/rebuilds'),
  });
  onStop(async () => rebuilds.stop());
  return rebuilds;
}
