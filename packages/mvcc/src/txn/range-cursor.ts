import { kvFieldLength, withoutValue } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import { ordinalAt } from '../index/key-index.js';
import type { KeyRange, KvFields } from '../types.js';
import { findKeyEntries, KeyEntries } from './key-entries.js';
import { INDEX_STRIDE, Matches } from './matches.js';
import type { Selection } from './plan.js';
import { sortMatches } from './sort.js';
import type { Cursor, Steps } from './steps.js';
import { VersionLoader } from './version-loader.js';
import type { CursorSource } from './version-reader.js';

/** From this size of an entry on, it is worth a copy to be rid of its value. */
const LARGE_BYTES = 1024;
/** Each batch of a sorted keys-only range takes one pass through the index. For longer results, reading is faster. */
const SORTED_KEYS = { batch: 8192, max: 32 * 8192 };

/** A stored KeyValue, or several as the fields of a RangeResponse. */
export type RangeItem = Uint8Array | KvFields;

/** The length of an item in a response. */
export function fieldLengthOf(item: RangeItem): number {
  return item instanceof Uint8Array ? kvFieldLength(item) : item.fields.length;
}

/** The entries of a selection, in the order of the response. Its revision must stay pinned. */
export class RangeCursor implements Cursor<RangeItem> {
  /** Whether the last entry from `peek` is in memory that is reused, or is a small part of a large value. */
  #mustCopy = false;
  readonly #source: CursorSource;
  readonly #selection: Selection;
  readonly #loader: VersionLoader;
  readonly #packs: boolean;
  /** `undefined` without filter and sort. */
  readonly #matches: Matches | undefined;
  #sorted: Float64Array | undefined;
  #sortedAt = 0;
  #rest: KeyRange | null;
  /** Of the limit. */
  #remaining: number;
  /** The current batch: ordinals, and items that need no read. */
  #items: readonly (number | RangeItem)[] = [];
  /** Leaves of the batch that were read before, and are cached when their versions have been loaded. */
  #uncachedLeaves: Leaf[] = [];
  #at = 0;
  #isSkipping = false;
  /** The length of the entries that were left out of the batches after the first {@link skipBatch}. */
  skippedBytes = 0;

  /**
   * @param expectedEntries  absent: the caches are used, but not filled
   * @param mayRepeat  whether the hot cache may take what other selections have read too
   */
  constructor(source: CursorSource, selection: Selection, packs: boolean, expectedEntries?: number, mayRepeat = false) {
    const { filter, order, countOnly, limit } = selection.plan;
    this.#source = source;
    this.#selection = selection;
    this.#loader = new VersionLoader(source, expectedEntries, mayRepeat ? selection : undefined);
    this.#packs = packs;
    this.#matches = filter === undefined && order === undefined ? undefined : new Matches(source, selection);
    this.#rest = countOnly ? null : selection.range;
    this.#remaining = limit;
  }

  /** At the end: above the limit if more entries pass the filters. `undefined` without filter and sort. */
  get matchCount(): number | undefined {
    return this.#matches?.count;
  }

  peek(): RangeItem | undefined {
    const item = this.#items[this.#at];
    this.#mustCopy = false;
    if (typeof item !== 'number') return item;
    const stored = this.#loader.peek(item);
    if (stored === undefined) return undefined;
    const { keysOnly } = this.#selection.plan;
    this.#mustCopy = this.#loader.isTransient || (keysOnly && stored.length >= LARGE_BYTES);
    return keysOnly ? withoutValue(stored) : stored;
  }

  advance(): void {
    this.#at++;
  }

  *fill(): Steps<boolean> {
    if (!(yield* this.nextBatch())) return false;
    if (this.peek() !== undefined) return true;
    yield* this.#loader.load(this.#ordinalsLeft(), 0);
    if (this.#loader.fillsCaches)
      for (const leaf of this.#uncachedLeaves) this.#source.encodedLeaves?.get(leaf, leaf.width);
    return true;
  }

  /** Looks up the next batch of entries if the current one is used up. @returns false at the end */
  *nextBatch(): Steps<boolean> {
    while (this.#at === this.#items.length) {
      if (this.#rest === null) return false;
      yield;
      this.#items = this.#matches === undefined ? this.#nextInKeyOrder(this.#rest) : yield* this.#nextOf(this.#matches);
      this.#at = 0;
    }
    return true;
  }

  /** Takes the items that are loaded, until they have `maxBytes`. Unlike those of `peek`, they stay valid. */
  take(maxBytes: number): RangeItem[] {
    const items: RangeItem[] = [];
    const transient: number[] = [];
    for (let bytes = 0; bytes < maxBytes; this.#at++) {
      const item = this.peek();
      if (item === undefined) break;
      if (this.#mustCopy) transient.push(items.length);
      items.push(item);
      bytes += item instanceof Uint8Array ? item.length : item.fields.length;
    }
    if (transient.length > 0) copyTogether(items as Uint8Array[], transient);
    return items;
  }

  /** Whether the rest of the batch needs a read, and is known to be longer than `maxBytes` without one. */
  isBatchLongerThan(maxBytes: number): boolean {
    if (this.#selection.plan.keysOnly || maxBytes === Number.POSITIVE_INFINITY || this.peek() !== undefined)
      return false;
    const { history } = this.#source;
    return this.#ordinalsLeft().reduce((sum, ordinal) => sum + (history.lengthOf?.(ordinal) ?? 0), 0) > maxBytes;
  }

  /**
   * Skips the rest of the batch, and reads only versions of unknown length. All later batches must be skipped too.
   * @returns its length in a response
   */
  *skipBatch(): Steps<number> {
    const loader = this.#loader;
    loader.stopFillingCaches();
    this.#isSkipping = true;
    const { keysOnly } = this.#selection.plan;
    const lengthOf = (ordinal: number): number | undefined => {
      if (!keysOnly) return loader.lengthOf(ordinal);
      const stored = loader.peek(ordinal);
      return stored && withoutValue(stored).length;
    };
    let bytes = 0;
    let items = this.#items.slice(this.#at);
    this.#at = this.#items.length;
    for (;;) {
      const unknown: number[] = [];
      for (const item of items) {
        const length = typeof item === 'number' ? lengthOf(item) : undefined;
        if (typeof item !== 'number') bytes += fieldLengthOf(item);
        else if (length === undefined) unknown.push(item);
        else bytes += kvFieldLength({ length });
      }
      if (unknown.length === 0) return bytes;
      yield* loader.load(unknown, 0);
      items = unknown;
    }
  }

  #ordinalsLeft(): number[] {
    return this.#items.slice(this.#at).filter((item) => typeof item === 'number');
  }

  #nextInKeyOrder(range: KeyRange): (number | RangeItem)[] {
    const { plan, revision, endOrdinal } = this.#selection;
    const { backwards, keysOnly } = plan;
    const { index, encodedLeaves } = this.#source;
    const items: (number | RangeItem)[] = [];
    const stride = Math.max(INDEX_STRIDE, this.#loader.readAhead);
    let remaining = this.#remaining;
    let visited = 0;
    const form = this.#isSkipping ? 'skipped' : this.#packs ? 'packed' : 'single';
    const keys = keysOnly ? new KeyEntries(this.#source, items, form) : undefined;
    this.#uncachedLeaves = [];
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      // Encoded leaves have the newest versions. Wanting none of them takes a leaf only if it is cached already.
      const wanted = this.#loader.fillsCaches ? Math.min(to - from, remaining) : 0;
      const isCacheable = this.#packs && !backwards && !keysOnly && leaf.newest <= revision;
      const wasRead = leaf.encoded !== undefined;
      const encoded = isCacheable ? encodedLeaves?.get(leaf, wanted) : undefined;
      if (isCacheable && wasRead && encoded === undefined && wanted > 0) this.#uncachedLeaves.push(leaf);
      if (encoded !== undefined) {
        const slice = encoded.slice(from, to, remaining);
        if (slice.count > 0) items.push(slice.kvs);
        remaining -= slice.count;
      } else {
        for (let i = from; i < to && remaining > 0; i++) {
          const at = backwards ? from + to - 1 - i : i;
          const ordinal = ordinalAt(leaf, at, revision, endOrdinal);
          if (ordinal < 0) continue;
          if (keys === undefined) items.push(ordinal);
          else keys.add(leaf, at);
          remaining--;
        }
      }
      visited += to - from;
      return remaining > 0 && visited < stride && keys?.isFull !== true;
    };
    const rest = index.leavesStep(range, revision, visit, backwards);
    keys?.flush();
    this.skippedBytes += keys?.skippedBytes ?? 0;
    this.#rest = remaining > 0 ? rest : null;
    this.#remaining = remaining;
    return items;
  }

  *#nextOf(matches: Matches): Steps<readonly (number | RangeItem)[]> {
    const { order, limit, keysOnly } = this.#selection.plan;
    const usesIndex = keysOnly && this.#source.leaseOf !== undefined;
    if (order !== undefined) {
      this.#sorted ??= yield* sortMatches(this.#source, matches, order, limit);
      const isLookedUp = usesIndex && this.#sorted.length <= SORTED_KEYS.max;
      const from = this.#sortedAt;
      this.#sortedAt += isLookedUp ? SORTED_KEYS.batch : INDEX_STRIDE;
      if (this.#sortedAt >= this.#sorted.length) this.#rest = null;
      const batch = [...this.#sorted.subarray(from, this.#sortedAt)];
      return isLookedUp ? yield* findKeyEntries(this.#source, this.#selection, batch) : batch;
    }
    const range = matches.rest;
    const next = yield* matches.next();
    if (next === undefined || matches.count > limit) this.#rest = null;
    const ordinals = next?.slice(0, this.#remaining).map(({ ordinal }) => ordinal) ?? [];
    this.#remaining -= ordinals.length;
    if (!usesIndex || range === null) return ordinals;
    return yield* findKeyEntries(this.#source, { ...this.#selection, range }, ordinals);
  }
}

/** Replaces the items at these indexes by copies that share one buffer. */
function copyTogether(items: Uint8Array[], indexes: readonly number[]): void {
  const buffer = new Uint8Array(indexes.reduce((sum, index) => sum + items[index]!.length, 0));
  let at = 0;
  for (const index of indexes) {
    buffer.set(items[index]!, at);
    items[index] = buffer.subarray(at, (at += items[index]!.length));
  }
}
