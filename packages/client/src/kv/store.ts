import { BinaryReader, BinaryWriter } from '@kontiki/proto';
import { RangeRequestTag } from '@kontiki/proto/tags';
import { CHECKED, COUNT, checkOptions, describe, type KindsOf, refuseSurplus, required } from '../arguments.js';
import { type Method, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { EtcdError } from '../errors.js';
import { Conditions } from '../txn/condition.js';
import {
  DELETE_OPTIONS,
  type DeleteOptions,
  Ops,
  PUT_OPTIONS,
  type PutOptions,
  putFields,
  TOUCH_OPTIONS,
  type TouchOptions,
  touchFields,
} from '../txn/op.js';
import { Txn } from '../txn/txn.js';
import { AS, type CodecOrName, none } from '../typed/codec.js';
import { type DurationWithUnit, TTL } from '../values/duration.js';
import { LEASE, LEASE_OR_KEEP, type LeaseRef } from '../values/ids.js';
import { checkRange, isRange, type Key, type Range, rangeOf, type Target } from '../values/key.js';
import type { KeyValue } from '../values/key-value.js';
import type { ResetEvent } from '../watch/feed.js';
import { type OnCompacted, WATCH_OPTIONS, type WatchOptions } from '../watch/options.js';
import { type RangeCache, REPLICA_OPTIONS, type ReplicaOptions } from '../watch/range-cache.js';
import type { Watch } from '../watch/watch.js';
import { Format, type ValueAs } from '../wire/format.js';
import { READ_OPTIONS, type ReadOptions, writeRange, writeRangeFields } from '../wire/range-request.js';
import type { DeleteResult, PutResult } from '../wire/reader.js';
import type { KeyEvent } from '../wire/watch-response.js';
import { type PutFields, writeDelete, writePut } from '../wire/write-request.js';
import type { Connection } from './connection.js';
import { LIST_OPTIONS, type List, type ListOptions, LOCAL_RANGE, list, RANGE } from './list.js';
import { openReplica } from './open-replica.js';
import { openWatch } from './open-watch.js';
import { writeWithTtl } from './ttl-lease.js';

const NO_OPTIONS = {};
const NO_CONDITION =
  'options must be { ifModRevision: kv.modRevision }, not undefined. To write without a condition, use put';
const WRITE = { isRepeatable: false, hasRevision: true, isLinearizable: true };
const PUT: Method = { path: '/etcdserverpb.KV/Put', ...WRITE };
const DELETE: Method = { path: '/etcdserverpb.KV/DeleteRange', ...WRITE };

/** Options of `get`. */
export interface GetOptions<A extends CodecOrName | undefined = undefined> extends ReadOptions, RequestOptions {
  /** Decodes the value as `'bytes'`, `'json'`, `'none'` (revisions only), or with a codec. */
  readonly as?: A | undefined;
}

/** Options of `put` outside a transaction. */
export interface StorePutOptions extends PutOptions, TtlOptions {}

/** Options of the writes of one key outside a transaction. */
export interface TtlOptions extends RequestOptions {
  /** Time after which the key is deleted, rounded up to whole seconds. The key gets a lease of its own. */
  readonly ttl?: DurationWithUnit | undefined;
}

/** Options of `create`. */
export interface CreateOptions extends TtlOptions {
  /** The lease of the key. */
  readonly lease?: LeaseRef | undefined;
}

/** Options of `update`. */
export interface UpdateOptions extends TtlOptions {
  /** The last known `modRevision`; 0 if the key does not exist. */
  readonly ifModRevision: number;
  /** The lease of the key; `'keep'`: the current one. A key that has a lease needs this option or `ttl`. */
  readonly lease?: LeaseRef | 'keep' | 'none' | undefined;
}

export type CreateResult<V = string, K extends Key = string> =
  { readonly ok: true; readonly revision: number } | { readonly ok: false; readonly current: KeyValue<V, K> };

export type UpdateResult<V = string, K extends Key = string> =
  | { readonly ok: true; readonly revision: number }
  /** The key was changed: its current state; `undefined` if it was deleted. */
  | { readonly ok: false; readonly current: KeyValue<V, K> | undefined };

const GET: KindsOf<GetOptions<CodecOrName>> = { ...REQUEST_OPTIONS, ...READ_OPTIONS, as: AS };
const RANGE_PARTS = { prefix: CHECKED, start: CHECKED, end: CHECKED };
const LISTING = { ...RANGE_PARTS, ...LIST_OPTIONS };
const COUNTING = { ...RANGE_PARTS, ...REQUEST_OPTIONS, ...READ_OPTIONS };
const PUTTING: KindsOf<StorePutOptions> = { ...REQUEST_OPTIONS, ...PUT_OPTIONS, ttl: TTL };
const TOUCHING: KindsOf<TouchOptions & TtlOptions> = { ...REQUEST_OPTIONS, ...TOUCH_OPTIONS, ttl: TTL };
const DELETING: KindsOf<DeleteOptions & RequestOptions> = { ...REQUEST_OPTIONS, ...DELETE_OPTIONS };
const CREATE_OPTIONS: KindsOf<CreateOptions> = { ...REQUEST_OPTIONS, lease: LEASE, ttl: TTL };
const UPDATE: KindsOf<UpdateOptions> = {
  ...REQUEST_OPTIONS,
  ifModRevision: required(COUNT),
  lease: LEASE_OR_KEEP,
  ttl: TTL,
};

/**
 * The keys of a namespace with values of one type. Keys are passed and returned without the prefix of the namespace.
 */
export class Store<V, In = V, K extends Key = string> {
  /** @internal */
  readonly connection: Connection;
  /** @internal */
  readonly format: Format<V, In, K>;

  /** @internal */
  constructor(connection: Connection, format: Format<V, In, K>) {
    this.connection = connection;
    this.format = format;
  }

  /** Operations for a transaction of this or another store: `client.txn().then(() => [users.op.put('a', …)])`. */
  get op(): Ops<V, In, K> {
    return new Ops(this.format);
  }

  /** Conditions for a transaction of this or another store. */
  get when(): Conditions<In, K> {
    return new Conditions(this.format);
  }

  /** Returns `undefined` if the key does not exist. */
  async get<A extends CodecOrName | undefined = undefined>(
    key: Key,
    options: GetOptions<A> = NO_OPTIONS,
  ): Promise<KeyValue<ValueAs<A, V>, K> | undefined> {
    this.format.scope.check(key);
    // Most calls have no options to check.
    if (options !== NO_OPTIONS) checkOptions(options, GET);
    const writer = new BinaryWriter();
    this.format.scope.write(writer, RangeRequestTag.key, key);
    if (options !== NO_OPTIONS) writeRangeFields(writer, options);
    const method = options.serializable ? LOCAL_RANGE : RANGE;
    const message = await this.connection.calls.unary(method, writer.finish(), options);
    return this.format.as(options.as as A).first(message);
  }

  /** Creates the key or replaces its value. Without `lease` or `ttl`, the key no longer has a lease. */
  async put(key: Key, value: In, options: StorePutOptions = NO_OPTIONS): Promise<PutResult<V, K>> {
    this.format.scope.check(key);
    if (options !== NO_OPTIONS) checkOptions(options, PUTTING);
    const fields = putFields(this.format.encode(key, value), options);
    if (!hasTtl(options)) return this.#put(key, fields, options);
    return this.#putWithTtl(key, fields, options);
  }

  /**
   * Puts the key with its current value, which changes its revision. It keeps its lease, unless `lease` or `ttl`
   * is given. `KEY_NOT_FOUND` if the key does not exist.
   */
  async touch(key: Key, options: TouchOptions & TtlOptions = NO_OPTIONS): Promise<PutResult<V, K>> {
    this.format.scope.check(key);
    checkOptions(options, TOUCHING);
    const fields = touchFields(options);
    if (!hasTtl(options)) return this.#put(key, fields, options);
    return this.#putWithTtl(key, fields, options);
  }

  /** Puts a value if the key does not exist. */
  async create(key: Key, value: In, options: CreateOptions = NO_OPTIONS): Promise<CreateResult<V, K>> {
    checkOptions(options, CREATE_OPTIONS);
    if (hasTtl(options)) {
      return writeWithTtl<CreateResult<V, K>>(this.connection, options, {
        key: this.#checkedKey(key, value),
        send: (lease, limits) => this.create(key, value, { ...limits, lease }),
        isWritten: ({ ok }) => ok,
      });
    }
    const { lease, signal, timeout } = options;
    const result = await this.txn()
      .if((t) => [t.missing(key)])
      .then((t) => [t.put(key, value, lease === undefined ? {} : { lease })])
      .else((t) => [t.get(key)])
      .commit({ signal, timeout });
    if (result.succeeded) return { ok: true, revision: result.revision };
    return { ok: false, current: result.results[0].kv! };
  }

  /**
   * Puts a value if the key has not changed since `ifModRevision`.
   *
   * @throws EtcdError `FAILED_PRECONDITION` if the key has a lease, and neither `lease` nor `ttl` is given
   */
  async update(key: Key, value: In, options: UpdateOptions): Promise<UpdateResult<V, K>> {
    if (options === undefined) throw new EtcdError('INVALID_ARGUMENT', NO_CONDITION);
    checkOptions(options, UPDATE);
    const { ifModRevision, lease, signal, timeout } = options;
    if (hasTtl(options)) return this.#updateWithTtl(key, value, options);
    const mustLackLease = lease === undefined && ifModRevision > 0;
    const result = await this.txn()
      .if((t) => [t.mod(key).eq(ifModRevision), ...(mustLackLease ? [t.lease(key).eq(0n)] : [])])
      .then((t) => [t.put(key, value, { lease })])
      // The first read omits an invalid value that the store skips.
      .else((t) => [t.get(key), t.get(key, { as: 'none' })])
      .commit({ signal, timeout });
    if (result.succeeded) return { ok: true, revision: result.revision };
    if (result.results[1].kv?.modRevision !== ifModRevision) return { ok: false, current: result.results[0].kv };
    const remedy = "pass { lease: 'keep' }, a new { ttl }, or { lease: 'none' } to make it permanent";
    throw new EtcdError('FAILED_PRECONDITION', `${describe(key)} has a lease or ttl, and was not updated: ${remedy}`, {
      key,
    });
  }

  /** Deletes a key or a range in one revision. */
  async delete(target: Target, options: DeleteOptions & RequestOptions = NO_OPTIONS): Promise<DeleteResult<V, K>> {
    if (options !== NO_OPTIONS) checkOptions(options, DELETING);
    const writer = new BinaryWriter();
    writeDelete(writer, this.format.scope.spanToDelete(target), options.prevKv ?? false);
    const message = await this.connection.calls.unary(DELETE, writer.finish(), options);
    return this.format.reader.deleted(new BinaryReader(message), message.length);
  }

  /** Lists a range in pages at one revision. */
  list<A extends CodecOrName | undefined = undefined>(query: Range & ListOptions<A>): List<ValueAs<A, V>, K> {
    if (isRange(query)) checkOptions(query, LISTING);
    checkRange(query);
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[1], 'list takes its options inside the range, as in list({ prefix, limit })');
    return list(this.connection.calls, this.format, this.format.scope.span(rangeOf(query)), query);
  }

  /** Number of keys in a range. */
  async count(query: Range & ReadOptions & RequestOptions): Promise<number> {
    if (isRange(query)) checkOptions(query, COUNTING);
    checkRange(query);
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[1], 'count takes its options inside the range, as in count({ prefix, revision })');
    const writer = new BinaryWriter();
    const { revision, serializable } = query;
    writeRange(writer, this.format.scope.span(rangeOf(query)), { revision, serializable, countOnly: true });
    const message = await this.connection.calls.unary(serializable ? LOCAL_RANGE : RANGE, writer.finish(), query);
    return this.format.reader.range(new BinaryReader(message), message.length).count;
  }

  /** A transaction: conditions and operations in one revision. */
  txn(): Txn<V, In, K> {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[0], 'txn takes no options. Pass signal and timeout to commit');
    return new Txn(this.connection.calls, this.format, { conditions: [], success: [], failure: [] });
  }

  /** Watches a key or a range, from the next revision or from a given one. */
  watch<A extends CodecOrName | undefined = undefined, C extends OnCompacted = 'throw'>(
    target: Target,
    options: WatchOptions<A, C> = NO_OPTIONS,
  ): Watch<KeyEvent<ValueAs<A, V>, K> | (C extends 'resync' ? ResetEvent<ValueAs<A, V>, K> : never)> {
    checkOptions(options, WATCH_OPTIONS);
    return openWatch(this, this.format.scope.span(target), options);
  }

  /** Reads a range and keeps a copy in memory up to date with a watch. */
  async replica<A extends CodecOrName | undefined = undefined, Name extends string = never>(
    target: Range,
    options: ReplicaOptions<A, ValueAs<A, V>, K, Name> = NO_OPTIONS,
  ): Promise<RangeCache<ValueAs<A, V>, K, Name>> {
    checkRange(target);
    checkOptions(options, REPLICA_OPTIONS);
    return openReplica(this, target, options);
  }

  /** Reads any key, whatever the codec makes of it. With its value, because a server may otherwise omit the lease. */
  async #getRaw(key: Key, options: RequestOptions): Promise<KeyValue<unknown, Uint8Array> | undefined> {
    const format = new Format<unknown, never, Uint8Array>(
      this.format.scope.nested<Uint8Array>('', 'bytes'),
      none,
      'throw',
    );
    const writer = new BinaryWriter();
    format.scope.write(writer, RangeRequestTag.key, key);
    return format.reader.first(await this.connection.calls.unary(RANGE, writer.finish(), options));
  }

  /** Rejects invalid arguments before a lease is granted for them. @returns the key with its prefix */
  #checkedKey(key: Key, value: In): Uint8Array {
    this.op.put(key, value);
    return this.format.scope.full(key);
  }

  #putWithTtl(key: Key, fields: PutFields, options: TtlOptions): Promise<PutResult<V, K>> {
    return writeWithTtl(this.connection, options, {
      key: this.format.scope.full(key),
      currentLease: async (limits) => (await this.#getRaw(key, limits))?.lease,
      send: (lease, limits) => this.#put(key, { ...fields, lease }, limits),
    });
  }

  #updateWithTtl(key: Key, value: In, options: UpdateOptions): Promise<UpdateResult<V, K>> {
    const { ifModRevision } = options;
    return writeWithTtl<UpdateResult<V, K>>(this.connection, options, {
      key: this.#checkedKey(key, value),
      currentLease: async (limits) => {
        const current = await this.#getRaw(key, limits);
        return current?.modRevision === ifModRevision ? current.lease : undefined;
      },
      send: (lease, limits) => this.update(key, value, { ...limits, ifModRevision, lease }),
      isWritten: ({ ok }) => ok,
    });
  }

  async #put(key: Key, fields: PutFields, options: RequestOptions): Promise<PutResult<V, K>> {
    const writer = new BinaryWriter();
    writePut(writer, this.format.scope, key, fields);
    const message = await this.connection.calls.unary(PUT, writer.finish(), options);
    return this.format.reader.put(new BinaryReader(message), message.length);
  }
}

function hasTtl({ ttl, lease }: TtlOptions & { readonly lease?: unknown }): boolean {
  if (ttl === undefined || lease === undefined) return ttl !== undefined;
  throw new EtcdError('INVALID_ARGUMENT', 'a ttl gives the key a lease of its own: pass either ttl or lease');
}
