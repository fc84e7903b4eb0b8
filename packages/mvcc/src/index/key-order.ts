/*
 * Sorts very many keys when a store is opened. Comparing strings that are scattered in memory would take most of that time, so this is a
 * radix sort: the next characters of every key are packed into a number, and the numbers are sorted by counting.
 */
import type { Key } from '../types.js';

/** Characters per number. A character is its code + 1, or 0 behind the end of the key. */
const CHARACTERS = 6;
const BASE = 257;

/** A number, below 2 ** 49, is stored in two halves. Each is sorted by two digits of 12 or 13 bits. */
const HALF = 2 ** 24;
const DIGIT = 12;
const LOW_MASK = 2 ** DIGIT - 1;

/** Fewer keys than this are sorted by comparison. */
const MIN_RADIX_KEYS = 2048;

/**
 * @param keys  latin1 strings
 * @returns the indexes of the keys in sorted order; a stable sort
 */
export function keyOrder(keys: readonly Key[]): Uint32Array {
  return new KeySorter(keys).sort();
}

class KeySorter {
  readonly #keys: readonly Key[];
  #order: Uint32Array;
  #buffer: Uint32Array;
  /** The packed characters of each key. */
  readonly #high: Uint32Array;
  readonly #low: Uint32Array;
  readonly #counts = new Uint32Array(2 ** (DIGIT + 1));

  constructor(keys: readonly Key[]) {
    this.#keys = keys;
    this.#order = new Uint32Array(keys.length);
    for (let index = 0; index < keys.length; index++) this.#order[index] = index;
    this.#buffer = new Uint32Array(keys.length);
    this.#high = new Uint32Array(keys.length);
    this.#low = new Uint32Array(keys.length);
  }

  sort(): Uint32Array {
    this.#sort(0, this.#keys.length, commonPrefixLength(this.#keys));
    return this.#order;
  }

  /** Sorts a range of keys that have the first `depth` characters in common. */
  #sort(from: number, to: number, depth: number): void {
    if (to - from <= MIN_RADIX_KEYS) return this.#sortByComparison(from, to);
    for (let i = from; i < to; i++) this.#pack(this.#order[i]!, depth);
    this.#sortByDigit(from, to, this.#low, 0, LOW_MASK);
    this.#sortByDigit(from, to, this.#low, DIGIT, LOW_MASK);
    this.#sortByDigit(from, to, this.#high, 0, LOW_MASK);
    this.#sortByDigit(from, to, this.#high, DIGIT, 2 * LOW_MASK + 1);
    for (const [start, end] of this.#equalRanges(from, to)) this.#sort(start, end, depth + CHARACTERS);
  }

  #sortByComparison(from: number, to: number): void {
    const keys = this.#keys;
    const part = Array.from(this.#order.subarray(from, to));
    part.sort((a, b) => (keys[a]! < keys[b]! ? -1 : keys[a]! > keys[b]! ? 1 : a - b));
    this.#order.set(part, from);
  }

  /** Packs the characters of a key from `depth` on. */
  #pack(index: number, depth: number): void {
    const key = this.#keys[index]!;
    let number = 0;
    for (let i = depth; i < depth + CHARACTERS; i++)
      number = number * BASE + (i < key.length ? key.charCodeAt(i) + 1 : 0);
    this.#high[index] = Math.floor(number / HALF);
    this.#low[index] = number % HALF;
  }

  /** A stable counting sort by one digit. */
  #sortByDigit(from: number, to: number, numbers: Uint32Array, shift: number, mask: number): void {
    const order = this.#order;
    const counts = this.#counts.fill(0, 0, mask + 1);
    for (let i = from; i < to; i++) counts[(numbers[order[i]!]! >>> shift) & mask]!++;
    if (counts[(numbers[order[from]!]! >>> shift) & mask] === to - from) return;
    let sum = from;
    for (let digit = 0; digit <= mask; digit++) {
      const count = counts[digit]!;
      counts[digit] = sum;
      sum += count;
    }
    const sorted = this.#buffer;
    for (let i = from; i < to; i++) sorted[counts[(numbers[order[i]!]! >>> shift) & mask]!++] = order[i]!;
    order.set(sorted.subarray(from, to), from);
  }

  /** @returns ranges of keys with equal characters so far that have more of them */
  #equalRanges(from: number, to: number): [from: number, to: number][] {
    const order = this.#order;
    const runs: [number, number][] = [];
    for (let start = from; start < to;) {
      const first = order[start]!;
      let end = start + 1;
      while (end < to && this.#low[order[end]!] === this.#low[first] && this.#high[order[end]!] === this.#high[first])
        end++;
      // The last character is 0: the keys have ended, so they are equal.
      const ended = (this.#high[first]! * HALF + this.#low[first]!) % BASE === 0;
      if (end - start > 1 && !ended) runs.push([start, end]);
      start = end;
    }
    return runs;
  }
}

/** @returns the length of the common prefix */
function commonPrefixLength(keys: readonly Key[]): number {
  let shared = keys[0] ?? '';
  for (const key of keys) {
    if (key.startsWith(shared)) continue;
    let length = 0;
    while (key.charCodeAt(length) === shared.charCodeAt(length)) length++;
    shared = shared.slice(0, length);
  }
  return shared.length;
}
