/*
 * The older versions of one key, oldest first, as (main, code) pairs: see generations.ts.
 *
 * Most keys have few, in an array. An array is copied when it grows, and those of keys that are written in turn all grow at once: the memory
 * would jump by more than the whole history. So a longer list is divided into chunks, and no version adds more than one of them.
 * Chunks are outside of V8's heap, so that they can take the memory that the nodes of a `LeafHistory` have left.
 */

export type Older = number[] | VersionChunks;

/** Arrays up to this length are allocated with their exact size, to save memory. */
const MAX_EXACT_LENGTH = 16;

/** Length of a chunk: 1 KiB. A power of 2. */
export const CHUNK_LENGTH = 128;

/** A list of numbers that grows at its end and shrinks at both ends, in constant time. */
export class VersionChunks {
  readonly #chunkLength: number;
  /** A position is a chunk and, in these lower bits, an index in it. */
  readonly #chunkBits: number;
  #chunks: Float64Array[] = [];
  /** The last chunk, and the number of values in it. */
  #last: Float64Array = new Float64Array(0);
  #used = 0;
  /** The list takes these positions, counted from the beginning of the first chunk. */
  #start = 0;
  #end = 0;

  /** @param chunkLength  a power of 2 */
  constructor(values: readonly number[], chunkLength: number) {
    this.#chunkLength = chunkLength;
    this.#chunkBits = Math.log2(chunkLength);
    // Lists begin at different positions, so that keys that are written in turn need their next chunks at different times.
    const skipped = Math.floor((Math.abs(values.at(-1) ?? 0) / 2) % (chunkLength / 4));
    for (let i = 0; i < skipped; i++) this.push(0, 0);
    this.#start = this.#end;
    for (let at = 0; at < values.length; at += 2) this.push(values[at]!, values[at + 1]!);
  }

  get length(): number {
    return this.#end - this.#start;
  }

  /** @param index  from 0 to before `length` */
  at(index: number): number {
    const position = this.#start + index;
    return this.#chunks[position >>> this.#chunkBits]![position & (this.#chunkLength - 1)]!;
  }

  push(main: number, code: number): void {
    if (this.#used === this.#last.length) {
      this.#last = new Float64Array(this.#chunkLength);
      this.#used = 0;
      // A first `push` would reserve room for 17.
      if (this.#chunks.length === 0) this.#chunks = [this.#last];
      else this.#chunks.push(this.#last);
    }
    this.#last[this.#used++] = main;
    this.#last[this.#used++] = code;
    this.#end += 2;
  }

  /** Removes the last pair. */
  pop(): void {
    this.#end -= 2;
    this.#used -= 2;
    if (this.#used > 0) return;
    this.#chunks.pop();
    this.#last = this.#chunks.at(-1) ?? new Float64Array(0);
    this.#used = this.#last.length;
  }

  /** Replaces the first `length` values by fewer ones. */
  replaceFirst(length: number, values: readonly number[]): void {
    this.#start += length - values.length;
    for (const [i, value] of values.entries()) {
      const position = this.#start + i;
      this.#chunks[position >>> this.#chunkBits]![position & (this.#chunkLength - 1)] = value;
    }
    const unused = this.#start >>> this.#chunkBits;
    if (unused === 0) return;
    this.#chunks.splice(0, unused);
    if (this.#chunks.length === 0) {
      this.#last = new Float64Array(0);
      this.#used = 0;
    }
    this.#start -= unused * this.#chunkLength;
    this.#end -= unused * this.#chunkLength;
  }

  /** @returns an array if it is much shorter than a chunk, undefined if there is no value, otherwise the list itself */
  shrunk(): Older | undefined {
    if (this.length > this.#chunkLength / 2) return this;
    return this.length === 0 ? undefined : Array.from({ length: this.length }, (_, i) => this.at(i));
  }
}

/** Faster than `older.at(index)`. */
export function valueAt(older: Older, index: number): number {
  return Array.isArray(older) ? older[index]! : older.at(index);
}

/** @returns `older` with one more version; `older` itself must not be used any more */
export function appendOlder(
  older: Older | undefined,
  main: number,
  code: number,
  chunkLength: number = CHUNK_LENGTH,
): Older {
  if (older === undefined) return [main, code];
  if (Array.isArray(older)) {
    if (older.length >= chunkLength / 2) return appendOlder(new VersionChunks(older, chunkLength), main, code);
    if (older.length < MAX_EXACT_LENGTH) return [...older, main, code];
  }
  older.push(main, code);
  return older;
}

/** @returns `older` with more versions; `older` itself must not be used any more */
export function appendAll(older: Older | undefined, values: Float64Array | Older): Older {
  if (older === undefined && values instanceof Float64Array && values.length <= CHUNK_LENGTH / 2)
    return Array.from(values);
  let all: Older = older ?? [];
  for (let at = 0; at < values.length; at += 2) all = appendOlder(all, values.at(at)!, values.at(at + 1)!);
  return all;
}

/** @returns `older` without its last version; `older` itself must not be used any more */
export function removeNewest(older: Older): Older | undefined {
  if (Array.isArray(older)) return older.length === 2 ? undefined : older.slice(0, -2);
  older.pop();
  return older.shrunk();
}

/**
 * Replaces the first `length` values by fewer ones.
 * @returns undefined if no version is left; `older` itself must not be used any more
 */
export function replaceOldest(older: Older, length: number, values: readonly number[]): Older | undefined {
  if (Array.isArray(older)) {
    const remaining = [...values, ...older.slice(length)];
    return remaining.length === 0 ? undefined : remaining;
  }
  older.replaceFirst(length, values);
  return older.shrunk();
}

/**
 * Finds the newest version at or below main revision `revision`.
 * @param column  1: `revision` is compared with the codes, which ascend as well
 * @returns the index of its pair in `older`; -2 if all are newer
 */
export function newestOlder(older: Older, revision: number, column: 0 | 1 = 0): number {
  let low = 0;
  let high = older.length / 2;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (valueAt(older, middle * 2 + column) <= revision) low = middle + 1;
    else high = middle;
  }
  return (low - 1) * 2;
}
