import type { Extent } from '../format/extent.js';
import { EXTENT_BYTES } from '../segments/tail-writer.js';

/** The recent misses of one extent. */
interface Misses {
  readonly firstOrdinal: number;
  readonly firstRead: number;
  lastOrdinal: number;
  lastRead: number;
  /** The number of reads that have missed. */
  reads: number;
  wasCached: boolean;
}

/**
 * - `first`: no other read is known to have needed the version.
 * - `repeated`: another read has needed the same data lately.
 * - `evicted`: the same, and the extent has been in the cache since then, which was too small to keep it.
 */
export type Miss = 'first' | 'repeated' | 'evicted';

/**
 * Remembers what was read from the files lately, to tell repeated reads from a single pass. A pass in the order of the
 * keys returns to an extent for each of its versions, so a second miss of an extent proves nothing by itself.
 */
export class MissHistory {
  #current = new Map<Extent, Misses>();
  #previous = new Map<Extent, Misses>();
  #currentBytes = 0;
  readonly #windowBytes: () => number;
  readonly #readIds = new WeakMap<object, number>();
  #lastReadId = 0;

  /** @param windowBytes  a miss is remembered until other extents of at least this total size have been missed */
  constructor(windowBytes: () => number) {
    this.#windowBytes = windowBytes;
  }

  /** @param read  the same object for all fetches of one read; absent: a read that fetches only once */
  idOf(read?: object): number {
    if (read === undefined) return ++this.#lastReadId;
    if (!this.#readIds.has(read)) this.#readIds.set(read, ++this.#lastReadId);
    return this.#readIds.get(read)!;
  }

  record(extent: Extent, ordinal: number, read: number): Miss {
    const misses = this.#find(extent);
    if (misses === undefined) {
      this.#add(extent, ordinal, read);
      return 'first';
    }
    if (read !== misses.lastRead) misses.reads++;
    const isRepeated =
      (ordinal === misses.firstOrdinal && read !== misses.firstRead) ||
      (ordinal === misses.lastOrdinal && read !== misses.lastRead) ||
      misses.reads > extent.count;
    misses.lastOrdinal = ordinal;
    misses.lastRead = read;
    if (!isRepeated) return 'first';
    return misses.wasCached ? 'evicted' : 'repeated';
  }

  onCached(extent: Extent): void {
    const misses = this.#find(extent);
    if (misses !== undefined) misses.wasCached = true;
  }

  /** Forgets the extents that were first missed before the previous call. */
  age(): void {
    this.#previous = this.#current;
    this.#current = new Map();
    this.#currentBytes = 0;
  }

  clear(): void {
    this.#current.clear();
    this.age();
  }

  #find(extent: Extent): Misses | undefined {
    return this.#current.get(extent) ?? this.#previous.get(extent);
  }

  #add(extent: Extent, ordinal: number, read: number): void {
    if (this.#currentBytes >= this.#windowBytes()) this.age();
    // Counting small extents as usual ones bounds the number of entries.
    this.#currentBytes += Math.max(extent.bytes, EXTENT_BYTES);
    this.#current.set(extent, {
      firstOrdinal: ordinal,
      firstRead: read,
      lastOrdinal: ordinal,
      lastRead: read,
      reads: 1,
      wasCached: false,
    });
  }
}
