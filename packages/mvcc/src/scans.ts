import { checkOptionNames, type OptionNames } from '@kontiki/std';
import type { SlicedReads } from './sliced-reads.js';
import type {
  KeyRange,
  PauseRead,
  RangeOptions,
  RangePart,
  RangePartOptions,
  RangeRead,
  RangeResult,
  VisitKey,
} from './types.js';
import type { Usage, UsageOptions } from './usage/types.js';

const REVISION_OPTION = { revision: true } as const;
const PART_OPTIONS: OptionNames<RangePartOptions> = { revision: true, limit: true, keysOnly: true, maxBytes: true };
const USAGE_OPTIONS: OptionNames<UsageOptions> = {
  prefix: true,
  separator: true,
  from: true,
  sinceRevision: true,
  maxEntries: true,
  maxSamples: true,
};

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
    checkOptionNames('scan.part', options, PART_OPTIONS);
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
    checkOptionNames('scan.keys', options, REVISION_OPTION);
    return this.#sliced.read(options, signal, (view) => view.visitKeys(range, visit, options), pause);
  }

  /** Calls `visit` with the result of each read, all at one revision, until it returns false. They count as one read. */
  ranges(
    reads: readonly RangeRead[],
    visit: (result: RangeResult) => boolean,
    options: Pick<RangeOptions, 'revision'> = {},
    signal?: AbortSignal,
    pause?: PauseRead,
  ): Promise<void> {
    checkOptionNames('scan.ranges', options, REVISION_OPTION);
    const { revision = 0 } = options;
    return this.#sliced.read({ revision }, signal, (view) => view.visitRanges(reads, visit, revision), pause);
  }

  /**
   * Measures what the folders and keys directly below a prefix take: their current versions, their history, and recent
   * writes. Counts are exact. Sizes are exact up to `maxSamples` versions, and estimated from a sample beyond that: the
   * index is walked once, but few values are read. Compactions wait until it has ended.
   */
  usage(options: UsageOptions, signal?: AbortSignal, pause?: PauseRead): Promise<Usage> {
    checkOptionNames('scan.usage', options, USAGE_OPTIONS);
    return this.#sliced.usage(options, { signal, pause });
  }
}
