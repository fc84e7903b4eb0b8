import { ArgumentChecker, type OptionTable } from '@kontiki/std';
import type { AbstractIteratorOptions } from 'abstract-level';
import type { CallOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { invalid } from '../options.js';
import type { ByteEntry } from './checked-cursor.js';
import { bytesOf, type Condition, decode, type Encoding, encode, requirementOf } from './encodings.js';
import { type LevelMember, type RaftLevelOptions, startLevelMember, type WithInlineStore } from './level-member.js';
import type { LevelSession } from './level-session.js';
import { RaftLevelIterator } from './raft-level-iterator.js';
import type { LevelStore } from './store-layout.js';
import { encodeWrite, type Pair } from './write.js';

export type BatchOperation<K, V> =
  { readonly type: 'put'; readonly key: K; readonly value: V } | { readonly type: 'del'; readonly key: K };

export interface BatchOptions<K, V> extends CallOptions {
  /** The batch is written only if all of them hold. */
  readonly conditions?: readonly Condition<K, V>[];
}

export interface RangeOptions<K> extends CallOptions {
  readonly gt?: K;
  readonly gte?: K;
  readonly lt?: K;
  readonly lte?: K;
  readonly reverse?: boolean;
  readonly limit?: number;
}

const ITERATOR_OPTIONS: OptionTable = {
  ...{ gt: true, gte: true, lt: true, lte: true, reverse: true, limit: true, signal: true, keys: true, values: true },
  ...{ keyEncoding: true, valueEncoding: true, highWaterMarkBytes: true, fillCache: true },
};

/** Options of `level` that were ignored, such as an encoding or a sublevel, would store other data than the caller means. */
const checker = new ArgumentChecker((message) => new TypeError(message));

/**
 * Starts a member whose state is a `level` database.
 *
 * @throws as `startRaftNode`; RaftError CORRUPT; the error of the store. The store is closed then, unless another member uses it
 */
export function startRaftLevel<K = string, V = string>(
  options: WithInlineStore<RaftLevelOptions<K, V>, K, V>,
): Promise<RaftLevel<K, V>>;
export function startRaftLevel<K = string, V = string>(options: RaftLevelOptions<K, V>): Promise<RaftLevel<K, V>>;
export async function startRaftLevel<K, V>(given: object): Promise<RaftLevel<K, V>> {
  const options = given as RaftLevelOptions<K, V>;
  if (Object(options).exclusive) {
    throw invalid('startRaftLevel has no exclusive mode: use ReplicatedLevel of @kontiki/raft/abstract-level');
  }
  return new RaftLevel(await startLevelMember(options), options.store);
}

/**
 * A replicated database. Each call may be made on any member, and is linearizable unless `localReads` is set. Writes
 * apply in the order of their calls. They reject like `RaftNode.propose`, reads like `RaftNode.read`.
 */
export class RaftLevel<K = string, V = string> {
  /** For members, leadership, snapshots and monitoring. */
  readonly node: Omit<RaftNode<boolean>, 'propose'>;
  readonly #member: LevelMember;
  readonly #session: LevelSession;
  /** Only for its encodings. */
  readonly #store: LevelStore<K, V>;

  /** @internal Use {@link startRaftLevel}. */
  constructor(member: LevelMember, store: LevelStore<K, V>) {
    this.node = member.node;
    this.#member = member;
    this.#session = member.openSession();
    this.#store = store;
  }

  /** @returns undefined if the key is absent */
  async get(key: K, options?: CallOptions): Promise<V | undefined> {
    return (await this.getMany([key], options))[0];
  }

  /** Reads all keys from one state. */
  async getMany(keys: readonly K[], options?: CallOptions): Promise<(V | undefined)[]> {
    checkCallOptions(options);
    const encoded = Array.from(keys, (key) => Buffer.from(this.#encodeKey(key)));
    const values = await this.#session.read((store) => store.getMany(encoded), options);
    return values.map((value) => value && decode(this.#store.valueEncoding(), value));
  }

  async put(key: K, value: V, options?: CallOptions): Promise<void> {
    checkCallOptions(options);
    await this.batch([{ type: 'put', key, value }], options);
  }

  async del(key: K, options?: CallOptions): Promise<void> {
    checkCallOptions(options);
    await this.batch([{ type: 'del', key }], options);
  }

  /** Makes all operations, or none. @returns false if a condition does not hold */
  async batch(operations: readonly BatchOperation<K, V>[], options: BatchOptions<K, V> = {}): Promise<boolean> {
    checker.options('batch', options, { signal: true, sync: true, conditions: true });
    if (!Array.isArray(operations)) throw new TypeError('batch needs an array of operations');
    const requirements = (options.conditions ?? []).map((condition) =>
      requirementOf(condition, this.#store.keyEncoding(), this.#store.valueEncoding()),
    );
    const changes = operations.map((operation) => this.#changeOf(operation));
    return this.#session.write(encodeWrite({ requirements, changes }), options);
  }

  iterator(options: RangeOptions<K> = {}): RaftLevelIterator<[K, V]> {
    return this.#iterate(options, (key, value) => [key, value]);
  }

  keys(options: RangeOptions<K> = {}): RaftLevelIterator<K> {
    return this.#iterate({ ...options, keys: true, values: false }, (key) => key);
  }

  values(options: RangeOptions<K> = {}): RaftLevelIterator<V> {
    return this.#iterate({ ...options, keys: false, values: true }, (_, value) => value);
  }

  /** Closes the member, and then the store. */
  async close(): Promise<void> {
    await this.#member.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #iterate<Item>(
    options: RangeOptions<K> & AbstractIteratorOptions<K, V>,
    itemOf: (key: K, value: V) => Item,
  ): RaftLevelIterator<Item> {
    checker.options('an iterator', options, ITERATOR_OPTIONS);
    const keys = this.#store.keyEncoding(options.keyEncoding as never) as Encoding<K>;
    const values = this.#store.valueEncoding(options.valueEncoding as never) as Encoding<V>;
    const opened = this.#session.read((store) => {
      const [gt, gte, lt, lte] = (['gt', 'gte', 'lt', 'lte'] as const).map((name) =>
        name in options ? bytesOf(keys.encode(options[name] as K)) : undefined,
      );
      return store.cursor({ ...options, gt, gte, lt, lte });
    }, options);
    const decodeEntry = ([key, value]: ByteEntry): Item =>
      itemOf(
        (options.keys === false ? undefined : decode(keys, key)) as K,
        (options.values === false ? undefined : decode(values, value)) as V,
      );
    return new RaftLevelIterator(opened, decodeEntry, options);
  }

  #changeOf(operation: BatchOperation<K, V>): Pair {
    checker.options('an operation', operation, { type: true, key: true, value: true });
    const { type, key } = operation;
    if (type !== 'put' && type !== 'del')
      throw new TypeError(`the type of an operation must be put or del, not ${type}`);
    return { key: this.#encodeKey(key), value: type === 'put' ? this.#encodeValue(operation.value) : undefined };
  }

  #encodeKey(key: K): Uint8Array {
    return encode(this.#store.keyEncoding(), key, 'key');
  }

  #encodeValue(value: V): Uint8Array {
    return encode(this.#store.valueEncoding(), value, 'value');
  }
}

/** `sync` is what every write does. */
function checkCallOptions(options: CallOptions = {}): void {
  checker.options('a replicated database', options, { signal: true, sync: true });
}
