import type { HistoryScanOptions, VersionCursor } from '../backend/backend.js';
import { MvccError } from '../errors.js';
import { ENTRY_OVERHEAD_BYTES, VersionCache } from './level-cache.js';
import { headerOf, writePage } from './level-headers.js';
import { type LevelOperation, pageOf } from './level-keys.js';
import { cursorsOf, type LevelLog, type LevelLogOptions, SCAN_CHUNK_BYTES, type VersionChanges } from './level-log.js';
import type { LevelReader } from './level-reader.js';
import { keyValueOf, putNextOrdinal, type StoredVersion, type Totals, VERSION_PREFIX_BYTES } from './level-records.js';

/** Limits of one `fetch`. */
const MAX_FETCH_VERSIONS = 256;
const FETCH_CACHE_SHARE = 1 / 16;
/** Pages of headers that a commit reads at once. */
const COMMIT_PAGES = 256;
/** Short versions share a buffer of this size, because allocating one takes as long as the rest of a put. */
const SLAB_BYTES = 32 * 1024;

export interface LevelDiskLogOptions extends LevelLogOptions {
  readonly next: number;
  readonly totals: Totals;
  readonly cacheBytes: number;
}

/** For a database with `getSync`: only uncommitted versions and a cache are in memory. */
export class LevelDiskLog implements LevelLog {
  garbageBytes: number;
  readonly #reader: LevelReader;
  readonly #options: LevelDiskLogOptions;
  readonly #cache: VersionCache;
  /** The versions below this ordinal are committed. */
  #committedEnd: number;
  #committedBytes: number;
  /** The versions from there on, including dropped ones. */
  #uncommitted: StoredVersion[] = [];
  #uncommittedBytes = 0;
  /** Drops that are not committed. */
  readonly #dropped = new Set<number>();
  #slab = new ArrayBuffer(0);
  #slabUsed = 0;

  constructor(reader: LevelReader, options: LevelDiskLogOptions) {
    this.#reader = reader;
    this.#options = options;
    this.#cache = new VersionCache(options.cacheBytes);
    this.#committedEnd = options.next;
    this.#committedBytes = options.totals.bytes;
    this.garbageBytes = options.totals.garbageBytes;
  }

  get next(): number {
    return this.#committedEnd + this.#uncommitted.length;
  }

  get bytes(): number {
    return this.#committedBytes + this.#uncommittedBytes;
  }

  add(main: number, sub: number, tombstone: boolean, length: number): Uint8Array {
    this.#options.assertUsable();
    const record = this.#allocate(VERSION_PREFIX_BYTES + length);
    const version = { ordinal: this.next, main, sub, tombstone, bytes: keyValueOf(record), record };
    this.#uncommitted.push(version);
    this.#uncommittedBytes += length;
    this.#options.onAdded(version);
    return version.bytes;
  }

  read(ordinal: number): Uint8Array {
    const cached = this.readCached(ordinal);
    if (cached !== undefined) return cached;
    const bytes = this.#load(ordinal);
    this.#cache.set(ordinal, bytes);
    return bytes;
  }

  readOnce(ordinal: number): Uint8Array {
    return this.readCached(ordinal) ?? this.#load(ordinal);
  }

  readCached(ordinal: number): Uint8Array | undefined {
    this.#options.assertUsable();
    const at = ordinal - this.#committedEnd;
    return at >= 0 ? this.#uncommitted[at]?.bytes : this.#cache.get(ordinal);
  }

  clearCache(): void {
    this.#cache.clear();
  }

  async fetch(ordinals: readonly number[], from: number): Promise<number> {
    const wanted = ordinals.slice(from, from + MAX_FETCH_VERSIONS);
    // The lengths come first, because any of the values may be as large as the cache.
    const headers = (await this.#reader.pages([...new Set(wanted.map(pageOf))])).flat();
    const lengths = new Map(headers.map(({ ordinal, length }) => [ordinal, length]));
    const missing: number[] = [];
    let room = FETCH_CACHE_SHARE * this.#options.cacheBytes;
    let count = 0;
    for (; count < wanted.length; count++) {
      room -= (lengths.get(wanted[count]!) ?? 0) + ENTRY_OVERHEAD_BYTES;
      if (room < 0 && count > 0) break;
      if (this.readCached(wanted[count]!) === undefined) missing.push(wanted[count]!);
    }
    for (const [i, bytes] of (await this.#reader.getMany(missing)).entries())
      if (bytes !== undefined) this.#cache.set(missing[i]!, bytes);
    return from + count;
  }

  drop(ordinal: number): void {
    this.#options.assertUsable();
    if (ordinal >= this.next) return;
    this.#dropped.add(ordinal);
    this.#options.onDropped(ordinal);
  }

  /** The database may or may not have the commit in progress, so its versions and drops are taken from memory. */
  scan(options: HistoryScanOptions = {}): AsyncIterable<VersionCursor> {
    this.#options.assertUsable();
    const { fromMain = 0, chunkBytes = SCAN_CHUNK_BYTES, keysOnly = false } = options;
    const dropped = new Set(this.#dropped);
    const isKept = ({ ordinal }: StoredVersion): boolean => !dropped.has(ordinal);
    const uncommitted = this.#uncommitted.filter(isKept);
    const isInMemory = uncommitted.length > 0 && uncommitted[0]!.main < fromMain;
    const snapshot = isInMemory ? undefined : this.#reader.snapshot(this.#committedEnd, { keysOnly, chunkBytes });
    const cursors = (async function* (): AsyncGenerator<VersionCursor, void, undefined> {
      try {
        for await (const versions of snapshot?.read(fromMain) ?? [])
          yield* cursorsOf(versions.filter(isKept), chunkBytes);
      } finally {
        await snapshot?.close();
      }
      yield* cursorsOf(
        uncommitted.filter(({ main }) => main >= fromMain),
        chunkBytes,
      );
    })();
    return {
      [Symbol.asyncIterator]: () => ({
        next: () => cursors.next(),
        // A generator that was not started skips its `finally`.
        return: () => cursors.return().finally(() => snapshot?.close()),
      }),
    };
  }

  async commit(changes: VersionChanges, write: (operations: LevelOperation[]) => Promise<void>): Promise<void> {
    const { next } = this;
    const writtenBytes = this.#uncommittedBytes;
    const { operations, addedBytes, freedBytes } = await this.#changePages(changes);
    const bytes = this.#committedBytes + addedBytes - freedBytes;
    operations.push(putNextOrdinal(next, { bytes, garbageBytes: this.garbageBytes + freedBytes }));
    await write(operations);
    this.#uncommitted = this.#uncommitted.slice(next - this.#committedEnd);
    this.#uncommittedBytes -= writtenBytes;
    this.#committedEnd = next;
    this.#committedBytes = bytes;
    this.garbageBytes += freedBytes;
    for (const [ordinal, version] of changes) if (version === null) this.#dropped.delete(ordinal);
  }

  async #changePages(
    changes: VersionChanges,
  ): Promise<{ operations: LevelOperation[]; addedBytes: number; freedBytes: number }> {
    const result = { operations: [] as LevelOperation[], addedBytes: 0, freedBytes: 0 };
    const pages = [...new Set(Array.from(changes.keys(), pageOf))].sort((a, b) => a - b);
    for (let at = 0; at < pages.length; at += COMMIT_PAGES) {
      const part = pages.slice(at, at + COMMIT_PAGES);
      const stored = await this.#reader.pages(part.filter((page) => page < this.#committedEnd));
      for (const [i, page] of part.entries()) {
        const headers = [];
        for (const header of stored[i] ?? []) {
          if (changes.has(header.ordinal)) result.freedBytes += header.length;
          else headers.push(header);
        }
        for (let ordinal = page; pageOf(ordinal) === page; ordinal++) {
          const added = changes.get(ordinal);
          if (added) headers.push(headerOf(added));
          result.addedBytes += added?.bytes.length ?? 0;
        }
        result.operations.push(writePage(page, headers));
      }
    }
    return result;
  }

  #allocate(length: number): Uint8Array {
    if (length > SLAB_BYTES / 8) return new Uint8Array(length);
    if (this.#slabUsed + length > this.#slab.byteLength)
      [this.#slab, this.#slabUsed] = [new ArrayBuffer(SLAB_BYTES), 0];
    this.#slabUsed += length;
    return new Uint8Array(this.#slab, this.#slabUsed - length, length);
  }

  #load(ordinal: number): Uint8Array {
    const bytes = this.#reader.get(ordinal);
    if (bytes === undefined) throw new MvccError('CORRUPT', `version ${ordinal} is missing`);
    return bytes;
  }
}
