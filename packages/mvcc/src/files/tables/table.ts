import { type Row, type RowKey, TableLeaf } from './table-leaf.js';

export type { Row } from './table-leaf.js';

/**
 * Rows in memory, in key order, with cheap snapshots.
 *
 * Invariant: no leaf is empty, and keys ascend through all leaves.
 */
export class Table {
  #leaves: TableLeaf[] = [];
  /** Leaves that no snapshot refers to: the others are copied before they are changed. */
  #ownLeaves = new Set<TableLeaf>();
  #size = 0;
  #bytes = 0;

  get size(): number {
    return this.#size;
  }

  /** Size of all keys and values. */
  get bytes(): number {
    return this.#bytes;
  }

  get(key: RowKey): Uint8Array | undefined {
    const leaf = this.#leaves[this.#leafOf(key)];
    const index = leaf?.indexOf(key) ?? 0;
    return leaf?.hasKey(index, key) ? leaf.valueAt(index) : undefined;
  }

  set(key: RowKey, value: Uint8Array): void {
    const at = this.#leafOf(key);
    const leaf = this.#writableLeaf(at);
    const index = leaf.indexOf(key);
    if (leaf.hasKey(index, key)) {
      this.#bytes += value.length - leaf.valueLength(index);
      leaf.replaceValue(index, value);
    } else {
      leaf.insert(index, key, value);
      this.#size++;
      this.#bytes += key.length + value.length;
    }
    if (!leaf.isTooLarge) return;
    const right = leaf.split();
    this.#ownLeaves.add(right);
    this.#leaves.splice(at + 1, 0, right);
  }

  delete(key: RowKey): void {
    const at = this.#leafOf(key);
    const index = this.#leaves[at]?.indexOf(key) ?? 0;
    if (!this.#leaves[at]?.hasKey(index, key)) return;
    const leaf = this.#writableLeaf(at);
    this.#size--;
    this.#bytes -= key.length + leaf.valueLength(index);
    leaf.remove(index);
    if (leaf.size > 0) return;
    this.#leaves.splice(at, 1);
    this.#ownLeaves.delete(leaf);
  }

  /** @returns a snapshot of the rows with `start <= key < end`, in order, in chunks */
  rows(start?: RowKey, end?: RowKey): Iterable<readonly Row[]> {
    this.#ownLeaves = new Set();
    return rowsOf(this.#leaves.slice(), start, end);
  }

  #leafOf(key: RowKey): number {
    let low = 0;
    let high = this.#leaves.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#leaves[middle]!.firstKey <= key) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }

  /** @returns the leaf, its copy if a snapshot refers to it, or the first one of an empty table */
  #writableLeaf(at: number): TableLeaf {
    const leaf = this.#leaves[at];
    if (leaf !== undefined && this.#ownLeaves.has(leaf)) return leaf;
    const own = leaf?.copy() ?? new TableLeaf();
    this.#ownLeaves.add(own);
    this.#leaves[at] = own;
    return own;
  }
}

function* rowsOf(
  leaves: readonly TableLeaf[],
  start: RowKey | undefined,
  end: RowKey | undefined,
): Generator<readonly Row[]> {
  for (const leaf of leaves) {
    const from = start === undefined ? 0 : leaf.indexOf(start);
    const to = end === undefined ? leaf.size : leaf.indexOf(end);
    if (from < to) yield Array.from({ length: to - from }, (_, i) => leaf.rowAt(from + i));
  }
}
