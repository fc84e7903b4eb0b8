import type { CallOptions, DiskRaftNodeOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { startRaftNode } from '../node/start-node.js';
import { invalid } from '../options.js';
import { DATA, LevelStateMachine, type LevelStore } from './level-state-machine.js';
import { RaftLevelIterator } from './raft-level-iterator.js';
import { encodeWrite, type Pair, type Requirement } from './write.js';

export interface RaftLevelOptions<K, V> extends Omit<DiskRaftNodeOptions<boolean>, 'stateMachine'> {
  /**
   * Persistent, empty at the first start, and for this member alone: nothing else may write to it. Its `keyEncoding` and `valueEncoding` are
   * those of the database, and must be the same on all members.
   */
  readonly store: LevelStore<K, V>;
}

export type BatchOperation<K, V> =
  | { readonly type: 'put'; readonly key: K; readonly value: V }
  | { readonly type: 'del'; readonly key: K };

/** A key has this value, compared in its encoded form, where undefined means that it is absent; or it exists, or does not. */
export type Condition<K, V> =
  | { readonly key: K; readonly value: V | undefined }
  | { readonly key: K; readonly exists: boolean };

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

/** The stores of members that start or run. */
const storesInUse: WeakSet<object> = new WeakSet();

/**
 * Starts a member whose state is a `level` database.
 *
 * @throws as `startRaftNode`; the error of the store. The store is closed then, unless another member uses it
 */
export async function startRaftLevel<K = string, V = string>(
  options: RaftLevelOptions<K, V>,
): Promise<RaftLevel<K, V>> {
  const store = options?.store;
  if (typeof store?.sublevel !== 'function')
    throw invalid('store must be an abstract-level database, such as new Level(path)');
  const isShared = storesInUse.has(store);
  storesInUse.add(store);
  try {
    return await startOn(store, options);
  } catch (error) {
    if (isShared) throw error;
    storesInUse.delete(store);
    // The error of the start says more than one of the store.
    await store.close().catch(() => {});
    throw error;
  }
}

async function startOn<K, V>(store: LevelStore<K, V>, options: RaftLevelOptions<K, V>): Promise<RaftLevel<K, V>> {
  if (store.supports.implicitSnapshots !== true) {
    throw invalid(
      'the iterators of the store must read from a snapshot (supports.implicitSnapshots), as from abstract-level 3 on',
    );
  }
  const stateMachine = new LevelStateMachine(store as unknown as LevelStore<Uint8Array, Uint8Array>);
  return new RaftLevel(await startRaftNode({ ...options, stateMachine }), store);
}

/**
 * A replicated database. Each call may be made on any member, and is linearizable. Writes reject like `RaftNode.propose`, reads like
 * `RaftNode.read`.
 */
export class RaftLevel<K = string, V = string> {
  /** For members, leadership, snapshots and monitoring. */
  readonly node: Omit<RaftNode<boolean>, 'propose'>;
  readonly #node: RaftNode<boolean>;
  readonly #propose: RaftNode<boolean>['propose'];
  readonly #store: LevelStore<K, V>;
  readonly #data: LevelStore<K, V>;

  /** @internal Use {@link startRaftLevel}. */
  constructor(node: RaftNode<boolean>, store: LevelStore<K, V>) {
    this.node = node;
    this.#node = node;
    this.#propose = node.propose.bind(node);
    // Types do not stop JavaScript, and a committed command that is no write would stop every member at every start.
    node.propose = () =>
      Promise.reject(new TypeError('a replicated database takes no commands: use put, del or batch'));
    this.#store = store;
    const encodings = { keyEncoding: store.keyEncoding(), valueEncoding: store.valueEncoding() };
    this.#data = store.sublevel<K, V>(DATA, encodings) as unknown as LevelStore<K, V>;
  }

  /** @returns undefined if the key is absent */
  async get(key: K, options?: CallOptions): Promise<V | undefined> {
    checkCallOptions(options);
    return this.#read(() => this.#data.get(key), options);
  }

  /** Reads all keys from one state. */
  async getMany(keys: readonly K[], options?: CallOptions): Promise<(V | undefined)[]> {
    checkCallOptions(options);
    return this.#read(() => this.#data.getMany([...keys]), options);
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
    checkNames(options, ['signal', 'sync', 'conditions']);
    if (!Array.isArray(operations)) throw new TypeError('batch needs an array of operations');
    const requirements = (options.conditions ?? []).map((condition) => this.#requirementOf(condition));
    const changes = operations.map((operation) => this.#changeOf(operation));
    return this.#propose(encodeWrite({ requirements, changes }), options);
  }

  iterator(options: RangeOptions<K> = {}): RaftLevelIterator<[K, V]> {
    return new RaftLevelIterator(this.#read(() => this.#data.iterator(options), options));
  }

  keys(options: RangeOptions<K> = {}): RaftLevelIterator<K> {
    return new RaftLevelIterator(this.#read(() => this.#data.keys(options), options));
  }

  values(options: RangeOptions<K> = {}): RaftLevelIterator<V> {
    return new RaftLevelIterator(this.#read(() => this.#data.values(options), options));
  }

  /** Closes the member, and then the store. */
  async close(): Promise<void> {
    await this.#node.close();
    storesInUse.delete(this.#store);
    await this.#store.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #read<T>(query: () => T, options: CallOptions | undefined): Promise<Awaited<T>> {
    // A sublevel that is still opening would take its view later, possibly in the middle of a restore.
    if (this.#data.status === 'opening') await this.#data.open({ passive: true });
    return await this.#node.read(query, options);
  }

  #changeOf(operation: BatchOperation<K, V>): Pair {
    checkNames(operation, ['type', 'key', 'value']);
    const { type, key } = operation;
    if (type !== 'put' && type !== 'del')
      throw new TypeError(`the type of an operation must be put or del, not ${type}`);
    return { key: this.#encodeKey(key), value: type === 'put' ? this.#encodeValue(operation.value) : undefined };
  }

  #requirementOf(condition: Condition<K, V>): Requirement {
    const key = this.#encodeKey(condition.key);
    if ('value' in condition && !('exists' in condition)) {
      return { key, value: condition.value === undefined ? undefined : this.#encodeValue(condition.value) };
    }
    if ('value' in condition || typeof condition.exists !== 'boolean') {
      throw new TypeError('a condition must have either a value, or exists: true or false');
    }
    return { key, value: condition.exists || undefined };
  }

  #encodeKey(key: K): Uint8Array {
    return bytesOf(this.#store.keyEncoding().encode(present(key, 'key')));
  }

  #encodeValue(value: V): Uint8Array {
    return bytesOf(this.#store.valueEncoding().encode(present(value, 'value')));
  }
}

function present<T>(value: T, name: string): T {
  if (value === undefined || value === null) throw new TypeError(`a ${name} must not be ${value}`);
  return value;
}

function bytesOf(encoded: unknown): Uint8Array {
  if (encoded instanceof Uint8Array) return encoded;
  if (typeof encoded === 'string') return Buffer.from(encoded);
  throw new TypeError(`the encoding of the store must return text or bytes, not ${typeof encoded}`);
}

/** `sync` is what every write does. */
function checkCallOptions(options: CallOptions = {}): void {
  checkNames(options, ['signal', 'sync']);
}

/** Options of `level` that were ignored, such as an encoding or a sublevel, would store other data than the caller means. */
function checkNames(options: object, names: readonly string[]): void {
  for (const name in options) {
    if (!names.includes(name))
      throw new TypeError(`a replicated database does not support ${name}, but ${names.join(', ')}`);
  }
}
