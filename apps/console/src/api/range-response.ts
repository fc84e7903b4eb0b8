import { fromBytes, type Key } from '@kontiki/transfer';
import { fieldsOf } from './protobuf.js';

export interface KeyValue {
  readonly key: Key;
  readonly value: Uint8Array<ArrayBuffer>;
  readonly createRevision: number;
  /** 0 in comparisons: the key does not exist. */
  readonly modRevision: number;
  /** How often it was written since its creation. */
  readonly version: number;
  /** Hexadecimal; empty without a lease. */
  readonly lease: string;
}

export interface Range {
  readonly kvs: readonly KeyValue[];
  /** Of all keys in the range, also those beyond the limit. */
  readonly count: number;
  /** The current revision of the store. */
  readonly revision: number;
}

type Bytes = Uint8Array<ArrayBuffer>;

const NONE: Bytes = new Uint8Array();

/** Field number and wire type, as they are encoded. */
const HEADER = 10;
const KEY_VALUE = 18;
const COUNT = 32;
const KEY = 10;
const CREATE_REVISION = 16;
const MOD_REVISION = 24;
const VERSION = 32;
const VALUE = 42;
const LEASE = 48;

/**
 * Decodes etcd's `RangeResponse`. Values share the memory of the message. Written out, because an export may have a million keys: with
 * {@link fieldsOf} it took ten times as long.
 */
export function decodeRange(message: Bytes): Range {
  const reader = new Reader(message);
  const kvs: { -readonly [Name in keyof KeyValue]: KeyValue[Name] }[] = [];
  /** All keys, one after the other: one long text is made faster than many short ones. */
  const names = new Uint8Array(message.length);
  const ends: number[] = [];
  let named = 0;
  let count = 0;
  let revision = 0;
  while (reader.at < message.length) {
    const tag = reader.varint();
    if (tag === HEADER) revision = revisionOf(reader.bytes());
    else if (tag === COUNT) count = reader.varint();
    else if (tag !== KEY_VALUE) reader.skip(tag);
    else {
      const length = reader.varint();
      const start = reader.at;
      const kv = { key: '', value: NONE, createRevision: 0, modRevision: 0, version: 0, lease: '' };
      while (reader.at < start + length) {
        const field = reader.varint();
        if (field === KEY) named = reader.copy(names, named);
        else if (field === CREATE_REVISION) kv.createRevision = reader.varint();
        else if (field === MOD_REVISION) kv.modRevision = reader.varint();
        else if (field === VERSION) kv.version = reader.varint();
        else if (field === VALUE) kv.value = reader.bytes();
        else {
          if (field === LEASE) kv.lease = leaseOf(message.subarray(start, start + length));
          reader.skip(field);
        }
      }
      kvs.push(kv);
      ends.push(named);
    }
  }
  const text = fromBytes(names.subarray(0, named));
  for (const [i, kv] of kvs.entries()) kv.key = text.slice(ends[i - 1] ?? 0, ends[i]);
  return { kvs, count, revision };
}

class Reader {
  at = 0;
  readonly #message: Bytes;

  constructor(message: Bytes) {
    this.#message = message;
  }

  /** Exact below 2^53. */
  varint(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.#message[this.at++]!;
      if (byte < 128) return value + byte * factor;
      value += (byte - 128) * factor;
    }
  }

  bytes(): Bytes {
    const length = this.varint();
    this.at += length;
    return this.#message.subarray(this.at - length, this.at);
  }

  /** Copies bytes to `at`. @returns where they end */
  copy(into: Bytes, at: number): number {
    const length = this.varint();
    for (let i = 0; i < length; i++) into[at + i] = this.#message[this.at + i]!;
    this.at += length;
    return at + length;
  }

  skip(tag: number): void {
    const type = tag & 7;
    if (type === 0) this.varint();
    else if (type === 2) this.bytes();
    else this.at += type === 1 ? 8 : 4;
  }
}

function revisionOf(header: Bytes): number {
  for (const { number, value } of fieldsOf(header)) if (number === 3) return Number(value);
  return 0;
}

/** Ids of leases have more digits than a `number`. */
function leaseOf(keyValue: Bytes): string {
  for (const { number, value } of fieldsOf(keyValue)) if (number === 6 && value !== 0) return value.toString(16);
  return '';
}
