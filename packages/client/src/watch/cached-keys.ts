import { assert, messageOf, synchronous, toLatin1 } from '@kontiki/std';
import { describe } from '../arguments.js';
import { EtcdError } from '../errors.js';
import { type Key, textOf, toBytes } from '../values/key.js';
import { isInvalidEntry, type KeyValue } from '../values/key-value.js';

/** Index functions by name. Each returns one or several index values of a key. */
export type Indexes<V, K extends Key, Name extends string> = Readonly<
  Record<Name, (kv: KeyValue<V, K>) => IndexValue | readonly IndexValue[]>
>;

/** A value to find keys by. */
export type IndexValue = string | number | boolean | undefined;

export interface CachedKeysOptions<V, K extends Key> {
  readonly form: 'text' | 'bytes';
  readonly indexes: Indexes<V, K, string>;
  readonly includes: (kv: KeyValue<V, K>) => boolean;
  /** Whether an index that throws after the first state only makes that key invalid. */
  readonly toleratesIndexErrors: boolean;
  /** Called once for each invalid version of a key. Must not throw. @param isFirst  no other key is invalid */
  readonly onInvalid: (error: EtcdError, isFirst: boolean) => void;
}

interface Index<V, K extends Key> {
  readonly name: string;
  readonly valuesOf: Indexes<V, K, string>[string];
  readonly keysByValue: Map<IndexValue, Map<string, KeyValue<V, K>>>;
  /** Remembered, because the program may change a value that it has read. */
  readonly valuesById: Map<string, readonly IndexValue[]>;
}

/** Half of a surrogate pair, which no UTF-8 decodes to. */
const NOT_TEXT = '\ud800';

/** The keys of a replica with their indexes. Each key is either valid or invalid, and only valid ones are indexed. */
export class CachedKeys<V, K extends Key> {
  readonly #options: CachedKeysOptions<V, K>;
  readonly #valid: Map<string, KeyValue<V, K>> = new Map();
  readonly #invalid: Map<string, EtcdError> = new Map();
  readonly #indexes: readonly Index<V, K>[];
  readonly #unreported: [error: EtcdError, isFirst: boolean][] = [];

  /** @throws the error of an index */
  constructor(kvs: readonly KeyValue<V, K>[], options: CachedKeysOptions<V, K>) {
    this.#options = options;
    this.#indexes = Object.entries(options.indexes).map(([name, valuesOf]) => ({
      name,
      valuesOf,
      keysByValue: new Map(),
      valuesById: new Map(),
    }));
    for (const kv of kvs) this.put(this.idOf(kv.key), kv, false);
    this.report();
  }

  /** By id. */
  get valid(): ReadonlyMap<string, KeyValue<V, K>> {
    return this.#valid;
  }

  /** By id. */
  get invalid(): ReadonlyMap<string, EtcdError> {
    return this.#invalid;
  }

  get indexNames(): readonly string[] {
    return this.#indexes.map(({ name }) => name);
  }

  /** A key as a member of a map. Equal bytes have the same id. */
  idOf(key: Key): string {
    if (this.#options.form === 'bytes') return toLatin1(toBytes(key));
    return typeof key === 'string' ? key.toWellFormed() : (textOf(key) ?? NOT_TEXT + toLatin1(key));
  }

  by(name: string, value: IndexValue): readonly KeyValue<V, K>[] {
    const index = this.#indexes.find((each) => each.name === name);
    return [...(index?.keysByValue.get(value)?.values() ?? [])];
  }

  /** @returns whether the key is valid and included @throws the error of an index, unless it is tolerated */
  put(id: string, kv: KeyValue<V, K>, toleratesIndexErrors: boolean = this.#options.toleratesIndexErrors): boolean {
    if (!this.#options.includes(kv)) {
      this.delete(id);
      return false;
    }
    if (isInvalidEntry(kv)) return this.#invalidate(id, kv.error);
    const found: (readonly IndexValue[])[] = [];
    for (const { name, valuesOf } of this.#indexes) {
      let values: IndexValue | readonly IndexValue[];
      try {
        values = valuesOf(kv);
      } catch (cause) {
        if (!toleratesIndexErrors) throw cause;
        const { key, modRevision } = kv;
        const message = `the index ${name} has failed for the value of ${describe(key)}: ${messageOf(cause)}`;
        return this.#invalidate(id, new EtcdError('INVALID_VALUE', message, { key, modRevision, cause }));
      }
      found.push([...new Set([synchronous(values, `the index ${name}`)].flat())]);
    }
    this.#unindex(id);
    this.#invalid.delete(id);
    this.#valid.set(id, kv);
    for (const [at, values] of found.entries()) {
      const { keysByValue, valuesById } = this.#indexes[at]!;
      valuesById.set(id, values);
      for (const value of values) keysByValue.set(value, (keysByValue.get(value) ?? new Map()).set(id, kv));
    }
    return true;
  }

  delete(id: string): void {
    this.#unindex(id);
    this.#valid.delete(id);
    this.#invalid.delete(id);
  }

  /** Reports the keys that have become invalid. To be called after a whole revision, because observers may read. */
  report(): void {
    if (this.#unreported.length === 0) return;
    for (const [error, isFirst] of this.#unreported.splice(0)) this.#options.onInvalid(error, isFirst);
  }

  #invalidate(id: string, error: EtcdError): false {
    const isKnown = this.#invalid.get(id)?.modRevision === error.modRevision;
    if (!isKnown) this.#unreported.push([error, this.#invalid.size === 0]);
    this.delete(id);
    this.#invalid.set(id, error);
    return false;
  }

  #unindex(id: string): void {
    for (const { keysByValue, valuesById } of this.#indexes) {
      for (const value of valuesById.get(id) ?? []) {
        const keys = keysByValue.get(value);
        assert(keys?.has(id) === true, 'an index has a key under each of its values');
        keys.delete(id);
        if (keys.size === 0) keysByValue.delete(value);
      }
      valuesById.delete(id);
    }
  }
}
