import { RaftError } from '../errors.js';
import type { MembershipChange } from '../membership/change.js';
import type { ProposeResult, RawNode } from '../raw-node.js';
import type { NodeId, Term } from '../types.js';
import type { ProposalBatch } from './ports.js';
import { SentProposals } from './sent-proposals.js';

/** Limits on proposals that no leader has accepted yet. */
export interface ProposalQueueLimits {
  readonly maxProposals: number;
  readonly maxBytes: number;
}

export interface ProposalQueueOptions extends ProposalQueueLimits {
  readonly electionTicks: number;
  /** Whether proposals for this leader can be bound to its term. Absent if lost proposals are not retried. */
  readonly canBindTo: ((leader: NodeId) => boolean) | undefined;
}

export interface QueueOptions {
  /** A membership change, which is the only proposal of its batch. */
  readonly change?: MembershipChange | undefined;
  /** If set, the proposals may be appended only by this member, as the leader of this term. */
  readonly term?: Term | undefined;
}

/** Consecutive proposals of one batch: `[from, to)`. */
class ProposalRange {
  readonly batch: ProposalBatch;
  readonly change: MembershipChange | undefined;
  readonly term: Term | undefined;
  readonly queuedTick: number;
  /** Of the whole batch; empty before it was taken, and once the range was sent. */
  entries: readonly Uint8Array[] = NO_ENTRIES;
  from = 0;
  to: number = END;
  bytes = 0;

  constructor(batch: ProposalBatch, { change, term }: QueueOptions, queuedTick: number) {
    this.batch = batch;
    this.change = change;
    this.term = term;
    this.queuedTick = queuedTick;
  }

  fail(error: RaftError): void {
    this.batch.fail(error, this.from, this.to);
  }
}

/**
 * Batches of proposals on their way into the log.
 *
 * ```
 *   add            takeBatches          send             settled, expired, or the leader changed
 *   ---> #added ---------------> #unsent ------> sent --------->
 *        may grow                no leader has   may be committed
 *                                accepted them
 * ```
 * Invariants: a proposal is in one list at most; each list is in order of arrival; `#count` and `#bytes` are the sums
 * over `#unsent`.
 */
export class ProposalQueue {
  readonly sent: SentProposals;
  readonly #options: ProposalQueueOptions;
  #added: ProposalRange[] = [];
  #unsent: ProposalRange[] = [];
  #count = 0;
  #bytes = 0;

  constructor(options: ProposalQueueOptions) {
    this.#options = options;
    this.sent = new SentProposals(options.electionTicks, options.canBindTo !== undefined);
  }

  get hasUnsent(): boolean {
    return this.#added.length + this.#unsent.length > 0;
  }

  /** Bytes of the proposals that no leader has accepted, without batches that were not taken yet. */
  get unsentBytes(): number {
    return this.#bytes;
  }

  add(batch: ProposalBatch, tick: number, options: QueueOptions = {}): void {
    this.#added.push(new ProposalRange(batch, options, tick));
  }

  /** Reads the entries of the added batches. Batches that exceed a limit fail with TOO_MANY_WAITING. */
  takeBatches(): void {
    this.sent.dropSettled();
    if (this.#added.length === 0) return;
    const added = this.#added;
    this.#added = [];
    const { maxProposals, maxBytes } = this.#options;
    for (const range of added) {
      const entries = range.batch.take();
      let bytes = 0;
      for (const entry of entries) bytes += entry.length;
      if (this.#count + entries.length > maxProposals || this.#bytes + bytes > maxBytes) {
        range.fail(new RaftError('TOO_MANY_WAITING', `${this.#count} proposals are already waiting for a leader`));
        continue;
      }
      range.entries = entries;
      range.to = entries.length;
      range.bytes = bytes;
      this.#count += entries.length;
      this.#bytes += bytes;
      this.#unsent.push(range);
    }
  }

  /** Proposes as much as the leader accepts. The rest stays; what can never be accepted fails. */
  send(node: RawNode): void {
    this.#failOfOtherTerms(node);
    if (this.sent.hasInDoubt && !this.#retryLost(node)) return;
    while (this.#unsent.length > 0) {
      const first = this.#unsent[0]!;
      // The callers may have aborted in the meantime.
      const refused = first.batch.settled ? undefined : this.#propose(node, first);
      if (refused !== undefined && refused !== 'removed') return;
      this.#subtract(this.#unsent.shift()!);
      if (refused === 'removed') first.fail(new RaftError('PROPOSAL_DROPPED', 'this member leads but was removed'));
    }
  }

  /** Fails the proposals that were added before `queuedBefore`, and unsent ones whose callers have given up. */
  expire(node: RawNode, tick: number, queuedBefore: number): void {
    this.takeBatches();
    this.sent.expire(tick, queuedBefore, this.sent.hasInDoubt ? appliedTermOf(node) : 0);
    const unsent = this.#unsent;
    this.#unsent = [];
    for (const range of unsent) {
      if (range.queuedTick >= queuedBefore && range.batch.isAbandoned?.(range.from, range.to) !== true) {
        this.#unsent.push(range);
        continue;
      }
      this.#subtract(range);
      range.fail(new RaftError('NO_LEADER', 'no leader accepted the proposal in time'));
    }
  }

  failAll(error: RaftError): void {
    const all = [...this.#unsent, ...this.#added];
    this.#unsent = [];
    this.#added = [];
    this.#count = this.#bytes = 0;
    this.sent.failAll(error);
    for (const range of all) range.fail(error);
  }

  /** @returns why not all of the range was accepted; `undefined` if it was, or if it has failed */
  #propose(node: RawNode, range: ProposalRange): ProposeResult['refused'] {
    const { batch, change, entries, from, queuedTick } = range;
    const isRetryable = change === undefined && range.term === undefined && this.#canBind(node, batch);
    let result: ProposeResult;
    try {
      result = change === undefined ? node.propose(entries, from, isRetryable) : node.proposeChange(change);
    } catch (error) {
      if (change === undefined || !(error instanceof RaftError)) throw error;
      range.fail(error);
      return undefined;
    }
    const { accepted, refused } = result;
    if (accepted === 0) return refused;
    const to = from + accepted;
    this.sent.add({ batch, from, to, queuedTick, isChange: change !== undefined, term: node.currentTerm, isRetryable });
    if (refused === undefined) return undefined;
    let bytes = 0;
    for (let at = from; at < to; at++) bytes += entries[at]!.length;
    range.from = to;
    range.bytes -= bytes;
    this.#count -= accepted;
    this.#bytes -= bytes;
    return refused;
  }

  #retryLost(node: RawNode): boolean {
    const term = node.currentTerm;
    return this.sent.retryLost(appliedTermOf(node), term, (range, entries) => {
      const isRetryable = this.#canBind(node, range.batch);
      const { accepted } = node.propose(entries, 0, isRetryable);
      if (accepted > 0) this.sent.add({ ...range, to: range.from + accepted, term, isRetryable });
      return accepted;
    });
  }

  #canBind(node: RawNode, batch: ProposalBatch): boolean {
    return batch.dataToRetry !== undefined && this.#options.canBindTo?.(node.proposalTarget) === true;
  }

  #subtract({ from, to, bytes }: ProposalRange): void {
    this.#count -= to - from;
    this.#bytes -= bytes;
  }

  /** Proposals for one term of this member must not reach another leader or a later term. */
  #failOfOtherTerms(node: RawNode): void {
    if (!this.#unsent.some(({ term }) => term !== undefined)) return;
    const { role, term: currentTerm } = node.status();
    const unsent = this.#unsent;
    this.#unsent = [];
    for (const range of unsent) {
      const { term } = range;
      if (term === undefined || (role === 'leader' && term === currentTerm)) {
        this.#unsent.push(range);
        continue;
      }
      this.#subtract(range);
      range.fail(new RaftError('LEADER_CHANGED', `this member does not lead in term ${term}`));
    }
  }
}

/** 0 while a snapshot is being restored. */
function appliedTermOf(node: RawNode): Term {
  return node.term(node.status().applied) ?? 0;
}

const NO_ENTRIES: readonly Uint8Array[] = [];

/** As the end of a batch whose length is not known yet. */
const END: number = Number.MAX_SAFE_INTEGER;
