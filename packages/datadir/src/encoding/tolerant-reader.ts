import { BinaryReader } from '@kontiki/proto';
import { MAX_VARINT_BYTES } from '@kontiki/std';
import { decodeText } from './text.js';

const WIRE_TYPE = { varint: 0, startGroup: 3, endGroup: 4 } as const;
const MAX_TAG = 0xffff_ffff;
/** The highest field number, which no message uses. */
const UNKNOWN_TAG = MAX_TAG - 7;

/**
 * Reads everything that etcd may have stored, which is more than a client may send to this server. etcd logs the
 * unknown fields of a request as it received them, and has no limit for nesting that is as low as ours. Its versions 3.5
 * and 3.6 also accept strings that are not UTF-8, numbers beyond 64 bits, and groups whose ends do not match.
 */
export class TolerantReader extends BinaryReader {
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    super(bytes);
    this.#bytes = bytes;
  }

  override enter(length: number = this.end - this.pos): number {
    const outer = this.end;
    if (length > outer - this.pos) throw new Error('a message is longer than the one that contains it');
    this.end = this.pos + length;
    return outer;
  }

  override leave(outer: number): void {
    this.end = outer;
  }

  override tag(): number {
    const tag = this.#varint();
    if (tag < 8n) throw new Error(`no field has tag ${tag}`);
    return tag > MAX_TAG ? UNKNOWN_TAG + Number(tag & 7n) : Number(tag);
  }

  override length(): number {
    return Number(this.#varint());
  }

  override skip(tag: number): void {
    let depth = 0;
    for (let type = tag & 7; ; type = Number(this.#varint() & 7n)) {
      if (type === WIRE_TYPE.startGroup) depth++;
      else if (type === WIRE_TYPE.endGroup && depth > 0) depth--;
      else if (type === WIRE_TYPE.varint) this.#varint();
      else super.skip(UNKNOWN_TAG + type);
      if (depth === 0) return;
    }
  }

  /** The auth revision of a JWT can be any number. One that is too large has the same effect as the largest safe one. */
  override uint64Number(): number {
    return Math.min(Number(this.#varint()), Number.MAX_SAFE_INTEGER);
  }

  override string(): string {
    return decodeText(this.bytes());
  }

  /** Drops the bits beyond 64. */
  #varint(): bigint {
    let value = 0n;
    for (let i = 0; i < MAX_VARINT_BYTES && this.pos < this.end; i++) {
      const byte = this.#bytes[this.pos++]!;
      value |= BigInt(byte & 0x7f) << BigInt(7 * i);
      if (byte < 0x80) return BigInt.asUintN(64, value);
    }
    throw new Error('a number has no end');
  }
}
