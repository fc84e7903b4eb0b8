import type { JwtAlgorithm } from '@kontiki/auth/node';
import type { EndpointUrl } from '@kontiki/daemon/flags';
import type { LoggingOptions } from '@kontiki/daemon/log';
import type { CompactionPolicy, FeatureGate, StageGate } from '@kontiki/daemon/settings';
import type { TlsOptions } from '@kontiki/daemon/tls';

/** All server options, validated and converted to their units. Code that uses them does not read flags. */
export interface ServerOptions {
  readonly member: MemberOptions;
  readonly listening: ListeningOptions;
  readonly tls: TlsOptions;
  readonly auth: AuthOptions;
  /** `undefined` if auditing is disabled. */
  readonly audit: AuditOptions | undefined;
  readonly advertise: AdvertiseOptions;
  readonly clustering: ClusteringOptions;
  readonly logging: LoggingOptions;
  readonly limits: LimitOptions;
  readonly leases: LeaseOptions;
  readonly compaction: CompactionOptions;
  readonly tuning: TuningOptions;
  readonly metrics: MetricsOptions;
  /** Whether profiles are served below `/debug/pprof/`. */
  readonly profiles?: boolean;
  /** `undefined` if requests are not traced. */
  readonly tracing?: TracingOptions | undefined;
  /** The file from which these options were read, for the advice of `kontikictl doctor`. */
  readonly configFile?: string | undefined;
  readonly featureGates: ReadonlyMap<FeatureGate | StageGate, boolean>;
}

export interface MemberOptions {
  readonly name: string;
  readonly dataDirectory: string;
  /** Directory of the write-ahead log. Default: inside the data directory. */
  readonly walDirectory: string | undefined;
  /** False with `--unsafe-no-fsync`: fsync is never called. */
  readonly sync: boolean;
  readonly heartbeatMs: number;
  /** At least five heartbeats. */
  readonly electionMs: number;
  /** Whether the first election starts without waiting for a whole election timeout. */
  readonly initialElectionTickAdvance: boolean;
  readonly preVote: boolean;
  /** Applied entries between two raft snapshots. */
  readonly snapshotEveryEntries: number;
  /** Log entries kept before a snapshot, for slow followers. */
  readonly snapshotCatchUpEntries: number;
  /** Log segments kept before the last snapshot; 0 keeps all. */
  readonly maxWalFiles: number;
  /** Idle time after which a stream from another member is closed; at least 5 s. */
  readonly raftReadTimeoutMs: number;
  /** Time without progress after which a write to another member fails; at least 5 s. */
  readonly raftWriteTimeoutMs: number;
  /** Local address of connections to other members; `undefined` leaves the choice to the system. */
  readonly dialFrom?: string | undefined;
}

export interface ListeningOptions {
  readonly peerUrls: readonly EndpointUrl[];
  /** Serve gRPC, and HTTP if `clientHttpUrls` is empty. */
  readonly clientUrls: readonly EndpointUrl[];
  /** Serve only HTTP. If there is one, `clientUrls` serve only gRPC. */
  readonly clientHttpUrls: readonly EndpointUrl[];
  /** Serve only `/metrics` and the health checks. */
  readonly metricsUrls: readonly EndpointUrl[];
  /** Which implementation of HTTP/2 and gRPC reads the bytes of clients. Default `builtin`. */
  readonly grpcEngine?: 'builtin' | 'grpc-js';
  /** Whether other processes may listen on the same TCP addresses (SO_REUSEPORT). */
  readonly reusePort?: boolean;
  /** Allowed origins of web pages; `undefined` allows all. */
  readonly corsOrigins: readonly string[] | undefined;
  /** Accepted `Host` headers of plaintext HTTP; `undefined` allows all. */
  readonly hostWhitelist: readonly string[] | undefined;
  /**
   * Set unless `--cors` is: without authentication, web pages of other sites are rejected. `hosts` are those of an explicit
   * `--host-whitelist`.
   */
  readonly pageGuard?: { readonly hosts: readonly string[] | 'any' } | undefined;
  /** Whether the JSON gateway is served below `/v3/`. */
  readonly jsonGateway: boolean;
  /** The web console below `/console/`, which calls the JSON gateway. `read-only` offers no changes. Default `off`. */
  readonly console?: 'on' | 'read-only' | 'off';
}

export interface AuthOptions {
  /** Logarithmic: one more doubles the time to hash a password. */
  readonly bcryptCost: number;
  /** Time after its last use at which a simple token expires. */
  readonly tokenTtlSeconds: number;
  /** `undefined` for simple tokens. */
  readonly jwt: JwtOptions | undefined;
  /** Contains the password that root gets if the member finds authentication disabled at its start, and enables it. */
  readonly initialRootPasswordFile?: string | undefined;
}

export interface JwtOptions {
  readonly algorithm: JwtAlgorithm;
  /** PEM. */
  readonly publicKeyFile: string | undefined;
  /** PEM; for HS algorithms the shared secret. `undefined` if tokens are only verified, not issued. */
  readonly privateKeyFile: string | undefined;
  readonly ttlSeconds: number;
}

export interface AuditOptions {
  readonly path: string;
  readonly keys: 'plain' | 'hashed' | 'off';
  readonly reads: boolean;
  readonly maxMegabytes: number;
  /** Total size of the files. Without it, all are kept. */
  readonly maxBytes?: number;
}

export interface AdvertiseOptions {
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

export interface ClusteringOptions {
  /** `name=url` pairs. Not validated, because only a member without data uses them: see `checkBootstrap`. */
  readonly initialCluster: string;
  readonly initialClusterState: 'new' | 'existing';
  readonly initialClusterToken: string;
  /** How a member without data finds the initial members; `undefined` if `initialCluster` names them. */
  readonly discovery?: DiscoveryOptions | undefined;
  /** `NAMESPACE/NAME` of the StatefulSet that this member is a pod of, and follows. */
  readonly statefulSet?: string;
  /** Reject membership changes that could lose the quorum. */
  readonly strictReconfigCheck: boolean;
  /** Maximum number of learners. Should be the same on all members. */
  readonly maxLearners: number;
  /** Time for which a learner must keep up before it is promoted; 0 disables that. */
  readonly promoteLearnersAfterMs?: number;
  /** Whether learners are also promoted if they were not added for that, and the cluster survives no more failures. */
  readonly promotesAllLearners?: boolean;
  /** A leader hands over to a healthy voter of a higher priority. Default 1. */
  readonly leaderPriority?: number;
  /** Whether this member stays a learner, and serves clients like a voter. */
  readonly isReadReplica?: boolean;
  /** Whether members end the alarm NOSPACE themselves. */
  readonly recoversFromNoSpace?: boolean;
  /**
   * Whether a member that was removed or has no data joins if its address was added anew. `undefined`: one without data
   * does, and a removed one only for a rebuild.
   */
  readonly rejoins?: boolean | undefined;
  /** Start as a new cluster with this member only and its existing data. */
  readonly forceNewCluster: boolean;
  /** What a force, or the first start after a lone restore by another tool, adds to the revision. Absent: see `raisedRevision`. */
  readonly forceBumpAmount?: number;
  /** Reasons why a member without data must not bootstrap a cluster. It may still join one. */
  readonly bootstrapConflicts?: readonly BootstrapConflict[];
  /** Why no new member is created with these settings, and the remedy. A member that has data starts. */
  readonly newMemberProblem?: string;
  /** Whether data of etcd's v2 API is discarded. By default it stops the member. */
  readonly discardsV2Data?: boolean;
  /** Interval in which the leader checks whether a downgrade is complete; 0 disables it. */
  readonly downgradeCheckIntervalMs: number;
}

/** A flag or variable that refers to an existing cluster, but is ignored because a configuration file is in use. */
export interface BootstrapConflict {
  /** The cause and the remedy. */
  readonly message: string;
  /** If present, the conflict applies only if this directory has the data of a member. */
  readonly dataDirectory?: string;
}

export type DiscoveryOptions = SrvDiscoveryOptions | RegistryOptions;

/** Members are in the SRV records of a domain. */
export interface SrvDiscoveryOptions {
  readonly kind: 'srv';
  /** With a dot at its end, the system's search domains are not tried. */
  readonly domain: string;
  /** Suffix of the name of the service; may be empty. */
  readonly serviceName: string;
}

/** Members find each other by keys in another cluster. */
export interface RegistryOptions {
  readonly kind: 'registry';
  /** Name of the new cluster in the registry. */
  readonly token: string;
  /** At least one. */
  readonly endpoints: readonly { readonly address: string; readonly secure: boolean }[];
  readonly dialTimeoutMs: number;
  readonly requestTimeoutMs: number;
  readonly keepaliveMs: number;
  readonly keepaliveTimeoutMs: number;
  readonly tls: {
    readonly certFile: string | undefined;
    readonly keyFile: string | undefined;
    readonly caFile: string | undefined;
    /** Whether the certificates of the endpoints are verified. */
    readonly verify: boolean;
  };
  readonly user: { readonly name: string; readonly password: string } | undefined;
}

export interface LimitOptions {
  /** `undefined` for no quota. */
  readonly quotaBackendBytes: number | undefined;
  readonly maxTxnOps: number;
  /** Limit of one proposal. A gRPC message may be 512 KiB longer. */
  readonly maxRequestBytes: number;
  /** Per connection. */
  readonly maxConcurrentStreams: number;
  /** Whether requests are served in the order of their arrival. Default: connections take turns. */
  readonly keepsArrivalOrder?: boolean;
  /** Time between the turns of clients that flood the member beside quiet ones. Default: 0. */
  readonly floodPauseMs?: number;
  /** For the whole process. Absent: nothing is refused for lack of memory. */
  readonly memoryBudgetBytes?: number;
  /** Idle time before a client is pinged, and the timeout of the response; `undefined` disables pings. */
  readonly grpcKeepAlive: { readonly intervalMs: number; readonly timeoutMs: number } | undefined;
  /** Connections of clients that ping more often are closed. */
  readonly grpcMinPingIntervalMs: number;
  /** Timeout of proposals and linearizable reads: 5 s and two election timeouts. */
  readonly requestTimeoutMs: number;
  /** Lower bound of TTLs: one and a half election timeouts, in whole seconds. */
  readonly minLeaseTtlSeconds: number;
}

export interface LeaseOptions {
  /** Whether the leader replicates the remaining TTLs, so that a new leader does not restart them. */
  readonly checkpoint: boolean;
  /** Whether these survive a restart. Requires `checkpoint`. */
  readonly checkpointPersist: boolean;
}

export interface CompactionOptions {
  readonly policy: CompactionPolicy;
  /** History that automatic compaction leaves alone, even beyond the retention. Absent if there is none. */
  readonly minBytes?: number;
  /** Revisions that a compaction near the quota or the memory budget keeps. Absent if there is no such compaction. */
  readonly emergencyRetention?: number;
  readonly batchLimit: number;
  readonly pauseMs: number;
}

export interface TuningOptions {
  readonly backendBatchIntervalMs: number;
  readonly backendBatchLimit: number;
  /** Interval of progress notifications for idle watchers that requested them. */
  readonly watchProgressNotifyIntervalMs: number;
  /** Applies longer than this are logged and counted. */
  readonly warningApplyDurationMs: number;
  /** Unary calls longer than this are logged. */
  readonly warningUnaryRequestDurationMs: number;
  /** Defragment at the start if that frees at least this much; 0 disables it. */
  readonly bootstrapDefragThresholdMegabytes: number;
  /** Compare the data with the other members before clients are served. */
  readonly initialCorruptCheck: boolean;
  /** Interval in which the leader compares all data with the other members; 0 disables it. */
  readonly corruptCheckIntervalMs: number;
  /** The same while `corruptCheckIntervalMs` is 0, but at most 1 % of the time. 0 disables it. */
  readonly dataCheckIntervalMs?: number;
  /** Whether the leader compares hashes of compactions with the other members. */
  readonly compactHashCheck: boolean;
  /** Interval of that comparison, above 0. */
  readonly compactHashCheckIntervalMs: number;
}

export interface TracingOptions {
  /** `host:port` of an OpenTelemetry collector that speaks OTLP over gRPC without TLS. */
  readonly address: string;
  readonly serviceName: string;
  /** May be empty. */
  readonly instanceId: string;
  /** Share of the traces that begin at this server, in a million. */
  readonly samplesPerMillion: number;
}

export interface MetricsOptions {
  /** Whether `grpc_server_handling_seconds` includes streams. */
  readonly extensive: boolean;
}
