import type { Synchronous } from '@kontiki/std';

/** Some records of a table, in order of their keys. */
export type Records = readonly (readonly [key: Uint8Array, value: Uint8Array])[];

export interface ScanOptions {
  /** Inclusive; absent: no lower bound. */
  readonly start?: Uint8Array;
  /** Exclusive; absent: no upper bound. */
  readonly end?: Uint8Array;
}

/**
 * Cursor over consecutive versions: after `next` has returned true, the fields are those of the next version. At other
 * times they must not be read.
 */
export interface VersionCursor {
  next(): boolean;
  readonly ordinal: number;
  readonly main: number;
  readonly sub: number;
  readonly tombstone: boolean;
  /** Contains the stored KeyValue from `start` to `end`. Immutable, except for scans with `passing`. */
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
}

export interface HistoryScanOptions {
  /** The first main revision; absent: the oldest one. */
  readonly fromMain?: number;
  /** Approximate size of the chunks; a hint. */
  readonly chunkBytes?: number;
  /** The caller uses `bytes` only until it requests the next cursor, so their memory may be reused. */
  readonly passing?: boolean;
  /** Checksums need not be verified, because the caller reads the same versions again. */
  readonly unchecked?: boolean;
  /** The caller needs no values, so the KeyValues may lack that field. */
  readonly keysOnly?: boolean;
}

/** A version that may be long, with the exact length of its KeyValue if that is known. */
export type LongVersion = readonly [ordinal: number, length: number | undefined];

/**
 * Append-only log of the versions of all keys. Each version has an ordinal: they start at 1, and none is ever reused.
 * The rules of {@link Backend} for writes and commits also apply to versions.
 */
export interface VersionLog {
  /** The ordinal of the next version. */
  readonly next: number;
  /**
   * Appends a version. Its revision is above those of all versions that were not dropped.
   * @returns `length` bytes for its KeyValue, which the caller fills synchronously and never changes afterwards
   */
  add(main: number, sub: number, tombstone: boolean, length: number): Uint8Array;
  /** @returns the stored KeyValue. Throws `CORRUPT` if it is missing. */
  read(ordinal: number): Uint8Array;
  /** Like `read`, for a version that will hardly be read again, and so is not worth caching. Optional. */
  readOnce?(ordinal: number): Uint8Array;
  /** Frees the memory of versions that can be read from the disk. Optional. */
  clearCache?(): void;
  /** Like `read`, but `undefined` instead of a wait for the disk. Optional, together with `fetch`. */
  readCached?(ordinal: number): Uint8Array | undefined;
  /**
   * Brings versions into memory without blocking: those of `ordinals` from the index `from` on, as many as is good for
   * the cache. Must ignore versions that do not exist any more.
   * @param read  identifies a client's read across its fetches. Versions that several reads fetch are worth keeping.
   * @returns the index of the first one that was left out, which is above `from`
   */
  fetch?(ordinals: readonly number[], from: number, read?: object): Promise<number>;
  /**
   * Like `fetch`, for a get. Optional.
   * @returns the version if it was read past the cache, otherwise `undefined`
   * @internal
   */
  fetchOne?(ordinal: number): Promise<Uint8Array | undefined>;
  /** The memory that versions take in addition to the cache, because they are read repeatedly. Optional. @internal */
  readonly hotCacheBytes?: number;
  /** Limits `hotCacheBytes`, initially to 0, and frees what is no longer read. To be called regularly. Optional. @internal */
  limitHotCache?(maxBytes: number, nowMs: number): void;
  /**
   * Like `fetch`, for a read that is larger than the cache: into buffers that later calls overwrite. Optional, together
   * with `readPassing`.
   */
  fetchPassing?(ordinals: readonly number[], from: number, read?: object): Promise<number>;
  /** @returns a version from those buffers, valid until the synchronous code ends; `undefined` if they do not have it */
  readPassing?(ordinal: number): Uint8Array | undefined;
  /** Like `read`, into one buffer: valid until the next call, or until the synchronous code ends. Optional. */
  readPassingNow?(ordinal: number): Uint8Array;
  /** @returns the length of a stored KeyValue, if that is known without a read. Optional. */
  lengthOf?(ordinal: number): number | undefined;
  /** @returns about how many bytes `fetch` reads for a version that is not in memory */
  fetchBytes?(ordinal: number): number;
  /**
   * Yields the versions that may be much longer than most, in chunks that take little time and no read. The log may
   * change between two of them. Optional: it makes the estimates of `scan.usage` more precise.
   */
  longVersions?(): Iterable<readonly LongVersion[]>;
  /** The version is not needed any more. */
  drop(ordinal: number): void;
  /** @returns the versions as of this call that were not dropped. Retains that state until the iteration ends. */
  scan(options?: HistoryScanOptions): AsyncIterable<VersionCursor>;
}

export interface SaveIndexOptions {
  /** The index may be lost in a power cut, but is saved sooner. Default false. */
  readonly urgent?: boolean;
  readonly signal?: AbortSignal;
}

/** The content of a backend at some moment. */
export interface BackendContent {
  readonly history: Pick<VersionLog, 'scan'>;
  /**
   * @returns the records as of this call, in order of their keys. Retains that state until the iteration ends.
   */
  scan(table: string, options?: ScanOptions): AsyncIterable<Records>;
  /** @returns the names of all tables that were ever written to */
  tables(): readonly string[];
}

/**
 * Port for the storage of a store: the log of all versions, and named tables of byte records. The application may store tables of its own
 * here: all writes between two commits are atomic.
 *
 * - Reads must see all earlier writes, committed or not.
 * - Commits must be atomic and ordered: after a crash the content is the state after some commit, and no commit is missing that has
 *   resolved with `sync`.
 * - An implementation may commit by itself, but must not divide the writes of one piece of synchronous code.
 * - After a failed commit the content of the disk is unknown: all later calls must throw `POISONED`.
 * - Keys and values are passed by reference, in both directions: neither side may change them afterwards.
 * - Tables are small compared to the versions, and may be kept in memory.
 */
export interface Backend extends BackendContent {
  readonly history: VersionLog;
  get(table: string, key: Uint8Array): Uint8Array | undefined;
  put(table: string, key: Uint8Array, value: Uint8Array): Synchronous<void>;
  /** The key need not exist. */
  delete(table: string, key: Uint8Array): Synchronous<void>;
  /** Commits all pending writes. Resolves when they are written, and durable if `sync`. Calls resolve in order. */
  commit(options?: { readonly sync?: boolean }): Promise<void>;
  /** Uncommitted changes, including those of the commit in progress. */
  readonly pending: { readonly changes: number; readonly bytes: number };
  /** Size on disk, including pending changes. */
  sizeBytes(): number;
  /** The same without dropped, deleted and replaced data. */
  sizeInUseBytes(): number;
  /**
   * Reclaims free space, concurrently with reads and writes.
   * @param options.quick  may leave dropped data where removing it would free little
   */
  defragment(options?: { readonly quick?: boolean }): Promise<void>;
  /**
   * Saves an index of the history, so that the next open need not rebuild it. It replaces the one before when the promise resolves, and may
   * be lost at any time. Absent: indexes are not saved.
   *
   * The caller may write and drop meanwhile. But from the call until a later index is saved, it must not drop tombstones from `from` on:
   * without them, a key that the index contains would exist again.
   *
   * If this rejects, there is no saved index any more, unless `options.signal` is aborted: then the one before is still valid.
   *
   * @param from  all versions below this ordinal that were not dropped are in the index
   * @param parts  may contain any later versions
   */
  saveIndexCache?(
    from: number,
    parts: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
    options?: SaveIndexOptions,
  ): Promise<void>;
  /**
   * Loads the index that was saved last: calls `take` with each part, which is valid only during that call, unless a `keep` is
   * passed and `take` calls it: then the caller owns the bytes. The index may contain versions that were dropped since. Must be called before the first write.
   * @returns its `from`, for which the obligation of {@link saveIndexCache} applies again; undefined if the index is missing, outdated or
   *   damaged: then the parts must be ignored
   */
  loadIndexCache?(take: (part: Uint8Array, keep?: () => void) => void): Promise<number | undefined>;
  /** A store calls it when it has closed. Must commit durably, unless closed or failed: the process may end without a call of `close`. */
  storeClosed?(): Promise<void>;
  /** Commits with `sync`, then closes the files. */
  close(): Promise<void>;
}
