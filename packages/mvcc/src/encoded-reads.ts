import type { Counter } from '@kontiki/std';
import { checkRangeOptions } from './check-arguments.js';
import type { SlicedReads } from './sliced-reads.js';
import type { StoreState } from './store-state.js';
import { View } from './txn/view.js';
import type { EncodedRangeResult, Key, KeyRange, PackedRangeResult, PauseRead, RangeOptions } from './types.js';

export interface EncodedReadsOptions {
  /** @returns the current state. Must throw once the store is closed. */
  state(): StoreState;
  readonly sliced: SlicedReads;
  readonly ranges: Counter;
}

/** Reads that return entries as they are stored, protobuf `mvccpb.KeyValue`s, for servers that pass them on. */
export class EncodedReads {
  readonly #options: EncodedReadsOptions;

  constructor(options: EncodedReadsOptions) {
    this.#options = options;
  }

  /** The current entry of one key; undefined if it does not exist. Faster than {@link range}. */
  get(key: Key): Uint8Array | undefined {
    const { versions } = this.#options.state();
    this.#options.ranges.add();
    const head = versions.index.head(key);
    return head === undefined ? undefined : versions.load(head.ordinal);
  }

  /** Like `MvccStore.range`. */
  range(range: KeyRange, options: RangeOptions = {}): EncodedRangeResult {
    checkRangeOptions(options);
    const { versions, revision } = this.#options.state();
    this.#options.ranges.add();
    return new View(versions, revision).rangeEncoded(range, options);
  }

  /** Like `MvccStore.rangeInSlices`. Consecutive entries may be packed together. */
  rangeInSlices(
    range: KeyRange,
    options: RangeOptions = {},
    signal?: AbortSignal,
    pause?: PauseRead,
  ): Promise<PackedRangeResult> {
    checkRangeOptions(options);
    return this.#options.sliced.read(options, signal, (view) => view.rangeEncoded(range, options), pause);
  }
}
