import { kvFieldLength, writeKvField } from './codec.js';
import { type Leaf, MAX_WIDTH } from './index/btree-node.js';
import { EncodedLeaf } from './index/encoded-leaf.js';
import { CODE, isTombstoneCode, ordinalOf, ROW } from './index/generations.js';
import type { KvFields } from './types.js';

/** Copying larger entries costs more than it saves. */
const LARGE_BYTES = 2048;
export const DEFAULT_CACHE_BYTES: number = 32 * 1024 * 1024;
const MAX_LEAF_BYTES: number = MAX_WIDTH * LARGE_BYTES;
/** Fewer entries than this are not packed. */
const MIN_PACKED_ENTRIES = 512;

/** Marks a leaf that was read once: the next read encodes it. */
const READ_ONCE = new EncodedLeaf(new Uint8Array(0), []);
const TOO_LARGE = new EncodedLeaf(new Uint8Array(0), []);

/**
 * Cache of encoded index leaves. A leaf is cached when it is read for the second time since its last change and dropped on its next change,
 * so a single full scan caches nothing.
 *
 * The cache holds about `maxBytes`. Dropped leaves are counted until the next eviction, so that a change need not update the cache. Leaves
 * are evicted that were not read since the last eviction.
 */
export class EncodedLeafCache {
  readonly #load: (ordinal: number) => Uint8Array | undefined;
  readonly #maxBytes: number;
  /** All cached leaves, and some that were dropped. */
  #leaves = new Set<Leaf>();
  #bytes = 0;

  /** @param load  returns `undefined` for a version that is not in memory, whose leaf is then not encoded */
  constructor(load: (ordinal: number) => Uint8Array | undefined, maxBytes: number = DEFAULT_CACHE_BYTES) {
    this.#load = load;
    this.#maxBytes = maxBytes;
  }

  /**
   * @param wanted  the maximum number of entries that the caller needs; the leaf is not encoded for less than half of them
   * @returns undefined if the entries should be read one by one. Throws `CORRUPT`.
   */
  get(leaf: Leaf, wanted: number): EncodedLeaf | undefined {
    const { encoded } = leaf;
    if (encoded === TOO_LARGE) return undefined;
    if (encoded !== undefined && encoded !== READ_ONCE) {
      encoded.used = true;
      return encoded;
    }
    if (wanted * 2 < leaf.width) return undefined;
    if (encoded === READ_ONCE) return this.#encode(leaf);
    leaf.encoded = READ_ONCE;
    return undefined;
  }

  clear(): void {
    for (const leaf of this.#leaves) leaf.encoded = undefined;
    this.#leaves.clear();
    this.#bytes = 0;
  }

  #encode(leaf: Leaf): EncodedLeaf | undefined {
    const { width, rows } = leaf;
    const ends: number[] = [];
    const kvs: Uint8Array[] = [];
    let bytes = 0;
    for (let at = 0; at < width; at++) {
      const code = rows[at * ROW + CODE]!;
      if (!isTombstoneCode(code)) {
        const kv = this.#load(ordinalOf(code));
        if (kv === undefined) return undefined;
        kvs.push(kv);
        bytes += kvFieldLength(kv);
      }
      ends.push(bytes);
    }
    if (bytes > MAX_LEAF_BYTES) {
      leaf.encoded = TOO_LARGE;
      return undefined;
    }
    if (this.#bytes + bytes > this.#maxBytes) this.#evict();
    leaf.encoded = new EncodedLeaf(encodeFields(kvs, bytes), ends);
    this.#leaves.add(leaf);
    this.#bytes += bytes;
    return leaf.encoded;
  }

  #evict(): void {
    const present = [...this.#leaves].filter(({ encoded }) => encoded !== undefined && encoded.fields.length > 0);
    const used = present.filter(({ encoded }) => encoded!.used);
    // If most of them were read, the older half is evicted as well.
    const kept = new Set(bytesOf(used) > this.#maxBytes / 2 ? used.slice(used.length >>> 1) : used);
    for (const leaf of present) {
      if (kept.has(leaf)) leaf.encoded!.used = false;
      else leaf.encoded = undefined;
    }
    this.#leaves = kept;
    this.#bytes = bytesOf(kept);
  }
}

/**
 * Copies the entries of a long response into one piece of memory, unless they are large. A million small objects that live until the
 * response is sent would make garbage collection slow, and each would retain the memory block of its neighbours.
 */
export function packEntries(kvs: readonly Uint8Array[]): readonly (Uint8Array | KvFields)[] {
  const bytes = kvs.reduce((sum, kv) => sum + kvFieldLength(kv), 0);
  return kvs.length < MIN_PACKED_ENTRIES || bytes > kvs.length * LARGE_BYTES
    ? kvs
    : [{ fields: encodeFields(kvs, bytes) }];
}

/** @param bytes  length of all fields */
function encodeFields(kvs: readonly Uint8Array[], bytes: number): Uint8Array {
  const fields = new Uint8Array(bytes);
  let end = 0;
  for (const kv of kvs) end = writeKvField(fields, end, kv);
  return fields;
}

function bytesOf(leaves: Iterable<Leaf>): number {
  let bytes = 0;
  for (const { encoded } of leaves) bytes += encoded!.fields.length;
  return bytes;
}
