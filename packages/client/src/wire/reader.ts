import { BinaryReader } from '@kontiki/proto';
import { DeleteRangeResponseTag, KeyValueTag, PutResponseTag, RangeResponseTag } from '@kontiki/proto/tags';
import { messageOf } from '@kontiki/std';
import { EtcdError, type EtcdErrorDetails } from '../errors.js';
import { type Codec, schemaHint, text } from '../typed/codec.js';
import type { LeaseId } from '../values/ids.js';
import type { Key, KeyPrefix } from '../values/key.js';
import { Entry, InvalidEntry, isInvalidEntry, type KeyValue } from '../values/key-value.js';
import { readRevision } from './header.js';

/** What to do with an invalid value: `throw` an `INVALID_VALUE`, `skip` the key like a missing one, or replace it. */
export type OnInvalid<V> = 'throw' | 'skip' | ((raw: Uint8Array, error: EtcdError) => V);

/** Result of a range read. */
export interface RangeResult<V = string, K extends Key = string> {
  readonly kvs: readonly KeyValue<V, K>[];
  /** Number of keys in the range, regardless of `limit` and filters. */
  readonly count: number;
  /** Whether `limit` has omitted keys. */
  readonly more: boolean;
}

/** A range at one revision. */
export interface Page<V = string, K extends Key = string> extends RangeResult<V, K> {
  readonly revision: number;
}

/** Result of a put. */
export interface PutResult<V = string, K extends Key = string> {
  /** Revision of the put. */
  readonly revision: number;
  /** The previous key-value, if requested and existing. */
  readonly prev: KeyValue<V, K> | undefined;
}

/** Result of a delete. */
export interface DeleteResult<V = string, K extends Key = string> {
  /** Revision of the delete, or the latest one if no key was deleted. */
  readonly revision: number;
  /** Number of deleted keys. */
  readonly deleted: number;
  /** The deleted key-values, if requested. */
  readonly prev: readonly KeyValue<V, K>[];
}

/** Marks an invalid value that is to be skipped. All copies of this package share it. */
const SKIPPED = Symbol.for('kontiki.client.skipped');

const NOT_UTF8 = "the key is not UTF-8: read it through client.namespace('', { keys: 'bytes' })";

export function isSkipped(kv: KeyValue<unknown, Key>): boolean {
  return !isInvalidEntry(kv) && kv.value === SKIPPED;
}

/** Stands for a value until its {@link InvalidEntry} is made. */
class Rejected {
  constructor(readonly error: EtcdError) {}
}

/** Decodes responses directly to the types of the caller, without intermediate objects: this is the hot path. */
export class Reader<V, K extends Key> {
  readonly #scope: KeyPrefix<K>;
  readonly #codec: Codec<V, never>;
  readonly #onInvalid: OnInvalid<V>;
  readonly #isText: boolean;
  /** Present if errors are deferred; added to their messages. */
  readonly #note: string | undefined;

  constructor(scope: KeyPrefix<K>, codec: Codec<V, never>, onInvalid: OnInvalid<V>, note?: string) {
    this.#note = note;
    this.#scope = scope;
    this.#codec = codec;
    this.#onInvalid = onInvalid;
    this.#isText = codec === (text as Codec<unknown, never>);
  }

  /** A reader that does not throw, but returns an {@link InvalidEntry}, so that the other keys remain usable. */
  deferring(note = ''): Reader<V, K> {
    return new Reader(this.#scope, this.#codec, this.#onInvalid, note);
  }

  /** For the results of a request that has changed keys. An error of the call would suggest that it has not. */
  afterWrite(): Reader<V, K> {
    return this.deferring('. The write was applied, and error.bytes has the value');
  }

  /** The first key of a RangeResponse. */
  first(message: Uint8Array): KeyValue<V, K> | undefined {
    const reader = new BinaryReader(message);
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === RangeResponseTag.kvs) return present(this.keyValue(reader, reader.length()));
      reader.skip(tag);
    }
    return undefined;
  }

  /** A RangeResponse, nested or alone. */
  range(reader: BinaryReader, length: number): Page<V, K> {
    const page = this.entries(reader, length);
    return this.#onInvalid === 'skip' ? { ...page, kvs: page.kvs.filter((kv) => !isSkipped(kv)) } : page;
  }

  /** Like {@link range}, including skipped keys. */
  entries(reader: BinaryReader, length: number): Page<V, K> {
    const outer = reader.enter(length);
    const kvs: KeyValue<V, K>[] = [];
    let revision = 0;
    let count = 0;
    let more = false;
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === RangeResponseTag.kvs) {
        kvs.push(this.keyValue(reader, reader.length()));
      } else if (tag === RangeResponseTag.header) revision = readRevision(reader);
      else if (tag === RangeResponseTag.more) more = reader.bool();
      else if (tag === RangeResponseTag.count) count = reader.int64Number();
      else reader.skip(tag);
    }
    reader.leave(outer);
    return { revision, kvs, count, more };
  }

  /** A PutResponse, nested or alone. */
  put(reader: BinaryReader, length: number): PutResult<V, K> {
    const outer = reader.enter(length);
    let revision = 0;
    let prev: KeyValue<V, K> | undefined;
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === PutResponseTag.header) revision = readRevision(reader);
      else if (tag === PutResponseTag.prevKv) prev = present(this.afterWrite().keyValue(reader, reader.length()));
      else reader.skip(tag);
    }
    reader.leave(outer);
    return { revision, prev };
  }

  /** A DeleteRangeResponse, nested or alone. */
  deleted(reader: BinaryReader, length: number): DeleteResult<V, K> {
    const outer = reader.enter(length);
    const prev: KeyValue<V, K>[] = [];
    let revision = 0;
    let deleted = 0;
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === DeleteRangeResponseTag.header) revision = readRevision(reader);
      else if (tag === DeleteRangeResponseTag.deleted) deleted = reader.int64Number();
      else if (tag === DeleteRangeResponseTag.prevKvs) {
        const kv = present(this.afterWrite().keyValue(reader, reader.length()));
        if (kv !== undefined) prev.push(kv);
      } else reader.skip(tag);
    }
    reader.leave(outer);
    return { revision, deleted, prev };
  }

  /** A KeyValue. Use {@link isSkipped} for skipped ones. */
  keyValue(reader: BinaryReader, length: number): KeyValue<V, K> {
    const outer = reader.enter(length);
    let key = '' as K;
    let modRevision = 0;
    let createRevision = 0;
    let version = 0;
    let lease: LeaseId | undefined;
    let value: V | undefined;
    let hasValue = false;
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      switch (tag) {
        case KeyValueTag.key:
          key = this.key(reader);
          break;
        case KeyValueTag.createRevision:
          createRevision = reader.int64Number();
          break;
        case KeyValueTag.modRevision:
          modRevision = reader.int64Number();
          break;
        case KeyValueTag.version:
          version = reader.int64Number();
          break;
        case KeyValueTag.value:
          value = this.#value(reader, key, modRevision);
          hasValue = true;
          break;
        case KeyValueTag.lease:
          lease = reader.int64() as LeaseId;
          break;
        default:
          reader.skip(tag);
      }
    }
    reader.leave(outer);
    // Empty values are omitted on the wire.
    if (!hasValue) value = this.#decode(NOTHING, key, modRevision);
    const entry = new Entry(key, value as V, modRevision, createRevision, version, lease);
    return this.#note !== undefined && value instanceof Rejected ? new InvalidEntry(entry, value.error) : entry;
  }

  /** The KeyValue of a delete event, which has only a key and a revision. */
  deletedKey(reader: BinaryReader, length: number): KeyValue<V, K> {
    const outer = reader.enter(length);
    let key = '' as K;
    let modRevision = 0;
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === KeyValueTag.key) key = this.key(reader);
      else if (tag === KeyValueTag.modRevision) modRevision = reader.int64Number();
      else reader.skip(tag);
    }
    reader.leave(outer);
    return new Entry(key, undefined as V, modRevision, 0, 0, undefined);
  }

  key(reader: BinaryReader): K {
    const scope = this.#scope;
    if (scope.form === 'bytes') return reader.bytes().slice(scope.prefix.length) as K;
    const start = reader.pos;
    try {
      const key = reader.string();
      return (scope.textLength === 0 ? key : key.slice(scope.textLength)) as K;
    } catch (cause) {
      reader.pos = start;
      if (this.#note !== undefined) return reader.bytes().slice(scope.prefix.length) as K;
      throw new EtcdError('INVALID_VALUE', NOT_UTF8, { key: reader.bytes().slice(), cause });
    }
  }

  #value(reader: BinaryReader, key: K, modRevision: number): V {
    if (!this.#isText || typeof key !== 'string') return this.#decode(reader.bytes(), key, modRevision);
    const start = reader.pos;
    try {
      return reader.string() as V;
    } catch {
      reader.pos = start;
      // Decodes again to create the error.
      return this.#decode(reader.bytes(), key, modRevision);
    }
  }

  #decode(bytes: Uint8Array, key: K, modRevision: number): V {
    if (typeof key !== 'string' && this.#scope.form === 'text') {
      return this.#onInvalid === 'skip' ? (SKIPPED as V) : this.#reject(NOT_UTF8, { key, modRevision, bytes });
    }
    try {
      return this.#codec.decode(bytes);
    } catch (cause) {
      return this.#invalid(bytes, key, modRevision, cause);
    }
  }

  #invalid(bytes: Uint8Array, key: K, modRevision: number, cause: unknown): V {
    if (this.#onInvalid === 'skip') return SKIPPED as V;
    const name = typeof key === 'string' ? JSON.stringify(key) : 'a key';
    const hint = schemaHint(this.#codec);
    const message = `the value of ${name} is not valid: ${messageOf(cause)}${hint === undefined ? '' : `. ${hint}`}`;
    const details = { key, modRevision, cause, bytes };
    if (this.#onInvalid === 'throw') return this.#reject(message, details);
    try {
      return this.#onInvalid(bytes, invalidValue(message, details));
    } catch (thrown) {
      if (this.#note === undefined) throw thrown;
      return this.#reject(message, { ...details, cause: thrown });
    }
  }

  #reject(message: string, details: ValueDetails): V {
    if (this.#note === undefined) throw invalidValue(message, details);
    return new Rejected(invalidValue(message + this.#note, details)) as V;
  }
}

type ValueDetails = EtcdErrorDetails & { readonly bytes: Uint8Array };

/** Copies the bytes, which are a view of a message whose memory may be reused. */
function invalidValue(message: string, details: ValueDetails): EtcdError {
  return new EtcdError('INVALID_VALUE', message, { ...details, bytes: new Uint8Array(details.bytes) });
}

function present<V, K extends Key>(kv: KeyValue<V, K>): KeyValue<V, K> | undefined {
  return isSkipped(kv) ? undefined : kv;
}

const NOTHING: Uint8Array = new Uint8Array(0);
