import { type Parsed, parseBoolean, parseMagnitude } from '@kontiki/daemon/flags';
import { quote } from './quote.js';

const MAX_INT64 = 2n ** 63n - 1n;
const MAX_UINT64 = 2n ** 64n - 1n;

/** @param base  0: told by a prefix, `0x`, `0o` or `0b` */
export function parseInt64(text: string, base: 0 | 10 | 16 = 10): Parsed<bigint> {
  const magnitude = magnitudeOf(text.replace(/^[+-]/, ''), base);
  if (magnitude === undefined) return invalid('ParseInt', text);
  const isNegative = text.startsWith('-');
  if (magnitude > (isNegative ? MAX_INT64 + 1n : MAX_INT64)) return outOfRange('ParseInt', text);
  return { value: isNegative ? -magnitude : magnitude };
}

/** As {@link parseInt64}, without a sign. */
export function parseUint64(text: string, base: 0 | 10 | 16 = 10): Parsed<bigint> {
  const magnitude = magnitudeOf(text, base);
  if (magnitude === undefined) return invalid('ParseUint', text);
  return magnitude > MAX_UINT64 ? outOfRange('ParseUint', text) : { value: magnitude };
}

/** What counts something is a number here: one beyond those stays as large as they get. */
export function toCount(value: bigint): number {
  const limit = BigInt(Number.MAX_SAFE_INTEGER);
  return Number(value > limit ? limit : value < -limit ? -limit : value);
}

export function parseBool(text: string): Parsed<boolean> {
  const value = parseBoolean(text);
  return value === undefined ? invalid('ParseBool', text) : { value };
}

function magnitudeOf(text: string, base: 0 | 10 | 16): bigint | undefined {
  if (base === 10) return /^\d+$/.test(text) ? BigInt(text) : undefined;
  if (base === 16) return /^[\da-f]+$/i.test(text) ? BigInt(`0x${text}`) : undefined;
  return parseMagnitude(text);
}

function invalid(name: string, text: string): { readonly problem: string } {
  return { problem: `strconv.${name}: parsing ${quote(text)}: invalid syntax` };
}

function outOfRange(name: string, text: string): { readonly problem: string } {
  return { problem: `strconv.${name}: parsing ${quote(text)}: value out of range` };
}
