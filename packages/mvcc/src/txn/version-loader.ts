import type { Steps } from './steps.js';
import type { VersionReader } from './version-reader.js';

/**
 * Loads the versions of one read. A read that is larger than the caches goes past them: it would only evict what others
 * need, and turn all that it reads into garbage.
 */
export class VersionLoader {
  readonly #source: VersionReader;
  readonly #expectedVersions: number;
  #isPassing: boolean;
  #loadedVersions = 0;
  #loadedBytes = 0;
  /** The versions of the last fetch. */
  #fetched: readonly number[] = [];
  /** A version that was evicted between its fetch and its use. Each use reads it again, so that a waiting read holds no value. */
  #evicted: number | undefined;

  /** @param expectedVersions  how many will be loaded; absent: the caches are never filled */
  constructor(source: VersionReader, expectedVersions?: number) {
    this.#source = source;
    this.#expectedVersions = expectedVersions ?? 0;
    this.#isPassing = expectedVersions === undefined;
  }

  /** Whether the read goes past the caches. Loaded bytes are then valid only until the synchronous code ends. */
  get isPassing(): boolean {
    return this.#isPassing;
  }

  /** Throws `CORRUPT`. @returns `undefined` if the version must be loaded first */
  peek(ordinal: number): Uint8Array | undefined {
    const source = this.#source;
    const bytes =
      source.loadCached(ordinal) ??
      (this.#isPassing ? source.history.readPassing?.(ordinal) : undefined) ??
      (this.#evicted === ordinal ? this.#readNow(ordinal) : undefined);
    if (bytes === undefined) return undefined;
    this.#loadedVersions++;
    this.#loadedBytes += bytes.length;
    return bytes;
  }

  /** Loads `ordinals[at]`, and fetches the next ones with it. {@link peek} then returns it, too. Throws `CORRUPT`. */
  *load(ordinals: readonly number[], at: number): Steps<Uint8Array> {
    const ordinal = ordinals[at]!;
    // What other reads have evicted is not fetched again, since they could evict it again. The system still has it in memory.
    yield this.#fetched.includes(ordinal) ? undefined : () => this.#fetch(ordinals, at);
    const fetched = this.peek(ordinal);
    if (fetched !== undefined) return fetched;
    this.#evicted = ordinal;
    this.#isPassing = true;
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
    const expectedBytes = (this.#loadedBytes / Math.max(1, this.#loadedVersions)) * this.#expectedVersions;
    this.#isPassing ||= expectedBytes > source.cacheBytes;
    const passing = this.#isPassing ? source.history.fetchPassing?.(ordinals, from) : undefined;
    this.#fetched = ordinals.slice(from, await (passing ?? source.fetch(ordinals, from)));
  }
}
