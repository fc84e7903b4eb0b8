/*
 * The index as parts of bytes, for the cached index. Most parts are leaves, as numbers and then the characters of all keys:
 *
 *   number of keys | 1 if there are older versions, else 0 | rows | length of each key            for each leaf
 *   if there are older versions, for each key: number of values | (main, code) pairs
 *
 * The versions of a key with very many come before its leaf, in parts of their own. It is the first key of the leaf:
 *
 *   -1 | 1 if they follow those of the part before, else 0 | (main, code) pairs
 *
 * The index may change between two parts. So a key is in the state of some moment, and may be missing if it was removed or created meanwhile.
 */
import { putLatin1 } from '@kontiki/std';
import { createColumns, encodeColumns } from '../column-codec.js';
import type { Key } from '../types.js';
import type { BTree } from './btree.js';
import type { Leaf } from './btree-node.js';
import { ordinalOf, ROW } from './generations.js';
import type { Older } from './older-versions.js';

/** Leaves per part. With short keys it has about 256 KiB, and takes less than a millisecond. */
const PART_LEAVES = 64;
/** A part has about as many values of older versions and characters at most. */
const PART_VALUES = 8_192;
const PART_CHARACTERS = 1 << 20;
export const OLDER_VERSIONS = -1;
/** So many of the leaves of a part may keep their strings: packing one copies the keys of all. */
const MAX_UNPACKED_SHARE = 1 / 16;

export interface IndexEncoderOptions {
  /** Keys with more values of older versions have parts of their own; for tests. */
  readonly maxOlder?: number;
  readonly partLeaves?: number;
  readonly partValues?: number;
}

/** Entries of a leaf, from `from` to before `to`. */
interface LeafPart {
  readonly leaf: Leaf;
  readonly from: number;
  readonly to: number;
}

/** Encodes an index that may change between two calls. */
export class IndexEncoder {
  readonly #tree: BTree;
  readonly #maxOlder: number;
  readonly #partLeaves: number;
  readonly #partValues: number;
  /** All keys below are encoded; undefined at the end. */
  #next: Key | undefined = '';
  /** The versions of the key `#next` up to this ordinal are encoded. */
  #lastOrdinal = 0;

  constructor(
    tree: BTree,
    { maxOlder = PART_VALUES, partLeaves = PART_LEAVES, partValues = PART_VALUES }: IndexEncoderOptions = {},
  ) {
    this.#tree = tree;
    this.#maxOlder = maxOlder;
    this.#partLeaves = partLeaves;
    this.#partValues = partValues;
  }

  /** @returns undefined at the end */
  next(): Uint8Array | undefined {
    if (this.#next === undefined) return undefined;
    const first = this.#firstKey(this.#next);
    // Otherwise the key was removed meanwhile.
    if (first !== this.#next) this.#lastOrdinal = 0;
    this.#next = first;
    return first === undefined ? undefined : (this.#encodeOlder(first) ?? this.#encodeLeaves(first));
  }

  #firstKey(start: Key): Key | undefined {
    let first: Key | undefined;
    const visit = (leaf: Leaf, from: number): boolean => {
      first = leaf.keyAt(from);
      return false;
    };
    this.#tree.walk(start, null, { enter: () => true, visit });
    return first;
  }

  /** Encodes some older versions of a key that has very many. */
  #encodeOlder(key: Key): Uint8Array | undefined {
    this.#tree.find(key);
    const older = this.#tree.leaf.history?.get(this.#tree.at) ?? [];
    let from = firstAfter(older, this.#lastOrdinal);
    // If the last one was compacted meanwhile, so may be later ones, for example a tombstone: then it begins again.
    const isCompacted = this.#lastOrdinal > 0 && (from === 0 || ordinalOf(older.at(from - 1)!) !== this.#lastOrdinal);
    if (isCompacted) {
      from = 0;
      this.#lastOrdinal = 0;
    }
    const isLong = older.length - from > this.#maxOlder;
    if (!isLong && !isCompacted) return undefined;
    const numbers = [OLDER_VERSIONS, from === 0 ? 0 : 1];
    if (isLong) {
      for (let at = from; at < from + this.#maxOlder; at++) numbers.push(older.at(at)!);
      this.#lastOrdinal = ordinalOf(numbers[numbers.length - 1]!);
    }
    return encodeColumns(numbers, key);
  }

  #encodeLeaves(start: Key): Uint8Array {
    const parts: LeafPart[] = [];
    let values = 0;
    let characters = 0;
    let next: Key | undefined;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      if (parts.length >= this.#partLeaves || values >= this.#partValues || characters >= PART_CHARACTERS) {
        next = leaf.keyAt(from);
        return false;
      }
      let end = from;
      if (leaf.history === undefined) {
        end = to;
        characters += charactersOf(leaf, from, to);
      }
      for (; end < to; end++) {
        const older = 2 * leaf.history!.count(end);
        // Only the first key of a part can have more, most of which are encoded.
        if (older > this.#maxOlder && (parts.length > 0 || end > from)) break;
        if (values >= this.#partValues && end > from) break;
        values += older;
        characters += lengthOf(leaf, end);
      }
      if (end > from) parts.push({ leaf, from, to: end });
      if (end < to) next = leaf.keyAt(end);
      return end === to;
    };
    this.#tree.walk(start, null, { enter: () => true, visit });
    const { bytes, textAt } = encodeLeaves(parts, characters, this.#lastOrdinal);
    packKeys(this.#tree, parts, bytes.subarray(textAt));
    this.#next = next;
    this.#lastOrdinal = 0;
    return bytes;
  }
}

/** @returns the index of the first pair behind the version `ordinal` */
function firstAfter(older: Older, ordinal: number): number {
  if (ordinal === 0) return 0;
  let low = 0;
  let high = older.length / 2;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (ordinalOf(older.at(2 * middle + 1)!) <= ordinal) low = middle + 1;
    else high = middle;
  }
  return 2 * low;
}

/** @param lastOrdinal  the older versions of the first key up to this one are encoded */
function encodeLeaves(
  parts: readonly LeafPart[],
  characters: number,
  lastOrdinal: number,
): { readonly bytes: Uint8Array; readonly textAt: number } {
  const [first] = parts;
  const firstOlder = lastOrdinal === 0 ? undefined : first!.leaf.history?.get(first!.from);
  const skipped = firstOlder === undefined ? 0 : firstAfter(firstOlder, lastOrdinal);
  let length = -skipped;
  for (const { leaf, from, to } of parts) {
    length += 2 + (to - from) * (ROW + 1);
    if (leaf.history === undefined) continue;
    length += to - from;
    for (let i = from; i < to; i++) length += 2 * leaf.history.count(i);
  }
  const { bytes, numbers, textAt } = createColumns(length, characters);
  let keyAt = textAt;
  let at = 0;
  for (const { leaf, from, to } of parts) {
    const { rows, history } = leaf;
    numbers[at++] = to - from;
    numbers[at++] = history === undefined ? 0 : 1;
    numbers.set(rows.subarray(from * ROW, to * ROW), at);
    at += (to - from) * ROW;
    for (let i = from; i < to; i++) numbers[at++] = lengthOf(leaf, i);
    keyAt = putKeys(bytes, keyAt, leaf, from, to);
    if (history === undefined) continue;
    for (let i = from; i < to; i++) {
      const start = leaf === first!.leaf && i === first!.from ? skipped : 0;
      numbers[at++] = 2 * history.count(i) - start;
      at = history.copy(i, start, numbers, at);
    }
  }
  return { bytes, textAt };
}

/**
 * Replaces the strings of the leaves that are there as a whole. Then nothing of them is in a loaded part any more, so that its memory is freed.
 * @param text  the characters of all keys
 */
function packKeys(tree: BTree, parts: readonly LeafPart[], text: Uint8Array): void {
  const isWhole = ({ leaf, from, to }: LeafPart): boolean => to - from === leaf.width;
  // A leaf that `KeyStrings` has packed has left its part too.
  const hasLeft = ({ packed }: Leaf): boolean => packed === undefined || packed.isAlone === true;
  const unpacked = parts.filter((part) => isWhole(part) && hasLeft(part.leaf));
  if (unpacked.length <= parts.length * MAX_UNPACKED_SHARE) return;
  const kept = text.slice();
  const lengths = new Uint32Array(parts.reduce((sum, { from, to }) => sum + to - from, 0));
  let textAt = 0;
  let lengthsAt = 0;
  for (const part of parts) {
    const { leaf, from, to } = part;
    const packed = { text: kept, textAt, lengths, lengthsAt, count: to - from };
    for (let i = from; i < to; i++) {
      const length = lengthOf(leaf, i);
      lengths[lengthsAt++] = length;
      textAt += length;
    }
    tree.moveRows(leaf);
    if (isWhole(part)) tree.strings.pack(leaf, packed);
  }
}

/** @returns the length of a key */
function lengthOf(leaf: Leaf, index: number): number {
  const { packed } = leaf;
  return packed === undefined ? leaf.keys[index]!.length : packed.lengths[packed.lengthsAt + index]!;
}

/** @returns the length of some keys together */
function charactersOf(leaf: Leaf, from: number, to: number): number {
  let characters = 0;
  for (let i = from; i < to; i++) characters += lengthOf(leaf, i);
  return characters;
}

/** Writes the characters of some keys. @returns their end */
function putKeys(bytes: Uint8Array, at: number, leaf: Leaf, from: number, to: number): number {
  const { packed } = leaf;
  if (packed === undefined) return putLatin1(bytes, at, leaf.keys.slice(from, to).join(''));
  const start = packed.textAt + charactersOf(leaf, 0, from);
  const length = charactersOf(leaf, from, to);
  bytes.set(packed.text.subarray(start, start + length), at);
  return at + length;
}
