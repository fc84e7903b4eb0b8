import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyRanges, rangeOf } from './key-ranges.js';
import type { KeyRange } from './types.js';

const point = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 2 });
const end = fc.option(point);
const range = fc.record({ start: point, end });

/** One key for each interval between the possible limits. */
const KEYS = ['', 'a', 'b', 'c'].flatMap((first) => ['', 'a', 'b', 'c'].map((second) => first + second)).concat('d');

const has = ({ start, end }: KeyRange, key: string): boolean => key >= start && (end === null || key < end);

it('covers a range if and only if every key is covered', () =>
  fc.assert(
    fc.property(fc.array(range, { maxLength: 8 }), range, (ranges, asked) => {
      const keys = KEYS.filter((key) => has(asked, key));
      fc.pre(keys.length > 0);
      const expected = keys.every((key) => ranges.some((one) => has(one, key)));
      expect(new KeyRanges(ranges).covers(asked)).toBe(expected);
    }),
    { numRuns: 2000 },
  ));

it('several sets cover what their union covers', () =>
  fc.assert(
    fc.property(fc.array(fc.array(range, { maxLength: 3 }), { maxLength: 4 }), range, (sets, asked) => {
      const keys = KEYS.filter((key) => has(asked, key));
      fc.pre(keys.length > 0);
      const expected = keys.every((key) => sets.flat().some((one) => has(one, key)));
      const separate = sets.map((ranges) => new KeyRanges(ranges));
      expect(KeyRanges.cover(separate, asked)).toBe(expected);
    }),
    { numRuns: 2000 },
  ));

it('covers a range that is marked as a single key if it covers the unmarked one', () =>
  fc.assert(
    fc.property(fc.array(range, { maxLength: 8 }), point, (ranges, key) => {
      const [set, asked] = [new KeyRanges(ranges), rangeOf({ key, rangeEnd: '' })];
      expect(set.covers({ ...asked, single: true })).toBe(set.covers(asked));
    }),
    { numRuns: 2000 },
  ));

it('keeps the minimum number of ranges: sorted, separate, not empty', () =>
  fc.assert(
    fc.property(fc.array(range, { maxLength: 8 }), (ranges) => {
      const merged = new KeyRanges(ranges).ranges;
      for (const [i, { start, end }] of merged.entries()) {
        expect(end === null || start < end).toBe(true);
        const next = merged[i + 1];
        if (next !== undefined) expect(end !== null && end < next.start).toBe(true);
      }
    }),
  ));

it('adjacent ranges cover a range that spans them, single keys do not', () => {
  const touching = new KeyRanges([
    { start: 'b', end: 'c' },
    { start: 'a', end: 'b' },
  ]);
  expect(touching.ranges).toEqual([{ start: 'a', end: 'c' }]);
  const points = new KeyRanges(['a', 'b'].map((key) => rangeOf({ key, rangeEnd: '' })));
  expect(points.covers({ start: 'a', end: 'c' })).toBe(false);
});

it('interprets key and end as etcd does: one key, a range, no upper limit', () => {
  expect(rangeOf({ key: 'a', rangeEnd: '' })).toEqual({ start: 'a', end: 'a\0' });
  expect(rangeOf({ key: 'a', rangeEnd: 'c' })).toEqual({ start: 'a', end: 'c' });
  expect(rangeOf({ key: 'a', rangeEnd: '\0' })).toEqual({ start: 'a', end: null });
});

it('a permission from 0x00 on covers all keys', () => {
  const everything = new KeyRanges([rangeOf({ key: '\0', rangeEnd: '\0' })]);
  expect(everything.covers({ start: '', end: null })).toBe(true);
  expect(everything.covers({ start: '', end: 'b' })).toBe(true);
  expect(new KeyRanges([rangeOf({ key: '\0', rangeEnd: 'b' })]).covers({ start: '', end: null })).toBe(false);
});
