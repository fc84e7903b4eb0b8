import {
  type AbstractBatchOperation,
  type AbstractDatabaseOptions,
  AbstractLevel,
  type AbstractResource,
} from 'abstract-level';
import { RaftError } from '../errors.js';
import type { ByteRange } from '../level/checked-cursor.js';
import type { CheckedStore } from '../level/checked-store.js';
import { bufferOf, type Condition, levelError, requirementOf } from '../level/encodings.js';
import { checkStore, type LevelMember, type RaftLevelOptions, startLevelMember } from '../level/level-member.js';
import { CHUNK_ENTRIES } from '../level/store-layout.js';
import { encodeWrite, type Pair, type Requirement } from '../level/write.js';
import { OPTION_NAMES } from '../node/check-options.js';
import type { CallOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { ReplicatedIterator } from './replicated-iterator.js';

/** The encodings default to those of the store. */
export interface ReplicatedLevelOptions<K, V>
  extends RaftLevelOptions<K, V>,
    Pick<AbstractDatabaseOptions<K, V>, 'keyEncoding' | 'valueEncoding'> {}

/** An operation of a `change` event. It is not decoded, and its key includes the prefix of its sublevel. */
export type ReplicatedChange =
  | { readonly type: 'put'; readonly key: Buffer; readonly value: Buffer }
  | { readonly type: 'del'; readonly key: Buffer };

type Sublevel = NonNullable<AbstractBatchOperation<unknown, unknown, unknown>['sublevel']>;

/** Carries the conditions of `batchIf` through `AbstractLevel.batch`, which runs hooks and emits events. */
const REQUIREMENTS: unique symbol = Symbol('requirements');
class UnmetCondition extends Error {}

interface WriteOptions extends CallOptions {
  readonly [REQUIREMENTS]?: readonly Requirement[];
}

const MANIFEST = {
  encodings: { buffer: true },
  has: true,
  implicitSnapshots: true,
  // These cannot wait for the leader.
  explicitSnapshots: false,
  getSync: false,
  events: { change: true, restore: true },
} as const;

/**
 * An `abstract-level` database that is a member of a cluster. Each call may be made on any member, and all but `clear`
 * are linearizable. Writes reject like `RaftNode.propose`, reads like `RaftNode.read`.
 *
 * Every member emits `change` with the {@link ReplicatedChange}s of each write, in the order of the log, and `restore` if
 * it has received a snapshot instead.
 */
export class ReplicatedLevel<K = string, V = string> extends AbstractLevel<string | Buffer | Uint8Array, K, V> {
  readonly #options: RaftLevelOptions<K, V>;
  readonly #calls: Set<Promise<void>> = new Set();
  #member: LevelMember | undefined;
  /** Resolves when all reads so far have chosen their state. Later writes wait, so that those reads do not see them. */
  #reads: Promise<void> = Promise.resolve();

  constructor(options: ReplicatedLevelOptions<K, V>) {
    const store = checkStore(options);
    const { keyEncoding = store.keyEncoding(), valueEncoding = store.valueEncoding(), ...memberOptions } = options;
    // `AbstractLevel` passes them to the hook `postopen`.
    const others = Object.entries(options).filter(([name]) => name !== 'store' && !OPTION_NAMES.includes(name));
    super(
      { ...MANIFEST, permanence: store.supports.permanence },
      { ...Object.fromEntries(others), keyEncoding, valueEncoding },
    );
    this.#options = memberOptions;
    // `_close` is not called for a database that is closed before it begins to open.
    const resource = { close: () => store.close() } as AbstractResource;
    this.attachResource(resource);
    this.once('opening', () => this.detachResource(resource));
  }

  /** For members, leadership, snapshots and monitoring. Each open starts a new one; throws before the first. */
  get node(): Omit<RaftNode<boolean>, 'propose'> {
    if (this.#member !== undefined) return this.#member.node;
    throw levelError('LEVEL_DATABASE_NOT_OPEN', 'the member has not started: await db.open() first');
  }

  /** Like `batch`, if all conditions hold when the write is applied. @returns whether they did */
  async batchIf<Key = K, Value = V>(
    conditions: readonly (Condition<K, V> | (Condition<unknown, unknown> & { readonly sublevel: Sublevel }))[],
    operations: AbstractBatchOperation<this, Key, Value>[],
    options: CallOptions = {},
  ): Promise<boolean> {
    const requirements = conditions.map((condition): Requirement => {
      const level = ('sublevel' in condition ? condition.sublevel : this) as Sublevel;
      const { key, value } = requirementOf<unknown, unknown>(condition, level.keyEncoding(), level.valueEncoding());
      return { key: level.prefixKey(key, 'view'), value };
    });
    const writeOptions: WriteOptions = { ...options, [REQUIREMENTS]: requirements };
    try {
      await this.batch(operations, writeOptions as object);
      // `batch` does not pass an empty list on.
      if (operations.length === 0) await this._batch([], writeOptions);
      return true;
    } catch (error) {
      if (error instanceof UnmetCondition) return false;
      throw error;
    }
  }

  /** @internal */
  async _open(): Promise<void> {
    // In microtasks, so that the error of a listener is the program's own uncaught one.
    this.#member = await startLevelMember(this.#options, {
      onChange: (changes) => {
        if (this.listenerCount('change') > 0) queueMicrotask(() => this.emit('change', changes.map(changeOf)));
      },
      onRestore: () => queueMicrotask(() => this.emit('restore')),
    });
  }

  /** @internal */
  async _close(): Promise<void> {
    await Promise.all(this.#calls);
    await this.#member!.close();
  }

  /** @internal */
  async _get(key: Buffer, options: CallOptions): Promise<Buffer | undefined> {
    return (await this._getMany([key], options))[0];
  }

  /** @internal */
  async _getMany(keys: Buffer[], options: CallOptions): Promise<(Buffer | undefined)[]> {
    const copies = keys.map((key) => Buffer.from(key));
    return (await this.#read((store) => store.getMany(copies), options)).map((value) => value && bufferOf(value));
  }

  /** @internal */
  async _has(key: Buffer, options: CallOptions): Promise<boolean> {
    return (await this._hasMany([key], options))[0]!;
  }

  /** @internal */
  _hasMany(keys: Buffer[], options: CallOptions): Promise<boolean[]> {
    const copies = keys.map((key) => Buffer.from(key));
    return this.#read((store) => store.hasMany(copies), options);
  }

  /** @internal */
  _iterator(options: ByteRange): ReplicatedIterator {
    return new ReplicatedIterator(
      this,
      options,
      this.#read((store) => store.cursor(options)),
    );
  }

  /** @internal */
  _put(key: Buffer, value: Buffer, options: WriteOptions): Promise<void> {
    return this._batch([{ type: 'put', key, value }], options);
  }

  /** @internal */
  _del(key: Buffer, options: WriteOptions): Promise<void> {
    return this._batch([{ type: 'del', key }], options);
  }

  /** @internal */
  _batch(operations: readonly ReplicatedChange[], options: WriteOptions): Promise<void> {
    const changes = operations.map((each) => ({ key: each.key, value: each.type === 'put' ? each.value : undefined }));
    return this.#track(this.#write(changes, options));
  }

  /** @internal */
  _clear(options: ByteRange & CallOptions & { readonly limit: number }): Promise<void> {
    return this.#track(this.#clear(options));
  }

  /** Deletes the keys of one state in batches, as LevelDB's `clear` does. So no command or event has an unlimited size. */
  async #clear(options: ByteRange & CallOptions & { readonly limit: number }): Promise<void> {
    const cursor = await this.#read((store) => store.cursor({ ...options, values: false }), options);
    try {
      for (let remaining = options.limit < 0 ? Number.POSITIVE_INFINITY : options.limit; remaining > 0; ) {
        const entries = await cursor.nextv(Math.min(remaining, CHUNK_ENTRIES));
        if (entries.length === 0) return;
        await this.#write(
          entries.map(([key]) => ({ key, value: undefined })),
          options,
        );
        remaining -= entries.length;
      }
    } finally {
      await cursor.close();
    }
  }

  async #write(changes: readonly Pair[], options: WriteOptions): Promise<void> {
    if ('conditions' in options) throw levelError('LEVEL_NOT_SUPPORTED', 'pass conditions to batchIf');
    const requirements = options[REQUIREMENTS] ?? [];
    const command = encodeWrite({ requirements, changes });
    await this.#reads;
    try {
      if (await this.#member!.write(command, options)) return;
    } catch (error) {
      // The write is applied, and without conditions it has only one possible result.
      if (requirements.length === 0 && error instanceof RaftError && error.code === 'RESULT_UNKNOWN') return;
      throw error;
    }
    throw new UnmetCondition();
  }

  #read<T>(query: (store: CheckedStore) => Promise<T>, options?: CallOptions): Promise<T> {
    const result = this.#track(this.#member!.read(query, options));
    this.#reads = Promise.allSettled([this.#reads, result]).then(() => {});
    return result;
  }

  /** Makes `close` wait for a call. */
  #track<T>(call: Promise<T>): Promise<T> {
    const end = (): void => void this.#calls.delete(ended);
    const ended = call.then(end, end);
    this.#calls.add(ended);
    return call;
  }
}

/** Copies the bytes, which belong to the log. */
function changeOf({ key, value }: Pair): ReplicatedChange {
  return value === undefined
    ? { type: 'del', key: Buffer.from(key) }
    : { type: 'put', key: Buffer.from(key), value: Buffer.from(value) };
}
