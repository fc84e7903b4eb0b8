import { RaftError } from '../errors.js';
import type { MembershipChange } from '../membership/change.js';
import type { ProposeResult, RawNode } from '../raw-node.js';
import type { Term } from '../types.js';
import type { ProposalBatch } from './ports.js';

/** Limits on proposals that no leader has accepted yet. */
export interface ProposalQueueLimits {
  readonly maxProposals: number;
  readonly maxBytes: number;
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
 *   ---> #added ---------------> #unsent ------> #sent -------->
 *        may grow                no leader has   may be committed
 *                                accepted them
 * ```
 * Invariants: a proposal is in one list at most; each list is in order of arrival; `#count` and `#bytes` are the sums
 * over `#unsent`.
 */
export class ProposalQueue {
  readonly #limits: ProposalQueueLimits;
  #added: ProposalRange[] = [];
  #unsent: ProposalRange[] = [];
  #sent: ProposalRange[] = [];
  /** What a previous leader has accepted, and the next one is likely to commit. */
  #inDoubt: { readonly range: ProposalRange; readonly error: RaftError; readonly sinceTick: number }[] = [];
  #count = 0;
  #bytes = 0;

  constructor(limits: ProposalQueueLimits) {
    this.#limits = limits;
  }

  get hasUnsent(): boolean {
    return this.#added.length + this.#unsent.length > 0;
  }

  /** Whether accepted proposals were without an outcome at the last {@link takeBatches}, or were sent since. */
  get hasSent(): boolean {
    return this.#sent.length > 0;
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
    while (this.#sent.length > 0 && this.#sent[0]!.batch.settled) this.#sent.shift();
    if (this.#added.length === 0) return;
    const added = this.#added;
    this.#added = [];
    const { maxProposals, maxBytes } = this.#limits;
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
    while (this.#unsent.length > 0) {
      const first = this.#unsent[0]!;
      // The callers may have aborted in the meantime.
      const refused = first.batch.settled ? undefined : this.#propose(node, first);
      if (refused !== undefined && refused !== 'removed') return;
      this.#subtract(this.#unsent.shift()!);
      if (refused === 'removed') first.fail(new RaftError('PROPOSAL_DROPPED', 'this member leads but was removed'));
    }
  }

  /**
   * The leader that accepted them has changed: whether they will be applied is unknown. Membership changes wait for
   * {@link failInDoubt}: the removal of a leader causes an election, which may arrive before its commit.
   *
   * @param isTransfer  then all proposals wait, because the successor has the whole log and gets what was forwarded
   */
  failSent(error: RaftError, tick: number, isTransfer: boolean): void {
    const sent = this.#sent;
    this.#sent = [];
    for (const range of sent) {
      if (range.change === undefined && !isTransfer) range.fail(error);
      else this.#inDoubt.push({ range, error, sinceTick: tick });
    }
  }

  /** Fails the proposals that have lost their leader before `tick`, and were not applied since. */
  failInDoubt(tick: number): void {
    while (this.#inDoubt.length > 0 && this.#inDoubt[0]!.sinceTick < tick) {
      const { range, error } = this.#inDoubt.shift()!;
      range.fail(error);
    }
  }

  /** Fails the proposals that were added before `tick`, and unsent ones whose callers have given up. */
  expire(tick: number): void {
    this.takeBatches();
    while (this.#sent.length > 0 && this.#sent[0]!.queuedTick < tick) {
      const range = this.#sent.shift()!;
      if (range.batch.settled) continue;
      range.fail(new RaftError('PROPOSAL_TIMED_OUT', 'the proposal was not applied in time; it may still be'));
    }
    const unsent = this.#unsent;
    this.#unsent = [];
    for (const range of unsent) {
      if (range.queuedTick >= tick && range.batch.isAbandoned?.(range.from, range.to) !== true) {
        this.#unsent.push(range);
        continue;
      }
      this.#subtract(range);
      range.fail(new RaftError('NO_LEADER', 'no leader accepted the proposal in time'));
    }
  }

  failAll(error: RaftError): void {
    const all = [...this.#inDoubt.map(({ range }) => range), ...this.#sent, ...this.#unsent, ...this.#added];
    this.#inDoubt = [];
    this.#sent = [];
    this.#unsent = [];
    this.#added = [];
    this.#count = this.#bytes = 0;
    for (const range of all) range.fail(error);
  }

  /** @returns why not all of the range was accepted; `undefined` if it was, or if it has failed */
  #propose(node: RawNode, range: ProposalRange): ProposeResult['refused'] {
    const { batch, change, entries, from, queuedTick } = range;
    let result: ProposeResult;
    try {
      result = change === undefined ? node.propose(entries, from) : node.proposeChange(change);
    } catch (error) {
      if (change === undefined || !(error instanceof RaftError)) throw error;
      range.fail(error);
      return undefined;
    }
    const { accepted, refused } = result;
    if (accepted === 0) return refused;
    const sent = new ProposalRange(batch, { change }, queuedTick);
    sent.from = from;
    sent.to = from + accepted;
    this.#sent.push(sent);
    if (refused === undefined) return undefined;
    let bytes = 0;
    for (let at = from; at < sent.to; at++) bytes += entries[at]!.length;
    range.from = sent.to;
    range.bytes -= bytes;
    this.#count -= accepted;
    this.#bytes -= bytes;
    return refused;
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

const NO_ENTRIES: readonly Uint8Array[] = [];

/** As the end of a batch whose length is not known yet. */
const END: number = Number.MAX_SAFE_INTEGER;
