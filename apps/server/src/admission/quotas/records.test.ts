import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeRecord, effectiveRecords, encodeRecord } from './records.js';

it('reads the stored form', () => {
  const role = 'kontiki-quota:a%20b/?generation=2&max-bytes=3&max-keys=4&max-writes=5&max-write-bytes=6';
  const limits = { maxBytes: 3, maxKeys: 4, maxWrites: 5, maxWriteBytes: 6 };
  expect(decodeRecord(role)).toEqual({ role, prefix: 'a b/', generation: 2, limits });
});

it('keeps any prefix and limit', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 1 }), fc.maxSafeNat(), (bytes, maxBytes) => {
      const limits = { maxBytes, maxKeys: 0, maxWrites: 1, maxWriteBytes: 0 };
      const record = { prefix: String.fromCharCode(...bytes), generation: 1, limits };
      expect(decodeRecord(encodeRecord(record))).toMatchObject(record);
    }),
  );
});

it.each(['', 'a', '?generation=1', 'ä?generation=1', 'a?generation=1&max-keys=-1', 'a?generation=1&max-keys=1.5'])(
  'takes kontiki-quota:%s for an ordinary role',
  (rest) => expect(decodeRecord(`kontiki-quota:${rest}`)).toBeUndefined(),
);

it('chooses the same records in any order: the newest of a prefix, and the outer of nested ones', async () => {
  const chosen = ['a?generation=10&max-keys=2', 'b?generation=1&max-keys=1'];
  const others = ['a?generation=10&max-keys=1', 'a?generation=9&max-keys=3', 'ab?generation=11&max-keys=1'];
  const decode = (rest: string) => decodeRecord(`kontiki-quota:${rest}`)!;
  await fc.assert(
    fc.property(fc.shuffledSubarray([...chosen, ...others], { minLength: 5 }), (names) => {
      expect(effectiveRecords(names.map(decode))).toEqual(chosen.map(decode));
    }),
  );
});
