import { varintSize } from '@kontiki/std';
import type { RangeResponse } from '../gen/rpc.js';
import { RangeResponseTag, RangeStreamResponseTag } from '../gen/tags.js';
import {
  bytesFieldBytes,
  fieldHead,
  isWorthSharing,
  numberFieldBytes,
  putBytesField,
  putFieldHead,
  putNumberField,
} from './fields.js';

/** A RangeResponse without header, with encoded keys. */
export interface StoredRange extends Omit<RangeResponse, 'header' | 'kvs'> {
  /** Encoded mvccpb.KeyValues, or `fields`: one or more consecutive ones, each with its tag and length. */
  readonly kvs: readonly (Uint8Array | { readonly fields: Uint8Array })[];
}

/**
 * An etcdserverpb.RangeResponse from stored bytes, which are not decoded and copied only once, into the send buffer.
 */
export class PreencodedRangeResponse {
  readonly byteLength: number;
  readonly #header: Uint8Array;
  readonly #range: StoredRange;

  /** @param header the encoded field with tag and length; empty for none */
  constructor(header: Uint8Array, range: StoredRange) {
    this.#header = header;
    this.#range = range;
    const { kvs, more, count } = range;
    let size = header.length + numberFieldBytes(more ? 1 : 0) + numberFieldBytes(count);
    for (let i = 0; i < kvs.length; i++) {
      const kv = kvs[i]!;
      if (kv instanceof Uint8Array) size += bytesFieldBytes(kv.length);
      else size += kv.fields.length;
    }
    this.byteLength = size;
  }

  /** Writes `byteLength` bytes from `start` on. */
  writeTo(into: Uint8Array, start: number): void {
    const { kvs, more, count } = this.#range;
    into.set(this.#header, start);
    let at = start + this.#header.length;
    for (let i = 0; i < kvs.length; i++) {
      const kv = kvs[i]!;
      if (kv instanceof Uint8Array) at = putBytesField(into, at, RangeResponseTag.kvs, kv);
      else {
        into.set(kv.fields, at);
        at += kv.fields.length;
      }
    }
    at = putNumberField(into, at, RangeResponseTag.more, more ? 1 : 0);
    putNumberField(into, at, RangeResponseTag.count, count);
  }

  /** Encodes an etcdserverpb.RangeStreamResponse with this response as its only field. */
  toStreamResponse(): Uint8Array {
    const bytes = new Uint8Array(bytesFieldBytes(this.byteLength));
    this.writeTo(bytes, putFieldHead(bytes, 0, RangeStreamResponseTag.rangeResponse, this.byteLength));
    return bytes;
  }

  /** Returns the same bytes in chunks. */
  pieces(): RangeResponseChunks {
    return new RangeResponseChunks(this.#header, this.#range);
  }
}

/** A RangeResponse with one stored entry or none. It needs no list, as {@link PreencodedRangeResponse} does. */
export class PreencodedGetResponse {
  readonly byteLength: number;
  readonly #header: Uint8Array;
  readonly #kv: Uint8Array | undefined;

  /** @param header the encoded field with tag and length */
  constructor(header: Uint8Array, kv: Uint8Array | undefined) {
    this.#header = header;
    this.#kv = kv;
    this.byteLength = header.length + (kv === undefined ? 0 : bytesFieldBytes(kv.length) + numberFieldBytes(1));
  }

  /** What a log may say about the response. */
  get summary(): { readonly count: number } {
    return { count: this.#kv === undefined ? 0 : 1 };
  }

  /** The same bytes in parts, of which the entry is not a copy; `undefined` unless {@link isWorthSharing}. */
  get parts(): readonly Uint8Array[] | undefined {
    const kv = this.#kv;
    if (kv === undefined || !isWorthSharing(kv)) return undefined;
    return [this.#header, fieldHead(RangeResponseTag.kvs, kv.length), kv, fieldHead(RangeResponseTag.count, 1)];
  }

  /** Writes `byteLength` bytes from `start` on. */
  writeTo(into: Uint8Array, start: number): void {
    into.set(this.#header, start);
    if (this.#kv === undefined) return;
    putNumberField(
      into,
      putBytesField(into, start + this.#header.length, RangeResponseTag.kvs, this.#kv),
      RangeResponseTag.count,
      1,
    );
  }
}

/** Sequential access to an encoded RangeResponse. */
export class RangeResponseChunks {
  readonly #range: StoredRange;
  /** Index of the next element of `kvs`. */
  #kv = 0;
  /** Parts that precede it: the header, or the rest of a part that was written partly. */
  #pending: Uint8Array[];

  constructor(header: Uint8Array, range: StoredRange) {
    this.#pending = header.length > 0 ? [header] : [];
    this.#range = range;
  }

  /**
   * Returns the next chunk of at most `max` bytes: either large stored bytes that can be sent without copying, or the number of bytes
   * to write with {@link writeNext}. There must be at least one byte left.
   */
  next(max: number): Uint8Array | number {
    const { kvs } = this.#range;
    if (this.#pending.length === 0) {
      const kv = kvs[this.#kv];
      if (kv !== undefined && !(kv instanceof Uint8Array) && kv.fields.length >= MIN_UNCOPIED_BYTES) {
        this.#pending = [kv.fields];
        this.#kv++;
      }
    }
    let bytes = 0;
    for (const part of this.#pending) {
      if (part.length >= MIN_UNCOPIED_BYTES) return bytes > 0 ? Math.min(bytes, max) : this.#take(part, max);
      bytes += part.length;
    }
    for (let i = this.#kv; bytes < max; i++) {
      const kv = kvs[i];
      if (kv === undefined) return max;
      const isEntry = kv instanceof Uint8Array;
      const { length } = isEntry ? kv : kv.fields;
      if (isEntry) bytes += 1 + varintSize(length);
      if (length >= MIN_UNCOPIED_BYTES) break;
      bytes += length;
    }
    return Math.min(bytes, max);
  }

  /** Removes and returns up to `max` bytes of the first pending part. */
  #take(part: Uint8Array, max: number): Uint8Array {
    if (part.length <= max) {
      this.#pending.shift();
      return part;
    }
    this.#pending[0] = part.subarray(max);
    return part.subarray(0, max);
  }

  /** Writes the next `bytes` bytes from `start` on. At least that many must be left. */
  writeNext(into: Uint8Array, start: number, bytes: number): void {
    const { kvs } = this.#range;
    const end = start + bytes;
    let at = this.#writePending(into, start, end);
    while (at < end) {
      const kv = kvs[this.#kv++];
      if (kv === undefined) this.#pending = [this.#tail()];
      else if (!(kv instanceof Uint8Array)) this.#pending = [kv.fields];
      else if (bytesFieldBytes(kv.length) <= end - at) {
        at = putBytesField(into, at, RangeResponseTag.kvs, kv);
        continue;
      } else this.#pending = [fieldOf(RangeResponseTag.kvs, kv.length), kv];
      at = this.#writePending(into, at, end);
    }
  }

  /** Writes pending parts up to `end`. @returns their end */
  #writePending(into: Uint8Array, start: number, end: number): number {
    let at = start;
    for (let part = this.#pending[0]; part !== undefined; part = this.#pending[0]) {
      const space = end - at;
      if (part.length > space) {
        into.set(part.subarray(0, space), at);
        this.#pending[0] = part.subarray(space);
        return end;
      }
      into.set(part, at);
      at += part.length;
      this.#pending.shift();
    }
    return at;
  }

  #tail(): Uint8Array {
    const { more, count } = this.#range;
    return Uint8Array.of(
      ...(more ? [RangeResponseTag.more, 1] : []),
      ...(count === 0 ? [] : fieldOf(RangeResponseTag.count, count)),
    );
  }
}

/** Encodes a one-byte tag and a number. */
function fieldOf(tag: number, value: number): Uint8Array {
  const field = new Uint8Array(1 + varintSize(value));
  putFieldHead(field, 0, tag, value);
  return field;
}

/** Minimum size for sending stored bytes without copying. Smaller ones are copied, so that slow clients do not retain their memory. */
const MIN_UNCOPIED_BYTES: number = 16 * 1024;
