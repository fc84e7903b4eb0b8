/* The nodes of the B-tree. Their sums `live`, `stale` and `newest` are explained in btree.ts. */
import { toLatin1 } from '@kontiki/std';
import type { Key } from '../types.js';
import type { EncodedLeaf } from './encoded-leaf.js';
import { CODE, CREATED, isTombstoneCode, MAIN, ROW, VERSION } from './generations.js';
import { LeafHistory } from './leaf-history.js';

/** Maximum number of entries of a leaf, and of children of a branch. */
export const MAX_WIDTH = 64;

/**
 * The keys of a leaf as they are saved and loaded. A string for each takes three times the memory, V8's garbage collector visits each of them again
 * and again, and creating them takes longer than everything else when a large index is loaded. So only leaves that are read have strings.
 */
export interface PackedKeys {
  /** The characters of the keys, one after another, from `textAt` on. Shared with other leaves, like `lengths`. */
  readonly text: Uint8Array;
  readonly textAt: number;
  /** The length of each key, from `lengthsAt` on. */
  readonly lengths: Uint32Array | Float64Array;
  readonly lengthsAt: number;
  readonly count: number;
}

export class Leaf {
  #keys: Key[] = [];
  /** Replaces `#keys` until they are read. */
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

  get keys(): Key[] {
    if (this.#packed !== undefined) {
      this.#keys = unpackKeys(this.#packed, this.#packed.count);
      this.#packed = undefined;
    }
    return this.#keys;
  }

  set keys(keys: Key[]) {
    this.#keys = keys;
    this.#packed = undefined;
  }

  /** Undefined if the keys were read since they were packed. */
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

  /** Undefined if there are no keys. */
  get firstKey(): Key | undefined {
    return this.#packed === undefined ? this.#keys[0] : unpackKeys(this.#packed, Math.min(1, this.#packed.count))[0];
  }
}

function unpackKeys({ text, textAt, lengths, lengthsAt }: PackedKeys, count: number): Key[] {
  const keys: Key[] = [];
  let at = textAt;
  for (let i = 0; i < count; i++) keys.push(toLatin1(text, at, (at += lengths[lengthsAt + i]!)));
  return keys;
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
