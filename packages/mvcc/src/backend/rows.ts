/*
 * The content of a backend in the layout of etcd's database: tables, of which `key` has the versions, as revision -> KeyValue.
 */
import { EMPTY } from '@kontiki/std';
import { decodeRevision, isTombstone, REVISION_BYTES, writeRevision } from '../revision.js';
import type { Backend, BackendContent, HistoryScanOptions, Records, VersionCursor } from './backend.js';

export const HISTORY_TABLE = 'key';

/** Size of one read. Its rows are processed in about a millisecond. */
const CHUNK_BYTES = 256 * 1024;

export function tablesOf(backend: BackendContent): readonly string[] {
  return [HISTORY_TABLE, ...backend.tables()];
}

/** @returns the records of a table as of this call, in order of their keys. Retains that state until the iteration ends. */
export function rowsOf(backend: BackendContent, table: string): AsyncIterable<Records> {
  return table === HISTORY_TABLE ? new HistoryRows(backend.history) : backend.scan(table);
}

/** Writes a record. Those of the table `key` must be written in order, and before any other change of the history. */
export function putRow(backend: Backend, table: string, key: Uint8Array, value: Uint8Array): void {
  if (table !== HISTORY_TABLE) {
    backend.put(table, key, value);
    return;
  }
  const { main, sub } = decodeRevision(key);
  backend.history.add(main, sub, isTombstone(key), value.length).set(value);
}

/** Cursor over records: after `next` has returned true, `key` and `value` are those of the next record, until the next call. */
export interface RowCursor {
  next(): boolean;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The lengths of `key` and `value`, without creating them. */
  readonly keyBytes?: number;
  readonly valueBytes: number;
}

/**
 * Like {@link rowsOf} for the table `key`, but without an object per record. A cursor is valid until the next one is requested.
 * @param options.unchecked  checksums need not be verified, because the caller reads the same records again
 * @param options.compactedRevision  of the last finished compaction: tombstones below it are skipped. A store keeps some of them for its
 *   saved index. etcd has none, and would count them in its hash if no key exists
 */
export function historyRuns(
  history: BackendContent['history'],
  { compactedRevision = 0, ...options }: { readonly unchecked?: boolean; readonly compactedRevision?: number } = {},
): AsyncIterableIterator<RowCursor> {
  return new HistoryCursors(history, { ...options, passing: true }, compactedRevision);
}

/** Not a generator, because `return` of a generator that was not started does not release the scan. */
class HistoryCursors implements AsyncIterableIterator<RowCursor> {
  readonly #scan: AsyncIterator<VersionCursor>;
  readonly #compactedRevision: number;

  constructor(history: BackendContent['history'], options: HistoryScanOptions, compactedRevision = 0) {
    this.#compactedRevision = compactedRevision;
    this.#scan = history.scan({ chunkBytes: CHUNK_BYTES, ...options })[Symbol.asyncIterator]();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<RowCursor>> {
    const { done, value } = await this.#scan.next();
    return done === true
      ? { done, value: undefined }
      : { done: false, value: new VersionRows(value, this.#compactedRevision) };
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    await this.#scan.return?.();
    return { done: true, value: undefined };
  }
}

class VersionRows implements RowCursor {
  readonly #versions: VersionCursor;
  readonly #compactedRevision: number;
  readonly #put = new Uint8Array(REVISION_BYTES);
  readonly #tombstone = new Uint8Array(REVISION_BYTES + 1);
  /** Those of the last version, with their buffer and offset: reading these properties costs time. */
  #bytes: Uint8Array = EMPTY;
  #buffer: ArrayBufferLike = EMPTY.buffer;
  #offset = 0;

  constructor(versions: VersionCursor, compactedRevision: number) {
    this.#compactedRevision = compactedRevision;
    this.#versions = versions;
  }

  next(): boolean {
    const versions = this.#versions;
    while (versions.next()) if (!versions.tombstone || versions.main >= this.#compactedRevision) return true;
    return false;
  }

  get key(): Uint8Array {
    const { main, sub, tombstone } = this.#versions;
    const key = tombstone ? this.#tombstone : this.#put;
    writeRevision(key, main, sub, tombstone);
    return key;
  }

  get keyBytes(): number {
    return this.#versions.tombstone ? REVISION_BYTES + 1 : REVISION_BYTES;
  }

  /** Created on demand, because that is the most expensive step. */
  get value(): Uint8Array {
    const { bytes, start, end } = this.#versions;
    if (bytes !== this.#bytes) [this.#bytes, this.#buffer, this.#offset] = [bytes, bytes.buffer, bytes.byteOffset];
    return new Uint8Array(this.#buffer, this.#offset + start, end - start);
  }

  get valueBytes(): number {
    return this.#versions.end - this.#versions.start;
  }
}

class HistoryRows implements AsyncIterableIterator<Records> {
  readonly #cursors: HistoryCursors;

  constructor(history: BackendContent['history']) {
    this.#cursors = new HistoryCursors(history, {});
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<Records>> {
    const { done, value: cursor } = await this.#cursors.next();
    if (done === true) return { done: true, value: undefined };
    const rows: (readonly [Uint8Array, Uint8Array])[] = [];
    while (cursor.next()) rows.push([cursor.key.slice(), cursor.value]);
    return { done: false, value: rows };
  }

  return(): Promise<IteratorReturnResult<undefined>> {
    return this.#cursors.return();
  }
}
