import { assert, type Random } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { LogReader } from '../log/log-reader.js';
import { RaftLog } from '../log/raft-log.js';
import { fromConfState } from '../membership/restore.js';
import { type RaftOptions, type ResolvedOptions, resolveOptions } from '../options.js';
import type { Progress } from '../progress/progress.js';
import { Tracker } from '../progress/tracker.js';
import { isVoter } from '../quorum/joint.js';
import type { ReadState } from '../ready.js';
import { type ConfState, type HardState, type LogIndex, NO_NODE, type NodeId, type Role, type Term } from '../types.js';
import { Outbox } from './outbox.js';
import { type ConfirmedRead, PendingReads } from './pending-reads.js';
import { recoveredCommit } from './recovered-commit.js';

export interface StateOptions {
  readonly raft: RaftOptions;
  readonly random: Random;
  readonly log: LogReader;
  readonly hardState?: HardState;
  /** The members as of `applied`. */
  readonly confState: ConfState;
  readonly applied: LogIndex;
}

/**
 * The state of one node. Only the functions of this folder change it.
 *
 * Invariants:
 * - term never decreases; within one term `vote` is set at most once
 * - on a leader, `leader` is its own id, and its own progress is its durable index
 * - on a candidate, `leader` is NO_NODE
 * - the log's cursors are in order (see RaftLog)
 */
export class State {
  readonly id: NodeId;
  readonly options: ResolvedOptions;
  readonly random: Random;
  readonly log: RaftLog;
  readonly tracker: Tracker;
  readonly outbox: Outbox = new Outbox();
  readonly reads: PendingReads;

  /** Confirmed reads of this node's own callers, until the next ready. */
  confirmedReads: ReadState[] = [];
  /** Confirmed reads whose index is only offered. They wait for its commit, and are dropped at an election. */
  offeredReads: ConfirmedRead[] = [];
  /** The highest offer of this term that this member has made as the leader, or has received as a follower. */
  offered: LogIndex = 0;
  /** The index of this follower's last acknowledgement to its leader; 0 if there was none since a heartbeat. */
  acknowledged: LogIndex = 0;

  term: Term = 0;
  vote: NodeId = NO_NODE;
  role: Role = 'follower';
  leader: NodeId = NO_NODE;

  /** Ticks since the last message of a leader or the last vote; on a leader, since the last quorum check. */
  electionElapsed = 0;
  heartbeatElapsed = 0;
  /** The current random timeout, in ticks. */
  electionTimeout = 0;

  /** The leader has transferred leadership to this member, which must first apply a membership change. */
  takeOverPending = false;
  /** Campaigns since the leader's process has ended; Infinity if it has not, or there is a new one. */
  campaignsSinceExit: number = Number.POSITIVE_INFINITY;

  /** Leader: target of the leadership transfer in progress. */
  transferTarget: NodeId = NO_NODE;
  /** Leader: index of the last entry that may be a membership change; no other is accepted until it is applied. */
  pendingChange: LogIndex = 0;
  /** Leader: bytes of entries of its term that were not yet returned for applying. */
  uncommittedBytes = 0;
  constructor(options: StateOptions) {
    this.options = resolveOptions(options.raft);
    this.id = this.options.id;
    this.random = options.random;
    const { log, applied } = options;
    const hard = options.hardState ?? { term: 0, vote: NO_NODE, commit: 0 };
    if (applied < log.first - 1 || applied > log.last) {
      throw new RaftError(
        'LOG_LOST',
        `applied up to ${applied}, but the log has ${log.first} to ${log.last}: its disk lost what this member had; remove the member and add it anew`,
      );
    }
    if (hard.commit > log.last) {
      throw new RaftError(
        'LOG_LOST',
        `committed up to ${hard.commit}, but the log ends at ${log.last}: its disk lost what this member had; remove the member and add it anew`,
      );
    }
    // Applied entries were committed, even if the higher commit index was lost in a crash.
    const stored = Math.max(hard.commit, applied);
    // The changes of an unfinished bootstrap name only some of the first members, which must not elect a leader.
    const isBootstrapping = stored === 0 && options.confState.voters.length === 0;
    const committed = isBootstrapping ? stored : recoveredCommit(log, stored);
    this.log = new RaftLog(log, { committed, applied });
    this.term = Math.max(hard.term, this.log.lastTerm);
    // A vote of an earlier term does not count in this one.
    this.vote = this.term === hard.term ? hard.vote : NO_NODE;
    this.tracker = new Tracker(fromConfState(options.confState), log.last, this.options);
    this.reads = new PendingReads(this.options.maxPendingReads);
    this.drawElectionTimeout();
  }

  get self(): Progress | undefined {
    return this.tracker.progress.get(this.id);
  }

  /** Whether this member can become leader: it is a voter and no snapshot is being restored. */
  get promotable(): boolean {
    return isVoter(this.tracker.configuration, this.id) && !this.log.restoring;
  }

  get hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed };
  }

  /** Whether an entry of the current term is committed; only then a leader knows the commit index (§8). */
  get committedInTerm(): boolean {
    return this.log.term(this.log.committed) === this.term;
  }

  drawElectionTimeout(): void {
    this.electionTimeout = this.options.electionTicks + this.random.int(this.options.electionTicks);
  }

  check(): void {
    assert(this.role !== 'leader' || this.offered <= this.log.durable, 'a leader has offered what is not durable');
    assert(this.role !== 'leader' || this.leader === this.id, 'a leader has another leader');
    assert(this.role === 'leader' || this.leader !== this.id, 'a member that is not the leader follows itself');
    assert(
      this.leader === NO_NODE || (this.role !== 'candidate' && this.role !== 'preCandidate'),
      'a candidate has a leader',
    );
  }
}
