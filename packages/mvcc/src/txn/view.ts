import { decodeKeyValue } from '../codec.js';
import { checkRange } from '../range.js';
import type { EncodedRangeResult, KeyRange, RangeOptions, RangeResult } from '../types.js';
import { type Plan, planRange, selectionOf } from './plan.js';
import { RangeCursor } from './range-cursor.js';
import { runBlocking } from './steps.js';
import type { CursorSource, VersionSource } from './version-reader.js';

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
    const { revision, kvs, more, count } = this.rangeEncoded(range, options);
    return { revision, kvs: kvs.map((kv) => decodeKeyValue(kv)), more, count };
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
    const cursor = new RangeCursor(blockingSource(this.#source, plan), selectionOf(range, plan), false);
    const kvs: Uint8Array[] = [];
    while (runBlocking(cursor.nextBatch())) {
      for (const kv of cursor.take(Number.POSITIVE_INFINITY)) kvs.push(kv as Uint8Array);
    }
    const isComplete = !plan.countOnly && plan.filter === undefined && kvs.length < plan.limit;
    const count = isComplete ? kvs.length : this.#source.index.count(range, plan.revision);
    const more = !plan.countOnly && (cursor.matchCount ?? count) > plan.limit;
    return { revision: this.#revision, kvs, more, count };
  }
}

/** A source for which a cursor never waits. It loads each version once, although sorts and filters ask several times. */
function blockingSource(source: VersionSource, { order, filter }: Plan): CursorSource {
  const loaded = order === undefined && filter === undefined ? undefined : new Map<number, Uint8Array>();
  const read = (ordinal: number): Uint8Array => {
    const bytes = loaded?.get(ordinal) ?? source.load(ordinal);
    loaded?.set(ordinal, bytes);
    return bytes;
  };
  return {
    index: source.index,
    history: { read },
    cacheBytes: 0,
    loadCached: read,
    fetch: async ({ length }) => length,
  };
}
