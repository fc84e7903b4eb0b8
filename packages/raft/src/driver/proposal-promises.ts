import { isBytes } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { MembershipChange } from '../membership/change.js';
import type { Term } from '../types.js';
import type { ProposalBatch } from './ports.js';
import type { ProposalQueue, ProposalQueueLimits } from './proposal-queue.js';

/** A proposal whose caller waits for its outcome. */
interface PendingProposal<Outcome> {
  readonly id: bigint;
  readonly batch: Batch<Outcome>;
  /** Its place in the batch. */
  at: number;
  settled: boolean;
  readonly resolve: (outcome: Outcome) => void;
  readonly reject: (error: unknown) => void;
  readonly signal: AbortSignal | undefined;
  onAbort: (() => void) | undefined;
}

/** Proposals of one event-loop iteration, each with a promise. */
class Batch<Outcome> implements ProposalBatch {
  readonly term: Term | undefined;
  readonly #onTaken: (batch: Batch<Outcome>) => void;
  readonly #settle: (proposal: PendingProposal<Outcome>) => void;
  readonly #mayRetry: (id: bigint) => boolean;
  #proposals: PendingProposal<Outcome>[] = [];
  #entries: Uint8Array[] = [];
  bytes = 0;
  pendingCount = 0;

  constructor(
    term: Term | undefined,
    onTaken: (batch: Batch<Outcome>) => void,
    settle: (proposal: PendingProposal<Outcome>) => void,
    mayRetry: (id: bigint) => boolean,
  ) {
    this.term = term;
    this.#onTaken = onTaken;
    this.#settle = settle;
    this.#mayRetry = mayRetry;
  }

  get settled(): boolean {
    return this.pendingCount === 0;
  }

  add(proposal: PendingProposal<Outcome>, data: Uint8Array): void {
    proposal.at = this.#proposals.push(proposal) - 1;
    this.#entries.push(data);
    this.bytes += data.length;
    this.pendingCount++;
  }

  take(): readonly Uint8Array[] {
    this.#onTaken(this);
    if (this.#proposals.some(({ settled }) => settled)) {
      // Proposals that were aborted before they were sent need not enter the log.
      const proposals = this.#proposals;
      this.#entries = this.#entries.filter((_, at) => !proposals[at]!.settled);
      this.#proposals = proposals.filter(({ settled }) => !settled);
      for (const [at, proposal] of this.#proposals.entries()) proposal.at = at;
    }
    return this.#entries;
  }

  /** The queue may have taken the batch, and wait for a leader. It then sends an empty entry, which has no effect. */
  withdraw({ at }: PendingProposal<Outcome>): void {
    this.#entries[at] = NO_DATA;
  }

  dataToRetry(at: number): Uint8Array | undefined {
    const { id, settled } = this.#proposals[at]!;
    return settled || !this.#mayRetry(id) ? undefined : this.#entries[at];
  }

  fail(error: unknown, from: number, to: number): void {
    for (const proposal of this.#proposals.slice(from, to)) {
      if (proposal.settled) continue;
      this.#settle(proposal);
      proposal.reject(error);
    }
  }
}

/**
 * The promises of proposals that were made one by one, by id.
 *
 * Invariants: at most `maxProposals` are pending; `#openBytes` is the sum over the batches that the queue has not taken.
 */
export class ProposalPromises<Outcome> {
  readonly #queue: ProposalQueue;
  readonly #limits: ProposalQueueLimits;
  readonly #mayRetry: (id: bigint) => boolean;
  readonly #pending: Map<bigint, PendingProposal<Outcome>> = new Map();
  /** The batch that further proposals join. */
  #openBatch: Batch<Outcome> | undefined;
  #openBytes = 0;

  constructor(queue: ProposalQueue, limits: ProposalQueueLimits, mayRetry: (id: bigint) => boolean) {
    this.#queue = queue;
    this.#limits = limits;
    this.#mayRetry = mayRetry;
  }

  add(
    id: bigint,
    content: Uint8Array | MembershipChange,
    tick: number,
    { signal, term }: { readonly signal?: AbortSignal | undefined; readonly term?: Term } = {},
  ): Promise<Outcome> {
    if (signal?.aborted === true) return Promise.reject(signal.reason);
    const data = isBytes(content) ? content : NO_DATA;
    const bytes = this.#queue.unsentBytes + this.#openBytes + data.length;
    if (this.#pending.size >= this.#limits.maxProposals || bytes > this.#limits.maxBytes) {
      return Promise.reject(new RaftError('TOO_MANY_WAITING', `${this.#pending.size} proposals are already waiting`));
    }
    if (this.#pending.has(id)) {
      return Promise.reject(new RaftError('DUPLICATE_ID', `a proposal with id ${id} is already waiting`));
    }
    return new Promise((resolve, reject) => {
      const batch = this.#batchFor(content, term, tick);
      const proposal: PendingProposal<Outcome> = {
        id,
        batch,
        at: 0,
        settled: false,
        resolve,
        reject,
        signal,
        onAbort: undefined,
      };
      batch.add(proposal, data);
      this.#pending.set(id, proposal);
      this.#openBytes += data.length;
      if (signal === undefined) return;
      proposal.onAbort = () => {
        this.#settle(proposal);
        batch.withdraw(proposal);
        reject(signal.reason);
      };
      signal.addEventListener('abort', proposal.onAbort, { once: true });
    });
  }

  /** A proposal was applied. No effect if it was not made here, or its caller has aborted. */
  resolve(id: bigint, outcome: Outcome): void {
    const proposal = this.#pending.get(id);
    if (proposal === undefined) return;
    this.#settle(proposal);
    proposal.resolve(outcome);
  }

  /** Consecutive proposals share a batch; a membership change has its own. */
  #batchFor(content: Uint8Array | MembershipChange, term: Term | undefined, tick: number): Batch<Outcome> {
    const isChange = !isBytes(content);
    if (!isChange && this.#openBatch !== undefined && this.#openBatch.term === term) return this.#openBatch;
    const batch = new Batch<Outcome>(term, this.#onTaken, this.#settle, this.#mayRetry);
    this.#queue.add(batch, tick, isChange ? { change: content, term } : { term });
    this.#openBatch = isChange ? undefined : batch;
    return batch;
  }

  readonly #onTaken = (batch: Batch<Outcome>): void => {
    this.#openBytes -= batch.bytes;
    if (this.#openBatch === batch) this.#openBatch = undefined;
  };

  readonly #settle = (proposal: PendingProposal<Outcome>): void => {
    proposal.settled = true;
    proposal.batch.pendingCount--;
    this.#pending.delete(proposal.id);
    if (proposal.onAbort !== undefined) proposal.signal?.removeEventListener('abort', proposal.onAbort);
  };
}

const NO_DATA = new Uint8Array(0);
