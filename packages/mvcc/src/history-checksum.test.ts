import { crc32c } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HistoryChecksum } from './history-checksum.js';
import { encodeRevision } from './revision.js';

it('is the CRC-32C of all revision keys and versions in order, for any mix of sizes', async () => {
  const bytes = Uint8Array.from({ length: 71_000 }, (_, i) => i % 251);
  const length = fc.oneof({ weight: 9, arbitrary: fc.nat(9000) }, fc.nat(70_000));
  const version = fc.record({ main: fc.nat(), sub: fc.nat(), tombstone: fc.boolean(), start: fc.nat(999), length });
  await fc.assert(
    fc.property(fc.array(version, { maxLength: 40, size: 'max' }), fc.nat(), (versions, previous) => {
      const checksum = new HistoryChecksum(previous);
      let expected = previous;
      for (const { main, sub, tombstone, start, length } of versions) {
        checksum.add({ main, sub, tombstone, bytes, start, end: start + length, ordinal: 0, next: () => false });
        expected = crc32c(bytes, crc32c(encodeRevision(main, sub, tombstone), expected), start, start + length);
      }
      expect(checksum.flush()).toBe(expected);
    }),
  );
});
