import type { Key } from '../bytes.js';
import type { Put, Store, StoredKey, StoredPage, StoreLimits } from '../store.js';

/** The reference model of a cluster: a copy of all keys for each revision, and the refusals of a server. */
export class MemoryStore implements Store {
  /** What it tells. */
  stated: StoreLimits = { maxRequestBytes: undefined, maxTxnOps: undefined, freeBytes: undefined, isRestricted: false };
  /** What it enforces. */
  maxRequestBytes: number = 1.5 * 2 ** 20;
  maxTxnOps = 128;
  mayWrite: (key: Key) => boolean = () => true;
  requests = 0;
  readonly #revisions: ReadonlyMap<Key, StoredKey>[] = [new Map(), new Map()];

  get revision(): number {
    return this.#revisions.length - 1;
  }

  /** Values by their key. */
  get content(): ReadonlyMap<Key, string> {
    return new Map([...this.#revisions.at(-1)!].map(([key, { value }]) => [key, value]));
  }

  put(pairs: Iterable<readonly [Key, string]>): this {
    const next = new Map(this.#revisions.at(-1));
    for (const [key, value] of pairs) next.set(key, { key, value, modRevision: this.revision + 1, lease: '' });
    this.#revisions.push(next);
    return this;
  }

  async limits(): Promise<StoreLimits> {
    return this.stated;
  }

  async range(from: Key, end: Key, { revision, limit }: Parameters<Store['range']>[2]): Promise<StoredPage> {
    this.requests++;
    const kvs = [...this.#revisions[revision || this.revision]!.values()]
      .filter(({ key }) => key >= from && (end === '\0' || key < end))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
    return { kvs: kvs.slice(0, limit), hasMore: kvs.length > limit, revision: this.revision };
  }

  async read(keys: readonly Key[]): Promise<readonly StoredKey[]> {
    this.#admit(keys);
    return keys.flatMap((key) => this.#revisions.at(-1)!.get(key) ?? []);
  }

  async write(puts: readonly Put[]): Promise<boolean> {
    this.#admit(puts.map(({ key, value }) => key + key + value));
    if (!puts.every(({ key }) => this.mayWrite(key))) throw new Error('permission denied');
    if (puts.some(({ key, expected }) => (this.#revisions.at(-1)!.get(key)?.modRevision ?? 0) !== expected))
      return false;
    this.put(puts.map(({ key, value }) => [key, value]));
    return true;
  }

  #admit(operations: readonly string[]): void {
    this.requests++;
    if (operations.length > this.maxTxnOps) throw new Error('too many operations');
    if (operations.reduce((sum, { length }) => sum + length + 20, 0) > this.maxRequestBytes)
      throw new Error('request is too large');
  }
}
