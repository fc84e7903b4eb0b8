import { nextTask } from '../../adapters/clock.js';
import {
  CALLBACK,
  check,
  checkOptions,
  describe,
  type Kind,
  type KindsOf,
  listOf,
  oneOf,
  orInfinity,
  POSITIVE,
  refuseSurplus,
  TEXT,
} from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import { EtcdError, isEtcdError } from '../../errors.js';
import { historyChanged } from '../../history/history.js';
import type { Store } from '../../kv/store.js';
import type { Condition } from '../../txn/condition.js';
import type { Op } from '../../txn/op.js';
import type { LeaseRef } from '../../values/ids.js';
import { toBytes } from '../../values/key.js';
import type { KeyValue } from '../../values/key-value.js';
import { type Turn, withTurn } from '../base/turn.js';

/**
 * Which concurrent changes cause a transaction to run again. Each level allows more than the one before:
 *
 * - `serializable-snapshot`: no changes of keys that it has read or written.
 * - `serializable`: changes of keys that it has written but not read.
 * - `repeatable-reads`: the same; and its reads may be of different revisions.
 * - `read-committed`: all changes. Only its writes are atomic.
 */
export type Isolation = 'serializable-snapshot' | 'serializable' | 'repeatable-reads' | 'read-committed';

/** Options of {@link stm}. */
export interface StmOptions extends RequestOptions {
  /** Default `'serializable-snapshot'`. */
  readonly isolation?: Isolation | undefined;
  /** Keys that are always read. They are fetched in one request before the function runs. */
  readonly prefetch?: readonly string[] | undefined;
  /** Maximum number of runs; then it fails with `FAILED_PRECONDITION`. Default: unlimited. */
  readonly attempts?: number | undefined;
}

const STM_OPTIONS: KindsOf<StmOptions> = {
  ...REQUEST_OPTIONS,
  isolation: oneOf('serializable-snapshot', 'serializable', 'repeatable-reads', 'read-committed'),
  prefetch: listOf(TEXT),
  attempts: orInfinity(POSITIVE),
};
const STORE: Kind = {
  description: 'a client, a namespace or a store',
  accepts: (value) => typeof (value as Partial<Store<unknown>> | null)?.txn === 'function',
};

/** Keys at one revision. */
interface ReadSnapshot<V> {
  readonly revision: number;
  readonly kvs: ReadonlyMap<string, KeyValue<V> | undefined>;
}

/** The current state of the keys that a transaction has read, after its commit has failed. */
interface Conflict<V> extends ReadSnapshot<V> {
  /** A key that another caller has changed. */
  readonly key: string | undefined;
}

/** A pending write. */
interface Write {
  readonly op: Op;
  /** The encoded value; `undefined` for a delete. */
  readonly value: Uint8Array | string | undefined;
  /** A put that does not say what becomes of the key's lease. */
  readonly omitsLease?: boolean;
}

const AWAIT_REMEDY = 'await each read, and use for … of or Promise.all instead of forEach';
/** Keeps `${tx.get(key)}` from being stored. */
const NOT_AWAITED = {
  [Symbol.toPrimitive](): never {
    throw new EtcdError('INVALID_ARGUMENT', 'a read of tx is a promise: await it first');
  },
};

/** Reads and writes of a transaction. Writes are sent when the function has ended. */
export class Tx<V = string, In = V> {
  readonly #store: Store<V, In>;
  readonly #options: StmOptions;
  readonly #isolation: Isolation;
  readonly #prefetched: ReadSnapshot<V> | undefined;
  /** Revision of all reads, set by the first one. `undefined` before, or if each read has its own. */
  #snapshot: Promise<number> | undefined;
  readonly #reads: Map<string, Promise<KeyValue<V> | undefined>> = new Map();
  readonly #writes: Map<string, Write> = new Map();
  readonly #runningReads: Set<Promise<unknown>> = new Set();
  #hasEnded = false;
  /** Why the writes may be only a part of what the function was meant to do. */
  #misuse: EtcdError | undefined;

  /** @internal */
  constructor(store: Store<V, In>, options: StmOptions, prefetched: ReadSnapshot<V> | undefined) {
    this.#store = store;
    this.#options = options;
    this.#isolation = options.isolation ?? 'serializable-snapshot';
    this.#prefetched = prefetched;
    if (this.#isSnapshot && prefetched !== undefined) this.#snapshot = Promise.resolve(prefetched.revision);
  }

  /** The value of a key, including writes of this transaction; `undefined` if it does not exist. */
  get(key: string): Promise<V | undefined> {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    const surplus: unknown = arguments[1];
    return this.#tracked(async () => {
      refuseSurplus(surplus, 'tx.get takes only a key');
      const write = this.#writes.get(storedForm(key));
      if (write === undefined) return (await this.#entry(key))?.value;
      return write.value === undefined ? undefined : this.#store.format.codec.decode(toBytes(write.value));
    });
  }

  /** A key with its revisions, without writes of this transaction. */
  entry(key: string): Promise<KeyValue<V> | undefined> {
    return this.#tracked(async () => this.#entry(key));
  }

  /**
   * If the transaction reads the key and it has a lease, `lease` must say what becomes of that.
   *
   * @throws EtcdError `INVALID_VALUE`
   */
  put(key: string, value: In, options?: { readonly lease?: LeaseRef | 'keep' | 'none' | undefined }): void {
    key = this.#keyToWrite(key);
    const { format, op } = this.#store;
    const isDeleted = this.#writes.has(key) && this.#writes.get(key)?.value === undefined;
    const omitsLease = options?.lease === undefined && !isDeleted;
    this.#writes.set(key, { op: op.put(key, value, options), value: format.encode(key, value), omitsLease });
  }

  /** Deletes the key with the other writes. */
  delete(key: string): void {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[1], 'tx.delete takes only a key');
    this.#writes.set(this.#keyToWrite(key), { op: this.#store.op.delete(key), value: undefined });
  }

  /** Runs the function. Afterwards the transaction can only be committed. @internal */
  async run<T>(body: (tx: Tx<V, In>) => T | PromiseLike<T>): Promise<T> {
    let result: T;
    try {
      result = await body(this);
    } finally {
      this.#hasEnded = true;
    }
    // Code that still waits for a read may be about to write, as in `forEach(async …)`. That must prevent the commit.
    while (this.#runningReads.size > 0) {
      await Promise.allSettled(this.#runningReads);
      await nextTask();
    }
    return result;
  }

  /**
   * Sends all writes if there was no conflict.
   *
   * @internal
   * @returns `undefined` after a success
   */
  async commit(): Promise<Conflict<V> | undefined> {
    const reads = new Map<string, KeyValue<V> | undefined>();
    for (const [key, read] of this.#reads) reads.set(key, await read);
    const snapshot = await this.#snapshot;
    if (this.#misuse !== undefined) throw this.#misuse;
    // Without writes, a consistent snapshot is sufficient.
    if (this.#writes.size === 0 && (this.#isSnapshot || this.#isolation === 'read-committed')) return undefined;
    this.#checkLeases(reads);
    const keys = [...reads.keys()];
    const result = await this.#store
      .txn()
      .if(() => this.#conditions(reads, snapshot))
      .then(() => [...this.#writes.values()].map(({ op }) => op))
      .else((t) => keys.map((key) => t.get(key)))
      .commit({ signal: this.#options.signal, timeout: this.#options.timeout });
    if (result.succeeded) return undefined;
    const kvs = new Map(keys.map((key, index) => [key, result.results[index]!.kv]));
    const changed = keys.find((key) => kvs.get(key)?.modRevision !== reads.get(key)?.modRevision);
    return { revision: result.revision, kvs, key: changed ?? [...this.#writes.keys()].find((key) => !reads.has(key)) };
  }

  #keyToWrite(key: string): string {
    if (!this.#hasEnded) return storedForm(key);
    const message = `${describe(key)} was written after the function of stm has ended: ${AWAIT_REMEDY}`;
    this.#misuse = new EtcdError('INVALID_ARGUMENT', message, { key });
    throw new EtcdError('CLOSED', message, { key });
  }

  #checkLeases(reads: ReadonlyMap<string, KeyValue<V> | undefined>): void {
    for (const [key, { omitsLease }] of this.#writes) {
      if (!omitsLease || reads.get(key)?.lease === undefined) continue;
      const remedy = "pass { lease: 'keep' } to tx.put, or { lease: 'none' } to make it permanent";
      const message = `${describe(key)} has a lease or ttl, so nothing was written: ${remedy}`;
      throw new EtcdError('FAILED_PRECONDITION', message, { key });
    }
  }

  #tracked<T>(start: () => Promise<T>): Promise<T> {
    const read = start();
    const end = (): void => void this.#runningReads.delete(read);
    this.#runningReads.add(read);
    // The commit reports the error of a request that nobody awaits.
    read.then(end, end);
    return Object.assign(read, NOT_AWAITED);
  }

  #entry(key: string): Promise<KeyValue<V> | undefined> {
    const stored = storedForm(key);
    const read = this.#reads.get(stored) ?? this.#read(stored);
    this.#reads.set(stored, read);
    return read;
  }

  #conditions(reads: ReadonlyMap<string, KeyValue<V> | undefined>, snapshot: number | undefined): readonly Condition[] {
    if (this.#isolation === 'read-committed') return [];
    const { when } = this.#store;
    const unchanged = [...reads].map(([key, kv]) => when.mod(key).eq(kv?.modRevision ?? 0));
    if (this.#isolation !== 'serializable-snapshot' || snapshot === undefined) return unchanged;
    const unread = [...this.#writes.keys()].filter((key) => !reads.has(key));
    return [...unchanged, ...unread.map((key) => when.mod(key).lt(snapshot + 1))];
  }

  get #isSnapshot(): boolean {
    return this.#isolation === 'serializable-snapshot' || this.#isolation === 'serializable';
  }

  async #read(key: string): Promise<KeyValue<V> | undefined> {
    if (this.#prefetched?.kvs.has(key)) return this.#prefetched.kvs.get(key);
    if (!this.#isSnapshot) return (await fetch(this.#store, [key], this.#options)).kvs.get(key);
    if (this.#snapshot !== undefined) {
      const revision = await this.#snapshot;
      return (await fetch(this.#store, [key], this.#options, revision)).kvs.get(key);
    }
    const first = fetch(this.#store, [key], this.#options);
    this.#snapshot = first.then(({ revision }) => revision);
    // Errors are reported to the readers of the key.
    this.#snapshot.catch(() => undefined);
    return (await first).kvs.get(key);
  }
}

/**
 * Runs a function as a transaction. It reads and writes as if there were no other clients, and runs again after a
 * conflict. So it must have no other effects. If it throws, nothing is written.
 *
 * @example
 * await stm(client.namespace('accounts/').store({ value: json<number>() }), async (tx) => {
 *   tx.put('ada', (await tx.get('ada'))! - 10);
 *   tx.put('bob', (await tx.get('bob'))! + 10);
 * });
 * @param options  `timeout` applies to each request; use `signal` to limit the whole transaction
 * @returns the result of the function
 * @throws EtcdError `MAYBE_APPLIED` if the connection was lost during the commit: a second run could apply it twice
 */
export async function stm<T, V = string, In = V>(
  client: Store<V, In>,
  body: (tx: Tx<V, In>) => T | PromiseLike<T>,
  options: StmOptions = {},
): Promise<T> {
  check('client', client, STORE);
  check('body', body, CALLBACK);
  checkOptions(options, STM_OPTIONS);
  return withTurn(client, options.signal, (turn) => runUntilCommitted(client, body, options, turn));
}

async function runUntilCommitted<T, V, In>(
  client: Store<V, In>,
  body: (tx: Tx<V, In>) => T | PromiseLike<T>,
  options: StmOptions,
  turn: Turn,
): Promise<T> {
  const { prefetch = [], attempts = Number.POSITIVE_INFINITY } = options;
  let conflict: Conflict<V> | undefined;
  const { history } = client.connection.calls;
  let { generation } = history;
  for (let attempt = 1; attempt <= attempts; attempt++) {
    // After a wait, a run with the values of the conflict could succeed only if nobody has written meanwhile.
    const isOutdated = attempt > 1 && (await turn.afterConflict(conflict?.key));
    if (generation !== history.generation) [generation, conflict] = [history.generation, undefined];
    let isCommitting = false;
    try {
      let prefetched: ReadSnapshot<V> | undefined = isOutdated ? undefined : conflict;
      const keys = conflict === undefined ? prefetch : [...conflict.kvs.keys()];
      if (prefetched === undefined && keys.length > 0) prefetched = await fetch(client, keys, options);
      const tx = new Tx(client, options, prefetched);
      const result = await turn.run(() => tx.run(body));
      // In a new history, other values can have the revisions that were read.
      if (generation !== history.generation) continue;
      isCommitting = true;
      conflict = await tx.commit();
      if (conflict !== undefined) continue;
      if (generation === history.generation) return result;
      throw historyChanged('the transaction was committed meanwhile, and may rest on values from before');
    } catch (error) {
      // The snapshot is too old, which is treated like a conflict.
      const isVoid = !isCommitting && generation !== history.generation && isEtcdError(error, 'FUTURE_REVISION');
      if (!isVoid && !isEtcdError(error, 'COMPACTED')) throw error;
      conflict = undefined;
    }
  }
  throw new EtcdError('FAILED_PRECONDITION', `others were faster than the transaction, ${attempts} times`);
}

/** UTF-8 has no halves of surrogate pairs, so texts that differ only in those are the same key. */
function storedForm(key: string): string {
  check('key', key, TEXT);
  return key.toWellFormed();
}

/** Reads several keys at one revision. */
async function fetch<V, In>(
  store: Store<V, In>,
  keys: readonly string[],
  { signal, timeout }: RequestOptions,
  revision?: number,
): Promise<ReadSnapshot<V>> {
  const look = store.txn().then((t) => keys.map((key) => t.get(key, { revision })));
  const seen = await look.commit({ signal, timeout });
  return { revision: seen.revision, kvs: new Map(keys.map((key, index) => [key, seen.results[index]!.kv])) };
}
