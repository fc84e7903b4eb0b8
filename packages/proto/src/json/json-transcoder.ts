import { VARINT_TRUNCATED, VarintReader } from '@kontiki/std';
import { type Field, messageSchema } from './schema.js';
import { toJson } from './to-json.js';

const VARINT = 0;
const LENGTH_DELIMITED = 2;
/** Longer messages and bytes are converted in parts, which also spares their base64 the copy by `JSON.stringify`. */
const WHOLE_FIELD_BYTES = 2 * 1024;

/** A message, or a field of bytes, whose end has not arrived. */
interface Frame {
  /** `undefined` for bytes. */
  readonly type: string | undefined;
  /** The offset of its end in the whole message. */
  readonly end: number;
  /** The last field that was written. */
  last: Field | undefined;
}

/**
 * Converts an encoded message to JSON chunk by chunk, with the same text as `JSON.stringify(toJson(…))`. The message must
 * be encoded as usual: no field is given twice, and the elements of a list follow each other.
 */
export class JsonTranscoder {
  readonly #frames: Frame[];
  readonly #wholeFieldBytes: number;
  readonly #varint = new VarintReader();
  /** The offset of the first byte that was not converted. */
  #offset = 0;
  #text = '{';

  /** @param type  full name, such as `etcdserverpb.RangeResponse` */
  constructor(type: string, byteLength: number, options: { readonly wholeFieldBytes?: number } = {}) {
    this.#frames = [{ type, end: byteLength, last: undefined }];
    this.#wholeFieldBytes = options.wholeFieldBytes ?? WHOLE_FIELD_BYTES;
  }

  /**
   * Converts as many of the next bytes as it can. The others, a part of one field that is short or a string, must be passed again with more.
   * @throws Error if the bytes are invalid
   */
  convert(bytes: Uint8Array): { readonly text: string; readonly usedBytes: number } {
    let at = 0;
    for (let frame = this.#frames.at(-1); frame !== undefined; frame = this.#frames.at(-1)) {
      const remaining = frame.end - this.#offset;
      if (remaining === 0) {
        this.#text += frame.type === undefined ? '"' : frame.last?.isRepeated === true ? ']}' : '}';
        this.#frames.pop();
        continue;
      }
      const end = Math.min(bytes.length, at + remaining);
      const used =
        frame.type === undefined ? this.#base64(bytes, at, end, remaining) : this.#field(frame, bytes, at, end);
      if (used === 0 && end - at === remaining) throw new Error('a field extends beyond the end of its message');
      if (used === 0) break;
      at += used;
      this.#offset += used;
    }
    const text = this.#text;
    this.#text = '';
    return { text, usedBytes: at };
  }

  /** Only the last part may be padded. */
  #base64(bytes: Uint8Array, at: number, end: number, remaining: number): number {
    const length = end - at === remaining ? remaining : end - at - ((end - at) % 3);
    this.#text += bytes.subarray(at, at + length).toBase64();
    return length;
  }

  /** Converts a short field, or begins a long one. @returns the bytes that were used; 0 if more are needed */
  #field(frame: Frame, bytes: Uint8Array, at: number, end: number): number {
    const varint = this.#varint;
    const tag = varint.read(bytes, at, end);
    if (tag < 0) return orMore(tag);
    const field = messageSchema(frame.type!)!.byNumber.get(tag >>> 3);
    let fieldEnd: number;
    if ((tag & 7) === VARINT) {
      fieldEnd = varint.read64(bytes, varint.end, end);
      if (fieldEnd < 0) return orMore(fieldEnd);
    } else if ((tag & 7) === LENGTH_DELIMITED) {
      const length = varint.read(bytes, varint.end, end);
      if (length < 0) return orMore(length);
      fieldEnd = varint.end + length;
      if (this.#offset + fieldEnd - at > frame.end) throw new Error('a field extends beyond the end of its message');
      if (
        length > this.#wholeFieldBytes &&
        field !== undefined &&
        (field.type === 'bytes' || messageSchema(field.type))
      ) {
        const type = field.type === 'bytes' ? undefined : field.type;
        this.#write(frame, field, type === undefined ? '"' : '{');
        this.#frames.push({ type, end: this.#offset + fieldEnd - at, last: undefined });
        return varint.end - at;
      }
    } else throw new Error(`no field has the wire type ${tag & 7}`);
    if (fieldEnd > end) return 0;
    const value = field && toJson(frame.type!, bytes.subarray(at, fieldEnd))[field.name];
    if (value !== undefined)
      this.#write(frame, field!, field!.isRepeated ? JSON.stringify(value).slice(1, -1) : JSON.stringify(value));
    return fieldEnd - at;
  }

  #write(frame: Frame, field: Field, value: string): void {
    const { last } = frame;
    frame.last = field;
    if (field === last) this.#text += `,${value}`;
    else {
      const separator = last === undefined ? '' : last.isRepeated ? '],' : ',';
      this.#text += `${separator}"${field.name}":${field.isRepeated ? '[' : ''}${value}`;
    }
  }
}

function orMore(failure: number): 0 {
  if (failure !== VARINT_TRUNCATED) throw new Error('a number is too large');
  return 0;
}
