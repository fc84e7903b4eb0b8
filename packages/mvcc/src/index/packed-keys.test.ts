import { fromLatin1 } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hasPackedKeyAt, packAlone, packedKeyAt, packedLowerBound, splicePacked, unpackKeys } from './packed-keys.js';

/** Few characters, so that keys share prefixes. */
const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', '\xff'), maxLength: 5 });

it('packed keys answer like a sorted array of strings', () =>
  fc.assert(
    fc.property(fc.uniqueArray(key, { maxLength: 64, size: 'max' }), fc.array(key), key, (keys, others, neighbour) => {
      keys.sort();
      const all = [neighbour, ...keys, neighbour];
      const packed = {
        text: fromLatin1(all.join('')),
        textAt: neighbour.length,
        lengths: Uint32Array.from(all, ({ length }) => length),
        lengthsAt: 1,
        count: keys.length,
      };
      const indexes = all.map((_, i) => i - 1);
      expect(unpackKeys(packed)).toEqual(keys);
      expect(indexes.map((i) => packedKeyAt(packed, i))).toEqual([undefined, ...keys, undefined]);
      for (const sought of [...all, ...others]) {
        expect(packedLowerBound(packed, sought)).toBe(keys.filter((each) => each < sought).length);
        expect(indexes.filter((i) => hasPackedKeyAt(packed, i, sought))).toEqual(
          indexes.filter((i) => keys[i] === sought),
        );
      }
    }),
  ));

it('keys are added to packed ones and removed as in an array', () =>
  fc.assert(
    fc.property(fc.array(key), fc.array(fc.tuple(fc.nat(), fc.option(key)), { size: 'medium' }), (keys, changes) => {
      let packed = packAlone(keys);
      for (const [place, added] of changes) {
        if (added === null && keys.length === 0) continue;
        const index = place % (keys.length + (added === null ? 0 : 1));
        packed = splicePacked(packed, index, added ?? undefined);
        if (added === null) keys.splice(index, 1);
        else keys.splice(index, 0, added);
        expect(unpackKeys(packed)).toEqual(keys);
      }
    }),
  ));
