import { checkBytes, checkOptions, type Logger, noopLogger, type Timer, Watermark } from '@kontiki/std';
import { RaftError } from '../errors.js';
import { ExtendedLog } from '../log/extended-log.js';
import { MemoryLog } from '../log/memory-log.js';
import type { MembershipChange } from '../membership/change.js';
import type { Message } from '../message.js';
import { checker, resolveOptions } from '../options.js';
import { RawNode } from '../raw-node.js';
import type { Ready } from '../ready.js';
import type { RaftStatus } from '../status.js';
import type { LogIndex, NodeId, Term } from '../types.js';
import { NO_NODE } from '../types.js';
import { AppendGate } from './append-gate.js';
import { Applier } from './applier.js';
import { DRIVER_OPTIONS, type RaftDriverOptions, REQUIRED_OPTIONS } from './options.js';
import type { ProposalBatch, Scheduler } from './ports.js';
import { ProposalPromises } from './proposal-promises.js';
import { ProposalQueue } from './proposal-queue.js';
import { ReadIndexBatcher } from './read-index-batcher.js';
import { ReadyExecutor } from './ready-executor.js';
import { ReceiverLog } from './receiver-log.js';
import { eventLoop } from './scheduler.js';
import { TransferBuffer } from './transfer-buffer.js';

/**
 * Runs a {@link RawNode} with a clock, a disk, a network and callers: passes it ticks, messages and proposals, and has its
 * ready bundles executed. It makes no decisions of the Raft algorithm.
 *
 * Invariants:
 * - at most one iteration is scheduled; all input that arrives before it runs is one batch for the node
 * - a proposal resolves only after its entry was applied here; `applied` rises only then
 * - after stop() or a failure nothing is sent, written or applied, and no caller waits
 */
export class RaftDriver<Outcome> {
  /** Rises with every applied entry; `reached(index)` rejects when the driver stops first. */
  readonly applied: Watermark;

  readonly #options: RaftDriverOptions<Outcome>;
  readonly #node: RawNode;
  readonly #scheduler: Scheduler;
  readonly #logger: Logger;
  readonly #proposalQueue: ProposalQueue;
  readonly #promises: ProposalPromises<Outcome>;
  readonly #executor: ReadyExecutor<Outcome>;
  readonly #reads: ReadIndexBatcher;
  readonly #gate: AppendGate | undefined;
  readonly #transfer: TransferBuffer;
  readonly #waitTicks: number;
  readonly #readRetryTicks: number;
  readonly #timer: Timer;
  readonly #runScheduled = (): void => {
    this.#scheduled = false;
    this.#iterate();
  };
  readonly #requestRead = (context: Uint8Array): boolean => this.#node.readIndex(context);

  #tick = 0;
  #scheduled = false;
  #iterating = false;
  #campaignRequested = false;
  #stopped = false;
  #stopError: RaftError | undefined;
  /** The leader that receives proposals and reads, as last reported by the node. */
  #leader: NodeId = NO_NODE;
  #term = 0;

  /** Throws RaftError INVALID_OPTIONS, LOG_LOST. */
  static start<Outcome>(options: RaftDriverOptions<Outcome>): RaftDriver<Outcome> {
    checkOptions('RaftDriver.start', options, REQUIRED_OPTIONS);
    checker.options('RaftDriver.start', options, DRIVER_OPTIONS);
    return new RaftDriver(options);
  }

  private constructor(options: RaftDriverOptions<Outcome>) {
    const { applied, raft, random, maxUnappliedBytes, transport, retryLostProposals: retries = false } = options;
    const { hardState, snapshot, entries } = options.log;
    const { electionTicks, id } = resolveOptions(raft);
    const log = new MemoryLog(snapshot ?? { index: 0, term: 0 }, entries);
    this.#options = options;
    const receiverLog = ReceiverLog.create(log, options);
    const overflow = options.overflow ?? receiverLog;
    this.#node = new RawNode({
      raft,
      random,
      log: overflow === undefined ? log : new ExtendedLog(overflow, log),
      ...(hardState && { hardState }),
      confState: options.confState,
      applied,
    });
    this.applied = new Watermark(applied);
    this.#scheduler = options.scheduler ?? eventLoop;
    this.#logger = options.logger ?? noopLogger;
    const queueLimits = {
      maxProposals: options.maxWaitingProposals ?? 65_536,
      maxBytes: options.maxWaitingBytes ?? 64 * 1024 * 1024,
    };
    const canBindTo = (leader: NodeId): boolean => leader === id || (transport.keepsProposalTerm?.(leader) ?? true);
    this.#proposalQueue = new ProposalQueue({
      ...queueLimits,
      electionTicks,
      canBindTo: retries ? canBindTo : undefined,
    });
    const mayRetry = typeof retries === 'function' ? retries : (): boolean => true;
    this.#promises = new ProposalPromises(this.#proposalQueue, queueLimits, mayRetry);
    this.#executor = new ReadyExecutor(options, {
      node: this.#node,
      log,
      receiverLog,
      applier: new Applier(this.#node, options.stateMachine, this.#promises),
      applied: this.applied,
      hasOwnProposals: () => this.#proposalQueue.sent.hasCurrent,
      deliver: (input) => this.#deliver(input),
      iterate: () => this.#iterate(),
      fail: (error) => this.#fail(error),
    });
    this.#reads = new ReadIndexBatcher(id, random, options.maxWaitingReads ?? 65_536);
    this.#gate = maxUnappliedBytes === undefined ? undefined : new AppendGate(this.#node, maxUnappliedBytes);
    this.#transfer = new TransferBuffer(this.#node, electionTicks, queueLimits.maxBytes);
    this.#waitTicks = options.waitTicks ?? 7 * electionTicks;
    this.#readRetryTicks = options.readRetryTicks ?? Math.max(1, Math.floor(electionTicks / 2));
    this.#timer = options.clock.every(options.tickMs ?? 100, () => this.#onTick());
    // Entries that were committed before a crash are applied without waiting for a leader.
    this.#schedule();
  }

  /**
   * Proposes an entry. Resolves with its outcome once it was applied here.
   *
   * @param id with which the state machine reports the outcome; unique among the pending proposals of all members
   * @param data not empty: an empty entry is a leader's own. Not copied, must not change.
   * @param signal rejects the promise with the signal's reason; the entry may still be applied
   * @throws RaftError NO_LEADER, LEADER_CHANGED and PROPOSAL_TIMED_OUT (may still be applied), PROPOSAL_DROPPED,
   *   TOO_MANY_WAITING, DUPLICATE_ID, STOPPED
   */
  propose(id: bigint, data: Uint8Array, signal?: AbortSignal): Promise<Outcome> {
    checkBytes(data, 'the data of a proposal');
    return this.#submit(id, data, { signal });
  }

  /**
   * Like {@link propose}, but the entry is appended only while this member leads in `term`, and never forwarded. For
   * decisions that the leader makes by its own clock. Once appended, the entry may still be committed by a later leader; it
   * then precedes all entries of the later term.
   */
  proposeInTerm(id: bigint, data: Uint8Array, term: Term, signal?: AbortSignal): Promise<Outcome> {
    checkBytes(data, 'the data of a proposal');
    return this.#submit(id, data, { signal, term });
  }

  /**
   * Proposes several entries without a promise for each, for callers with thousands of proposals per second. The state
   * machine itself reports the outcomes; {@link ProposalBatch.fail} is called for entries that get none.
   *
   * @param term as in {@link proposeInTerm}
   */
  proposeBatch(batch: ProposalBatch, term?: Term): void {
    if (this.#stopError !== undefined) {
      batch.fail(this.#stopError, 0, Number.MAX_SAFE_INTEGER);
      return;
    }
    this.#proposalQueue.add(batch, this.#tick, { term });
    this.#schedule();
  }

  /**
   * Proposes a membership change. Resolves with the outcome that the state machine's `applyChange` returns for `id`.
   * When the leader changes, it waits for one more election timeout, in which the next leader may commit it.
   *
   * @param term as in {@link proposeInTerm}
   * @throws as {@link propose}, and RaftError CHANGE_PENDING, INVALID_CHANGE (only if this member leads; elsewhere a
   *   rejected change times out)
   */
  proposeChange(id: bigint, change: MembershipChange, signal?: AbortSignal, term?: Term): Promise<Outcome> {
    if (this.#options.stateMachine.applyChange === undefined) {
      return Promise.reject(new RaftError('INVALID_CHANGE', 'the state machine has no applyChange'));
    }
    return this.#submit(id, change, { signal, ...(term !== undefined && { term }) });
  }

  /**
   * The index up to which this member must have applied the log for a linearizable read: the state then includes
   * everything that any member acknowledged before this call. Concurrent calls share one request to the leader.
   *
   * @throws RaftError NO_LEADER, LEADER_CHANGED, TOO_MANY_WAITING, STOPPED; all can be retried
   */
  readIndex(signal?: AbortSignal): Promise<LogIndex> {
    if (this.#stopError !== undefined) return Promise.reject(this.#stopError);
    const read = this.#reads.add(this.#tick, signal);
    this.#schedule();
    return read;
  }

  /**
   * Whether a linearizable read can use the applied state without a request to other members. True only on a leader that
   * is the single voter and has applied everything committed. If false, use {@link readIndex}.
   */
  get canReadLocally(): boolean {
    if (this.#stopped) return false;
    const index = this.#node.ownReadIndex;
    return index !== undefined && this.applied.value >= index;
  }

  /**
   * Like {@link canReadLocally}, for requests that a follower has forwarded with its term. True if this member leads in
   * that term, the two are a quorum, and everything that any member may have acknowledged is applied here.
   *
   * @param term must have been read by the follower after it received the last of these requests
   */
  canReadFor(follower: NodeId, term: Term): boolean {
    return !this.#stopped && this.#node.canReadFor(follower, term);
  }

  /** Number of entries that are committed but not applied. Cheaper than {@link status}. */
  get backlog(): number {
    return this.#node.backlog;
  }

  status(): RaftStatus {
    return this.#node.status();
  }

  /** Processes a message from another member, as its driver passed it to the transport. */
  receive(message: Message): void {
    if (this.#stopped || this.#transfer.intercept(message, this.#tick)) return;
    const gate = this.#gate;
    this.#deliver(() => (gate && message.type === 'append' ? gate.step(message) : this.#node.step(message)));
  }

  /**
   * Campaigns without waiting for the election timeout, once all committed entries are applied. A single voter then leads
   * right after its start. No effect if there is a leader, or if this member is not a voter.
   */
  campaign(): void {
    this.#campaignRequested = true;
    this.#schedule();
  }

  /** Transfers leadership to `target`. `onState` reports the success; after an election timeout the transfer has failed. */
  transferLeadership(target: NodeId): void {
    this.#deliver(() => this.#node.transferLeadership(target));
  }

  /** Gives up leadership, if this member leads. The others elect a successor after an election timeout. */
  stepDown(): void {
    this.#deliver(() => this.#node.stepDown());
  }

  /** For the transport: messages to `id` are being lost. */
  reportUnreachable(id: NodeId): void {
    this.#deliver(() => this.#node.reportUnreachable(id));
  }

  /**
   * For the transport, if it can detect it: the process of `id` has ended. If it was the leader, the others campaign after
   * a part of the election timeout. A false report costs an election at most, and none while a majority has contact with
   * the leader.
   */
  reportProcessExit(id: NodeId): void {
    this.#deliver(() => this.#node.reportGone(id));
  }

  /** For the transport: the snapshot sent to `id` was delivered, or has failed. */
  reportSnapshot(id: NodeId, delivered: boolean): void {
    this.#deliver(() => this.#node.reportSnapshot(id, delivered));
  }

  /** Stops at once; pending calls fail with STOPPED. Resolves when the ports have finished their work. */
  async stop(): Promise<void> {
    this.#halt(new RaftError('STOPPED', 'the member has stopped'));
    await this.#executor.close();
  }

  #submit(
    id: bigint,
    content: Uint8Array | MembershipChange,
    options: { readonly signal?: AbortSignal | undefined; readonly term?: Term },
  ): Promise<Outcome> {
    if (this.#stopError !== undefined) return Promise.reject(this.#stopError);
    const outcome = this.#promises.add(id, content, this.#tick, options);
    this.#schedule();
    return outcome;
  }

  #onTick(): void {
    this.#tick++;
    this.#deliver(() => this.#node.tick());
    this.#executor.tick();
    const expireBefore = this.#tick - this.#waitTicks;
    this.#proposalQueue.expire(this.#node, this.#tick, expireBefore);
    this.#transfer.expire(this.#tick);
    this.#reads.tick(this.#tick - this.#readRetryTicks, expireBefore);
  }

  /** Runs `input`, which calls the node, and schedules an iteration. */
  #deliver(input: () => void): void {
    if (this.#stopped) return;
    try {
      input();
    } catch (error) {
      if (!(error instanceof RaftError && error.code === 'INVALID_MESSAGE')) {
        this.#fail(error);
        return;
      }
      this.#logger.warn('dropped an invalid message from another member', { reason: error.message });
    }
    this.#schedule();
  }

  #schedule(): void {
    if (this.#scheduled || this.#stopped) return;
    this.#scheduled = true;
    this.#scheduler.soon(this.#runScheduled);
  }

  #iterate(): void {
    if (this.#stopped || this.#iterating) return;
    this.#iterating = true;
    try {
      if (this.#campaignRequested) this.#campaign();
      this.#transfer.passOn(this.#options.transport);
      this.#proposalQueue.takeBatches();
      // A new term must be processed first, so that new proposals do not overtake those that it has put in doubt.
      if (this.#leader !== NO_NODE && this.#term === this.#node.currentTerm) this.#proposalQueue.send(this.#node);
      this.#reads.flush(this.#tick, this.#requestRead);
      for (;;) {
        const ready = this.#node.ready({ canPersist: this.#executor.canWrite });
        if (ready === undefined) break;
        this.#execute(ready);
        if (this.#stopped) return;
        if (ready.committed.length > 0) {
          // Yield to the event loop between two batches of a long replay.
          this.#schedule();
          break;
        }
      }
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#iterating = false;
    }
  }

  #campaign(): void {
    const { applied, commit } = this.#node.status();
    if (this.#leader === NO_NODE && applied < commit) return;
    this.#campaignRequested = false;
    if (this.#leader === NO_NODE) this.#node.campaign();
  }

  #execute(ready: Ready): void {
    const { reads, softState } = ready;
    const leaderChanged = softState && this.#onState(softState);
    if (this.#stopped) return;
    for (const read of reads) this.#reads.confirmed(read);
    if (reads.length > 0 && this.#reads.hasQueued) this.#schedule();
    const { sent } = this.#proposalQueue;
    if (ready.restore !== undefined) sent.onSnapshot();
    this.#executor.execute(ready);
    // Only now: the last commit of a leader may arrive together with the next election.
    if (leaderChanged) sent.onLeaderChange(leaderChanged, this.#tick, this.#transfer.isTransfer(this.#tick));
  }

  /** @returns the error for the proposals that the previous leader has accepted, if there was one */
  #onState(state: NonNullable<Ready['softState']>): RaftError | undefined {
    const { leader, term } = state;
    let error: RaftError | undefined;
    if (leader !== this.#leader || term !== this.#term) {
      if (this.#leader !== NO_NODE) {
        error = new RaftError('LEADER_CHANGED', `member ${this.#leader} is no longer the leader`);
        this.#reads.failRounds(error);
      }
      this.#leader = leader;
      this.#term = term;
      if (leader !== NO_NODE && (this.#proposalQueue.hasUnsent || this.#reads.hasQueued)) this.#schedule();
    }
    this.#options.onState?.(state);
    return error;
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#logger.error('the member stops', { error: String(error) });
    this.#halt(new RaftError('STOPPED', 'the member has stopped after a failure', { cause: error }));
    this.#options.onFatal(error);
  }

  #halt(error: RaftError): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#stopError = error;
    this.#timer.cancel();
    void this.#executor.close();
    this.#proposalQueue.failAll(error);
    this.#reads.failAll(error);
    this.applied.fail(error);
  }
}
