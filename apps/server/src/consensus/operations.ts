import type { Identity } from '@kontiki/auth';
import { encodeRequest, headerOf } from '@kontiki/datadir';
import { type EncodedOperation, maxEntryBytes, writeOperation } from '@kontiki/proto/internal';
import type { ProposalBatch, RaftError } from '@kontiki/raft';
import type { Request } from '@kontiki/rules';
import { varintSize, withMargins } from '@kontiki/std';
import type { Waiter } from '../apply/waiter.js';
import { ServerError } from '../errors.js';
import { lowOf, type RequestIds } from './request-ids.js';

/**
 * Entries are written one behind another into blocks of this size; an entry above `LARGE_BYTES` gets a buffer of its
 * own.
 */
const BLOCK_BYTES = 64 * 1024;
const LARGE_BYTES = BLOCK_BYTES / 8;

export interface OperationsOptions {
  readonly ids: RequestIds;
  /**
   * Passes a batch to raft. Entries are added to it until raft calls `take`, in the next event-loop iteration.
   * @param term  if present, only this member may append the entries, as the leader of that term
   */
  propose(batch: ProposalBatch, term: number | undefined): void;
  /** Monotonic milliseconds. */
  nowMs(): number;
  /** Limit for the size of the log entry. */
  readonly maxRequestBytes: number;
  /**
   * Returns the error for the waiter of an operation that was proposed at `sinceMs` and has no outcome. Called once for
   * each.
   */
  toServerError(error: RaftError, sinceMs: number): unknown;
}

/**
 * All proposed requests but membership changes, and their waiters. Operations of one event-loop iteration form a batch: one call of raft, one
 * timestamp, and consecutive ids, so that the waiter of an id is found by its offset in the batch.
 */
export class Operations {
  readonly #options: OperationsOptions;
  /** In the order of their ids. Settled batches are removed from the front. */
  #batches: Batch[] = [];
  /** The batch that raft has not taken yet. */
  #open: Batch | undefined;
  /** The batch of the last claimed operation, which usually has the next one, too. */
  #lastClaimed: Batch | undefined;
  #block: Uint8Array = new Uint8Array(0);
  /** Bytes used of `#block`. */
  #used = 0;
  #pending = 0;

  constructor(options: OperationsOptions) {
    this.#options = options;
  }

  /** Number of operations without an outcome. */
  get pending(): number {
    return this.#pending;
  }

  /**
   * @param body  is copied, unless the transport has received it with margins
   * @param by    the authenticated caller
   */
  submit(operation: EncodedOperation, body: Uint8Array, waiter: Waiter, by?: Identity): void {
    const { ids } = this.#options;
    const sequence = ids.advance();
    this.#add(sequence, this.#write(operation, body, lowOf(sequence), ids.highOf(sequence), by), waiter, undefined);
  }

  /** Like {@link submit} for a request that is not encoded yet. @param term  see {@link OperationsOptions.propose} */
  submitRequest(request: Request, waiter: Waiter, by?: Identity, term?: number): void {
    const { ids } = this.#options;
    const sequence = ids.advance();
    this.#add(sequence, encodeRequest({ ...request, header: headerOf(ids.idOf(sequence), by) }), waiter, term);
  }

  #add(sequence: number, entry: Uint8Array, waiter: Waiter, term: number | undefined): void {
    if (entry.length > this.#options.maxRequestBytes) return waiter.failed(new ServerError('RequestTooLarge'));
    this.#pending++;
    if (this.#open?.next === sequence && this.#open.term === term) {
      this.#open.add(entry, waiter);
      return;
    }
    const batch = new Batch(sequence, term, this.#options.nowMs(), this);
    batch.add(entry, waiter);
    this.#open = batch;
    this.#batches.push(batch);
    this.#options.propose(batch, term);
  }

  /**
   * Removes the waiter of an applied operation, which the caller must call.
   * @returns undefined if another member proposed the operation, or its waiter has been called already
   */
  claim(idLow: number, idHigh: number): Waiter | undefined {
    const sequence = this.#options.ids.sequenceOf(idLow, idHigh);
    if (sequence === undefined) return undefined;
    if (this.#lastClaimed?.holds(sequence) !== true) {
      this.#removeSettled();
      this.#lastClaimed = this.#batches.find((batch) => batch.holds(sequence));
    }
    const waiter = this.#lastClaimed?.claim(sequence);
    if (waiter !== undefined) this.#pending--;
    return waiter;
  }

  /** Called when raft has taken the batch. */
  taken(batch: Batch): void {
    if (this.#open === batch) this.#open = undefined;
  }

  /** Called for operations that will have no outcome. */
  failed(error: RaftError, waiters: readonly Waiter[], sinceMs: number): void {
    this.#pending -= waiters.length;
    this.#removeSettled();
    for (const waiter of waiters) waiter.failed(this.#options.toServerError(error, sinceMs));
  }

  #removeSettled(): void {
    while (this.#batches.length > 0 && this.#batches[0]!.settled) this.#batches.shift();
  }

  #write(operation: EncodedOperation, body: Uint8Array, low: number, high: number, by?: Identity): Uint8Array {
    const maxBytes = maxEntryBytes(body.length, by);
    if (maxBytes > LARGE_BYTES) {
      // The entry begins with the tag and the length of the body.
      const before = 1 + varintSize(body.length);
      const buffer = withMargins(body, before, maxBytes - before - body.length);
      const inPlace = buffer.subarray(before, before + body.length);
      return buffer.subarray(0, writeOperation(buffer, 0, operation, inPlace, low, high, by));
    }
    if (this.#used + maxBytes > this.#block.length) {
      this.#block = Buffer.allocUnsafeSlow(BLOCK_BYTES);
      this.#used = 0;
    }
    const start = this.#used;
    this.#used = writeOperation(this.#block, start, operation, body, low, high, by);
    return new Uint8Array(this.#block.buffer, start, this.#used - start);
  }
}

/** Operations of one event-loop iteration. Invariant: entry `i` and `#waiters[i]` belong to the id `first + i`. */
class Batch implements ProposalBatch {
  readonly term: number | undefined;
  readonly #first: number;
  readonly #sinceMs: number;
  readonly #owner: Operations;
  /** Kept for retries, until no operation waits. */
  #entries: Uint8Array[] = [];
  readonly #waiters: (Waiter | undefined)[] = [];
  #open = 0;

  constructor(first: number, term: number | undefined, sinceMs: number, owner: Operations) {
    this.term = term;
    this.#first = first;
    this.#sinceMs = sinceMs;
    this.#owner = owner;
  }

  /** Sequence number that the next operation must have to join this batch. */
  get next(): number {
    return this.#first + this.#waiters.length;
  }

  get settled(): boolean {
    return this.#open === 0;
  }

  holds(sequence: number): boolean {
    return sequence >= this.#first && sequence < this.next;
  }

  add(entry: Uint8Array, waiter: Waiter): void {
    this.#entries.push(entry);
    this.#waiters.push(waiter);
    this.#open++;
  }

  claim(sequence: number): Waiter | undefined {
    const at = sequence - this.#first;
    const waiter = this.#waiters[at];
    if (waiter === undefined) return undefined;
    this.#waiters[at] = undefined;
    this.#onSettled(1);
    return waiter;
  }

  take(): readonly Uint8Array[] {
    this.#owner.taken(this);
    return this.#entries;
  }

  dataToRetry(at: number): Uint8Array | undefined {
    const waiter = this.#waiters[at];
    return waiter === undefined || waiter.isCancelled === true || waiter.isTriedOnce === true
      ? undefined
      : this.#entries[at];
  }

  isAbandoned(from: number, to: number): boolean {
    return this.#waiters.slice(from, to).every((waiter) => waiter === undefined || waiter.isCancelled === true);
  }

  fail(error: RaftError, from: number, to: number): void {
    this.#owner.taken(this);
    const failed: Waiter[] = [];
    for (let at = from; at < Math.min(to, this.#waiters.length); at++) {
      const waiter = this.#waiters[at];
      if (waiter === undefined) continue;
      this.#waiters[at] = undefined;
      failed.push(waiter);
    }
    this.#onSettled(failed.length);
    if (failed.length > 0) this.#owner.failed(error, failed, this.#sinceMs);
  }

  /** A settled batch stays in lists for as long as an earlier one waits, so it must release its data itself. */
  #onSettled(count: number): void {
    this.#open -= count;
    if (this.#open === 0) this.#entries = [];
  }
}
