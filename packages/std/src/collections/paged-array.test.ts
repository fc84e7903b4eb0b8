import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { PagedArray } from './paged-array.js';

it('contains the last written values', async () => {
  const place = fc.nat(5000);
  await fc.assert(
    fc.property(fc.array(fc.tuple(place, fc.option(fc.nat(), { nil: undefined }))), fc.array(place), (steps, asked) => {
      const pages = new PagedArray<number>();
      const twin = new Map<number, number | undefined>();
      for (const [at, value] of steps) {
        pages.set(at, value);
        twin.set(at, value);
      }
      for (const at of [...twin.keys(), ...asked]) expect(pages.get(at)).toBe(twin.get(at));
    }),
  );
});
