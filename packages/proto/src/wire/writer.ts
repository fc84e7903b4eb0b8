import { MAX_VARINT_BYTES, varintSize, writeBigVarint, writeVarint } from '@kontiki/std';
import { writeUtf8 } from './utf8.js';

/**
 * Encodes protobuf; used by the generated code.
 *
 * - A message is written into a slab, after earlier messages, and `finish` returns a view of it. A message that exceeds the slab moves
 *   to a scratch buffer, and `finish` returns a copy of the exact size, or the buffer if it is long and nearly full.
 * - Invariant: a slab or scratch buffer belongs to one writer at a time, until `finish` releases it. Concurrent writers use others.
 *   That of an abandoned writer is not reused.
 * - Numbers out of range throw `RangeError`; they are never truncated.
 */
export class BinaryWriter {
  /** Undefined after the message has moved to a scratch buffer. */
  #slab: Slab | undefined;
  #buffer: Uint8Array;
  /** Start of the message in the buffer. */
  #start: number;
  #position: number;
  /** Offsets of the lengths of the open nested messages. */
  readonly #forks: number[] = [];

  constructor() {
    const slab = slabs.pop() ?? { bytes: new Uint8Array(SLAB_BYTES), used: 0 };
    this.#slab = slab;
    this.#buffer = slab.bytes;
    this.#start = slab.used;
    this.#position = slab.used;
  }

  /** Returns the encoded message. The writer must not be used afterwards. */
  finish(): Uint8Array {
    if (this.#forks.length !== 0) throw new Error('finish inside a fork');
    const slab = this.#slab;
    const buffer = this.#buffer;
    const start = this.#start;
    const end = this.#position;
    this.#slab = undefined;
    this.#buffer = NOTHING;
    this.#start = 0;
    this.#position = 0;
    if (slab !== undefined) {
      giveBack(slab, end);
      return new Uint8Array(buffer.buffer, start, end - start);
    }
    // A message with one long field fills its buffer, and needs no copy.
    if (buffer.length > SCRATCH_MAX_BYTES && 8 * (end - start) >= 7 * buffer.length) return buffer.subarray(start, end);
    if (buffer.length > scratch.length && buffer.length <= SCRATCH_MAX_BYTES) scratch = buffer;
    return buffer.slice(start, end);
  }

  /** Starts a nested message; `join` writes its length. */
  fork(): this {
    this.#forks.push(this.#position);
    this.#reserve(1);
    this.#position++;
    return this;
  }

  /** Ends the nested message of the last `fork`. */
  join(): this {
    const start = this.#forks.pop();
    if (start === undefined) throw new Error('join without a fork');
    const length = this.#position - start - 1;
    if (length < 0x80) {
      this.#buffer[start] = length;
      return this;
    }
    // One byte was reserved for the length. If it needs more, the message is moved.
    const more = varintSize(length) - 1;
    this.#reserve(more);
    this.#buffer.copyWithin(start + 1 + more, start + 1, this.#position);
    writeVarint(this.#buffer, start, length);
    this.#position += more;
    return this;
  }

  /** Writes encoded protobuf. */
  raw(bytes: Uint8Array): this {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#position);
    this.#position += bytes.length;
    return this;
  }

  /** Writes a tag: `number << 3 | type`. */
  tag(tag: number): this {
    this.#reserve(5);
    if (tag < 0x80) this.#buffer[this.#position++] = tag;
    else this.#varint(tag);
    return this;
  }

  /** The generated code also writes tags with it. */
  uint32(value: number): this {
    if (value >>> 0 !== value) throw new RangeError(`not a uint32: ${value}`);
    return this.tag(value);
  }

  /** Also for enums. */
  int32(value: number): this {
    if ((value | 0) !== value) throw new RangeError(`not an int32: ${value}`);
    return this.int64Number(value);
  }

  int64(value: bigint): this {
    if (value > MAX_INT64 || value < MIN_INT64) throw new RangeError(`not an int64: ${value}`);
    return this.#bigVarint(value);
  }

  uint64(value: bigint): this {
    if (value > MAX_UINT64 || value < 0n) throw new RangeError(`not a uint64: ${value}`);
    return this.#bigVarint(value);
  }

  /** Writes a safe integer as int64. */
  int64Number(value: number): this {
    if (!Number.isSafeInteger(value)) throw new RangeError(`not a safe integer: ${value}`);
    if (value < 0) return this.#bigVarint(BigInt(value));
    this.#reserve(MAX_VARINT_BYTES);
    this.#varint(value);
    return this;
  }

  /** Writes a non-negative safe integer as uint64. */
  uint64Number(value: number): this {
    if (value < 0) throw new RangeError(`not a uint64: ${value}`);
    return this.int64Number(value);
  }

  bool(value: boolean): this {
    this.#reserve(1);
    this.#buffer[this.#position++] = value ? 1 : 0;
    return this;
  }

  bytes(value: Uint8Array): this {
    if (!(value instanceof Uint8Array)) checkBytes(value);
    const length = value.length;
    this.#reserve(length + 5);
    this.#varint(length);
    this.#buffer.set(value, this.#position);
    this.#position += length;
    return this;
  }

  /** Single surrogates become U+FFFD, so that strings are always valid UTF-8. */
  string(value: string): this {
    if (typeof value !== 'string') throw new TypeError(`a string field must be a string, not ${typeof value}`);
    // UTF-8 needs at most three bytes per UTF-16 unit.
    this.#reserve(value.length * 3 + 5);
    // The length is written for one byte per character, as in most texts, and corrected if necessary.
    const lengthSize = varintSize(value.length);
    const start = this.#position;
    const written = writeUtf8(value, this.#buffer, start + lengthSize);
    const more = varintSize(written) - lengthSize;
    if (more > 0) {
      const from = start + lengthSize;
      this.#buffer.copyWithin(from + more, from, from + written);
    }
    this.#varint(written);
    this.#position += written;
    return this;
  }

  #reserve(bytes: number): void {
    if (this.#position + bytes > this.#buffer.length) this.#grow(bytes);
  }

  /** Moves the message to a larger buffer, at the same offset, so that `#forks` remains valid. */
  #grow(bytes: number): void {
    const buffer = this.#buffer;
    const needed = this.#position + bytes;
    const slab = this.#slab;
    let larger = NOTHING;
    if (slab !== undefined) {
      larger = scratch;
      scratch = NOTHING;
    }
    if (larger.length < needed) larger = new Uint8Array(Math.max(2 * buffer.length, needed + SLAB_BYTES));
    larger.set(buffer.subarray(this.#start, this.#position), this.#start);
    this.#buffer = larger;
    if (slab === undefined) return;
    this.#slab = undefined;
    giveBack(slab, this.#start);
  }

  /** Requires room for the bytes. */
  #varint(value: number): void {
    this.#position = writeVarint(this.#buffer, this.#position, value);
  }

  #bigVarint(value: bigint): this {
    this.#reserve(MAX_VARINT_BYTES);
    this.#position = writeBigVarint(this.#buffer, this.#position, value);
    return this;
  }
}

const MAX_INT64 = 0x7fff_ffff_ffff_ffffn;
const MIN_INT64 = -0x8000_0000_0000_0000n;
const MAX_UINT64 = 0xffff_ffff_ffff_ffffn;

/** Small, because a message that is kept for long keeps its whole slab in memory. */
const SLAB_BYTES = 16 * 1024;
/** Slabs with less free space are not used for new messages. */
const SLAB_REST_BYTES = 1024;
/** Larger scratch buffers are released, so that one large message does not occupy memory permanently. */
const SCRATCH_MAX_BYTES = 1 << 20;
const NOTHING: Uint8Array = new Uint8Array(0);

interface Slab {
  readonly bytes: Uint8Array;
  /** Start of the next message. */
  used: number;
}

/** Slabs and buffers without a writer, as many as there were concurrent writers. */
const slabs: Slab[] = [];
let scratch: Uint8Array = NOTHING;

function giveBack(slab: Slab, used: number): void {
  slab.used = used;
  if (SLAB_BYTES - used >= SLAB_REST_BYTES) slabs.push(slab);
}

/** Accepts arrays of other realms, such as those of Jest. Text would be written as zeros. */
function checkBytes(value: unknown): void {
  if (Object.prototype.toString.call(value) === '[object Uint8Array]') return;
  const remedy = typeof value === 'string' ? ': convert text with Buffer.from(text)' : '';
  throw new TypeError(`a bytes field must be a Uint8Array, not ${typeof value}${remedy}`);
}
