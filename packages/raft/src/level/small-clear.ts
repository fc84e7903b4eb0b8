/* Finds the keys of a small `clear` before the earlier writes are applied, so that it can share their round trip. */
import { compare, toLatin1 } from '@kontiki/std';
import { type Bounds, type ByteRange, boundsOf } from './checked-cursor.js';
import type { CheckedStore } from './checked-store.js';
import { CHUNK_ENTRIES } from './store-layout.js';
import type { Pair } from './write.js';

/** A change of an earlier write, or the range of an earlier clear. It may be applied at any time, or fail. */
export type EarlierChange = Pair | Bounds;

/**
 * @returns keys whose deletion after `earlier` has the effect of the clear; `undefined` if they are too many for one
 * batch, or if the outcome of `earlier` decides which of them are within the limit
 */
export async function keysOfSmallClear(
  store: CheckedStore,
  range: ByteRange,
  limit: number,
  earlier: readonly EarlierChange[],
): Promise<readonly Uint8Array[] | undefined> {
  const [start, end] = boundsOf(range);
  const overlapping = earlier.filter((each) =>
    'key' in each
      ? !isBefore(each.key, start) && isBefore(each.key, end)
      : isBefore(start, each[1]) && isBefore(each[0], end),
  );
  const maxKeys = Math.min(limit, CHUNK_ENTRIES);
  const stored = await firstKeys(store, range, maxKeys + 1);
  if (overlapping.length === 0 && limit === maxKeys) return stored.slice(0, limit);
  const added = overlapping.flatMap((each) => ('key' in each && each.value !== undefined ? [each.key] : []));
  const keys = new Map([...stored, ...added].map((key) => [toLatin1(key), key]));
  return keys.size > maxKeys ? undefined : [...keys.values()];
}

async function firstKeys(store: CheckedStore, range: ByteRange, count: number): Promise<Uint8Array[]> {
  const cursor = await store.cursor({ ...range, values: false });
  const keys: Uint8Array[] = [];
  try {
    while (keys.length < count) {
      const entries = await cursor.nextv(count - keys.length);
      if (entries.length === 0) break;
      for (const [key] of entries) keys.push(key);
    }
    return keys;
  } finally {
    await cursor.close();
  }
}

function isBefore(key: Uint8Array, end: Uint8Array | undefined): boolean {
  return end === undefined || compare(key, end) < 0;
}
