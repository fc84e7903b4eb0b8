import { RaftError } from '../errors.js';
import type { Term } from '../types.js';
import type { ProposalBatch } from './ports.js';

/** Consecutive proposals `[from, to)` of one batch that were appended to the log or forwarded to a leader. */
export interface SentRange {
  readonly batch: ProposalBatch;
  from: number;
  readonly to: number;
  readonly queuedTick: number;
  readonly isChange: boolean;
  /** The term in which they were sent. */
  readonly term: Term;
  /** Whether they can be appended only in that term, and this member would notice if they were applied. */
  isRetryable: boolean;
}

interface InDoubt {
  readonly range: SentRange;
  readonly error: RaftError;
  /** Unless the range is retryable, it may fail from this tick on. */
  readonly failAtTick: number;
}

/**
 * Proposes `entries`, which are the first ones of `range`, again.
 * @returns how many were accepted
 */
export type Resend = (range: SentRange, entries: readonly Uint8Array[]) => number;

/**
 * Proposals that wait for their outcome, and what becomes of them when the leader changes. The safety argument for
 * retries is in `docs/internals/raft.md#lost-proposals`.
 */
export class SentProposals {
  readonly #electionTicks: number;
  readonly #awaitsNextLeader: boolean;
  /** Sent to the current leader, oldest first. */
  #current: SentRange[] = [];
  /** Sent to an earlier leader. */
  #inDoubt: InDoubt[] = [];

  /** @param awaitsNextLeader  whether no proposal fails before it is known what the next leader has committed */
  constructor(electionTicks: number, awaitsNextLeader: boolean) {
    this.#electionTicks = electionTicks;
    this.#awaitsNextLeader = awaitsNextLeader;
  }

  get hasCurrent(): boolean {
    return this.#current.length > 0;
  }

  get hasInDoubt(): boolean {
    return this.#inDoubt.length > 0;
  }

  add(range: SentRange): void {
    this.#current.push(range);
  }

  dropSettled(): void {
    while (this.#current.length > 0 && this.#current[0]!.batch.settled) this.#current.shift();
  }

  /**
   * The leader has changed. Membership changes wait for an election timeout: the removal of a leader causes an election,
   * which may arrive before its commit.
   *
   * @param isTransfer  then all proposals wait, because the successor has the whole log and gets what was forwarded
   */
  onLeaderChange(error: RaftError, tick: number, isTransfer: boolean): void {
    for (const range of this.#current.splice(0)) {
      const waits = range.isChange || isTransfer;
      if (!waits && !this.#awaitsNextLeader) fail(range, error);
      else this.#inDoubt.push({ range, error, failAtTick: waits ? tick + this.#electionTicks + 1 : tick });
    }
  }

  /** The state is being replaced by a snapshot, which may contain any of these proposals without reporting it. */
  onSnapshot(): void {
    for (const range of this.#current) range.isRetryable = false;
    for (const { range } of this.#inDoubt) range.isRetryable = false;
  }

  /**
   * Proposes again what is lost for certain.
   * @param appliedTerm  of the last entry that this member has applied
   * @returns false if proposals of a term before `currentTerm` may still be retried, which later ones should not overtake
   */
  retryLost(appliedTerm: Term, currentTerm: Term, resend: Resend): boolean {
    for (const each of this.#inDoubt) {
      const { range } = each;
      if (!range.isRetryable || isFinished(range) || range.term === currentTerm) continue;
      const isLost = appliedTerm > range.term;
      if (!isLost || !retry(each, resend)) return false;
    }
    return true;
  }

  /** Fails the proposals that were queued before `queuedBefore`, and those in doubt that are not worth waiting for. */
  expire(tick: number, queuedBefore: number, appliedTerm: Term): void {
    while (this.#current.length > 0 && this.#current[0]!.queuedTick < queuedBefore) {
      const range = this.#current.shift()!;
      if (range.batch.settled) continue;
      fail(range, new RaftError('PROPOSAL_TIMED_OUT', 'the proposal was not applied in time; it may still be'));
    }
    for (const each of this.#inDoubt.splice(0)) {
      const { range, error, failAtTick } = each;
      if (isFinished(range)) continue;
      const mayResolve = range.isRetryable || (this.#awaitsNextLeader && appliedTerm <= range.term);
      if (tick < failAtTick || (mayResolve && range.queuedTick >= queuedBefore)) this.#inDoubt.push(each);
      else fail(range, error);
    }
  }

  failAll(error: RaftError): void {
    const all = [...this.#inDoubt.splice(0).map(({ range }) => range), ...this.#current.splice(0)];
    for (const range of all) fail(range, error);
  }
}

/** Sends each run of proposals whose callers still wait, and fails the others. @returns whether none is left */
function retry({ range, error }: InDoubt, resend: Resend): boolean {
  while (!isFinished(range)) {
    const entries: Uint8Array[] = [];
    for (let at = range.from; at < range.to; at++) {
      const data = range.batch.dataToRetry?.(at);
      if (data === undefined) break;
      entries.push(data);
    }
    if (entries.length === 0) {
      range.from++;
      range.batch.fail(error, range.from - 1, range.from);
      continue;
    }
    const accepted = resend(range, entries);
    range.from += accepted;
    if (accepted < entries.length) return false;
  }
  return true;
}

function isFinished({ batch, from, to }: SentRange): boolean {
  return from === to || batch.settled;
}

function fail({ batch, from, to }: SentRange, error: RaftError): void {
  batch.fail(error, from, to);
}
