import { describe, isBytes } from '../arguments.js';
import { EtcdError } from '../errors.js';
import { type Codec, type CodecOrName, codecOf, type Decoded, schemaHint } from '../typed/codec.js';
import type { Key, KeyPrefix } from '../values/key.js';
import { isKeyValue } from '../values/key-value.js';
import { type OnInvalid, Reader } from './reader.js';

/** The type of values that are read with `as: A`, where `V` is the default. */
export type ValueAs<A extends CodecOrName | undefined, V> = A extends CodecOrName ? Decoded<A> : V;

/** Converts keys and values of a store to and from the wire. */
export class Format<V, In, K extends Key> {
  readonly scope: KeyPrefix<K>;
  readonly codec: Codec<V, In>;
  readonly reader: Reader<V, K>;
  readonly #onInvalid: OnInvalid<V>;

  constructor(scope: KeyPrefix<K>, codec: Codec<V, In>, onInvalid: OnInvalid<V>) {
    this.scope = scope;
    this.codec = codec;
    this.reader = new Reader(scope, codec, onInvalid);
    this.#onInvalid = onInvalid;
  }

  /** A reader for the same keys with other values. */
  as<A extends CodecOrName | undefined>(as: A): Reader<ValueAs<A, V>, K> {
    if (as === undefined) return this.reader as Reader<ValueAs<A, V>, K>;
    // A replacement for invalid values has the type of this format.
    const onInvalid = this.#onInvalid === 'skip' ? 'skip' : 'throw';
    return new Reader(this.scope, codecOf(as) as Codec<ValueAs<A, V>, never>, onInvalid);
  }

  /**
   * @param otherValues  the remedy for a value that is neither text nor bytes
   * @throws EtcdError `INVALID_VALUE`
   */
  encode(key: Key, value: In, otherValues = 'store({ value: json() }) takes other values'): Uint8Array | string {
    let encoded: Uint8Array | string;
    try {
      encoded = this.codec.encode(value);
    } catch (cause) {
      const reason = this.#mistake(value) ?? (cause instanceof Error ? cause.message : cause);
      const message = `the value for ${printable(key)} is not valid: ${reason}`;
      throw new EtcdError('INVALID_VALUE', message, { key, cause });
    }
    if (typeof encoded === 'string' || isBytes(encoded)) return encoded;
    // `text` and `bytes` return their input.
    const what = Object.is(encoded, value) ? 'the value' : 'what the codec makes of the value';
    const hint = this.#mistake(value) ?? (isKeyValue(value) ? 'it is a key-value, so pass its .value' : otherValues);
    const message = `${what} for ${printable(key)} must be a string or a Uint8Array, not ${describe(encoded)}: ${hint}`;
    throw new EtcdError('INVALID_VALUE', message, { key });
  }

  #mistake(value: In): string | undefined {
    return value instanceof Promise ? 'it is a promise, so await it first' : schemaHint(this.codec);
  }
}

function printable(key: Key): string {
  return typeof key === 'string' ? JSON.stringify(key) : 'a key';
}
