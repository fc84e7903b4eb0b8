import { int64Of, uint64Of, VARINT_TRUNCATED, VarintReader } from '@kontiki/std';
import { readUtf8 } from './utf8.js';

/**
 * Decodes protobuf; used by the generated code.
 *
 * - Invariant: `pos <= end <= bytes.length`. `end` is the end of the innermost message, so an invalid length in a message cannot
 *   reach the bytes after it.
 * - Invalid input throws: a truncated value, a varint of more than 64 bits, a tag without a field number, a length beyond the end,
 *   invalid UTF-8, messages nested deeper than {@link MAX_DEPTH}.
 * - Nothing is copied: `bytes` returns views, which keep the whole input in memory.
 */
export class BinaryReader {
  /** Offset of the next byte. */
  pos = 0;
  /** End of the current message. */
  end: number;
  readonly #bytes: Uint8Array;
  #depth = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.end = bytes.length;
  }

  /**
   * Enters a message of `length` bytes; default: all remaining ones.
   *
   * @returns the end of the outer message, for `leave`
   */
  enter(length: number = this.end - this.pos): number {
    const outer = this.end;
    if (length > outer - this.pos) throw truncated();
    if (++this.#depth > MAX_DEPTH) throw new Error(`messages nested deeper than ${MAX_DEPTH}`);
    this.end = this.pos + length;
    return outer;
  }

  /** Leaves the message of the matching `enter`. */
  leave(outer: number): void {
    this.#depth--;
    this.end = outer;
  }

  /** Reads a tag: `number << 3 | type`. */
  tag(): number {
    const pos = this.pos;
    if (pos < this.end) {
      const byte = this.#bytes[pos] as number;
      if (byte < 0x80 && byte > 7) {
        this.pos = pos + 1;
        return byte;
      }
    }
    this.#varint();
    const tag = varint.low;
    if (varint.high !== 0 || tag < 8) throw new Error(`no field has tag ${varint.high * TWO_32 + tag}`);
    return tag;
  }

  /** Reads the length of the following value. */
  length(): number {
    const pos = this.pos;
    if (pos < this.end) {
      const byte = this.#bytes[pos] as number;
      if (byte < 0x80) {
        this.pos = pos + 1;
        return byte;
      }
    }
    this.#varint();
    return varint.high * TWO_32 + varint.low;
  }

  /** The error for a known field with a wrong wire type, if it is not skipped like an unknown field. */
  refused(tag: number): Error {
    return new Error(`proto: wrong wireType = ${tag & 7} for field ${tag >>> 3}`);
  }

  /** Skips the value of an unknown field. */
  skip(tag: number): void {
    switch (tag & 7) {
      case 0:
        this.#varint();
        return;
      case 1:
        this.#advance(8);
        return;
      case 2:
        this.#advance(this.length());
        return;
      case 3:
        this.#skipGroup(tag >>> 3);
        return;
      case 5:
        this.#advance(4);
        return;
      case 4:
        throw new Error(`group ${tag >>> 3} ends but never began`);
      default:
        throw new Error(`wire type ${tag & 7} does not exist`);
    }
  }

  /** Higher bits of a longer varint are ignored, as in all protobuf implementations. */
  uint32(): number {
    this.#varint();
    return varint.low;
  }

  /** Also for enums. */
  int32(): number {
    const pos = this.pos;
    if (pos < this.end) {
      const byte = this.#bytes[pos] as number;
      if (byte < 0x80) {
        this.pos = pos + 1;
        return byte;
      }
    }
    this.#varint();
    return varint.low | 0;
  }

  int64(): bigint {
    this.#varint();
    return int64Of(varint.low, varint.high);
  }

  uint64(): bigint {
    this.#varint();
    return uint64Of(varint.low, varint.high);
  }

  /** Reads an int64 as a number. Throws `RangeError` if it is not a safe integer. */
  int64Number(): number {
    this.#varint();
    return exact((varint.high | 0) * TWO_32 + varint.low);
  }

  /** Reads a uint64 as a number. Throws `RangeError` if it is not a safe integer. */
  uint64Number(): number {
    this.#varint();
    return exact(varint.high * TWO_32 + varint.low);
  }

  /**
   * Reads an int64 that is used for comparisons or as a limit. Values beyond the safe integers become the last safe one, with the same
   * effect, because no revision, size or time is that large.
   */
  int64Clamped(): number {
    this.#varint();
    const value = (varint.high | 0) * TWO_32 + varint.low;
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(value, Number.MAX_SAFE_INTEGER));
  }

  bool(): boolean {
    this.#varint();
    return varint.low !== 0 || varint.high !== 0;
  }

  /** Returns a view of the input. Copy data that is kept for longer than the input. */
  bytes(): Uint8Array {
    const length = this.length();
    const start = this.pos;
    this.#advance(length);
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + start, length);
  }

  string(): string {
    const length = this.length();
    const start = this.pos;
    this.#advance(length);
    return readUtf8(this.#bytes, start, this.pos);
  }

  #advance(length: number): void {
    if (length > this.end - this.pos) throw truncated();
    this.pos += length;
  }

  /** Leaves the value in `varint`. */
  #varint(): void {
    const end = varint.read64(this.#bytes, this.pos, this.end);
    if (end < 0) throw end === VARINT_TRUNCATED ? truncated() : new Error('varint of more than 64 bits');
    this.pos = end;
  }

  /** Skips a group, an obsolete feature of protobuf that decoders must still accept. */
  #skipGroup(number: number): void {
    if (++this.#depth > MAX_DEPTH) throw new Error(`groups nested deeper than ${MAX_DEPTH}`);
    for (;;) {
      const tag = this.tag();
      if ((tag & 7) === 4) {
        if (tag >>> 3 !== number) throw new Error(`group ${number} is ended by group ${tag >>> 3}`);
        this.#depth--;
        return;
      }
      this.skip(tag);
    }
  }
}

/** More than any accepted nested transaction needs, and far below the limit of the stack. */
export const MAX_DEPTH = 500;

const TWO_32 = 0x1_0000_0000;
const varint = new VarintReader();

function exact(value: number): number {
  if (!Number.isSafeInteger(value)) throw new RangeError(`a number cannot hold ${value} exactly`);
  return value;
}

function truncated(): Error {
  return new Error('message ends in the middle of a value');
}
