/* What the rules of recoveries need of a starting member. */
import type { IdentityReport, KnownMember, Removal } from '@kontiki/cluster';
import type { DataDir } from '@kontiki/datadir';
import type { Clock, FileSystem, Logger, Random } from '@kontiki/std';
import type { ServerOptions } from '../config/options.js';
import type { Trouble } from '../observability/trouble.js';

/** Requests to the member at some peer URLs. Each must reject if that member does not respond in time. */
export interface RecoveryPeers {
  members(
    peerUrls: readonly string[],
    timeoutMs: number,
  ): Promise<{
    readonly clusterId: bigint;
    readonly members: readonly KnownMember[];
  }>;
  identity(peerUrls: readonly string[], timeoutMs: number): Promise<IdentityReport>;
  /** Must resolve with `undefined` if the member cannot tell. */
  removal(peerUrls: readonly string[], id: bigint, timeoutMs: number): Promise<Removal | undefined>;
  announceRestoredAlone(peerUrls: readonly string[], ownUrl: string, timeoutMs: number): Promise<void>;
}

export interface RecoveryContext {
  readonly options: ServerOptions;
  readonly dependencies: {
    readonly fileSystem: FileSystem;
    readonly clock: Clock;
    readonly random: Random;
    readonly remote: RecoveryPeers;
    readonly logger: (caller: string) => Logger;
    readonly absolutePath?: (path: string) => string;
  };
  readonly trouble: Trouble;
  readonly onStop: (step: () => Promise<void>) => void;
}

/** The open data directory of a member. */
export interface MemberFiles {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly dataDir: DataDir;
  /** Members of the cluster that a new member joins; empty otherwise. */
  readonly knownMembers: readonly KnownMember[];
  /** A checksum of the data with which this member has founded the cluster; undefined if it has joined. */
  readonly origin: string | undefined;
  /** Whether this start has created the log. */
  readonly isNew: boolean;
}
