/*
 * The index of all keys and their versions, like etcd's `treeIndex`: finds the versions of a range at a revision without reading the
 * backend.
 *
 * Changes must be made in order of their revisions. Invariant: the index contains a key as long as it has a version.
 */
import { assert } from '@kontiki/std';
import type { Key, KeyRange } from '../types.js';
import { BTree } from './btree.js';
import type { Leaf, Node } from './btree-node.js';
import type { Visitor } from './btree-walk.js';
import {
  CODE,
  CREATED,
  codeOf,
  compactGenerations,
  isTombstoneCode,
  MAIN,
  ordinalOf,
  ROW,
  VERSION,
} from './generations.js';
import { IndexDecoder } from './index-decoder.js';
import { IndexEncoder, type IndexEncoderOptions } from './leaf-codec.js';
import { NOT_FOUND } from './leaf-history.js';

/** A version of a key. */
export interface Version {
  /** Main revision. */
  readonly main: number;
  /** In the `VersionLog`. */
  readonly ordinal: number;
}

/** The newest version of a key that is not deleted. */
export interface Head extends Version {
  readonly createRevision: number;
  readonly version: number;
}

/** The state of a key before a change, to revert it. */
export interface Undo {
  readonly key: Key;
  /** The key had no version. */
  readonly inserted: boolean;
  readonly createRevision: number;
  readonly version: number;
}

export class KeyIndex {
  readonly #tree: BTree;
  #keyBytes = 0;

  constructor(tree: BTree = new BTree()) {
    this.#tree = tree;
    const visit = (leaf: Leaf): boolean => {
      this.#keyBytes += leaf.keyBytes;
      return true;
    };
    tree.walk('', null, { enter: () => true, visit });
  }

  /** Decodes the parts of an {@link encoder}. */
  static decoder(): { add: IndexDecoder['add']; finish(): KeyIndex } {
    const decoder = new IndexDecoder();
    return {
      add: (part, columns, keep) => decoder.add(part, columns, keep),
      finish: () => new KeyIndex(BTree.fromLeaves(decoder.leaves, decoder.rows)),
    };
  }

  /** Encodes the index in parts. It may change between two of them: see leaf-codec.ts. */
  encoder(options?: IndexEncoderOptions): IndexEncoder {
    return new IndexEncoder(this.#tree, options);
  }

  /** See `MvccOptions.keyHeapBytes`. */
  limitHeap(maxBytes: number): void {
    this.#tree.strings.maxBytes = maxBytes;
  }

  /** Number of keys that exist. */
  get live(): number {
    return this.#tree.root.live;
  }

  /** Number of keys, including deleted ones that are not compacted. */
  get size(): number {
    return this.#tree.size;
  }

  /** The length of these keys together. */
  get keyBytes(): number {
    return this.#keyBytes;
  }

  /** Upper bound of the versions that a compaction can remove. */
  get stale(): number {
    return this.#tree.root.stale;
  }

  put(key: Key, main: number, ordinal: number): Head & { readonly undo: Undo } {
    const tree = this.#tree;
    let createRevision = main;
    let version = 1;
    if (!tree.find(key)) {
      tree.insert(key, main, codeOf(ordinal, false), main, 1);
      this.#keyBytes += key.length;
      return { main, ordinal, createRevision, version, undo: { key, inserted: true, createRevision: 0, version: 0 } };
    }
    const { rows } = tree.leaf;
    const row = tree.at * ROW;
    const undo: Undo = { key, inserted: false, createRevision: rows[row + CREATED]!, version: rows[row + VERSION]! };
    if (!isTombstoneCode(rows[row + CODE]!)) {
      createRevision = undo.createRevision;
      version = undo.version + 1;
    }
    tree.push(main, codeOf(ordinal, false), createRevision, version);
    return { main, ordinal, createRevision, version, undo };
  }

  /** Deletes a key. @returns undefined if it does not exist */
  tombstone(key: Key, main: number, ordinal: number): Undo | undefined {
    const tree = this.#tree;
    return tree.find(key) ? this.tombstoneAt(tree.leaf, tree.at, main, ordinal, key) : undefined;
  }

  /** Like {@link tombstone}, for an entry of a {@link walk}, which may go on afterwards. */
  tombstoneAt(leaf: Leaf, at: number, main: number, ordinal: number, key: Key = leaf.keyAt(at)!): Undo | undefined {
    const { rows } = leaf;
    const row = at * ROW;
    if (isTombstoneCode(rows[row + CODE]!)) return undefined;
    const undo: Undo = { key, inserted: false, createRevision: rows[row + CREATED]!, version: rows[row + VERSION]! };
    this.#tree.moveTo(leaf, at);
    this.#tree.push(main, codeOf(ordinal, true), 0, 0);
    return undo;
  }

  /** Reverts the last change of a key. */
  revert(undo: Undo): void {
    assert(this.#tree.find(undo.key), 'a changed key exists');
    if (undo.inserted) this.#remove(undo.key);
    else this.#tree.pop(undo.createRevision, undo.version);
  }

  /**
   * Adds a stored version, unless the key has it or a newer one. Those of a key must be added in order of revision; older ones may have been
   * compacted. Fastest in order of the keys. No other method may be called in between.
   */
  restore(key: Key, main: number, ordinal: number, tombstone: boolean, createRevision: number, version: number): void {
    const code = codeOf(ordinal, tombstone);
    const created = tombstone ? 0 : createRevision;
    const puts = tombstone ? 0 : version;
    const tree = this.#tree;
    if (!tree.findNext(key)) {
      tree.insert(key, main, code, created, puts);
      this.#keyBytes += key.length;
    } else if (tree.leaf.rows[tree.at * ROW + CODE]! < code) tree.push(main, code, created, puts);
  }

  head(key: Key): Head | undefined {
    const tree = this.#tree;
    if (!tree.find(key)) return undefined;
    return headOf(tree.leaf, tree.at);
  }

  /** @returns the main revision of the key's last put or deletion; 0 if the index lacks the key */
  lastMain(key: Key): number {
    const tree = this.#tree;
    return tree.find(key) ? tree.leaf.rows[tree.at * ROW + MAIN]! : 0;
  }

  /** @returns the main revision of the key's first put or deletion from `revision` on; Infinity if there is none */
  nextMain(key: Key, revision: number): number {
    let [low, high] = [revision, this.lastMain(key)];
    if (high < low) return Number.POSITIVE_INFINITY;
    const { leaf, at } = this.#tree;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      findVersion(leaf, at, middle);
      if (foundCode !== -1 && foundMain >= low) high = foundMain;
      else low = middle + 1;
    }
    return high;
  }

  /** @returns the version of the key as of main revision `revision`; undefined if it did not exist */
  at(key: Key, revision: number): Version | undefined {
    return this.#exists(key, revision) ? { main: foundMain, ordinal: ordinalOf(foundCode) } : undefined;
  }

  /** Like {@link findVersion}, for a key. */
  #exists(key: Key, revision: number, endOrdinal = 0): boolean {
    const tree = this.#tree;
    return tree.find(key) && findVersion(tree.leaf, tree.at, revision, endOrdinal);
  }

  /**
   * Calls `visit` with the leaves that may contain keys of the range which exist at `revision`, in order, until it returns false. The
   * entries `from` to before `to` are in the range.
   * @returns the rest of the range; null if there is none
   */
  leavesStep(
    range: KeyRange,
    revision: number,
    visit: (leaf: Leaf, from: number, to: number) => boolean,
    backwards = false,
  ): KeyRange | null {
    let rest: KeyRange | null = null;
    const visitor: Visitor = {
      enter: (node) => node.newest > revision || node.live > 0,
      visit: (leaf, from, to) => {
        if (visit(leaf, from, to)) return true;
        rest = backwards
          ? { start: range.start, end: leaf.keyAt(from)!, single: false }
          : { start: `${leaf.keyAt(to - 1)}\0`, end: range.end, single: false };
        return false;
      },
    };
    this.#tree.walk(range.start, range.end, visitor, backwards);
    return rest;
  }

  /** Visits the nodes of a range in order, also those whose keys are all deleted. */
  walk({ start, end }: KeyRange, visitor: Visitor): void {
    this.#tree.walk(start, end, visitor);
  }

  /** Counts the keys of the range that exist at `revision`. Fast for subtrees without later changes. */
  count(range: KeyRange, revision: number): number {
    return this.countStep(range, revision, Number.POSITIVE_INFINITY).count;
  }

  /** Like {@link count}, but stops after about `budget` keys were counted one by one. @param endOrdinal  see {@link ordinalAt} */
  countStep(
    range: KeyRange,
    revision: number,
    budget: number,
    endOrdinal = 0,
  ): { count: number; rest: KeyRange | null } {
    if (range.single) return { count: this.#exists(range.start, revision, endOrdinal) ? 1 : 0, rest: null };
    let visited = 0;
    let rest: KeyRange | null = null;
    let count = 0;
    const enter = (node: Node): boolean => {
      if (node.newest > revision) return true;
      count += node.live;
      return false;
    };
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      if (visited >= budget) {
        rest = { start: leaf.keyAt(from)!, end: range.end, single: false };
        return false;
      }
      visited += to - from;
      for (let at = from; at < to; at++) if (findVersion(leaf, at, revision, endOrdinal)) count++;
      return true;
    };
    this.#tree.walk(range.start, range.end, { enter, visit });
    return { count, rest };
  }

  /** Calls `visit` with the existing keys of the range, in order, until it returns false. */
  forEachHead(range: KeyRange, visit: (key: Key, head: Head) => boolean): void {
    this.#tree.walk(range.start, range.end, {
      enter: (node) => node.live > 0,
      visit: (leaf, from, to) => {
        const keys = leaf.readKeys();
        for (let at = from; at < to; at++) {
          const head = headOf(leaf, at);
          if (head !== undefined && !visit(keys[at]!, head)) return false;
        }
        return true;
      },
    });
  }

  /**
   * Compacts the keys from `start` on at main revision `revision`, until about `budget` versions were visited. May end between two versions
   * of a key.
   * @param drop  called for every removed version
   * @returns the key to continue with; null at the end
   */
  compactStep(
    start: Key,
    revision: number,
    budget: number,
    drop: (ordinal: number, tombstone: boolean) => void,
  ): Key | null {
    const tree = this.#tree;
    let spent = 0;
    let isFound = tree.findStale(start);
    while (isFound) {
      const { leaf, at } = tree;
      if (spent >= budget) return leaf.keyAt(at)!;
      const { older, removed, isEmpty, isComplete } = compactGenerations(
        leaf.rows[at * ROW + MAIN]!,
        leaf.rows[at * ROW + CODE]!,
        leaf.history?.get(at),
        revision,
        budget - spent,
        (_main, code) => drop(ordinalOf(code), isTombstoneCode(code)),
      );
      if (removed > 0) tree.compact(older, removed);
      if (!isComplete) return leaf.keyAt(at)!;
      spent += removed + 1;
      if (isEmpty) {
        const key = leaf.keyAt(at)!;
        this.#remove(key);
        isFound = tree.findStale(key);
      } else isFound = tree.findNextStale();
    }
    return null;
  }

  /** @param key  of the current entry */
  #remove(key: Key): void {
    this.#tree.remove();
    this.#keyBytes -= key.length;
  }
}

function headOf(leaf: Leaf, at: number): Head | undefined {
  const { rows } = leaf;
  const row = at * ROW;
  const code = rows[row + CODE]!;
  if (isTombstoneCode(code)) return undefined;
  return {
    main: rows[row + MAIN]!,
    ordinal: ordinalOf(code),
    createRevision: rows[row + CREATED]!,
    version: rows[row + VERSION]!,
  };
}

/**
 * @param endOrdinal  versions of the next revision count too if their ordinal is below it: the changes of a transaction so far
 * @returns the ordinal of an entry's version at `revision`; -1 if it did not exist
 */
export function ordinalAt(leaf: Leaf, at: number, revision: number, endOrdinal = 0): number {
  return findVersion(leaf, at, revision, endOrdinal) ? ordinalOf(foundCode) : -1;
}

/** The version that {@link ordinalAt} has just found. Unless it is the head, `createRevision` and `version` are unknown, and 0. */
export function countersAt(
  { rows }: Leaf,
  at: number,
): { ordinal: number; modRevision: number; createRevision: number; version: number } {
  const row = at * ROW;
  const isHead = rows[row + CODE] === foundCode;
  return {
    ordinal: ordinalOf(foundCode),
    modRevision: foundMain,
    createRevision: isHead ? rows[row + CREATED]! : 0,
    version: isHead ? rows[row + VERSION]! : 0,
  };
}

/** Whether the entry's last version below `endOrdinal` is a tombstone from `firstOrdinal` on. */
export function isDeletedBetween(leaf: Leaf, at: number, firstOrdinal: number, endOrdinal: number): boolean {
  return !findVersion(leaf, at, 0, endOrdinal) && ordinalOf(foundCode) >= firstOrdinal;
}

let foundMain = 0;
let foundCode = 0;

/** @returns whether the entry exists at `revision`. `foundMain` and `foundCode` are set to its version or tombstone; the code is -1 without either. */
function findVersion(leaf: Leaf, at: number, revision: number, endOrdinal = 0): boolean {
  foundMain = leaf.rows[at * ROW + MAIN]!;
  foundCode = leaf.rows[at * ROW + CODE]!;
  if (foundMain > revision && foundCode >= codeOf(endOrdinal, false)) {
    const { history } = leaf;
    const position =
      (endOrdinal === 0 ? history?.find(at, revision) : history?.findBelow(at, codeOf(endOrdinal, false))) ?? NOT_FOUND;
    foundCode = -1;
    if (position === NOT_FOUND) return false;
    foundMain = history!.mainAt(at, position);
    foundCode = history!.codeAt(at, position);
  }
  return !isTombstoneCode(foundCode);
}
