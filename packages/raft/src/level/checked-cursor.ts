import { compare, concat, EMPTY, equals } from '@kontiki/std';
import type { AbstractIterator } from 'abstract-level';
import { type ChecksumView, checksumOf, type KeyChecksum } from './key-checksums.js';
import { BYTES, type ByteStore, CHUNK_ENTRIES, corrupt, DATA_END, DATA_START, dataKey } from './store-layout.js';

export interface ByteRange {
  readonly gt?: Uint8Array | undefined;
  readonly gte?: Uint8Array | undefined;
  readonly lt?: Uint8Array | undefined;
  readonly lte?: Uint8Array | undefined;
  readonly reverse?: boolean | undefined;
  /** If false, only the keys are read, and all values are empty. */
  readonly values?: boolean | undefined;
  readonly highWaterMarkBytes?: number | undefined;
}

/** Half-open. */
export type Bounds = readonly [start: Uint8Array, end: Uint8Array | undefined];

export function boundsOf({ gt, gte, lt, lte }: ByteRange): Bounds {
  return [gte ?? (gt === undefined ? EMPTY : successor(gt)), lte === undefined ? lt : successor(lte)];
}

export type ByteEntry = [key: Uint8Array, value: Uint8Array];

/** Reads a range of one state of the store, and requires exactly the records that the checksums of that state list. */
export class CheckedCursor {
  readonly #view: ChecksumView;
  readonly #start: Uint8Array;
  readonly #end: Uint8Array | undefined;
  readonly #reverse: boolean;
  readonly #iterator: AbstractIterator<ByteStore, Uint8Array, Uint8Array>;
  readonly #hasValues: boolean;
  readonly #rethrow: (error: unknown) => never;
  #expected: Iterator<KeyChecksum, undefined> | undefined;
  #buffered: ByteEntry[] = [];
  /** Doubles with each read, so that short ranges read little and long ones need few calls. */
  #readAhead = 1;
  #failure: unknown;

  /** No write may be in progress. */
  constructor(store: ByteStore, view: ChecksumView, range: ByteRange, rethrow: (error: unknown) => never) {
    const { highWaterMarkBytes } = range;
    this.#view = view;
    [this.#start, this.#end] = boundsOf(range);
    this.#reverse = Boolean(range.reverse);
    this.#rethrow = rethrow;
    this.#expected = view(this.#reverse ? this.#end : this.#start, this.#reverse);
    this.#hasValues = range.values !== false;
    this.#iterator = store.iterator({
      ...BYTES,
      ...(highWaterMarkBytes !== undefined && { highWaterMarkBytes }),
      gte: dataKey(this.#start),
      lt: this.#end === undefined ? DATA_END : dataKey(this.#end),
      reverse: this.#reverse,
      values: this.#hasValues,
    });
  }

  /** @returns up to `size` entries; none at the end. @throws RaftError CORRUPT */
  async nextv(size: number): Promise<ByteEntry[]> {
    // The position is unknown after an error.
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#buffered.length === 0) {
      try {
        this.#buffered = await this.#read(Math.max(size, this.#readAhead));
      } catch (error) {
        this.#failure = error;
        this.#rethrow(error);
      }
      this.#readAhead = Math.min(2 * this.#readAhead, CHUNK_ENTRIES);
    }
    return this.#buffered.splice(0, size);
  }

  /** A target outside the range ends the cursor. */
  seek(target: Uint8Array): void {
    const bound = this.#reverse ? successor(target) : target;
    this.#expected = this.#contains(target) ? this.#view(bound, this.#reverse) : undefined;
    this.#buffered = [];
    this.#readAhead = 1;
    this.#iterator.seek(dataKey(target));
  }

  async close(): Promise<void> {
    await this.#iterator.close();
  }

  async #read(size: number): Promise<ByteEntry[]> {
    if (this.#expected === undefined) return [];
    const records = await this.#iterator.nextv(size);
    if (records.length === 0 && this.#nextExpected() !== undefined) throw corrupt('a range lacks records');
    return records.map(([stored, value]) => {
      const key = stored.subarray(DATA_START.length);
      const expected = this.#nextExpected();
      if (expected !== undefined && equals(expected.key, key)) {
        if (!this.#hasValues) return [key, EMPTY];
        if (expected.checksum === checksumOf(key, value)) return [key, value];
      }
      throw corrupt('a range has other records than were written');
    });
  }

  #nextExpected(): KeyChecksum | undefined {
    const next = this.#expected?.next().value;
    if (next !== undefined && this.#contains(next.key)) return next;
    this.#expected = undefined;
    return undefined;
  }

  #contains(key: Uint8Array): boolean {
    return compare(key, this.#start) >= 0 && (this.#end === undefined || compare(key, this.#end) < 0);
  }
}

function successor(key: Uint8Array): Uint8Array {
  return concat([key, Uint8Array.of(0)]);
}
