import type { Passwords } from '@kontiki/auth';
import type { JwtTokens } from '@kontiki/auth/node';
import type { Member as ClusterMember, IdentityReport, KnownMember, Removal, Sha1 } from '@kontiki/cluster';
import type { CreateGrpcEngine } from '@kontiki/daemon/grpc';
import type { FoundDatabase, Sha256 } from '@kontiki/datadir';
import type { MvccMetrics, MvccOptions } from '@kontiki/mvcc';
import type { CanReplay, FileBackendOptions, ReadView } from '@kontiki/mvcc/files';
import type { rpc } from '@kontiki/proto';
import type { RaftOptions, Scheduler, Transport } from '@kontiki/raft';
import type { PeerAdmission, PeerEvents, RaftFeatures } from '@kontiki/rafthttp';
import type { Request } from '@kontiki/rules';
import type { Clock, Counter, FileSystem, Logger, Random } from '@kontiki/std';
import type { WalOptions } from '@kontiki/wal';
import type { FastPathOperation } from '../../apply/put-fast-path.js';
import type { Outcome } from '../../apply/state-machine.js';
import type { Patience } from '../../autopilot/facts.js';
import type { BatchSender } from '../../consensus/leader-leases.js';
import type { ReadBarrierMetrics } from '../../consensus/read-barrier.js';
import type { PeerHash } from '../../maintenance/data-comparer.js';
import type { Links } from '../../membership/membership-changes.js';
import type { PeerLinks } from '../../membership/peer-synchronizer.js';
import type { RejoinReadiness } from '../../membership/rebuilds.js';
import type { ProcessMemory } from '../../memory/memory-guard.js';
import type { MemoryShares } from '../../memory/shares.js';
import type { MemberChangeMetrics, SnapshotMetrics } from '../../observability/server-metrics.js';
import type { MemberStatus } from '../../peers/status.js';
import type { ListClientsAt } from '../../rpc/services/clients/relay.js';
import type { DatabaseMetrics } from '../../storage/database.js';
import type { DiskWatchdog } from '../../storage/disk-watchdog.js';
import type { NamedFile } from '../../storage/file-loss.js';
import type { LiveFiles } from '../../storage/live-files.js';
import type { SnapshotStream, SpareMemory } from '../../storage/snapshot-stream.js';
import type { MemberSnapshots } from '../../storage/snapshots.js';
import type { SpaceWaitingFiles } from '../../storage/space-waiting-files.js';
import type { MemberTracing } from '../../tracing/tracing.js';

/** Everything through which a member touches the world. The simulator has its own. */
export interface MemberPorts {
  readonly clock: Clock;
  /** Must be unpredictable: tokens are made of it. */
  readonly random: Random;
  /** Calls back in the next event-loop iteration. */
  readonly nextIteration: (callback: () => void) => void;
  readonly fileSystem: FileSystem;
  /**
   * Removes a closed database, if it exists. After a crash the directory must either be complete or have another name:
   * see `removeDatabaseDir`.
   */
  removeDatabase(directory: string): Promise<void>;
  /**
   * Returns a database or log file that a running etcd has locked; `undefined` if there is none. Absent if etcd cannot
   * run on the file system.
   */
  findEtcdLock?(database: string, walDirectory: string): Promise<string | undefined>;
  /** Must give one form to all spellings of a path, without following links. Absent if paths are absolute. */
  readonly absolutePath?: (path: string) => string;
  /** Must reject if it cannot tell what is at the path. Absent if no other program can delete files. */
  readonly identifyPath?: (path: string) => Promise<NamedFile>;
  /** Generates a snapshot while it is read. */
  streamSnapshot(view: ReadView, memory?: SpareMemory): Promise<SnapshotStream>;
  /** @param cost  as for bcrypt */
  openPasswords(cost: number): Passwords;
  /** Signs user tokens; undefined if tokens are random. */
  readonly jwt: JwtTokens | undefined;
  /** The content of `--initial-root-password-file`. Absent without that flag. */
  readonly initialRootPassword?: string | undefined;
  /** Finds the initial members of a cluster. Absent if the options name them. */
  readonly discover?: (() => Promise<{ readonly initialCluster: string; readonly token: string }>) | undefined;
  /** Creates the transport of raft messages. */
  connect(options: PeerOptions): PeerTransportPort;
  /** Requests to other members that are not raft messages. */
  readonly remote: PeerClientPort;
  /** Must return for how many steps of a `SilenceCounter` nobody has called the peer address. Valid until `connect`. */
  readonly silentSteps?: () => number;
  /** Asks whether another member serves clients. Must never reject. Absent if clients have no connections to refuse. */
  readonly servesClients?: (member: ClusterMember) => Promise<boolean>;
  /** Asks a member whose status lacks it; may reject. Absent if all members are of this release. */
  readonly maxLearnersOf?: (member: ClusterMember) => Promise<number | undefined>;
  /** Absent if members have no client URLs to ask. */
  readonly listClientsAt?: ListClientsAt;
  /** Replaces host names in URLs by IP addresses. A URL whose host cannot be resolved is returned unchanged. */
  resolve(urls: readonly string[]): Promise<readonly string[]>;
  /** Creates the gRPC server. Absent for the built-in one. */
  readonly createGrpcEngine?: CreateGrpcEngine | undefined;
  /** Absent if requests are not traced. */
  readonly tracing?: MemberTracing | undefined;
  /** Absent if it is unknown: then nothing is refused for lack of it. */
  readonly processMemory?: ProcessMemory;
  readonly limits?: MemberLimits;
}

/** Limits that no flag sets. Tests make them small, so that they are reached. */
export interface MemberLimits {
  readonly raft?: Partial<RaftOptions>;
  readonly wal?: Pick<WalOptions, 'segmentBytes'>;
  readonly files?: Pick<FileBackendOptions, 'segmentBytes' | 'cacheBytes'>;
  readonly mvcc?: Pick<MvccOptions, 'watch' | 'indexSaveVersions'>;
  /** See `PlanSenderOptions`. */
  readonly responses?: { readonly maxWholeBytes: number; readonly maxStallMs: number };
  /** See `MemoryShares.unwrittenCopies`. */
  readonly unwrittenCopyBytes?: number;
  /** Replaces the shares `logTail`, for the receiver of a snapshot, and `unapplied`. */
  readonly catchUp?: { readonly afterSnapshotBytes: number; readonly maxUnappliedBytes: number };
  /** Multiplies the estimated memory of the stored data. */
  readonly memoryCostFactor?: number;
  readonly patience?: Patience;
  /** See `LeaseTableOptions.idleMs`. */
  readonly leaseIdleMs?: number;
}

/** The ports, and what is built on them before the member starts. */
export interface MemberDependencies extends Omit<MemberPorts, 'nextIteration'> {
  /** For the log. Absent if its writes fail on a full disk, which ends the member. */
  readonly waitingFiles?: SpaceWaitingFiles;
  /** Watches the operations of `fileSystem`. Absent if stalls of the disk are not detected. */
  readonly diskWatchdog?: DiskWatchdog;
  /** Absent without `identifyPath`. */
  readonly liveFiles?: LiveFiles;
  readonly shares: MemoryShares;
  readonly sha1: Sha1;
  sha256(): Sha256;
  /**
   * Opens the database in a directory for reading only; an empty one if there is none. Must reject if it is corrupt.
   * @param onError  called when a commit has failed, or a read has found damage. Absent for a database that is being built: it can be removed, so its writes must fail
   *   on a full disk instead of waiting
   */
  findBackend(directory: string, onError?: (error: unknown) => void, canReplay?: CanReplay): Promise<FoundDatabase>;
  /** Runs raft. Default: in the next event-loop iteration. */
  readonly scheduler?: Scheduler;
  readonly logger: (caller: string) => Logger;
  readonly metrics: MemberMetrics;
}

export interface PeerOptions extends PeerEvents {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** Whether this member asks its leader for offers to commit. */
  readonly followerCommit: boolean;
  readonly admission: PeerAdmission & { readonly identity: string | undefined };
  ownPeerUrls(): readonly string[];
  readonly snapshots: MemberSnapshots;
}

export interface PeerTransportPort extends Transport, PeerLinks, Links {
  /** What the current connection to a member carries. */
  featuresOf(id: bigint): RaftFeatures;
  stop(): Promise<void>;
}

/** Requests to one other member by its peer URLs. They reject if it does not respond. */
export interface PeerClientPort {
  members(
    peerUrls: readonly string[],
    timeoutMs: number,
  ): Promise<{ readonly clusterId: bigint; readonly members: readonly KnownMember[] }>;
  version(
    peerUrls: readonly string[],
    timeoutMs: number,
  ): Promise<{ readonly server: string; readonly cluster: string; readonly isReadReplica?: boolean }>;
  status(
    peerUrls: readonly string[],
    timeoutMs: number,
  ): Promise<Pick<MemberStatus, 'trouble' | 'isDiskFull' | 'version' | 'candidacy' | 'enforcesQuotas' | 'maxLearners'>>;
  identity(peerUrls: readonly string[], timeoutMs: number): Promise<IdentityReport>;
  reachesMajority(peerUrls: readonly string[], without: bigint, timeoutMs: number): Promise<boolean>;
  announceRestoredAlone(peerUrls: readonly string[], ownUrl: string, timeoutMs: number): Promise<void>;
  isDowngrading(peerUrls: readonly string[], timeoutMs: number): Promise<boolean>;
  renewLease(peerUrls: readonly string[], id: bigint, timeoutMs: number, signal?: AbortSignal): Promise<number>;
  renewLeases(
    peerUrls: readonly string[],
    ids: readonly bigint[],
    timeoutMs: number,
    authRevision?: number,
    sender?: BatchSender,
  ): Promise<readonly (number | undefined)[] | undefined>;
  leaseTimeToLive(
    peerUrls: readonly string[],
    request: { readonly id: bigint; readonly keys: boolean },
    timeoutMs: number,
  ): Promise<{ readonly TTL: number; readonly grantedTTL: number; readonly keys: readonly Uint8Array[] } | undefined>;
  promote(peerUrls: readonly string[], id: bigint, timeoutMs: number): Promise<readonly ClusterMember[]>;
  /** Resolves with `undefined` if the member does not know rebuilds. */
  removal(peerUrls: readonly string[], id: bigint, timeoutMs: number): Promise<Removal | undefined>;
  rejoinReadiness(peerUrls: readonly string[], sizeBytes: number, timeoutMs: number): Promise<RejoinReadiness>;
  hashKv(peerUrls: readonly string[], revision: number, timeoutMs: number): Promise<PeerHash>;
  reportCorrupt(peerUrls: readonly string[], id: bigint, revision: number, timeoutMs: number): Promise<void>;
}

export interface MemberMetrics {
  readonly mvcc: Partial<MvccMetrics>;
  readonly wal: Pick<WalOptions, 'fsyncSeconds' | 'writeSeconds' | 'writtenBytes'>;
  readonly database: DatabaseMetrics;
  readonly snapshots: SnapshotMetrics;
  readonly reads: ReadBarrierMetrics;
  readonly leaseExpired: Counter;
  readonly memoryRefusals: Counter;
  readonly lateHeartbeats: Counter;
  readonly members: MemberChangeMetrics;
  /** Called for each applied request. */
  applied(request: Request, outcome: Outcome, tookMs: number): void;
  /** Called for `count` successive puts of the fast path, with their total duration. */
  appliedPuts(operation: FastPathOperation, count: number, tookMs: number): void;
  alarm(alarm: rpc.AlarmMember, raised: boolean): void;
}
