import { toLatin1 } from '@kontiki/std';
import type { Columns } from '../column-codec.js';
import type { Key } from '../types.js';
import { Leaf, MAX_WIDTH, sumLeaf } from './btree-node.js';
import { ROW } from './generations.js';
import { OLDER_VERSIONS } from './leaf-codec.js';
import { LeafHistory } from './leaf-history.js';
import { appendAll, type Older } from './older-versions.js';
import { RowPool } from './row-pool.js';

/**
 * Older versions are always copied. A part that has a larger share of them is not worth keeping. Their counts alone are
 * a sixth of a leaf in which a single key has one.
 */
const MAX_KEPT_OLDER_SHARE = 1 / 3;

/**
 * Decodes the parts of an `IndexEncoder`: see leaf-codec.ts.
 *
 * Leaves stay in their part if it may be kept. A copy needs fresh memory, and its page faults would take longer than all the rest.
 */
export class IndexDecoder {
  readonly leaves: Leaf[] = [];
  /** Those of the leaves that were copied. */
  readonly rows: RowPool = new RowPool();
  /** Older versions of a key whose leaf follows. */
  #older: Older | undefined;
  #key: Key | undefined;

  /** @param keep  see `Backend.loadIndexCache` */
  add(part: Uint8Array, columns: Columns, keep?: () => void): void {
    const { numbers, textAt } = columns;
    if (numbers[0] === OLDER_VERSIONS) {
      this.#older = appendAll(numbers[1] === 1 ? this.#older : undefined, numbers.subarray(2));
      this.#key = toLatin1(part, textAt);
      return;
    }
    const first = this.leaves.length;
    const isKept = keep !== undefined && olderNumbersIn(numbers) <= numbers.length * MAX_KEPT_OLDER_SHARE;
    if (isKept) keep();
    this.#decodeLeaves(part, columns, isKept);
    const leaf = this.leaves[first];
    // Otherwise the key was removed meanwhile.
    if (this.#older !== undefined && this.#older.length > 0 && leaf?.keyAt(0) === this.#key) {
      leaf!.history ??= new LeafHistory(MAX_WIDTH);
      leaf!.history.set(0, appendAll(this.#older, leaf!.history.get(0) ?? []));
      sumLeaf(leaf!);
    }
    this.#older = undefined;
  }

  #decodeLeaves(part: Uint8Array, { numbers, textAt }: Columns, isKept: boolean): void {
    const text = isKept ? part.subarray(textAt) : part.slice(textAt);
    const lengths = isKept ? numbers : new Uint32Array(numbers.length / (ROW + 1));
    let keyAt = 0;
    let keys = 0;
    for (let at = 0; at < numbers.length;) {
      const count = numbers[at++]!;
      const hasOlder = numbers[at++] === 1;
      const rows = numbers.subarray(at, (at += count * ROW));
      const packed = { text, textAt: keyAt, lengths, lengthsAt: isKept ? at : keys, count };
      const leaf = new Leaf(isKept ? rows : this.rows.adopt(rows), packed);
      if (!isKept) lengths.set(numbers.subarray(at, at + count), keys);
      keys += count;
      for (const end = at + count; at < end; at++) keyAt += numbers[at]!;
      if (hasOlder) {
        leaf.history = new LeafHistory(MAX_WIDTH);
        for (let i = 0; i < count; i++) {
          const length = numbers[at++]!;
          leaf.history.load(i, numbers, at, at + length);
          at += length;
        }
      }
      sumLeaf(leaf);
      this.leaves.push(leaf);
    }
  }
}

/** @returns how many of the numbers of a part with leaves describe older versions */
function olderNumbersIn(numbers: Float64Array): number {
  let older = 0;
  for (let at = 0; at < numbers.length;) {
    const count = numbers[at++]!;
    const hasOlder = numbers[at++] === 1;
    at += count * (ROW + 1);
    const start = at;
    if (hasOlder) for (let i = 0; i < count; i++) at += 1 + numbers[at]!;
    older += at - start;
  }
  return older;
}
