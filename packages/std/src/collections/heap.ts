import { assert } from '../checks/assert.js';
import { LargeMap } from './large-map.js';

interface Entry<K> {
  readonly key: K;
  slot: number;
}

/** Children per slot. Eight result in few levels, and their priorities are adjacent in memory. */
const BRANCHES = 8;

/**
 * A min-heap of unique keys whose priorities can be changed and which can be deleted. Keys of equal priority are returned in
 * the order in which it was set.
 *
 * Invariants: no slot precedes its parent; `#slots[i].slot === i`; `#entries` has the same entries; the three arrays have
 * the same length.
 */
export class Heap<K> {
  readonly #entries = new LargeMap<K, Entry<K>>();
  #slots: Entry<K>[] = [];
  #priorities: number[] = [];
  #tieBreakers: number[] = [];
  #nextTieBreaker = 0;

  get size(): number {
    return this.#slots.length;
  }

  has(key: K): boolean {
    return this.#entries.has(key);
  }

  /** The priority of the key; undefined if it is not in the heap. */
  priority(key: K): number | undefined {
    const entry = this.#entries.get(key);
    return entry === undefined ? undefined : this.#priorities[entry.slot];
  }

  /**
   * Adds the key or changes its priority, after other keys of the same priority. O(log size). `NaN` is not allowed.
   * @param tieBreaker replaces the order of calls for equal priorities, lower values first. Must be passed in all calls or in
   *   none.
   */
  set(key: K, priority: number, tieBreaker: number = this.#nextTieBreaker++): void {
    assert(!Number.isNaN(priority), 'the priority of a key must be a number: NaN has no order');
    let entry = this.#entries.get(key);
    if (entry === undefined) {
      entry = { key, slot: this.#slots.length };
      this.#entries.set(key, entry);
    }
    this.#settle(entry, priority, tieBreaker);
  }

  /** O(log size). @returns whether the key was in the heap */
  delete(key: K): boolean {
    const entry = this.#entries.get(key);
    if (entry === undefined) return false;
    this.#entries.delete(key);
    const last = this.#slots.pop()!;
    const priority = this.#priorities.pop()!;
    const tieBreaker = this.#tieBreakers.pop()!;
    if (last === entry) return true;
    // The last entry fills the gap.
    last.slot = entry.slot;
    this.#settle(last, priority, tieBreaker);
    return true;
  }

  /** The key with the lowest priority value. */
  peek(): { readonly key: K; readonly priority: number } | undefined {
    const first = this.#slots[0];
    return first === undefined ? undefined : { key: first.key, priority: this.#priorities[0]! };
  }

  /** Removes and returns the key with the lowest priority value. */
  pop(): { readonly key: K; readonly priority: number } | undefined {
    const first = this.peek();
    if (first !== undefined) this.delete(first.key);
    return first;
  }

  clear(): void {
    this.#entries.clear();
    this.#slots = [];
    this.#priorities = [];
    this.#tieBreakers = [];
  }

  /** Moves the entry up or down to its position. */
  #settle(entry: Entry<K>, priority: number, tieBreaker: number): void {
    let at = entry.slot;
    while (at > 0) {
      const parent = Math.floor((at - 1) / BRANCHES);
      if (!this.#isBefore(priority, tieBreaker, parent)) break;
      this.#move(parent, at);
      at = parent;
    }
    for (let child = this.#firstChild(at); child > 0; child = this.#firstChild(at)) {
      if (this.#isBefore(priority, tieBreaker, child)) break;
      this.#move(child, at);
      at = child;
    }
    this.#place(at, entry, priority, tieBreaker);
  }

  /** The first of its children in order; 0 if there is none. */
  #firstChild(slot: number): number {
    const begin = slot * BRANCHES + 1;
    const end = Math.min(begin + BRANCHES, this.#slots.length);
    if (begin >= end) return 0;
    let first = begin;
    for (let child = begin + 1; child < end; child++) {
      if (this.#isBefore(this.#priorities[child]!, this.#tieBreakers[child]!, first)) first = child;
    }
    return first;
  }

  #isBefore(priority: number, tieBreaker: number, slot: number): boolean {
    const other = this.#priorities[slot]!;
    return priority < other || (priority === other && tieBreaker < this.#tieBreakers[slot]!);
  }

  #move(from: number, to: number): void {
    this.#place(to, this.#slots[from]!, this.#priorities[from]!, this.#tieBreakers[from]!);
  }

  #place(slot: number, entry: Entry<K>, priority: number, tieBreaker: number): void {
    this.#slots[slot] = entry;
    this.#priorities[slot] = priority;
    this.#tieBreakers[slot] = tieBreaker;
    entry.slot = slot;
  }
}
