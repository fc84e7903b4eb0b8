import { type AsyncClosable, addAbortListener, assert, removeAbortListener } from '@kontiki/std';
import {
  BYTES,
  CALLBACK,
  COUNT,
  check,
  checkOptions,
  describe,
  FLAG,
  isObject,
  type Kind,
  type KindsOf,
  oneOf,
  refuseSurplus,
  SIGNAL,
} from '../arguments.js';
import { canceled } from '../async/cancellation.js';
import { interruptible } from '../async/interruptible.js';
import { TimeLimit } from '../async/time-limit.js';
import { type CallExecutor, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { EtcdError, isEtcdError } from '../errors.js';
import { callListener } from '../events/call-listener.js';
import { historyChanged } from '../history/history.js';
import { AS, type CodecOrName } from '../typed/codec.js';
import { DURATION, type Duration } from '../values/duration.js';
import type { Key } from '../values/key.js';
import type { KeyValue } from '../values/key-value.js';
import type { KeyEvent, WatchBatch } from '../wire/watch-response.js';
import type { CachedKeys, Indexes, IndexValue } from './cached-keys.js';
import type { ResetEvent } from './feed.js';
import type { WatchStream } from './stream.js';
import type { Watch, WatchStatus } from './watch.js';

export type { Indexes, IndexValue };

/** Options of a range cache. */
export interface ReplicaOptions<A extends CodecOrName | undefined, V, K extends Key, Name extends string> {
  /** Decodes values as `'bytes'`, `'json'`, `'none'` (keys only), or with a codec. */
  readonly as?: A | undefined;
  /** For {@link RangeCache.by}. */
  readonly indexes?: Indexes<V, K, Name> | undefined;
  /**
   * By default the cache reports an error such as a revoked permission, backs off and loads again, and it omits invalid
   * keys. With `false` it ends at both: its `signal` aborts, and reads throw.
   */
  readonly recover?: boolean | undefined;
  /** For each request of the first read. Default: that of the client. */
  readonly timeout?: Duration | undefined;
  /** Closes the cache. */
  readonly signal?: AbortSignal | undefined;
}

const INDEXES: Kind = {
  description: 'an object with a function for each index',
  accepts: (value) => isObject(value) && Object.values(value).every((valuesOf) => typeof valuesOf === 'function'),
};
const INDEX_VALUE: Kind = {
  description: 'a string, a number, true, false or undefined',
  accepts: (value) => ['string', 'number', 'boolean', 'undefined'].includes(typeof value),
};

export const REPLICA_OPTIONS: KindsOf<ReplicaOptions<CodecOrName, unknown, Key, string>> = {
  as: AS,
  indexes: INDEXES,
  recover: FLAG,
  timeout: DURATION,
  signal: SIGNAL,
};

/** Interval of progress requests while a caller waits for a revision. */
const PROGRESS_INTERVAL_MS = 100;

interface Dependencies<V, K extends Key> {
  readonly watch: Watch<KeyEvent<V, K> | ResetEvent<V, K>>;
  readonly keys: CachedKeys<V, K>;
  /** Whether a key is in the range. */
  readonly covers: (key: Key) => boolean;
  readonly calls: CallExecutor;
  readonly stream: WatchStream;
}

/**
 * An in-memory copy of a range, kept up to date by a watch. Reads are synchronous and see one revision, which may be
 * older than the server's. To read your own writes, await {@link waitForRevision} first. If an error has ended the copy,
 * every read throws that error.
 */
export class RangeCache<V = string, K extends Key = string, Name extends string = never> implements AsyncClosable {
  readonly #watch: Watch<KeyEvent<V, K> | ResetEvent<V, K>>;
  readonly #keys: CachedKeys<V, K>;
  readonly #covers: (key: Key) => boolean;
  readonly #calls: CallExecutor;
  readonly #stream: WatchStream;
  readonly #indexName: Kind;
  readonly #waiters: Set<() => void> = new Set();
  /** For each consumer of {@link changes}, the latest unread event of each key. */
  readonly #followers: Set<Map<string, KeyEvent<V, K>>> = new Set();
  readonly #ended: AbortController = new AbortController();
  readonly #observers: Set<() => void> = new Set();
  /** Of the history that `#revision` belongs to. */
  #generation: number;
  #revision: number;
  #isCurrent = true;
  /** Present if something else than its owner has ended the copy. */
  #failure: { readonly error: unknown } | undefined;
  #onRevision: ((changes: readonly KeyEvent<V, K>[]) => void) | undefined;
  /** Of the revision that is being applied. */
  #changes: KeyEvent<V, K>[] = [];

  /** @internal */
  constructor({ watch, keys, covers, calls, stream }: Dependencies<V, K>, revision: number) {
    this.#watch = watch;
    this.#keys = keys;
    this.#covers = covers;
    this.#calls = calls;
    this.#stream = stream;
    this.#generation = calls.history.generation;
    this.#indexName = oneOf(...keys.indexNames);
    this.#revision = revision;
    watch.on('status', (status) => {
      this.#isCurrent = status === 'live';
    });
    void this.#follow();
  }

  /** The revision of the copy. */
  get revision(): number {
    return this.#revision;
  }

  get status(): WatchStatus {
    return this.#watch.status;
  }

  /** Whether the copy receives changes. False from when the client notices a failure until it watches again. */
  get isCurrent(): boolean {
    return this.#isCurrent && this.status !== 'closed';
  }

  /** Aborts when the copy is not kept up to date any more: with `CLOSED` after `close`, or with the error that ended it. */
  get signal(): AbortSignal {
    return this.#ended.signal;
  }

  /** Number of valid keys. */
  get size(): number {
    return this.#readable().valid.size;
  }

  /**
   * Calls `observer` when the copy was loaded again because the cluster was restored or replaced.
   *
   * @returns a function that removes it
   */
  on(event: 'reset', observer: () => void): () => void {
    check('event', event, oneOf('reset'));
    check('observer', observer, CALLBACK);
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /** Sets the recipe that is called after each whole revision or reload that has changed keys. @internal */
  onRevision(observer: (changes: readonly KeyEvent<V, K>[]) => void): void {
    this.#onRevision = observer;
  }

  /**
   * Returns `undefined` if the key does not exist.
   *
   * @throws EtcdError `INVALID_VALUE` if its value is invalid, `INVALID_ARGUMENT` if it is outside the range
   */
  get(key: K): KeyValue<V, K> | undefined {
    check('key', key, BYTES);
    const keys = this.#readable();
    const id = keys.idOf(key);
    const kv = keys.valid.get(id);
    if (kv !== undefined) return kv;
    if (keys.invalid.has(id)) throw keys.invalid.get(id);
    this.#checkCovered(key);
    return undefined;
  }

  /** Whether the key exists, even if its value is invalid. */
  has(key: K): boolean {
    check('key', key, BYTES);
    const keys = this.#readable();
    const id = keys.idOf(key);
    if (keys.valid.has(id) || keys.invalid.has(id)) return true;
    this.#checkCovered(key);
    return false;
  }

  /** All valid keys with their key-values, in no particular order. */
  entries(): [K, KeyValue<V, K>][] {
    return this.values().map((kv) => [kv.key, kv]);
  }

  /** A new array of all valid key-values, in no particular order. */
  values(): KeyValue<V, K>[] {
    return [...this.#readable().valid.values()];
  }

  /** The valid keys with an index value. */
  by(index: Name, term: IndexValue): readonly KeyValue<V, K>[] {
    check('index', index, this.#indexName);
    check('term', term, INDEX_VALUE);
    return this.#readable().by(index, term);
  }

  /**
   * Resolves when the copy includes the revision, such as that of your own write.
   *
   * @throws EtcdError if the cache is closed before, `HISTORY_CHANGED` or `CANCELED`
   */
  async waitForRevision(revision: number, options: RequestOptions = {}): Promise<void> {
    check('revision', revision, COUNT);
    checkOptions(options, REQUEST_OPTIONS);
    const limit = new TimeLimit(this.#calls.options.clock, options);
    await limit.run(`the copy has not reached revision ${revision}`, () => this.#waitFor(revision, limit.signal));
  }

  async #waitFor(revision: number, signal: AbortSignal | undefined): Promise<void> {
    const { generation } = this.#calls.history;
    const isReached = (): boolean => this.#generation === generation && this.#revision >= revision;
    if (isReached()) return;
    // Also wakes other waiters, which check their revision again.
    const look = (): void => this.#wake();
    addAbortListener(signal, look);
    // The response to a request wakes this loop, which must not send the next one at once.
    let interval: Promise<void> | undefined;
    try {
      while (!isReached()) {
        if (generation !== this.#calls.history.generation) throw historyChanged();
        if (signal?.aborted) throw canceled(signal);
        this.#ended.signal.throwIfAborted();
        interval ??= this.#requestProgress().then(() => {
          interval = undefined;
        });
        await Promise.race([this.#nextChange(), interval]);
      }
    } finally {
      removeAbortListener(signal, look);
    }
  }

  /**
   * Yields changes from now on. Slow readers receive only the latest event of each key; `prev` is then the last state
   * they received. A key that becomes invalid is reported as deleted.
   *
   * @throws EtcdError that ended the cache
   */
  changes(): AsyncGenerator<KeyEvent<V, K>, void, undefined> {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[0], 'to end the loop, leave it, or pass signal to replica');
    const pending = new Map<string, KeyEvent<V, K>>();
    this.#followers.add(pending);
    return interruptible(this.#changesOf(pending), () => {
      this.#followers.delete(pending);
      this.#wake();
    });
  }

  /** Stops the watch. The last state can still be read. */
  close(): Promise<void> {
    return this.#watch.close();
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async *#changesOf(pending: Map<string, KeyEvent<V, K>>): AsyncGenerator<KeyEvent<V, K>, void, undefined> {
    try {
      while (this.#followers.has(pending)) {
        for (const [id, event] of pending) {
          pending.delete(id);
          yield event;
        }
        const { aborted, reason } = this.#ended.signal;
        if (aborted && isClosed(reason)) return;
        if (aborted) throw reason;
        if (pending.size === 0) await this.#nextChange();
      }
    } finally {
      this.#followers.delete(pending);
    }
  }

  #checkCovered(key: Key): void {
    if (this.#covers(key)) return;
    const remedy = 'pass the key with the prefix of the range, or read it with get of the client';
    throw new EtcdError('INVALID_ARGUMENT', `${describe(key)} is outside the range of the replica: ${remedy}`, { key });
  }

  #readable(): CachedKeys<V, K> {
    if (this.#failure !== undefined) throw this.#failure.error;
    return this.#keys;
  }

  /** Requests a progress notification, and waits until the next request is due. */
  #requestProgress(): Promise<void> {
    this.#stream.requestProgress();
    return this.#calls.sleep(PROGRESS_INTERVAL_MS);
  }

  async #follow(): Promise<void> {
    try {
      for await (const batch of this.#watch.batches()) this.#apply(batch);
      this.#ended.abort(new EtcdError('CLOSED', 'the replica is closed'));
    } catch (error) {
      if (!isEtcdError(error, 'CLOSED', 'CANCELED')) this.#failure = { error };
      this.#ended.abort(error);
    }
    this.#wake();
  }

  #apply({ revision, events }: WatchBatch<KeyEvent<V, K> | ResetEvent<V, K>>): void {
    const [first] = events;
    assert(first?.type !== 'reset' || events.length === 1, 'a reset is a batch of its own');
    try {
      for (const event of events) {
        if (event.type === 'reset') this.#reset(event);
        else this.#change(event);
      }
    } catch (error) {
      // At once, because the keys show only a part of the revision.
      this.#failure = { error };
      throw error;
    }
    this.#revision = revision;
    this.#wake();
    const changes = this.#changes;
    this.#changes = [];
    if (changes.length > 0) this.#onRevision?.(changes);
    this.#keys.report();
    if (first?.type !== 'reset' || !first.isNewHistory) return;
    this.#generation = this.#calls.history.generation;
    for (const observer of this.#observers) callListener(observer);
  }

  /** Converts a new state to events for consumers of {@link changes}. */
  #reset({ revision, kvs, isNewHistory }: ResetEvent<V, K>): void {
    const keys = this.#keys;
    const absent = new Set([...keys.valid.keys(), ...keys.invalid.keys()]);
    for (const kv of kvs) {
      const id = keys.idOf(kv.key);
      absent.delete(id);
      if (!isNewHistory && keys.valid.get(id)?.modRevision === kv.modRevision) continue;
      this.#change({ type: 'put', key: kv.key, revision: kv.modRevision, kv, prev: undefined });
    }
    for (const id of absent) {
      const known = keys.valid.get(id);
      if (known === undefined) keys.delete(id);
      else this.#change({ type: 'delete', key: known.key, revision, prev: undefined });
    }
  }

  #change(event: KeyEvent<V, K>): void {
    const { key, revision } = event;
    const id = this.#keys.idOf(key);
    const prev = this.#keys.valid.get(id);
    if (event.type === 'delete') this.#keys.delete(id);
    else if (this.#keys.put(id, event.kv)) return this.#publish(id, event, prev);
    // Keys that are invalid or not included were never published.
    if (prev !== undefined) this.#publish(id, { type: 'delete', key, revision, prev: undefined }, prev);
  }

  #publish(id: string, event: KeyEvent<V, K>, prev: KeyValue<V, K> | undefined): void {
    this.#changes.push(event);
    for (const pending of this.#followers) {
      const unseen = pending.get(id);
      pending.set(id, { ...event, prev: unseen === undefined ? prev : unseen.prev });
    }
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => void this.#waiters.add(resolve));
  }

  #wake(): void {
    for (const wake of this.#waiters) wake();
    this.#waiters.clear();
  }
}

/** Closed by its owner, which is not an error for consumers. */
function isClosed(error: unknown): boolean {
  return isEtcdError(error, 'CLOSED');
}
