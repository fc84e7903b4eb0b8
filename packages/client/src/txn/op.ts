import type { BinaryReader, BinaryWriter } from '@kontiki/proto';
import { RequestOpTag } from '@kontiki/proto/tags';
import { COUNT, check, checkOptions, FLAG, type Kind, type KindsOf, made } from '../arguments.js';
import { AS, type CodecOrName } from '../typed/codec.js';
import { idOf, LEASE_OR_KEEP, type LeaseRef } from '../values/ids.js';
import type { Key, Target } from '../values/key.js';
import type { KeyValue } from '../values/key-value.js';
import type { Format, ValueAs } from '../wire/format.js';
import {
  FILTER_OPTIONS,
  type FilterOptions,
  READ_OPTIONS,
  type ReadOptions,
  SORT,
  type Sort,
  writeRange,
} from '../wire/range-request.js';
import type { DeleteResult, PutResult, RangeResult } from '../wire/reader.js';
import { type PutFields, writeDelete, writePut } from '../wire/write-request.js';

/** An operation of a transaction, with the type of its result. */
export interface Op<out Result = unknown> {
  /** Whether it changes nothing. @internal */
  readonly isRead: boolean;
  /** Writes the fields of a RequestOp. @internal */
  readonly write: (writer: BinaryWriter) => void;
  /** Reads the response inside its ResponseOp. It must not throw if the transaction has written. @internal */
  readonly read: (reader: BinaryReader, length: number, hasWritten: boolean) => Result;
}

/** Result of a `get` in a transaction. `kv` is the first key. */
export interface GetResult<V = string, K extends Key = string> extends RangeResult<V, K> {
  readonly kv: KeyValue<V, K> | undefined;
}

/** Options of a `get` in a transaction. */
export interface GetStepOptions<A extends CodecOrName | undefined = undefined> extends ReadOptions, FilterOptions {
  /** Decodes values as `'bytes'`, `'json'`, `'none'` (keys only), or with a codec. */
  readonly as?: A | undefined;
  /** Maximum number of keys. */
  readonly limit?: number | undefined;
  /** Default: by key, ascending. */
  readonly sort?: Sort | undefined;
}

/** Options of a put. */
export interface PutOptions {
  /** The lease of the key. Default `'none'`; `'keep'`: the current one, which requires that the key exists. */
  readonly lease?: LeaseRef | 'keep' | 'none' | undefined;
  /** Return the previous key-value. */
  readonly prevKv?: boolean | undefined;
}

/** Options of `touch`. */
export interface TouchOptions {
  /** The new lease of the key. Default `'keep'`: the current one; `'none'` removes it, which also ends a TTL. */
  readonly lease?: LeaseRef | 'keep' | 'none' | undefined;
  readonly prevKv?: boolean | undefined;
}

/** Options of a delete. */
export interface DeleteOptions {
  /** Return the deleted key-values. */
  readonly prevKv?: boolean | undefined;
}

const GET_STEP_OPTIONS: KindsOf<GetStepOptions<CodecOrName>> = {
  ...READ_OPTIONS,
  ...FILTER_OPTIONS,
  as: AS,
  limit: COUNT,
  sort: SORT,
};
export const PUT_OPTIONS: KindsOf<PutOptions> = { lease: LEASE_OR_KEEP, prevKv: FLAG };
export const TOUCH_OPTIONS: KindsOf<TouchOptions> = { lease: LEASE_OR_KEEP, prevKv: FLAG };
export const DELETE_OPTIONS: KindsOf<DeleteOptions> = { prevKv: FLAG };
const TXN = made('a transaction: what client.txn() begins', 'toOp');

/** An operation, as the example makes one. */
export function stepKind(example: string): Kind {
  const sentAtOnce = 'A call such as client.put() is sent at once, outside the transaction';
  return {
    ...made(`a step such as ${example}`, 'read'),
    hint: (value) => (value instanceof Promise ? sentAtOnce : undefined),
  };
}

/** Operations on the keys of a store. They run in order, and each sees the effects of the earlier ones. */
export class Ops<V, In, K extends Key> {
  readonly #format: Format<V, In, K>;

  constructor(format: Format<V, In, K>) {
    this.#format = format;
  }

  /** Reads a key or a range. */
  get<A extends CodecOrName | undefined = undefined>(
    target: Target,
    options: GetStepOptions<A> = {},
  ): Op<GetResult<ValueAs<A, V>, K>> {
    checkOptions(options, GET_STEP_OPTIONS);
    const span = this.#format.scope.span(target);
    const reader = this.#format.as(options.as as A);
    return {
      isRead: true,
      write: (writer) => {
        writeRange(writer.tag(RequestOpTag.requestRange).fork(), span, options);
        writer.join();
      },
      read: (wire, length, hasWritten) => {
        const { kvs, count, more } = (hasWritten ? reader.afterWrite() : reader).range(wire, length);
        return { kv: kvs[0], kvs, count, more };
      },
    };
  }

  /** Creates the key or replaces its value. Without `lease`, the key no longer has one. */
  put(key: Key, value: In, options: PutOptions = {}): Op<PutResult<V, K>> {
    this.#format.scope.check(key);
    checkOptions(options, PUT_OPTIONS);
    return this.#put(key, putFields(this.#format.encode(key, value), options));
  }

  /** Puts the key with its current value: changes its revision, and with `lease` its lease. The key must exist. */
  touch(key: Key, options: TouchOptions = {}): Op<PutResult<V, K>> {
    this.#format.scope.check(key);
    checkOptions(options, TOUCH_OPTIONS);
    return this.#put(key, touchFields(options));
  }

  /** Deletes a key or a range. */
  delete(target: Target, options: DeleteOptions = {}): Op<DeleteResult<V, K>> {
    checkOptions(options, DELETE_OPTIONS);
    const { scope, reader } = this.#format;
    const span = scope.spanToDelete(target);
    return {
      isRead: false,
      write: (writer) => {
        writeDelete(writer.tag(RequestOpTag.requestDeleteRange).fork(), span, options.prevKv ?? false);
        writer.join();
      },
      read: (wire, length) => reader.deleted(wire, length),
    };
  }

  /** A nested transaction. Its conditions are evaluated before any operation runs. */
  txn<Result>(inner: { toOp(): Op<Result> }): Op<Result> {
    check('inner', inner, TXN);
    return inner.toOp();
  }

  #put(key: Key, fields: PutFields): Op<PutResult<V, K>> {
    const { scope, reader } = this.#format;
    return {
      isRead: false,
      write: (writer) => {
        writePut(writer.tag(RequestOpTag.requestPut).fork(), scope, key, fields);
        writer.join();
      },
      read: (wire, length) => reader.put(wire, length),
    };
  }
}

export function touchFields({ lease = 'keep', prevKv }: TouchOptions): PutFields {
  return putFields(undefined, { lease, prevKv });
}

export function putFields(value: PutFields['value'], { lease, prevKv = false }: PutOptions): PutFields {
  return { value, lease: lease === 'keep' ? lease : idOf(lease), prevKv };
}
