import { isIP } from 'node:net';
import { distinctListeners, type EndpointUrl, isReachable, isWildcard, type Parsed } from '@kontiki/daemon/flags';
import {
  compactionPolicy,
  FEATURE_GATES,
  type FeatureGate,
  type FlagName,
  type FlagValues,
  logOutputs,
  logRotation,
  resolveFeatureGates,
  retentionWarnings,
  type Warning,
  withoutEffect,
} from '@kontiki/daemon/settings';
import { tlsVersions } from '@kontiki/daemon/tls';
import { assert } from '@kontiki/std';
import { authToken, authTokenWarnings } from './auth-token.js';
import { discoveryOptions } from './discovery.js';
import type { ServerOptions } from './options.js';
import { certificateFlagWarnings, plaintextProblem, tlsSides, tlsWarnings } from './tls.js';

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
const RECOMMENDED_MAX_QUOTA_BYTES = 8 * 1024 ** 3;
const RECOMMENDED_MAX_REQUEST_BYTES = 10 * 1024 ** 2;
const DEFAULT_BATCH_INTERVAL_MS = 100;
const DEFAULT_BATCH_LIMIT = 10_000;
/** With a shorter timeout, connections to slow members would be closed. */
const MIN_RAFT_TIMEOUT_MS = 5000;

/** @param flags  validated by `validate`. @param given  those that were set explicitly */
export function buildOptions(flags: FlagValues, given: ReadonlySet<FlagName>): ServerOptions {
  const peerUrls = flags['initial-advertise-peer-urls'].map((url) => url.text);
  const electionMs = flags['election-timeout'];
  const heartbeatMs = flags['heartbeat-interval'];
  const quota = flags['quota-backend-bytes'];
  const intervalMs = flags['grpc-keepalive-interval'];
  const timeoutMs = flags['grpc-keepalive-timeout'];
  const hostWhitelist = unlessAll(flags['host-whitelist']);
  const featureGates = unwrapParsed(resolveFeatureGates(flags['feature-gates']));
  const on = (gate: FeatureGate): boolean => featureGates.get(gate) === true;
  const newMemberProblem = plaintextProblem(flags, given);
  return {
    member: {
      name: flags.name,
      dataDirectory: flags['data-dir'] === '' ? `${flags.name}.etcd` : flags['data-dir'],
      walDirectory: flags['wal-dir'] === '' ? undefined : flags['wal-dir'],
      sync: !flags['unsafe-no-fsync'],
      heartbeatMs,
      electionMs,
      initialElectionTickAdvance: flags['initial-election-tick-advance'],
      preVote: flags['pre-vote'],
      snapshotEveryEntries: flags['snapshot-count'],
      snapshotCatchUpEntries: flags['snapshot-catchup-entries'],
      maxWalFiles: flags['max-wals'],
      raftReadTimeoutMs: Math.max(flags['raft-read-timeout'], MIN_RAFT_TIMEOUT_MS),
      raftWriteTimeoutMs: Math.max(flags['raft-write-timeout'], MIN_RAFT_TIMEOUT_MS),
      dialFrom: on('SetMemberLocalAddr') ? ownAddress(flags['initial-advertise-peer-urls']) : undefined,
    },
    listening: {
      peerUrls: distinctListeners(flags['listen-peer-urls']),
      clientUrls: distinctListeners(flags['listen-client-urls']),
      clientHttpUrls: distinctListeners(flags['listen-client-http-urls']),
      grpcEngine: flags['grpc-engine'],
      reusePort: flags['socket-reuse-port'],
      metricsUrls: distinctListeners(flags['listen-metrics-urls']),
      corsOrigins: unlessAll(flags.cors)?.flatMap(originsOf),
      hostWhitelist,
      pageGuard: given.has('cors') ? undefined : { hosts: given.has('host-whitelist') ? (hostWhitelist ?? 'any') : [] },
      jsonGateway: flags['enable-grpc-gateway'],
      console: consoleMode(flags),
    },
    tls: {
      versions: unwrapParsed(tlsVersions(flags)),
      ...unwrapParsed(tlsSides(flags)),
      skipsMetricsAddressCheck: flags['skip-client-san-verification'],
      selfSignedYears: flags['self-signed-cert-validity'],
      keepsAuthorities: !flags['reload-trusted-ca'],
      readableKeys: flags['allow-readable-key-files'],
    },
    auth: {
      bcryptCost: flags['bcrypt-cost'],
      tokenTtlSeconds: flags['auth-token-ttl'],
      jwt: unwrapParsed(authToken(flags['auth-token'])),
      initialRootPasswordFile: flags['initial-root-password-file'] || undefined,
    },
    audit:
      flags['audit-log'] === ''
        ? undefined
        : {
            path: flags['audit-log'],
            keys: flags['audit-log-keys'],
            reads: flags['audit-log-reads'],
            maxMegabytes: flags['audit-log-max-size'],
            ...(flags['audit-log-max-bytes'] > 0 && { maxBytes: flags['audit-log-max-bytes'] }),
          },
    advertise: { peerUrls, clientUrls: flags['advertise-client-urls'].map((url) => url.text) },
    clustering: {
      initialCluster:
        flags['initial-cluster'] === ''
          ? peerUrls.map((url) => `${flags.name}=${url}`).join(',')
          : flags['initial-cluster'],
      initialClusterState: flags['initial-cluster-state'],
      initialClusterToken: flags['initial-cluster-token'],
      discovery: unwrapParsed(discoveryOptions(flags)),
      ...(flags.statefulset !== '' && { statefulSet: flags.statefulset }),
      strictReconfigCheck: flags['strict-reconfig-check'],
      maxLearners: flags['max-learners'],
      promoteLearnersAfterMs: flags['promote-learners-after'],
      promotesAllLearners: given.has('promote-learners-after'),
      leaderPriority: flags['leader-priority'],
      isReadReplica: flags['read-replica'],
      recoversFromNoSpace: flags['nospace-recovery'],
      rejoins: given.has('rejoin') ? flags.rejoin : undefined,
      forceNewCluster: flags['force-new-cluster'],
      ...(given.has('force-new-cluster-bump-amount') && { forceBumpAmount: flags['force-new-cluster-bump-amount'] }),
      ...(!['not-yet', 'write-only'].includes(flags['v2-deprecation']) && { discardsV2Data: true }),
      downgradeCheckIntervalMs: flags['downgrade-check-time'],
      ...(newMemberProblem !== undefined && { newMemberProblem }),
    },
    logging: {
      level: flags['log-level'],
      format: flags['log-format'],
      outputs: unwrapParsed(logOutputs(flags['log-outputs'])),
      rotation: unwrapParsed(logRotation(flags)),
    },
    limits: {
      quotaBackendBytes: quota < 0 ? undefined : quota === 0 ? DEFAULT_QUOTA_BYTES : quota,
      maxTxnOps: flags['max-txn-ops'],
      maxRequestBytes: flags['max-request-bytes'],
      maxConcurrentStreams: flags['max-concurrent-streams'],
      keepsArrivalOrder: flags['request-order'] === 'arrival',
      floodPauseMs: flags['flood-pause'],
      ...(flags['memory-budget'] > 0 && { memoryBudgetBytes: flags['memory-budget'] }),
      grpcKeepAlive: intervalMs > 0 && timeoutMs > 0 ? { intervalMs, timeoutMs } : undefined,
      grpcMinPingIntervalMs: flags['grpc-keepalive-min-time'],
      requestTimeoutMs: 5000 + 2 * electionMs,
      minLeaseTtlSeconds: minLeaseTtlSeconds(electionMs, heartbeatMs),
    },
    leases: { checkpoint: on('LeaseCheckpoint'), checkpointPersist: on('LeaseCheckpointPersist') },
    compaction: {
      policy: unwrapParsed(compactionPolicy(flags['auto-compaction-mode'], flags['auto-compaction-retention'])),
      ...(flags['auto-compaction-min-bytes'] > 0 && { minBytes: flags['auto-compaction-min-bytes'] }),
      ...(flags['emergency-compaction-retention'] > 0 && {
        emergencyRetention: flags['emergency-compaction-retention'],
      }),
      batchLimit: flags['compaction-batch-limit'],
      pauseMs: flags['compaction-sleep-interval'],
    },
    tuning: {
      backendBatchIntervalMs: flags['backend-batch-interval'] || DEFAULT_BATCH_INTERVAL_MS,
      backendBatchLimit: flags['backend-batch-limit'] || DEFAULT_BATCH_LIMIT,
      watchProgressNotifyIntervalMs: flags['watch-progress-notify-interval'],
      warningApplyDurationMs: flags['warning-apply-duration'],
      warningUnaryRequestDurationMs: flags['warning-unary-request-duration'],
      bootstrapDefragThresholdMegabytes: flags['bootstrap-defrag-threshold-megabytes'],
      initialCorruptCheck: on('InitialCorruptCheck'),
      corruptCheckIntervalMs: flags['corrupt-check-time'],
      dataCheckIntervalMs: flags['data-check-interval'],
      compactHashCheck: on('CompactHashCheck'),
      compactHashCheckIntervalMs: flags['compact-hash-check-time'],
    },
    metrics: { extensive: flags.metrics === 'extensive' },
    // As in etcd, also for debugging.
    profiles: flags['enable-pprof'] || flags['log-level'] === 'debug',
    tracing: flags['enable-distributed-tracing']
      ? {
          address: flags['distributed-tracing-address'],
          serviceName: flags['distributed-tracing-service-name'],
          instanceId: flags['distributed-tracing-instance-id'],
          samplesPerMillion: flags['distributed-tracing-sampling-rate'],
        }
      : undefined,
    featureGates,
  };
}

/** The first advertised address that other machines can reach. */
function ownAddress(urls: readonly EndpointUrl[]): string | undefined {
  const url = urls.find(
    (each) => each.kind === 'tcp' && isIP(each.host) !== 0 && isReachable(each) && !isWildcard(each),
  );
  return url?.kind === 'tcp' ? url.host : undefined;
}

/** The console makes all its calls through the gateway. */
function consoleMode(flags: FlagValues): 'on' | 'read-only' | 'off' {
  if (!flags['enable-grpc-gateway']) return 'off';
  if (flags.console !== 'auto') return flags.console;
  return [...flags['listen-client-urls'], ...flags['listen-client-http-urls']].some(isReachable) ? 'off' : 'on';
}

/** etcd's formula: 1.5 election timeouts in whole heartbeats, rounded up to seconds. */
function minLeaseTtlSeconds(electionMs: number, heartbeatMs: number): number {
  const electionTicks = Math.floor(electionMs / heartbeatMs);
  return Math.ceil((Math.floor((3 * electionTicks) / 2) * heartbeatMs) / 1000);
}

/** Warnings about valid but risky options. */
export function configWarnings(values: FlagValues, options: ServerOptions): readonly Warning[] {
  const warnings = [
    ...certificateFlagWarnings(values),
    ...retentionWarnings(values),
    ...authTokenWarnings(values['auth-token']),
  ];
  const { quotaBackendBytes, maxRequestBytes } = options.limits;
  if (quotaBackendBytes !== undefined && quotaBackendBytes > RECOMMENDED_MAX_QUOTA_BYTES) {
    warnings.push({
      message: 'quota exceeds the maximum value',
      fields: { 'quota-size-bytes': quotaBackendBytes, 'quota-maximum-size-bytes': RECOMMENDED_MAX_QUOTA_BYTES },
    });
  }
  if (maxRequestBytes > RECOMMENDED_MAX_REQUEST_BYTES) {
    warnings.push({
      message: 'exceeded recommended request limit',
      fields: { 'max-request-bytes': maxRequestBytes, 'recommended-request-bytes': RECOMMENDED_MAX_REQUEST_BYTES },
    });
  }
  for (const [gate, { defaultValue, withoutEffect: reason }] of FEATURE_GATES) {
    const on = options.featureGates.get(gate);
    if (reason !== undefined && on !== defaultValue)
      warnings.push(withoutEffect(`feature-gates=${gate}=${on}`, reason));
  }
  return [...warnings, ...tlsWarnings(options)];
}

/** Browsers omit the default port of a scheme in `Origin`, but etcd's flag requires a port. */
function originsOf(url: string): readonly string[] {
  const origin = URL.canParse(url) ? new URL(url).origin : 'null';
  return origin === url || origin === 'null' ? [url] : [url, origin];
}

function unlessAll(names: readonly string[]): readonly string[] | undefined {
  return names.length === 0 || names.includes('*') ? undefined : names;
}

/** The flags have been validated, so parsing them again cannot fail. */
function unwrapParsed<T>(parsed: Parsed<T>): T {
  assert('value' in parsed, 'options are built from validated flags');
  return parsed.value;
}
