import { EMPTY } from '@kontiki/std';
import { decodeKeyValue, withoutValue } from '../codec.js';
import type { KeyIndex } from '../index/key-index.js';
import { checkRange } from '../range.js';
import type { EncodedRangeResult, KeyRange, KeyValue, RangeOptions, RangeResult } from '../types.js';
import { compareEntries, limitEntries, type Plan, planRange } from './plan.js';

/** The versions that reads and transactions use. */
export interface VersionSource {
  readonly index: KeyIndex;
  /** The oldest revision that can be read. */
  readonly compactedRevision: number;
  /** @returns the stored bytes of a version in the index. Throws `CORRUPT` if they are missing. */
  load(ordinal: number): Uint8Array;
}

/** A decoded entry. */
interface Entry {
  readonly kv: KeyValue;
  readonly bytes: Uint8Array;
}

function withoutKvValue(kv: KeyValue): KeyValue {
  return { ...kv, value: EMPTY };
}

/**
 * Synchronous range reads. For long ranges, which would block the event loop, see `IncrementalView`.
 * All methods throw `COMPACTED` and `FUTURE_REVISION`.
 */
export class View {
  readonly #source: VersionSource;
  readonly #revision: number;

  /** @param revision  the current one, which results contain */
  constructor(source: VersionSource, revision: number) {
    this.#source = source;
    this.#revision = revision;
  }

  range(range: KeyRange, options: RangeOptions): RangeResult {
    const plan = planRange(options, this.#revision, this.#source.compactedRevision);
    checkRange(range);
    const { count, more, entries } = this.#read(plan, range);
    const kvs = entries.map((one) => (one instanceof Uint8Array ? decodeKeyValue(one) : one.kv));
    return { revision: this.#revision, kvs: plan.keysOnly ? kvs.map(withoutKvValue) : kvs, more, count };
  }

  rangeEncoded(range: KeyRange, options: RangeOptions): EncodedRangeResult {
    const plan = planRange(options, this.#revision, this.#source.compactedRevision);
    checkRange(range);
    if (range.single && plan.filter === undefined && !plan.keysOnly && !plan.countOnly) {
      // Most reads are of one whole entry, which needs no order and no limit.
      const version = this.#source.index.at(range.start, plan.revision);
      const kvs = version === undefined ? [] : [this.#source.load(version.ordinal)];
      return { revision: this.#revision, kvs, more: false, count: kvs.length };
    }
    const { count, more, entries } = this.#read(plan, range);
    const kvs = entries.map((one) => (one instanceof Uint8Array ? one : one.bytes));
    return { revision: this.#revision, kvs: plan.keysOnly ? kvs.map(withoutValue) : kvs, more, count };
  }

  #read(plan: Plan, range: KeyRange): { count: number; more: boolean; entries: readonly (Uint8Array | Entry)[] } {
    const { index } = this.#source;
    const hits: number[] = [];
    if (!plan.countOnly) index.collect(range, plan.revision, plan.readLimit, plan.backwards, hits);
    // Fewer entries than requested are the complete range.
    const complete = !plan.countOnly && hits.length < plan.readLimit;
    const count = complete ? hits.length : index.count(range, plan.revision);
    const bytes = this.#load(hits, plan.filter === undefined && plan.order === undefined ? plan.limit : plan.readLimit);
    if (plan.filter === undefined && plan.order === undefined) {
      return { count, more: hits.length > bytes.length, entries: bytes };
    }
    let entries: Entry[] = bytes.map((one) => ({ kv: decodeKeyValue(one), bytes: one }));
    const { filter, order } = plan;
    if (filter !== undefined) entries = entries.filter(({ kv }) => filter(kv));
    if (order !== undefined) entries.sort((a, b) => compareEntries(order, a.kv, b.kv));
    return { count, ...limitEntries(plan, entries) };
  }

  /** @returns the stored bytes of the first `limit` hits */
  #load(hits: readonly number[], limit: number): Uint8Array[] {
    const length = Math.min(hits.length, limit);
    const loaded = new Array<Uint8Array>(length);
    for (let i = 0; i < length; i++) loaded[i] = this.#source.load(hits[i]!);
    return loaded;
  }
}
