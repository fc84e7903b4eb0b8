import { compare, printable } from '@kontiki/std';
import { type CheckedTree, checkFile } from './check.js';
import { BboltError, badOption, checker } from './errors.js';
import { PageFile } from './page-file.js';
import { PageSet } from './page-set.js';
import type { PageSource, Records } from './ports.js';
import { ReadBuffers } from './read-buffers.js';
import { leafFor, leaves } from './tree.js';
import type { TreePage } from './tree-page.js';

/** The name of a top-level bucket, or the names on the path to a nested one. */
export type BucketPath = Uint8Array | readonly Uint8Array[];

export interface RecordsOptions {
  /** Maximum number of records per chunk. Default 1,000. */
  readonly chunk?: number;
  /** A chunk is valid only until the next one is requested, which saves time and memory. Default false. */
  readonly reuseMemory?: boolean;
}

/** A chunk ends when its records have this size. */
const CHUNK_BYTES = 1 << 20;

/** The root page of a bucket, or the only page if that is stored in the value of the bucket. */
type Root = number | TreePage;

/**
 * Reads a bbolt database page by page, on demand. Every page is checked: damage throws `BBOLT_CORRUPT` with the page and its offset. Errors
 * of the source are passed on.
 *
 * Only `check` detects damage across pages: buckets that share pages, and pages that belong to nothing. bbolt has no checksums of keys and
 * values, so a changed byte in these cannot be detected.
 */
export class DatabaseReader {
  readonly #file: PageFile;
  /** The largest tree that was read to its end. */
  #checked: CheckedTree | undefined;

  private constructor(file: PageFile) {
    this.#file = file;
  }

  /**
   * @throws BboltError `BBOLT_INVALID`, `BBOLT_TRUNCATED`, `BBOLT_CORRUPT`
   */
  static async open(source: PageSource): Promise<DatabaseReader> {
    return new DatabaseReader(await PageFile.open(source));
  }

  /** In bytes. */
  get pageSize(): number {
    return this.#file.meta.pageSize;
  }

  /** Size of the database, including free pages. The file may be larger. */
  get sizeBytes(): number {
    return this.#file.meta.pageCount * this.#file.meta.pageSize;
  }

  get txid(): bigint {
    return this.#file.meta.txid;
  }

  /**
   * Returns the names of the top-level buckets, or of those in the bucket `parent`, in order.
   * @throws BboltError `BBOLT_CORRUPT`, `BBOLT_NO_BUCKET`
   */
  async buckets(parent: BucketPath = []): Promise<readonly Uint8Array[]> {
    const names: Uint8Array[] = [];
    const { root, path } = await this.#findBucket(parent);
    for await (const leaf of this.#leaves(root)) {
      for (let i = 0; i < leaf.count; i++) {
        if (leaf.isBucket(i)) names.push(new Uint8Array(leaf.key(i)));
        else if (path.length === 0) throw leaf.corrupt(`element ${i} is a record outside of every bucket`);
      }
    }
    return names;
  }

  /**
   * Iterates over the records of a bucket in order of their keys, without nested buckets. Keys and values are views of larger blocks of
   * memory: copy those that are kept for long.
   *
   * @throws BboltError `BBOLT_CORRUPT`, `BBOLT_NO_BUCKET`, `BBOLT_OPTION`
   */
  async *records(bucket: BucketPath, options: RecordsOptions = {}): AsyncGenerator<Records, void, undefined> {
    checker.options('records', options, { chunk: true, reuseMemory: true });
    const { chunk = 1000, reuseMemory = false } = options;
    if (!Number.isInteger(chunk) || chunk < 1) throw badOption('chunk', 'a whole number from 1 on', chunk);
    const { root, path } = await this.#findBucket(bucket);
    if (path.length === 0) throw badOption('bucket', 'the name of one, or at least one name', '[]');
    let records: (readonly [Uint8Array, Uint8Array])[] = [];
    let bytes = 0;
    const buffers = reuseMemory ? new ReadBuffers() : undefined;
    for await (const leaf of this.#leaves(root, buffers)) {
      for (let i = 0; i < leaf.count; i++) {
        if (leaf.hasBuckets && leaf.isBucket(i)) continue;
        const key = leaf.key(i);
        const value = leaf.value(i);
        records.push([key, value]);
        bytes += key.length + value.length;
        if (records.length < chunk && bytes < CHUNK_BYTES) continue;
        yield records;
        buffers?.recycle();
        records = [];
        bytes = 0;
      }
    }
    if (records.length > 0) yield records;
  }

  /**
   * Reads and checks the whole database, including that each page is either used once or free, like bbolt's own check. Should be called for
   * files from untrusted sources. The largest bucket that this reader has read to its end is not read again.
   *
   * @throws BboltError `BBOLT_CORRUPT`
   */
  check(): Promise<void> {
    return checkFile(this.#file, this.#checked);
  }

  async #findBucket(bucket: BucketPath): Promise<{ root: Root; path: readonly Uint8Array[] }> {
    const path = bucket instanceof Uint8Array ? [bucket] : bucket;
    let root: Root = this.#file.meta.root;
    for (const [depth, name] of path.entries()) {
      const leaf: TreePage =
        typeof root === 'number' ? await leafFor(this.#file, root, name, this.#newPageSet()) : root;
      const index = indexOf(leaf, name);
      if (index === undefined || !leaf.isBucket(index)) {
        const names = path.slice(0, depth + 1).map(printable);
        throw new BboltError('BBOLT_NO_BUCKET', `there is no bucket ${names.join(' / ')}`);
      }
      root = leaf.bucket(index);
    }
    return { root, path };
  }

  async *#leaves(root: Root, buffers?: ReadBuffers): AsyncGenerator<TreePage, void, undefined> {
    if (typeof root !== 'number') return yield root;
    const pages = this.#newPageSet();
    let leafCount = 0;
    let hasBuckets = false;
    for await (const leaf of leaves(this.#file, root, pages, buffers)) {
      leafCount++;
      hasBuckets ||= leaf.hasBuckets;
      yield leaf;
    }
    if (!hasBuckets && leafCount > (this.#checked?.leafCount ?? 0)) this.#checked = { root, pages, leafCount };
  }

  #newPageSet(): PageSet {
    return new PageSet(this.#file.meta.pageCount);
  }
}

function indexOf(leaf: TreePage, name: Uint8Array): number | undefined {
  let [low, high] = [0, leaf.count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const order = compare(leaf.key(middle), name);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return undefined;
}
