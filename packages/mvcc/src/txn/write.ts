/*
 * A write transaction in progress. Every change gets the next sub revision of one main revision, and the next ordinal. Later reads of the
 * transaction see it.
 *
 * Invariants: `stored[i].revision` is (base + 1, i), its ordinal `first + i`; the changes of the index above `base` are exactly those in
 * `stored`.
 */
import type { VersionLog } from '../backend/backend.js';
import { encodePut, encodeTombstone } from '../codec.js';
import type { Undo } from '../index/key-index.js';
import { checkRange } from '../range.js';
import type { Key, KeyRange, RangeOptions, RangeResult, StoredChange } from '../types.js';
import { type VersionSource, View } from './view.js';

/** A change of a key, for the caller that manages the leases. */
export type Change =
  | { readonly kind: 'put'; readonly key: Key; readonly lease: bigint }
  | { readonly kind: 'delete'; readonly key: Key };

export type VersionSink = Pick<VersionLog, 'next' | 'add' | 'drop'>;

export class Write {
  readonly #source: VersionSource;
  readonly #sink: VersionSink;
  /** The main revision before this write. */
  readonly #base: number;
  /** Ordinal of the first change. */
  readonly #first: number;
  readonly #undo: Undo[] = [];
  readonly stored: StoredChange[] = [];
  readonly changes: Change[] = [];

  constructor(source: VersionSource, sink: VersionSink, base: number) {
    this.#source = source;
    this.#sink = sink;
    this.#base = base;
    this.#first = sink.next;
  }

  /** Of the state after the last change; the previous revision if there is none. */
  get revision(): number {
    return this.stored.length === 0 ? this.#base : this.#base + 1;
  }

  /** The ordinal of the next change. */
  get nextOrdinal(): number {
    return this.#first + this.stored.length;
  }

  put(key: Key, value: Uint8Array, lease: bigint): void {
    const main = this.#base + 1;
    const sub = this.stored.length;
    const { createRevision, version, undo } = this.#source.index.put(key, main, this.#first + sub);
    this.#undo.push(undo);
    const encoded = encodePut(key, createRevision, main, version, value, lease, this.#allocatePut);
    this.stored.push({ key, type: 'put', encoded, revision: { main, sub } });
    this.changes.push({ kind: 'put', key, lease });
  }

  /** Deletes the existing keys of the range, in order. @returns their number */
  deleteRange(range: KeyRange): number {
    checkRange(range);
    const { index } = this.#source;
    const keys: Key[] = [];
    if (range.single) {
      if (index.head(range.start) !== undefined) keys.push(range.start);
    } else {
      index.forEachHead(range, (key) => {
        keys.push(key);
        return true;
      });
    }
    const main = this.#base + 1;
    for (const key of keys) {
      const sub = this.stored.length;
      this.#undo.push(index.tombstone(key, main, this.#first + sub));
      const encoded = encodeTombstone(key, this.#allocateTombstone);
      this.stored.push({ key, type: 'delete', encoded, revision: { main, sub } });
      this.changes.push({ kind: 'delete', key });
    }
    return keys.length;
  }

  range(range: KeyRange, options: RangeOptions): RangeResult {
    return new View(this, this.revision).range(range, options);
  }

  /** @returns the stored bytes of a key, including changes of this write */
  current(key: Key): Uint8Array | undefined {
    const head = this.#source.index.head(key);
    return head && this.load(head.ordinal);
  }

  // The members of a `VersionSource` that includes the changes of this write.

  get index(): VersionSource['index'] {
    return this.#source.index;
  }

  get compactedRevision(): number {
    return this.#source.compactedRevision;
  }

  load(ordinal: number): Uint8Array {
    return ordinal >= this.#first ? this.stored[ordinal - this.#first]!.encoded : this.#source.load(ordinal);
  }

  /** Reverts all changes. */
  rollback(): void {
    for (let undo = this.#undo.pop(); undo !== undefined; undo = this.#undo.pop()) this.#source.index.revert(undo);
    for (let ordinal = this.#first; ordinal < this.#sink.next; ordinal++) this.#sink.drop(ordinal);
    this.stored.length = 0;
    this.changes.length = 0;
  }

  readonly #allocatePut = (length: number): Uint8Array =>
    this.#sink.add(this.#base + 1, this.stored.length, false, length);

  readonly #allocateTombstone = (length: number): Uint8Array =>
    this.#sink.add(this.#base + 1, this.stored.length, true, length);
}
