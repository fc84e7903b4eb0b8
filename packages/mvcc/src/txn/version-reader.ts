import type { Backend, VersionLog } from '../backend/backend.js';
import { DEFAULT_CACHE_BYTES, EncodedLeafCache } from '../encoded-leaf-cache.js';
import type { KeyIndex } from '../index/key-index.js';
import type { Key } from '../types.js';
import type { VersionSource } from './view.js';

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
  fetch(ordinals: readonly number[], from: number): Promise<number> {
    return this.history.fetch?.(ordinals, from) ?? Promise.resolve(ordinals.length);
  }
}
