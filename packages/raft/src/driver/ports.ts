import type { RaftError } from '../errors.js';
import type { LogReader } from '../log/log-reader.js';
import type { MembershipChange } from '../membership/change.js';
import type { Message } from '../message.js';
import type { Persist } from '../ready.js';
import type { ConfState, Entry, HardState, LogIndex, NodeId, Snapshot, SnapshotMeta, Term } from '../types.js';

/** The log as read back after a restart. */
export interface RecoveredLog {
  /** The last one written; absent in an empty log. */
  readonly hardState?: HardState;
  /** The latest `snapshot` or `compacted` mark; absent if there never was one. */
  readonly snapshot?: SnapshotMeta;
  /** All entries after `snapshot.index` (from 1 if there is no snapshot), without gaps. */
  readonly entries: readonly Entry[];
}

/**
 * Stable storage for the log.
 * - Must write batches in the order of the calls.
 * - Must resolve only when the batch, and all before it, survive a power cut (unless `mustSync` is false).
 * - Must reject every batch after the first failure: what a failed fsync left on the disk is unknown.
 * - After a crash an unfinished batch may be missing completely, or from some point on in the order `snapshot`,
 *   `entries`, `hardState`, `compacted`; never a part in the middle.
 * - Should share one fsync among the batches that wait for it.
 */
export interface LogWriter {
  append(batch: Persist): Promise<void>;
}

/**
 * Sends messages to the other members.
 * - Must not block and must not throw: a message that cannot be delivered is dropped; Raft sends it again.
 * - Must not change a message, and must not deliver a `propose` twice: it would be proposed twice. Other messages may be
 *   reordered or repeated, but replication is faster if they arrive in order.
 * - May call the driver's `reportProcessExit` if it can detect that a member's process has ended.
 * - Should call the driver's `reportUnreachable` when messages to a member are lost.
 * - Must call `reportSnapshot` when a `snapshot` message was delivered or failed: until then, or until that member
 *   replies, it receives no entries.
 */
export interface Transport {
  send(messages: readonly Message[]): void;
  /**
   * For `retryLostProposals`: whether a `propose` can reach this member with its `term`. If not, proposals are sent with
   * term 0 and never retried. A message with a term must be dropped rather than delivered without it. Default: true.
   */
  keepsProposalTerm?(to: NodeId): boolean;
}

/**
 * Proposals that enter the log together, for `RaftDriver.proposeBatch`. The caller itself maps each outcome to the
 * request that waits for it.
 */
export interface ProposalBatch {
  /**
   * The data of the entries, none of it empty. Not copied, must not change. Called once, in the next event-loop
   * iteration; until then the batch may grow.
   */
  take(): readonly Uint8Array[];
  /** No caller waits any more: the driver drops the batch, with the proposals that no leader has accepted yet. */
  readonly settled: boolean;
  /** Whether all callers of `[from, to)` have given up. Asked each tick until a leader accepts them; they then fail with NO_LEADER. */
  isAbandoned?(from: number, to: number): boolean;
  /**
   * For `retryLostProposals`: the data of the proposal at this position. Must return `undefined` if the state machine has
   * applied it, and should if its caller has given up. A batch without this method is never retried.
   */
  dataToRetry?(at: number): Uint8Array | undefined;
  /**
   * The pending proposals in `[from, to)` will get no outcome; `to` may be beyond the end. If it is called before `take`,
   * `take` is never called. Must not throw.
   *
   * @param error as `RaftDriver.propose` throws it
   */
  fail(error: RaftError, from: number, to: number): void;
}

/** The outcome of an applied entry. */
export interface Applied<Outcome> {
  /** The id under which the entry was proposed; `undefined` if no caller waits for it. */
  readonly id: bigint | undefined;
  readonly outcome: Outcome;
}

/**
 * The replicated state machine.
 * - Receives committed entries in index order, each exactly once in the lifetime of the process, after they are durable on
 *   this member.
 * - Must be deterministic and synchronous. An error stops the member: an entry cannot be skipped.
 * - After a restart entries are applied again from the driver's `applied` option + 1.
 */
export interface StateMachine<Outcome> {
  /**
   * Applies entries of kind `normal`. One with empty `data` is a new leader's own entry.
   *
   * @returns outcomes of proposals made with `propose`; those of a {@link ProposalBatch} are the caller's own business
   */
  apply(entries: readonly Entry[]): readonly Applied<Outcome>[];
  /**
   * Whether a committed membership change takes effect; default: always. Must be deterministic. If it returns true, Raft
   * may still reject the change, for example the removal of the last voter.
   */
  admits?(change: MembershipChange): boolean;
  /**
   * Applies a committed membership change, in order with the other entries. Required for `RaftDriver.proposeChange`;
   * without it changes take effect in Raft only.
   *
   * @param confState the configuration after the change
   * @param effective false if the change was not admitted or is invalid; `confState` is then unchanged
   */
  applyChange?(entry: Entry, change: MembershipChange, confState: ConfState, effective: boolean): Applied<Outcome>;
  /** Replaces the whole state, durably, by a snapshot from the leader; `apply` continues after `snapshot.meta.index`. */
  restore(snapshot: Snapshot): Promise<void>;
}

/**
 * A state machine whose `apply` may take time, for example to write to a disk. No other method of it or of the
 * {@link SnapshotStore} is called until the promise has resolved. Set `maxUnappliedBytes` with it.
 */
export interface AsyncStateMachine<Outcome> extends Omit<StateMachine<Outcome>, 'apply'> {
  apply(entries: readonly Entry[]): readonly Applied<Outcome>[] | Promise<readonly Applied<Outcome>[]>;
}

/**
 * Keeps applied entries that have left the memory, for followers that are far behind. It need not be durable, and may drop
 * its oldest entries, or all of them, between two calls of the driver: a follower that needs them gets a snapshot.
 */
export interface LogOverflow extends LogReader {
  /**
   * Adds consecutive entries. If they do not follow `last`, they replace all others. Must not throw.
   *
   * @param termBefore of the entry before them
   * @param needed the first index that a follower is known to lack; Infinity if none does
   */
  add(entries: readonly Entry[], termBefore: Term, needed: LogIndex): void;
}

/** A {@link LogOverflow} that can be told which entries nobody needs. */
export interface ReleasableOverflow extends LogOverflow {
  /** May drop the entries before `needed`, and must drop all if that is above `last`. Must not throw. */
  release(needed: LogIndex): void;
}

/** Makes snapshots of the state machine. Both methods are called between two calls of `apply`. */
export interface SnapshotStore {
  /**
   * Makes the state as of this call (exactly up to `meta.index`), and `meta`, durable outside of the log, which may then
   * be dropped up to that index. A rejection stops the member.
   */
  save(meta: SnapshotMeta): Promise<void>;
  /**
   * Encodes the state as of this call (exactly up to `meta.index`) for {@link StateMachine.restore} of another member.
   * The bytes may be just a name under which the transport finds a stream. A rejection is logged, and the call repeated if
   * a member still needs a snapshot.
   */
  capture(meta: SnapshotMeta): Promise<Uint8Array>;
}

/**
 * Schedules the driver's work. All input that arrives before the callback runs is processed together.
 * - Must call back asynchronously, each callback once, in the order of the calls.
 */
export interface Scheduler {
  soon(callback: () => void): void;
}
