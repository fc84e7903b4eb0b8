import { CORRUPT, ETCD_VERSION } from '@kontiki/cluster';
import { all } from '@kontiki/mvcc';
import { HeartbeatMonitor } from '../consensus/heartbeat-monitor.js';
import { LeaderTasks } from '../consensus/leader-tasks.js';
import type { Leadership } from '../consensus/leadership.js';
import { AutoCompaction } from '../maintenance/auto-compaction.js';
import { WHOLE_CLUSTER } from '../maintenance/compare-hashes.js';
import { CorruptionCheck } from '../maintenance/corruption-check.js';
import { KeptHistory } from '../maintenance/kept-history.js';
import type { MemberParts } from '../member-parts.js';
import {
  clusterVersionMonitor,
  downgradeMonitor,
  type VersionMonitorOptions,
} from '../membership/cluster-version-monitor.js';
import { MemberVersions } from '../membership/member-versions.js';
import type { StartContext } from './context/start-context.js';

/** Timeouts of requests for the version of another member, and for the hash of its data. */
const VERSION_TIMEOUT_MS = 2000;
const HASH_TIMEOUT_MS = 30_000;
/** The largest share of the time, for comparisons that were not configured. */
const MAX_DATA_CHECK_SHARE = 0.01;

/**
 * Starts what the leader does by itself: lease expiry, compaction, cluster version, comparison of data.
 * @returns the comparison of data, which a member also runs once before it serves clients
 */
export function startLeaderTasks(context: StartContext, member: MemberParts, leadership: Leadership): CorruptionCheck {
  const { options, dependencies, onStop } = context;
  const { clock, logger, metrics } = dependencies;
  const kept = startKeptHistory(context, member);
  const compaction = new AutoCompaction(options.compaction.policy, {
    clock,
    logger: logger('auto-compaction'),
    revision: () => member.consensus.revision(),
    isFull: () => member.memory?.isLow === true,
    compact: async (revision) => {
      const { deleted } = await member.consensus.compact({ revision, physical: false }, { term: leadership.term });
      if (kept !== undefined) await deleted;
    },
    trim: kept?.trim.bind(kept),
  });
  const versions = versionOptions(context, member, leadership);
  const corruptionCheck = createCorruptionCheck(context, member);
  const tasks = new LeaderTasks({
    node: { lessor: member.lessor, readBarrier: () => member.consensus.readBarrier() },
    leadership,
    duties: [
      compaction,
      clusterVersionMonitor(versions),
      downgradeMonitor(versions, options.clustering.downgradeCheckIntervalMs),
      corruptionCheck,
      new HeartbeatMonitor({
        everyMs: options.member.heartbeatMs,
        late: metrics.lateHeartbeats,
        clock: context.sharedClock,
        logger: logger('node/heartbeats'),
      }),
    ],
    leaseExtensionMs: options.member.electionMs,
    clock,
    logger: logger('node/leader-tasks'),
  });
  onStop(async () => {
    tasks.stop();
    // Not awaited: a former leader's check may wait for entries that never arrive. It ends when raft stops.
    void member.lessor.stop();
  });
  return corruptionCheck;
}

function startKeptHistory(
  { options, dependencies, onStop }: StartContext,
  member: MemberParts,
): KeptHistory | undefined {
  const { policy, minBytes } = options.compaction;
  if (minBytes === undefined || policy.mode === 'off') return undefined;
  const { clock, logger } = dependencies;
  const kept = new KeptHistory(minBytes, policy, { ...member, clock, logger: logger('auto-compaction') });
  onStop(async () => kept.stop());
  return kept;
}

function versionOptions(
  { dependencies }: StartContext,
  member: MemberParts,
  leadership: Leadership,
): VersionMonitorOptions {
  const { clock, remote } = dependencies;
  const { consensus, membership } = member;
  const { memberId } = consensus;
  const logger = dependencies.logger('node/cluster-version');
  const memberVersions = new MemberVersions({
    logger,
    members: () => membership.list(),
    versionOf: async (id) =>
      id === memberId ? ETCD_VERSION : (await remote.version(peerUrls(member, id), VERSION_TIMEOUT_MS)).server,
  });
  return {
    clock,
    logger,
    versions: () => memberVersions.query(),
    agreed: () => membership,
    setClusterVersion: (version) => member.consensus.setClusterVersion(version, leadership.term),
    setDowngrade: (downgrade) => member.consensus.setDowngrade(downgrade, leadership.term),
  };
}

function createCorruptionCheck({ options, dependencies }: StartContext, member: MemberParts): CorruptionCheck {
  const { clock, remote, logger } = dependencies;
  const { consensus, membership, store } = member;
  const { memberId } = consensus;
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
      hash: (revision, how) => store.hash(revision, how),
      async peerHash(id, revision) {
        // A hash may take long, and a start waits for it: only members that can send one are asked.
        const kinds = await member.clusterTrouble.of(id);
        if (kinds === undefined || kinds.includes('disk_stall'))
          throw new Error('it does not respond, or its disk hangs');
        return remote.hashKv(peerUrls(member, id), revision, HASH_TIMEOUT_MS);
      },
      isKnownCorrupt: async (id) => (await member.clusterTrouble.of(id))?.includes('corruption') === true,
      compactionHashes: () => store.compactionHashes,
      barrier: () => member.consensus.readBarrier(),
      revision: () => member.consensus.revision(),
      // A hash can end while a snapshot is loaded. False is the cautious answer: fewer differences count then.
      hasKeys: (revision) =>
        store.paused === undefined &&
        (revision < store.compactedRevision || store.range(all(), { revision, countOnly: true }).count > 0),
      hasClusterAlarm: () => member.alarms.hasOf(WHOLE_CLUSTER, CORRUPT),
      onFinding: (finding) => member.autopilot.notify({ finding }),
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
function peerUrls({ membership }: MemberParts, id: bigint): readonly string[] {
  return membership.member(id)?.peerUrls ?? [];
}
