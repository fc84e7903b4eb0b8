import type { FlagName } from '@kontiki/daemon/settings';
import type { TlsSide } from '@kontiki/daemon/tls';
import { formatDuration } from '@kontiki/std';
import type { ServerOptions } from './options.js';

const MAX_LENGTH = 1000;

type Value = string | number | boolean | readonly string[] | undefined;

/**
 * The effective settings that members normally share, by the names of their flags. Names, addresses, paths, secrets and
 * bootstrap settings are left out. Of a file, it is only told whether one is set.
 */
export function comparableSettingsOf(options: ServerOptions): Readonly<Record<string, string>> {
  const { member, listening, tls, auth, audit, clustering, limits, compaction, tuning } = options;
  const { policy } = compaction;
  const { jwt } = auth;
  const values: Partial<Record<FlagName, Value>> = {
    'heartbeat-interval': member.heartbeatMs,
    'election-timeout': member.electionMs,
    'pre-vote': member.preVote,
    'unsafe-no-fsync': !member.sync,
    'snapshot-count': member.snapshotEveryEntries,
    'snapshot-catchup-entries': member.snapshotCatchUpEntries,
    'max-wals': member.maxWalFiles,
    'raft-read-timeout': duration(member.raftReadTimeoutMs),
    'raft-write-timeout': duration(member.raftWriteTimeoutMs),
    'quota-backend-bytes': limits.quotaBackendBytes ?? -1,
    'memory-budget': limits.memoryBudgetBytes && `${Math.round(limits.memoryBudgetBytes / 2 ** 20)}MiB`,
    'max-txn-ops': limits.maxTxnOps,
    'max-request-bytes': limits.maxRequestBytes,
    'max-concurrent-streams': limits.maxConcurrentStreams,
    'request-order': limits.keepsArrivalOrder ? 'arrival' : 'fair',
    'flood-pause': duration(limits.floodPauseMs),
    'grpc-keepalive-min-time': duration(limits.grpcMinPingIntervalMs),
    'grpc-keepalive-interval': duration(limits.grpcKeepAlive?.intervalMs),
    'grpc-keepalive-timeout': duration(limits.grpcKeepAlive?.timeoutMs),
    'grpc-engine': listening.grpcEngine,
    'enable-grpc-gateway': listening.jsonGateway,
    console: listening.console,
    cors: listening.corsOrigins === undefined ? '*' : 'set',
    'host-whitelist': listening.hostWhitelist === undefined ? '*' : 'set',
    'strict-reconfig-check': clustering.strictReconfigCheck,
    'max-learners': clustering.maxLearners,
    'promote-learners-after': duration(clustering.promoteLearnersAfterMs),
    'leader-priority': clustering.leaderPriority,
    'nospace-recovery': clustering.recoversFromNoSpace,
    'auto-compaction-retention':
      policy.mode === 'off'
        ? 0
        : policy.mode === 'periodic'
          ? duration(policy.periodMs)
          : `${policy.revisions} revisions`,
    'auto-compaction-min-bytes': compaction.minBytes ?? 0,
    'emergency-compaction-retention': compaction.emergencyRetention ?? 0,
    'compaction-batch-limit': compaction.batchLimit,
    'compaction-sleep-interval': duration(compaction.pauseMs),
    'backend-batch-interval': duration(tuning.backendBatchIntervalMs),
    'backend-batch-limit': tuning.backendBatchLimit,
    'watch-progress-notify-interval': duration(tuning.watchProgressNotifyIntervalMs),
    'corrupt-check-time': duration(tuning.corruptCheckIntervalMs),
    'data-check-interval': duration(tuning.dataCheckIntervalMs),
    'feature-gates': [...options.featureGates].flatMap(([name, isOn]) => (isOn ? name : [])),
    'auth-token': jwt
      ? `jwt,sign-method=${jwt.algorithm},ttl=${jwt.ttlSeconds}s${jwt.privateKeyFile ? '' : ' without priv-key'}`
      : 'simple',
    'auth-token-ttl': auth.tokenTtlSeconds,
    'bcrypt-cost': auth.bcryptCost,
    'audit-log': audit && 'set',
    'audit-log-keys': audit?.keys,
    'audit-log-reads': audit?.reads,
    'audit-log-max-size': audit?.maxMegabytes,
    'audit-log-max-bytes': audit?.maxBytes,
    'cert-file': certificateKind(tls.client),
    'client-cert-auth': tls.client.identifiesUsers === true,
    'client-crl-file': tls.client.crlFile && 'set',
    'client-cert-allowed-cn': allowed(tls.client, 'common name'),
    'client-cert-allowed-hostname': allowed(tls.client, 'hostname'),
    'peer-cert-file': certificateKind(tls.peer),
    'peer-crl-file': tls.peer.crlFile && 'set',
    'peer-cert-allowed-cn': allowed(tls.peer, 'common name'),
    'peer-cert-allowed-hostname': allowed(tls.peer, 'hostname'),
    'peer-skip-client-san-verification': !tls.peer.checkAddress,
    'reload-trusted-ca': tls.keepsAuthorities !== true,
    'tls-min-version': tls.versions.min.replace('v', ''),
    'tls-max-version': tls.versions.max.replace('v', ''),
    'cipher-suites': tls.versions.ciphers,
    'log-level': options.logging.level,
    metrics: options.metrics.extensive ? 'extensive' : 'basic',
    'enable-pprof': options.profiles === true,
    'enable-distributed-tracing': options.tracing !== undefined,
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, textOf(value)]));
}

function textOf(value: Value): string {
  return String(typeof value === 'object' ? value.toSorted() : (value ?? '')).slice(0, MAX_LENGTH) || 'not set';
}

function duration(ms: number | undefined): string {
  return formatDuration(ms ?? 0);
}

function certificateKind({ certificate }: TlsSide): Value {
  return typeof certificate === 'object' ? 'set' : certificate;
}

function allowed({ allowedNames }: TlsSide, kind: 'common name' | 'hostname'): Value {
  return allowedNames?.kind === kind ? allowedNames.names : undefined;
}
