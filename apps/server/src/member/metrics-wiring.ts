/**
 * Connects metrics to the running server: counters that its components update, and gauges that are read at each scrape.
 */

import { CORRUPT, ETCD_VERSION, hexId, isRunning } from '@kontiki/cluster';
import { once } from '@kontiki/daemon/metrics';
import { stageOf } from '@kontiki/daemon/settings';
import { MvccError, type WatchStatus } from '@kontiki/mvcc';
import { errors, rpc } from '@kontiki/proto';
import { formatDuration, type Logger, noopCounter } from '@kontiki/std';
import { type Outcome, operationName } from '../apply/state-machine.js';
import type { ServerOptions } from '../config/options.js';
import { estimatedBytes } from '../memory/states.js';
import { countKeys } from '../observability/key-count.js';
import type { ServerMetrics } from '../observability/server-metrics.js';
import { TROUBLE_KINDS } from '../observability/trouble.js';
import type { RpcMetrics } from '../rpc/diagnostics/metrics.js';
import type { MemberMetrics } from './context/dependencies.js';
import type { LocalMember } from './local-member.js';

const MS = 1000;
/** Slower ones are logged, because they delay every write. */
const SLOW_FSYNC_SECONDS = 1;

/** The metrics that a member updates, with warnings about slow operations. */
export function createMemberMetrics(metrics: ServerMetrics, options: ServerOptions, logger: Logger): MemberMetrics {
  const warnOfSlow = (operation: string, tookMs: number): void => {
    if (tookMs <= options.tuning.warningApplyDurationMs) return;
    metrics.service.slowApplies.add();
    logger.warn('apply request took too long', {
      took: formatDuration(tookMs),
      'expected-duration': formatDuration(options.tuning.warningApplyDurationMs),
      operation,
    });
  };
  return {
    mvcc: metrics.mvcc,
    wal: {
      ...metrics.wal,
      fsyncSeconds: {
        observe(seconds) {
          metrics.wal.fsyncSeconds.observe(seconds);
          if (seconds <= SLOW_FSYNC_SECONDS) return;
          const took = formatDuration(seconds * MS);
          logger.warn('slow fdatasync', { took, 'expected-duration': formatDuration(SLOW_FSYNC_SECONDS * MS) });
        },
      },
    },
    database: metrics.backend,
    snapshots: metrics.snapshot,
    reads: { failed: metrics.raft.readIndexesFailed, timedOut: metrics.raft.readIndexesSlow },
    memoryRefusals: metrics.service.memoryRefusals,
    leaseExpired: metrics.lease.expired,
    lateHeartbeats: metrics.raft.lateHeartbeats,
    members: metrics.members,
    applied(request, outcome, tookMs) {
      const operation = operationName(request);
      metrics.service.applySeconds(operation, outcome.ok || isCompacted(outcome)).observe(tookMs / MS);
      if (outcome.ok && request.leaseGrant !== undefined) {
        metrics.lease.granted.add();
        metrics.lease.ttlSeconds.observe(request.leaseGrant.TTL);
      }
      if (outcome.ok && request.leaseRevoke !== undefined) metrics.lease.revoked.add();
      warnOfSlow(operation, tookMs);
    },
    appliedPuts(operation, count, tookMs) {
      metrics.service.applySeconds(operation, true).observe(tookMs / count / MS, count);
      warnOfSlow(operation, tookMs / count);
    },
    alarm({ memberID, alarm }, raised) {
      metrics.identity.alarm(hexId(memberID), alarm === CORRUPT ? 'CORRUPT' : 'NOSPACE', raised);
    },
  };
}

export function recordOptionMetrics(metrics: ServerMetrics, options: ServerOptions): void {
  for (const [gate, on] of options.featureGates) {
    metrics.identity.featureGate(gate, stageOf(gate), on);
  }
}

/** An already compacted revision, which etcd does not count as a failed apply. */
function isCompacted(outcome: Outcome): boolean {
  return !outcome.ok && outcome.error instanceof MvccError && outcome.error.code === 'COMPACTED';
}

/** Registers the gauges that are read from the member at each scrape, and counts its events. */
export function registerMemberGauges(metrics: ServerMetrics, member: LocalMember): void {
  const { driver, leadership, proposer } = member;
  const { raft, backend, service, watch, identity } = metrics;
  raft.hasLeader.readFrom(() => (member.consensus.hasLeader ? 1 : 0));
  raft.isLeader.readFrom(() => (member.consensus.isLeader ? 1 : 0));
  raft.isLearner.readFrom(() => (member.consensus.isLearner ? 1 : 0));
  raft.proposalsCommitted.readFrom(() => driver.status().commit);
  raft.proposalsApplied.readFrom(() => driver.applied.value);
  raft.proposalsPending.readFrom(() => proposer.pending);
  if (leadership.changes > 0) raft.leaderChanges.add(leadership.changes);
  leadership.onChange(({ leader }) => {
    if (leader !== 0n) raft.leaderChanges.add();
  });
  proposer.onFailed(() => raft.proposalsFailed.add());
  proposer.onSettled((request, isApplied, tookMs) => {
    service.requestSeconds(operationName(request), isApplied).observe(tookMs / MS);
  });
  let keys = 0;
  // While a snapshot is loaded, the store has no index.
  metrics.mvcc.keys.readFrom(() => (keys = member.store.paused === undefined ? countKeys(member.store) : keys));
  backend.sizeBytes.readFrom(() => member.database.sizeBytes());
  backend.sizeInUseBytes.readFrom(() => member.database.sizeInUseBytes());
  service.quotaBytes.readFrom(() => member.quota.limitBytes ?? 0);
  for (const kind of TROUBLE_KINDS) service.trouble(kind).readFrom(() => (member.trouble.has(kind) ? 1 : 0));
  service.hotCacheBytes.readFrom(() => member.store.cached.hotCacheBytes);
  service.memoryEstimateBytes.readFrom(() => (member.memory ? estimatedBytes(member.memory.stored) : 0));
  service.leaderPriority.readFrom(() => member.candidacies.priority);
  service.rebuilds.readFrom(() => member.membership.rebuilds().filter(isRunning).length);
  service.authRevision.readFrom(() => member.auth.revision);
  metrics.onScrape((family) => {
    const { conflicts } = member.peerGuard;
    family('kontiki_server_identity_conflicts').value().set(conflicts.length);
    const keys = family('kontiki_server_identity_conflict_keys');
    keys.clear();
    for (const conflict of conflicts) {
      keys.value(conflict.peerUrl, 'local').set(countKeys(member.store));
      keys.value(conflict.peerUrl, 'remote').set(conflict.keys ?? 0);
    }
  });
  const watchStatus = (): WatchStatus => member.store.watchStatus;
  watch.watchers.readFrom(() => watchStatus().watchers);
  watch.slowWatchers.readFrom(() => watchStatus().lagging);
  watch.pendingEvents.readFrom(() => watchStatus().pendingEvents);
  identity.serverVersion(ETCD_VERSION);
  identity.memberId(hexId(member.consensus.memberId));
  // As in etcd, a member is among its own known peers.
  metrics.peers(hexId(member.consensus.memberId)).known(hexId(member.consensus.memberId)).set(1);
  // The label has no patch level: "3.6" of "3.6.0".
  member.membership.onClusterVersion((version) => identity.clusterVersion(version.split('.').slice(0, 2).join('.')));
}

/** The label of streams whose failures are counted. */
const COUNTED_STREAMS: ReadonlyMap<string, 'watch' | 'lease-keepalive'> = new Map([
  [rpc.WatchDefinition.methods.watch.path, 'watch'],
  [rpc.LeaseDefinition.methods.leaseKeepAlive.path, 'lease-keepalive'],
]);

const { OK, Canceled, DeadlineExceeded, Unavailable } = errors.GrpcCode;
/** Codes of a write that may not have been applied. Other errors are the result of applying it. */
const NOT_APPLIED: ReadonlySet<number> = new Set([Canceled, DeadlineExceeded, Unavailable]);

/** Methods whose duration is measured per call. For others the proposal is measured. */
const MEASURED_CALLS: ReadonlyMap<string, string> = new Map(
  ['range', 'put', 'deleteRange', 'txn'].map((key) => {
    const { path, name } = rpc.KVDefinition.methods[key as 'range'];
    return [path, name];
  }),
);

/** The metrics of gRPC calls. */
export function rpcMetrics({ grpc, service }: ServerMetrics): RpcMetrics {
  return {
    of(method) {
      const request = MEASURED_CALLS.get(method.path);
      if (request === undefined) return grpc.of(method);
      const failures = request === 'Range' ? undefined : NOT_APPLIED;
      const succeeded = once(() => service.requestSeconds(request, true));
      return {
        ...grpc.of(method),
        requestSeconds: (code) =>
          code === OK ? succeeded() : service.requestSeconds(request, failures?.has(code) === false),
      };
    },
    clientRequests: (kind, version) => service.clientRequests(kind, version),
    streamFailures(kind, method) {
      const api = COUNTED_STREAMS.get(method.path);
      return api === undefined ? noopCounter : service.streamFailures(kind, api);
    },
    receivedBytes: service.receivedBytes,
    sentBytes: service.sentBytes,
  };
}
