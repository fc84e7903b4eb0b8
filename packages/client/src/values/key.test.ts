import { compare, concat } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyPrefix, type Range } from './key.js';

const bytes = fc.uint8Array({ maxLength: 3 });
const range: fc.Arbitrary<Range> = fc.oneof(
  fc.record({ prefix: bytes }),
  fc.record({ start: bytes }),
  fc.record({ start: bytes, end: bytes }),
);

/** What the words mean, for a key without the prefix. */
function isMeant(key: Uint8Array, asked: Range): boolean {
  if ('prefix' in asked) return compare(key.subarray(0, asked.prefix.length), asked.prefix as Uint8Array) === 0;
  if (compare(key, asked.start as Uint8Array) < 0) return false;
  return asked.end === undefined || compare(key, asked.end as Uint8Array) < 0;
}

it('a range on the wire contains exactly the requested keys of the namespace', async () => {
  await fc.assert(
    fc.property(bytes, range, bytes, bytes, (prefix, asked, own, foreign) => {
      const { key: start, end = start } = new KeyPrefix(prefix, 'bytes').span(asked);
      // As etcd reads it: a zero byte is no end.
      const isOpen = end.length === 1 && end[0] === 0;
      const isIn = (key: Uint8Array): boolean => compare(key, start) >= 0 && (isOpen || compare(key, end) < 0);
      const inside = concat([prefix, own]);
      if (inside.length > 0) expect(isIn(inside)).toBe(isMeant(own, asked));
      const isForeign = compare(foreign.subarray(0, prefix.length), prefix) !== 0;
      if (isForeign && foreign.length > 0) expect(isIn(foreign)).toBe(false);
    }),
    { numRuns: 2_000 },
  );
});

it('a prefix that is not UTF-8 requires keys as bytes', () => {
  expect(() => new KeyPrefix(Uint8Array.of(0xff), 'text')).toThrow("{ keys: 'bytes' }");
  expect(new KeyPrefix('a/', 'text').nested('b/', 'text').full('c')).toEqual(new TextEncoder().encode('a/b/c'));
});
