/*
 * Decides how a version that is not in memory is read, and what is kept of it:
 *
 *                    first miss             repeated miss          miss after an eviction
 *   get              its frame, not kept    extent, into cache     extent, into hot cache
 *   short range      extent, into cache     extent, into cache     extent, into hot cache
 *   long range       its frame, into ring   extent, into hot cache
 *
 * Without room in the hot cache, ranges are read as at a first miss, and gets as at a repeated one.
 */
import { Semaphore } from '@kontiki/std';
import { createBlock, type Extent } from '../format/extent.js';
import type { Checksum } from '../format/frame.js';
import { versionLength } from '../segments/extent-layout.js';
import type { Segment } from '../segments/segment.js';
import { BatchedGets } from './batched-gets.js';
import type { ExtentCache } from './extent-cache.js';
import { HotCache } from './hot-cache.js';
import { MissHistory } from './miss-history.js';
import { ScatteredReader } from './scattered-reader.js';
import { RING_OVERHEAD_BYTES, VersionRing } from './version-ring.js';

/** Limits of one `fetch`. Writes of the log wait for the same threads as its reads. */
const MAX_FETCH_EXTENTS = 64;
const MAX_FETCH_VERSIONS = 4096;
/** Of the extents that all fetches read at a time. Each has its buffer from the start of its read. */
const MAX_READING_BYTES = 4 * 2 ** 20;
/** What it reads must still be in the cache when it is used. */
const FETCH_CACHE_SHARE = 1 / 16;
/** The ring of large reads takes this share of the cache's size, but holds two values of the usual maximum. */
const PASSING_SHARE = 1 / 8;
const MIN_PASSING_BYTES = 4 * 2 ** 20;
const MAX_PASSING_BYTES = 32 * 2 ** 20;
/** A longer value is most of its extent, and reading that into the cache saves a copy. */
const MAX_BATCHED_GET_BYTES = 64 * 1024;
/** Unused extents and old misses are dropped after one to two such periods. */
const AGING_MS = 120_000;

export interface VersionFetcherOptions {
  readonly cache: ExtentCache;
  readonly cacheBytes: number;
  readonly checksum: Checksum;
  segmentOf(ordinal: number): Segment | undefined;
  assertUsable(): void;
  onReadError(error: unknown): void;
}

/** Brings versions into memory without blocking. Its methods are those of `VersionLog`. */
export class VersionFetcher {
  readonly #options: VersionFetcherOptions;
  readonly #hot = new HotCache();
  readonly #misses: MissHistory;
  readonly #gets: BatchedGets;
  readonly #ring: VersionRing;
  readonly #scattered: ScatteredReader;
  readonly #fillingRing = new Semaphore(1);
  /** Extents that another thread is reading. */
  readonly #fetching = new Map<Extent, Promise<void>>();
  readonly #reading = new Semaphore(MAX_READING_BYTES);
  #extentOfLastGet: Extent | undefined;
  #agedMs: number | undefined;

  constructor(options: VersionFetcherOptions) {
    const { cacheBytes, checksum, segmentOf, onReadError } = options;
    this.#options = options;
    this.#misses = new MissHistory(() => cacheBytes / 2 + this.#hot.maxBytes);
    this.#gets = new BatchedGets(new ScatteredReader(checksum, segmentOf), onReadError);
    this.#ring = new VersionRing(Math.min(Math.max(MIN_PASSING_BYTES, PASSING_SHARE * cacheBytes), MAX_PASSING_BYTES));
    this.#scattered = new ScatteredReader(checksum, segmentOf);
  }

  get hotCacheBytes(): number {
    return this.#hot.bytes;
  }

  limitHotCache(maxBytes: number, nowMs: number): void {
    this.#hot.setLimit(maxBytes);
    this.#agedMs ??= nowMs;
    if (nowMs - this.#agedMs < AGING_MS) return;
    this.#agedMs = nowMs;
    this.#hot.age();
    this.#misses.age();
  }

  clear(): void {
    this.#hot.clear();
    this.#misses.clear();
  }

  /** @param fitsCache  whether the whole history does */
  fetchOne(ordinal: number, fitsCache: boolean): Promise<Uint8Array | undefined> {
    const segment = this.#options.segmentOf(ordinal);
    const extent = segment?.extentOf(ordinal);
    if (segment === undefined || extent === undefined || extent.block !== undefined) return Promise.resolve(undefined);
    const miss = this.#misses.record(extent, ordinal, this.#misses.idOf());
    const isSequential = extent === this.#extentOfLastGet;
    this.#extentOfLastGet = extent;
    const length = versionLength(extent, ordinal) ?? extent.bytes;
    const isLong = length > MAX_BATCHED_GET_BYTES;
    if (miss !== 'first' || fitsCache || isSequential || isLong) {
      // A long value gains little from the hot cache, and copying it there makes other requests wait.
      return this.#fetchExtent(segment, extent, miss === 'evicted' && !isLong).then(() => undefined);
    }
    this.#options.cache.onMiss(extent.bytes);
    return this.#gets.read(ordinal);
  }

  async fetch(ordinals: readonly number[], from: number, read?: object): Promise<number> {
    const { assertUsable, segmentOf, cacheBytes } = this.#options;
    assertUsable();
    const readId = this.#idIfCounted(read);
    const fetches = new Set<Promise<void>>();
    const end = Math.min(ordinals.length, from + MAX_FETCH_VERSIONS);
    let at = from;
    for (let bytes = 0; at < end && bytes <= FETCH_CACHE_SHARE * cacheBytes && fetches.size < MAX_FETCH_EXTENTS; at++) {
      const ordinal = ordinals[at]!;
      const segment = segmentOf(ordinal);
      const extent = segment?.extentOf(ordinal);
      if (segment === undefined || extent === undefined || extent.block !== undefined) continue;
      const isHot = readId !== undefined && this.#misses.record(extent, ordinal, readId) === 'evicted';
      const fetch = this.#fetchExtent(segment, extent, isHot);
      if (!fetches.has(fetch)) bytes += extent.bytes;
      fetches.add(fetch);
    }
    await Promise.all(fetches);
    return at;
  }

  readPassing(ordinal: number): Uint8Array | undefined {
    return this.#ring.find(ordinal);
  }

  fetchPassing(ordinals: readonly number[], from: number, read?: object): Promise<number> {
    return this.#fillingRing.run(async () => {
      // The caller's synchronous code may still use versions of the ring.
      await undefined;
      return this.#fillRing(ordinals, from, this.#idIfCounted(read));
    });
  }

  /** The misses of ranges matter only for the hot cache. */
  #idIfCounted(read: object | undefined): number | undefined {
    return read === undefined || this.#hot.maxBytes === 0 ? undefined : this.#misses.idOf(read);
  }

  #fetchExtent(segment: Segment, extent: Extent, isHot: boolean): Promise<void> {
    const { cache, checksum, onReadError } = this.#options;
    const load = async (): Promise<void> => {
      try {
        const bytes = await segment.fetch(extent, checksum, this.#reading);
        extent.used = true;
        if (extent.block !== undefined || (isHot && this.#hot.add(extent, bytes))) return;
        extent.block = createBlock(extent, bytes);
        cache.addRead(extent);
        this.#misses.onCached(extent);
      } catch (error) {
        onReadError(error);
        throw error;
      } finally {
        this.#fetching.delete(extent);
      }
    };
    if (!this.#fetching.has(extent)) this.#fetching.set(extent, load());
    return this.#fetching.get(extent)!;
  }

  async #fillRing(ordinals: readonly number[], from: number, readId: number | undefined): Promise<number> {
    const { assertUsable, segmentOf, cache, onReadError } = this.#options;
    assertUsable();
    const wanted: number[] = [];
    /** Their versions have unknown lengths, which together are below the length of the extent. */
    const withoutLayout = new Set<Extent>();
    const hot = new Set<Extent>();
    let bytes = 0;
    let hotBytes = 0;
    let at = from;
    for (; at < ordinals.length && hotBytes < MAX_READING_BYTES; at++) {
      const ordinal = ordinals[at]!;
      const extent = segmentOf(ordinal)?.extentOf(ordinal);
      if (extent === undefined || extent.block !== undefined) continue;
      const length = versionLength(extent, ordinal);
      const needed = RING_OVERHEAD_BYTES + (length ?? (withoutLayout.has(extent) ? 0 : extent.bytes));
      if (bytes + needed > this.#ring.batchBytes && wanted.length > 0) break;
      if (length === undefined) withoutLayout.add(extent);
      bytes += needed;
      wanted.push(ordinal);
      if (readId === undefined || hot.has(extent) || !this.#hot.hasRoomFor(extent)) continue;
      if (this.#misses.record(extent, ordinal, readId) === 'first') continue;
      hot.add(extent);
      hotBytes += extent.bytes;
    }
    cache.onMiss(bytes);
    const whole = {
      extents: hot,
      take: (extent: Extent, frames: Uint8Array): boolean =>
        extent.block === undefined && this.#hot.add(extent, frames),
    };
    try {
      if (wanted.length > 0)
        await this.#ring.fill(wanted, bytes, (sorted, take) => this.#scattered.read(sorted, take, whole));
      return at;
    } catch (error) {
      onReadError(error);
      throw error;
    }
  }
}
