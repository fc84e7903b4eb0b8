import type { Steps } from './steps.js';
import type { CursorSource } from './version-reader.js';

/** A read that lacks at most this many versions loads them into the value cache, with their neighbours in the files. */
const MAX_CACHED_VERSIONS = 128;
/** The number of versions in one fetch. The more it has, the more small ones share a read. */
const READ_AHEAD = { first: 512, max: 8192 };

/**
 * Loads the versions of one read. Larger reads bypass the value cache: their keys were mostly written at different
 * times, so they would fill it with neighbours that nobody needs.
 */
export class VersionLoader {
  /** Whether the last result of `peek` or `load` is valid only until the synchronous code ends. */
  isTransient = false;
  readonly #source: CursorSource;
  readonly #expectedVersions: number;
  readonly #read: object | undefined;
  #fillsCaches: boolean;
  #bypassesValueCache = false;
  #loadedVersions = 0;
  #loadedBytes = 0;
  #readAhead = READ_AHEAD.first;
  /** The versions of the last fetch. */
  #fetched: readonly number[] = [];
  /** A version that was evicted before its fetch had returned. Each use reads it again, so that a waiting read holds no value. */
  #evicted: number | undefined;

  /**
   * @param expectedVersions  how many will be loaded; absent: the caches are never filled
   * @param read  see `VersionLog.fetch`
   */
  constructor(source: CursorSource, expectedVersions?: number, read?: object) {
    this.#read = read;
    this.#source = source;
    this.#expectedVersions = expectedVersions ?? 0;
    this.#fillsCaches = expectedVersions !== undefined;
  }

  /** False for a read that is larger than the caches. */
  get fillsCaches(): boolean {
    return this.#fillsCaches;
  }

  /** How many versions the next fetch should be given. */
  get readAhead(): number {
    return this.#readAhead;
  }

  stopFillingCaches(): void {
    this.#fillsCaches = false;
  }

  /** @returns `undefined` if the version must be loaded to find its length */
  lengthOf(ordinal: number): number | undefined {
    return this.#source.history.lengthOf?.(ordinal) ?? this.peek(ordinal)?.length;
  }

  /** Throws `CORRUPT`. @returns `undefined` if the version must be loaded first */
  peek(ordinal: number): Uint8Array | undefined {
    const source = this.#source;
    // A few versions that are read repeatedly, such as the ends of a cached range, belong in the value cache: each use of
    // a passing version needs a copy.
    const history = this.#bypassesValueCache || !this.#fillsCaches ? source.history : undefined;
    // A version is most likely where the previous one was.
    const passing = this.isTransient ? history?.readPassing?.(ordinal) : undefined;
    const cached = passing === undefined ? source.loadCached(ordinal) : undefined;
    this.isTransient = cached === undefined;
    const bytes =
      passing ??
      cached ??
      history?.readPassing?.(ordinal) ??
      (this.#evicted === ordinal ? this.#readNow(ordinal) : undefined);
    if (bytes === undefined) return undefined;
    this.#loadedVersions++;
    this.#loadedBytes += bytes.length;
    return bytes;
  }

  /** Loads `ordinals[at]`, and fetches the next ones with it. {@link peek} then returns it, too. Throws `CORRUPT`. */
  *load(ordinals: readonly number[], at: number): Steps<Uint8Array> {
    const ordinal = ordinals[at]!;
    yield () => this.#fetch(ordinals, at);
    const fetched = this.peek(ordinal);
    if (fetched !== undefined) return fetched;
    // Other reads could evict it again. The system has it in memory now.
    this.#evicted = ordinal;
    this.#fillsCaches = false;
    return this.#readNow(ordinal);
  }

  /** Returns a version that was loaded before. If it was evicted since, the system still has it in memory. Throws `CORRUPT`. */
  loadAgain(ordinal: number): Uint8Array {
    return this.peek(ordinal) ?? this.#readNow(ordinal);
  }

  #readNow(ordinal: number): Uint8Array {
    const { history } = this.#source;
    return history.readPassingNow?.(ordinal) ?? history.readOnce?.(ordinal) ?? history.read(ordinal);
  }

  async #fetch(ordinals: readonly number[], from: number): Promise<void> {
    const source = this.#source;
    // If other reads have evicted the rest of the last fetch, this one asks only for as much as was used of it.
    const used = this.#fetched.indexOf(ordinals[from]!);
    const grown = Math.min(Math.max(this.#readAhead, 2 * this.#fetched.length), READ_AHEAD.max);
    this.#readAhead = used < 0 ? grown : Math.max(1, used);
    const expectedBytes = (this.#loadedBytes / Math.max(1, this.#loadedVersions)) * this.#expectedVersions;
    this.#fillsCaches &&= expectedBytes <= source.cacheBytes;
    this.#bypassesValueCache ||= !this.#fillsCaches || ordinals.length - from > MAX_CACHED_VERSIONS;
    const wanted = ordinals.slice(from, from + this.#readAhead);
    const passing = this.#bypassesValueCache ? source.history.fetchPassing?.(wanted, 0, this.#read) : undefined;
    this.#fetched = wanted.slice(0, await (passing ?? source.fetch(wanted, 0, this.#read)));
  }
}
