import type { Key, KeyRange, Permission } from './types.js';

/** The first possible key, as keys are not empty. */
const LOWEST: Key = '\0';

/** A set of keys as the minimum number of ranges: sorted, separate and not empty. */
export class KeyRanges {
  readonly ranges: readonly KeyRange[];

  /** @param ranges in any order; they may overlap */
  constructor(ranges: Iterable<KeyRange>) {
    const sorted = [...ranges].filter(({ start, end }) => end === null || start < end);
    sorted.sort((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : 0));
    const merged: KeyRange[] = [];
    for (const range of sorted) {
      const last = merged.at(-1);
      if (last === undefined || (last.end !== null && last.end < range.start)) merged.push(range);
      else merged[merged.length - 1] = { start: last.start, end: higherEnd(last.end, range.end) };
    }
    this.ranges = merged;
  }

  /** Whether all keys of the range are in the set. For an empty range: whether its limits are. */
  covers(range: KeyRange): boolean {
    return KeyRanges.cover([this], range);
  }

  /** Like {@link covers} for the union of several sets, which is not built. */
  static cover(sets: readonly KeyRanges[], { start, end, single }: KeyRange): boolean {
    /** The first key that is not known to be covered. */
    let next = start === '' ? LOWEST : start;
    for (let hasMoved = true; hasMoved;) {
      hasMoved = false;
      for (const set of sets) {
        const reach = set.#at(next)?.end;
        if (reach === null) return true;
        if (reach === undefined || reach <= next) continue;
        if (single === true || (end !== null && end <= reach)) return true;
        next = reach;
        hasMoved = true;
      }
    }
    return false;
  }

  /** The last range that starts at or before the key. */
  #at(key: Key): KeyRange | undefined {
    let low = 0;
    let high = this.ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.ranges[middle]!.start <= key) low = middle + 1;
      else high = middle;
    }
    return this.ranges[low - 1];
  }
}

/** The key range of a permission. */
export function rangeOf({ key, rangeEnd }: Pick<Permission, 'key' | 'rangeEnd'>): KeyRange {
  if (rangeEnd === '') return { start: key, end: `${key}\0` };
  return { start: key, end: rangeEnd === '\0' ? null : rangeEnd };
}

function higherEnd(a: Key | null, b: Key | null): Key | null {
  if (a === null || b === null) return null;
  return a < b ? b : a;
}
