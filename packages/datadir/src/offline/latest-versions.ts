/*
 * Finds the newest version of each key in bounded memory.
 *
 * A hash table holds a hash of 128 bits for each key instead of the key. If it is full, it drops the keys whose
 * hash begins with 1 and continues with the others; the dropped ones need another pass over the history:
 *
 *   pass 1:  all keys -> full -> half of them -> full -> a quarter of them
 *   pass 2:  the other quarter      pass 3:  the other half
 */

import { totalmem } from 'node:os';
import { KeyValueTag } from '@kontiki/proto/tags';
import { VarintReader } from '@kontiki/std';
import { OfflineError } from '../errors.js';
import { hashKey, HASH_WORDS as WORDS } from './key-hash.js';

const varint = new VarintReader();

const SLOT_BYTES = 4 * (WORDS + 1);
/** The table may grow to this share of the memory, and always to 42 MB. */
const MEMORY_SHARE = 1 / 16;
const [LEAST_MAX_SLOTS, GREATEST_MAX_SLOTS] = [1 << 21, 1 << 27];
const FIRST_SLOTS = 1 << 6;
/** Maximum share of used slots; above it lookups become slow. */
const MAX_LOAD = 0.8;

/** The keys whose hash begins with these bits. */
interface Share {
  readonly prefix: number;
  readonly bits: number;
}

/**
 * Usage: call `set` for every version in order, read `numbers` at the end of the history, and repeat both while `next` returns true.
 *
 * Nobody must be able to choose keys with the same hash, because they would count as one.
 */
export class LatestVersions {
  readonly #maxSlots: number;
  #share: Share = { prefix: 0, bits: 0 };
  readonly #others: Share[] = [];
  readonly #hash = new Uint32Array(WORDS);
  #hashes = new Uint32Array(0);
  /** 0 for a free slot, otherwise the number plus 1. */
  #numbers = new Uint32Array(0);
  #used = 0;

  /** @param maxSlots  a power of two; memory is 20 bytes for each */
  constructor(maxSlots: number = maxSlotsFor(Math.min(totalmem(), process.constrainedMemory() || Infinity))) {
    this.#maxSlots = maxSlots;
    this.#allocate(Math.min(FIRST_SLOTS, maxSlots));
  }

  /**
   * @param keyValue  the version as it is stored: a protobuf `mvccpb.KeyValue`
   * @param number  returned by `numbers` if this is the newest version; below 2^32 - 1
   * @throws OfflineError `OFFLINE_CORRUPT`
   */
  set(keyValue: Uint8Array, number: number): void {
    let start = 0;
    let end = 0;
    // Fields are in the order of their numbers; an empty key is omitted.
    if (keyValue[0] === KeyValueTag.key) {
      const length = varint.read(keyValue, 1, keyValue.length);
      start = varint.end;
      end = start + length;
      if (length < 0 || end > keyValue.length)
        throw new OfflineError('OFFLINE_CORRUPT', 'cannot unmarshal value: its key is cut short');
    }
    hashKey(keyValue, start, end, this.#hash);
    this.#set(this.#hash, 0, number);
  }

  /** The numbers of the newest versions found in this pass, unordered. */
  *numbers(): Generator<number, void, undefined> {
    for (const number of this.#numbers) if (number > 0) yield number - 1;
  }

  /** Starts the next pass. @returns false if no keys are left */
  next(): boolean {
    const share = this.#others.pop();
    if (share === undefined) return false;
    this.#share = share;
    this.#numbers.fill(0);
    this.#used = 0;
    return true;
  }

  /** @param at  where the hash is in `words` */
  #set(words: Uint32Array, at: number, number: number): void {
    if (!isIn(words[at]!, this.#share)) return;
    const mask = this.#numbers.length - 1;
    let slot = words[at + 1]! & mask;
    while (this.#numbers[slot] !== 0 && !this.#has(slot, words, at)) slot = (slot + 1) & mask;
    if (this.#numbers[slot] === 0) {
      if (this.#used >= this.#numbers.length * MAX_LOAD) {
        this.#makeRoom();
        this.#set(words, at, number);
        return;
      }
      this.#used++;
      for (let i = 0; i < WORDS; i++) this.#hashes[slot * WORDS + i] = words[at + i]!;
    }
    this.#numbers[slot] = number + 1;
  }

  #has(slot: number, words: Uint32Array, at: number): boolean {
    for (let i = 0; i < WORDS; i++) if (this.#hashes[slot * WORDS + i] !== words[at + i]) return false;
    return true;
  }

  #makeRoom(): void {
    const [hashes, numbers] = [this.#hashes, this.#numbers];
    if (numbers.length === this.#maxSlots) {
      const { prefix, bits } = this.#share;
      this.#others.push({ prefix: prefix * 2 + 1, bits: bits + 1 });
      this.#share = { prefix: prefix * 2, bits: bits + 1 };
    }
    this.#allocate(Math.min(numbers.length * 2, this.#maxSlots));
    for (let i = 0; i < numbers.length; i++) if (numbers[i]! > 0) this.#set(hashes, i * WORDS, numbers[i]! - 1);
  }

  #allocate(slots: number): void {
    this.#hashes = new Uint32Array(slots * WORDS);
    this.#numbers = new Uint32Array(slots);
    this.#used = 0;
  }
}

function maxSlotsFor(memoryBytes: number): number {
  const slots = 2 ** Math.floor(Math.log2((memoryBytes * MEMORY_SHARE) / SLOT_BYTES));
  return Math.min(Math.max(slots, LEAST_MAX_SLOTS), GREATEST_MAX_SLOTS);
}

function isIn(high: number, { prefix, bits }: Share): boolean {
  return bits === 0 || high >>> (32 - bits) === prefix;
}
