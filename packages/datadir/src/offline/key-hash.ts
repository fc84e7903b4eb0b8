/*
 * A hash of 128 bits that stands for a key within one process.
 *
 * Short keys use simple tabulation: each pair of a position and a byte has 128 random bits, and the hash is the XOR of
 * those of the key. Two different keys differ in at least one pair, so they collide with a probability of 2^-128. That
 * also holds for keys that were chosen to collide, because the table is drawn after they were stored and is never shown.
 */
import { randomFillSync } from 'node:crypto';
import { sha256Latin1 } from '../snapshot/sha256.js';

/** The length of a hash in words of 32 bits. */
export const HASH_WORDS = 4;
/** A longer key is hashed with SHA-256, which has a high cost for each call but a lower one for each byte. */
const MAX_TABULATED_BYTES = 128;

let table: Int32Array | undefined;

/** Writes the hash of the bytes from `start` to `end` into `hash`. */
export function hashKey(bytes: Uint8Array, start: number, end: number, hash: Uint32Array): void {
  if (end - start > MAX_TABULATED_BYTES) {
    const digest = sha256Latin1(bytes.subarray(start, end));
    for (let i = 0; i < 4 * HASH_WORDS; i++) hash[i >> 2] = (hash[i >> 2]! << 8) | digest.charCodeAt(i);
    return;
  }
  table ??= randomFillSync(new Int32Array(MAX_TABULATED_BYTES * 256 * HASH_WORDS));
  const words = table;
  let a = 0;
  let b = 0;
  let c = 0;
  let d = 0;
  for (let i = start; i < end; i++) {
    const at = ((i - start) * 256 + bytes[i]!) * HASH_WORDS;
    a ^= words[at]!;
    b ^= words[at + 1]!;
    c ^= words[at + 2]!;
    d ^= words[at + 3]!;
  }
  hash[0] = a;
  hash[1] = b;
  hash[2] = c;
  hash[3] = d;
}
