type Bytes = Uint8Array<ArrayBuffer>;

/** A field of an encoded message. Numbers above 2^53 are `bigint`; signed ones are not decoded any further. */
export interface Field {
  readonly number: number;
  readonly value: number | bigint | Bytes;
}

/** Yields the fields of an encoded message, in their order. @throws RangeError if it is truncated */
export function* fieldsOf(message: Bytes): Generator<Field, void> {
  for (const reader = new Reader(message); reader.at < message.length;) {
    const tag = reader.varint();
    yield { number: Math.floor(tag / 8), value: reader.value(tag) };
  }
}

/** Reads an encoded message. Each method throws a RangeError if the message is truncated. */
export class Reader {
  at = 0;
  readonly #message: Bytes;

  constructor(message: Bytes) {
    this.#message = message;
  }

  /** Exact below 2^53. */
  varint(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.#message[this.at++];
      if (byte === undefined) throw new RangeError('truncated message');
      if (byte < 128) return value + byte * factor;
      value += (byte - 128) * factor;
    }
  }

  bytes(length: number = this.varint()): Bytes {
    return this.#message.subarray(this.#advance(length), this.at);
  }

  /** Copies bytes to `at`. @returns where they end */
  copy(into: Bytes, at: number): number {
    const length = this.varint();
    const start = this.#advance(length);
    for (let i = 0; i < length; i++) into[at + i] = this.#message[start + i]!;
    return at + length;
  }

  /** The value of the field whose tag was read last. */
  value(tag: number): Field['value'] {
    const type = tag & 7;
    if (type === 2) return this.bytes();
    if (type === 1 || type === 5) return this.bytes(type === 1 ? 8 : 4);
    if (type !== 0) throw new RangeError(`unknown wire type ${type}`);
    const start = this.at;
    const value = this.varint();
    if (value < 2 ** 49) return value;
    const digits = this.#message.subarray(start, this.at);
    return BigInt.asUintN(
      64,
      digits.reduceRight((long, byte) => (long << 7n) | BigInt(byte & 127), 0n),
    );
  }

  /** @returns the position before */
  #advance(length: number): number {
    this.at += length;
    if (!(this.at <= this.#message.length)) throw new RangeError('truncated message');
    return this.at - length;
  }
}
