import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { size } from './value-types.js';

describe('a size', () => {
  it('is read back as it was formatted', async () => {
    await fc.assert(
      fc.property(fc.maxSafeNat(), (bytes) => {
        expect(size.parse(size.format(bytes))).toEqual({ value: bytes });
      }),
    );
  });

  it.each([
    ['0', 0],
    ['7B', 7],
    ['2k', 2000],
    ['2KiB', 2048],
    ['512M', 512e6],
    ['512MB', 512e6],
    ['512Mi', 2 ** 29],
    ['512 mib', 2 ** 29],
    ['1.5GiB', 3 * 2 ** 29],
    ['0.1Ki', 102],
    ['1TiB', 2 ** 40],
  ])('%s has %d bytes', (text, value) => {
    expect(size.parse(text)).toEqual({ value });
  });

  it.each(['', 'MiB', '-1', '1.', '1,5GiB', '1iB', '1PiB', '1e9', '50%', '1GiB 1MiB', '1GiB\n', '9000TiB'])(
    '%j is rejected with an example',
    (text) => {
      expect(size.parse(text)).toEqual({ problem: expect.stringContaining('512MiB') });
    },
  );
});
