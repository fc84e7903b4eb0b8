import * as fc from 'fast-check';

/** Text of any characters, mostly from the begin of Unicode. */
export const anyText: fc.Arbitrary<string> = fc
  .array(fc.oneof(fc.integer({ min: 0, max: 0x2ff }), fc.integer({ min: 0, max: 0x10ffff })))
  .map((points) => points.filter((point) => point < 0xd800 || point > 0xdfff))
  .map((points) => String.fromCodePoint(...points));

/** Bytes, characters, and the sequences at the edges of UTF-8: cut short, overlong, surrogates, beyond Unicode. */
export const anyBytes: fc.Arbitrary<Uint8Array> = fc
  .array(
    fc.oneof(
      fc.uint8Array(),
      anyText.map((text) => Buffer.from(text)),
      fc
        .tuple(
          fc.constantFrom(0xc1, 0xc2, 0xe0, 0xed, 0xef, 0xf0, 0xf4, 0xf5),
          fc.array(fc.constantFrom(0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbb, 0xbf), { maxLength: 3 }),
        )
        .map(([first, rest]) => Uint8Array.of(first, ...rest)),
    ),
    { maxLength: 6 },
  )
  .map((parts) => Buffer.concat(parts));
