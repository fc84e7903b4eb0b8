/** Timeouts and limits of the transport. */
export interface PeerLimits {
  /** Timeout for establishing a connection. */
  readonly dialMs: number;
  /**
   * `--raft-read-timeout`: a stream that receives no byte in this time is closed. Idle streams send a heartbeat every
   * third of it.
   */
  readonly readMs: number;
  /** `--raft-write-timeout`: a connection that accepts no byte in this time is closed. */
  readonly writeMs: number;
  /** First and longest delay between two attempts to open a stream. Each is reduced at random by up to half. */
  readonly retryMs: number;
  readonly retryMaxMs: number;
  /** Messages and bytes that may wait for one stream. Further messages are dropped. */
  readonly streamMessages: number;
  readonly streamBytes: number;
  /** The same for each of the two pipelines, which are used while a stream is down. */
  readonly pipelineMessages: number;
  readonly pipelineBytes: number;
  /** Maximum size of a received frame. */
  readonly frameBytes: number;
  /** Maximum size of the message before the contents of a snapshot. It contains the members and little else. */
  readonly snapshotHeadBytes: number;
  /** A snapshot of which no byte arrives in this time is cancelled. */
  readonly snapshotIdleMs: number;
  /** Time for the receiver of a complete snapshot to check it and make it durable. */
  readonly snapshotResponseMs: number;
  /** First and longest delay before raft learns of another failure to send a snapshot, and captures the next one. */
  readonly snapshotRetryMs: number;
  readonly snapshotRetryMaxMs: number;
  /** Concurrent incoming snapshots. */
  readonly maxIncomingSnapshots: number;
  /** Concurrent incoming messages outside of streams. */
  readonly maxIncomingMessages: number;
  /** Senders that are not in the membership yet, and to which this member can respond. */
  readonly maxUnknownPeers: number;
  /** Clock difference to a peer above which a warning is logged. */
  readonly clockDifferenceMs: number;
}

const MIB = 1024 * 1024;

export const DEFAULT_LIMITS: PeerLimits = {
  dialMs: 2000,
  readMs: 5000,
  writeMs: 5000,
  retryMs: 100,
  retryMaxMs: 1000,
  streamMessages: 4096,
  streamBytes: 64 * MIB,
  pipelineMessages: 64,
  pipelineBytes: 16 * MIB,
  frameBytes: 512 * MIB,
  snapshotHeadBytes: 64 * MIB,
  snapshotIdleMs: 30_000,
  snapshotResponseMs: 600_000,
  snapshotRetryMs: 500,
  snapshotRetryMaxMs: 10_000,
  maxIncomingSnapshots: 2,
  maxIncomingMessages: 64,
  maxUnknownPeers: 16,
  clockDifferenceMs: 1000,
};
