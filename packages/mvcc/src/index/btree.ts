/*
 * An ordered map from key to its newest version (the head) and the older ones: a B-tree whose nodes have sums over their subtrees.
 *
 *   live    keys whose head is a put           -> a range is counted along its two edges
 *   stale   older versions and tombstone heads -> a compaction visits only subtrees that it can shrink
 *   newest  upper bound of the heads' main revisions -> where newest <= revision, the state at that revision is the current one
 *
 * A leaf can have an encoded form, which every change of the leaf removes.
 *
 * All leaves have the same depth, so nodes need no type tag. A node that shrinks is merged with a neighbour if both fit into one; empty
 * nodes are removed.
 *
 * Invariant: all keys below children[i] < bounds[i] <= all keys below children[i + 1].
 */
import { assert } from '@kontiki/std';
import type { Key } from '../types.js';
import { upperBound } from './binary-search.js';
import {
  addToSums,
  Branch,
  firstStaleFrom,
  Leaf,
  MAX_WIDTH,
  mergeWithNext,
  type Node,
  sumBranch,
  sumLeaf,
  widthOf,
  writeRow,
} from './btree-node.js';
import { type Visitor, walk } from './btree-walk.js';
import { CODE, isTombstoneCode, MAIN, ROW } from './generations.js';
import { KeyStrings } from './key-strings.js';
import { LeafHistory } from './leaf-history.js';
import { type Older, removeNewest } from './older-versions.js';
import { hashOfKey, NO_HINT, PathHints } from './path-hints.js';
import { RowPool } from './row-pool.js';

/** Two neighbours are merged if they have no more entries or children together. */
const MAX_MERGED_WIDTH = 48;

/** There is no current entry. */
const NO_ENTRY = -1;

/** A path as a number has so many bits for each index, the lowest for that in the root. */
const INDEX_BITS = Math.log2(MAX_WIDTH);
/** A lower tree stays in the processor's cache. */
const MIN_HINTED_HEIGHT = 2;

export class BTree {
  #root: Node;
  /** Number of branches above a leaf. */
  #height = 0;
  #size = 0;
  /** The path to the current entry: branches, and the index of the child in each. */
  readonly #path: Branch[] = [];
  readonly #childIndexes: number[] = [];
  /** The current entry, set by `find` and `findStale`, and its index in the leaf. Valid until the next insert or remove. */
  leaf: Leaf;
  at = 0;
  readonly #chunkLength: number | undefined;
  /** Of all leaves. */
  readonly #rows: RowPool;
  #hints: PathHints | undefined;
  readonly strings: KeyStrings = new KeyStrings();

  /** @param chunkLength  see older-versions.ts */
  constructor(chunkLength?: number, rows: RowPool = new RowPool()) {
    this.#chunkLength = chunkLength;
    this.#rows = rows;
    this.leaf = new Leaf(rows.take());
    this.#root = this.leaf;
  }

  /**
   * @param leaves  all leaves of another tree, in order, with their sums. None may be empty, except for a single one.
   * @param rows  of the leaves
   */
  static fromLeaves(leaves: readonly Leaf[], rows: RowPool): BTree {
    const tree = new BTree(undefined, rows);
    let nodes: readonly Node[] = leaves;
    let firsts: readonly Key[] = leaves.map((leaf) => leaf.keyAt(0)!);
    for (const leaf of leaves) tree.#size += leaf.width;
    for (; nodes.length > 1; tree.#height++) {
      const branches: Branch[] = [];
      for (let from = 0; from < nodes.length; from += MAX_WIDTH) {
        const branch = new Branch();
        branch.children = nodes.slice(from, from + MAX_WIDTH);
        branch.bounds = firsts.slice(from + 1, from + branch.children.length);
        sumBranch(branch);
        branches.push(branch);
      }
      firsts = branches.map((_, i) => firsts[i * MAX_WIDTH]!);
      nodes = branches;
    }
    if (nodes.length === 1) tree.#root = nodes[0]!;
    tree.leaf = leaves[0] ?? tree.leaf;
    tree.at = NO_ENTRY;
    return tree;
  }

  /** Number of keys, including deleted ones. */
  get size(): number {
    return this.#size;
  }

  get root(): Readonly<Pick<Leaf, 'live' | 'stale' | 'newest'>> {
    return this.#root;
  }

  /** Makes the key the current entry. @returns false if it does not exist: then the current entry is where it belongs */
  find(key: Key): boolean {
    // Writes mostly follow a read of the same key.
    if (this.at !== NO_ENTRY && this.leaf.hasKeyAt(this.at, key)) return true;
    if (this.#height < MIN_HINTED_HEIGHT) return this.#search(key);
    const hints = (this.#hints ??= new PathHints());
    const hash = hashOfKey(key);
    const hint = hints.get(hash);
    if (hint !== NO_HINT && this.#follow(hint, key)) return true;
    if (!this.#search(key)) return false;
    let path = this.at;
    for (let level = this.#height - 1; level >= 0; level--) path = (path << INDEX_BITS) | this.#childIndexes[level]!;
    hints.set(hash, path);
    return true;
  }

  /** Makes the entry at the end of a path the current one. @returns false unless it has this key: then a search must follow */
  #follow(path: number, key: Key): boolean {
    let node = this.#root;
    let rest = path;
    for (let level = 0; level < this.#height; level++, rest >>>= INDEX_BITS) {
      const branch = node as Branch;
      const child = rest & (MAX_WIDTH - 1);
      if (child >= branch.children.length) return false;
      this.#path[level] = branch;
      this.#childIndexes[level] = child;
      node = branch.children[child]!;
    }
    this.leaf = node as Leaf;
    this.at = rest;
    return this.leaf.hasKeyAt(rest, key);
  }

  #search(key: Key): boolean {
    let node = this.#root;
    for (let level = 0; level < this.#height; level++) {
      const branch = node as Branch;
      const child = upperBound(branch.bounds, key);
      this.#path[level] = branch;
      this.#childIndexes[level] = child;
      node = branch.children[child]!;
    }
    this.leaf = node as Leaf;
    this.at = this.leaf.lowerBound(key);
    return this.leaf.hasKeyAt(this.at, key);
  }

  /** Makes an entry the current one, without a search if its leaf has the current one. */
  moveTo(leaf: Leaf, at: number): void {
    if (this.leaf !== leaf || this.at === NO_ENTRY) this.#search(leaf.keyAt(at)!);
    this.at = at;
  }

  /** Like {@link find}, directly after a `find` or `insert`. Fast if the key follows the current entry. */
  findNext(key: Key): boolean {
    if (this.leaf.packed !== undefined) return this.find(key);
    const { keys } = this.leaf;
    const next = this.at + 1;
    // After a failed `find`, the current entry may be above the key.
    if (next > keys.length || !(keys[this.at]! < key)) return this.find(key);
    if (next < keys.length ? keys[next]! < key : !this.#belongsToLeaf(key)) return this.find(key);
    this.at = next;
    return keys[next] === key;
  }

  /** Whether a key above all keys of the current leaf belongs into it. */
  #belongsToLeaf(key: Key): boolean {
    for (let level = this.#height - 1; level >= 0; level--) {
      const bound = this.#path[level]!.bounds[this.#childIndexes[level]!];
      if (bound !== undefined) return key < bound;
    }
    return true;
  }

  /** Makes the first key at or above `key` the current entry that has older versions or is deleted. @returns false if there is none */
  findStale(key: Key): boolean {
    if (this.#findStaleBelow(this.#root, 0, key)) return true;
    this.at = NO_ENTRY;
    return false;
  }

  /** Like {@link findStale}, for the keys above the current entry. It compares no keys. */
  findNextStale(): boolean {
    this.at = firstStaleFrom(this.leaf, this.at + 1);
    if (this.at < this.leaf.width) return true;
    for (let level = this.#height - 1; level >= 0; level--) {
      if (this.#findStaleFromChild(level, this.#childIndexes[level]! + 1, null)) return true;
    }
    this.at = NO_ENTRY;
    return false;
  }

  /** Adds a key with its first version, directly after a `find` that returned false. */
  insert(key: Key, main: number, code: number, created: number, version: number): void {
    if (this.leaf.width === MAX_WIDTH) {
      this.#splitLeaf();
      this.at = NO_ENTRY;
      this.find(key);
    }
    const { leaf, at } = this;
    const count = leaf.width;
    if (leaf.rows.length === count * ROW) this.moveRows(leaf);
    this.strings.insert(leaf, at, key);
    if (at < count) leaf.rows.copyWithin((at + 1) * ROW, at * ROW, count * ROW);
    leaf.history?.insertEntry(at, count);
    this.#size++;
    writeRow(leaf.rows, at, main, code, created, version);
    const dead = isTombstoneCode(code) ? 1 : 0;
    this.#adjust(1 - dead, dead, main);
  }

  /** Moves the rows of a leaf from where they were loaded to where they can grow. */
  moveRows(leaf: Leaf): void {
    leaf.rows = this.#rows.adopt(leaf.rows);
  }

  /** Adds a newer version to the current entry. */
  push(main: number, code: number, created: number, version: number): void {
    const { leaf, at } = this;
    const oldCode = leaf.rows[at * ROW + CODE]!;
    leaf.history ??= new LeafHistory(MAX_WIDTH);
    leaf.history.append(at, leaf.rows[at * ROW + MAIN]!, oldCode, this.#chunkLength);
    writeRow(leaf.rows, at, main, code, created, version);
    const deletions = (isTombstoneCode(code) ? 1 : 0) - (isTombstoneCode(oldCode) ? 1 : 0);
    this.#adjust(-deletions, 1 + deletions, main);
  }

  /** Reverts the last `push` of the current entry; `created` and `version` are those of the head before it. */
  pop(created: number, version: number): void {
    const { leaf, at } = this;
    const older = leaf.history?.get(at);
    assert(older !== undefined, 'there is an older version');
    const code = older.at(older.length - 1)!;
    const deletions = (isTombstoneCode(code) ? 1 : 0) - (isTombstoneCode(leaf.rows[at * ROW + CODE]!) ? 1 : 0);
    writeRow(leaf.rows, at, older.at(older.length - 2)!, code, created, version);
    this.#setOlder(removeNewest(older));
    this.#adjust(-deletions, deletions - 1, 0);
  }

  /** Replaces the older versions of the current entry by these, which are `removed` fewer. */
  compact(older: Older | undefined, removed: number): void {
    this.#setOlder(older);
    this.#adjust(0, -removed, 0);
    if (this.leaf.stale === 0) this.leaf.history = undefined;
  }

  /** Removes the current entry with all versions. */
  remove(): void {
    const { leaf, at } = this;
    const dead = isTombstoneCode(leaf.rows[at * ROW + CODE]!) ? 1 : 0;
    this.#adjust(dead - 1, -dead - (leaf.history?.count(at) ?? 0), 0);
    leaf.rows.copyWithin(at * ROW, (at + 1) * ROW, leaf.width * ROW);
    leaf.history?.removeEntry(at, leaf.width);
    this.strings.remove(leaf, at);
    this.#size--;
    this.#rebalance();
    this.at = NO_ENTRY;
  }

  /** Visits the leaves with keys in `[start, end)`, in ascending or descending order. */
  walk(start: Key, end: Key | null, visitor: Visitor, backwards = false): void {
    if (end === null || start < end) walk(this.#root, this.#height, start, end, visitor, backwards);
  }

  #findStaleBelow(node: Node, level: number, start: Key | null): boolean {
    if (node.stale === 0) return false;
    if (level === this.#height) {
      const leaf = node as Leaf;
      this.leaf = leaf;
      this.at = firstStaleFrom(leaf, start === null ? 0 : leaf.lowerBound(start));
      return this.at < leaf.width;
    }
    const branch = node as Branch;
    this.#path[level] = branch;
    return this.#findStaleFromChild(level, start === null ? 0 : upperBound(branch.bounds, start), start);
  }

  /** Searches the path's branch at `level`, from its child `first` on. */
  #findStaleFromChild(level: number, first: number, start: Key | null): boolean {
    const { children } = this.#path[level]!;
    for (let i = first; i < children.length; i++) {
      this.#childIndexes[level] = i;
      if (this.#findStaleBelow(children[i]!, level + 1, i === first ? start : null)) return true;
    }
    return false;
  }

  #setOlder(older: Older | undefined): void {
    if (this.leaf.history !== undefined) this.leaf.history.set(this.at, older);
    else assert(older === undefined, 'a leaf without older versions has none to replace');
  }

  /** Adds the differences of a change of the current entry to the sums of its leaf and all branches above. */
  #adjust(live: number, stale: number, newest: number): void {
    this.leaf.encoded = undefined;
    addToSums(this.leaf, live, stale, newest);
    for (let level = 0; level < this.#height; level++) addToSums(this.#path[level]!, live, stale, newest);
  }

  #splitLeaf(): void {
    const { leaf, at } = this;
    const right = new Leaf(this.#rows.take());
    // Insertions in ascending order would leave all leaves half empty: then the full one is not divided.
    const cut = at === MAX_WIDTH ? MAX_WIDTH - 1 : MAX_WIDTH / 2;
    this.strings.unpack(leaf);
    right.keys = leaf.keys.slice(cut);
    leaf.keys = leaf.keys.slice(0, cut);
    right.rows.set(leaf.rows.subarray(cut * ROW));
    if (leaf.history !== undefined) {
      right.history = new LeafHistory(MAX_WIDTH);
      right.history.take(leaf.history, cut, MAX_WIDTH, 0);
    }
    sumLeaf(right);
    leaf.encoded = undefined;
    leaf.live -= right.live;
    leaf.stale -= right.stale;
    this.#addSibling(this.#height, right, right.keys[0]!);
    this.strings.repack(leaf);
    this.strings.repack(right);
  }

  /** Inserts `node` to the right of the current node at `level`; all keys below it are >= `bound`. */
  #addSibling(level: number, node: Node, bound: Key): void {
    if (level === 0) {
      const root = new Branch();
      root.children = [this.#root, node];
      root.bounds = [bound];
      sumBranch(root);
      this.#root = root;
      this.#height++;
      return;
    }
    const parent = this.#path[level - 1]!;
    const index = this.#childIndexes[level - 1]! + 1;
    parent.children.splice(index, 0, node);
    parent.bounds.splice(index - 1, 0, bound);
    if (parent.children.length <= MAX_WIDTH) return;
    const cut = index === MAX_WIDTH ? MAX_WIDTH - 1 : MAX_WIDTH / 2;
    const right = new Branch();
    right.children = parent.children.splice(cut);
    right.bounds = parent.bounds.splice(cut);
    const between = parent.bounds.pop()!;
    sumBranch(right);
    sumBranch(parent);
    this.#addSibling(level - 1, right, between);
  }

  /** After a removal: removes empty nodes on the path, merges small ones with a neighbour, and removes a root with a single child. */
  #rebalance(): void {
    for (let level = this.#height; level > 0; level--) {
      const parent = this.#path[level - 1]!;
      const index = this.#childIndexes[level - 1]!;
      const isLeaf = level === this.#height;
      const size = widthOf(parent.children[index]!, isLeaf);
      if (size === 0) {
        const [empty] = parent.children.splice(index, 1);
        if (isLeaf) this.#rows.release((empty as Leaf).rows);
        if (parent.bounds.length > 0) parent.bounds.splice(Math.max(index - 1, 0), 1);
      } else if (
        index + 1 < parent.children.length &&
        size + widthOf(parent.children[index + 1]!, isLeaf) <= MAX_MERGED_WIDTH
      ) {
        this.#mergeWithNext(parent, index, isLeaf);
      } else if (index > 0 && size + widthOf(parent.children[index - 1]!, isLeaf) <= MAX_MERGED_WIDTH) {
        this.#mergeWithNext(parent, index - 1, isLeaf);
      }
    }
    while (this.#height > 0 && (this.#root as Branch).children.length <= 1) {
      const only = (this.#root as Branch).children[0];
      this.#root = only ?? new Leaf(this.#rows.take());
      this.#height = only === undefined ? 0 : this.#height - 1;
    }
  }

  #mergeWithNext(parent: Branch, index: number, areLeaves: boolean): void {
    const next = parent.children[index + 1]!;
    if (!areLeaves) return mergeWithNext(parent, index, false);
    const leaf = parent.children[index] as Leaf;
    this.moveRows(leaf);
    this.strings.unpack(leaf);
    this.strings.unpack(next as Leaf);
    mergeWithNext(parent, index, true);
    this.#rows.release((next as Leaf).rows);
    this.strings.repack(leaf);
  }
}
