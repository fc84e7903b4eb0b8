import type { kv, rpc } from '@kontiki/proto';

/** The state of a cluster at one moment. */
export interface ClusterStatus {
  readonly clusterId: bigint;
  readonly revision: number;
  /** An index that the member had committed before the rest was read, and after all that it has sent earlier. */
  readonly raftIndex: number;
  /** Changes with users and roles, and when authentication is switched off. */
  readonly authRevision: number;
  readonly isAuthEnabled: boolean;
}

/** An event, with what a backup needs of the previous version of its key. */
export interface Change {
  readonly type: kv.Event['type'];
  readonly kv: kv.KeyValue;
  /** `undefined` if there was none, or it is compacted. The hash is that of `hashVersion`. */
  readonly previous: { readonly hash: string; readonly lease: bigint } | undefined;
}

/**
 * The port for the cluster that is backed up. Whatever fails but could succeed later may throw any error; what will always fail must throw a
 * BackupError `REFUSED`.
 */
export interface BackupSource {
  /** The next call should use another member. The connection ends with the signal. */
  connect(signal: AbortSignal): Promise<SourceConnection>;
  /**
   * Whether a member is in contact with a machine of another cluster identity; undefined if a member cannot be asked.
   * Must not reject. Without this method: no.
   */
  hasIdentityConflict?(): Promise<boolean | undefined>;
}

/**
 * One process of one member. Once that may have ended, every call must fail: the next one at its address may have been
 * restored, and have the same id and revisions, but another history.
 */
export interface SourceConnection {
  /** Must be linearizable. */
  status(): Promise<ClusterStatus>;
  /**
   * Names the processes of members that are part of a quorum now, as far as it can tell; it never rejects. Two processes
   * must never have the same name.
   */
  processes(): Promise<readonly string[]>;
  /** The chunks of a snapshot file, as `snapshot save` writes it. It must have everything that `status` has reported. */
  snapshot(): AsyncIterable<Uint8Array>;
  /**
   * All changes from a revision on, in chunks of whole revisions. An empty chunk says that a large revision is arriving.
   * Fails if they are compacted.
   */
  watch(fromRevision: number): AsyncIterable<readonly Change[]>;
  leases(): Promise<readonly bigint[]>;
  /** The granted TTL in seconds; 0 if the lease has ended. */
  leaseTtl(id: bigint): Promise<number>;
  alarms(): Promise<readonly rpc.AlarmMember[]>;
}
