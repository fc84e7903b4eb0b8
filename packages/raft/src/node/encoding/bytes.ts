import { VARINT_TRUNCATED, VarintReader, writeVarint } from '@kontiki/std';
import { RaftError } from '../../errors.js';

const varint = new VarintReader();

/** Builds a byte string. Numbers are varints. */
export class ByteWriter {
  #bytes: Uint8Array<ArrayBuffer>;
  #length = 0;

  constructor(capacity = 256) {
    this.#bytes = new Uint8Array(capacity);
  }

  byte(value: number): this {
    this.#reserve(1)[this.#length++] = value;
    return this;
  }

  /** An integer from 0 to 2^53 - 1. */
  number(value: number): this {
    this.#length = writeVarint(this.#reserve(8), this.#length, value);
    return this;
  }

  /** 64 bits in 8 bytes, for ids. */
  id(value: bigint): this {
    new DataView(this.#reserve(8).buffer).setBigUint64(this.#length, value, true);
    this.#length += 8;
    return this;
  }

  /** Bytes with their length. */
  bytes(value: Uint8Array): this {
    return this.number(value.length).raw(value);
  }

  text(value: string): this {
    return this.bytes(new TextEncoder().encode(value));
  }

  /** Bytes without their length: the last part of a byte string. */
  raw(value: Uint8Array): this {
    this.#reserve(value.length).set(value, this.#length);
    this.#length += value.length;
    return this;
  }

  ids(values: readonly bigint[]): this {
    this.number(values.length);
    for (const value of values) this.id(value);
    return this;
  }

  /** A view, valid until the next write. The type is `Uint8Array<ArrayBuffer>`, in a form that TypeScript 5.6 accepts. */
  finish(): ReturnType<Uint8Array['slice']> {
    return this.#bytes.subarray(0, this.#length);
  }

  #reserve(count: number): Uint8Array<ArrayBuffer> {
    const needed = this.#length + count;
    if (needed > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(needed, 2 * this.#bytes.length));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    return this.#bytes;
  }
}

/** Reads what {@link ByteWriter} wrote. Every method throws RaftError INVALID_MESSAGE if the bytes do not have that form. */
export class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  byte(): number {
    if (this.#at === this.#bytes.length) throw invalid('ends too early');
    return this.#bytes[this.#at++]!;
  }

  number(): number {
    const value = varint.read(this.#bytes, this.#at, this.#bytes.length);
    if (value < 0) throw invalid(value === VARINT_TRUNCATED ? 'ends too early' : 'has a number above 2^53');
    this.#at = varint.end;
    return value;
  }

  id(): bigint {
    const { buffer, byteOffset } = this.#take(8);
    return new DataView(buffer, byteOffset).getBigUint64(0, true);
  }

  /** A view of the input. */
  bytes(): Uint8Array {
    return this.#take(this.number());
  }

  text(): string {
    return new TextDecoder().decode(this.bytes());
  }

  ids(): bigint[] {
    const count = this.number();
    if (count * 8 > this.#bytes.length - this.#at) throw invalid('ends too early');
    return Array.from({ length: count }, () => this.id());
  }

  /** A view of all that is left. */
  rest(): Uint8Array {
    return this.#take(this.#bytes.length - this.#at);
  }

  /** Requires that everything was read. */
  end(): void {
    if (this.#at < this.#bytes.length) throw invalid('is longer than its content');
  }

  #take(count: number): Uint8Array {
    if (count > this.#bytes.length - this.#at) throw invalid('ends too early');
    this.#at += count;
    return this.#bytes.subarray(this.#at - count, this.#at);
  }
}

export function invalid(problem: string): RaftError {
  return new RaftError('INVALID_MESSAGE', `the message ${problem}`);
}
