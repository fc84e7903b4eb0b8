import { type ELDHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
import {
  expose,
  exposeProtobuf,
  MetricFamily,
  MetricValue,
  memoize,
  once,
  type ProcessStats,
  readProcessStats,
} from '@kontiki/daemon/metrics';
import { assert, type Histogram } from '@kontiki/std';
import { GrpcMetrics } from './grpc-metrics.js';
import { METRICS, PROCESS_METRICS } from './metric-table.js';
import type { LiveGauge, ScrapeScope, ServerMetrics } from './server-metrics.js';

export interface MetricsDependencies {
  readonly readStats: () => ProcessStats;
  /** In the form of `process.version`. */
  readonly nodeVersion: string;
}

/** Apply latencies are labelled by the version of the request format; there is one. */
const REQUEST_VERSION = 'v3';
const MAX_API_VERSIONS = 64;
const MAX_API_VERSION_LENGTH = 64;

export function createMetrics(
  options: { readonly extensive: boolean },
  dependencies: MetricsDependencies = { readStats: readProcessStats, nodeVersion: process.version },
): ServerMetrics {
  const specs = [...METRICS, ...PROCESS_METRICS];
  const families = new Map(
    specs.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((spec) => [spec.name, new MetricFamily(spec)]),
  );
  const family = (name: string): MetricFamily => {
    const known = families.get(name);
    assert(known !== undefined, `${name} is in the table of metrics`);
    return known;
  };
  const value = (name: string, ...labels: readonly string[]): LiveGauge => family(name).value(...labels);
  const buckets = (name: string, ...labels: readonly string[]): Histogram => family(name).buckets(...labels);
  const setLabel = (name: string, label: string): void => {
    family(name).clear();
    family(name).value(label).set(1);
  };

  /** Sampled from the first scrape on: it wakes the process a hundred times a second, which is most of the CPU time of an idle member. */
  let loop: ELDHistogram | undefined;
  /** Names of the metrics that the system does not provide. They are not exposed. */
  const unavailable = new Set<string>();
  const readProcess = (): void => {
    const stats = dependencies.readStats();
    const memory = process.memoryUsage();
    const { user, system } = process.cpuUsage();
    const setIfKnown = (name: string, number: number | undefined): void => {
      if (number === undefined) unavailable.add(name);
      else value(name).set(number);
    };
    unavailable.clear();
    setIfKnown('process_max_fds', stats.maxFds);
    setIfKnown('process_open_fds', stats.openFds);
    setIfKnown('os_fd_limit', stats.maxFds);
    setIfKnown('os_fd_used', stats.openFds);
    setIfKnown('process_network_receive_bytes_total', stats.networkReceivedBytes);
    setIfKnown('process_network_transmit_bytes_total', stats.networkSentBytes);
    setIfKnown('process_virtual_memory_bytes', stats.virtualBytes);
    setIfKnown('process_virtual_memory_max_bytes', stats.maxVirtualBytes);
    setIfKnown('process_resident_memory_bytes', memory.rss);
    setIfKnown('process_start_time_seconds', performance.timeOrigin / 1000);
    setIfKnown('process_cpu_seconds_total', (user + system) / 1e6);
    setIfKnown('nodejs_heap_size_total_bytes', memory.heapTotal);
    setIfKnown('nodejs_heap_size_used_bytes', memory.heapUsed);
    setIfKnown('nodejs_external_memory_bytes', memory.external);
    if (loop === undefined) {
      loop = monitorEventLoopDelay({ resolution: 10 });
      loop.enable();
    }
    setIfKnown('nodejs_eventloop_lag_p50_seconds', loop.percentile(50) / 1e9);
    setIfKnown('nodejs_eventloop_lag_p99_seconds', loop.percentile(99) / 1e9);
    setIfKnown('nodejs_eventloop_lag_max_seconds', loop.max / 1e9);
    loop.reset();
  };
  const collectors: Parameters<ServerMetrics['onScrape']>[0][] = [readProcess];
  const readFamilies = (scope: ScrapeScope = 'clients'): readonly MetricFamily[] => {
    for (const collect of collectors) collect(family, scope);
    return [...families.values()].filter(({ spec }) => !unavailable.has(spec.name));
  };

  /** Clients choose this label: without a limit they could fill the memory with series. */
  const apiVersions = new Set<string>();
  const limitVersions = (apiVersion: string): string => {
    if (apiVersions.has(apiVersion)) return apiVersion;
    if (apiVersions.size >= MAX_API_VERSIONS || apiVersion.length > MAX_API_VERSION_LENGTH) return 'other';
    apiVersions.add(apiVersion);
    return apiVersion;
  };

  const latency = 'etcd_server_apply_duration_seconds';
  const succeededApplies = memoize((op) => buckets(latency, REQUEST_VERSION, op, 'true'));
  const failedApplies = memoize((op) => buckets(latency, REQUEST_VERSION, op, 'false'));
  const succeededRequests = memoize((type) => buckets('etcd_server_request_duration_seconds', type, 'true'));
  const failedRequests = memoize((type) => buckets('etcd_server_request_duration_seconds', type, 'false'));
  const succeededRanges = once(() => buckets('etcd_server_range_duration_seconds', 'true'));
  const failedRanges = once(() => buckets('etcd_server_range_duration_seconds', 'false'));
  const unary = memoize((version) => value('etcd_server_client_requests_total', 'unary', version));
  const stream = memoize((version) => value('etcd_server_client_requests_total', 'stream', version));

  setLabel('etcd_server_go_version', dependencies.nodeVersion);
  for (const code of ['200', '500', '503']) value('promhttp_metric_handler_requests_total', code);

  return {
    wal: {
      fsyncSeconds: buckets('etcd_disk_wal_fsync_duration_seconds'),
      writeSeconds: buckets('etcd_disk_wal_write_duration_seconds'),
      writtenBytes: value('etcd_disk_wal_write_bytes_total'),
    },
    mvcc: {
      puts: value('etcd_mvcc_put_total'),
      deletes: value('etcd_mvcc_delete_total'),
      ranges: value('etcd_mvcc_range_total'),
      txns: value('etcd_mvcc_txn_total'),
      keys: value('etcd_debugging_mvcc_keys_total'),
      currentRevision: value('etcd_debugging_mvcc_current_revision'),
      compactRevision: value('etcd_debugging_mvcc_compact_revision'),
      putBytes: value('etcd_debugging_mvcc_total_put_size_in_bytes'),
      compactedVersions: value('etcd_debugging_mvcc_db_compaction_keys_total'),
      lastCompaction: value('etcd_debugging_mvcc_db_compaction_last'),
      compactionPauseMs: buckets('etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds'),
      compactionTotalMs: buckets('etcd_debugging_mvcc_db_compaction_total_duration_milliseconds'),
      hashSeconds: buckets('etcd_mvcc_hash_rev_duration_seconds'),
    },
    watch: {
      watchers: value('etcd_debugging_mvcc_watcher_total'),
      slowWatchers: value('etcd_debugging_mvcc_slow_watcher_total'),
      streams: value('etcd_debugging_mvcc_watch_stream_total'),
      events: value('etcd_debugging_mvcc_events_total'),
      pendingEvents: value('etcd_debugging_mvcc_pending_events_total'),
      sendSeconds: {
        events: buckets('etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds'),
        perEvent: buckets('etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds'),
        control: buckets('etcd_debugging_server_watch_send_loop_control_stream_duration_seconds'),
        progress: buckets('etcd_debugging_server_watch_send_loop_progress_duration_seconds'),
      },
    },
    backend: {
      commitSeconds: buckets('etcd_disk_backend_commit_duration_seconds'),
      commitWriteSeconds: buckets('etcd_debugging_disk_backend_commit_write_duration_seconds'),
      defragSeconds: buckets('etcd_disk_backend_defrag_duration_seconds'),
      defragInflight: value('etcd_disk_defrag_inflight'),
      hashSeconds: buckets('etcd_mvcc_hash_duration_seconds'),
      openReads: value('etcd_mvcc_db_open_read_transactions'),
      sizeBytes: value('etcd_mvcc_db_total_size_in_bytes'),
      sizeInUseBytes: value('etcd_mvcc_db_total_size_in_use_in_bytes'),
    },
    lease: {
      granted: value('etcd_debugging_lease_granted_total'),
      renewed: value('etcd_debugging_lease_renewed_total'),
      revoked: value('etcd_debugging_lease_revoked_total'),
      expired: value('etcd_debugging_server_lease_expired_total'),
      ttlSeconds: buckets('etcd_debugging_lease_ttl_total'),
    },
    snapshot: {
      saveSeconds: buckets('etcd_debugging_snap_save_total_duration_seconds'),
      fsyncSeconds: buckets('etcd_snap_fsync_duration_seconds'),
      writeSeconds: buckets('etcd_disk_backend_snapshot_duration_seconds'),
      receivedFsyncSeconds: buckets('etcd_snap_db_fsync_duration_seconds'),
      receivedSaveSeconds: buckets('etcd_snap_db_save_total_duration_seconds'),
      installing: value('etcd_server_snapshot_apply_in_progress_total'),
    },
    raft: {
      hasLeader: value('etcd_server_has_leader'),
      isLeader: value('etcd_server_is_leader'),
      isLearner: value('etcd_server_is_learner'),
      leaderChanges: value('etcd_server_leader_changes_seen_total'),
      proposalsCommitted: value('etcd_server_proposals_committed_total'),
      proposalsApplied: value('etcd_server_proposals_applied_total'),
      proposalsPending: value('etcd_server_proposals_pending'),
      proposalsFailed: value('etcd_server_proposals_failed_total'),
      readIndexesFailed: value('etcd_server_read_indexes_failed_total'),
      readIndexesSlow: value('etcd_server_slow_read_indexes_total'),
      lateHeartbeats: value('etcd_server_heartbeat_send_failures_total'),
    },
    members: {
      promoted: value('etcd_server_learner_promote_successes'),
      notPromoted: (reason) => value('etcd_server_learner_promote_failures', reason),
    },
    peers: (local) => ({
      active: (remote) => value('etcd_network_active_peers', local, remote),
      known: (remote) => value('etcd_network_known_peers', local, remote),
      disconnected: (remote) => value('etcd_network_disconnected_peers_total', local, remote),
      sentBytes: (remote) => value('etcd_network_peer_sent_bytes_total', remote),
      receivedBytes: (remote) => value('etcd_network_peer_received_bytes_total', remote),
      sentFailures: (remote) => value('etcd_network_peer_sent_failures_total', remote),
      receivedFailures: (remote) => value('etcd_network_peer_received_failures_total', remote),
      roundTripSeconds: (remote) => buckets('etcd_network_peer_round_trip_time_seconds', remote),
      snapshotsSending: (remote) => value('etcd_network_snapshot_send_inflights_total', remote),
      snapshotSent: (remote) => value('etcd_network_snapshot_send_success', remote),
      snapshotSendFailures: (remote) => value('etcd_network_snapshot_send_failures', remote),
      snapshotSendSeconds: (remote) => buckets('etcd_network_snapshot_send_total_duration_seconds', remote),
      snapshotsReceiving: (remote) => value('etcd_network_snapshot_receive_inflights_total', remote),
      snapshotReceived: (remote) => value('etcd_network_snapshot_receive_success', remote),
      snapshotReceiveFailures: (remote) => value('etcd_network_snapshot_receive_failures', remote),
      snapshotReceiveSeconds: (remote) => buckets('etcd_network_snapshot_receive_total_duration_seconds', remote),
    }),
    service: {
      slowApplies: value('etcd_server_slow_apply_total'),
      rebuilds: value('kontiki_server_rebuilds'),
      floodPaced: value('kontiki_server_flood_paced'),
      hotCacheBytes: value('kontiki_server_hot_cache_bytes'),
      memoryBudgetBytes: value('kontiki_server_memory_budget_bytes'),
      memoryEstimateBytes: value('kontiki_server_memory_estimate_bytes'),
      memoryRefusals: value('kontiki_server_memory_refusals_total'),
      leaderPriority: value('kontiki_server_leader_priority'),
      clientGate: (state) => value('kontiki_server_client_gate', state),
      trouble: (kind) => value('kontiki_server_trouble', kind),
      quotaBytes: value('etcd_server_quota_backend_bytes'),
      authRevision: value('etcd_debugging_auth_revision'),
      applySeconds: (op, success) => (success ? succeededApplies : failedApplies)(op),
      rangeSeconds: (success) => (success ? succeededRanges : failedRanges)(),
      requestSeconds: (type, success) => (success ? succeededRequests : failedRequests)(type),
      clientRequests: (type, apiVersion) => (type === 'unary' ? unary : stream)(limitVersions(apiVersion)),
      streamFailures: (type, api) => value('etcd_network_server_stream_failures_total', type, api),
      receivedBytes: value('etcd_network_client_grpc_received_bytes_total'),
      sentBytes: value('etcd_network_client_grpc_sent_bytes_total'),
    },
    health: {
      success: value('etcd_server_health_success'),
      failure: value('etcd_server_health_failures'),
      check(type, name, passed) {
        value('etcd_server_healthcheck', type, name).set(passed ? 1 : 0);
        value('etcd_server_healthchecks_total', type, name, passed ? 'success' : 'error').add();
      },
    },
    identity: {
      serverVersion: (version) => setLabel('etcd_server_version', version),
      memberId: (hex) => setLabel('etcd_server_id', hex),
      clusterVersion(version) {
        for (const { cell } of family('etcd_cluster_version').series()) if (cell instanceof MetricValue) cell.set(0);
        value('etcd_cluster_version', version).set(1);
      },
      featureGate: (name, stage, on) => value('etcd_server_feature_enabled', name, stage).set(on ? 1 : 0),
      alarm: (member, alarm, raised) => value('etcd_debugging_server_alarms', member, alarm).set(raised ? 1 : 0),
    },
    grpc: new GrpcMetrics(
      {
        started: family('grpc_server_started_total'),
        received: family('grpc_server_msg_received_total'),
        sent: family('grpc_server_msg_sent_total'),
        handled: family('grpc_server_handled_total'),
        seconds: family('grpc_server_handling_seconds'),
      },
      options,
    ),
    scrape: {
      inFlight: value('promhttp_metric_handler_requests_in_flight'),
      handled: (code) => value('promhttp_metric_handler_requests_total', String(code)),
    },
    expose: (scope) => expose(readFamilies(scope)),
    exposeProtobuf: (scope) => exposeProtobuf(readFamilies(scope)),
    series: (name) => family(name).series(),
    onScrape: (collect) => void collectors.push(collect),
    close: () => loop?.disable(),
  };
}
