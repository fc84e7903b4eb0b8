import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Extent } from '../format/extent.js';
import { Segment } from './segment.js';

const size = fc.oneof({ weight: 5, arbitrary: fc.integer({ min: 50, max: 60 }) }, fc.integer({ min: 1, max: 2_000 }));

it('finds the extent of every ordinal, however unequal the extents and their gaps are', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom(0, 0, 1, 500), size), { maxLength: 40, size: 'max' }), (sizes) => {
      let next = 1;
      const extents = sizes.map(([gap, count]) => {
        const extent = new Extent(next + gap, 1);
        extent.last = extent.ordinal + count - 1;
        next = extent.last + 1;
        return extent;
      });
      const segment = new Segment({ first: 1, last: 1, rewrites: 0 }, undefined, extents, 0);
      for (const wanted of [0, ...extents.flatMap(({ ordinal, last }) => [ordinal - 1, ordinal, last]), next + 9_999]) {
        expect(segment.extentOf(wanted)).toBe(extents.findLast(({ ordinal }) => ordinal <= wanted));
      }
    }),
  ));
