interface TokenEntry {
  readonly digest: string;
  readonly user: string;
  readonly issuedMs: number;
  usedMs: number;
  /** The neighbours in the order of the last use. */
  older: TokenEntry | undefined;
  newer: TokenEntry | undefined;
}

export interface TokenTableOptions {
  /** Time after the last use until a token expires. */
  readonly ttlMs: number;
  /** Time after which a token expires although it is used. */
  readonly maxAgeMs: number;
  /** If there are more, the least recently used are removed. */
  readonly maxTokens: number;
}

/**
 * A table of tokens by their digest. `nowMs` is always the time of the same monotonic clock.
 *
 * Invariant: entries are linked in the order of their last use. The order of the map would do, but each move in it leaves garbage.
 */
export class TokenTable {
  readonly #options: TokenTableOptions;
  readonly #entries = new Map<string, TokenEntry>();
  #oldest: TokenEntry | undefined;
  #newest: TokenEntry | undefined;

  constructor(options: TokenTableOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#entries.size;
  }

  add(digest: string, user: string, nowMs: number): void {
    const replaced = this.#entries.get(digest);
    if (replaced !== undefined) this.#remove(replaced);
    const entry = { digest, user, issuedMs: nowMs, usedMs: nowMs, older: undefined, newer: undefined };
    this.#entries.set(digest, entry);
    this.#append(entry);
    for (let oldest = this.#oldest; oldest !== undefined; oldest = this.#oldest) {
      if (this.#entries.size <= this.#options.maxTokens && !this.#isExpired(oldest, nowMs)) break;
      this.#remove(oldest);
    }
  }

  /** Returns the user of a token and restarts its TTL; undefined if it is unknown or expired. */
  use(digest: string, nowMs: number): string | undefined {
    const entry = this.#entries.get(digest);
    if (entry === undefined) return undefined;
    if (this.#isExpired(entry, nowMs)) {
      this.#remove(entry);
      return undefined;
    }
    entry.usedMs = nowMs;
    this.#unlink(entry);
    this.#append(entry);
    return entry.user;
  }

  withdraw(user: string): void {
    for (const entry of this.#entries.values()) if (entry.user === user) this.#remove(entry);
  }

  clear(): void {
    this.#entries.clear();
    this.#oldest = this.#newest = undefined;
  }

  #remove(entry: TokenEntry): void {
    this.#entries.delete(entry.digest);
    this.#unlink(entry);
  }

  #append(entry: TokenEntry): void {
    entry.older = this.#newest;
    entry.newer = undefined;
    if (this.#newest === undefined) this.#oldest = entry;
    else this.#newest.newer = entry;
    this.#newest = entry;
  }

  #unlink({ older, newer }: TokenEntry): void {
    if (older === undefined) this.#oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
  }

  #isExpired({ usedMs, issuedMs }: TokenEntry, nowMs: number): boolean {
    return nowMs - usedMs >= this.#options.ttlMs || nowMs - issuedMs >= this.#options.maxAgeMs;
  }
}
