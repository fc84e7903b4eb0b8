import { type Element, readElement, Tag } from './der.js';

/** The low bits of a tag that announce further tag bytes. */
const LONG_TAG = 0x1f;

/**
 * Reads consecutive values, and accepts only their shortest encoding. Bytes that are never read are not checked.
 * Each method throws an Error if the next value is missing, malformed or of another type.
 */
export class DerCursor {
  readonly bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get hasMore(): boolean {
    return this.#at < this.bytes.length;
  }

  isAt(tag: number): boolean {
    return this.bytes[this.#at] === tag;
  }

  next(): Element {
    const { element, end } = readElement(this.bytes, this.#at);
    const isLongForm = this.bytes[this.#at + 1]! >= 0x80;
    demand(!isLongForm || (element.contents.length >= 0x80 && this.bytes[this.#at + 2] !== 0), 'invalid length');
    demand((element.tag & LONG_TAG) !== LONG_TAG, 'invalid tag');
    this.#at = end;
    return element;
  }

  /** A cursor for the contents of the next value. */
  enter(tag: number = Tag.Sequence): DerCursor {
    demand(this.isAt(tag), 'unexpected type');
    return new DerCursor(this.next().contents);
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
    const bytes = this.optional(Tag.Boolean)?.bytes ?? [0];
    demand(bytes.length === 1 && (bytes[0] === 0 || bytes[0] === 0xff), 'invalid boolean');
    return bytes[0] !== 0;
  }

  integer(tag: number = Tag.Integer): bigint {
    const digits = Buffer.from(this.enter(tag).bytes).toString('hex');
    demand(digits !== '' && !/^(?:00[0-7]|ff[89a-f])/.test(digits), 'invalid number');
    return BigInt.asIntN(digits.length * 4, BigInt(`0x${digits}`));
  }

  int64(tag: number = Tag.Integer): number {
    const value = this.integer(tag);
    demand(value === BigInt.asIntN(64, value), 'number out of range');
    return Number(value);
  }

  /** @returns the count of unused bits, followed by the bits */
  bitString(): Uint8Array {
    const { bytes } = this.enter(Tag.BitString);
    const unused = bytes[0] ?? 8;
    demand(unused < 8 && bytes.at(-1)! % 2 ** unused === 0, 'invalid bit string');
    return bytes;
  }

  /** @returns the dotted form, which is exact for parts below 2^53 */
  objectId(maxPart: number = 2 ** 31 - 1): string {
    const parts: number[] = [];
    let part = 0;
    for (const byte of this.enter(Tag.ObjectId).bytes) {
      part = part * 128 + (byte & 0x7f);
      demand(part <= maxPart && (part > 0 || byte === 0), 'invalid object identifier');
      if (byte >= 0x80) continue;
      parts.push(part);
      part = 0;
    }
    demand(parts.length > 0 && part === 0, 'invalid object identifier');
    const first = Math.min(2, Math.floor(parts[0]! / 40));
    return [first, parts[0]! - 40 * first, ...parts.slice(1)].join('.');
  }
}

/** @throws Error with the problem, unless the input is valid */
export function demand(isValid: boolean, problem: string): void {
  if (!isValid) throw new Error(problem);
}
