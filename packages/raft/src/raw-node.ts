import type { OptionNames } from '@kontiki/std';
import { campaign, handleLeaderExit, takeOverWhenApplied, voteIsDurable } from './core/campaign.js';
import { appendChange, type ProposalRejection, propose } from './core/leader.js';
import { commitOffered, flushOffers } from './core/offers.js';
import { PersistQueue } from './core/persist-queue.js';
import { directReadIndex, flushOfferedReads, flushReads, ownReadIndex, requestRead } from './core/read-index.js';
import { adoptSnapshot, applyChange, leaveJointWhenApplied } from './core/reconfigure.js';
import { flushAppends, maybeCommit, sendSnapshots } from './core/replicate.js';
import { State, type StateOptions } from './core/state.js';
import { step } from './core/step.js';
import { tick } from './core/tick.js';
import { stepDown, transferLeadership } from './core/transfer.js';
import { RaftError } from './errors.js';
import type { MembershipChange } from './membership/change.js';
import { encodeChange } from './membership/codec.js';
import { toConfState } from './membership/configuration.js';
import type { Message, ProposedEntry } from './message.js';
import { checker } from './options.js';
import type { Persist, ReadState, Ready } from './ready.js';
import { type RaftStatus, statusOf } from './status.js';
import {
  type ConfState,
  type Entry,
  type EntryKind,
  entryBytes,
  type LogIndex,
  NO_NODE,
  type NodeId,
  type Snapshot,
  type SoftState,
  type Term,
} from './types.js';

const OPTION_NAMES: OptionNames<StateOptions> = {
  raft: true,
  random: true,
  log: true,
  hardState: true,
  confState: true,
  applied: true,
};
const READY_OPTIONS = { canPersist: true } as const;

/** How many proposals were accepted by the leader or forwarded to it, and why not all. */
export interface ProposeResult {
  readonly accepted: number;
  readonly refused?: ProposalRejection | 'noLeader';
}

const NOTHING: readonly never[] = [];

/**
 * One member as a pure state machine, without clock, disk and network.
 *
 * Its input is ticks, messages, proposals, and reports of completed disk writes and applied entries. Its output is
 * {@link Ready} bundles: after every input call `ready` until it returns undefined. If any method throws an
 * AssertionError, or a RaftError LOG_LOST or UNKNOWN_MEMBERS, the member must stop.
 */
export class RawNode {
  readonly #state: State;
  readonly #persistQueue: PersistQueue;
  #softState: SoftState & { readonly term: Term };
  #snapshotRequested = false;

  /** Throws RaftError INVALID_OPTIONS, LOG_LOST. */
  constructor(options: StateOptions) {
    checker.options('new RawNode', options, OPTION_NAMES);
    this.#state = new State(options);
    this.#persistQueue = new PersistQueue(options.hardState ?? { term: 0, vote: NO_NODE, commit: 0 });
    this.#softState = this.#soft();
  }

  /** Advances the logical clock by one tick. */
  tick(): void {
    tick(this.#state);
    this.#persistQueue.tick(this.#state);
  }

  /** Campaigns immediately; a single voter wins as soon as its vote is durable. No effect on a leader. */
  campaign(): void {
    this.#state.electionElapsed = 0;
    campaign(this.#state, 'timeout');
  }

  /**
   * Processes a message from another member. One that is addressed to a different member has no effect.
   * Throws RaftError LOG_LOST, and INVALID_MESSAGE: the message is to be dropped, at most the term has changed.
   */
  step(message: Message): void {
    const { from, to } = message;
    if (to === this.#state.id && from !== NO_NODE && from !== to) step(this.#state, message);
  }

  /**
   * Proposes entries, in order. Accepted entries may still be lost; only applied entries are committed.
   * @param from index in `data` of the first entry to propose
   * @param bindToTerm whether entries that are forwarded may be appended only in {@link currentTerm}
   */
  propose(data: readonly Uint8Array[], from = 0, bindToTerm = false): ProposeResult {
    return this.#propose('normal', data, from, bindToTerm ? this.#state.term : 0);
  }

  /** Cheaper than {@link status}. */
  get currentTerm(): Term {
    return this.#state.term;
  }

  /** Proposes a membership change. Throws RaftError CHANGE_PENDING, INVALID_CHANGE if this member is the leader. */
  proposeChange(change: MembershipChange): ProposeResult {
    const data = encodeChange(change);
    return this.#state.role === 'leader'
      ? appendChange(this.#state, { kind: change.kind, data })
      : this.#propose(change.kind, [data], 0, 0);
  }

  /** Applies a committed membership change, in order with the other entries, before they are reported as applied. */
  applyChange(change: MembershipChange): { readonly confState: ConfState; readonly effective: boolean } {
    return applyChange(this.#state, change);
  }

  /**
   * Requests a read index. The result arrives in a ready bundle's `reads`, with the same `context`. It may never arrive if
   * messages are lost or the leader changes: then repeat the request with another context.
   *
   * @param context unique among all requests of all members
   * @returns false if there is no leader, or it has too many pending reads
   */
  readIndex(context: Uint8Array): boolean {
    return requestRead(this.#state, { from: this.#state.id, context });
  }

  /** The result of {@link readIndex} if this member is the leader and the single voter; else undefined. */
  get ownReadIndex(): LogIndex | undefined {
    return ownReadIndex(this.#state);
  }

  /** See `RaftDriver.canReadFor`. */
  canReadFor(follower: NodeId, term: Term): boolean {
    const index = directReadIndex(this.#state, follower, term);
    return index !== undefined && index <= this.#state.log.applied;
  }

  /** Starts a leadership transfer to `target`, or asks the leader to do so. */
  transferLeadership(target: NodeId): void {
    const { role, leader, term, outbox } = this.#state;
    if (role === 'leader') transferLeadership(this.#state, target);
    else if (leader !== NO_NODE) outbox.send({ type: 'transferLeader', from: target, to: leader, term });
  }

  /** The leader, unless that is this member and it transfers its leadership; else {@link NO_NODE}. */
  get proposalTarget(): NodeId {
    return this.#state.transferTarget === NO_NODE ? this.#state.leader : NO_NODE;
  }

  /** Gives up leadership without naming a successor; the others elect one after an election timeout. Only a leader does. */
  stepDown(): void {
    if (this.#state.role === 'leader') stepDown(this.#state);
  }

  /** Messages to `id` are being lost: probes it instead of sending further entries. */
  reportUnreachable(id: NodeId): void {
    const progress = this.#state.tracker.progress.get(id);
    if (this.#state.role === 'leader' && progress?.state === 'replicate' && id !== this.#state.id)
      progress.becomeProbe();
  }

  /** The process of `id` has ended: it closed its connections and accepts no new ones. No effect unless it is the leader. */
  reportGone(id: NodeId): void {
    handleLeaderExit(this.#state, id);
  }

  /** The snapshot sent to `id` was delivered, or has failed. */
  reportSnapshot(id: NodeId, delivered: boolean): void {
    const progress = this.#state.tracker.progress.get(id);
    if (this.#state.role !== 'leader' || progress?.state !== 'snapshot') return;
    if (!delivered) progress.pendingSnapshot = 0;
    progress.becomeProbe();
    // If it was delivered, its acknowledgement will arrive; if not, it is sent again after the next heartbeat.
    progress.probeSent = true;
  }

  /** Accepts the snapshot of the applied state that `snapshotWanted` requested. */
  provideSnapshot(snapshot: Snapshot): void {
    this.#snapshotRequested = false;
    if (this.#state.role === 'leader') sendSnapshots(this.#state, snapshot);
  }

  /** No snapshot could be captured; it is requested again after the next heartbeat reply of a member that needs one. */
  snapshotUnavailable(): void {
    this.#snapshotRequested = false;
    for (const progress of this.#state.tracker.progress.values()) progress.wantsSnapshot = false;
  }

  /** The oldest outstanding batch is durable and visible through the LogReader. */
  persisted(persist: Persist): void {
    const state = this.#state;
    this.#persistQueue.persisted(persist);
    state.log.batchPersisted();
    const { hardState } = persist;
    if (hardState !== undefined && hardState.term === state.term && hardState.vote === state.id) voteIsDurable(state);
    if (state.role === 'leader' && state.self?.accepted(state.log.durable) === true) maybeCommit(state);
    if (state.role === 'follower') commitOffered(state);
  }

  /** All entries up to `index` are applied, or restored from a snapshot. */
  applied(index: LogIndex): void {
    const restored = this.#state.log.appliedTo(index);
    if (restored !== undefined) adoptSnapshot(this.#state, restored);
    leaveJointWhenApplied(this.#state);
    takeOverWhenApplied(this.#state);
  }

  /**
   * Returns the next work for the driver, or undefined if there is none.
   *
   * @param options.canPersist if false, no batch for the disk is returned; it continues to grow. Default true.
   */
  ready(options: { readonly canPersist?: boolean } = {}): Ready | undefined {
    checker.options('ready', options, READY_OPTIONS);
    const state = this.#state;
    flushOfferedReads(state);
    if (state.role === 'leader') {
      flushReads(state);
      flushAppends(state);
      flushOffers(state);
    }
    const canPersist = options.canPersist ?? true;
    const persist = canPersist ? this.#persistQueue.take(state) : undefined;
    const softState = this.#takeSoftState();
    const snapshotWanted = this.#takeSnapshotWanted();
    const restore = state.log.takeRestore();
    const committed = this.#takeCommitted();
    const messages = state.outbox.takeNow();
    const messagesAfterPersist = canPersist ? state.outbox.takeAfterPersist() : NOTHING;
    const reads = this.#takeReads();
    if (
      persist === undefined &&
      softState === undefined &&
      restore === undefined &&
      !snapshotWanted &&
      messages.length + messagesAfterPersist.length + committed.length + reads.length === 0
    ) {
      return undefined;
    }
    return {
      messages,
      persist,
      messagesAfterPersist,
      restore,
      committed,
      reads,
      softState,
      snapshotWanted,
    };
  }

  status(): RaftStatus {
    return statusOf(this.#state);
  }

  /** The configuration as of the last applied change. */
  get confState(): ConfState {
    return toConfState(this.#state.tracker.configuration);
  }

  /** Number of entries that are committed but not applied. */
  get backlog(): number {
    const { committed, applied } = this.#state.log;
    return committed - applied;
  }

  /** Whether there is no other member, as of the last applied change. */
  get isAlone(): boolean {
    const { progress } = this.#state.tracker;
    return progress.size === 1 && progress.has(this.#state.id);
  }

  /** Entries `[start, end)` of the log, for tests and tools. */
  entries(start: LogIndex, end: LogIndex): readonly Entry[] {
    return this.#state.log.entries(start, end, Number.MAX_SAFE_INTEGER);
  }

  term(index: LogIndex): Term | undefined {
    return this.#state.log.term(index);
  }

  #propose(kind: EntryKind, data: readonly Uint8Array[], first: number, term: Term): ProposeResult {
    const { role, leader, id, outbox, options } = this.#state;
    if (role === 'leader') return propose(this.#state, kind, data, first);
    if (leader === NO_NODE) return { accepted: 0, refused: 'noLeader' };
    for (let at = first; at < data.length;) {
      const entries: ProposedEntry[] = [];
      for (let bytes = 0; at < data.length; at++) {
        const entry = { kind, data: data[at]! };
        bytes += entryBytes(entry);
        if (bytes > options.maxMessageBytes && entries.length > 0) break;
        entries.push(entry);
      }
      outbox.send({ type: 'propose', from: id, to: leader, term, entries });
    }
    return { accepted: data.length - first };
  }

  #takeSoftState(): (SoftState & { readonly term: Term }) | undefined {
    const { leader, role, term } = this.#softState;
    const { leader: leaderNow, role: roleNow, term: termNow } = this.#state;
    if (leader === leaderNow && role === roleNow && term === termNow) return undefined;
    this.#softState = this.#soft();
    return this.#softState;
  }

  #soft(): SoftState & { readonly term: Term } {
    const { leader, role, term } = this.#state;
    return { leader, role, term };
  }

  #takeReads(): readonly ReadState[] {
    const reads = this.#state.confirmedReads;
    if (reads.length > 0) this.#state.confirmedReads = [];
    return reads;
  }

  #takeCommitted(): readonly Entry[] {
    const { log, options, tracker, role, term } = this.#state;
    const committed = log.takeCommitted(options.maxApplyBytes);
    const first = committed[0];
    if (first === undefined) return committed;
    if (tracker.configuration.voters.size === 0 && first.kind === 'normal') {
      // Applying changes to an empty configuration would make this member the single voter.
      throw new RaftError(
        'UNKNOWN_MEMBERS',
        `entry ${first.index} is to be applied, but there are no members: start with the confState the cluster began with`,
      );
    }
    if (role === 'leader') {
      // Entries of the leader's own term stop counting against its limit.
      for (const entry of committed) if (entry.term === term) this.#state.uncommittedBytes -= entry.data.length;
    }
    return committed;
  }

  #takeSnapshotWanted(): boolean {
    const { role, tracker } = this.#state;
    if (role !== 'leader' || this.#snapshotRequested) return false;
    for (const progress of tracker.progress.values())
      if (progress.wantsSnapshot) return (this.#snapshotRequested = true);
    return false;
  }
}
