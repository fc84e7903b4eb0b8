import { concat, crc32c } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { checksumRecords } from './records-checksum.js';

it('is the CRC-32C of all keys and values in order, for any mix of sizes', async () => {
  const bytes = (max: number): fc.Arbitrary<Uint8Array> => fc.nat(max).map((n) => new Uint8Array(n).fill(n));
  const record = fc.tuple(bytes(20), fc.oneof({ weight: 9, arbitrary: bytes(9000) }, bytes(70_000)));
  await fc.assert(
    fc.property(fc.array(record, { maxLength: 40, size: 'max' }), fc.nat(), (records, previous) => {
      expect(checksumRecords(records, previous)).toBe(crc32c(concat(records.flat()), previous));
    }),
  );
});
