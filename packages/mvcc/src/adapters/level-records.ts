import { fromLatin1, toLatin1, viewOf } from '@kontiki/std';
import { MvccError } from '../errors.js';

/** Keys and values are bytes, whatever encodings the database has by default. */
const BINARY = { keyEncoding: 'view', valueEncoding: 'view' } as const;
/** Records that are read at once. */
const CHUNK = 1000;
/** The first byte of each kind of key. */
const FORMAT = 0x66;
const NEXT_ORDINAL = 0x6e;
const VERSION = 0x76;
const TABLE = 0x65;
const ROW = 0x74;
const INDEX = 0x69;
const FORMAT_VERSION = 1;
const VERSION_HEADER_BYTES = 13;

export type LevelOperation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array };

/** The methods of an `abstract-level` database or sublevel that are used. */
export interface LevelStorage {
  open(): Promise<void>;
  close(): Promise<void>;
  /** Atomic. */
  batch(operations: LevelOperation[], options: typeof BINARY & { readonly sync: boolean }): Promise<void>;
  iterator(options: typeof BINARY & { readonly gte: Uint8Array; readonly lt: Uint8Array }): {
    nextv(size: number): Promise<[Uint8Array, Uint8Array][]>;
    close(): Promise<void>;
  };
}

export interface StoredVersion {
  readonly ordinal: number;
  readonly main: number;
  readonly sub: number;
  readonly tombstone: boolean;
  /** The KeyValue. */
  readonly bytes: Uint8Array;
}

/**
 * The records of a store in a database:
 *
 *   f                    format, 1 byte
 *   n                    the next ordinal
 *   v <ordinal>          a version: main revision, sub revision, whether it is a tombstone, KeyValue
 *   e <name>             a table exists
 *   t <length> <name> <key>   a row
 *   i                    number of parts of the saved index
 *   i <number>           a part
 *
 * Ordinals and main revisions are 8-byte floats, whose order is that of the numbers; other numbers have 4 bytes. All are big endian.
 */
export class LevelRecords {
  readonly #db: LevelStorage;

  constructor(db: LevelStorage) {
    this.#db = db;
  }

  /** Opens the database, and prepares an empty one. Throws `CORRUPT` if it has something else in it. */
  async open(): Promise<void> {
    await this.#db.open();
    const formatKey = Uint8Array.of(FORMAT);
    const [format] = await this.#first(formatKey, Uint8Array.of(FORMAT, 0));
    if (format?.[1][0] === FORMAT_VERSION) return;
    if ((await this.#first(EMPTY_KEY, AFTER_ALL)).length > 0) {
      const remedy = 'use another database, or a sublevel of this one';
      throw new MvccError('CORRUPT', `the database has other records than those of a store of this version: ${remedy}`);
    }
    await this.write([{ type: 'put', key: formatKey, value: Uint8Array.of(FORMAT_VERSION) }], true);
  }

  write(operations: LevelOperation[], sync: boolean): Promise<void> {
    return this.#db.batch(operations, { ...BINARY, sync });
  }

  close(): Promise<void> {
    return this.#db.close();
  }

  async nextOrdinal(): Promise<number> {
    const [record] = await this.#first(Uint8Array.of(NEXT_ORDINAL), Uint8Array.of(NEXT_ORDINAL + 1));
    return record === undefined ? 1 : viewOf(record[1]).getFloat64(0);
  }

  async *versions(): AsyncGenerator<StoredVersion, void, undefined> {
    for await (const records of this.#read(Uint8Array.of(VERSION), Uint8Array.of(VERSION + 1))) {
      for (const [key, value] of records) {
        const view = viewOf(value);
        yield {
          ordinal: viewOf(key).getFloat64(1),
          main: view.getFloat64(0),
          sub: view.getUint32(8),
          tombstone: value[12] === 1,
          bytes: value.slice(VERSION_HEADER_BYTES),
        };
      }
    }
  }

  async *tables(): AsyncGenerator<string, void, undefined> {
    for await (const records of this.#read(Uint8Array.of(TABLE), Uint8Array.of(TABLE + 1))) {
      for (const [key] of records) yield toLatin1(key, 1);
    }
  }

  async *rows(): AsyncGenerator<{ table: string; key: string; value: Uint8Array }, void, undefined> {
    for await (const records of this.#read(Uint8Array.of(ROW), Uint8Array.of(ROW + 1))) {
      for (const [key, value] of records) {
        const end = 2 + key[1]!;
        yield { table: toLatin1(key, 2, end), key: toLatin1(key, end), value };
      }
    }
  }

  /** The parts of the saved index; undefined if there is none. */
  async indexParts(): Promise<Uint8Array[] | undefined> {
    const parts: Uint8Array[] = [];
    let count: number | undefined;
    for await (const records of this.#read(Uint8Array.of(INDEX), Uint8Array.of(INDEX + 1))) {
      for (const [key, value] of records) {
        if (key.length === 1) count = viewOf(value).getUint32(0);
        else if (count !== undefined && parts.length < count) parts.push(value);
      }
    }
    return count !== undefined && parts.length === count ? parts : undefined;
  }

  async #first(gte: Uint8Array, lt: Uint8Array): Promise<[Uint8Array, Uint8Array][]> {
    const iterator = this.#db.iterator({ ...BINARY, gte, lt });
    try {
      return await iterator.nextv(1);
    } finally {
      await iterator.close();
    }
  }

  async *#read(gte: Uint8Array, lt: Uint8Array): AsyncGenerator<[Uint8Array, Uint8Array][], void, undefined> {
    const iterator = this.#db.iterator({ ...BINARY, gte, lt });
    try {
      for (let read = await iterator.nextv(CHUNK); read.length > 0; read = await iterator.nextv(CHUNK)) yield read;
    } finally {
      await iterator.close();
    }
  }
}

const EMPTY_KEY = new Uint8Array(0);
const AFTER_ALL = new Uint8Array(16).fill(0xff);

export function putVersion({ ordinal, main, sub, tombstone, bytes }: StoredVersion): LevelOperation {
  const value = new Uint8Array(VERSION_HEADER_BYTES + bytes.length);
  const view = viewOf(value);
  view.setFloat64(0, main);
  view.setUint32(8, sub);
  value[12] = Number(tombstone);
  value.set(bytes, VERSION_HEADER_BYTES);
  return { type: 'put', key: versionKey(ordinal), value };
}

export function deleteVersion(ordinal: number): LevelOperation {
  return { type: 'del', key: versionKey(ordinal) };
}

function versionKey(ordinal: number): Uint8Array {
  const key = new Uint8Array(9);
  key[0] = VERSION;
  viewOf(key).setFloat64(1, ordinal);
  return key;
}

export function putNextOrdinal(ordinal: number): LevelOperation {
  const value = new Uint8Array(8);
  viewOf(value).setFloat64(0, ordinal);
  return { type: 'put', key: Uint8Array.of(NEXT_ORDINAL), value };
}

export function putTable(name: string): LevelOperation {
  return { type: 'put', key: Uint8Array.of(TABLE, ...fromLatin1(name)), value: EMPTY_KEY };
}

/** @param value  null deletes the row */
export function writeRow(table: string, key: string, value: Uint8Array | null): LevelOperation {
  const bytes = new Uint8Array(2 + table.length + key.length);
  bytes[0] = ROW;
  bytes[1] = table.length;
  bytes.set(fromLatin1(table + key), 2);
  return value === null ? { type: 'del', key: bytes } : { type: 'put', key: bytes, value };
}

export function deleteIndex(): LevelOperation {
  return { type: 'del', key: Uint8Array.of(INDEX) };
}

export function* putIndex(parts: Iterable<Uint8Array>): Generator<LevelOperation, void, undefined> {
  let count = 0;
  for (const part of parts) {
    const key = new Uint8Array(5);
    key[0] = INDEX;
    viewOf(key).setUint32(1, count++);
    yield { type: 'put', key, value: part.slice() };
  }
  const value = new Uint8Array(4);
  viewOf(value).setUint32(0, count);
  yield { type: 'put', key: Uint8Array.of(INDEX), value };
}
