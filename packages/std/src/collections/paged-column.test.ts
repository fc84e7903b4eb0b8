import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { PagedColumn } from './paged-column.js';

it('contains the last written values, and 0 elsewhere', async () => {
  const place = fc.nat(5000);
  await fc.assert(
    fc.property(fc.array(fc.tuple(place, fc.double())), fc.array(place), (steps, asked) => {
      const column = new PagedColumn(Float64Array);
      const twin = new Map();
      for (const [at, value] of steps) {
        column.set(at, value);
        twin.set(at, value);
      }
      for (const at of [...twin.keys(), ...asked]) expect(column.get(at)).toBe(twin.get(at) ?? 0);
    }),
  );
});

it('keeps what is below the length to which it is truncated', () => {
  const column = new PagedColumn(Int32Array);
  for (let at = 0; at < 10_000; at++) column.set(at, at + 1);
  column.truncate(3000);
  for (let at = 0; at < 3000; at++) expect(column.get(at)).toBe(at + 1);
  expect(column.get(9999)).toBe(0);
  column.set(9999, 7);
  expect(column.get(9999)).toBe(7);
});
