import type { Backend, VersionLog } from '../backend/backend.js';
import { DEFAULT_CACHE_BYTES, EncodedLeafCache } from '../encoded-leaf-cache.js';
import type { KeyIndex } from '../index/key-index.js';
import type { Key } from '../types.js';

/** The versions that reads and transactions use. */
export interface VersionSource {
  readonly index: KeyIndex;
  /** The oldest revision that can be read. */
  readonly compactedRevision: number;
  /** @returns the stored bytes of a version in the index. Throws `CORRUPT` if they are missing. */
  load(ordinal: number): Uint8Array;
}

/** What a `RangeCursor` reads from. Without the optional parts, it loads every version of its range. */
export interface CursorSource extends Pick<VersionReader, 'index' | 'cacheBytes' | 'loadCached' | 'fetch'> {
  readonly history: Omit<VersionLog, 'next' | 'add' | 'drop' | 'scan'>;
  readonly encodedLeaves?: EncodedLeafCache;
  readonly leaseOf?: VersionReader['leaseOf'];
}

/** Reads versions: their ordinals from the index, their bytes from the log. */
export class VersionReader implements VersionSource {
  readonly index: KeyIndex;
  compactedRevision: number;
  readonly history: VersionLog;
  readonly encodedLeaves: EncodedLeafCache;
  /** Larger reads do not fill the caches. */
  readonly cacheBytes: number;
  /** See `MvccOptions.leaseOf`. */
  leaseOf: ((key: Key) => bigint | undefined) | undefined;

  constructor(
    { history }: Backend,
    state: { readonly index: KeyIndex; readonly compactedRevision: number },
    cacheBytes: number = DEFAULT_CACHE_BYTES,
  ) {
    this.history = history;
    this.cacheBytes = cacheBytes;
    this.index = state.index;
    this.compactedRevision = state.compactedRevision;
    this.encodedLeaves = new EncodedLeafCache(
      (ordinal) => this.loadCached(ordinal) ?? history.readPassing?.(ordinal),
      cacheBytes,
    );
  }

  load(ordinal: number): Uint8Array {
    return this.history.read(ordinal);
  }

  /** @returns `undefined` if {@link load} would wait for the disk */
  loadCached(ordinal: number): Uint8Array | undefined {
    const { history } = this;
    return history.readCached === undefined ? history.read(ordinal) : history.readCached(ordinal);
  }

  /** See `VersionLog.fetch`. */
  fetch(ordinals: readonly number[], from: number, read?: object): Promise<number> {
    return this.history.fetch?.(ordinals, from, read) ?? Promise.resolve(ordinals.length);
  }
}
