import type { Key } from '../bytes.js';
import type {
  Condition,
  KeyRange,
  ReadKeysOptions,
  Store,
  StoredKey,
  StoredPage,
  StoreLimits,
  Transaction,
  Watched,
} from '../store.js';

/** The reference model of a cluster: a copy of all keys for each revision, and the refusals of a server. */
export class MemoryStore implements Store {
  /** What it tells. */
  stated: StoreLimits = { maxRequestBytes: undefined, maxTxnOps: undefined, freeBytes: undefined, isRestricted: false };
  /** What it enforces. */
  maxRequestBytes: number = 1.5 * 2 ** 20;
  maxTxnOps = 128;
  mayWrite: (key: Key) => boolean = () => true;
  requests = 0;
  /** Earlier revisions cannot be read. */
  compacted = 0;
  /** Those that have not ended. */
  readonly leases: Set<string> = new Set();
  readonly #revisions: ReadonlyMap<Key, StoredKey>[] = [new Map(), new Map()];

  get revision(): number {
    return this.#revisions.length - 1;
  }

  /** Values by their key. */
  get content(): ReadonlyMap<Key, string> {
    return new Map([...this.#revisions.at(-1)!].map(([key, { value }]) => [key, value]));
  }

  /** The keys of a revision. Default: the current one. */
  at(revision = 0): ReadonlyMap<Key, StoredKey> {
    return this.#revisions[revision || this.revision]!;
  }

  put(pairs: Iterable<readonly [Key, string]>, lease = ''): this {
    if (lease !== '') this.leases.add(lease);
    this.#apply([...pairs].map(([key, value]) => ({ type: 'put', key, value, lease })));
    return this;
  }

  delete(key: Key): void {
    this.#apply([{ type: 'delete', key }]);
  }

  revoke(lease: string): void {
    this.leases.delete(lease);
    this.#apply([...this.at().values()].flatMap((kv) => (kv.lease === lease ? { type: 'delete', key: kv.key } : [])));
  }

  async limits(): Promise<StoreLimits> {
    return this.stated;
  }

  async range(from: Key, end: Key, { limit, ...options }: Parameters<Store['range']>[2]): Promise<StoredPage> {
    this.requests++;
    const kvs = this.#read(this.#keysOf(from, end, options.revision).sort(), options);
    return { kvs: kvs.slice(0, limit), hasMore: kvs.length > limit, count: kvs.length, revision: this.revision };
  }

  async read(keys: readonly Key[], options: ReadKeysOptions = {}): Promise<readonly StoredKey[]> {
    this.#admit(keys.length, keys);
    return this.#read(keys, options);
  }

  async hasLease(id: string): Promise<boolean> {
    return this.leases.has(id);
  }

  async *watch({ from, end }: KeyRange, first: number): AsyncGenerator<Watched, void> {
    for (let revision = Math.max(first, 2); revision <= this.revision; revision++) {
      if (Math.max(first, revision - 1) < this.compacted) return yield { changes: [], compacted: this.compacted };
      const [before, after] = [this.at(revision - 1), this.at(revision)];
      const keys = new Set([...this.#keysOf(from, end, revision - 1), ...this.#keysOf(from, end, revision)]);
      const changes = [...keys]
        .filter((key) => before.get(key) !== after.get(key))
        .map((key) => {
          const { value = '' } = after.get(key) ?? {};
          const kind = !after.has(key) ? 'deleted' : before.has(key) ? 'changed' : 'created';
          return { key, revision, kind, size: value.length, start: value } as const;
        });
      yield { changes };
    }
    yield { changes: [], progress: this.revision };
  }

  async write(transaction: Transaction): Promise<number | undefined> {
    return this.commit(transaction);
  }

  /** {@link write}, at once. */
  commit({ conditions, operations }: Transaction): number | undefined {
    const texts = [...conditions, ...operations].map((each) => each.key + ('value' in each ? each.value : ''));
    this.#admit(Math.max(conditions.length, operations.length), texts);
    if (!operations.every(({ key }) => this.mayWrite(key))) throw new Error('etcdserver: permission denied');
    const leases = new Set(operations.map((each) => each.type === 'put' && (each.lease || undefined)));
    for (const { key, lease } of this.at().values())
      if (leases.has(lease) && !this.mayWrite(key)) throw new Error('etcdserver: permission denied');
    if (!conditions.every((condition) => this.#holds(condition))) return undefined;
    for (const put of operations.filter((each) => each.type === 'put')) {
      if (put.lease === undefined && !this.at().has(put.key)) throw new Error('etcdserver: key not found');
      if (put.lease && !this.leases.has(put.lease)) throw new Error('etcdserver: requested lease not found');
    }
    this.#apply(operations);
    return this.revision;
  }

  #holds({ key, end, result, revision }: Condition): boolean {
    return this.#keysOf(key, end).every((each) => {
      const found = this.at().get(each)?.modRevision ?? 0;
      return { EQUAL: found === revision, GREATER: found > revision, LESS: found < revision }[result];
    });
  }

  #apply(operations: Transaction['operations']): void {
    const next = new Map(this.at());
    const modRevision = this.revision + 1;
    for (const operation of operations) {
      const { key } = operation;
      if (operation.type === 'delete') for (const each of this.#keysOf(key, operation.end)) next.delete(each);
      else {
        const { createRevision = modRevision, lease = '' } = next.get(key) ?? {};
        next.set(key, { key, value: operation.value, createRevision, modRevision, lease: operation.lease ?? lease });
      }
    }
    this.#revisions.push(next);
  }

  #keysOf(from: Key, end: Key | undefined, revision?: number): Key[] {
    if (end === undefined) return [from];
    return [...this.at(revision).keys()].filter((key) => key >= from && (end === '\0' || key < end));
  }

  #read(keys: readonly Key[], { revision = 0, keysOnly }: ReadKeysOptions): readonly StoredKey[] {
    if (revision > 0 && revision < this.compacted)
      throw new Error('etcdserver: mvcc: required revision has been compacted');
    const kvs = keys.flatMap((key) => this.at(revision).get(key) ?? []);
    return keysOnly ? kvs.map((kv) => ({ ...kv, value: '', lease: '' })) : kvs;
  }

  #admit(operations: number, texts: readonly string[]): void {
    this.requests++;
    if (operations > this.maxTxnOps) throw new Error('etcdserver: too many operations in txn request');
    if (texts.reduce((sum, { length }) => sum + length + 10, 0) > this.maxRequestBytes)
      throw new Error('etcdserver: request is too large');
  }
}
