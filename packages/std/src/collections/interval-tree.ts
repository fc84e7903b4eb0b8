import { assert } from '../checks/assert.js';
import { RangeRows } from './range-rows.js';
import { NO_ROW } from './typed-columns.js';

/**
 * Half-open ranges of latin1 strings with values, for example watchers or permissions by key range. An `end` of
 * undefined is greater than every string. `add` and `delete` take O(log n), `stab` O(log n + hits).
 */
export class IntervalTree<V> {
  /** One row for each distinct range. */
  readonly #ranges = new RangeRows();
  readonly #freeRows: number[] = [];
  /** By row. Nearly all ranges have a single value, which needs no set. */
  readonly #singles: (V | undefined)[] = [];
  readonly #several = new Map<number, Set<V>>();
  #size = 0;

  /** Number of values of all ranges. */
  get size(): number {
    return this.#size;
  }

  /** The range must not be empty and must not have this value yet. */
  add(start: string, end: string | undefined, value: V): void {
    assert(end === undefined || start < end, 'an interval must not be empty');
    let row = this.#rowOf(start, end);
    if (row === NO_ROW) {
      row = this.#freeRows.pop() ?? this.#singles.length;
      this.#ranges.add(row, { start, end: end ?? null, single: false });
      this.#singles[row] = value;
    } else {
      const values = this.#several.get(row) ?? new Set([this.#singles[row] as V]);
      assert(!values.has(value), 'the range already has this value');
      this.#several.set(row, values.add(value));
      this.#singles[row] = undefined;
    }
    this.#size++;
  }

  /** @returns false if the range did not have the value */
  delete(start: string, end: string | undefined, value: V): boolean {
    const row = this.#rowOf(start, end);
    const values = this.#several.get(row);
    if (row === NO_ROW || !(values?.delete(value) ?? this.#singles[row] === value)) return false;
    this.#size--;
    if (values !== undefined && values.size > 0) return true;
    this.#ranges.delete(row);
    this.#several.delete(row);
    this.#singles[row] = undefined;
    this.#freeRows.push(row);
    return true;
  }

  /** Calls `visit` with every value whose range contains the point. `visit` must not change the tree. */
  forEachAt(point: string, visit: (value: V) => void): void {
    this.#ranges.forEachAt(point, (row) => {
      for (const value of this.#valuesAt(row)) visit(value);
    });
  }

  /** The values of exactly this range. Valid until the next change. */
  valuesOf(start: string, end: string | undefined): Iterable<V> {
    const row = this.#rowOf(start, end);
    return row === NO_ROW ? [] : this.#valuesAt(row);
  }

  /** All values whose range contains the point. The result does not change with the tree. */
  stab(point: string): Iterable<V> {
    return this.overlapping(point, `${point}\0`);
  }

  /** All values whose range overlaps `[start, end)`. The result does not change with the tree. */
  overlapping(start: string, end: string | undefined): Iterable<V> {
    const rows = end === undefined || start < end ? this.#ranges.overlapping(start, end ?? null) : [];
    return rows.flatMap((row) => [...this.#valuesAt(row)]);
  }

  #rowOf(start: string, end: string | undefined): number {
    return this.#ranges.find({ start, end: end ?? null, single: false }, () => true);
  }

  #valuesAt(row: number): Iterable<V> {
    return this.#several.get(row) ?? [this.#singles[row] as V];
  }
}
