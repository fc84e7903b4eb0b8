import { putLatin1, toLatin1 } from '@kontiki/std';

/** The key of a row as a latin1 string, in the order of its bytes. */
export type RowKey = string;

export interface Row {
  readonly key: RowKey;
  readonly value: Uint8Array;
}

const MAX_ROWS = 256;
/** A leaf with more is divided if it has several rows: every change moves the bytes behind it. */
const MAX_BYTES = 2 ** 16;
const INITIAL_BYTES = 64;

/**
 * Consecutive rows of a table, in two typed arrays. Strings or arrays for each row would take several times as much memory, and the garbage
 * collector would visit them all again and again.
 *
 * Invariant: keys ascend.
 */
export class TableLeaf {
  /** Keys and values, one after another. */
  #bytes: Uint8Array;
  /** The end of each key and each value in `#bytes`. */
  #ends: Uint32Array;
  #size = 0;
  #firstKey: RowKey = '';

  constructor(bytes: Uint8Array = new Uint8Array(INITIAL_BYTES), ends: Uint32Array = new Uint32Array(2), size = 0) {
    this.#bytes = bytes;
    this.#ends = ends;
    this.#size = size;
    if (size > 0) this.#firstKey = this.#keyAt(0);
  }

  get size(): number {
    return this.#size;
  }

  get isTooLarge(): boolean {
    return this.#size > MAX_ROWS || (this.#size > 1 && this.#used > MAX_BYTES);
  }

  /** Must not be called without rows. */
  get firstKey(): RowKey {
    return this.#firstKey;
  }

  /** @returns the index of the first row at or above `key` */
  indexOf(key: RowKey): number {
    let low = 0;
    let high = this.#size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#compareKey(middle, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** @returns whether the row `index`, which may not exist, has this key */
  hasKey(index: number, key: RowKey): boolean {
    return index < this.#size && this.#compareKey(index, key) === 0;
  }

  valueLength(index: number): number {
    return this.#ends[2 * index + 1]! - this.#ends[2 * index]!;
  }

  /** @returns a copy */
  valueAt(index: number): Uint8Array {
    return this.#bytes.slice(this.#ends[2 * index], this.#ends[2 * index + 1]);
  }

  rowAt(index: number): Row {
    return { key: this.#keyAt(index), value: this.valueAt(index) };
  }

  insert(index: number, key: RowKey, value: Uint8Array): void {
    const start = this.#startOf(index);
    this.#resize(start, start, key.length + value.length);
    if (2 * this.#size === this.#ends.length) {
      const longer = new Uint32Array(Math.min(2 * this.#ends.length, 2 * (MAX_ROWS + 1)));
      longer.set(this.#ends);
      this.#ends = longer;
    }
    this.#ends.copyWithin(2 * (index + 1), 2 * index, 2 * this.#size);
    this.#size++;
    this.#ends[2 * index] = start + key.length;
    this.#ends[2 * index + 1] = start + key.length + value.length;
    this.#moveEnds(index + 1, key.length + value.length);
    putLatin1(this.#bytes, start, key);
    this.#bytes.set(value, start + key.length);
    if (index === 0) this.#firstKey = key;
  }

  replaceValue(index: number, value: Uint8Array): void {
    const start = this.#ends[2 * index]!;
    const end = this.#ends[2 * index + 1]!;
    this.#resize(start, end, value.length);
    this.#ends[2 * index + 1] = start + value.length;
    this.#moveEnds(index + 1, value.length - (end - start));
    this.#bytes.set(value, start);
  }

  remove(index: number): void {
    const start = this.#startOf(index);
    const end = this.#ends[2 * index + 1]!;
    this.#resize(start, end, 0);
    this.#ends.copyWithin(2 * index, 2 * (index + 1), 2 * this.#size);
    this.#size--;
    this.#moveEnds(index, start - end);
    if (index === 0 && this.#size > 0) this.#firstKey = this.#keyAt(0);
  }

  /** Removes the second half. @returns it */
  split(): TableLeaf {
    const half = this.#size >>> 1;
    const start = this.#startOf(half);
    const ends = this.#ends.subarray(2 * half, 2 * this.#size).map((end) => end - start);
    const right = new TableLeaf(this.#bytes.slice(start, this.#used), ends, this.#size - half);
    this.#size = half;
    return right;
  }

  copy(): TableLeaf {
    return new TableLeaf(this.#bytes.slice(), this.#ends.slice(), this.#size);
  }

  get #used(): number {
    return this.#startOf(this.#size);
  }

  #startOf(index: number): number {
    return index === 0 ? 0 : this.#ends[2 * index - 1]!;
  }

  #keyAt(index: number): RowKey {
    return toLatin1(this.#bytes, this.#startOf(index), this.#ends[2 * index]);
  }

  #compareKey(index: number, key: RowKey): number {
    const bytes = this.#bytes;
    const start = this.#startOf(index);
    const length = this.#ends[2 * index]! - start;
    const common = Math.min(length, key.length);
    for (let i = 0; i < common; i++) {
      const difference = bytes[start + i]! - key.charCodeAt(i);
      if (difference !== 0) return difference;
    }
    return length - key.length;
  }

  /** Moves what follows `end`, so that there are `length` bytes between `start` and it. */
  #resize(start: number, end: number, length: number): void {
    const used = this.#used;
    const needed = used + length - (end - start);
    if (needed > this.#bytes.length) {
      const larger = new Uint8Array(Math.ceil(needed * 1.25));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    if (end < used) this.#bytes.copyWithin(start + length, end, used);
  }

  /** Corrects the ends of the rows from `index` on. */
  #moveEnds(index: number, distance: number): void {
    if (distance === 0) return;
    for (let i = 2 * index; i < 2 * this.#size; i++) this.#ends[i]! += distance;
  }
}
