import type { RecordsOptions } from '@kontiki/bbolt';
import type { Backend, Records, ScanOptions } from '@kontiki/mvcc';
import { compare, fromLatin1, toLatin1 } from '@kontiki/std';

/** The tables of a database, as the reader of etcd's file has them. */
export interface DatabaseContent {
  readonly sizeBytes: number;
  /** In order. */
  buckets(): Promise<readonly Uint8Array[]>;
  /** In order, in chunks that are not empty. */
  records(bucket: Uint8Array, options?: Pick<RecordsOptions, 'reuseMemory'>): AsyncIterable<Records>;
}

/** Tables about the member and its cluster. They have few rows. */
export const SMALL_TABLES: readonly string[] = ['cluster', 'members', 'members_removed', 'meta'];

/** A copy of these tables in memory, to be read and changed with `MetaTable` and `MembersTable`. */
export class SmallTables implements Pick<Backend, 'get' | 'put' | 'delete' | 'scan'> {
  /** By latin1 keys. */
  readonly #tables = new Map<string, Map<string, Uint8Array>>(SMALL_TABLES.map((table) => [table, new Map()]));

  /** @throws BboltError */
  static async read(reader: DatabaseContent): Promise<SmallTables> {
    const tables = new SmallTables();
    for (const bucket of await reader.buckets()) {
      const table = toLatin1(bucket);
      if (!SMALL_TABLES.includes(table)) continue;
      for await (const records of reader.records(bucket)) {
        for (const [key, value] of records) tables.put(table, key, new Uint8Array(value));
      }
    }
    return tables;
  }

  /** Copies the tables of a member's own database. */
  static async copy(backend: Pick<Backend, 'scan'>): Promise<SmallTables> {
    const tables = new SmallTables();
    for (const table of SMALL_TABLES) {
      for await (const records of backend.scan(table)) {
        for (const [key, value] of records) tables.put(table, key, value);
      }
    }
    return tables;
  }

  get(table: string, key: Uint8Array): Uint8Array | undefined {
    return this.#tables.get(table)!.get(toLatin1(key));
  }

  put(table: string, key: Uint8Array, value: Uint8Array): void {
    this.#tables.get(table)!.set(toLatin1(key), value);
  }

  delete(table: string, key: Uint8Array): void {
    this.#tables.get(table)!.delete(toLatin1(key));
  }

  clear(table: string): void {
    this.#tables.get(table)!.clear();
  }

  /** In key order. */
  rows(table: string): Records {
    return [...this.#tables.get(table)!]
      .map(([key, value]) => [fromLatin1(key), value] as const)
      .sort(([a], [b]) => compare(a, b));
  }

  async *scan(table: string, { start, end }: ScanOptions = {}): AsyncGenerator<Records, void, undefined> {
    yield this.rows(table).filter(
      ([key]) => (start === undefined || compare(key, start) >= 0) && (end === undefined || compare(key, end) < 0),
    );
  }
}
