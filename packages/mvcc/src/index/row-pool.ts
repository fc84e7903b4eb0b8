import { uncountedMemory } from '../uncounted-memory.js';
import { MAX_WIDTH } from './btree-node.js';
import { ROW } from './generations.js';

const ROWS_NUMBERS = MAX_WIDTH * ROW;
const ROWS_BYTES = ROWS_NUMBERS * Float64Array.BYTES_PER_ELEMENT;
/** Leaves per block. */
const BLOCK_LEAVES = 64;

/**
 * Memory for the rows of the leaves of one tree, in blocks: a buffer for each leaf would take longer to allocate.
 *
 * Invariant: `#blocks` has the free rows of every block, and `#available` those blocks that have some.
 */
export class RowPool {
  readonly #blocks = new Map<ArrayBufferLike, Float64Array[]>();
  readonly #available = new Set<Float64Array[]>();

  /** @returns rows with any content */
  take(): Float64Array {
    const [free = this.#addBlock()] = this.#available;
    const rows = free.pop()!;
    if (free.length === 0) this.#available.delete(free);
    return rows;
  }

  /** @returns `rows` if they are from {@link take}; otherwise a copy that is, with room for a full leaf */
  adopt(rows: Float64Array): Float64Array {
    if (this.#blocks.has(rows.buffer)) return rows;
    const copy = this.take();
    copy.set(rows);
    return copy;
  }

  /** @param rows  they must not be used any more; ignored unless they are from {@link take} */
  release(rows: Float64Array): void {
    const free = this.#blocks.get(rows.buffer);
    if (free === undefined) return;
    free.push(rows);
    this.#available.add(free);
    if (free.length < BLOCK_LEAVES || this.#available.size === 1) return;
    this.#blocks.delete(rows.buffer);
    this.#available.delete(free);
  }

  #addBlock(): Float64Array[] {
    const memory = uncountedMemory(BLOCK_LEAVES * ROWS_BYTES);
    const free = Array.from(
      { length: BLOCK_LEAVES },
      (_, i) => new Float64Array(memory, (BLOCK_LEAVES - 1 - i) * ROWS_BYTES, ROWS_NUMBERS),
    );
    this.#blocks.set(memory, free);
    this.#available.add(free);
    return free;
  }
}
