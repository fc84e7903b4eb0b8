import type { MetricFamily, Series } from '@kontiki/daemon/metrics';
import type { MvccMetrics } from '@kontiki/mvcc';
import type { PeerMetrics } from '@kontiki/rafthttp';
import type { WatchSendSeconds } from '@kontiki/rules';
import type { Counter, Gauge, Histogram } from '@kontiki/std';
import type { GrpcMetrics } from './grpc-metrics.js';

/** A gauge that can also be incremented, or read from a callback at each scrape. */
export interface LiveGauge extends Gauge, Counter {
  readonly value: number;
  readFrom(source: () => number): void;
}

/** Fits `@kontiki/wal`'s options. */
export interface WalMetrics {
  readonly fsyncSeconds: Histogram;
  readonly writeSeconds: Histogram;
  readonly writtenBytes: Counter;
}

export interface WatchMetrics {
  readonly watchers: LiveGauge;
  readonly slowWatchers: LiveGauge;
  readonly streams: LiveGauge;
  readonly events: Counter;
  readonly pendingEvents: LiveGauge;
  readonly sendSeconds: WatchSendSeconds;
}

export interface BackendMetrics {
  readonly commitSeconds: Histogram;
  /** The part of a commit that writes to the files. */
  readonly commitWriteSeconds: Histogram;
  readonly defragSeconds: Histogram;
  readonly defragInflight: Gauge;
  readonly hashSeconds: Histogram;
  readonly openReads: LiveGauge;
  readonly sizeBytes: LiveGauge;
  readonly sizeInUseBytes: LiveGauge;
}

export interface LeaseMetrics {
  readonly granted: Counter;
  readonly renewed: Counter;
  readonly revoked: Counter;
  readonly expired: Counter;
  readonly ttlSeconds: Histogram;
}

export interface SnapshotMetrics {
  readonly saveSeconds: Histogram;
  /** Same values as `saveSeconds`, because saving is only an fsync. */
  readonly fsyncSeconds: Histogram;
  /** Duration of an export, until the client has received everything or disconnected. */
  readonly writeSeconds: Histogram;
  /** For received snapshots: fsync of the database, and the whole conversion. */
  readonly receivedFsyncSeconds: Histogram;
  readonly receivedSaveSeconds: Histogram;
  /** 1 while a received snapshot is being installed. */
  readonly installing: Gauge;
}

export interface MemberChangeMetrics {
  readonly promoted: Counter;
  /** @param reason  why a learner was not promoted */
  notPromoted(reason: string): Counter;
}

export interface RaftMetrics {
  readonly hasLeader: LiveGauge;
  readonly isLeader: LiveGauge;
  readonly isLearner: LiveGauge;
  readonly leaderChanges: Counter;
  readonly proposalsCommitted: LiveGauge;
  readonly proposalsApplied: LiveGauge;
  readonly proposalsPending: LiveGauge;
  readonly proposalsFailed: Counter;
  readonly readIndexesFailed: Counter;
  readonly readIndexesSlow: Counter;
  readonly lateHeartbeats: Counter;
}

export interface ServiceMetrics {
  readonly slowApplies: Counter;
  readonly rebuilds: LiveGauge;
  readonly floodPaced: LiveGauge;
  readonly memoryBudgetBytes: LiveGauge;
  readonly memoryEstimateBytes: LiveGauge;
  readonly hotCacheBytes: LiveGauge;
  readonly memoryRefusals: Counter;
  readonly leaderPriority: LiveGauge;
  trouble(kind: string): LiveGauge;
  clientGate(state: string): LiveGauge;
  readonly quotaBytes: LiveGauge;
  readonly authRevision: LiveGauge;
  /** @param op  name of the request: Put, Range, Txn, ... */
  applySeconds(op: string, success: boolean): Histogram;
  rangeSeconds(success: boolean): Histogram;
  /** @param type  name of the request, as for {@link applySeconds} */
  requestSeconds(type: string, success: boolean): Histogram;
  /** @param apiVersion  as reported by the client, or `unknown`. After 64 different ones, `other` is counted */
  clientRequests(type: 'unary' | 'stream', apiVersion: string): Counter;
  streamFailures(type: 'send' | 'receive', api: 'watch' | 'lease-keepalive'): Counter;
  readonly receivedBytes: LiveGauge;
  readonly sentBytes: Counter;
}

export interface HealthMetrics {
  readonly success: Counter;
  readonly failure: Counter;
  check(type: 'livez' | 'readyz', name: string, passed: boolean): void;
}

/** Metrics with the constant value 1 and the information in a label. */
export interface IdentityMetrics {
  serverVersion(version: string): void;
  memberId(hex: string): void;
  /** Sets the series of earlier versions to 0. */
  clusterVersion(version: string): void;
  featureGate(name: string, stage: string, on: boolean): void;
  alarm(memberHex: string, alarm: string, raised: boolean): void;
}

export interface ScrapeMetrics {
  readonly inFlight: LiveGauge;
  handled(code: 200 | 500 | 503): Counter;
}

/** All metrics of a server, by the component that updates them. */
export interface ServerMetrics {
  readonly wal: WalMetrics;
  readonly mvcc: MvccMetrics & { readonly keys: LiveGauge };
  readonly watch: WatchMetrics;
  readonly backend: BackendMetrics;
  readonly lease: LeaseMetrics;
  readonly snapshot: SnapshotMetrics;
  readonly raft: RaftMetrics;
  readonly service: ServiceMetrics;
  readonly health: HealthMetrics;
  readonly identity: IdentityMetrics;
  readonly members: MemberChangeMetrics;
  /** @param local  id of this member in hexadecimal */
  peers(local: string): PeerMetrics;
  readonly grpc: GrpcMetrics;
  readonly scrape: ScrapeMetrics;
  /** Prometheus' text format, sorted by name. */
  expose(scope?: ScrapeScope): string;
  /** Prometheus' length-delimited protobuf, sorted by name. */
  exposeProtobuf(scope?: ScrapeScope): Uint8Array;
  /** The current values of one metric. */
  series(name: string): readonly Series[];
  /** Calls `collect` before each scrape, for metrics whose series come and go. */
  onScrape(collect: (family: (name: string) => MetricFamily, scope: ScrapeScope) => void): void;
  /** Stops measuring the event loop. */
  close(): void;
}

/** Who reads a scrape: any client at a client URL (the default), root there, or whoever reaches `--listen-metrics-urls`. */
export type ScrapeScope = 'clients' | 'administrator' | 'monitoring';
