/* The nodes of the B-tree. Their sums `live`, `stale` and `newest` are explained in btree.ts. */
import type { Key } from '../types.js';
import { lowerBound } from './binary-search.js';
import type { EncodedLeaf } from './encoded-leaf.js';
import { CODE, CREATED, isTombstoneCode, MAIN, ROW, VERSION } from './generations.js';
import { LeafHistory } from './leaf-history.js';
import {
  hasPackedKeyAt,
  lengthBetween,
  type PackedKeys,
  packedKeyAt,
  packedLowerBound,
  unpackKeys,
} from './packed-keys.js';

/** Maximum number of entries of a leaf, and of children of a branch. */
export const MAX_WIDTH = 64;

export class Leaf {
  #keys: Key[] = [];
  /** Replaces `#keys` until all of them are needed. */
  #packed: PackedKeys | undefined;
  /** From a `RowPool`, or still where they were loaded, without room for more. */
  rows: Float64Array;
  /** The older versions of its entries; undefined if there are none. */
  history: LeafHistory | undefined = undefined;
  live = 0;
  stale = 0;
  newest = 0;
  /** Written by `EncodedLeafCache`, and removed by every change. */
  encoded: EncodedLeaf | undefined = undefined;

  constructor(rows: Float64Array, packed?: PackedKeys) {
    this.rows = rows;
    this.#packed = packed;
  }

  /** All keys, for a read: packed ones stay packed. */
  readKeys(): readonly Key[] {
    return this.#packed === undefined ? this.#keys : unpackKeys(this.#packed);
  }

  /** The length of all keys together. */
  get keyBytes(): number {
    const packed = this.#packed;
    return packed ? lengthBetween(packed, 0, packed.count) : this.#keys.reduce((sum, key) => sum + key.length, 0);
  }

  /** Unpacks all keys for good, to add or remove one. Looking for one of them, or changing its versions, needs only the methods below. */
  get keys(): Key[] {
    if (this.#packed !== undefined) {
      this.#keys = unpackKeys(this.#packed);
      this.#packed = undefined;
    }
    return this.#keys;
  }

  set keys(keys: Key[]) {
    this.#keys = keys;
    this.#packed = undefined;
  }

  /** Undefined if the keys are strings. */
  get packed(): PackedKeys | undefined {
    return this.#packed;
  }

  /** Releases the strings. @param packed  the same keys */
  pack(packed: PackedKeys): void {
    this.#keys = [];
    this.#packed = packed;
  }

  /** Number of keys. */
  get width(): number {
    return this.#packed?.count ?? this.#keys.length;
  }

  /** @returns undefined if there is no such entry */
  keyAt(index: number): Key | undefined {
    return this.#packed === undefined ? this.#keys[index] : packedKeyAt(this.#packed, index);
  }

  hasKeyAt(index: number, key: Key): boolean {
    return this.#packed === undefined ? this.#keys[index] === key : hasPackedKeyAt(this.#packed, index, key);
  }

  /** @returns the index of the first key >= `key` */
  lowerBound(key: Key): number {
    return this.#packed === undefined ? lowerBound(this.#keys, key) : packedLowerBound(this.#packed, key);
  }
}

export class Branch {
  children: Node[] = [];
  bounds: Key[] = [];
  live = 0;
  stale = 0;
  newest = 0;
}

export type Node = Leaf | Branch;

export function writeRow(
  rows: Float64Array,
  at: number,
  main: number,
  code: number,
  created: number,
  version: number,
): void {
  const row = at * ROW;
  rows[row + MAIN] = main;
  rows[row + CODE] = code;
  rows[row + CREATED] = created;
  rows[row + VERSION] = version;
}

export function addToSums(node: Node, live: number, stale: number, newest: number): void {
  node.live += live;
  node.stale += stale;
  if (newest > node.newest) node.newest = newest;
}

/** Computes the sums of a leaf from its entries. */
export function sumLeaf(leaf: Leaf): void {
  const { rows, history, width } = leaf;
  let dead = 0;
  let older = 0;
  let newest = 0;
  for (let at = 0; at < width; at++) {
    if (isTombstoneCode(rows[at * ROW + CODE]!)) dead++;
    newest = Math.max(newest, rows[at * ROW + MAIN]!);
    if (history !== undefined) older += history.count(at);
  }
  leaf.live = width - dead;
  leaf.stale = dead + older;
  leaf.newest = newest;
}

/** @returns the first entry from `from` on that has older versions or is deleted; the leaf's width if there is none */
export function firstStaleFrom({ rows, history, width }: Leaf, from: number): number {
  let at = from;
  while (at < width && !history?.count(at) && !isTombstoneCode(rows[at * ROW + CODE]!)) at++;
  return at;
}

export function sumBranch(branch: Branch): void {
  branch.live = 0;
  branch.stale = 0;
  branch.newest = 0;
  for (const child of branch.children) addToSums(branch, child.live, child.stale, child.newest);
}

export function widthOf(node: Node, isLeaf: boolean): number {
  return isLeaf ? (node as Leaf).width : (node as Branch).children.length;
}

/** Merges `children[index + 1]` into its left neighbour, whose rows must have room. */
export function mergeWithNext(parent: Branch, index: number, areLeaves: boolean): void {
  const left = parent.children[index]!;
  const right = parent.children[index + 1]!;
  const bound = parent.bounds[index]!;
  parent.children.splice(index + 1, 1);
  parent.bounds.splice(index, 1);
  if (areLeaves) mergeLeaves(left as Leaf, right as Leaf);
  else {
    (left as Branch).children.push(...(right as Branch).children);
    (left as Branch).bounds.push(bound, ...(right as Branch).bounds);
  }
  addToSums(left, right.live, right.stale, right.newest);
}

function mergeLeaves(left: Leaf, right: Leaf): void {
  left.encoded = undefined;
  const count = left.keys.length;
  left.rows.set(right.rows.subarray(0, right.keys.length * ROW), count * ROW);
  if (right.history !== undefined) {
    left.history ??= new LeafHistory(MAX_WIDTH);
    left.history.take(right.history, 0, right.keys.length, count);
  }
  left.keys.push(...right.keys);
}
