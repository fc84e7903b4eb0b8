import { fromLatin1, toLatin1, viewOf } from '@kontiki/std';
import { MvccError } from '../errors.js';
import { damaged, LevelChecksums } from './level-checksums.js';
import {
  BOUNDARY,
  CHECKSUMS,
  FORMAT,
  HEADERS,
  INDEX,
  type LevelOperation,
  NEXT_ORDINAL,
  ordinalKey,
  ordinalOf,
  ROW,
  TABLE,
  VERSION,
} from './level-keys.js';
import { openStrictWriter, type StrictWriter } from './level-strict-writer.js';
import { SingleWriter } from './level-writers.js';

/** Keys and values are bytes, whatever encodings the database has by default. */
export const BINARY: { readonly keyEncoding: 'view'; readonly valueEncoding: 'view' } = {
  keyEncoding: 'view',
  valueEncoding: 'view',
};
/** Records that are read at once. */
export const CHUNK = 1000;
/** Fewer if they have more bytes than this, and the database can tell. */
const CHUNK_BYTES = 1024 * 1024;
/** The next ordinal and the totals. */
const STATE_BYTES = 24;
const FORMAT_VERSION = 1;
export const VERSION_PREFIX_BYTES = 13;

/** The methods that an `abstract-level` database or sublevel must have. */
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
  /** If `bytes` are {@link keyValueOf} a buffer, that buffer: it saves a copy. */
  readonly record?: Uint8Array;
}

/** Sums over the KeyValues of a database with headers. */
export interface Totals {
  readonly bytes: number;
  /** Deleted, but perhaps still on the disk. */
  readonly garbageBytes: number;
}

/**
 * The records of a store in a database:
 *
 *   f                    format, 1 byte
 *   n                    the next ordinal; then the totals, if the headers are complete; then the digest, if the checksums are
 *   0x02 <ordinal>       a page of checksums, see level-checksums.ts
 *   v <ordinal>          a version: main revision, sub revision, whether it is a tombstone, KeyValue
 *   h <ordinal>          a page of headers, see level-headers.ts
 *   u                    empty; ends a read of the rows, for which LevelDB would go on through all deleted versions
 *   e <name>             a table exists
 *   t <length> <name> <key>   a row
 *   i                    number of parts of the saved index
 *   i <number>           a part
 *
 * Ordinals, main revisions and totals are 8-byte floats, whose order is that of the numbers; other numbers have 4 bytes. All are big
 * endian.
 *
 * Every commit writes `n`. A release without headers or checksums reads and writes only the beginning of that record, and so marks
 * them as outdated in the same batch that outdates them.
 */
export class LevelRecords {
  readonly checksums: LevelChecksums = new LevelChecksums();
  readonly #db: LevelStorage;
  readonly #writer: SingleWriter;
  #strictWriter: StrictWriter | undefined;
  /** The record `n` without its digest; undefined while the database is being opened. */
  #state: Uint8Array | undefined;

  constructor(db: LevelStorage) {
    this.#db = db;
    this.#writer = new SingleWriter(db);
  }

  /** Opens the database, and prepares an empty one. Throws `CORRUPT` if it has something else in it. */
  async open(): Promise<void> {
    await this.#db.open();
    this.#strictWriter = await openStrictWriter(this.#db);
    const formatKey = Uint8Array.of(FORMAT);
    const [format] = await this.#first(formatKey, Uint8Array.of(FORMAT, 0));
    if (format?.[1][0] === FORMAT_VERSION) return;
    if ((await this.#first(EMPTY_KEY, AFTER_ALL)).length > 0) {
      const remedy = 'use another database, or a sublevel of this one';
      throw new MvccError('CORRUPT', `the database has other records than those of a store of this version: ${remedy}`);
    }
    await this.write([{ type: 'put', key: formatKey, value: Uint8Array.of(FORMAT_VERSION) }]);
  }

  /** Always synced: LevelDB syncs only its newest log file, so a power cut could lose an unsynced batch and keep later ones. */
  write(operations: LevelOperation[]): Promise<void> {
    return this.#writer.run(
      () => this.#strictWriter?.(operations) ?? this.#db.batch(operations, { ...BINARY, sync: true }),
    );
  }

  /** @throws Error if another backend has written, whose records would look like damage */
  checkOnlyWriter(): void {
    this.#writer.check();
  }

  close(): Promise<void> {
    return this.#db.close();
  }

  /** @returns no totals if the headers are missing or outdated, and no digest if the checksums are */
  async state(): Promise<{ next: number; totals?: Totals; digest?: number }> {
    const [record] = await this.#first(Uint8Array.of(NEXT_ORDINAL), Uint8Array.of(NEXT_ORDINAL, 0));
    if (record === undefined) {
      for (const kind of [CHECKSUMS, TABLE, ROW, VERSION]) {
        const found = await this.#first(Uint8Array.of(kind), Uint8Array.of(kind + 1));
        if (found.length > 0) throw damaged('the record of its last commit is missing');
      }
      return { next: 1 };
    }
    const view = viewOf(record[1]);
    const next = view.getFloat64(0);
    if (view.byteLength === 8) return { next };
    const totals = { bytes: view.getFloat64(8), garbageBytes: view.getFloat64(16) };
    return view.byteLength === STATE_BYTES ? { next, totals } : { next, totals, digest: view.getUint32(STATE_BYTES) };
  }

  /** Throws `CORRUPT`. Tables, rows and the saved index must have been read. */
  async verify(next: number, totals: Totals, digest: number): Promise<void> {
    for await (const pages of this.all(CHECKSUMS)) for (const page of pages) this.checksums.load(...page);
    this.#state = putNextOrdinal(next, totals).value;
    if (this.checksums.digest(this.#state) !== digest) throw damaged('its records do not match their digest');
  }

  /**
   * Takes the place of {@link verify} if there is no digest. Only its last batch stores one: after a crash before that, the
   * next open begins again.
   */
  async buildChecksums(next: number, totals: Totals): Promise<void> {
    for await (const pages of this.all(CHECKSUMS)) await this.write(pages.map(([key]) => ({ type: 'del', key })));
    let bytes = 0;
    for (const kind of [VERSION, HEADERS]) {
      for await (const records of this.all(kind)) {
        if (!records.every(([key]) => ordinalOf(key) < next)) throw damaged('a record belongs to no commit');
        if (kind === VERSION) for (const [, value] of records) bytes += value.length - VERSION_PREFIX_BYTES;
        await this.write(this.checksums.beginBatch(records.map(([key, value]) => ({ type: 'put', key, value }))));
        this.checksums.endBatch();
      }
    }
    if (bytes !== totals.bytes) throw damaged('its versions do not have their recorded size');
    await this.commit([putNextOrdinal(next, totals)]);
  }

  /** Writes a batch with its checksums and the new digest. One call at a time. */
  async commit(operations: readonly LevelOperation[]): Promise<void> {
    const batch: LevelOperation[] = [];
    for (const operation of operations) {
      if (operation.type === 'put' && operation.key[0] === NEXT_ORDINAL) this.#state = operation.value;
      else batch.push(operation);
    }
    const pages = this.checksums.beginBatch(batch);
    const value = new Uint8Array(STATE_BYTES + 4);
    value.set(this.#state!);
    viewOf(value).setUint32(STATE_BYTES, this.checksums.digest(this.#state!));
    await this.write(batch.concat(pages, { type: 'put', key: Uint8Array.of(NEXT_ORDINAL), value }));
    this.checksums.endBatch();
  }

  /** Like {@link all}, for records that are part of the digest. */
  async *#digested(kind: number): AsyncGenerator<[Uint8Array, Uint8Array][], void, undefined> {
    for await (const records of this.all(kind)) {
      for (const [key, value] of records) {
        if (this.#state === undefined) this.checksums.load(key, value);
        else this.checksums.check(key, value);
      }
      yield records;
    }
  }

  async *tables(): AsyncGenerator<string, void, undefined> {
    for await (const records of this.#digested(TABLE)) {
      for (const [key] of records) yield toLatin1(key, 1);
    }
  }

  async *rows(): AsyncGenerator<{ table: string; key: string; value: Uint8Array }, void, undefined> {
    for await (const records of this.#digested(ROW)) {
      for (const [key, value] of records) {
        const end = 2 + key[1]!;
        yield { table: toLatin1(key, 2, end), key: toLatin1(key, end), value };
      }
    }
  }

  /** Earlier releases could save an index. It is not used, but its records are part of the digest. */
  async skipIndex(): Promise<void> {
    for await (const _ of this.#digested(INDEX));
  }

  async #first(gte: Uint8Array, lt: Uint8Array): Promise<[Uint8Array, Uint8Array][]> {
    const iterator = this.#db.iterator({ ...BINARY, gte, lt });
    try {
      return await iterator.nextv(1);
    } finally {
      await iterator.close();
    }
  }

  /** All records whose keys begin with this byte, in chunks. */
  async *all(kind: number): AsyncGenerator<[Uint8Array, Uint8Array][], void, undefined> {
    const options = {
      ...BINARY,
      gte: Uint8Array.of(kind),
      lt: Uint8Array.of(kind + 1),
      highWaterMarkBytes: CHUNK_BYTES,
    };
    const iterator = this.#db.iterator(options);
    try {
      for (let read = await iterator.nextv(CHUNK); read.length > 0; read = await iterator.nextv(CHUNK)) yield read;
    } finally {
      await iterator.close();
    }
  }
}

const EMPTY_KEY = new Uint8Array(0);
const AFTER_ALL = new Uint8Array(16).fill(0xff);

export function putVersion({ ordinal, main, sub, tombstone, bytes, record }: StoredVersion): LevelOperation {
  const value = record ?? new Uint8Array(VERSION_PREFIX_BYTES + bytes.length);
  const view = viewOf(value);
  view.setFloat64(0, main);
  view.setUint32(8, sub);
  value[12] = Number(tombstone);
  if (record === undefined) value.set(bytes, VERSION_PREFIX_BYTES);
  return { type: 'put', key: ordinalKey(VERSION, ordinal), value };
}

export function deleteVersion(ordinal: number): LevelOperation {
  return { type: 'del', key: ordinalKey(VERSION, ordinal) };
}

export function decodeVersion([key, value]: readonly [Uint8Array, Uint8Array]): StoredVersion {
  const view = viewOf(value);
  return {
    ordinal: ordinalOf(key),
    main: view.getFloat64(0),
    sub: view.getUint32(8),
    tombstone: value[12] === 1,
    bytes: keyValueOf(value),
  };
}

/** @returns a view of the KeyValue in the record of a version */
export function keyValueOf(record: Uint8Array): Uint8Array {
  return new Uint8Array(record.buffer, record.byteOffset + VERSION_PREFIX_BYTES, record.length - VERSION_PREFIX_BYTES);
}

/** The headers must be complete after this batch. */
export function putNextOrdinal(ordinal: number, totals: Totals): LevelOperation & { readonly type: 'put' } {
  const numbers = [ordinal, totals.bytes, totals.garbageBytes];
  const value = new Uint8Array(8 * numbers.length);
  for (const [i, number] of numbers.entries()) viewOf(value).setFloat64(8 * i, number);
  return { type: 'put', key: Uint8Array.of(NEXT_ORDINAL), value };
}

export function putBoundary(): LevelOperation {
  return { type: 'put', key: Uint8Array.of(BOUNDARY), value: EMPTY_KEY };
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

/** Invalidates a saved index, which an earlier release would use. */
export function deleteIndex(): LevelOperation {
  return { type: 'del', key: Uint8Array.of(INDEX) };
}
