import { appendAll, appendOlder, newestOlder, type Older, valueAt } from './older-versions.js';

/** Entries with more older versions have a list of their own. */
const MAX_SHORT = 32;

export const NOT_FOUND = -1;

/** Initial number of nodes. */
const MIN_NODES = 8;
/** The nodes double up to this step: the leaves of keys that are written in turn all grow at once. */
const MAX_NEW_NODES = 128;
/** With a larger share of free nodes, memory is released, unless there are few nodes. */
const MAX_FREE_SHARE = 3 / 4;

/** Length of a node, and its columns: main revision and code of a version, the node of the next older one, and the number of versions from here. */
const NODE = 4;
const NODE_MAIN = 0;
const NODE_CODE = 1;
const NEXT_OLDER = 2;
const COUNT = 3;

/** Nodes are numbered from 1. */
const NO_NODE = 0;

/**
 * The older versions of the entries of a leaf.
 *
 * Most entries have few. These are linked nodes in one typed array: an array for each entry takes three times the memory, and V8's garbage collector
 * visits all of them again and again.
 */
export class LeafHistory {
  /** The node of the newest older version of each entry. */
  readonly #newest: Uint16Array;
  #nodes = new Float64Array(MIN_NODES * NODE);
  /** Number of nodes that were used so far. */
  #allocated = 0;
  /** Those that are free again, linked by `NEXT_OLDER`. */
  #firstFree = NO_NODE;
  #freeNodes = 0;
  /** The versions of entries with many; undefined if there are none. */
  #long: (Older | undefined)[] | undefined;

  /** @param width  maximum number of entries */
  constructor(width: number) {
    this.#newest = new Uint16Array(width);
  }

  /** Number of older versions of an entry. */
  count(at: number): number {
    const newest = this.#newest[at]!;
    return newest === NO_NODE ? (this.#long?.[at]?.length ?? 0) / 2 : this.#node(newest, COUNT);
  }

  /** The older versions of an entry. They must not be changed, and are valid until the next change. */
  get(at: number): Older | undefined {
    if (this.#newest[at] === NO_NODE) return this.#long?.[at];
    const newestFirst: number[] = [];
    for (let node = this.#newest[at]!; node !== NO_NODE; node = this.#node(node, NEXT_OLDER)) {
      newestFirst.push(this.#node(node, NODE_CODE), this.#node(node, NODE_MAIN));
    }
    return newestFirst.reverse();
  }

  /**
   * Copies the values of the older versions of an entry.
   * @param skipped  number of values not to copy, from the oldest version on
   * @returns the end in `target`
   */
  copy(at: number, skipped: number, target: Float64Array, start: number): number {
    const length = 2 * this.count(at) - skipped;
    const long = this.#long?.[at];
    if (long !== undefined) {
      for (let i = 0; i < length; i++) target[start + i] = valueAt(long, skipped + i);
      return start + length;
    }
    let node = this.#newest[at]!;
    for (let to = start + length - 2; to >= start; to -= 2) {
      target[to] = this.#node(node, NODE_MAIN);
      target[to + 1] = this.#node(node, NODE_CODE);
      node = this.#node(node, NEXT_OLDER);
    }
    return start + length;
  }

  /**
   * Finds the newest version of an entry at or below main revision `revision`.
   * @returns its position, for {@link mainAt} and {@link codeAt}; {@link NOT_FOUND} if all are newer
   */
  find(at: number, revision: number): number {
    const long = this.#long?.[at];
    if (long !== undefined) return Math.max(newestOlder(long, revision), NOT_FOUND);
    let node = this.#newest[at]!;
    while (node !== NO_NODE && this.#node(node, NODE_MAIN) > revision) node = this.#node(node, NEXT_OLDER);
    return node === NO_NODE ? NOT_FOUND : node;
  }

  /** Like {@link find}, for the newest version whose code is below `code`. */
  findBelow(at: number, code: number): number {
    const long = this.#long?.[at];
    if (long !== undefined) return Math.max(newestOlder(long, code - 1, 1), NOT_FOUND);
    let node = this.#newest[at]!;
    while (node !== NO_NODE && this.#node(node, NODE_CODE) >= code) node = this.#node(node, NEXT_OLDER);
    return node === NO_NODE ? NOT_FOUND : node;
  }

  mainAt(at: number, position: number): number {
    const long = this.#long?.[at];
    return long === undefined ? this.#node(position, NODE_MAIN) : valueAt(long, position);
  }

  codeAt(at: number, position: number): number {
    const long = this.#long?.[at];
    return long === undefined ? this.#node(position, NODE_CODE) : valueAt(long, position + 1);
  }

  /** Adds a version that is newer than the others of the entry. @param chunkLength  see older-versions.ts */
  append(at: number, main: number, code: number, chunkLength?: number): void {
    const long = this.#long?.[at];
    if (long !== undefined) {
      this.#long![at] = appendOlder(long, main, code, chunkLength);
      return;
    }
    const newest = this.#newest[at]!;
    const count = newest === NO_NODE ? 0 : this.#node(newest, COUNT);
    if (count === MAX_SHORT) {
      this.#setLong(at, appendOlder(this.get(at), main, code, chunkLength));
      return;
    }
    const node = this.#allocate();
    const start = (node - 1) * NODE;
    this.#nodes[start + NODE_MAIN] = main;
    this.#nodes[start + NODE_CODE] = code;
    this.#nodes[start + NEXT_OLDER] = newest;
    this.#nodes[start + COUNT] = count + 1;
    this.#newest[at] = node;
  }

  /** Replaces the older versions of an entry. `older` must not be used any more. */
  set(at: number, older: Older | undefined): void {
    this.#free(at);
    if (this.#long !== undefined) this.#long[at] = undefined;
    if (older === undefined) return;
    if (older.length > 2 * MAX_SHORT) this.#setLong(at, older);
    else for (let i = 0; i < older.length; i += 2) this.append(at, valueAt(older, i), valueAt(older, i + 1));
  }

  /** Gives an entry without older versions those from `start` to before `end`, as {@link copy} has written them. */
  load(at: number, values: Float64Array, start: number, end: number): void {
    if (end - start > 2 * MAX_SHORT) this.#setLong(at, appendAll(undefined, values.subarray(start, end)));
    else for (let i = start; i < end; i += 2) this.append(at, values[i]!, values[i + 1]!);
  }

  /** Makes room for an entry without older versions. @param width  number of entries before */
  insertEntry(at: number, width: number): void {
    this.#newest.copyWithin(at + 1, at, width);
    this.#newest[at] = NO_NODE;
    this.#long?.splice(at, 0, undefined);
  }

  /** @param width  number of entries before */
  removeEntry(at: number, width: number): void {
    this.#free(at);
    this.#newest.copyWithin(at, at + 1, width);
    this.#newest[width - 1] = NO_NODE;
    this.#long?.splice(at, 1);
  }

  /** Takes over the older versions of the entries `from` to before `to` of another leaf, for the entries from `at` on. */
  take(other: LeafHistory, from: number, to: number, at: number): void {
    for (let entry = from; entry < to; entry++) {
      this.set(at + entry - from, other.get(entry));
      other.set(entry, undefined);
    }
  }

  #node(node: number, column: number): number {
    return this.#nodes[(node - 1) * NODE + column]!;
  }

  #setLong(at: number, older: Older): void {
    this.#free(at);
    this.#long ??= new Array<Older | undefined>(this.#newest.length).fill(undefined);
    this.#long[at] = older;
  }

  #allocate(): number {
    const free = this.#firstFree;
    if (free !== NO_NODE) {
      this.#firstFree = this.#node(free, NEXT_OLDER);
      this.#freeNodes--;
      return free;
    }
    if (this.#allocated * NODE === this.#nodes.length) {
      const larger = new Float64Array(NODE * (this.#allocated + Math.min(this.#allocated, MAX_NEW_NODES)));
      larger.set(this.#nodes);
      this.#nodes = larger;
    }
    return ++this.#allocated;
  }

  /** Frees the nodes of an entry. */
  #free(at: number): void {
    const newest = this.#newest[at]!;
    if (newest === NO_NODE) return;
    let oldest = newest;
    for (let node = newest; node !== NO_NODE; node = this.#node(node, NEXT_OLDER)) oldest = node;
    this.#nodes[(oldest - 1) * NODE + NEXT_OLDER] = this.#firstFree;
    this.#firstFree = newest;
    this.#freeNodes += this.#node(newest, COUNT);
    this.#newest[at] = NO_NODE;
    if (this.#allocated > this.#newest.length && this.#freeNodes > this.#allocated * MAX_FREE_SHARE) this.#shrink();
  }

  #shrink(): void {
    const short = Array.from(this.#newest, (newest, at) => (newest === NO_NODE ? undefined : this.get(at)));
    this.#newest.fill(NO_NODE);
    this.#nodes = new Float64Array(MIN_NODES * NODE);
    this.#allocated = 0;
    this.#firstFree = NO_NODE;
    this.#freeNodes = 0;
    for (const [at, older] of short.entries()) if (older !== undefined) this.set(at, older);
  }
}
