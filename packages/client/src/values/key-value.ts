import { EtcdError } from '../errors.js';
import type { LeaseId } from './ids.js';
import type { Key } from './key.js';

/** A key with its value at some revision. */
export interface KeyValue<V = string, K extends Key = string> {
  readonly key: K;
  readonly value: V;
  /** Revision of the latest put. `update` and transactions compare it. */
  readonly modRevision: number;
  /** Revision of the put that created the key. */
  readonly createRevision: number;
  /** Number of puts since the key was created, that one included. */
  readonly version: number;
  /** The lease of the key. */
  readonly lease: LeaseId | undefined;
}

/** `JSON.stringify` prints the lease in hexadecimal. */
export class Entry<V, K extends Key> implements KeyValue<V, K> {
  constructor(
    readonly key: K,
    readonly value: V,
    readonly modRevision: number,
    readonly createRevision: number,
    readonly version: number,
    readonly lease: LeaseId | undefined,
  ) {}

  toJSON(): object {
    return { ...this, lease: this.lease?.toString(16) };
  }

  [Symbol.toPrimitive](): never {
    throw new EtcdError('INVALID_ARGUMENT', 'a key-value is no string or number: use its .value, as in kv?.value');
  }
}

/** Whether a value is a key-value of this package, or has all its properties after a spread. */
export function isKeyValue(value: unknown): boolean {
  if (typeof (value as Partial<KeyValue> | null | undefined)?.createRevision !== 'number') return false;
  // After a passage through JSON, the lease is absent or a string. That is data of the caller.
  const { lease } = value as KeyValue;
  return (
    FIELDS.every((name) => Object.hasOwn(value as object, name)) && (lease === undefined || typeof lease === 'bigint')
  );
}

const FIELDS = ['key', 'value', 'modRevision', 'version', 'lease'];

/** Unlike `instanceof`, it recognizes the entries of another copy of this package. */
export function isInvalidEntry<V, K extends Key>(kv: KeyValue<V, K>): kv is InvalidEntry<V, K> {
  return 'error' in kv;
}

/** A key-value that cannot be decoded. Reading its `value` throws. If its key is not UTF-8, `key` has the bytes. */
export class InvalidEntry<V, K extends Key> extends Entry<V, K> {
  readonly #error: EtcdError;

  constructor({ key, modRevision, createRevision, version, lease }: KeyValue<unknown, K>, error: EtcdError) {
    super(key, undefined as V, modRevision, createRevision, version, lease);
    this.#error = error;
    const get = (): never => {
      throw error;
    };
    // An own property, so that a copy cannot lose the error.
    Object.defineProperty(this, 'value', { get, enumerable: true });
  }

  get error(): EtcdError {
    return this.#error;
  }
}
