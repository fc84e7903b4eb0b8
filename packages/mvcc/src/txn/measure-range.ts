import { packEntries } from '../encoded-leaf-cache.js';
import { ordinalAt } from '../index/key-index.js';
import { countRange } from './count-range.js';
import type { Selection } from './plan.js';
import { fieldLengthOf, RangeCursor, type RangeItem } from './range-cursor.js';
import type { Steps } from './steps.js';
import type { VersionReader } from './version-reader.js';

/** Entries that are packed together. */
const PACKED_ENTRIES = 1024;
/** Gets of one response whose values are fetched together. */
const PREFETCHED_GETS = 64;

/** Counts the entries that one or several measurements keep. */
export interface HeldBytes {
  heldBytes: number;
}

export interface MeasureOptions {
  /** Whether consecutive entries may be packed, as the fields `kvs` of a RangeResponse. */
  readonly packs: boolean;
  readonly held: HeldBytes;
  /** Once `held` has passed this size, no entries are kept. */
  readonly maxHeldBytes: number;
  /** Whether a read that fits the caches may fill them. Default true. */
  readonly fillsCaches?: boolean | undefined;
  /** How many ranges the response has. Each may fill only its share of the caches. Default 1. */
  readonly ranges?: number;
  /** The single keys whose values the response has, in order. Those that are not in memory are fetched together. */
  readonly gets?: readonly Selection[];
}

export interface MeasuredRange {
  readonly count: number;
  readonly more: boolean;
  /** The length of all entries, each as a field with a tag of one byte. */
  readonly byteLength: number;
  /** `undefined` if they were not kept. */
  readonly kvs: readonly RangeItem[] | undefined;
}

/** Finds the length of a selection. Its entries are read and kept only if they are few. Throws `CORRUPT`. */
export function* measureRange(
  source: VersionReader,
  selection: Selection,
  options: MeasureOptions,
): Steps<MeasuredRange> {
  const { packs, held, maxHeldBytes, fillsCaches = true, ranges = 1, gets = [] } = options;
  const { plan } = selection;
  const count = yield* countRange(source.index, selection);
  if (plan.countOnly || count === 0) return { count, more: false, byteLength: 0, kvs: [] };
  const expectedEntries = fillsCaches ? ranges * Math.min(count, plan.limit) : undefined;
  const cursor = new RangeCursor(source, selection, packs, expectedEntries, fillsCaches);
  const kvs: RangeItem[] = [];
  let single: Uint8Array[] = [];
  const pack = (): void => {
    if (single.length === 0) return;
    kvs.push(...(packs ? packEntries(single) : single));
    single = [];
  };
  let byteLength = 0;
  const add = (bytes: number): void => {
    byteLength += bytes;
    held.heldBytes += bytes;
  };
  while (yield* cursor.nextBatch()) {
    const roomBytes = maxHeldBytes - held.heldBytes;
    if (roomBytes < 0 || cursor.isBatchLongerThan(roomBytes)) {
      kvs.length = single.length = 0;
      add(yield* cursor.skipBatch());
      continue;
    }
    if (fillsCaches && gets.length > 1 && cursor.peek() === undefined) yield* prefetch(source, gets, selection);
    yield* cursor.fill();
    for (const item of cursor.take(roomBytes + 1)) {
      add(fieldLengthOf(item));
      if (!(item instanceof Uint8Array)) {
        pack();
        kvs.push(item);
      } else if (single.push(item) >= PACKED_ENTRIES) pack();
    }
    yield;
  }
  pack();
  add(cursor.skippedBytes);
  const more = (cursor.matchCount ?? count) > plan.limit;
  return { count, more, byteLength, kvs: held.heldBytes > maxHeldBytes ? undefined : kvs };
}

/** Fetches the value of one get with those of the next ones, so that they do not wait for the disk one after another. */
function* prefetch(source: VersionReader, gets: readonly Selection[], first: Selection): Steps<void> {
  const from = gets.indexOf(first);
  if (from < 0) return;
  const ordinals: number[] = [];
  for (const { range, revision, endOrdinal } of gets.slice(from, from + PREFETCHED_GETS)) {
    source.index.leavesStep(range, revision, (leaf, at, end) => {
      const ordinal = at < end ? ordinalAt(leaf, at, revision, endOrdinal) : -1;
      if (ordinal >= 0) ordinals.push(ordinal);
      return true;
    });
  }
  yield () => source.fetch(ordinals, 0, first);
}
