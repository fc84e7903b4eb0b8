/*
 * A write transaction in progress. Every change gets the next sub revision of one main revision, and the next ordinal. Later reads of the
 * transaction see it.
 *
 * One request can delete millions of keys. So a long run of deletes has no object for each key: they are read back from the log, which has
 * them in memory until the next commit.
 *
 * Invariants: change `i` has the revision (base + 1, i) and the ordinal `first + i`; the changes of the index above `base` are exactly these.
 */
import type { VersionLog } from '../backend/backend.js';
import { decodeKey, encodePut, encodeTombstone, readFields } from '../codec.js';
import type { Leaf } from '../index/btree-node.js';
import type { Undo } from '../index/key-index.js';
import { appendOlder, type Older, valueAt } from '../index/older-versions.js';
import { checkRange, single } from '../range.js';
import type { DeleteRun, Key, KeyRange, RangeOptions, RangeResult, StoredChange } from '../types.js';
import { DeleteRunFolder } from './delete-runs.js';
import type { VersionSource } from './version-reader.js';
import { View } from './view.js';

/** A change of a key, for the caller that manages the leases. */
export type Change =
  { readonly kind: 'put'; readonly key: Key; readonly lease: bigint } | { readonly kind: 'delete'; readonly key: Key };

export type VersionSink = Pick<VersionLog, 'next' | 'add' | 'drop'>;

/** Follows the changes of the index: see `PrefixTotals`. */
export interface ChangeObserver {
  readonly isTracking: boolean;
  /**
   * @param value  `undefined` for a delete, whose key need not exist
   * @param lease  of the key so far, if the caller knows it
   */
  beforeChange(key: Key, value: Uint8Array | undefined, lease?: bigint): void;
  /** Called when announced changes are reverted. */
  recount(): void;
}

/** In place of the version of a key that had none. */
const INSERTED = -1;

export class Write {
  readonly #source: VersionSource;
  readonly #sink: VersionSink;
  /** The main revision before this write. */
  readonly #base: number;
  /** Ordinal of the first change. */
  readonly #first: number;
  /** For each change, the create revision and the version of its key before it. */
  #undo: Older = [];
  readonly #folder: DeleteRunFolder;
  readonly #observer: ChangeObserver | undefined;

  /** @param minRunDeletes  so many deletes of ascending keys become one of {@link stored} */
  constructor(
    source: VersionSource,
    sink: VersionSink,
    base: number,
    minRunDeletes: number = Infinity,
    observer?: ChangeObserver,
  ) {
    this.#observer = observer?.isTracking ? observer : undefined;
    this.#source = source;
    this.#sink = sink;
    this.#base = base;
    this.#first = sink.next;
    this.#folder = new DeleteRunFolder(minRunDeletes);
  }

  get stored(): readonly StoredChange[] {
    return this.#folder.changes;
  }

  /** Of the state after the last change; the previous revision if there is none. */
  get revision(): number {
    return this.#count === 0 ? this.#base : this.#base + 1;
  }

  /** The ordinal of the next change. */
  get nextOrdinal(): number {
    return this.#first + this.#count;
  }

  get #count(): number {
    return this.#undo.length / 2;
  }

  put(key: Key, value: Uint8Array, lease: bigint): void {
    const main = this.#base + 1;
    this.#observer?.beforeChange(key, value);
    const { createRevision, version, undo } = this.#source.index.put(key, main, this.nextOrdinal);
    this.#add(undo, 'put', () => encodePut(key, createRevision, main, version, value, lease, this.#allocatePut));
  }

  /** Deletes the existing keys of the range, in order. @returns their number */
  deleteRange(range: KeyRange, lease?: bigint): number {
    checkRange(range);
    const { index } = this.#source;
    const before = this.#count;
    const main = this.#base + 1;
    const visit = (leaf: Leaf, from: number, to: number): boolean => {
      for (let at = from; at < to; at++) {
        const key = leaf.keyAt(at)!;
        this.#observer?.beforeChange(key, undefined, lease);
        this.#addDelete(index.tombstoneAt(leaf, at, main, this.nextOrdinal, key));
      }
      return true;
    };
    if (range.single) {
      this.#observer?.beforeChange(range.start, undefined, lease);
      this.#addDelete(index.tombstone(range.start, main, this.nextOrdinal));
    } else index.walk(range, { enter: (node) => node.live > 0, visit });
    return this.#count - before;
  }

  /** @param lease  of all keys, if it is known */
  deleteKeys(keys: Iterable<Key>, lease: bigint | undefined): void {
    for (const key of keys) this.deleteRange(single(key), lease);
  }

  range(range: KeyRange, options: RangeOptions): RangeResult {
    return new View(this, this.revision).range(range, options);
  }

  /** @returns the stored bytes of a key, including changes of this write */
  current(key: Key): Uint8Array | undefined {
    const head = this.#source.index.head(key);
    return head && this.load(head.ordinal);
  }

  /** All changes, in order. They can be read until the synchronous code of the write ends. */
  *changes(): Generator<Change> {
    for (const { type, key, encoded, run } of this.stored) {
      if (type === 'put') yield { kind: 'put', key, lease: readFields(encoded).lease() };
      else if (run === undefined) yield { kind: 'delete', key };
      else for (const each of keysOfRun(this, run)) yield { kind: 'delete', key: each };
    }
  }

  // The members of a `VersionSource` that includes the changes of this write.

  get index(): VersionSource['index'] {
    return this.#source.index;
  }

  get compactedRevision(): number {
    return this.#source.compactedRevision;
  }

  load(ordinal: number): Uint8Array {
    return this.#source.load(ordinal);
  }

  /** Reverts all changes. */
  rollback(): void {
    if (this.#count > 0) this.#observer?.recount();
    for (let i = this.#count - 1; i >= 0; i--) {
      const key = decodeKey(this.load(this.#first + i));
      const [createRevision, version] = [valueAt(this.#undo, 2 * i), valueAt(this.#undo, 2 * i + 1)];
      this.#source.index.revert({ key, inserted: version === INSERTED, createRevision, version });
    }
    for (let ordinal = this.#first; ordinal < this.#sink.next; ordinal++) this.#sink.drop(ordinal);
    this.#undo = [];
    this.#folder.changes.length = 0;
  }

  /** @param undo  undefined if the key did not exist */
  #addDelete(undo: Undo | undefined): void {
    if (undo !== undefined) this.#add(undo, 'delete', () => encodeTombstone(undo.key, this.#allocateTombstone));
  }

  /** Completes a change that the index has. */
  #add(undo: Undo, type: StoredChange['type'], encode: () => Uint8Array): void {
    let encoded: Uint8Array;
    try {
      encoded = encode();
    } catch (error) {
      this.#source.index.revert(undo);
      this.#observer?.recount();
      throw error;
    }
    const main = this.#base + 1;
    // V8 learns from large transactions that such objects live long, and would keep those of a run until a full collection.
    if (type === 'put' || !this.#folder.extendRun(undo.key, main, this.nextOrdinal)) {
      this.#folder.add({ key: undo.key, type, encoded, revision: { main, sub: this.#count } }, this.nextOrdinal);
    }
    this.#undo = appendOlder(this.#undo, undo.createRevision, undo.inserted ? INSERTED : undo.version);
  }

  readonly #allocatePut = (length: number): Uint8Array => this.#sink.add(this.#base + 1, this.#count, false, length);

  readonly #allocateTombstone = (length: number): Uint8Array =>
    this.#sink.add(this.#base + 1, this.#count, true, length);
}

/** The keys of a run that is not committed yet. */
export function* keysOfRun(source: Pick<VersionSource, 'load'>, run: DeleteRun): Generator<Key> {
  for (let ordinal = run.firstOrdinal; ordinal < run.endOrdinal; ordinal++) yield decodeKey(source.load(ordinal));
}

/** So many bytes of further copies of the deleted keys wait for a collection. */
const MAX_GARBAGE_BYTES = 8 * 2 ** 20;
/** Beside its key: its record in the log, the older version in the index, and what a rollback needs. */
const TOMBSTONE_OVERHEAD_BYTES = 64;

/** See `MvccStore.deletionBytes`. */
export function deletionBytes({ live, size, keyBytes }: VersionSource['index']): number {
  const liveBytes = live === 0 ? 0 : (live * keyBytes) / size;
  return liveBytes + Math.min(liveBytes, MAX_GARBAGE_BYTES) + live * TOMBSTONE_OVERHEAD_BYTES;
}
