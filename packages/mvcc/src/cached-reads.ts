import { assert, EMPTY } from '@kontiki/std';
import type { VersionLog } from './backend/backend.js';
import { checkRangeOptions, checkTxnFields } from './check-arguments.js';
import { countOperations, type MvccMetrics } from './metrics.js';
import type { StoreState } from './store-state.js';
import { isReadOnly, runTxn, type Txn, type TxnResult } from './txn/txn.js';
import type { VersionSource } from './txn/version-reader.js';
import { View } from './txn/view.js';
import type { EncodedRangeResult, Key, KeyRange, RangeOptions } from './types.js';

const NO_OPTIONS: RangeOptions = {};

export interface CachedReadsOptions {
  /** @returns the current state. Must throw once the store is closed. */
  state(): StoreState;
  /** @returns what a new read must wait for, while there is no index */
  loading(): Promise<void> | undefined;
  /** @returns that of the current state, also while it is loading or closed */
  history(): VersionLog;
  readonly metrics: MvccMetrics;
}

/** A version that was read past the cache. In another state, its ordinal belongs to another version. */
interface Uncached {
  readonly state: StoreState;
  readonly ordinal: number;
  readonly entry: Uint8Array | undefined;
}

/** One for the comparisons of a transaction, and one for the branch that they choose. */
const MAX_FETCHES = 2;

/**
 * The synchronous reads of a store, without blocking on the disk. What is in memory is returned at once. Otherwise the
 * result is a promise: the missing versions are fetched in another thread, and the read is repeated on the state as of
 * then. Only a read of more than the cache holds takes the rest synchronously, from files that were just read.
 */
export class CachedReads {
  readonly #options: CachedReadsOptions;

  constructor(options: CachedReadsOptions) {
    this.#options = options;
  }

  /** Like `MvccStore.encoded.get`. @returns `null` if the entry is not in memory: use {@link rangeEncoded} then */
  getEncoded(key: Key): Uint8Array | undefined | null {
    const { versions } = this.#options.state();
    const head = versions.index.head(key);
    const entry = head && (versions.loadCached(head.ordinal) ?? null);
    if (entry !== null) this.#options.metrics.ranges.add();
    return entry;
  }

  /** @returns about how many bytes are read from the files for the entry of a key, if it is not in memory */
  fetchBytes(key: Key): number {
    const { index, history } = this.#options.state().versions;
    const head = index.head(key);
    return (head && history.fetchBytes?.(head.ordinal)) ?? 0;
  }

  /** Like `MvccStore.encoded.range`. */
  rangeEncoded(range: KeyRange, options: RangeOptions = NO_OPTIONS): EncodedRangeResult | Promise<EncodedRangeResult> {
    if (options !== NO_OPTIONS) checkRangeOptions(options);
    this.#options.metrics.ranges.add();
    return this.run(
      (source, revision) => new View(source, revision).rangeEncoded(range, options),
      (result) => result,
    );
  }

  /**
   * Like `MvccStore.read`.
   * @param checkBytes  called with the size of all entries that were read so far. May throw to end the read.
   */
  async read(txn: Txn, checkBytes?: (bytes: number) => void): Promise<TxnResult> {
    checkTxnFields(txn);
    assert(isReadOnly(txn), 'a read-only transaction has ranges and nothing else');
    const result = await this.run(
      (source, revision) => runTxn(txn, checkBytes ? counting(source, checkBytes) : source, revision, undefined, {}),
      (result) => result,
    );
    countOperations(this.#options.metrics, result.results);
    return result;
  }

  /**
   * Repeats `read` until it has found all that it loads.
   * @param use  called once, with that result and in the same synchronous code
   * @internal
   */
  run<T, U>(
    read: (source: VersionSource, revision: number) => T,
    use: (result: T) => U,
    fetches: number = MAX_FETCHES,
    uncached: readonly Uncached[] = [],
  ): U | Promise<U> {
    const loading = this.#options.loading();
    if (loading !== undefined) return loading.then(() => this.run(read, use, fetches));
    const state = this.#options.state();
    const { versions, revision } = state;
    const missing: number[] = [];
    const load = (ordinal: number): Uint8Array => {
      const cached =
        uncached.find((each) => each.ordinal === ordinal && each.state === state)?.entry ??
        (fetches === 0 ? versions.load(ordinal) : versions.loadCached(ordinal));
      if (cached === undefined) missing.push(ordinal);
      // A valid entry, so that one pass finds all that are missing. Its result is discarded, and so is its error.
      return cached ?? EMPTY;
    };
    try {
      const result = read({ index: versions.index, compactedRevision: versions.compactedRevision, load }, revision);
      if (missing.length === 0) return use(result);
    } catch (error) {
      if (missing.length === 0) throw error;
    }
    return state
      .whileReading(() => fetchMissing(state, missing))
      .then((entry) => this.run(read, use, fetches - 1, [...uncached, { state, ordinal: missing[0]!, entry }]));
  }

  /** See `VersionLog.hotCacheBytes`. @internal */
  get hotCacheBytes(): number {
    return this.#options.history().hotCacheBytes ?? 0;
  }

  /** See `VersionLog.limitHotCache`. @internal */
  limitHotCache(maxBytes: number, nowMs: number): void {
    this.#options.history().limitHotCache?.(maxBytes, nowMs);
  }
}

/** @returns the only missing version, if it was read past the cache */
async function fetchMissing({ versions }: StoreState, missing: readonly number[]): Promise<Uint8Array | undefined> {
  if (missing.length === 1 && versions.history.fetchOne !== undefined)
    return await versions.history.fetchOne(missing[0]!);
  for (let at = 0; at < missing.length;) at = await versions.fetch(missing, at, missing);
  return undefined;
}

function counting(source: VersionSource, checkBytes: (bytes: number) => void): VersionSource {
  let bytes = 0;
  const load = (ordinal: number): Uint8Array => {
    const entry = source.load(ordinal);
    bytes += entry.length;
    checkBytes(bytes);
    return entry;
  };
  return { index: source.index, compactedRevision: source.compactedRevision, load };
}
