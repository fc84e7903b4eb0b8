import { exponential, type MetricSpec } from '@kontiki/daemon/metrics';

type Row = readonly [name: string, help: string, labels?: readonly string[]];

const MS_TO_8S = exponential(0.001, 2, 14);
const APPLY_BUCKETS = exponential(0.0001, 2, 20);

function rows(type: 'counter' | 'gauge', ...list: readonly Row[]): readonly MetricSpec[] {
  return list.map(([name, help, labels]) => ({ name, type, help, ...(labels === undefined ? {} : { labels }) }));
}

function histogram(name: string, buckets: readonly number[], help: string, labels?: readonly string[]): MetricSpec {
  return { name, type: 'histogram', help, buckets, ...(labels === undefined ? {} : { labels }) };
}

const BOTH = ['Local', 'Remote'];
const METHOD = ['grpc_type', 'grpc_service', 'grpc_method'];

function idle(because: string, ...specs: readonly MetricSpec[]): readonly MetricSpec[] {
  return specs.map((spec) => ({ ...spec, idle: because }));
}

/** Exposed because dashboards query them; never updated. */
const IDLE: readonly MetricSpec[] = [
  ...idle(
    'only `kontikid grpc-proxy` reports these, at `/proxy/metrics`',
    ...rows(
      'gauge',
      ['etcd_grpc_proxy_cache_hits_total', 'Answers from the cache of the proxy'],
      ['etcd_grpc_proxy_cache_keys_total', 'Keys in the cache of the proxy'],
      ['etcd_grpc_proxy_cache_misses_total', 'Requests that were not in the cache of the proxy'],
      ['etcd_grpc_proxy_watchers_coalescing_total', 'Watchers that share a watcher of the proxy'],
    ),
    ...rows('counter', ['etcd_grpc_proxy_events_coalescing_total', 'Events sent to several watchers of the proxy']),
  ),
  ...idle(
    'there is no v2 store',
    ...rows('gauge', ['etcd_debugging_store_watchers', 'Watchers of the v2 store']),
    ...rows(
      'counter',
      ['etcd_debugging_store_expires_total', 'Keys of the v2 store that expired'],
      ['etcd_debugging_store_watch_requests_total', 'Watch requests to the v2 store'],
    ),
  ),
  ...idle(
    'the database is not bbolt and has no such phase',
    ...['rebalance', 'spill'].map((phase) =>
      histogram(`etcd_debugging_disk_backend_commit_${phase}_duration_seconds`, MS_TO_8S, `The ${phase} of a commit`),
    ),
  ),
  ...idle(
    'the index is compacted together with the database, whose pauses are measured',
    histogram(
      'etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds',
      exponential(0.5, 2, 14),
      'Duration of one step of a compaction of the index',
    ),
  ),
  ...idle(
    'a Raft snapshot is the database itself, so there is no encoding step',
    histogram('etcd_debugging_snap_save_marshalling_duration_seconds', MS_TO_8S, 'Encoding raft snapshots'),
  ),
];

/** All metrics of a member. Names, types, labels and buckets are those of etcd, because dashboards and alerts use them. */
export const METRICS: readonly MetricSpec[] = [
  ...rows(
    'gauge',
    ['etcd_cluster_version', 'Cluster version, in the label of the series whose value is 1', ['cluster_version']],
    ['etcd_debugging_auth_revision', 'Revision of the users and roles'],
    ['etcd_debugging_mvcc_compact_revision', 'Revision of the last compaction'],
    ['etcd_debugging_mvcc_current_revision', 'Revision of the store'],
    ['etcd_debugging_mvcc_db_compaction_last', 'Unix time of the last compaction of the database, 0 before the first'],
    ['etcd_debugging_mvcc_keys_total', 'Current number of keys'],
    ['etcd_debugging_mvcc_pending_events_total', 'Watch events that wait to be sent'],
    ['etcd_debugging_mvcc_slow_watcher_total', 'Slow watchers, which are catching up from the history'],
    ['etcd_debugging_mvcc_total_put_size_in_bytes', 'Bytes of keys and values put since the start'],
    ['etcd_debugging_mvcc_watch_stream_total', 'Open watch streams'],
    ['etcd_debugging_mvcc_watcher_total', 'Current number of watchers'],
    ['etcd_debugging_server_alarms', 'Alarms by member; 1 while raised', ['server_id', 'alarm_type']],
    ['etcd_disk_defrag_inflight', '1 while the database is being defragmented'],
    ['etcd_disk_wal_write_bytes_total', 'Bytes written to the write-ahead log'],
    ['etcd_mvcc_db_open_read_transactions', 'Range reads of the database in progress'],
    ['etcd_mvcc_db_total_size_in_bytes', 'Database size on disk'],
    ['etcd_mvcc_db_total_size_in_use_in_bytes', 'Database size in use, excluding reclaimable space'],
    ['etcd_server_feature_enabled', '1 for enabled feature gates', ['name', 'stage']],
    ['etcd_server_go_version', 'Always 1; the label holds the Node.js version', ['server_go_version']],
    ['etcd_server_has_leader', '1 while a leader is known'],
    ['etcd_server_healthcheck', 'Last result of each health check; 1 when passed', ['type', 'name']],
    ['etcd_server_id', 'Always 1; the label holds the member ID in hexadecimal', ['server_id']],
    ['etcd_server_is_leader', '1 while this member is the leader'],
    ['etcd_server_is_learner', '1 while this member is a learner'],
    ['etcd_server_proposals_applied_total', 'Log index up to which entries are applied'],
    ['etcd_server_proposals_committed_total', 'Log index up to which entries are committed'],
    ['etcd_server_proposals_pending', 'Proposals that wait for their outcome'],
    ['etcd_server_quota_backend_bytes', 'Size of the database at which writes are rejected'],
    ['etcd_server_version', 'Always 1; the label holds the compatible etcd version', ['server_version']],
    ['kontiki_server_rebuilds', 'Member rebuilds in progress'],
    [
      'kontiki_server_certificate_expiry_timestamp_seconds',
      'Unix time at which a certificate or CA in use expires',
      ['side', 'kind', 'name', 'key'],
    ],
    [
      'kontiki_server_certificate_files_invalid',
      '1 while TLS files on disk are invalid, so a restart would fail',
      ['side'],
    ],
    [
      'kontiki_server_certificate_start_timestamp_seconds',
      'Unix time from which a certificate or CA in use is valid',
      ['side', 'kind', 'name', 'key'],
    ],
    [
      'kontiki_server_client_certificate_expiry_timestamp_seconds',
      'Earliest certificate expiry among connected clients, in Unix time; the name label is empty until 30 days before expiry',
      ['name'],
    ],
    [
      'kontiki_server_client_certificate_start_timestamp_seconds',
      'Unix time from which the client certificate with the earliest expiry is valid',
      ['name'],
    ],
    [
      'kontiki_server_client_connections_by_ca',
      'Open connections by CA key and common name, while several CAs are trusted or theirs no longer is',
      ['ca', 'name'],
    ],
    ['kontiki_server_client_gate', '1 for the current state of this member; only `serving` admits clients', ['state']],
    ['kontiki_prefix_quota_highest_usage_ratio', 'The share of its quota that the fullest prefix uses'],
    ['kontiki_prefix_quota_limit', 'A limit of a prefix quota, by the name of its flag', ['prefix', 'limit']],
    ['kontiki_prefix_quota_usage', 'Bytes or keys that a prefix with a quota holds', ['prefix', 'limit']],
    ['kontiki_server_flood_paced', '1 while --flood-pause throttles busy clients'],
    [
      'kontiki_server_identity_conflict_keys',
      'While a peer has another cluster identity: the keys on the `local` and the `remote` side',
      ['peer_url', 'side'],
    ],
    ['kontiki_server_identity_conflicts', 'Peers that have another cluster identity'],
    ['kontiki_server_leader_priority', 'The value of --leader-priority'],
    [
      'kontiki_server_hot_cache_bytes',
      'Memory for values that are read repeatedly. It is released when memory is short',
    ],
    [
      'kontiki_server_memory_budget_bytes',
      "Memory budget, from --memory-budget, the container limit or the machine's memory",
    ],
    [
      'kontiki_server_memory_estimate_bytes',
      'Estimated memory need of the member and its data. New keys are refused from 90% of the budget',
    ],
    [
      'kontiki_server_trouble',
      '1 while this member has a problem of this kind: low_space, corruption, disk_stall, low_memory or files_lost',
      ['kind'],
    ],
    ['os_fd_limit', 'Limit of file descriptors of the process'],
    ['os_fd_used', 'Open file descriptors of the process'],
  ),
  ...rows(
    'counter',
    [
      'kontiki_prefix_quota_written_total',
      'Puts, or their bytes, applied to a prefix with a quota',
      ['prefix', 'limit'],
    ],
    ['kontiki_prefix_quota_delayed_total', 'Writes that this member delayed for the rate of a prefix', ['prefix']],
    ['kontiki_prefix_quota_refused_total', 'Writes that this member refused for the size of a prefix', ['prefix']],
    ['kontiki_server_memory_refusals_total', 'Requests refused because the member was at its memory budget'],
    ['etcd_debugging_lease_granted_total', 'Leases granted'],
    ['etcd_debugging_lease_renewed_total', 'Leases renewed while this member was the leader'],
    ['etcd_debugging_lease_revoked_total', 'Leases revoked'],
    ['etcd_debugging_mvcc_db_compaction_keys_total', 'Revisions removed by compactions'],
    ['etcd_debugging_mvcc_events_total', 'Events sent to watchers'],
    ['etcd_debugging_server_lease_expired_total', 'Leases that expired while this member was the leader'],
    ['etcd_mvcc_delete_total', 'Deletes applied'],
    ['etcd_mvcc_put_total', 'Puts applied'],
    ['etcd_mvcc_range_total', 'Ranges read'],
    ['etcd_mvcc_txn_total', 'Transactions of several operations'],
    [
      'etcd_network_client_grpc_received_bytes_total',
      'Bytes of messages from clients, without gRPC and HTTP/2 framing',
    ],
    ['etcd_network_client_grpc_sent_bytes_total', 'Bytes of messages to clients, without gRPC and HTTP/2 framing'],
    ['etcd_network_server_stream_failures_total', 'Streams that failed', ['Type', 'API']],
    [
      'etcd_server_client_requests_total',
      'Calls by the API version that clients report',
      ['type', 'client_api_version'],
    ],
    ['etcd_server_health_failures', 'Failed /health requests'],
    ['etcd_server_health_success', 'Successful /health requests'],
    ['etcd_server_healthchecks_total', 'Health checks run', ['type', 'name', 'status']],
    ['etcd_server_leader_changes_seen_total', 'Changes of leader'],
    ['etcd_server_proposals_failed_total', 'Proposals that failed'],
    ['etcd_server_read_indexes_failed_total', 'Linearizable reads whose read index failed'],
    ['etcd_server_slow_apply_total', 'Applies slower than --warning-apply-duration'],
    ['etcd_server_slow_read_indexes_total', 'Linearizable reads whose read index timed out'],
    ['grpc_server_started_total', 'Started calls', METHOD],
    ['grpc_server_msg_received_total', 'Messages received from clients', METHOD],
    ['grpc_server_msg_sent_total', 'Messages sent to clients', METHOD],
    ['grpc_server_handled_total', 'Completed calls by status code', [...METHOD, 'grpc_code']],
    ['promhttp_metric_handler_requests_total', 'Scrapes by their HTTP status', ['code']],
  ),
  ...rows('gauge', ['promhttp_metric_handler_requests_in_flight', 'Scrapes in progress']),
  ...rows(
    'gauge',
    ['etcd_network_active_peers', '1 while the peer is connected in both directions', BOTH],
    ['etcd_network_known_peers', '1 for each other member', BOTH],
    ['etcd_network_snapshot_receive_inflights_total', 'Snapshots being received', ['From']],
    ['etcd_network_snapshot_send_inflights_total', 'Snapshots being sent', ['To']],
    ['etcd_server_snapshot_apply_in_progress_total', '1 while a snapshot from the leader is being installed'],
  ),
  ...rows(
    'counter',
    ['etcd_network_disconnected_peers_total', 'Connections to other members that were lost', BOTH],
    ['etcd_network_peer_received_bytes_total', 'Bytes of messages from other members', ['From']],
    ['etcd_network_peer_received_failures_total', 'Messages from other members that could not be read', ['From']],
    ['etcd_network_peer_sent_bytes_total', 'Bytes of messages to other members', ['To']],
    ['etcd_network_peer_sent_failures_total', 'Messages to other members that were dropped or lost', ['To']],
    ['etcd_network_snapshot_receive_failures', 'Snapshots that could not be received', ['From']],
    ['etcd_network_snapshot_receive_success', 'Snapshots received', ['From']],
    ['etcd_network_snapshot_send_failures', 'Snapshots that could not be sent', ['To']],
    ['etcd_network_snapshot_send_success', 'Snapshots sent', ['To']],
    ['etcd_server_heartbeat_send_failures_total', 'Heartbeats the leader sent too late'],
    ['etcd_server_learner_promote_failures', 'Failed promotions of learners', ['Reason']],
    ['etcd_server_learner_promote_successes', 'Successful promotions of learners'],
  ),
  histogram(
    'etcd_network_peer_round_trip_time_seconds',
    exponential(0.0001, 2, 16),
    'Round-trip time to other members',
    ['To'],
  ),
  histogram(
    'etcd_network_snapshot_receive_total_duration_seconds',
    exponential(0.1, 2, 10),
    'Time to receive a snapshot and store it durably',
    ['From'],
  ),
  histogram(
    'etcd_network_snapshot_send_total_duration_seconds',
    exponential(0.1, 2, 10),
    'Time to send a snapshot, until the receiver confirms it',
    ['To'],
  ),
  histogram(
    'etcd_disk_backend_snapshot_duration_seconds',
    exponential(0.01, 2, 17),
    'Time to write the database to a snapshot',
  ),
  histogram('etcd_snap_db_fsync_duration_seconds', MS_TO_8S, 'Latency of fsync on received snapshots'),
  histogram(
    'etcd_snap_db_save_total_duration_seconds',
    exponential(0.1, 2, 10),
    'Time to convert a received snapshot into a database',
  ),
  histogram(
    'etcd_debugging_disk_backend_commit_write_duration_seconds',
    MS_TO_8S,
    'Duration of the write phase of database commits',
  ),
  histogram('etcd_debugging_lease_ttl_total', exponential(1, 2, 24), 'TTL of granted leases'),
  histogram(
    'etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds',
    exponential(1, 2, 13),
    'Duration of one step of a compaction',
  ),
  histogram(
    'etcd_debugging_mvcc_db_compaction_total_duration_milliseconds',
    exponential(100, 2, 14),
    'Duration of compactions of the database',
  ),
  histogram('etcd_debugging_snap_save_total_duration_seconds', MS_TO_8S, 'Time to save a Raft snapshot'),
  histogram('etcd_disk_backend_commit_duration_seconds', MS_TO_8S, 'Latency of database commits'),
  histogram('etcd_disk_backend_defrag_duration_seconds', exponential(0.1, 2, 13), 'Duration of defragmentations'),
  histogram('etcd_disk_wal_fsync_duration_seconds', MS_TO_8S, 'Latency of fsync on the write-ahead log (WAL)'),
  histogram('etcd_disk_wal_write_duration_seconds', MS_TO_8S, 'Latency of writes to the write-ahead log (WAL)'),
  histogram('etcd_mvcc_hash_duration_seconds', exponential(0.01, 2, 15), 'Time to hash the whole database'),
  histogram(
    'etcd_mvcc_hash_rev_duration_seconds',
    exponential(0.01, 2, 15),
    'Time to hash the history up to a revision',
  ),
  histogram('etcd_server_apply_duration_seconds', APPLY_BUCKETS, 'Time to apply a request', [
    'version',
    'op',
    'success',
  ]),
  histogram(
    'etcd_server_range_duration_seconds',
    APPLY_BUCKETS,
    'Latency of range reads, excluding the wait for the read index',
    ['success'],
  ),
  histogram('etcd_server_request_duration_seconds', MS_TO_8S, 'Duration of requests, including raft', [
    'type',
    'success',
  ]),
  histogram(
    'etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds',
    MS_TO_8S,
    'Time to send a watch response with events',
  ),
  histogram(
    'etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds',
    MS_TO_8S,
    'Time to send a watch response, per event',
  ),
  histogram(
    'etcd_debugging_server_watch_send_loop_control_stream_duration_seconds',
    MS_TO_8S,
    'Time to send responses for created and cancelled watchers',
  ),
  histogram(
    'etcd_debugging_server_watch_send_loop_progress_duration_seconds',
    MS_TO_8S,
    'Time to send progress notifications to the watchers of a stream',
  ),
  histogram(
    'grpc_server_handling_seconds',
    [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    'Duration of unary calls, with `--metrics=extensive` also of streams',
    METHOD,
  ),
  histogram('etcd_snap_fsync_duration_seconds', MS_TO_8S, 'Latency of fsync on Raft snapshots'),
  ...IDLE,
];

/** Metrics of the process and of Node.js. File descriptors, address space and network are available only on Linux. */
export const PROCESS_METRICS: readonly MetricSpec[] = [
  ...rows(
    'gauge',
    ['process_max_fds', 'Limit of file descriptors of the process'],
    ['process_open_fds', 'Open file descriptors of the process'],
    ['process_virtual_memory_bytes', 'Address space in use'],
    ['process_virtual_memory_max_bytes', 'Address space allowed'],
    ['process_resident_memory_bytes', 'Resident memory (RSS)'],
    ['process_start_time_seconds', 'Unix time at which the process started'],
    ['nodejs_eventloop_lag_p50_seconds', 'Delay of the event loop since the last scrape, median'],
    ['nodejs_eventloop_lag_p99_seconds', 'Delay of the event loop since the last scrape, 99th percentile'],
    ['nodejs_eventloop_lag_max_seconds', 'Maximum event loop delay since the last scrape'],
    ['nodejs_heap_size_total_bytes', 'Allocated JavaScript heap'],
    ['nodejs_heap_size_used_bytes', 'JavaScript heap in use'],
    ['nodejs_external_memory_bytes', 'Memory of buffers outside the JavaScript heap'],
  ),
  ...rows(
    'counter',
    ['process_cpu_seconds_total', 'User and system CPU time'],
    ['process_network_receive_bytes_total', 'Bytes received by all processes in the network namespace'],
    ['process_network_transmit_bytes_total', 'Bytes sent by all processes in the network namespace'],
  ),
];
