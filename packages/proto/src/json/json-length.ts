import { VARINT_TRUNCATED, VarintReader } from '@kontiki/std';
import { type Field, type MessageSchema, messageSchema } from './schema.js';
import { toJson } from './to-json.js';

const VARINT = 0;
const LENGTH_DELIMITED = 2;
const UTF8 = new TextEncoder();

/** A message whose end has not arrived. */
interface Frame {
  readonly type: string;
  readonly schema: MessageSchema;
  /** The offset of its end in the whole message. */
  readonly end: number;
  /** The last field that was counted. */
  last: Field | undefined;
}

/**
 * Computes the length in UTF-8 of the text that `JsonTranscoder` makes of a message, chunk by chunk. It is many times
 * faster, because it produces no text for messages, bytes and most numbers.
 */
export class JsonLength {
  readonly #frames: Frame[];
  readonly #varint = new VarintReader();
  /** The offset of the next field. It is beyond the current chunk while the bytes of a value are skipped. */
  #next = 0;
  /** The offset of the next chunk. */
  #offset = 0;
  #jsonBytes: number = '{}'.length;

  /** @param type  full name, such as `etcdserverpb.RangeResponse` */
  constructor(type: string, byteLength: number) {
    this.#frames = [{ type, schema: messageSchema(type)!, end: byteLength, last: undefined }];
  }

  /** Final when all bytes of the message have been used. */
  get jsonBytes(): number {
    return this.#jsonBytes;
  }

  /**
   * Counts as many of the next bytes as it can. The others, a part of one field, must be passed again with more.
   * @returns the number of bytes that were used
   * @throws Error if the bytes are invalid
   */
  add(bytes: Uint8Array): number {
    const start = this.#offset;
    while (this.#next < start + bytes.length && this.#frames.length > 0) {
      const frame = this.#frames.at(-1)!;
      if (this.#next > frame.end) throw new Error('a field extends beyond the end of its message');
      if (this.#next === frame.end) this.#frames.pop();
      else {
        const end = this.#field(frame, bytes, this.#next - start);
        if (end === undefined) break;
        this.#next = start + end;
      }
    }
    this.#offset = Math.min(this.#next, start + bytes.length);
    return this.#offset - start;
  }

  /** @returns the position in `bytes` of the next field to count; `undefined` if more bytes are needed */
  #field(frame: Frame, bytes: Uint8Array, at: number): number | undefined {
    const varint = this.#varint;
    const tag = varint.read(bytes, at, bytes.length);
    if (tag < 0) return orMore(tag);
    const field = frame.schema.byNumber.get(tag >>> 3);
    const valueAt = varint.end;
    const value = varint.read(bytes, valueAt, bytes.length);
    let end = varint.end;
    if ((tag & 7) === VARINT) {
      if (value > 0 && (field?.type === 'int64' || field?.type === 'uint64')) {
        this.#count(frame, field, '""'.length + decimalLength(value));
        return end;
      }
      end = varint.read64(bytes, valueAt, bytes.length);
      if (end < 0) return orMore(end);
    } else if ((tag & 7) === LENGTH_DELIMITED) {
      if (value < 0) return orMore(value);
      if (field?.type === 'bytes' && value > 0) {
        this.#count(frame, field, '""'.length + 4 * Math.ceil(value / 3));
        return end + value;
      }
      const schema = field && messageSchema(field.type);
      if (field !== undefined && schema !== undefined) {
        this.#count(frame, field, '{}'.length);
        this.#frames.push({ type: field.type, schema, end: this.#offset + end + value, last: undefined });
        return end;
      }
      end += value;
      if (end > bytes.length) return undefined;
    } else throw new Error(`no field has the wire type ${tag & 7}`);
    const json = field && toJson(frame.type, bytes.subarray(at, end))[field.name];
    if (field !== undefined && json !== undefined) {
      this.#count(frame, field, UTF8.encode(JSON.stringify(json)).length - (field.isRepeated ? '[]'.length : 0));
    }
    return end;
  }

  #count(frame: Frame, field: Field, valueBytes: number): void {
    if (frame.last !== undefined) this.#jsonBytes += ','.length;
    if (frame.last !== field) this.#jsonBytes += field.name.length + (field.isRepeated ? '"":[]' : '"":').length;
    this.#jsonBytes += valueBytes;
    frame.last = field;
  }
}

function decimalLength(value: number): number {
  let digits = 1;
  for (let limit = 10; limit <= value; limit *= 10) digits++;
  return digits;
}

function orMore(failure: number): undefined {
  if (failure !== VARINT_TRUNCATED) throw new Error('a number is too large');
  return undefined;
}
