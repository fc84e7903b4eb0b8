import type { Message, SnapshotMessage } from '@kontiki/raft';
import type { Clock, Logger, Random } from '@kontiki/std';
import type { Dialer } from './dial.js';
import type { LocalPeerInfo, RefusalReason } from './headers.js';
import type { PeerLimits } from './limits.js';
import type { PeerMetrics } from './metrics.js';
import type { FilePart, FilesOffer } from './wire/files-offer.js';
import type { AppendFrameCache } from './wire/msgappv2.js';

/** Reads and stores the contents of snapshots, which are streamed separately from the raft message. */
export interface SnapshotPort {
  /** Opens the snapshot that the `data` of a raft message refers to. Must reject if it does not exist any more. */
  open(data: Uint8Array): Promise<OutgoingSnapshot>;
  /**
   * Stores the contents of a snapshot. Must resolve only when they are checked and durable, with the `data` of the
   * message that is passed to the local raft. Must reject, and keep nothing, if `body` is incomplete or invalid.
   * @param sha256  called after the end of `body`: the hash of the contents, from the sender; undefined if the sender is an
   *   etcd, which sends none
   */
  receive(
    message: SnapshotMessage,
    body: AsyncIterable<Uint8Array>,
    sha256: () => Uint8Array | undefined,
  ): Promise<Uint8Array>;
  /** Absent if snapshots are sent and received in etcd's format only. */
  readonly files?: SnapshotFilesPort;
}

/** Snapshots as the files of the database, for peers that accept them. */
export interface SnapshotFilesPort {
  /** Like {@link SnapshotPort.open}, which must also work for this `data` until the result is released. Must read nothing yet. */
  open(data: Uint8Array): OutgoingFiles;
  /** @returns what this member has from interrupted attempts; undefined to get etcd's format instead */
  accept(offer: FilesOffer): Promise<readonly FilePart[] | undefined>;
  /** Like {@link SnapshotPort.receive}, but may keep parts for the next attempt. Must check the contents by itself. */
  receive(message: SnapshotMessage, body: AsyncIterable<Uint8Array>): Promise<Uint8Array>;
}

export interface OutgoingFiles extends Pick<OutgoingSnapshot, 'messageData'> {
  readonly offer: FilesOffer;
  /** Must be idempotent. */
  release(): Promise<void>;
  /** Called at most once. A chunk is not empty, and valid until the next one is requested. */
  chunks(parts: readonly FilePart[]): AsyncIterable<Uint8Array>;
}

export interface OutgoingSnapshot {
  /** The size of all `chunks` together. */
  readonly sizeBytes: number;
  /** The hash of all `chunks` together; called after the last one. */
  sha256(): Uint8Array;
  /** The `data` of the transmitted raftpb.Snapshot. */
  readonly messageData: Uint8Array;
  /** A chunk is valid until the next one is requested. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Called once, after success and failure. */
  release(): Promise<void>;
}

/** Callbacks of the transport. */
export interface PeerEvents {
  /** Called with each raft message for this member, from a member of its cluster. */
  receive(message: Message): void;
  reportUnreachable(id: bigint): void;
  reportSnapshot(id: bigint, delivered: boolean): void;
  /** Called when the process of a member seems to have ended, judging by its connections. */
  reportProcessExit(id: bigint): void;
  /** Called when a member of this cluster sends a message for another member. See also `expectsNoPeers` of the admission. */
  reportMisaddressed?(message: Message): void;
  /** Whether `id` belongs to a removed member. */
  isRemoved(id: bigint): boolean;
  /** Called when a peer responds that this member was removed. May be called repeatedly. @param identity  of the peer's cluster */
  onRemoved(identity: string | undefined): void;
}

/** Learns of peers that are rejected because their cluster, version or origin does not match. */
export interface RefusalObserver {
  record(id: bigint, reason: RefusalReason): void;
  /** Log fields that say what data this member holds. */
  describeData(): Readonly<Record<string, number>>;
}

/** Dependencies shared by all components of the transport. */
export interface PeerContext {
  readonly identity: LocalPeerInfo;
  readonly ownPeerUrls: () => readonly string[];
  readonly events: PeerEvents;
  readonly refusals?: RefusalObserver | undefined;
  readonly snapshots: SnapshotPort;
  readonly dialer: Dialer;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: PeerMetrics;
  readonly appendFrames: AppendFrameCache;
  readonly limits: PeerLimits;
}
