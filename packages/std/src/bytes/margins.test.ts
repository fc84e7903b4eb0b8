import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { allocateWithMargins, withMargins } from './margins.js';

it('puts zeros around the bytes, and gives the margins of an array to one caller only', () =>
  fc.assert(
    fc.property(fc.uint8Array(), fc.nat(12), fc.nat(300), (content, before, after) => {
      const bytes = allocateWithMargins(content.length);
      bytes.set(content);
      const expected = Uint8Array.of(...new Uint8Array(before), ...content, ...new Uint8Array(after));
      const first = withMargins(bytes, before, after);
      expect(first).toEqual(expected);
      expect(first.buffer === bytes.buffer).toBe(before <= 8 && after <= 248);
      first.fill(1, 0, before).fill(1, before + content.length);
      expect(withMargins(bytes, before, after)).toEqual(expected);
    }),
  ));

it('copies a part of such an array, whose neighbours are not margins', () => {
  const bytes = allocateWithMargins(4).fill(7);
  expect(withMargins(bytes.subarray(1, 3), 1, 1)).toEqual(Uint8Array.of(0, 7, 7, 0));
});
