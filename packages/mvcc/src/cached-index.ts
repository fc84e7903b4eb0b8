/*
 * The in-memory state of a store, as parts that a backend saves:
 *
 *   revision | for each key with a lease: its length, the lease as two numbers | the characters of these keys
 *   0 | more keys with a lease, in any number of parts
 *   the index, see leaf-codec.ts
 *
 * The store may change between two parts. So the parts have all changes up to `revision` and any of the later ones, which the backend still
 * has.
 */
import { LargeMap, toLatin1 } from '@kontiki/std';
import type { Backend } from './backend/backend.js';
import { decodeColumns, encodeColumns } from './column-codec.js';
import { KeyIndex } from './index/key-index.js';
import type { IndexEncoderOptions } from './index/leaf-codec.js';
import type { Key } from './types.js';

export interface CachedIndex {
  readonly index: KeyIndex;
  /** Later changes must be read from the backend. */
  readonly revision: number;
  /** The ordinal of the first of them. */
  readonly from: number;
  /** Leases of the existing keys that have one. */
  readonly leases: LargeMap<Key, bigint>;
}

const WORD_BITS = 32n;
/** Keys with a lease per part. */
const PART_KEYS = 4096;

export function* encodeCachedIndex(
  index: KeyIndex,
  revision: number,
  attached: () => Iterable<readonly [Key, bigint]>,
  options?: IndexEncoderOptions,
): Generator<Uint8Array> {
  let numbers = [revision];
  let keys: Key[] = [];
  for (const [key, lease] of attached()) {
    if (keys.length === PART_KEYS) {
      yield encodeColumns(numbers, keys.join(''));
      numbers = [0];
      keys = [];
    }
    numbers.push(key.length, Number(lease >> WORD_BITS), Number(BigInt.asUintN(32, lease)));
    keys.push(key);
  }
  yield encodeColumns(numbers, keys.join(''));
  const encoder = index.encoder(options);
  for (let part = encoder.next(); part !== undefined; part = encoder.next()) yield part;
}

/** @returns undefined if the backend has none: then the index must be rebuilt from all versions */
export async function loadCachedIndex(backend: Backend): Promise<CachedIndex | undefined> {
  const leases = new LargeMap<Key, bigint>();
  const decoder = KeyIndex.decoder();
  let revision = 0;
  const from = await backend.loadIndexCache?.((part, keep) => {
    const columns = decodeColumns(part);
    const { numbers, textAt } = columns;
    if (revision > 0 && numbers[0] !== 0) return decoder.add(part, columns, keep);
    let keyAt = textAt;
    for (let at = 1; at < numbers.length; at += 3) {
      const key = toLatin1(part, keyAt, (keyAt += numbers[at]!));
      leases.set(key, (BigInt(numbers[at + 1]!) << WORD_BITS) | BigInt(numbers[at + 2]!));
    }
    if (revision === 0) revision = numbers[0]!;
  });
  return from !== undefined && revision > 0 ? { index: decoder.finish(), revision, from, leases } : undefined;
}
