import type { Key } from '../types.js';

export const NO_HINT = -1;

const SLOT_BITS = 16;
/** Keys mostly differ near their end. */
const HASHED_CHARACTERS = 32;

/**
 * Where keys were last found in a B-tree. A search compares a key with about twenty others, each a cache miss; with a hint, it is one.
 *
 * A hint may be outdated or belong to another key, so it must be checked. In return, changes of the tree need not update any.
 */
export class PathHints {
  /** Hash and path for each slot. */
  readonly #slots = new Int32Array(2 << SLOT_BITS);

  /** @returns the path that was set for this hash, or {@link NO_HINT} */
  get(hash: number): number {
    const slot = slotOf(hash);
    return this.#slots[slot] === hash ? this.#slots[slot + 1]! : NO_HINT;
  }

  set(hash: number, path: number): void {
    const slot = slotOf(hash);
    this.#slots[slot] = hash;
    this.#slots[slot + 1] = path;
  }
}

/** FNV-1a of the length and the last characters. */
export function hashOfKey(key: Key): number {
  const { length } = key;
  let hash = 0x811c9dc5 ^ length;
  for (let i = Math.max(0, length - HASHED_CHARACTERS); i < length; i++) {
    hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  }
  return hash;
}

/** Fibonacci hashing: the last character changes few of the high bits of FNV. */
function slotOf(hash: number): number {
  return (Math.imul(hash, 0x9e3779b1) >>> (32 - SLOT_BITS)) << 1;
}
