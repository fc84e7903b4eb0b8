import type { Key, PrefixTotal } from '@kontiki/mvcc';
import { assert, Deferred, Semaphore } from '@kontiki/std';
import type { Waiter } from '../../apply/waiter.js';
import type { Limits } from './records.js';
import { TokenBucket } from './token-bucket.js';

/** A quota, its usage, and the writes to its prefix that this member has in progress. */
export class Account {
  readonly writes: TokenBucket = new TokenBucket();
  readonly writeBytes: TokenBucket = new TokenBucket();
  /** Writes that may not fit are decided one at a time. */
  readonly decisions: Semaphore = new Semaphore(1);
  /** During such a decision, no other write reserves room. */
  isDeciding = false;
  /** Ends the delays of writes when the limits change. */
  readonly onChange: Set<() => void> = new Set();
  /** The memory of its waiting writes. */
  waitingBytes = 0;
  delayedWrites = 0;
  refusedWrites = 0;
  #reservedKeys = 0;
  #reservedBytes = 0;
  #drained: Deferred<void> | undefined;

  constructor(
    readonly prefix: Key,
    readonly total: PrefixTotal,
    public limits: Limits,
  ) {}

  change(limits: Limits): void {
    if (limits === this.limits) return;
    this.limits = limits;
    this.writes.refill();
    this.writeBytes.refill();
    for (const wake of this.onChange) wake();
  }

  delayMs(nowMs: number): number {
    const { limits, total } = this;
    return Math.max(
      this.writes.delayMs(limits.maxWrites, total.puts, nowMs),
      this.writeBytes.delayMs(limits.maxWriteBytes, total.putBytes, nowMs),
    );
  }

  /** Whether this growth is known to fit, even if all writes in flight use their reservations. */
  hasRoom(keys: number, bytes: number): boolean {
    const { limits, total } = this;
    const needsKeys = keys > 0 && limits.maxKeys > 0;
    const needsBytes = bytes > 0 && limits.maxBytes > 0;
    if (needsKeys && total.keys + this.#reservedKeys + keys > limits.maxKeys) return false;
    if (needsBytes && total.bytes + this.#reservedBytes + bytes > limits.maxBytes) return false;
    return !(needsKeys || needsBytes) || (total.isCounted && !this.isDeciding);
  }

  /** Negative amounts end a reservation. */
  reserve(keys: number, bytes: number): void {
    this.#reservedKeys += keys;
    this.#reservedBytes += bytes;
    assert(this.#reservedKeys >= 0 && this.#reservedBytes >= 0, 'a write cannot release more room than is reserved');
    if (this.#drained === undefined || this.#hasReservations) return;
    this.#drained.resolve();
    this.#drained = undefined;
  }

  /** Resolves when no write in flight has reserved room that is limited. */
  async drained(): Promise<void> {
    if (!this.#hasReservations) return;
    this.#drained ??= new Deferred();
    await this.#drained.promise;
  }

  get #hasReservations(): boolean {
    return (this.limits.maxKeys > 0 && this.#reservedKeys > 0) || (this.limits.maxBytes > 0 && this.#reservedBytes > 0);
  }
}

/** The rate and room that one write takes from an account until it has an outcome, which is passed on to `waiter`. */
export class Reservation implements Waiter {
  readonly #account: Account;
  readonly #waiter: Waiter;
  #puts: number;
  #putBytes: number;
  #keys = 0;
  #bytes = 0;

  constructor(account: Account, puts: number, putBytes: number, waiter: Waiter) {
    this.#account = account;
    this.#waiter = waiter;
    this.#puts = puts;
    this.#putBytes = putBytes;
    account.writes.pending += puts;
    account.writeBytes.pending += putBytes;
  }

  get isCancelled(): boolean {
    return this.#waiter.isCancelled === true;
  }

  reserveRoom(keys: number, bytes: number): this {
    this.#keys += keys;
    this.#bytes += bytes;
    this.#account.reserve(keys, bytes);
    return this;
  }

  /** Idempotent. */
  release(): void {
    this.#account.writes.pending -= this.#puts;
    this.#account.writeBytes.pending -= this.#putBytes;
    this.#puts = this.#putBytes = 0;
    this.reserveRoom(0 - this.#keys, 0 - this.#bytes);
  }

  applied(revision: number, result: Parameters<Waiter['applied']>[1]): void {
    this.#account.writes.recordOwn(this.#puts);
    this.#account.writeBytes.recordOwn(this.#putBytes);
    this.release();
    this.#waiter.applied(revision, result);
  }

  failed(error: unknown): void {
    this.release();
    this.#waiter.failed(error);
  }
}
