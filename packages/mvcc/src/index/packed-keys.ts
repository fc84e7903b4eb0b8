import { putLatin1, toLatin1 } from '@kontiki/std';
import type { Key } from '../types.js';

/**
 * The keys of a leaf as they are saved and loaded, in ascending order. A string for each takes three times the memory, V8's garbage
 * collector visits each of them again and again, and creating them takes longer than everything else when a large index is loaded.
 */
export interface PackedKeys {
  /** The characters of the keys, one after another, from `textAt` on. Shared with other leaves, like `lengths`. */
  readonly text: Uint8Array;
  readonly textAt: number;
  /** The length of each key, from `lengthsAt` on. */
  readonly lengths: Uint32Array | Float64Array;
  readonly lengthsAt: number;
  readonly count: number;
  /** Whether `text` and `lengths` are of this leaf only. They are changed in place then, and may have room to spare. */
  readonly isAlone?: true;
}

/** The arrays of a leaf grow by this factor, so that few new keys need new ones. */
const GROWTH = 1.25;

export function packAlone(keys: readonly Key[]): PackedKeys {
  const packed = allocate(
    keys.length,
    keys.reduce((sum, key) => sum + key.length, 0),
  );
  let at = packed.textAt;
  for (const [i, key] of keys.entries()) {
    packed.lengths[i] = key.length;
    at = putLatin1(packed.text, at, key);
  }
  return packed;
}

/** Inserts `key` at an index, or removes the key there if it is undefined. The result replaces `packed`. */
export function splicePacked(packed: PackedKeys, index: number, key: Key | undefined): PackedKeys {
  const { count } = packed;
  const before = lengthBetween(packed, 0, index);
  const all = before + lengthBetween(packed, index, count);
  const needed = all + (key?.length ?? 0);
  const room = packed.text.length - packed.textAt;
  let own = packed;
  if (!packed.isAlone || packed.lengths.length === count || needed > room || 2 * GROWTH * needed < room) {
    own = allocate(count + 1, needed);
    own.lengths.set(packed.lengths.subarray(packed.lengthsAt, packed.lengthsAt + count));
    own.text.set(packed.text.subarray(packed.textAt, packed.textAt + all), own.textAt);
  }
  const { text, textAt, lengths } = own;
  const [start, end] = [textAt + before, textAt + all];
  if (key === undefined) {
    text.copyWithin(start, start + lengths[index]!, end);
    lengths.copyWithin(index, index + 1, count);
  } else {
    text.copyWithin(start + key.length, start, end);
    putLatin1(text, start, key);
    lengths.copyWithin(index + 1, index, count);
    lengths[index] = key.length;
  }
  return { text, textAt, lengths, lengthsAt: 0, count: count + (key === undefined ? -1 : 1), isAlone: true };
}

function allocate(count: number, characters: number): PackedKeys {
  const slots = Math.ceil(GROWTH * count);
  const textAt = slots * Uint32Array.BYTES_PER_ELEMENT;
  const text = new Uint8Array(textAt + Math.ceil(GROWTH * characters));
  return { text, textAt, lengths: new Uint32Array(text.buffer, 0, slots), lengthsAt: 0, count, isAlone: true };
}

export function unpackKeys({ text, textAt, lengths, lengthsAt, count }: PackedKeys): Key[] {
  const keys: Key[] = [];
  let at = textAt;
  for (let i = 0; i < count; i++) keys.push(toLatin1(text, at, (at += lengths[lengthsAt + i]!)));
  return keys;
}

/** @returns undefined if there is no such index */
export function packedKeyAt(packed: PackedKeys, index: number): Key | undefined {
  if (index < 0 || index >= packed.count) return undefined;
  const start = packed.textAt + lengthBetween(packed, 0, index);
  return toLatin1(packed.text, start, start + packed.lengths[packed.lengthsAt + index]!);
}

/** Like `packedKeyAt(packed, index) === key`, without making a string. */
export function hasPackedKeyAt(packed: PackedKeys, index: number, key: Key): boolean {
  const { text, textAt, lengths, lengthsAt, count } = packed;
  if (index < 0 || index >= count || lengths[lengthsAt + index] !== key.length) return false;
  const start = textAt + lengthBetween(packed, 0, index);
  // Keys mostly differ near their end.
  for (let i = key.length - 1; i >= 0; i--) if (text[start + i] !== key.charCodeAt(i)) return false;
  return true;
}

/** @returns the index of the first key >= `key` */
export function packedLowerBound(packed: PackedKeys, key: Key): number {
  const { text, lengths, lengthsAt } = packed;
  let low = 0;
  let high = packed.count;
  let lowStart = packed.textAt;
  // The prefixes that `key` shares with the keys before `low` and at `high`. All keys between them have the shorter one.
  let lowShared = 0;
  let highShared = 0;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const start = lowStart + lengthBetween(packed, low, middle);
    const length = lengths[lengthsAt + middle]!;
    const shorter = Math.min(length, key.length);
    let shared = Math.min(lowShared, highShared);
    while (shared < shorter && text[start + shared] === key.charCodeAt(shared)) shared++;
    if (shared < shorter ? text[start + shared]! < key.charCodeAt(shared) : length < key.length) {
      low = middle + 1;
      lowStart = start + length;
      lowShared = shared;
    } else {
      high = middle;
      highShared = shared;
    }
  }
  return low;
}

/** @returns the length of the keys from `from` to before `to` together */
export function lengthBetween({ lengths, lengthsAt }: PackedKeys, from: number, to: number): number {
  let sum = 0;
  for (let i = from; i < to; i++) sum += lengths[lengthsAt + i]!;
  return sum;
}
