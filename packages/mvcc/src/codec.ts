/*
 * The stored form of a version: a protobuf `mvccpb.KeyValue`.
 *
 *   key = 1 | create_revision = 2 | mod_revision = 3 | version = 4 | value = 5 | lease = 6     fields that are 0 or empty are omitted
 */
import {
  assert,
  bigVarintSize,
  checkBytes,
  EMPTY,
  int64Of,
  putLatin1,
  toLatin1,
  VARINT_TRUNCATED,
  VarintReader,
  varintSize,
  writeBigVarint,
  writeVarint,
} from '@kontiki/std';
import { MvccError } from './errors.js';
import type { Key, KeyValue } from './types.js';

/** @returns `length` bytes to fill, which may be part of a larger block */
export type Allocate = (length: number) => Uint8Array;

const KEY = 0x0a;
const CREATE_REVISION = 0x10;
const MOD_REVISION = 0x18;
const VERSION = 0x20;
const VALUE = 0x2a;
const LEASE = 0x30;
/** The field of RangeResponse with the KeyValues. */
const KVS = 0x12;

const BEYOND_LATIN1 = /[\u0100-\uffff]/;

const allocateNew: Allocate = (length) => new Uint8Array(length);

/** Encodes a put. `value` is copied. Throws before it allocates, so that an invalid key or value leaves nothing in the history. */
export function encodePut(
  key: Key,
  createRevision: number,
  modRevision: number,
  version: number,
  value: Uint8Array,
  lease: bigint,
  allocate: Allocate = allocateNew,
): Uint8Array {
  checkKey(key);
  checkBytes(value, 'a value');
  assert(typeof lease === 'bigint', 'the id of a lease must be a bigint, such as 7n');
  let length = 0;
  if (key.length > 0) length += 1 + varintSize(key.length) + key.length;
  if (createRevision > 0) length += 1 + varintSize(createRevision);
  if (modRevision > 0) length += 1 + varintSize(modRevision);
  if (version > 0) length += 1 + varintSize(version);
  if (value.length > 0) length += 1 + varintSize(value.length) + value.length;
  if (lease !== 0n) length += 1 + bigVarintSize(lease);

  const bytes = allocate(length);
  let at = 0;
  if (key.length > 0) at = writeKey(bytes, at, key);
  if (createRevision > 0) at = writeNumber(bytes, at, CREATE_REVISION, createRevision);
  if (modRevision > 0) at = writeNumber(bytes, at, MOD_REVISION, modRevision);
  if (version > 0) at = writeNumber(bytes, at, VERSION, version);
  if (value.length > 0) {
    at = writeNumber(bytes, at, VALUE, value.length);
    bytes.set(value, at);
    at += value.length;
  }
  if (lease !== 0n) {
    bytes[at] = LEASE;
    writeBigVarint(bytes, at + 1, lease);
  }
  return bytes;
}

/** Encodes a delete: only the key. */
export function encodeTombstone(key: Key, allocate: Allocate = allocateNew): Uint8Array {
  return encodePut(key, 0, 0, 0, EMPTY, 0n, allocate);
}

/** Encodes the KeyValue of a delete event: the key, and the revision of the delete. */
export function encodeDeleted(key: Key, modRevision: number, allocate: Allocate = allocateNew): Uint8Array {
  return encodePut(key, 0, modRevision, 0, EMPTY, 0n, allocate);
}

export function encodeKeyValue(kv: KeyValue): Uint8Array {
  return encodePut(toLatin1(kv.key), kv.createRevision, kv.modRevision, kv.version, kv.value, kv.lease);
}

/** @returns `key` and `value` as views of `bytes`. Throws `CORRUPT`. */
export function decodeKeyValue(bytes: Uint8Array): KeyValue {
  const fields = readFields(bytes);
  return {
    key: view(bytes, fields.keyStart, fields.keyEnd),
    createRevision: fields.createRevision,
    modRevision: fields.modRevision,
    version: fields.version,
    value: view(bytes, fields.valueStart, fields.valueEnd),
    lease: fields.lease(),
  };
}

/** @returns the length of a stored KeyValue as a field of a RangeResponse */
export function kvFieldLength({ length }: { readonly length: number }): number {
  return 1 + varintSize(length) + length;
}

/** Writes a stored KeyValue as a field of a RangeResponse. @returns the end of the field */
export function writeKvField(bytes: Uint8Array, start: number, kv: Uint8Array): number {
  const at = writeNumber(bytes, start, KVS, kv.length);
  bytes.set(kv, at);
  return at + kv.length;
}

/** The length of a KeyValue without a value. Only the lease may be empty. */
export function keyOnlyLength(
  key: Key,
  createRevision: number,
  modRevision: number,
  version: number,
  lease: bigint,
): number {
  const numberBytes =
    varintSize(key.length) + varintSize(createRevision) + varintSize(modRevision) + varintSize(version);
  return 4 + numberBytes + key.length + (lease === 0n ? 0 : 1 + bigVarintSize(lease));
}

/** Like {@link writeKvField} for a KeyValue without a value. Only the lease may be empty. */
export function writeKeyOnlyField(
  bytes: Uint8Array,
  start: number,
  key: Key,
  createRevision: number,
  modRevision: number,
  version: number,
  lease: bigint,
): number {
  let at = writeNumber(bytes, start, KVS, keyOnlyLength(key, createRevision, modRevision, version, lease));
  at = writeKey(bytes, at, key);
  at = writeNumber(bytes, at, CREATE_REVISION, createRevision);
  at = writeNumber(bytes, at, MOD_REVISION, modRevision);
  at = writeNumber(bytes, at, VERSION, version);
  if (lease === 0n) return at;
  bytes[at] = LEASE;
  return writeBigVarint(bytes, at + 1, lease);
}

/** Throws `CORRUPT`. */
export function decodeKey(bytes: Uint8Array): Key {
  const { keyStart, keyEnd } = readFields(bytes);
  return toLatin1(bytes, keyStart, keyEnd);
}

/** @returns a stored KeyValue without its value; `bytes` itself if it has none. Throws `CORRUPT`. */
export function withoutValue(bytes: Uint8Array): Uint8Array {
  const fields = readFields(bytes);
  if (fields.valueField === fields.valueEnd) return bytes;
  if (fields.valueEnd === bytes.length) return view(bytes, 0, fields.valueField);
  const shorter = new Uint8Array(bytes.length - (fields.valueEnd - fields.valueField));
  shorter.set(view(bytes, 0, fields.valueField));
  shorter.set(view(bytes, fields.valueEnd, bytes.length), fields.valueField);
  return shorter;
}

/** The fields of a stored KeyValue: numbers, and offsets of bytes. There is one instance, which each {@link readFields} overwrites. */
export class Fields {
  keyStart = 0;
  keyEnd = 0;
  createRevision = 0;
  modRevision = 0;
  version = 0;
  /** Offset of the value's tag. This, `valueStart` and `valueEnd` are 0 if there is no value. */
  valueField = 0;
  valueStart = 0;
  valueEnd = 0;
  leaseLow = 0;
  leaseHigh = 0;

  get hasLease(): boolean {
    return this.leaseLow !== 0 || this.leaseHigh !== 0;
  }

  lease(): bigint {
    return this.hasLease ? int64Of(this.leaseLow, this.leaseHigh) : 0n;
  }
}

const fields = new Fields();
const varint = new VarintReader();

/**
 * Reads the fields of a stored KeyValue without copying them.
 * @returns a shared object, valid until the next call. Throws `CORRUPT`.
 */
export function readFields(bytes: Uint8Array, start = 0, end: number = bytes.length): Readonly<Fields> {
  fields.keyStart = fields.keyEnd = fields.createRevision = fields.modRevision = fields.version = 0;
  fields.valueField = fields.valueStart = fields.valueEnd = fields.leaseLow = fields.leaseHigh = 0;
  let at = start;
  while (at < end) {
    const field = at;
    const tag = readCount(bytes, at, end);
    at = varint.end;
    switch (tag) {
      case KEY: {
        const length = readCount(bytes, at, end);
        fields.keyStart = varint.end;
        fields.keyEnd = at = skip(end, varint.end, length);
        break;
      }
      case VALUE: {
        const length = readCount(bytes, at, end);
        fields.valueField = field;
        fields.valueStart = varint.end;
        fields.valueEnd = at = skip(end, varint.end, length);
        break;
      }
      case CREATE_REVISION:
        fields.createRevision = readCount(bytes, at, end);
        at = varint.end;
        break;
      case MOD_REVISION:
        fields.modRevision = readCount(bytes, at, end);
        at = varint.end;
        break;
      case VERSION:
        fields.version = readCount(bytes, at, end);
        at = varint.end;
        break;
      case LEASE:
        at = readWords(bytes, at, end);
        fields.leaseLow = varint.low;
        fields.leaseHigh = varint.high;
        break;
      default:
        at = skipUnknown(bytes, end, at, tag);
    }
  }
  return fields;
}

/** Skips a field of a newer format by its wire type. */
function skipUnknown(bytes: Uint8Array, end: number, at: number, tag: number): number {
  switch (tag & 7) {
    case 0:
      return readWords(bytes, at, end);
    case 1:
      return skip(end, at, 8);
    case 2: {
      const length = readCount(bytes, at, end);
      return skip(end, varint.end, length);
    }
    case 5:
      return skip(end, at, 4);
    default:
      throw corrupt(`wire type ${tag & 7}`);
  }
}

function skip(end: number, at: number, length: number): number {
  if (length > end - at) throw corrupt('a field extends beyond its end');
  return at + length;
}

/** Reads any varint into `varint`. @returns the offset behind it */
function readWords(bytes: Uint8Array, at: number, end: number): number {
  const next = varint.read64(bytes, at, end);
  if (next < 0) throw invalidNumber(next);
  return next;
}

/** @returns the tag, length or revision at `at`, which ends at `varint.end` */
function readCount(bytes: Uint8Array, at: number, end: number): number {
  const count = varint.read(bytes, at, end);
  if (count < 0) throw invalidNumber(count);
  return count;
}

function invalidNumber(failure: number): MvccError {
  return corrupt(failure === VARINT_TRUNCATED ? 'it ends inside a number' : 'a number is too large');
}

function corrupt(why: string): MvccError {
  return new MvccError('CORRUPT', `a stored KeyValue cannot be read: ${why}`);
}

function view(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return start === end ? EMPTY : new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start);
}

function writeNumber(bytes: Uint8Array, at: number, tag: number, value: number): number {
  bytes[at] = tag;
  return writeVarint(bytes, at + 1, value);
}

function checkKey(key: Key): void {
  assert(typeof key === 'string', 'a key is a latin1 string: convert bytes with toLatin1(bytes)');
  assert(!BEYOND_LATIN1.test(key), 'a key is a latin1 string: make one of other text with toLatin1(bytes)');
}

function writeKey(bytes: Uint8Array, start: number, key: Key): number {
  return putLatin1(bytes, writeNumber(bytes, start, KEY, key.length), key);
}
