import { Deferred } from '@kontiki/std';
import { RaftError } from '../errors.js';
import type { NodeInternals } from '../node/node-parts.js';
import type { CallOptions } from '../node/options.js';
import type { RaftNode } from '../node/raft-node.js';
import type { Term } from '../types.js';
import { type ByteRange, boundsOf, CheckedCursor } from './checked-cursor.js';
import type { CheckedStore } from './checked-store.js';
import { type CallLimits, DEFAULT_TIMEOUT_MS, LimitedCall } from './limited-call.js';
import { type EarlierChange, keysOfSmallClear } from './small-clear.js';
import { CHUNK_ENTRIES } from './store-layout.js';
import { encodeWrite } from './write.js';
import { type Barrier, WriteQueue } from './write-queue.js';

type Query<T> = (store: CheckedStore) => Promise<T>;

export interface SessionOptions {
  readonly localReads: boolean;
  /** For an exclusive instance: the term in which its member leads. */
  readonly term: Term | undefined;
}

/** The reads and writes of one database instance. Keys and values are bytes. A session that has failed stays failed. */
export class LevelSession {
  readonly writes: WriteQueue;
  readonly #node: RaftNode<boolean>;
  readonly #internals: NodeInternals<boolean>;
  readonly #store: CheckedStore;
  readonly #limits: CallLimits;
  readonly #reads: Set<Pick<LimitedCall<unknown>, 'reject'>> = new Set();
  #readsLocally = false;
  #failure: unknown;

  constructor(node: RaftNode<boolean>, store: CheckedStore, { localReads, term }: SessionOptions) {
    this.#node = node;
    this.#internals = node.internals();
    this.#store = store;
    this.#limits = {
      clock: this.#internals.ports.clock,
      timeoutMs: this.#internals.options.timeoutMs ?? DEFAULT_TIMEOUT_MS,
    };
    this.writes = new WriteQueue(this.#internals, this.#limits, term);
    // Until the member has caught up once, its store may be empty or very old.
    node.ready.then(
      () => (this.#readsLocally = localReads),
      // Reads then keep asking the leader, and report their own errors.
      () => {},
    );
  }

  /** @param command  a result of `encodeWrite`. @returns whether its requirements were met */
  async write(command: Uint8Array, { signal }: CallOptions = {}): Promise<boolean> {
    this.#check();
    return await this.writes.add(command, signal, false);
  }

  /** Calls `query` when the store has every write that was acknowledged before; with local reads, by this member. */
  async read<T>(query: Query<T>, { signal }: CallOptions = {}): Promise<T> {
    return await this.#limit(() => this.#query(query, signal, this.#readsLocally), signal);
  }

  /** Like {@link read}, but later writes wait, so that the query does not see them. */
  async readBeforeWrites<T>(query: Query<T>, { signal }: CallOptions = {}): Promise<T> {
    const barrier: Barrier = {};
    this.writes.addBarrier(barrier);
    try {
      return await this.#limit(() => this.#query(query, signal, this.#readsLocally), signal);
    } finally {
      this.writes.removeBarrier(barrier);
    }
  }

  /**
   * Deletes the keys of one state in batches, as LevelDB's `clear` does, so that no command or event has an unlimited
   * size. It runs after earlier writes and before later ones. Each batch has its own timeout.
   *
   * A clear of one batch becomes an ordinary write in its place in the queue. Others wait until they are first.
   */
  async clear(options: ByteRange & CallOptions & { readonly limit: number }): Promise<void> {
    const { signal } = options;
    const limit = options.limit < 0 ? Number.POSITIVE_INFINITY : options.limit;
    const [near, first] = [new Deferred<readonly EarlierChange[]>(), new Deferred<void>()];
    const barrier: Barrier = { clears: boundsOf(options), onNear: near.resolve, onFirst: first.resolve };
    this.writes.addBarrier(barrier);
    try {
      const { keys, isFirst } = await this.#limit(async () => {
        // After this, the store has what other members had written before the call, so local reads are enough.
        await this.#query(async () => {}, signal, false);
        const earlier = await near.promise;
        const keys = await this.#query((store) => keysOfSmallClear(store, options, limit, earlier), signal, true);
        return { keys, isFirst: earlier.length === 0 };
      }, signal);
      if (keys?.length === 0 && isFirst) return;
      this.#check();
      const written = keys && this.writes.replaceBarrier(barrier, encodeDeletes(keys), signal);
      await (written?.catch(ignoreUnknownResult) ?? this.#clearInBatches(options, limit, first.promise));
    } finally {
      this.writes.removeBarrier(barrier);
    }
  }

  /** Rejects all pending and later calls. */
  fail(error: unknown): void {
    this.#failure ??= error;
    this.writes.fail(this.#failure);
    this.failReads(this.#failure);
  }

  /** Rejects the pending reads. */
  failReads(error: unknown): void {
    for (const read of this.#reads) read.reject(error);
  }

  async #clearInBatches(options: ByteRange & CallOptions, limit: number, first: Promise<void>): Promise<void> {
    const { signal } = options;
    const open: Query<CheckedCursor> = (store) => store.cursor({ ...options, values: false });
    const cursor = await this.#limit(() => first.then(() => this.#query(open, signal, true)), signal);
    try {
      for (let remaining = limit; remaining > 0;) {
        const entries = await cursor.nextv(Math.min(remaining, CHUNK_ENTRIES));
        this.#limits.clearedMs = this.#limits.clock.monotonic();
        if (entries.length === 0) return;
        this.#check();
        await this.writes.add(encodeDeletes(entries.map(([key]) => key)), signal, true).catch(ignoreUnknownResult);
        remaining -= entries.length;
      }
    } finally {
      await cursor.close();
    }
  }

  #check(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }

  #query<T>(query: Query<T>, signal: AbortSignal | undefined, isLocal: boolean): Promise<T> {
    // Otherwise the failed write could take effect between this read and a write that is based on it.
    if (this.writes.inDoubt !== undefined) return this.writes.inDoubt.then(() => this.#query(query, signal, isLocal));
    const run = (): Promise<T> => query(this.#store);
    const result = isLocal ? this.#internals.stateMachine.query(run) : this.#node.read(run, signal ? { signal } : {});
    return result as Promise<T>;
  }

  #limit<T>(read: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    this.#check();
    const call: LimitedCall<T> = new LimitedCall(this.#limits, signal, () => this.#reads.delete(call));
    this.#reads.add(call);
    read().then(
      (result) => {
        // No caller is left to close it, or to get an error.
        if (call.isSettled && result instanceof CheckedCursor) result.close().catch(() => {});
        call.resolve(result);
      },
      (error: unknown) => call.reject(error),
    );
    return call.promise;
  }
}

function encodeDeletes(keys: readonly Uint8Array[]): Uint8Array {
  return encodeWrite({ requirements: [], changes: keys.map((key) => ({ key, value: undefined })) });
}

/** For a write without conditions, which has only one possible result once it is applied. */
export function ignoreUnknownResult(error: unknown): void {
  if (!(error instanceof RaftError && error.code === 'RESULT_UNKNOWN')) throw error;
}
