import { MvccError } from '../errors.js';
import { damaged, type LevelChecksums } from './level-checksums.js';
import { decodePage, type Header } from './level-headers.js';
import { HEADERS, ordinalKey, ordinalOf, PAGE_ORDINALS, pageOf, VERSION } from './level-keys.js';
import { BINARY, CHUNK, decodeVersion, keyValueOf, type LevelStorage, type StoredVersion } from './level-records.js';

/** A scan reads at least so much at once, since each read is a call to another thread. */
const MIN_CHUNK_BYTES = 16 * 1024;

interface IteratorOptions {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
  readonly highWaterMarkBytes?: number;
}

/** What `abstract-level` 3.1 adds to {@link LevelStorage}, and a {@link LevelReader} uses. */
interface SynchronousStorage {
  readonly supports?: { readonly [feature in 'getSync' | 'implicitSnapshots' | 'permanence']?: boolean };
  getSync(key: Uint8Array, options: typeof BINARY): Uint8Array | undefined;
  getMany(keys: Uint8Array[], options: typeof BINARY): Promise<(Uint8Array | undefined)[]>;
  iterator(options: typeof BINARY & IteratorOptions): {
    seek(key: Uint8Array): void;
    nextv(size: number): Promise<[Uint8Array, Uint8Array][]>;
    close(): Promise<void>;
  };
}

/** Whether versions can stay in the database. Not in one without permanence, which has them in memory anyway. */
export function canReadSynchronously(db: LevelStorage): db is SynchronousStorage & LevelStorage {
  const { supports, getSync } = db as Partial<Omit<SynchronousStorage, 'iterator'>>;
  return Boolean(getSync && supports?.getSync && supports.implicitSnapshots && supports.permanence);
}

/** The committed versions below some ordinal, as of one moment. */
export interface VersionSnapshot {
  /** Yields them in chunks, from the first with this main revision on. To be called once. */
  read(fromMain: number): AsyncGenerator<readonly StoredVersion[], void, undefined>;
  /** Idempotent. */
  close(): Promise<void>;
}

/** Reads committed versions. A read throws `CLOSED` if the backend closes meanwhile, and `CORRUPT` if a record is not what was written. */
export class LevelReader {
  readonly #db: SynchronousStorage;
  readonly #checksums: LevelChecksums;
  readonly #assertUsable: () => void;

  constructor(db: SynchronousStorage, checksums: LevelChecksums, assertUsable: () => void) {
    this.#checksums = checksums;
    this.#db = db;
    this.#assertUsable = assertUsable;
  }

  /** @returns the KeyValue; undefined if the version does not exist */
  get(ordinal: number): Uint8Array | undefined {
    try {
      const key = ordinalKey(VERSION, ordinal);
      const record = this.#db.getSync(key, BINARY);
      this.#checksums.view(VERSION).check(key, record);
      return record && keyValueOf(record);
    } catch (error) {
      return this.#rethrow(error);
    }
  }

  /** Like {@link get}, without blocking. */
  async getMany(ordinals: readonly number[]): Promise<(Uint8Array | undefined)[]> {
    return (await this.#getMany(VERSION, ordinals)).map((record) => record && keyValueOf(record));
  }

  /** @param pages  their first ordinals. Those that do not exist have no headers. */
  async pages(pages: readonly number[]): Promise<Header[][]> {
    const records = await this.#getMany(HEADERS, pages);
    return records.map((record, i) => (record === undefined ? [] : decodePage(pages[i]!, record)));
  }

  snapshot(end: number, options: { readonly keysOnly: boolean; readonly chunkBytes: number }): VersionSnapshot {
    const { keysOnly, chunkBytes } = options;
    const kind = keysOnly ? HEADERS : VERSION;
    const checksums = this.#checksums.view(kind);
    const iterator = this.#db.iterator({
      ...BINARY,
      gte: ordinalKey(kind, 0),
      lt: ordinalKey(kind, end),
      highWaterMarkBytes: Math.max(chunkBytes, MIN_CHUNK_BYTES),
    });
    const seek = async (fromMain: number): Promise<void> => {
      const first = await this.#search(fromMain, end);
      checksums.position = keysOnly ? pageOf(first) : first;
      iterator.seek(ordinalKey(kind, checksums.position));
    };
    const rethrow = (error: unknown): never => this.#rethrow(error);
    return {
      async *read(fromMain) {
        try {
          if (fromMain > 1) await seek(fromMain);
          for (let read = await iterator.nextv(CHUNK); read.length > 0; read = await iterator.nextv(CHUNK)) {
            checksums.checkNext(read);
            const versions = keysOnly ? read.flatMap(headersIn) : read.map(decodeVersion);
            yield versions.filter(({ ordinal, main }) => ordinal < end && main >= fromMain);
          }
          checksums.checkNoneBefore(end);
        } catch (error) {
          rethrow(error);
        }
      },
      close: () => iterator.close(),
    };
  }

  /**
   * A binary search in the headers. Drops meanwhile and lost pages only lower the result.
   * @returns an ordinal below which all versions have a main revision below `main`
   */
  async #search(main: number, end: number): Promise<number> {
    let below = 0;
    for (let [low, high] = [0, pageOf(end) + PAGE_ORDINALS]; low < high;) {
      const middle = pageOf(Math.floor((low + high) / 2));
      const checksums = this.#checksums.view(HEADERS);
      const iterator = this.#db.iterator({
        ...BINARY,
        gte: ordinalKey(HEADERS, middle),
        lt: ordinalKey(HEADERS, high),
      });
      const [record] = await iterator.nextv(1).finally(() => iterator.close());
      if (record !== undefined) checksums.check(...record);
      const last = record && headersIn(record).findLast((header) => header.main < main);
      if (last === undefined) high = middle;
      else [below, low] = [last.ordinal + 1, pageOf(last.ordinal) + PAGE_ORDINALS];
    }
    return Math.min(below, end);
  }

  async #getMany(
    kind: typeof VERSION | typeof HEADERS,
    ordinals: readonly number[],
  ): Promise<(Uint8Array | undefined)[]> {
    const keys = ordinals.map((ordinal) => ordinalKey(kind, ordinal));
    const checksums = this.#checksums.view(kind);
    const records = await this.#db.getMany(keys, BINARY).catch((error: unknown) => this.#rethrow(error));
    for (const [i, key] of keys.entries()) checksums.check(key, records[i]);
    return records;
  }

  #rethrow(error: unknown): never {
    const { code } = Object(error) as { readonly code?: unknown };
    if (code === 'LEVEL_CORRUPTION') throw damaged(String(error), { cause: error });
    if (code !== 'LEVEL_DATABASE_NOT_OPEN' && code !== 'LEVEL_ITERATOR_NOT_OPEN') throw error;
    this.#assertUsable();
    throw new MvccError('CLOSED', 'the database was closed before its backend', { cause: error });
  }
}

function headersIn([key, value]: readonly [Uint8Array, Uint8Array]): Header[] {
  return decodePage(ordinalOf(key), value);
}
