import type { SlicedReads } from './sliced-reads.js';
import type { KeyRange, PauseRead, RangeOptions, RangePart, RangePartOptions, VisitKey } from './types.js';

/** Reads of ranges that are too large for one result. They yield to the event loop. */
export class Scans {
  readonly #sliced: SlicedReads;

  constructor(sliced: SlicedReads) {
    this.#sliced = sliced;
  }

  /**
   * Reads the first entries of a range. If the rest is read at the same revision, the parts are one consistent state. A
   * compaction above that revision makes later reads fail with `COMPACTED`, unless it is pinned.
   */
  part(range: KeyRange, options: RangePartOptions, signal?: AbortSignal): Promise<RangePart> {
    return this.#sliced.read(options, signal, (view) => view.part(range, options));
  }

  /**
   * Calls `visit` with the keys of a range, in order, until it returns false. Values are only read if `visit` asks for
   * them. That is much faster than `MvccStore.range`, whose revisions and leases are stored with the values.
   */
  keys(
    range: KeyRange,
    visit: VisitKey,
    options: Pick<RangeOptions, 'revision'> = {},
    signal?: AbortSignal,
    pause?: PauseRead,
  ): Promise<void> {
    return this.#sliced.read(options, signal, (view) => view.visitKeys(range, visit, options), pause);
  }
}
