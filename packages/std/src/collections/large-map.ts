/*
 * Collections without a maximum size.
 *
 * A `Map` or `Set` of V8 throws when it has 2^24 entries. Deleted ones count until it is rebuilt, which does not happen while they are less
 * than half: so one with more than 2^23 entries can throw at any size.
 */
const MAX_SIZE = 2 ** 23;

/** A map of any size. Iterates in any order; entries that are set during an iteration may be skipped. */
export class LargeMap<K, V> {
  readonly #maxSize: number;
  /** Entries are added to the first map that has room. */
  readonly #maps: [Map<K, V>, ...Map<K, V>[]] = [new Map()];

  /** @param maxSize  of each map; for tests */
  constructor(maxSize: number = MAX_SIZE) {
    this.#maxSize = maxSize;
  }

  get size(): number {
    let size = 0;
    for (const map of this.#maps) size += map.size;
    return size;
  }

  has(key: K): boolean {
    return this.#mapOf(key) !== undefined;
  }

  get(key: K): V | undefined {
    return this.#maps.length === 1 ? this.#maps[0].get(key) : this.#mapOf(key)?.get(key);
  }

  set(key: K, value: V): void {
    const maps = this.#maps;
    if (maps.length === 1 && maps[0].size < this.#maxSize) {
      maps[0].set(key, value);
      return;
    }
    let map = this.#mapOf(key) ?? maps.find(({ size }) => size < this.#maxSize);
    if (map === undefined) {
      map = new Map();
      maps.push(map);
    }
    map.set(key, value);
  }

  /** @returns whether the key was in the map */
  delete(key: K): boolean {
    for (const map of this.#maps) if (map.delete(key)) return true;
    return false;
  }

  clear(): void {
    this.#maps.length = 1;
    this.#maps[0].clear();
  }

  *keys(): IterableIterator<K> {
    for (const map of this.#maps) yield* map.keys();
  }

  *values(): IterableIterator<V> {
    for (const map of this.#maps) yield* map.values();
  }

  *[Symbol.iterator](): IterableIterator<[K, V]> {
    for (const map of this.#maps) yield* map;
  }

  #mapOf(key: K): Map<K, V> | undefined {
    for (const map of this.#maps) if (map.has(key)) return map;
    return undefined;
  }
}

/** A set of any size. Iterates in any order; values that are added during an iteration may be skipped. */
export class LargeSet<T> {
  readonly #maxSize: number;
  readonly #sets: [Set<T>, ...Set<T>[]];

  /** @param maxSize  of each set; for tests */
  constructor(values: Iterable<T> = [], maxSize: number = MAX_SIZE) {
    this.#maxSize = maxSize;
    this.#sets = [new Set()];
    for (const value of values) this.add(value);
  }

  get size(): number {
    let size = 0;
    for (const set of this.#sets) size += set.size;
    return size;
  }

  has(value: T): boolean {
    return this.#sets.some((set) => set.has(value));
  }

  add(value: T): void {
    const sets = this.#sets;
    if (sets.length === 1 && sets[0].size < this.#maxSize) {
      sets[0].add(value);
      return;
    }
    if (this.has(value)) return;
    const set = sets.find(({ size }) => size < this.#maxSize);
    if (set === undefined) sets.push(new Set([value]));
    else set.add(value);
  }

  /** @returns whether the value was in the set */
  delete(value: T): boolean {
    return this.#sets.some((set) => set.delete(value));
  }

  *[Symbol.iterator](): IterableIterator<T> {
    for (const set of this.#sets) yield* set;
  }
}
