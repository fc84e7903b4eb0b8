/*
 * What was observed, without any judgement. Ids are hexadecimal. An absent field is unknown.
 */
import type { CertificateState } from './certificate-state.js';
import type { Alarm, Expiry } from './health.js';

type Optional<T> = { readonly [Name in keyof T]?: T[Name] | undefined };

export interface Facts {
  readonly latest: Sample;
  /** Taken at least a second before. It shows whether members make progress. */
  readonly first: Sample;
  /** The certificate with which the facts were collected. */
  readonly ownCertificate?: CertificateFacts | undefined;
}

export interface Sample {
  readonly atMs: number;
  readonly endpoints: readonly EndpointFacts[];
  readonly peers: readonly PeerFacts[];
}

export interface Failure {
  /** `silent`: it accepts the connection and does not respond. `unreachable`: no connection is made. */
  readonly kind: 'refused' | 'dns' | 'unreachable' | 'silent' | 'expects-tls' | 'expects-plain' | 'tls' | 'other';
  readonly message: string;
}

export interface StoredMember {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Empty until it has joined. */
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface CertificateFacts {
  readonly issuer: string;
  readonly expiries: readonly Expiry[];
  /** Why it might be rejected. They count only where a connection fails. */
  readonly problems: readonly { readonly cause: string; readonly remedy: string }[];
}

interface UrlFacts {
  readonly url: string;
  /** Whether the user has named it. Other URLs are from a member list. */
  readonly isGiven: boolean;
  readonly failure?: Failure | undefined;
  readonly certificate?: CertificateFacts | undefined;
}

/** A client URL. It has either a server or a failure. */
export interface EndpointFacts extends UrlFacts {
  readonly server?: ServerFacts | undefined;
}

/** A peer URL. A port that admits only members has neither a failure nor a member list. */
export interface PeerFacts extends UrlFacts, Optional<{ clusterId: string; members: readonly StoredMember[] }> {}

/** Cumulative counts in ascending order. The last bound is infinite. */
export type Histogram = readonly { readonly seconds: number; readonly count: number }[];

/** A running process. */
export interface ServerFacts extends Optional<RaftFacts & StoreFacts & ProcessFacts> {
  readonly url: string;
  readonly id: string;
  readonly hasLeader: boolean;
  readonly isLeader: boolean;
  readonly isLearner: boolean;
  readonly alarms: readonly Alarm[];
  readonly trouble: readonly string[];
}

/** What a Kontiki member says about itself. */
export interface SelfReport extends Optional<RootReport> {
  readonly id: string;
  readonly keys?: number;
  readonly memoryEstimateBytes?: number;
  /** The reasons are `identity`, `origin`, `cluster-id` and `version`. */
  readonly refusedPeers: readonly { readonly id: string; readonly reason: string }[];
  readonly identity?: string;
  readonly identityConflicts?: readonly IdentityConflict[];
  /** No login is possible there, so it takes a password with the request for its report. */
  readonly acceptsPassword?: boolean;
  /** What a member that has not joined its cluster tells instead of its warnings. */
  readonly peerErrors?: readonly string[] | undefined;
  /** The member list of one that refuses all calls because a server with other data runs. */
  readonly members?: readonly StoredMember[] | undefined;
}

/** A line of a member's log, and its repetitions. */
export interface LoggedWarning {
  readonly message: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly count: number;
  /** Time since the latest one. */
  readonly ageMs: number;
  /** Absent unless the member knows whether the cause still exists. */
  readonly state?: 'current' | 'ended' | undefined;
}

/** A server with another cluster identity, as it has described itself to a member. */
export interface IdentityConflict extends Optional<{ revision: number; keys: number }> {
  readonly id: string;
  readonly peerUrl: string;
}

/** With authentication, only root gets these parts. */
interface RootReport {
  auditLog: AuditLogUsage;
  settings: ReportedSettings;
  /** The latest first. */
  warnings: readonly LoggedWarning[];
  comparableSettings: Readonly<Record<string, string>>;
  configFile: string;
  troubleReasons: Readonly<Record<string, string>>;
  sizes: { readonly liveBytes: number; readonly historyBytes: number };
}

type Exposure = 'local' | 'plaintext' | 'tls' | 'mutual-tls';

export interface ReportedSettings {
  readonly unsafeNoFsync: boolean;
  readonly forceNewCluster: boolean;
  readonly authentication: boolean;
  readonly clientExposure: Exposure;
  readonly peerExposure: Exposure;
  readonly autoCompaction: boolean;
  readonly emergencyCompaction: boolean;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly advertisedPeerUrls: readonly string[];
}

interface RaftFacts {
  clusterId: string;
  members: readonly StoredMember[];
  /** From the metrics, which need no login. */
  knownPeers: readonly string[];
  activePeers: readonly string[];
  commitIndex: number;
  appliedIndex: number;
  /** Since its start, including the first leader that it saw. */
  leaderChanges: number;
  /** Whether a linearizable read has timed out although it knows a leader. */
  isStalled: boolean;
  /** The state in which a member of Kontiki does not serve clients yet. */
  waitingState: string;
  roundTrips: Histogram;
}

/** `recentBytes` were written in the last `recentSeconds`. */
export interface AuditLogUsage
  extends Readonly<Record<'bytes' | 'freeBytes' | 'recentBytes' | 'recentSeconds', number>> {
  readonly maxBytes?: number;
  readonly hasFirstLine: boolean;
}

/** A limit of 0 means that there is none. */
export interface PrefixQuota extends Readonly<Record<'bytes' | 'keys' | 'maxBytes' | 'maxKeys', number>> {
  readonly prefix: string;
}

interface StoreFacts {
  /** Those that the user may see, and the names of the members that do not enforce them. */
  prefixQuotas: { readonly quotas: readonly PrefixQuota[]; readonly notEnforcedBy: readonly string[] };
  revision: number;
  compactRevision: number;
  keys: number;
  sizeBytes: number;
  usedBytes: number;
  quotaBytes: number;
  hash: { readonly revision: number; readonly compactRevision: number; readonly value: number };
  fsyncs: Histogram;
  slowWatchers: number;
}

interface ProcessFacts {
  /** Of etcd, or the one that Kontiki is compatible with. */
  version: string;
  /** Empty for etcd. */
  kontikiVersion: string;
  isReadReplica: boolean;
  startedMs: number;
  /** Its clock minus that of this machine lies in this range. */
  clockOffsetMs: readonly [least: number, most: number];
  report: SelfReport;
  memoryBudgetBytes: number;
  openFiles: number;
  maxOpenFiles: number;
  expiries: readonly Expiry[];
  hasInvalidCertificateFiles: boolean;
  certificateState: CertificateState;
  /** From its report, or else from its command line. */
  configuredPeerUrls: string;
  forcesNewCluster: boolean;
  configFile: string;
  /** Why its status or its member list could not be read. */
  callError: string;
  /** The server's response to wrong credentials. */
  loginError: string;
}
