import { warnOnce } from '@kontiki/std';
import {
  type AbstractBatchOperation,
  type AbstractDatabaseHooks,
  AbstractLevel,
  type AbstractOpenOptions,
  type AbstractResource,
} from 'abstract-level';
import type { ByteRange } from '../level/checked-cursor.js';
import type { CheckedStore } from '../level/checked-store.js';
import { bufferOf, CONDITION_FIELDS, type Condition, levelError, requirementOf } from '../level/encodings.js';
import type { ExclusiveLock } from '../level/exclusive-lock.js';
import { checkStore, type LevelMember, startLevelMember, type WithInlineStore } from '../level/level-member.js';
import { ignoreUnknownResult, type LevelSession } from '../level/level-session.js';
import type { ChangeListener } from '../level/level-state-machine.js';
import { encodeWrite, type Pair, type Requirement } from '../level/write.js';
import type { CallOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import { abortDeferredCalls } from './abort-deferred-calls.js';
import {
  checkOperation,
  checkRangeOptions,
  checkReadOptions,
  checkSpelling,
  type ReplicatedLevelOptions,
  splitOptions,
} from './options.js';
import { ReplicatedIterator } from './replicated-iterator.js';
import { StandbyDeadline } from './standby-deadline.js';
import { useStrictEncodings } from './strict-encodings.js';
import { useSublevelOption } from './sublevel-option.js';

/** An operation of a `change` event. It is not decoded, and its key includes the prefix of its sublevel. */
export type ReplicatedChange =
  | { readonly type: 'put'; readonly key: Buffer; readonly value: Buffer }
  | { readonly type: 'del'; readonly key: Buffer };

type Sublevel = NonNullable<AbstractBatchOperation<unknown, unknown, unknown>['sublevel']>;

const FIELDS = { ...CONDITION_FIELDS, sublevel: true } as const;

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
  events: { change: true, restore: true, standby: true, deposed: true },
} as const;

interface Events {
  /** A write of any member was applied here. */
  change: (operations: ReplicatedChange[]) => void;
  /** The member has received a snapshot instead of changes. */
  restore: () => void;
  /** The member of an exclusive instance has started, so `node` can be used. */
  standby: () => void;
  /** An exclusive instance has lost its role for good. Its calls reject with this error. */
  deposed: (error: Error) => void;
}

// biome-ignore lint/suspicious/noExplicitAny: as in EventEmitter
type AnyListener = (...args: any[]) => void;

// biome-ignore lint/correctness/noUnusedVariables: it must have the parameters of the class
export interface ReplicatedLevel<K = string, V = string> {
  // biome-ignore lint/suspicious/noExplicitAny: with `this`, the class would not be assignable to `AbstractLevel`
  hooks: AbstractDatabaseHooks<any>;
  on<Name extends keyof Events>(event: Name, listener: Events[Name]): this;
  on(event: string | symbol, listener: AnyListener): this;
  once<Name extends keyof Events>(event: Name, listener: Events[Name]): this;
  once(event: string | symbol, listener: AnyListener): this;
  addListener<Name extends keyof Events>(event: Name, listener: Events[Name]): this;
  addListener(event: string | symbol, listener: AnyListener): this;
  prependListener<Name extends keyof Events>(event: Name, listener: Events[Name]): this;
  prependListener(event: string | symbol, listener: AnyListener): this;
  prependOnceListener<Name extends keyof Events>(event: Name, listener: Events[Name]): this;
  prependOnceListener(event: string | symbol, listener: AnyListener): this;
}

/**
 * An `abstract-level` database that is a member of a cluster. Programs that were written for LevelDB need
 * `exclusive: true`. With `false`, each call may be made on any member.
 *
 * Writes apply in the order of their calls. All calls but `clear` and local reads are linearizable. Writes reject like
 * `RaftNode.propose`, reads like `RaftNode.read`.
 *
 * Every member emits `change` with the {@link ReplicatedChange}s of each write, in the order of the log, and `restore` if
 * it has received a snapshot instead.
 */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: the interface only adds overloads to inherited methods
export class ReplicatedLevel<K = string, V = string> extends AbstractLevel<string | Buffer | Uint8Array, K, V> {
  readonly #options: ReplicatedLevelOptions<K, V>;
  readonly #memberOptions: ReplicatedLevelOptions<K, V>;
  readonly #deadline: StandbyDeadline = new StandbyDeadline();
  #member: LevelMember | undefined;
  /** Whether `#member` runs, and this instance has to close it. */
  #ownsMember = false;
  /** The last close of the member, by this instance or by the one that it replaces. */
  #memberClosed: Promise<void> | undefined;
  #session: LevelSession | undefined;
  #deposed: Error | undefined;
  #isReplaced = false;
  #pendingCloses = 0;
  #pendingCalls = 0;
  #onIdle: (() => void) | undefined;

  constructor(options: WithInlineStore<ReplicatedLevelOptions<K, V>, K, V>);
  constructor(options: ReplicatedLevelOptions<K, V>);
  constructor(options: ReplicatedLevelOptions<K, V>) {
    const store = checkStore(options);
    const { keyEncoding = store.keyEncoding(), valueEncoding = store.valueEncoding() } = options;
    const { member, others } = splitOptions(options);
    super({ ...MANIFEST, permanence: store.supports.permanence }, { ...others, keyEncoding, valueEncoding });
    useStrictEncodings(this);
    useSublevelOption(this);
    this.#options = { ...options };
    this.#memberOptions = member;
    if (options.exclusive) {
      abortDeferredCalls(this, () => (this.status === 'opening' ? this.#deadline.signal() : undefined));
    }
    // `_close` is not called for a database that is closed before it begins to open.
    const resource = { close: () => this.#closeMember().then(() => store.close()) } as AbstractResource;
    this.attachResource(resource);
    this.once('opening', () => this.detachResource(resource));
  }

  /** For members, leadership, snapshots and monitoring. Each open starts a new one; throws before the first. */
  get node(): Omit<RaftNode<boolean>, 'propose'> {
    if (this.#member !== undefined) return this.#member.node;
    throw levelError('LEVEL_DATABASE_NOT_OPEN', 'the member has not started: await db.open(), or the event standby');
  }

  /**
   * Returns a new instance with the same options, which waits to become active. It takes over the member, or starts it
   * again if it was closed. Listeners and hooks are not copied. Call it once, after the event `deposed`.
   */
  standby(): ReplicatedLevel<K, V> {
    if (this.#deposed === undefined || this.#isReplaced) {
      throw levelError('LEVEL_LOCKED', 'call standby() only once, and only on an instance that has emitted deposed');
    }
    const next = new ReplicatedLevel<K, V>(this.#options);
    next.#member = this.#member;
    next.#ownsMember = this.#ownsMember;
    next.#memberClosed = this.#memberClosed;
    this.#ownsMember = false;
    this.#isReplaced = true;
    return next;
  }

  /** With `exclusive`, it waits without a time limit until this instance is the active one. */
  override open(options?: AbstractOpenOptions): Promise<void> {
    return this.#deposed === undefined || options?.passive ? super.open(options!) : Promise.reject(this.#deposed);
  }

  /** Waits for calls in progress, and closes the member and the store. On a standby, `open` and deferred calls reject. */
  override close(): Promise<void> {
    if (!this.#options.exclusive) return super.close();
    this.#pendingCloses++;
    if (this.status === 'opening') this.#cancelStandby();
    // Not `finally`: the caller must continue before a queued `open` changes the status.
    const closed = super.close();
    const onSettled = (): number => this.#pendingCloses--;
    closed.then(onSettled, onSettled);
    return closed;
  }

  /** Like `batch`, if all conditions hold when the write is applied. @returns whether they did */
  async batchIf<Key = K, Value = V>(
    conditions: readonly (Condition<K, V> | (Condition<unknown, unknown> & { readonly sublevel: Sublevel }))[],
    operations: AbstractBatchOperation<this, Key, Value>[],
    options: CallOptions = {},
  ): Promise<boolean> {
    const requirements = conditions.map((condition): Requirement => {
      const level = ('sublevel' in condition ? condition.sublevel : this) as Sublevel;
      const { key, value } = requirementOf<unknown, unknown>(
        condition,
        level.keyEncoding(),
        level.valueEncoding(),
        FIELDS,
      );
      return { key: level.prefixKey(key, 'view'), value };
    });
    const writeOptions: WriteOptions = { ...options, [REQUIREMENTS]: requirements };
    try {
      // `batch` does not pass an empty list on, but rejects it if the database is not open.
      const isCheck = Array.isArray(operations) && operations.length === 0;
      if (!isCheck || this.status !== 'open') await this.batch(operations, writeOptions as object);
      if (isCheck) await this._batch([], writeOptions);
      return true;
    } catch (error) {
      if (error instanceof UnmetCondition) return false;
      throw error;
    }
  }

  /** @internal */
  async _open(): Promise<void> {
    this.#checkNotDeposed();
    // In microtasks, so that the error of a listener is the program's own uncaught one.
    const listener: ChangeListener = {
      onChange: (changes) => {
        if (this.listenerCount('change') > 0) queueMicrotask(() => this.emit('change', changes.map(changeOf)));
      },
      onRestore: () => queueMicrotask(() => this.emit('restore')),
    };
    if (!this.#ownsMember) {
      if (this.#memberClosed !== undefined) await this.#memberClosed;
      this.#member = await startLevelMember(this.#memberOptions, listener);
      this.#ownsMember = true;
    }
    const member = this.#member!;
    member.listener = listener;
    if (member.lock === undefined) this.#session = member.openSession();
    else await this.#becomeActive(member, member.lock);
  }

  /** @internal */
  async _close(): Promise<void> {
    if (this.#pendingCalls > 0) await new Promise<void>((resolve) => (this.#onIdle = resolve));
    await this.#closeMember();
  }

  /** @internal */
  async _get(key: Buffer, options: CallOptions): Promise<Buffer | undefined> {
    checkReadOptions('get', options);
    const copy = Buffer.from(key);
    const value = await this.#read((store) => store.get(copy), options);
    return value && bufferOf(value);
  }

  /** @internal */
  async _getMany(keys: Buffer[], options: CallOptions): Promise<(Buffer | undefined)[]> {
    checkReadOptions('getMany', options);
    const copies = keys.map((key) => Buffer.from(key));
    return (await this.#read((store) => store.getMany(copies), options)).map((value) => value && bufferOf(value));
  }

  /** @internal */
  async _has(key: Buffer, options: CallOptions): Promise<boolean> {
    return (await this._hasMany([key], options))[0]!;
  }

  /** @internal */
  _hasMany(keys: Buffer[], options: CallOptions): Promise<boolean[]> {
    checkReadOptions('has', options);
    const copies = keys.map((key) => Buffer.from(key));
    return this.#read((store) => store.hasMany(copies), options);
  }

  /** @internal */
  _iterator(options: ByteRange & CallOptions): ReplicatedIterator {
    // The first read rejects: for an iterator that was created before the database was open, a throw would fail `open`.
    const open = async () => {
      checkRangeOptions('iterator', options);
      return this.#read((store) => store.cursor(options), options);
    };
    return new ReplicatedIterator(this, options, open(), () => this.#checkNotDeposed());
  }

  /** @internal */
  _put(key: Buffer, value: Buffer, options: WriteOptions): Promise<void> {
    checkSpelling('put', options);
    return this._batch([{ type: 'put', key, value }], options);
  }

  /** @internal */
  _del(key: Buffer, options: WriteOptions): Promise<void> {
    checkSpelling('del', options);
    return this._batch([{ type: 'del', key }], options);
  }

  /** @internal */
  _batch(operations: readonly ReplicatedChange[], options: WriteOptions): Promise<void> {
    for (const operation of operations) checkOperation(operation);
    const changes = operations.map((each) => ({ key: each.key, value: each.type === 'put' ? each.value : undefined }));
    return this.#track(this.#write(changes, options));
  }

  /** @internal */
  _clear(options: ByteRange & CallOptions & { readonly limit: number }): Promise<void> {
    checkRangeOptions('clear', options);
    return this.#track(this.#session!.clear(options));
  }

  async #becomeActive(member: LevelMember, lock: ExclusiveLock): Promise<void> {
    queueMicrotask(() => this.emit('standby'));
    this.#deadline.start(member.node.internals());
    try {
      if (this.#pendingCloses > 0) this.#cancelStandby();
      let leadership = await lock.acquire();
      while (leadership.signal.aborted) leadership = await lock.acquire();
      this.#session = member.openSession(leadership.term);
      leadership.signal.addEventListener('abort', () => this.#onLeadershipLost());
    } catch (error) {
      await this.#closeMember();
      throw error;
    } finally {
      this.#deadline.stop();
    }
  }

  #cancelStandby(): void {
    if (!this.#ownsMember) return;
    const { node, lock } = this.#member!;
    // A single voter waits for nobody, so it opens and completes its deferred calls, as LevelDB does.
    if (node.status().confState.voters.join() === String(node.id)) return;
    lock?.stop(levelError('LEVEL_DATABASE_NOT_OPEN', 'the standby was closed before it became active'));
  }

  #onLeadershipLost(): void {
    // `close` has handed it over.
    if (!this.#ownsMember) return;
    const message = 'this instance is no longer the active one: discard what uses it, and continue with db.standby()';
    const error = levelError('LEVEL_DEPOSED', message);
    this.#deposed = error;
    // A program that is shutting down must not be prompted to become a standby again.
    if (this.#pendingCloses === 0) {
      queueMicrotask(() => this.emit('deposed', error) || warnOnce('KONTIKI_DEPOSED', `@kontiki/raft: ${message}`));
    }
    this.#session!.fail(error);
  }

  #checkNotDeposed(): void {
    if (this.#deposed !== undefined) throw this.#deposed;
  }

  async #closeMember(): Promise<void> {
    if (!this.#ownsMember) return await this.#memberClosed;
    this.#ownsMember = false;
    this.#memberClosed = this.#member!.close();
    try {
      await this.#memberClosed;
    } catch (error) {
      // The caller may try again.
      this.#ownsMember = !this.#isReplaced;
      throw error;
    }
  }

  async #write(changes: readonly Pair[], options: WriteOptions): Promise<void> {
    if ('conditions' in options) throw levelError('LEVEL_NOT_SUPPORTED', 'pass conditions to batchIf');
    const requirements = options[REQUIREMENTS] ?? [];
    const command = encodeWrite({ requirements, changes });
    const written = this.#session!.write(command, options);
    if (requirements.length === 0) await written.catch(ignoreUnknownResult);
    else if (!(await written)) throw new UnmetCondition();
  }

  #read<T>(query: (store: CheckedStore) => Promise<T>, options: CallOptions): Promise<T> {
    return this.#track(this.#session!.readBeforeWrites(query, options));
  }

  /** Makes `close` wait for a call. */
  #track<T>(call: Promise<T>): Promise<T> {
    this.#pendingCalls++;
    call.then(this.#onCallSettled, this.#onCallSettled);
    return call;
  }

  readonly #onCallSettled = (): void => {
    if (--this.#pendingCalls === 0) this.#onIdle?.();
  };
}

/** Copies the bytes, which belong to the log. */
function changeOf({ key, value }: Pair): ReplicatedChange {
  return value === undefined
    ? { type: 'del', key: Buffer.from(key) }
    : { type: 'put', key: Buffer.from(key), value: Buffer.from(value) };
}
