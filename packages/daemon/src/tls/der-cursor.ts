import { Tag } from './der.js';

/** The low bits of a tag that announce further tag bytes. */
const LONG_TAG = 0x1f;

export interface Element {
  readonly tag: number;
  readonly contents: Uint8Array;
}

/**
 * Reads consecutive values. Bytes that are never read are not checked. Each method throws an Error if the next value is
 * missing, malformed or of another type.
 * @see ITU-T X.690
 */
export class DerCursor {
  readonly bytes: Uint8Array;
  /** Whether it accepts only what etcd does, such as the shortest encoding of a value. OpenSSL tolerates more. */
  readonly isStrict: boolean;
  #at = 0;

  constructor(bytes: Uint8Array, isStrict = false) {
    this.bytes = bytes;
    this.isStrict = isStrict;
  }

  /** The bytes that were not read yet. */
  get unread(): Uint8Array {
    return this.bytes.subarray(this.#at);
  }

  get hasMore(): boolean {
    return this.#at < this.bytes.length;
  }

  isAt(tag: number): boolean {
    return this.bytes[this.#at] === tag;
  }

  /** @throws Error with the problem if the cursor is strict, unless the input is valid */
  expect(isValid: boolean, problem: string): void {
    demand(isValid || !this.isStrict, problem);
  }

  next(): Element {
    const { bytes } = this;
    const tag = bytes[this.#at]!;
    let length = bytes[this.#at + 1] ?? Number.NaN;
    let start = this.#at + 2;
    if (length >= 0x80) {
      const digits = bytes.subarray(start, (start += length - 0x80));
      // None is the indefinite form, which DER does not allow; more than 4 is longer than any file.
      demand(digits.length > 0 && digits.length <= 4, 'malformed DER: invalid length');
      length = digits.reduce((sum, digit) => sum * 256 + digit);
      this.expect(length >= 0x80 && digits[0] !== 0, 'invalid length');
    }
    demand(start + length <= bytes.length, 'malformed DER: truncated');
    this.expect((tag & LONG_TAG) !== LONG_TAG, 'invalid tag');
    this.#at = start + length;
    return { tag, contents: bytes.subarray(start, this.#at) };
  }

  /** Reads all remaining values. */
  rest(): readonly Element[] {
    const elements: Element[] = [];
    while (this.hasMore) elements.push(this.next());
    return elements;
  }

  /** A cursor for the contents of the next value. */
  enter(tag: number = Tag.Sequence): DerCursor {
    demand(this.isAt(tag), 'unexpected type');
    return new DerCursor(this.next().contents, this.isStrict);
  }

  /** Like {@link enter} for a sequence that must be the last value. */
  enterLast(): DerCursor {
    const inner = this.enter();
    demand(!this.hasMore, 'trailing data');
    return inner;
  }

  optional(tag: number): DerCursor | undefined {
    return this.isAt(tag) ? this.enter(tag) : undefined;
  }

  /** Enters each of the remaining values. */
  *each(tag: number = Tag.Sequence): Iterable<DerCursor> {
    while (this.hasMore) yield this.enter(tag);
  }

  /** False if it is absent. */
  optionalBoolean(): boolean {
    const bytes = this.optional(Tag.Boolean)?.bytes ?? Uint8Array.of(0);
    this.expect(bytes.length === 1 && (bytes[0] === 0 || bytes[0] === 0xff), 'invalid boolean');
    return bytes.some((byte) => byte !== 0);
  }

  integer(tag: number = Tag.Integer): bigint {
    const digits = this.enter(tag).bytes.toHex();
    this.expect(digits !== '' && !/^(?:00[0-7]|ff[89a-f])/.test(digits), 'invalid number');
    return BigInt.asIntN(digits.length * 4, BigInt(`0x0${digits}`));
  }

  int64(tag: number = Tag.Integer): number {
    const value = this.integer(tag);
    this.expect(value === BigInt.asIntN(64, value), 'number out of range');
    return Number(value);
  }

  /** @returns the count of unused bits, followed by the bits */
  bitString(): Uint8Array {
    const { bytes } = this.enter(Tag.BitString);
    const unused = bytes[0] ?? 8;
    this.expect(unused < 8 && bytes.at(-1)! % 2 ** unused === 0, 'invalid bit string');
    return bytes;
  }

  /** @returns the dotted form, which is exact for parts below 2^53 */
  objectId(maxPart: number = 2 ** 31 - 1): string {
    const parts: number[] = [];
    let part = 0;
    for (const byte of this.enter(Tag.ObjectId).bytes) {
      part = part * 128 + (byte & 0x7f);
      this.expect(part <= maxPart && (part > 0 || byte === 0), 'invalid object identifier');
      if (byte >= 0x80) continue;
      parts.push(part);
      part = 0;
    }
    this.expect(parts.length > 0 && part === 0, 'invalid object identifier');
    const first = Math.min(2, Math.floor(parts[0]! / 40));
    return [first, parts[0]! - 40 * first, ...parts.slice(1)].join('.');
  }
}

/** @throws Error with the problem, unless the input is valid */
export function demand(isValid: boolean, problem: string): void {
  if (!isValid) throw new Error(problem);
}
