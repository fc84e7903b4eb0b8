import { copy } from '@kontiki/std';
import { kvFieldLength, withoutValue } from '../codec.js';
import { packEntries } from '../encoded-leaf-cache.js';
import type { Leaf } from '../index/btree-node.js';
import { ordinalAt } from '../index/key-index.js';
import type { KeyRange, KvFields } from '../types.js';
import { INDEX_STRIDE, Matches } from './matches.js';
import type { Selection } from './plan.js';
import { sortMatches } from './sort.js';
import type { Cursor, Steps } from './steps.js';
import { VersionLoader } from './version-loader.js';
import type { VersionReader } from './version-reader.js';

/** Keys that one step counts one by one. */
const COUNT_STRIDE = 4096;
/** Entries that are packed together. */
const PACKED_ENTRIES = 1024;
/** From this size of an entry on, it is worth a copy to be rid of its value. */
const LARGE_BYTES = 1024;

/** A stored KeyValue, or several as the fields of a RangeResponse. */
export type RangeItem = Uint8Array | KvFields;

/** Counts the entries that one or several measurements keep. */
export interface HeldBytes {
  heldBytes: number;
}

export interface MeasureOptions {
  /** Whether consecutive entries may be packed, as the fields `kvs` of a RangeResponse. */
  readonly packs: boolean;
  readonly held: HeldBytes;
  /** Once `held` has passed this size, no entries are kept. */
  readonly maxHeldBytes: number;
  /** Whether a read that fits the caches may fill them. Default true. */
  readonly fillsCaches?: boolean | undefined;
  /** How many ranges the response has. Each may fill only its share of the caches. Default 1. */
  readonly ranges?: number;
}

export interface MeasuredRange {
  readonly count: number;
  readonly more: boolean;
  /** The length of all entries, each as a field with a tag of one byte. */
  readonly byteLength: number;
  /** `undefined` if they were not kept. */
  readonly kvs: readonly RangeItem[] | undefined;
}

/** Reads a selection once to find its length, and keeps its entries if they are few. Throws `CORRUPT`. */
export function* measureRange(
  source: VersionReader,
  selection: Selection,
  options: MeasureOptions,
): Steps<MeasuredRange> {
  const { packs, held, maxHeldBytes, fillsCaches = true, ranges = 1 } = options;
  const { plan, revision, endOrdinal } = selection;
  let count = 0;
  for (let rest: KeyRange | null = selection.range; rest !== null; ) {
    const step = source.index.countStep(rest, revision, COUNT_STRIDE, endOrdinal);
    count += step.count;
    rest = step.rest;
    if (rest !== null) yield;
  }
  if (plan.countOnly || count === 0) return { count, more: false, byteLength: 0, kvs: [] };
  const expectedEntries = fillsCaches ? ranges * Math.min(count, plan.limit) : undefined;
  const cursor = new RangeCursor(source, selection, packs, expectedEntries);
  const kvs: RangeItem[] = [];
  let single: Uint8Array[] = [];
  const pack = (): void => {
    if (single.length === 0) return;
    kvs.push(...(packs ? packEntries(single) : single));
    single = [];
  };
  let byteLength = 0;
  while (yield* cursor.fill()) {
    for (let item = cursor.peek(); item !== undefined; item = cursor.peek()) {
      const bytes = item instanceof Uint8Array ? kvFieldLength(item) : item.fields.length;
      byteLength += bytes;
      held.heldBytes += bytes;
      if (held.heldBytes > maxHeldBytes) kvs.length = single.length = 0;
      else if (!(item instanceof Uint8Array)) {
        pack();
        kvs.push(item);
      } else if (single.push(cursor.mustCopy ? copy(item) : item) >= PACKED_ENTRIES) pack();
      cursor.advance();
    }
    yield;
  }
  pack();
  const more = (cursor.matchCount ?? count) > plan.limit;
  return { count, more, byteLength, kvs: held.heldBytes > maxHeldBytes ? undefined : kvs };
}

/** The entries of a selection, in the order of the response. Its revision must stay pinned. */
export class RangeCursor implements Cursor<RangeItem> {
  /** Whether the last entry from `peek` is in memory that is reused, or is a small part of a large value. */
  mustCopy = false;
  readonly #source: VersionReader;
  readonly #selection: Selection;
  readonly #loader: VersionLoader;
  readonly #usesLeaves: boolean;
  /** `undefined` without filter and sort. */
  readonly #matches: Matches | undefined;
  #sorted: Float64Array | undefined;
  #rest: KeyRange | null;
  /** Of the limit. */
  #remaining: number;
  /** The current batch: ordinals, and parts of encoded leaves. */
  #items: readonly (number | KvFields)[] = [];
  #at = 0;

  /** @param expectedEntries  absent: the caches are used, but not filled */
  constructor(source: VersionReader, selection: Selection, packs: boolean, expectedEntries?: number) {
    const { filter, order, backwards, keysOnly, countOnly, limit } = selection.plan;
    this.#source = source;
    this.#selection = selection;
    this.#loader = new VersionLoader(source, expectedEntries);
    this.#usesLeaves = packs && !backwards && !keysOnly;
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
    if (typeof item !== 'number') return item;
    const stored = this.#loader.peek(item);
    if (stored === undefined) return undefined;
    const { keysOnly } = this.#selection.plan;
    this.mustCopy = this.#loader.isPassing || (keysOnly && stored.length >= LARGE_BYTES);
    return keysOnly ? withoutValue(stored) : stored;
  }

  advance(): void {
    this.#at++;
  }

  *fill(): Steps<boolean> {
    while (this.#at === this.#items.length) {
      if (this.#rest === null) return false;
      yield;
      this.#items = this.#matches === undefined ? this.#nextInKeyOrder(this.#rest) : yield* this.#nextOf(this.#matches);
      this.#at = 0;
    }
    if (this.peek() !== undefined) return true;
    yield* this.#loader.load(
      this.#items.slice(this.#at).filter((item) => typeof item === 'number'),
      0,
    );
    return true;
  }

  #nextInKeyOrder(range: KeyRange): (number | KvFields)[] {
    const { plan, revision, endOrdinal } = this.#selection;
    const { backwards } = plan;
    const { index, encodedLeaves } = this.#source;
    const items: (number | KvFields)[] = [];
    let remaining = this.#remaining;
    let visited = 0;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      // Encoded leaves have the newest versions. Wanting none of them takes a leaf only if it is cached already.
      const wanted = this.#loader.isPassing ? 0 : Math.min(to - from, remaining);
      const encoded = this.#usesLeaves && leaf.newest <= revision ? encodedLeaves.get(leaf, wanted) : undefined;
      if (encoded !== undefined) {
        const slice = encoded.slice(from, to, remaining);
        if (slice.count > 0) items.push(slice.kvs);
        remaining -= slice.count;
      } else {
        for (let i = from; i < to && remaining > 0; i++) {
          const ordinal = ordinalAt(leaf, backwards ? from + to - 1 - i : i, revision, endOrdinal);
          if (ordinal < 0) continue;
          items.push(ordinal);
          remaining--;
        }
      }
      visited += to - from;
      return remaining > 0 && visited < INDEX_STRIDE;
    };
    const rest = index.leavesStep(range, revision, visit, backwards);
    this.#rest = remaining > 0 ? rest : null;
    this.#remaining = remaining;
    return items;
  }

  *#nextOf(matches: Matches): Steps<number[]> {
    const { order, limit } = this.#selection.plan;
    if (order !== undefined) {
      const sorted = this.#sorted ?? (yield* sortMatches(this.#source, matches, order, limit));
      this.#sorted = sorted.subarray(INDEX_STRIDE);
      if (sorted.length <= INDEX_STRIDE) this.#rest = null;
      return [...sorted.subarray(0, INDEX_STRIDE)];
    }
    const next = yield* matches.next();
    if (next === undefined || matches.count > limit) this.#rest = null;
    const ordinals = next?.slice(0, this.#remaining).map(({ ordinal }) => ordinal) ?? [];
    this.#remaining -= ordinals.length;
    return ordinals;
  }
}
