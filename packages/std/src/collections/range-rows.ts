import { PagedArray } from './paged-array.js';
import { growColumn, INITIAL_LENGTH, NO_ROW } from './typed-columns.js';

/** A half-open range of latin1 strings. */
export interface RowRange {
  readonly start: string;
  /** `null`: no upper bound. */
  readonly end: string | null;
  /** It contains only `start`. */
  readonly single: boolean;
}

/** Stored as the end of a single-key range. No other range ends there. */
const SINGLE = '';

/**
 * Rows of a table by key range. They are in typed arrays, since objects would take too much memory for very many rows.
 *
 * Single-key ranges are in a hash map; rows with the same key are linked by `#left`. The other ranges form an interval tree: an AVL tree in
 * order of (start, end, row) in which every row knows the one in its subtree that ends last (Cormen et al., "Introduction to Algorithms",
 * §14.3).
 */
export class RangeRows {
  readonly #byKey = new Map<string, number>();
  readonly #starts = new PagedArray<string>();
  /** `null`: no upper bound. */
  readonly #ends = new PagedArray<string | null>();
  #left = new Int32Array(INITIAL_LENGTH);
  #right = new Int32Array(INITIAL_LENGTH);
  /** The row of the subtree with the highest end. */
  #last = new Int32Array(INITIAL_LENGTH);
  #heights = new Uint8Array(INITIAL_LENGTH);
  #root = NO_ROW;

  /** The row must not have a range yet. */
  add(row: number, { start, end, single }: RowRange): void {
    if (row >= this.#left.length) this.#grow(row + 1);
    this.#starts.set(row, start);
    this.#ends.set(row, single ? SINGLE : end);
    if (single) {
      this.#left[row] = this.#byKey.get(start) ?? NO_ROW;
      this.#byKey.set(start, row);
    } else this.#root = this.#insert(this.#root, row);
  }

  /** The row must have a range. */
  delete(row: number): void {
    const start = this.#starts.get(row)!;
    if (this.#endOf(row) !== SINGLE) this.#root = this.#remove(this.#root, row);
    else this.#deleteSingle(start, row);
    this.#starts.set(row, SINGLE);
    this.#ends.set(row, SINGLE);
  }

  rangeOf(row: number): RowRange {
    const start = this.#starts.get(row)!;
    const end = this.#endOf(row);
    return end === SINGLE ? { start, end: `${start}\0`, single: true } : { start, end, single: false };
  }

  /** @returns the first row with exactly this range that `matches`, or {@link NO_ROW} */
  find({ start, end, single }: RowRange, matches: (row: number) => boolean): number {
    if (!single) return this.#find(this.#root, start, end, matches);
    let row = this.#byKey.get(start) ?? NO_ROW;
    while (row !== NO_ROW && !matches(row)) row = this.#left[row]!;
    return row;
  }

  /** Calls `visit` with every row whose range contains the key. `visit` must not change the index. */
  forEachAt(key: string, visit: (row: number) => void): void {
    // Even an empty map would hash the key.
    const first = this.#byKey.size === 0 ? undefined : this.#byKey.get(key);
    for (let row = first ?? NO_ROW; row !== NO_ROW; row = this.#left[row]!) visit(row);
    this.#visit(this.#root, key, key, true, visit);
  }

  /** The rows whose ranges overlap one that is not empty, in order. Those of single keys are left out. */
  overlapping(start: string, end: string | null): readonly number[] {
    const rows: number[] = [];
    this.#visit(this.#root, start, end, false, (row) => rows.push(row));
    return rows;
  }

  #endOf(row: number): string | null {
    return this.#ends.get(row) as string | null;
  }

  #grow(rows: number): void {
    const length = Math.max(rows, this.#left.length * 2);
    this.#left = growColumn(this.#left, length);
    this.#right = growColumn(this.#right, length);
    this.#last = growColumn(this.#last, length);
    this.#heights = growColumn(this.#heights, length);
  }

  #deleteSingle(key: string, row: number): void {
    const first = this.#byKey.get(key)!;
    const next = this.#left[row]!;
    if (first !== row) {
      let before = first;
      while (this.#left[before] !== row) before = this.#left[before]!;
      this.#left[before] = next;
    } else if (next === NO_ROW) this.#byKey.delete(key);
    else this.#byKey.set(key, next);
  }

  /** @returns a negative number if the range sorts before that of the row, 0 if they are equal */
  #compare(start: string, end: string | null, row: number): number {
    const other = this.#starts.get(row)!;
    if (start !== other) return start < other ? -1 : 1;
    const otherEnd = this.#endOf(row);
    return end === otherEnd ? 0 : isBelow(end, otherEnd) ? -1 : 1;
  }

  #isBefore(row: number, other: number): boolean {
    const order = this.#compare(this.#starts.get(row)!, this.#endOf(row), other);
    return order === 0 ? row < other : order < 0;
  }

  #insert(node: number, row: number): number {
    if (node === NO_ROW) {
      this.#left[row] = this.#right[row] = NO_ROW;
      this.#update(row);
      return row;
    }
    if (this.#isBefore(row, node)) this.#left[node] = this.#insert(this.#left[node]!, row);
    else this.#right[node] = this.#insert(this.#right[node]!, row);
    return this.#balance(node);
  }

  #remove(node: number, row: number): number {
    const left = this.#left[node]!;
    const right = this.#right[node]!;
    if (node === row) {
      if (left === NO_ROW) return right;
      if (right === NO_ROW) return left;
      let next = right;
      while (this.#left[next] !== NO_ROW) next = this.#left[next]!;
      this.#right[next] = this.#remove(right, next);
      this.#left[next] = left;
      return this.#balance(next);
    }
    if (this.#isBefore(row, node)) this.#left[node] = this.#remove(left, row);
    else this.#right[node] = this.#remove(right, row);
    return this.#balance(node);
  }

  /** Balances a node whose subtrees are balanced and differ in height by at most two. */
  #balance(node: number): number {
    const left = this.#left[node]!;
    const right = this.#right[node]!;
    const difference = this.#heightOf(left) - this.#heightOf(right);
    if (difference > 1) {
      if (this.#heightOf(this.#left[left]!) < this.#heightOf(this.#right[left]!)) {
        this.#left[node] = this.#rotate(left, this.#right, this.#left);
      }
      return this.#rotate(node, this.#left, this.#right);
    }
    if (difference < -1) {
      if (this.#heightOf(this.#right[right]!) < this.#heightOf(this.#left[right]!)) {
        this.#right[node] = this.#rotate(right, this.#left, this.#right);
      }
      return this.#rotate(node, this.#right, this.#left);
    }
    this.#update(node);
    return node;
  }

  /** Rotates the child on the side `from` up. @returns that child */
  #rotate(node: number, from: Int32Array, to: Int32Array): number {
    const up = from[node]!;
    from[node] = to[up]!;
    to[up] = node;
    this.#update(node);
    this.#update(up);
    return up;
  }

  #heightOf(node: number): number {
    return node === NO_ROW ? 0 : this.#heights[node]!;
  }

  /** Recomputes height and `#last` of a node from its children. */
  #update(node: number): void {
    const left = this.#left[node]!;
    const right = this.#right[node]!;
    this.#heights[node] = 1 + Math.max(this.#heightOf(left), this.#heightOf(right));
    let last = node;
    if (left !== NO_ROW) last = this.#endsLater(last, this.#last[left]!);
    if (right !== NO_ROW) last = this.#endsLater(last, this.#last[right]!);
    this.#last[node] = last;
  }

  #endsLater(row: number, other: number): number {
    return isBelow(this.#endOf(row), this.#endOf(other)) ? other : row;
  }

  #find(node: number, start: string, end: string | null, matches: (row: number) => boolean): number {
    if (node === NO_ROW) return NO_ROW;
    const order = this.#compare(start, end, node);
    if (order !== 0) return this.#find(order < 0 ? this.#left[node]! : this.#right[node]!, start, end, matches);
    const before = this.#find(this.#left[node]!, start, end, matches);
    if (before !== NO_ROW) return before;
    return matches(node) ? node : this.#find(this.#right[node]!, start, end, matches);
  }

  /** Visits the ranges that overlap the one from `key` to `end`. */
  #visit(from: number, key: string, end: string | null, includesEnd: boolean, visit: (row: number) => void): void {
    let node = from;
    // If no range of the subtree ends above the key, none overlaps.
    while (node !== NO_ROW && isBelow(key, this.#endOf(this.#last[node]!))) {
      this.#visit(this.#left[node]!, key, end, includesEnd, visit);
      // The ranges on the right start even later.
      const start = this.#starts.get(node)!;
      if (end !== null && (includesEnd ? end < start : end <= start)) return;
      if (isBelow(key, this.#endOf(node))) visit(node);
      node = this.#right[node]!;
    }
  }
}

/** Compares upper bounds; `null` is none, above all keys. */
function isBelow(a: string | null, b: string | null): boolean {
  return a !== null && (b === null || a < b);
}
