import type { Parsed } from './parsed.js';

const MAGNITUDE = /^(?:0x(?:_?[\da-f])+|0b(?:_?[01])+|0o?(?:_?[0-7])+|[1-9](?:_?\d)*|0)$/i;

const MIN_INT64 = -(2n ** 63n);
const MAX_UINT64 = 2n ** 64n - 1n;
const MAX_SAFE = BigInt(Number.MAX_SAFE_INTEGER);

/**
 * Parses an integer like Go's flag package: decimal, `0x`, `0o`, `0b`, or octal with a leading `0`; `_` between digits.
 * A 64-bit number beyond the safe integers is read as the nearest safe one: no count or size can reach either.
 *
 * @param range  inclusive
 */
export function parseInteger(text: string, range: { readonly min: number; readonly max: number }): Parsed<number> {
  const value = saturate(read(text));
  if (value === undefined) {
    const hint = /^[1-9]\d* *[a-z]+$/i.test(text) ? ', without a unit' : '';
    return { problem: `expected a whole number${limits(range)}${hint}` };
  }
  if (value < BigInt(range.min) || value > BigInt(range.max)) {
    return { problem: `value out of range, expected a whole number${limits(range)}` };
  }
  return { value: Number(value) };
}

function saturate(value: bigint | undefined): bigint | undefined {
  if (value === undefined || value < MIN_INT64 || value > MAX_UINT64) return value;
  return value > MAX_SAFE ? MAX_SAFE : value < -MAX_SAFE ? -MAX_SAFE : value;
}

function read(text: string): bigint | undefined {
  const magnitude = parseMagnitude(text.replace(/^[+-]/, ''));
  return magnitude && text.startsWith('-') ? -magnitude : magnitude;
}

/** An integer of any size without a sign, in the forms of {@link parseInteger}; `undefined` if the text is none. */
export function parseMagnitude(text: string): bigint | undefined {
  return MAGNITUDE.test(text) ? BigInt(text.replaceAll('_', '').replace(/^0(?=\d)/, '0o')) : undefined;
}

function limits({ min, max }: { readonly min: number; readonly max: number }): string {
  if (min <= Number.MIN_SAFE_INTEGER) return '';
  return max >= Number.MAX_SAFE_INTEGER ? ` of at least ${min}` : ` from ${min} to ${max}`;
}
