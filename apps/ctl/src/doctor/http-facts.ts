/*
 * What a member tells over HTTP, without a login or a quorum.
 */
import type { Histogram, ServerFacts } from '@kontiki/diagnosis';
import { type HttpResult, parseJson } from '../session/http.js';
import { memberMetricsOf } from '../session/member-metrics.js';
import { parseMetrics, seriesOf } from '../session/metrics.js';

/** @returns `undefined` if these are not the metrics of a member */
export function metricsFacts(url: string, text: string): ServerFacts | undefined {
  const metrics = parseMetrics(text);
  const { id, knownPeers, activePeers, lacksLeader, expiries, clients, clientExpiries, hasInvalidFiles } =
    memberMetricsOf(metrics);
  if (id === undefined || !/^[\da-f]+$/.test(id)) return undefined;
  const active = (metric: string) => seriesOf(metrics, metric).filter(({ value }) => value > 0);
  const histogram = (metric: string): Histogram => {
    const counts = new Map<number, number>();
    for (const { label, value } of seriesOf(metrics, `${metric}_bucket`)) {
      const seconds = Number(label('le').replace('Inf', 'Infinity'));
      counts.set(seconds, (counts.get(seconds) ?? 0) + value);
    }
    return [...counts].map(([seconds, count]) => ({ seconds, count }));
  };
  const gate = active('kontiki_server_client_gate')[0]?.label('state');
  const started = metrics.get('process_start_time_seconds');
  const isLeader = metrics.get('etcd_server_is_leader') === 1;
  return {
    ...{ url, id, activePeers, isLeader },
    expiries: [...expiries, ...clientExpiries],
    // etcd 3.5 does not report them. But a leader that has never had a connection is alone.
    knownPeers:
      knownPeers.length > 0 || (isLeader && !metrics.has('etcd_network_active_peers')) ? knownPeers : undefined,
    hasLeader: !lacksLeader,
    isLearner: metrics.get('etcd_server_is_learner') === 1,
    alarms: active('etcd_debugging_server_alarms').map(({ label }) => ({
      memberId: label('server_id'),
      name: label('alarm_type'),
    })),
    trouble: active('kontiki_server_trouble').map(({ label }) => label('kind')),
    // `others_serve` is the effect of a fault that other facts show, and the member still responds to this program.
    waitingState: gate === 'serving' || gate === 'others_serve' ? undefined : gate,
    hasInvalidCertificateFiles: hasInvalidFiles,
    certificateState: { expiries, clients },
    version: active('etcd_server_version')[0]?.label('server_version'),
    startedMs: started && started * 1000,
    commitIndex: metrics.get('etcd_server_proposals_committed_total'),
    appliedIndex: metrics.get('etcd_server_proposals_applied_total'),
    leaderChanges: metrics.get('etcd_server_leader_changes_seen_total'),
    revision: metrics.get('etcd_debugging_mvcc_current_revision'),
    compactRevision: metrics.get('etcd_debugging_mvcc_compact_revision'),
    keys: metrics.get('etcd_debugging_mvcc_keys_total'),
    slowWatchers: metrics.get('etcd_debugging_mvcc_slow_watcher_total'),
    sizeBytes: metrics.get('etcd_mvcc_db_total_size_in_bytes'),
    usedBytes: metrics.get('etcd_mvcc_db_total_size_in_use_in_bytes'),
    quotaBytes: metrics.get('etcd_server_quota_backend_bytes'),
    memoryBudgetBytes: metrics.get('kontiki_server_memory_budget_bytes'),
    openFiles: metrics.get('process_open_fds'),
    maxOpenFiles: metrics.get('process_max_fds'),
    fsyncs: histogram('etcd_disk_wal_fsync_duration_seconds'),
    roundTrips: histogram('etcd_network_peer_round_trip_time_seconds'),
  };
}

/** From `/version`, which was requested at `sentMs` and has just responded. */
export function versionFacts({ body, headers }: HttpResult, sentMs: number): Partial<ServerFacts> {
  if (body === undefined) return {};
  const { kontiki, readReplica } = (parseJson(body) ?? {}) as Readonly<Record<string, unknown>>;
  // The header has whole seconds.
  const dateMs = Date.parse(headers?.date ?? '');
  return {
    kontikiVersion: typeof kontiki === 'string' ? kontiki : '',
    isReadReplica: readReplica === true,
    clockOffsetMs: Number.isNaN(dateMs) ? undefined : [dateMs - Date.now(), dateMs + 1000 - sentMs],
  };
}

/** From `/debug/vars`, for members that report no settings. It shows neither variables nor a configuration file. */
export function commandLineFacts({ body }: HttpResult): Partial<ServerFacts> {
  const { cmdline } = (parseJson(body) ?? {}) as Readonly<Record<string, unknown>>;
  const line = Array.isArray(cmdline) ? `${cmdline.join(' ')} ` : '';
  const configFile = / --?config-file[= ](.*?) (?:-|$)/.exec(line)?.[1];
  if (configFile) return { configFile };
  return {
    configuredPeerUrls: /.* --?initial-advertise-peer-urls[= ](\S+)/.exec(line)?.[1]?.split(',').sort().join(),
    forcesNewCluster: / --?force-new-cluster(?:=true)? /.test(line) || undefined,
  };
}
