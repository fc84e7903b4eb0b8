import { assert, copy, viewOf } from '@kontiki/std';
import type { LeafBuilder } from './leaf-builder.js';
import { LeafSizer } from './leaf-sizer.js';
import { BUCKET_BYTES, ELEMENT_BYTES, HEADER_BYTES, MAX_COUNT, MIN_SPLIT_COUNT, writeU64 } from './page.js';
import type { BranchElement, PageWriter } from './page-writer.js';
import type { RecordCursor } from './ports.js';

/** A longer record gets a leaf of its own, since readers hold a leaf whole. bbolt needs two elements only in branches. */
export const LONG_RECORD_BYTES: number = 2 ** 20;

/** Maximum lengths of pages with more than two elements. */
export interface FillBytes {
  readonly leaf: number;
  readonly branch: number;
}

/** The unwritten pages of one level of branches. */
interface Level {
  /** A full page. It is not written yet, because the last page may need one of its elements. */
  full: BranchElement[] | undefined;
  /** The page that takes more elements. */
  open: BranchElement[];
  openBytes: number;
  /** At least one page of this level was written. */
  written: boolean;
}

/**
 * Writes a tree from elements in order of their keys: leaves, and the branches above them when these are full. Keeps one leaf, and two
 * branches per level, in memory.
 *
 * All pages except the last of a level are filled to the threshold. Every branch has at least two children, because bbolt cannot delete
 * from one with fewer.
 */
export class TreeWriter {
  readonly #pages: PageWriter;
  readonly #fill: FillBytes;
  readonly #levels: Level[] = [];
  readonly #leaf: LeafBuilder | LeafSizer;

  constructor(pages: PageWriter, fill: FillBytes, leaf: LeafBuilder | LeafSizer) {
    this.#leaf = leaf;
    this.#pages = pages;
    this.#fill = fill;
  }

  /** Copies key and value. Keys must ascend. */
  add(key: Uint8Array, value: Uint8Array, isBucket = false): void {
    this.#closeLeafIfFull(key.length + value.length);
    this.#leaf.add(key, value, isBucket);
  }

  /** Like {@link add} for a record above {@link LONG_RECORD_BYTES}, which is copied piece by piece as it is written. */
  async addLong(key: Uint8Array, value: Uint8Array): Promise<void> {
    if (this.#leaf.count > 0) this.#closeLeaf();
    this.#addBranch(0, { key: copy(key), child: await this.#pages.leafOf(key, value) });
  }

  /** Like {@link add} with the record of a cursor, for a tree that is only measured. */
  measure(record: RecordCursor): void {
    const leaf = this.#leaf;
    assert(leaf instanceof LeafSizer, 'a leaf that is written needs the value');
    const dataBytes = (record.keyBytes ?? record.key.length) + record.valueBytes;
    const isLong = dataBytes > LONG_RECORD_BYTES;
    if (isLong && leaf.count > 0) this.#closeLeaf();
    this.#closeLeafIfFull(dataBytes);
    leaf.measure(record, dataBytes);
    if (isLong) this.#closeLeaf();
  }

  #closeLeafIfFull(dataBytes: number): void {
    const { count, bytes } = this.#leaf;
    if (isFull(count, bytes + ELEMENT_BYTES + dataBytes, this.#fill.leaf)) this.#closeLeaf();
  }

  /**
   * Ends the tree of a bucket.
   * @returns the bucket as a value: its root page or, like bbolt up to a quarter of a page, its complete content
   */
  finishBucket(): Uint8Array {
    if (this.#levels.length === 0 && this.#leaf.bytes <= this.#pages.pageSize / 4) {
      const value = new Uint8Array(BUCKET_BYTES + this.#leaf.bytes);
      const [head, data] = this.#leaf.close(0, 0);
      value.set(head, BUCKET_BYTES);
      value.set(data, BUCKET_BYTES + head.length);
      return value;
    }
    const value = new Uint8Array(BUCKET_BYTES);
    writeU64(viewOf(value), 0, this.finish());
    return value;
  }

  /** Ends the tree. @returns its root page */
  finish(): number {
    if (this.#leaf.count > 0 || this.#levels.length === 0) this.#closeLeaf();
    for (let depth = 0; ; depth++) {
      const level = this.#levels[depth]!;
      const [first] = level.open;
      if (!level.written && level.full === undefined && level.open.length === 1) return first!.child;
      balanceLast(level);
      if (level.full !== undefined) this.#writeBranch(depth, level.full);
      this.#writeBranch(depth, level.open);
    }
  }

  #closeLeaf(): void {
    // Only the leaf of an empty tree is empty. It is the root, so no branch needs its key.
    const key = this.#leaf.firstKey;
    this.#addBranch(0, { key, child: this.#pages.leaf(this.#leaf) });
  }

  #addBranch(depth: number, element: BranchElement): void {
    const level = (this.#levels[depth] ??= { full: undefined, open: [], openBytes: HEADER_BYTES, written: false });
    const bytes = ELEMENT_BYTES + element.key.length;
    if (isFull(level.open.length, level.openBytes + bytes, this.#fill.branch)) {
      if (level.full !== undefined) this.#writeBranch(depth, level.full);
      level.full = level.open;
      level.open = [];
      level.openBytes = HEADER_BYTES;
    }
    level.open.push(element);
    level.openBytes += bytes;
  }

  #writeBranch(depth: number, elements: readonly BranchElement[]): void {
    this.#levels[depth]!.written = true;
    this.#addBranch(depth + 1, { key: elements[0]!.key, child: this.#pages.branch(elements) });
  }
}

function isFull(count: number, bytesThen: number, threshold: number): boolean {
  return count >= MIN_SPLIT_COUNT && (bytesThen > threshold || count === MAX_COUNT);
}

/** Moves or merges elements if the last branch of a level has a single child. */
function balanceLast(level: Level): void {
  const { full, open } = level;
  if (full === undefined || open.length >= MIN_SPLIT_COUNT) return;
  if (full.length > MIN_SPLIT_COUNT) {
    open.unshift(full.pop()!);
  } else {
    level.open = [...full, ...open];
    level.full = undefined;
  }
}
