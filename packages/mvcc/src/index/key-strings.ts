import type { Key } from '../types.js';
import type { Leaf } from './btree-node.js';
import { type PackedKeys, packAlone, splicePacked } from './packed-keys.js';

/** What a string takes beside its characters, with its place in an array. */
const STRING_BYTES = 28;
/** Above this share of the limit no leaf is unpacked for good, so that leaves do not change their form with each key. */
const UNPACKING_SHARE = 7 / 8;

/**
 * Adds and removes the keys of a tree's leaves, and limits those that are strings, and so are in V8's heap. Beyond the limit, leaves are
 * packed and stay so, which is slower.
 */
export class KeyStrings {
  maxBytes: number = Number.POSITIVE_INFINITY;
  /** Of all leaves that are not packed. */
  #bytes = 0;

  insert(leaf: Leaf, at: number, key: Key): void {
    const packed = this.#prepare(leaf);
    if (packed !== undefined) return leaf.pack(splicePacked(packed, at, key));
    const { keys } = leaf;
    if (at === keys.length) keys.push(key);
    else keys.splice(at, 0, key);
    this.#bytes += key.length + STRING_BYTES;
  }

  remove(leaf: Leaf, at: number): void {
    const packed = this.#prepare(leaf);
    if (packed !== undefined) return leaf.pack(splicePacked(packed, at, undefined));
    this.#bytes -= leaf.keys.splice(at, 1)[0]!.length + STRING_BYTES;
  }

  /** Must be called before keys move between leaves, and {@link repack} afterwards for those that stay in the tree. */
  unpack(leaf: Leaf): void {
    if (leaf.packed !== undefined) this.#bytes += leaf.keyBytes + leaf.keys.length * STRING_BYTES;
  }

  repack(leaf: Leaf): void {
    if (this.#bytes > this.maxBytes) this.pack(leaf, packAlone(leaf.keys));
  }

  /** @param packed  the keys of the leaf */
  pack(leaf: Leaf, packed: PackedKeys): void {
    if (leaf.packed === undefined) this.#bytes -= leaf.keyBytes + leaf.width * STRING_BYTES;
    leaf.pack(packed);
  }

  /** Gives a leaf the form in which it is changed. */
  #prepare(leaf: Leaf): PackedKeys | undefined {
    if (leaf.packed === undefined) this.repack(leaf);
    else if (this.#bytes < UNPACKING_SHARE * this.maxBytes) this.unpack(leaf);
    return leaf.packed;
  }
}
