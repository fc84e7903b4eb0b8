/**
 * The encoding of a record, identical to etcd's (see docs/format.md):
 *
 * ```text
 * 8 bytes, little endian   low 56 bits: length of the body; high byte: 0, or 0x80 | padding when there is padding
 * body                     08 <type>  10 <crc>  1a <data length> <data>        (a protobuf message; numbers are varints;
 *                          the log's own records end after the crc)
 * padding                  0-7 zero bytes, so that every frame starts at a multiple of 8
 * ```
 *
 * The crc is CRC-32C over the data of *all* records up to and including this one. It covers neither the type nor the lengths.
 * The length is stored twice, so a corrupt one is detected; a corrupt type can only be detected by the caller
 * (`WalOptions.check`).
 */
import { type Synchronous, VARINT_TRUNCATED, VarintReader, varintSize, writeVarint } from '@kontiki/std';

/** One record. Types other than 4, that of the log's checksums, are defined by the caller. */
export interface WalRecord {
  /** 0 ≤ type < 2^31, not 4. */
  readonly type: number;
  readonly data: Uint8Array;
}

/** A record that encodes its data directly into the buffer of the log, which saves a copy. */
export interface WalRecordWriter {
  readonly type: number;
  readonly byteLength: number;
  /** The end of the data, which `byteLength` includes. It is not copied if it is long. */
  readonly tail?: Uint8Array;
  /** Must write exactly the bytes before the tail from `at` on, the same in every call. Must not throw. */
  writeTo(into: Uint8Array, at: number): Synchronous<void>;
}

export type NewRecord = WalRecord | WalRecordWriter;

/**
 * The type of the log's own records, which have no data; `crc` is the chained checksum so far. One starts every segment. The
 * others are *sync markers*: everything before a sync marker was durable before it was written (see classify-tail.ts).
 */
export const CRC_TYPE = 4;

const TYPE_TAG = 0x08;
const CRC_TAG = 0x10;
const DATA_TAG = 0x1a;

const LENGTH_BYTES = 8;
/** Maximum bytes of a frame before its data: length field, three tags, varints of 31, 32 and 48 bits. */
export const HEAD_BYTES_MAX: number = LENGTH_BYTES + 3 + 5 + 5 + 7;
const LENGTH_MAX = 2 ** 48;
/** Size of every sync marker: its body has 4 to 8 bytes. */
export const SYNC_MARKER_BYTES = 16;

export function aligned(length: number): number {
  return length + (-(length | 0) & 7);
}

/** Maximum bytes of an encoded record. It can be a few bytes shorter, depending on its crc. */
export function frameBytes(record: NewRecord): number {
  const length = lengthOf(record);
  return aligned(dataOffset(0, record.type, length) + length);
}

/** Length of a record's data in bytes. */
export function lengthOf(record: NewRecord): number {
  return 'data' in record ? record.data.length : record.byteLength;
}

/** Maximum bytes of a crc, which 15 of 16 need. */
const CRC_BYTES_MAX = 5;

/** Offset at which the data of a record can be written before its crc is known. It may have to move to a lower offset. */
export function dataOffset(at: number, type: number, dataLength: number): number {
  return at + LENGTH_BYTES + 1 + varintSize(type) + 1 + CRC_BYTES_MAX + 1 + varintSize(dataLength);
}

/**
 * Writes the part of a frame before its data.
 *
 * @param dataLength undefined for a record without a data field
 * @returns the offset of the data, which must be padded with zeros to the next multiple of 8
 */
export function writeFrameHeader(
  target: Uint8Array,
  at: number,
  type: number,
  crc: number,
  dataLength: number | undefined,
): number {
  const data = dataLength === undefined ? 0 : 1 + varintSize(dataLength) + dataLength;
  const length = 2 + varintSize(type) + varintSize(crc) + data;
  const padding = aligned(length) - length;
  // Records are smaller than 2 GiB, and shifts are much faster than divisions.
  for (let i = 0, rest = length; i < 7; i++, rest >>>= 8) target[at + i] = rest;
  target[at + 7] = padding === 0 ? 0 : 0x80 | padding;
  let end = at + LENGTH_BYTES;
  target[end++] = TYPE_TAG;
  end = writeVarint(target, end, type);
  target[end++] = CRC_TAG;
  end = writeVarint(target, end, crc);
  if (dataLength !== undefined) {
    target[end++] = DATA_TAG;
    end = writeVarint(target, end, dataLength);
  }
  return end;
}

/** Writes a sync marker. @returns its end */
export function writeSyncMarker(target: Uint8Array, at: number, crc: number): number {
  const end = writeFrameHeader(target, at, CRC_TYPE, crc, undefined);
  target.fill(0, end, at + SYNC_MARKER_BYTES);
  return at + SYNC_MARKER_BYTES;
}

const INCOMPLETE = -1;
const INVALID = -2;
/** A longer varint is invalid, however it continues. */
const NUMBER_BYTES_MAX = 8;
const varint = new VarintReader();

export type FrameHeadState =
  /** Complete and consistent; the fields are set. */
  | 'complete'
  /** Consistent, but the buffer ends within the head. */
  | 'short'
  /** The length field is zero. */
  | 'zero'
  /** Not written by etcd or this package; `reason` is set. */
  | 'invalid';

/** Decodes frame heads. One object is reused for a whole log, to avoid allocations. */
export class FrameHead {
  type = 0;
  crc = 0;
  /** Offsets in the buffer passed to {@link read}. */
  dataStart = 0;
  dataEnd = 0;
  hasData = false;
  /** End of the frame including its padding. */
  end = 0;
  reason = '';
  #at = 0;
  #limit = 0;

  /**
   * Strict: everything that etcd and this package never write is `invalid`.
   *
   * @param limit end of the valid bytes in the buffer
   */
  read(bytes: Uint8Array, at: number, limit: number): FrameHeadState {
    if (at + LENGTH_BYTES > limit) return 'short';
    let length = 0;
    for (let i = 6; i >= 0; i--) length = length * 0x100 + bytes[at + i]!;
    const high = bytes[at + 7]!;
    if (length === 0 && high === 0) return 'zero';
    const padding = aligned(length) - length;
    if (high !== (padding === 0 ? 0 : 0x80 | padding) || length > LENGTH_MAX) {
      return this.#invalid(`the length ${length} does not match the padding ${high.toString(16)}`);
    }
    this.#at = at + LENGTH_BYTES;
    this.#limit = limit;
    const bodyEnd = this.#at + length;
    this.end = bodyEnd + padding;

    const type = this.#field(bytes, TYPE_TAG, 0x8000_0000);
    if (type < 0) return type === INCOMPLETE ? 'short' : 'invalid';
    const crc = this.#field(bytes, CRC_TAG, 0x1_0000_0000);
    if (crc < 0) return crc === INCOMPLETE ? 'short' : 'invalid';
    this.type = type;
    this.crc = crc;
    this.hasData = this.#at !== bodyEnd;
    let dataLength = 0;
    if (this.hasData) {
      dataLength = this.#field(bytes, DATA_TAG, 0x1_0000_0000_0000);
      if (dataLength < 0) return dataLength === INCOMPLETE ? 'short' : 'invalid';
    }
    this.dataStart = this.#at;
    this.dataEnd = this.#at + dataLength;
    if (this.dataEnd !== bodyEnd) {
      return this.#invalid(`the two lengths of the record differ: ${bodyEnd - at} and ${this.dataEnd - at}`);
    }
    // Otherwise a sync marker with a corrupt type would be a valid empty record.
    if ((type === CRC_TYPE) === this.hasData)
      return this.#invalid(`a record of type ${type} ${this.hasData ? 'with' : 'without'} data`);
    return 'complete';
  }

  /** Reads a tag and its varint, in its shortest form and below `bound`. @returns the value, INCOMPLETE or INVALID */
  #field(bytes: Uint8Array, tag: number, bound: number): number {
    if (this.#at >= this.#limit) return INCOMPLETE;
    if (bytes[this.#at] !== tag) {
      this.#invalid(`the tag of a field is ${bytes[this.#at]}, not ${tag}`);
      return INVALID;
    }
    const start = this.#at + 1;
    const value = varint.read(bytes, start, Math.min(this.#limit, start + NUMBER_BYTES_MAX));
    if (value === VARINT_TRUNCATED && this.#limit < start + NUMBER_BYTES_MAX) return INCOMPLETE;
    this.#at = varint.end;
    if (value >= 0 && value < bound && this.#at - start === varintSize(value)) return value;
    this.#invalid('a number is malformed');
    return INVALID;
  }

  #invalid(reason: string): 'invalid' {
    this.reason = reason;
    return 'invalid';
  }
}
