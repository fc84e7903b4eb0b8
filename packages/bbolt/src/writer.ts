import { checkBytes, compare, EMPTY, type OptionNames, printable } from '@kontiki/std';
import { BboltError, badOption, checker } from './errors.js';
import { LeafBuilder } from './leaf-builder.js';
import { LeafSizer } from './leaf-sizer.js';
import { writeMeta } from './meta.js';
import { isPageSize, MAX_KEY_BYTES, MAX_PAGE_BYTES, MAX_VALUE_BYTES, MIN_PAGE_BYTES } from './page.js';
import { PageWriter } from './page-writer.js';
import type { PageSink, RecordCursor, Records } from './ports.js';
import { type FillBytes, LONG_RECORD_BYTES, TreeWriter } from './tree-writer.js';

const MAX_LEAF_PAGES = 1024;

export interface WriterOptions {
  /** In bytes, a power of two from 1,024 to 16,777,216. Default 4,096. */
  readonly pageSize?: number;
  /**
   * Fill level of the pages, 10 to 100 percent. The rest is room for later changes by bbolt. A page always has room for two records.
   * Default 90.
   */
  readonly fillPercent?: number;
  /**
   * Consecutive pages that one leaf may take, 1 to 1,024. Longer leaves waste less space and are written faster; bbolt splits one when it
   * first changes it. Default 1.
   */
  readonly leafPages?: number;
  /** Number of the last transaction, from 1 on. Default 2. */
  readonly txid?: number;
  /** Writes only the two meta pages, with the same content as in the complete file. */
  readonly frontOnly?: boolean;
}

const OPTION_NAMES: OptionNames<WriterOptions> = {
  pageSize: true,
  fillPercent: true,
  leafPages: true,
  txid: true,
  frontOnly: true,
};

/** Records in chunks, as arrays or cursors. */
export type RecordChunks = AsyncIterable<Records | RecordCursor> | Iterable<Records | RecordCursor>;

/**
 * Writes a database from ordered input: call `bucket` for each bucket, then `finish`. Needs 2 MiB of memory and a few pages, whatever the
 * size of the database.
 *
 * The file is a valid database when `finish` has resolved, because the meta pages are written last. The caller syncs it.
 *
 * States: writing -> finished by `finish`; writing -> failed by any error. Calls are only allowed in `writing`, one at a time.
 */
export class DatabaseWriter {
  readonly #pages: PageWriter;
  readonly #fill: FillBytes;
  readonly #txid: bigint;
  readonly #frontOnly: boolean;
  readonly #buckets: TreeWriter;
  #lastName: Uint8Array | undefined;
  #state: 'writing' | 'busy' | 'finished' | 'failed' = 'writing';

  /** @throws BboltError `BBOLT_OPTION` */
  constructor(sink: PageSink, options: WriterOptions = {}) {
    checker.options('new DatabaseWriter', options, OPTION_NAMES);
    const { pageSize = 4096, fillPercent = 90, leafPages = 1, txid = 2, frontOnly = false } = options;
    if (!isPageSize(pageSize)) {
      throw badOption('pageSize', `a power of two from ${MIN_PAGE_BYTES} to ${MAX_PAGE_BYTES}`, pageSize);
    }
    if (!(fillPercent >= 10 && fillPercent <= 100)) throw badOption('fillPercent', 'from 10 to 100', fillPercent);
    if (!Number.isInteger(leafPages) || leafPages < 1 || leafPages > MAX_LEAF_PAGES) {
      throw badOption('leafPages', `a whole number from 1 to ${MAX_LEAF_PAGES}`, leafPages);
    }
    if (!Number.isSafeInteger(txid) || txid < 1) throw badOption('txid', 'a whole number from 1 on', txid);
    this.#pages = new PageWriter(sink, pageSize, frontOnly);
    this.#frontOnly = frontOnly;
    const branch = Math.floor((pageSize * fillPercent) / 100);
    this.#fill = { branch, leaf: Math.min(branch * leafPages, MAX_PAGE_BYTES) };
    this.#txid = BigInt(txid);
    this.#buckets = this.#tree();
  }

  /**
   * Writes a top-level bucket.
   *
   * @param name     above the previous one; 1 to 32,768 bytes
   * @param records  in order of their keys, without duplicates; keys of 1 to 32,768 bytes, values of up to 2^31 - 2
   * @throws BboltError `BBOLT_ORDER`, `BBOLT_RECORD`, `BBOLT_CLOSED`; and errors of `records` or the sink
   */
  bucket(name: Uint8Array, records: RecordChunks): Promise<void> {
    return this.#run('writing', async () => {
      checkType('the name of a bucket', name);
      checkKey('the name of a bucket', name);
      if (this.#lastName !== undefined) checkOrder('bucket', this.#lastName, name);
      this.#lastName = new Uint8Array(name);
      const tree = this.#tree();
      await this.#addAll(tree, records, name);
      this.#buckets.add(this.#lastName, tree.finishBucket(), true);
    });
  }

  /**
   * Writes the list of buckets and the meta pages.
   * @throws BboltError `BBOLT_CLOSED`; and errors of the sink
   */
  finish(): Promise<{ readonly sizeBytes: number }> {
    return this.#run('finished', async () => {
      const pages = this.#pages;
      const root = this.#buckets.finish();
      const freelist = pages.freelist();
      const { pageSize, pageCount } = pages;
      const metaPages = new Uint8Array(2 * pageSize);
      // The position of the newer one depends on its transaction, so that the next transaction overwrites the older one.
      const newer = Number(this.#txid % 2n);
      for (const id of [0, 1]) {
        const txid = id === newer ? this.#txid : this.#txid - 1n;
        const page = metaPages.subarray(id * pageSize, (id + 1) * pageSize);
        writeMeta(page, id, { pageSize, root, freelist, pageCount, txid });
      }
      await pages.finish(metaPages);
      return { sizeBytes: pageCount * pageSize };
    });
  }

  #tree(): TreeWriter {
    return new TreeWriter(this.#pages, this.#fill, this.#frontOnly ? new LeafSizer() : new LeafBuilder());
  }

  async #addAll(tree: TreeWriter, records: RecordChunks, bucket: Uint8Array): Promise<void> {
    const last = new LastKey();
    for await (const chunk of records) {
      const cursor = 'next' in chunk ? chunk : new ArrayCursor(chunk);
      // Checked when the complete file is written.
      if (this.#frontOnly) measureAll(tree, cursor);
      else {
        for (let stop = this.#addWhileRoom(tree, cursor, last, bucket); stop !== 'end';) {
          await (stop === 'long' ? tree.addLong(cursor.key, cursor.value) : this.#pages.room);
          stop = this.#addWhileRoom(tree, cursor, last, bucket);
        }
      }
    }
  }

  /** Not part of the asynchronous loop, which V8 optimizes less. @returns why it stops; a long record is not added */
  #addWhileRoom(tree: TreeWriter, cursor: RecordCursor, last: LastKey, bucket: Uint8Array): 'full' | 'long' | 'end' {
    while (cursor.next()) {
      const { key, value } = cursor;
      last.advance(key, bucket);
      if (value.length > MAX_VALUE_BYTES) {
        throw new BboltError('BBOLT_RECORD', `a value has ${value.length} bytes, more than ${MAX_VALUE_BYTES}`);
      }
      if (key.length + value.length > LONG_RECORD_BYTES) return 'long';
      tree.add(key, value);
      if (!this.#pages.hasRoom) return 'full';
    }
    return 'end';
  }

  async #run<T>(then: 'writing' | 'finished', work: () => Promise<T>): Promise<T> {
    if (this.#state !== 'writing') {
      const why = { busy: 'is busy with another call', finished: 'has finished', failed: 'has failed' }[this.#state];
      throw new BboltError('BBOLT_CLOSED', `the writer ${why}`);
    }
    this.#state = 'busy';
    try {
      const result = await work();
      this.#state = then;
      return result;
    } catch (error) {
      this.#state = 'failed';
      // The caller may close the file when this rejects.
      await this.#pages.settled();
      throw error;
    }
  }
}

function measureAll(tree: TreeWriter, cursor: RecordCursor): void {
  while (cursor.next()) tree.measure(cursor);
}

class ArrayCursor implements RecordCursor {
  key: Uint8Array = EMPTY;
  value: Uint8Array = EMPTY;
  valueBytes = 0;
  readonly #records: Records;
  #next = 0;

  constructor(records: Records) {
    this.#records = records;
  }

  next(): boolean {
    const record = this.#records[this.#next++];
    if (record === undefined) return false;
    [this.key, this.value] = record;
    checkType('a key', this.key);
    checkType('a value', this.value);
    this.valueBytes = this.value.length;
    return true;
  }
}

/** A copy of the last key, to check the order. */
class LastKey {
  #bytes = new Uint8Array(64);
  #length = 0;

  /** Throws `BBOLT_RECORD`, `BBOLT_ORDER`. */
  advance(next: Uint8Array, bucket: Uint8Array): void {
    checkKey('a key', next);
    const bytes = this.#bytes;
    const shorter = Math.min(this.#length, next.length);
    let at = 0;
    while (at < shorter && bytes[at] === next[at]) at++;
    // The first key is compared with an empty one.
    const isAbove = at < shorter ? next[at]! > bytes[at]! : next.length > this.#length;
    if (!isAbove) checkOrder(`key in bucket ${printable(bucket)}`, bytes.subarray(0, this.#length), next);
    if (next.length > bytes.length) {
      this.#bytes = new Uint8Array(MAX_KEY_BYTES);
      this.#bytes.set(next);
    } else for (; at < next.length; at++) bytes[at] = next[at]!;
    this.#length = next.length;
  }
}

function checkType(what: string, value: Uint8Array): void {
  try {
    checkBytes(value, what);
  } catch (error) {
    throw new BboltError('BBOLT_RECORD', (error as Error).message);
  }
}

function checkKey(what: string, key: Uint8Array): void {
  if (key.length > 0 && key.length <= MAX_KEY_BYTES) return;
  throw new BboltError('BBOLT_RECORD', `${what} has ${key.length} bytes, not 1 to ${MAX_KEY_BYTES}`);
}

function checkOrder(what: string, last: Uint8Array, next: Uint8Array): void {
  const order = compare(last, next);
  if (order < 0) return;
  const problem = order === 0 ? 'comes twice' : `comes after ${printable(last)}`;
  throw new BboltError('BBOLT_ORDER', `${what} out of order: ${printable(next)} ${problem}`);
}
