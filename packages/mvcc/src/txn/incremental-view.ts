import { synchronous } from '@kontiki/std';
import { decodeKey, decodeKeyValue } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import { ordinalAt } from '../index/key-index.js';
import { checkRange } from '../range.js';
import type { TimeSlicer } from '../time-slicer.js';
import type {
  Key,
  KeyRange,
  KeyValue,
  PackedRangeResult,
  RangeOptions,
  RangePart,
  RangePartOptions,
  RangeRead,
  RangeResult,
  VisitKey,
} from '../types.js';
import { measureRange } from './measure-range.js';
import { type Plan, planRange, selectionOf } from './plan.js';
import { RangeCursor } from './range-cursor.js';
import { runInSlices, type Steps } from './steps.js';
import type { VersionReader } from './version-reader.js';

/** Entries processed between two checks of the time slice. */
const STRIDE = 64;

/** Small reads between two pauses. */
const READS_STRIDE = 8;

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
    const { count, more, kvs: entries } = await this.#read(plan, range, false);
    const kvs: KeyValue[] = [];
    for (const entry of entries) {
      if (kvs.push(decodeKeyValue(entry as Uint8Array)) % STRIDE === 0) await this.#yieldIfDue();
    }
    return { revision: this.#revision, kvs, more, count };
  }

  async rangeEncoded(range: KeyRange, options: RangeOptions): Promise<PackedRangeResult> {
    checkRange(range);
    const plan = planRange(options, this.#revision, this.#oldest);
    const { filter, order, backwards, keysOnly } = plan;
    return this.#read(plan, range, filter === undefined && order === undefined && !backwards && !keysOnly);
  }

  async part(range: KeyRange, { maxBytes, ...options }: RangePartOptions): Promise<RangePart> {
    checkRange(range);
    const plan = planRange(options, this.#revision, this.#oldest);
    const limit = Math.min(plan.limit, MAX_PART_ENTRIES);
    // One more entry shows whether the range goes on.
    const cursor = new RangeCursor(this.#source, selectionOf(range, { ...plan, limit: limit + 1 }), false, limit);
    const kvs: Uint8Array[] = [];
    function* read(): Steps<boolean> {
      for (let bytes = 0; bytes < maxBytes && (yield* cursor.fill());) {
        for (const kv of cursor.take(maxBytes - bytes) as Uint8Array[]) {
          if (kvs.length === limit) return true;
          kvs.push(kv);
          bytes += kv.length;
        }
      }
      return yield* cursor.nextBatch();
    }
    const last = (await runInSlices(read(), this.#slices, this.#check)) ? kvs.at(-1) : undefined;
    return { revision: this.#revision, kvs, rest: last && { ...range, start: `${decodeKey(last)}\0` } };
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
      const keys = leaf.readKeys();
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
      const result = await this.range(read.range, { ...read, revision });
      if (!synchronous(visit(result), 'visit')) return;
      if (at % READS_STRIDE !== READS_STRIDE - 1) continue;
      await this.#slices.giveWay();
      this.#check();
    }
  }

  async #read(plan: Plan, range: KeyRange, packs: boolean): Promise<PackedRangeResult> {
    const options = { packs, held: this.#slices, maxHeldBytes: Number.POSITIVE_INFINITY };
    const steps = measureRange(this.#source, selectionOf(range, plan), options);
    const { kvs, more, count } = await runInSlices(steps, this.#slices, this.#check);
    return { revision: this.#revision, kvs: kvs!, more, count };
  }

  /** Yields to the event loop if the time slice is over. */
  async #yieldIfDue(): Promise<void> {
    if (!this.#slices.isExpired) return;
    await this.#slices.yield();
    this.#check();
  }
}
