import { synchronous, toLatin1 } from '@kontiki/std';
import { decodeKeyValue, withoutValue } from '../codec.js';
import { packEntries } from '../encoded-leaf-cache.js';
import type { Leaf } from '../index/btree-node.js';
import { collectFromLeaf, ordinalAt } from '../index/key-index.js';
import { checkRange } from '../range.js';
import type { TimeSlicer } from '../time-slicer.js';
import type {
  Key,
  KeyRange,
  KvFields,
  PackedRangeResult,
  RangeOptions,
  RangePart,
  RangePartOptions,
  RangeRead,
  RangeResult,
  VisitKey,
} from '../types.js';
import { limitEntries, type Plan, planRange } from './plan.js';
import type { VersionReader } from './version-reader.js';
import { type Entry, withoutKvValue } from './view.js';

/** Entries processed between two checks of the time slice. */
const STRIDE = 64;

/** Small reads between two pauses. */
const READS_STRIDE = 8;

/** Keys of the index visited between two checks. */
const INDEX_STRIDE = 4096;

/** Entries sorted without a check. */
const SORT_STRIDE = 1024;

/** Entries that are packed together. */
const PACKED_ENTRIES = 1024;

/** From this size of an entry on, it is worth a copy to be rid of its value. */
const LARGE_BYTES = 1024;

/** Maximum number of entries of a {@link RangePart}. */
const MAX_PART_ENTRIES = 16_384;

export interface IncrementalViewOptions {
  /** The current one, which results contain. */
  readonly revision: number;
  /** The oldest revision that may be read. It must stay pinned until the read has ended. */
  readonly oldest: number;
  readonly slices: TimeSlicer;
  /** Called after every pause. May throw to abort the read. */
  readonly check: () => void;
}

/**
 * Range reads that yield to the event loop. The result is the state at the beginning of the read, although the store changes meanwhile:
 * versions are immutable, and compaction does not remove them while their revision is pinned.
 */
export class IncrementalView {
  readonly #source: VersionReader;
  readonly #revision: number;
  readonly #oldest: number;
  readonly #slices: TimeSlicer;
  readonly #check: () => void;

  constructor(source: VersionReader, { revision, oldest, slices, check }: IncrementalViewOptions) {
    this.#source = source;
    this.#revision = revision;
    this.#oldest = oldest;
    this.#slices = slices;
    this.#check = check;
  }

  async range(range: KeyRange, options: RangeOptions): Promise<RangeResult> {
    checkRange(range);
    const plan = planRange(options, this.#revision, this.#oldest);
    const { count, more, entries } = await this.#read(plan, range);
    const kvs = await this.#map(entries, (one) => {
      const kv = one instanceof Uint8Array ? decodeKeyValue(one) : one.kv;
      return plan.keysOnly ? withoutKvValue(kv) : kv;
    });
    return { revision: this.#revision, kvs, more, count };
  }

  async rangeEncoded(range: KeyRange, options: RangeOptions): Promise<PackedRangeResult> {
    checkRange(range);
    const plan = planRange(options, this.#revision, this.#oldest);
    const { filter, sort, backwards, keysOnly, countOnly } = plan;
    const isStoredForm = filter === undefined && sort === undefined && !backwards && !keysOnly && !countOnly;
    if (isStoredForm) return this.#readPacked(plan, range);
    const { count, more, entries } = await this.#read(plan, range);
    const kvs = await this.#map(entries, (one) => {
      const bytes = one instanceof Uint8Array ? one : one.bytes;
      return keysOnly ? withoutValue(bytes) : bytes;
    });
    return { revision: this.#revision, kvs, more, count };
  }

  /** Reads entries in key order, from encoded leaves where possible. */
  async #readPacked(plan: Plan, range: KeyRange): Promise<PackedRangeResult> {
    const { index, encodedLeaves } = this.#source;
    const count = await this.#count(plan, range);
    const kvs: (Uint8Array | KvFields)[] = [];
    const returned = Math.min(count, plan.limit);
    /** Entries since the last encoded leaf. */
    const single: Uint8Array[] = [];
    const pack = (): void => void kvs.push(...packEntries(single.splice(0)));
    /** Hits after those, from the first one that is not in memory. Many are fetched together. */
    const cold: number[] = [];
    let remaining = returned;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      const encoded =
        leaf.newest <= plan.revision && cold.length === 0
          ? encodedLeaves.get(leaf, Math.min(to - from, remaining))
          : undefined;
      if (encoded !== undefined) {
        pack();
        const slice = encoded.slice(from, to, remaining);
        if (slice.count > 0) kvs.push(slice.kvs);
        this.#slices.heldBytes += slice.kvs.fields.length;
        remaining -= slice.count;
      } else {
        const hits: number[] = [];
        collectFromLeaf(leaf, from, to, plan.revision, remaining, hits);
        for (const hit of hits) {
          const cached = cold.length === 0 ? this.#source.loadCached(hit) : undefined;
          if (cached === undefined) cold.push(hit);
          else single.push(this.#hold(cached));
        }
        remaining -= hits.length;
        if (single.length >= PACKED_ENTRIES) pack();
      }
      return remaining > 0 && cold.length < PACKED_ENTRIES && !this.#slices.isExpired;
    };
    for (let rest: KeyRange | null = range; remaining > 0 && rest !== null; ) {
      rest = index.leavesStep(rest, plan.revision, visit);
      if (cold.length > 0) single.push(...(await this.#load(cold.splice(0), Number.POSITIVE_INFINITY)));
      if (single.length >= PACKED_ENTRIES) pack();
      if (remaining > 0) await this.#yieldIfDue();
    }
    pack();
    return { revision: this.#revision, kvs, more: count > returned, count };
  }

  async part(range: KeyRange, { maxBytes, ...options }: RangePartOptions): Promise<RangePart> {
    checkRange(range);
    const plan = planRange(options, this.#revision, this.#oldest);
    const maxEntries = Math.min(plan.limit, MAX_PART_ENTRIES);
    const kvs: Uint8Array[] = [];
    let bytes = 0;
    let last: Uint8Array | undefined;
    let hits: number[] = [];
    let loaded = 0;
    /** Not looked up in the index yet. */
    let unread: KeyRange | null = range;
    for (;;) {
      if (loaded < hits.length) {
        // There is at least one more entry.
        if (kvs.length >= maxEntries || bytes >= maxBytes) break;
        last = this.#source.loadCached(hits[loaded]!) ?? (await this.#fetch(hits, loaded));
        loaded++;
        const shown = plan.keysOnly ? withoutValue(last) : last;
        bytes += shown.length;
        if (kvs.push(shown) % STRIDE === 0) await this.#yieldIfDue();
      } else if (unread !== null) {
        hits = [];
        loaded = 0;
        unread = this.#source.index.collectStep(unread, plan.revision, Number.POSITIVE_INFINITY, false, hits, STRIDE);
        await this.#yieldIfDue();
      } else break;
    }
    const isComplete = last === undefined || loaded === hits.length;
    const rest = isComplete ? undefined : { ...range, start: `${toLatin1(decodeKeyValue(last!).key)}\0` };
    return { revision: this.#revision, kvs, rest };
  }

  /** See `MvccStore.scan.keys`. */
  async visitKeys(range: KeyRange, visit: VisitKey, options: Pick<RangeOptions, 'revision'>): Promise<void> {
    checkRange(range);
    const { revision } = planRange(options, this.#revision, this.#oldest);
    const { index } = this.#source;
    let ordinal = 0;
    let hasReadValues = false;
    const value = (): Uint8Array => {
      hasReadValues = true;
      return decodeKeyValue(this.#source.load(ordinal)).value;
    };
    /** Where to continue in the index; `undefined` at the end. */
    let next: Key | undefined = range.start;
    const visitLeaf = (leaf: Leaf, from: number, to: number): boolean => {
      const { keys } = leaf;
      for (let at = from; at < to; at++) {
        ordinal = ordinalAt(leaf, at, revision);
        if (ordinal < 0) continue;
        const key = keys[at]!;
        const result = synchronous(visit(key, value), 'visit');
        if (result === true && !(hasReadValues && this.#slices.isExpired)) continue;
        if (result !== false) next = typeof result === 'string' && result > key ? result : `${key}\0`;
        return false;
      }
      if (!this.#slices.isExpired) return true;
      next = `${keys[to - 1]}\0`;
      return false;
    };
    for (let step = 1; next !== undefined; step++) {
      const rest: KeyRange = { start: next, end: range.end, single: false };
      next = undefined;
      index.leavesStep(rest, revision, visitLeaf);
      if (step % READS_STRIDE !== 0 && !this.#slices.isExpired) continue;
      await this.#slices.giveWay();
      this.#check();
    }
  }

  /** See `MvccStore.scan.ranges`. */
  async visitRanges(
    reads: readonly RangeRead[],
    visit: (result: RangeResult) => boolean,
    revision: number,
  ): Promise<void> {
    for (const [at, read] of reads.entries()) {
      // No spread: with a property after it, Node 20 makes a hidden class for each object.
      const result = await this.range(read.range, Object.assign({}, read, { revision }));
      if (!synchronous(visit(result), 'visit')) return;
      if (at % READS_STRIDE !== READS_STRIDE - 1) continue;
      await this.#slices.giveWay();
      this.#check();
    }
  }

  async #read(
    plan: Plan,
    range: KeyRange,
  ): Promise<{ count: number; more: boolean; entries: readonly (Uint8Array | Entry)[] }> {
    const hits: number[] = [];
    if (!plan.countOnly) await this.#collect(plan, range, hits);
    const complete = !plan.countOnly && hits.length < plan.readLimit;
    const count = complete ? hits.length : await this.#count(plan, range);
    const { filter, sort } = plan;
    const isReadInOrder = filter === undefined && sort === undefined;
    const bytes = await this.#load(hits, isReadInOrder ? plan.limit : plan.readLimit, isReadInOrder && plan.keysOnly);
    if (isReadInOrder) return { count, more: hits.length > bytes.length, entries: bytes };
    const decoded: Entry[] = [];
    await this.#map(bytes, (one) => {
      const kv = decodeKeyValue(one);
      if (filter === undefined || filter(kv)) decoded.push({ kv, bytes: one });
    });
    const sorted = sort === undefined ? decoded : await this.#sort(decoded, (a, b) => sort(a.kv, b.kv));
    return { count, ...limitEntries(plan, sorted) };
  }

  async #collect(plan: Plan, range: KeyRange, hits: number[]): Promise<void> {
    const { index } = this.#source;
    let rest: KeyRange | null = range;
    while (true) {
      rest = index.collectStep(rest, plan.revision, plan.readLimit, plan.backwards, hits, INDEX_STRIDE);
      if (rest === null) return;
      await this.#yieldIfDue();
    }
  }

  async #count(plan: Plan, range: KeyRange): Promise<number> {
    let count = 0;
    let rest: KeyRange | null = range;
    while (true) {
      const step = this.#source.index.countStep(rest, plan.revision, INDEX_STRIDE);
      count += step.count;
      rest = step.rest;
      if (rest === null) return count;
      await this.#yieldIfDue();
    }
  }

  /** @param keysOnly  large values are dropped at once, so that a list of keys needs no memory for them */
  async #load(hits: number[], limit: number, keysOnly = false): Promise<Uint8Array[]> {
    const length = Math.min(hits.length, limit);
    const source = this.#source;
    const loaded: Uint8Array[] = [];
    for (let i = 0; i < length; i++) {
      const entry = source.loadCached(hits[i]!) ?? (await this.#fetch(hits, i));
      // A copy, because a view would keep the value in memory.
      loaded.push(this.#hold(keysOnly && entry.length >= LARGE_BYTES ? new Uint8Array(withoutValue(entry)) : entry));
      if (i % STRIDE === STRIDE - 1) await this.#yieldIfDue();
    }
    return loaded;
  }

  #hold(entry: Uint8Array): Uint8Array {
    this.#slices.heldBytes += entry.length;
    return entry;
  }

  /** Waits without blocking for a version that is not in memory, and fetches the next ones with it. */
  async #fetch(hits: readonly number[], at: number): Promise<Uint8Array> {
    await this.#slices.waitFor(this.#source.fetch(hits, at));
    this.#check();
    // If it was evicted meanwhile, the system still has it in memory.
    return this.#source.load(hits[at]!);
  }

  async #map<A, B>(list: readonly A[], change: (one: A) => B): Promise<B[]> {
    const changed: B[] = [];
    for (let i = 0; i < list.length; i++) {
      changed.push(change(list[i]!));
      if (i % STRIDE === STRIDE - 1) await this.#yieldIfDue();
    }
    return changed;
  }

  /** A stable merge sort, bottom up. */
  async #sort(list: readonly Entry[], order: (a: Entry, b: Entry) => number): Promise<Entry[]> {
    let runs: Entry[][] = [];
    for (let at = 0; at < list.length; at += SORT_STRIDE) {
      runs.push(list.slice(at, at + SORT_STRIDE).sort(order));
      await this.#yieldIfDue();
    }
    while (runs.length > 1) {
      const merged: Entry[][] = [];
      for (let at = 0; at < runs.length; at += 2) merged.push(await this.#merge(runs[at]!, runs[at + 1] ?? [], order));
      runs = merged;
    }
    return runs[0] ?? [];
  }

  async #merge(a: Entry[], b: Entry[], order: (a: Entry, b: Entry) => number): Promise<Entry[]> {
    const merged: Entry[] = [];
    let i = 0;
    let j = 0;
    while (i < a.length || j < b.length) {
      const first = j >= b.length || (i < a.length && order(a[i]!, b[j]!) <= 0);
      merged.push(first ? a[i++]! : b[j++]!);
      if (merged.length % SORT_STRIDE === 0) await this.#yieldIfDue();
    }
    return merged;
  }

  /** Yields to the event loop if the time slice is over. */
  async #yieldIfDue(): Promise<void> {
    if (!this.#slices.isExpired) return;
    await this.#slices.yield();
    this.#check();
  }
}
