import { PagedColumn } from '@kontiki/std';
import type { Lease, LeaseId } from './types.js';

/** No row. */
export const NO_ROW = -1;

/** The end of a lease that is marked as idle, until a later step sets the real one. It shortens no lease. */
export const UNKNOWN_END: number = Number.MAX_SAFE_INTEGER;

/**
 * All leases, each a row of numbers in typed arrays: with an object for each, garbage collection takes most of a second for a million leases.
 *
 * Rows are numbered from 0 without gaps: when one is removed, the last one takes its number.
 *
 * Rows are found by id with a linear hash table. It has as many buckets as rows, and grows and shrinks by one at a time, so no call takes long.
 */
export class LeaseRows {
  readonly #idHigh = new PagedColumn(Int32Array);
  readonly #idLow = new PagedColumn(Int32Array);
  readonly #ttlSeconds = new PagedColumn(Float64Array);
  /** The remaining seconds at the last checkpoint; 0 if there was none since the last renewal. */
  readonly #remainingSeconds = new PagedColumn(Float64Array);
  /** The end of the countdown; 0 if there is none. */
  #endSeconds = new PagedColumn(Float64Array);
  #countdowns = 0;
  /** The countdown clock, as of the last step. */
  clockSeconds = 0;
  /** The first row of each bucket and the next row of each row, plus 1; 0 if there is none. */
  readonly #firstInBucket = new PagedColumn(Int32Array);
  readonly #nextInBucket = new PagedColumn(Int32Array);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** @returns {@link NO_ROW} if there is no such lease */
  find(id: LeaseId): number {
    if (!splitId(id)) return NO_ROW;
    const high = idHigh;
    const low = idLow;
    if (this.#size === 0) return NO_ROW;
    let row = this.#firstInBucket.get(bucketOf(hash(high, low), this.#size)) - 1;
    while (row !== NO_ROW && (this.#idLow.get(row) !== low || this.#idHigh.get(row) !== high)) {
      row = this.#nextInBucket.get(row) - 1;
    }
    return row;
  }

  /** Adds a lease that does not exist, with a valid id, as the last row. */
  add(id: LeaseId, ttlSeconds: number, remainingSeconds: number): number {
    splitId(id);
    const row = this.#size++;
    this.#idHigh.set(row, idHigh);
    this.#idLow.set(row, idLow);
    this.#ttlSeconds.set(row, ttlSeconds);
    this.#remainingSeconds.set(row, remainingSeconds);
    this.#endSeconds.set(row, 0);
    this.#firstInBucket.set(row, 0);
    if (row > 0) this.#redistribute(buddyOf(row));
    this.#link(row);
    return row;
  }

  /** Removes a row. The last one takes its number, unless it is the same. */
  remove(row: number): void {
    const last = this.#size - 1;
    this.setEndSeconds(row, 0);
    this.#replaceLink(row, this.#nextInBucket.get(row) - 1);
    if (row !== last) {
      this.#replaceLink(last, row);
      for (const column of this.#rowColumns()) column.set(row, column.get(last));
    }
    const bucket = this.#firstInBucket.get(last) - 1;
    this.#size = last;
    if (last > 0) this.#append(buddyOf(last), bucket);
    for (const column of this.#rowColumns()) column.truncate(last);
    this.#firstInBucket.truncate(last);
  }

  idOf(row: number): LeaseId {
    return joinId(this.#idHigh.get(row), this.#idLow.get(row));
  }

  /** The upper and the lower half of the id, as signed integers. */
  idHighOf(row: number): number {
    return this.#idHigh.get(row);
  }

  idLowOf(row: number): number {
    return this.#idLow.get(row);
  }

  ttlSecondsOf(row: number): number {
    return this.#ttlSeconds.get(row);
  }

  setRemainingSeconds(row: number, remainingSeconds: number): void {
    this.#remainingSeconds.set(row, remainingSeconds);
  }

  /** Number of leases with a countdown. */
  get countdowns(): number {
    return this.#countdowns;
  }

  endSecondsOf(row: number): number {
    return this.#endSeconds.get(row);
  }

  /** @param endSeconds  0 removes the countdown */
  setEndSeconds(row: number, endSeconds: number): void {
    this.#countdowns += Math.sign(endSeconds) - Math.sign(this.#endSeconds.get(row));
    this.#endSeconds.set(row, endSeconds);
  }

  discardCountdowns(): void {
    this.#endSeconds = new PagedColumn(Float64Array);
    this.#countdowns = 0;
  }

  /** Whether the lease has a checkpoint or a countdown, which a renewal must remove first. */
  isShortened(row: number): boolean {
    return this.#remainingSeconds.get(row) > 0 || (this.#countdowns > 0 && this.#endSeconds.get(row) > 0);
  }

  /** The TTL from which a new primary starts. */
  initialTtlSecondsOf(row: number): number {
    const seconds = this.#remainingSeconds.get(row) || this.#ttlSeconds.get(row);
    const endSeconds = this.#endSeconds.get(row);
    return endSeconds === 0 ? seconds : Math.min(seconds, Math.max(1, endSeconds - this.clockSeconds));
  }

  leaseOf(row: number): Lease {
    const id = this.idOf(row);
    const ttlSeconds = this.#ttlSeconds.get(row);
    const remainingSeconds = this.#remainingSeconds.get(row);
    const lease = remainingSeconds === 0 ? { id, ttlSeconds } : { id, ttlSeconds, remainingSeconds };
    const endSeconds = this.#endSeconds.get(row);
    return endSeconds === 0 ? lease : { ...lease, endSeconds };
  }

  #rowColumns(): readonly PagedColumn<Int32Array | Float64Array>[] {
    return [this.#idHigh, this.#idLow, this.#ttlSeconds, this.#remainingSeconds, this.#endSeconds, this.#nextInBucket];
  }

  #bucketOfRow(row: number): number {
    return bucketOf(hash(this.#idHigh.get(row), this.#idLow.get(row)), this.#size);
  }

  #link(row: number): void {
    const bucket = this.#bucketOfRow(row);
    this.#nextInBucket.set(row, this.#firstInBucket.get(bucket));
    this.#firstInBucket.set(bucket, row + 1);
  }

  /** Lets whatever refers to a row in its bucket refer to another one, or to none. */
  #replaceLink(row: number, other: number): void {
    const bucket = this.#bucketOfRow(row);
    let at = this.#firstInBucket.get(bucket) - 1;
    if (at === row) {
      this.#firstInBucket.set(bucket, other + 1);
      return;
    }
    for (let next = this.#nextInBucket.get(at) - 1; next !== row; next = this.#nextInBucket.get(at) - 1) at = next;
    this.#nextInBucket.set(at, other + 1);
  }

  /** Puts each row of a bucket into the one where it belongs now. */
  #redistribute(bucket: number): void {
    let row = this.#firstInBucket.get(bucket) - 1;
    this.#firstInBucket.set(bucket, 0);
    while (row !== NO_ROW) {
      const next = this.#nextInBucket.get(row) - 1;
      this.#link(row);
      row = next;
    }
  }

  /** Appends the rows of a removed bucket, from `first` on, to another one. */
  #append(bucket: number, first: number): void {
    let row = this.#firstInBucket.get(bucket) - 1;
    if (row === NO_ROW) {
      this.#firstInBucket.set(bucket, first + 1);
      return;
    }
    for (let next = this.#nextInBucket.get(row) - 1; next !== NO_ROW; next = this.#nextInBucket.get(row) - 1)
      row = next;
    this.#nextInBucket.set(row, first + 1);
  }
}

/** @param buckets  at least 1 */
function bucketOf(hashed: number, buckets: number): number {
  const highest = highestBit(buckets);
  const bucket = hashed & (2 * highest - 1);
  return bucket < buckets ? bucket : bucket - highest;
}

/** The bucket whose rows are divided when `bucket`, which is above 0, is added as the last one. */
function buddyOf(bucket: number): number {
  return bucket - highestBit(bucket);
}

function highestBit(value: number): number {
  return 1 << (31 - Math.clz32(value));
}

function hash(high: number, low: number): number {
  let mixed = low ^ Math.imul(high, 0x9e3779b1);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

const idView = new DataView(new ArrayBuffer(8));
let idHigh = 0;
let idLow = 0;

/** Sets `idHigh` and `idLow`: arithmetic with bigints is slow. @returns false if it is not the id of any lease */
function splitId(id: LeaseId): boolean {
  if (typeof id !== 'bigint') return false;
  idView.setBigInt64(0, id);
  idHigh = idView.getInt32(0);
  idLow = idView.getInt32(4);
  return BigInt.asIntN(64, id) === id;
}

function joinId(high: number, low: number): LeaseId {
  idView.setInt32(0, high);
  idView.setInt32(4, low);
  return idView.getBigInt64(0);
}
