import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RangeRows, type RowRange } from './range-rows.js';
import { NO_ROW } from './typed-columns.js';

const single = (start: string): RowRange => ({ start, end: `${start}\0`, single: true });
const between = (start: string, end: string | null): RowRange => ({ start, end, single: false });
const from = (start: string): RowRange => between(start, null);
const contains = ({ start, end }: RowRange, at: string): boolean => start <= at && (end === null || at < end);

/** Short keys of few letters, with the lowest and the highest byte: ranges overlap, nest and touch. */
const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', '\xff'), maxLength: 3 });
const range = fc.oneof(
  key.map(single),
  key.map(from),
  fc
    .tuple(key, key)
    .filter(([start, end]) => start < end)
    .map(([start, end]) => between(start, end)),
);

const isSame = (a: RowRange, b: RowRange): boolean => a.start === b.start && a.end === b.end && a.single === b.single;
const visited = (index: RangeRows, at: string): number[] => {
  const rows: number[] = [];
  index.forEachAt(at, (row) => rows.push(row));
  return rows.sort((a, b) => a - b);
};

it('finds the same rows as a linear search, after any additions and deletions', async () => {
  const step = fc.oneof(
    { weight: 2, arbitrary: range.map((added) => ({ added, deleted: 0 })) },
    { weight: 1, arbitrary: fc.nat().map((deleted) => ({ added: undefined, deleted })) },
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 150 }), fc.array(key), (steps, lookups) => {
      const index = new RangeRows();
      /** The reference model. */
      const list: (RowRange | undefined)[] = [];
      for (const { added, deleted } of steps) {
        if (added !== undefined) {
          // The lowest free row.
          const free = list.indexOf(undefined);
          const row = free === -1 ? list.length : free;
          list[row] = added;
          index.add(row, added);
        } else {
          const taken = [...list.keys()].filter((row) => list[row] !== undefined);
          if (taken.length === 0) continue;
          const row = taken[deleted % taken.length]!;
          list[row] = undefined;
          index.delete(row);
        }
      }
      const rows = [...list.entries()].filter((entry): entry is [number, RowRange] => entry[1] !== undefined);
      for (const at of lookups) {
        expect(visited(index, at)).toEqual(rows.filter(([, one]) => contains(one, at)).map(([row]) => row));
      }
      for (const [row, one] of rows) {
        expect(index.rangeOf(row)).toEqual(one);
        const seen: number[] = [];
        const found = index.find(one, (candidate) => {
          seen.push(candidate);
          return false;
        });
        expect(found).toBe(NO_ROW);
        const like = rows.filter(([, other]) => isSame(one, other)).map(([other]) => other);
        expect(seen.sort((a, b) => a - b)).toEqual(like);
        expect(index.find(one, (candidate) => candidate === row)).toBe(row);
      }
    }),
    { numRuns: 500 },
  );
});

it('stays balanced when many ranges are added and deleted in order', () => {
  const index = new RangeRows();
  const count = 30_000;
  const name = (i: number): string => `/watched/${String(i).padStart(6, '0')}`;
  for (let i = 0; i < count; i++) index.add(i, between(`${name(i)}/`, `${name(i)}0`));
  index.add(count, from('/'));
  for (let i = 0; i < count; i += 97) expect(visited(index, `${name(i)}/key`)).toEqual([i, count]);
  for (let i = 0; i < count; i += 2) index.delete(i);
  for (let i = 0; i < count; i += 97) {
    expect(visited(index, `${name(i)}/key`)).toEqual(i % 2 === 0 ? [count] : [i, count]);
  }
});
