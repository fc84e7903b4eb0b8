import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyIndex } from '../index/key-index.js';
import { COUNT_STRIDE, countRange } from './count-range.js';

const KEYS = 5 * COUNT_STRIDE;
const keyOf = (i: number) => String(i).padStart(6, '0');
/** Revision 2 puts all keys, 3 deletes every third, and 4 the others. */
const exists = (i: number, revision: number) => revision === 2 || (revision === 3 && i % 3 !== 0);

function createIndex() {
  const index = new KeyIndex();
  let ordinal = 1;
  for (let i = 0; i < KEYS; i++) index.put(keyOf(i), 2, ordinal++);
  for (const main of [3, 4])
    for (let i = 0; i < KEYS; i++) if (!exists(i, main)) index.tombstone(keyOf(i), main, ordinal++);
  return index;
}

function count(index: KeyIndex, start: number, end: number | null, revision: number) {
  const range = { start: keyOf(start), end: end === null ? null : keyOf(end), single: false };
  const counting = countRange(index, { range, revision, endOrdinal: 0 });
  for (let steps = 1; ; steps++) {
    const step = counting.next();
    if (step.done) return { count: step.value, steps };
  }
}

it('counts any sequence of ranges and revisions as a list of the keys does', async () => {
  const index = createIndex();
  const read = fc.tuple(fc.nat(KEYS), fc.constantFrom(null, KEYS / 2, KEYS - 7), fc.constantFrom(2, 3, 4));
  await fc.assert(
    fc.property(fc.array(read), (reads) => {
      for (const [start, end, revision] of reads) {
        let expected = 0;
        for (let i = start; i < (end ?? KEYS); i++) if (exists(i, revision)) expected++;
        expect(count(index, start, end, revision).count).toBe(expected);
      }
    }),
    { numRuns: 50 },
  );
});

it('counts the changed keys once for all pages of a list', () => {
  const index = createIndex();
  expect(count(index, 0, null, 2).steps).toBeGreaterThan(1);
  for (let start = 500; start < KEYS; start += 500)
    expect(count(index, start, null, 2)).toEqual({ count: KEYS - start, steps: 1 });
});
