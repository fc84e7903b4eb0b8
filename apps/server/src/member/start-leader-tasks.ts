import { CORRUPT, ETCD_VERSION } from '@kontiki/cluster';
import { HeartbeatMonitor } from '../consensus/heartbeat-monitor.js';
import { LeaderTasks } from '../consensus/leader-tasks.js';
import type { Leadership } from '../consensus/leadership.js';
import type { Node } from '../consensus/node.js';
import { AutoCompaction } from '../maintenance/auto-compaction.js';
import { WHOLE_CLUSTER } from '../maintenance/compare-hashes.js';
import { CorruptionCheck } from '../maintenance/corruption-check.js';
import { orphanedAlarms } from '../maintenance/orphaned-alarms.js';
import {
  clusterVersionMonitor,
  downgradeMonitor,
  type VersionMonitorOptions,
} from '../membership/cluster-version-monitor.js';
import { learnerPromotion } from '../membership/learner-promotion.js';
import { MemberVersions } from '../membership/member-versions.js';
import type { StartContext } from './start-context.js';

/** Timeouts of requests for the version of another member, and for the hash of its data. */
const VERSION_TIMEOUT_MS = 2000;
const HASH_TIMEOUT_MS = 30_000;
/** Of the time, for comparisons that were not configured. */
const MAX_DATA_CHECK_SHARE = 0.01;

/**
 * Starts what the leader does by itself: lease expiry, compaction, cluster version, comparison of data.
 * @returns the comparison of data, which a member also runs once before it serves clients
 */
export function startLeaderTasks(context: StartContext, node: Node, leadership: Leadership): CorruptionCheck {
  const { options, dependencies, onStop } = context;
  const { clock, logger, metrics } = dependencies;
  const compaction = new AutoCompaction(options.compaction.policy, {
    clock,
    logger: logger('auto-compaction'),
    revision: () => node.revision(),
    compact: async (revision) => {
      await node.compact({ revision, physical: false });
    },
  });
  const versions = versionOptions(context, node, leadership);
  const corruptionCheck = createCorruptionCheck(context, node);
  const tasks = new LeaderTasks({
    node,
    leadership,
    duties: [
      compaction,
      clusterVersionMonitor(versions),
      downgradeMonitor(versions, options.clustering.downgradeCheckIntervalMs),
      corruptionCheck,
      orphanedAlarms({
        node,
        recoversFromNoSpace: options.clustering.recoversFromNoSpace === true,
        clock,
        logger: logger('cluster/alarms'),
      }),
      learnerPromotion({
        afterMs: options.clustering.promoteLearnersAfterMs ?? 0,
        isExplicit: options.clustering.promotesAllLearners === true,
        membership: node.membership,
        isReady: (id) => node.members.isReadyToPromote(id),
        promote: (id) => node.members.promoteAsLeader(id),
        clock,
        logger: logger('cluster/learners'),
      }),
      new HeartbeatMonitor({
        everyMs: options.member.heartbeatMs,
        late: metrics.lateHeartbeats,
        clock,
        logger: logger('node/heartbeats'),
      }),
    ],
    leaseExtensionMs: options.member.electionMs,
    clock,
    logger: logger('node/leader-tasks'),
  });
  onStop(async () => {
    tasks.stop();
    await node.lessor.stop();
  });
  return corruptionCheck;
}

function versionOptions({ dependencies }: StartContext, node: Node, leadership: Leadership): VersionMonitorOptions {
  const { clock, remote } = dependencies;
  const { membership, memberId } = node;
  const logger = dependencies.logger('node/cluster-version');
  const memberVersions = new MemberVersions({
    logger,
    members: () => membership.list(),
    versionOf: async (id) =>
      id === memberId ? ETCD_VERSION : (await remote.version(peerUrls(node, id), VERSION_TIMEOUT_MS)).server,
  });
  return {
    clock,
    logger,
    versions: () => memberVersions.query(),
    agreed: () => membership,
    setClusterVersion: (version) => node.setClusterVersion(version, leadership.term),
    setDowngrade: (downgrade) => node.setDowngrade(downgrade, leadership.term),
  };
}

function createCorruptionCheck({ options, dependencies }: StartContext, node: Node): CorruptionCheck {
  const { clock, remote, logger } = dependencies;
  const { membership, memberId, store } = node;
  const {
    corruptCheckIntervalMs,
    dataCheckIntervalMs = 0,
    compactHashCheck,
    compactHashCheckIntervalMs,
  } = options.tuning;
  return new CorruptionCheck(
    {
      clock,
      logger: logger('node/corruption-check'),
      memberId,
      peers: () => membership.list().flatMap(({ id }) => (id === memberId ? [] : [id])),
      voters: () => membership.voters().map(({ id }) => id),
      hash: (revision) => store.hash(revision),
      peerHash: (id, revision) => remote.hashKv(peerUrls(node, id), revision, HASH_TIMEOUT_MS),
      isKnownCorrupt: async (id) => (await node.clusterTrouble.of(id))?.includes('corruption') === true,
      async reportCorrupt(id, revision) {
        if (id === memberId) node.onContradicted(revision);
        else await remote.reportCorrupt(peerUrls(node, id), id, revision, HASH_TIMEOUT_MS);
      },
      compactionHashes: () => store.compactionHashes,
      barrier: () => node.readBarrier(),
      revision: () => node.revision(),
      raiseAlarm: (id) => node.raiseAlarm(id, CORRUPT),
      hasClusterAlarm: () => node.alarms.hasOf(WHOLE_CLUSTER, CORRUPT),
      endClusterAlarm: () => node.endAlarm(WHOLE_CLUSTER, CORRUPT),
    },
    {
      ...(corruptCheckIntervalMs > 0
        ? { intervalMs: corruptCheckIntervalMs, raisesAlarms: true }
        : { intervalMs: dataCheckIntervalMs, maxShare: MAX_DATA_CHECK_SHARE }),
      compactionIntervalMs: compactHashCheck ? compactHashCheckIntervalMs : 0,
    },
  );
}

/** Empty if the member has been removed; a request then fails. */
function peerUrls({ membership }: Node, id: bigint): readonly string[] {
  return membership.member(id)?.peerUrls ?? [];
}
