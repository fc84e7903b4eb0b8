import { checkOptions, type KindsOf } from '../../arguments.js';
import { unlessAborted } from '../../async/cancellation.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { isTransient, mayBeApplied, needsOperator } from '../../error-table.js';
import { EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Condition } from '../../txn/condition.js';
import { TTL } from '../../values/duration.js';
import { retryUntilAnswered, retryUntilRepaired } from '../base/retry-until-answered.js';
import { WAIT_OPTIONS, type Wait, type WaitOptions, withWaitLimit } from '../base/wait-limit.js';
import { Candidates } from './candidates.js';
import { deleteLatePuts, deleteUncertainPut } from './delete-late-puts.js';
import { keyGone, whenGone } from './own-key.js';
import { openSession, SESSION, type Session, type SessionOrTtl } from './session.js';
import { type WaitStrategy, waitUntilOldest } from './wait-strategy.js';

/** Options of `lock`, `campaign` and others: the session or TTL of the key, and how long to wait. */
export type AcquireOptions = SessionOrTtl & WaitOptions;

export const ACQUIRE_OPTIONS: KindsOf<AcquireOptions> = { ...WAIT_OPTIONS, session: SESSION, ttl: TTL };

/** Keys that wait for the same thing, ordered by their create revisions. */
export interface WaitQueue {
  /** Keys are named `<name>/<lease id>`. */
  readonly name: string;
  readonly value?: string | Uint8Array | undefined;
  /** The keys to wait for. Default: all keys of the queue. */
  readonly blockers?: Candidates | undefined;
  /** Default: {@link waitUntilOldest}. */
  readonly strategy?: WaitStrategy | undefined;
}

interface CreatedKey {
  readonly createRevision: number;
  readonly existedBefore: boolean;
  /** An attempt was not answered, so the key may be put again later. */
  readonly mayArriveLate: boolean;
}

/** Time that a release may take. Afterwards it continues in the background. */
const RELEASE_TIMEOUT_MS = 3_000;
const VERIFY_TIMEOUT_MS = 3_000;

/**
 * A key in a wait queue, attached to the lease of a session. All clients see the same order, that of the create
 * revisions. The key of a process that crashes is deleted when its lease expires.
 */
export class QueuedKey {
  readonly key: string;
  readonly session: Session;
  readonly #space: Namespace;
  readonly #ownsSession: boolean;
  readonly #end: LinkedAbortController;
  readonly #creation: Promise<CreatedKey>;
  /** The creation has failed, but may have been applied. */
  #mayExist = false;
  #release: Promise<void> | undefined;
  #created: CreatedKey = { createRevision: 0, existedBefore: false, mayArriveLate: false };

  /** @param ownsSession  whether to close the session with the key */
  constructor(space: Namespace, { name, value = '' }: WaitQueue, session: Session, ownsSession: boolean) {
    this.#space = space;
    this.session = session;
    this.#ownsSession = ownsSession;
    this.#end = new LinkedAbortController(session.signal);
    this.key = session.reserveKeyName(name);
    space.connection.calls.history.readableKey = space.format.scope.span(this.key).key;
    this.#creation = this.#create(value);
    // Handled by `wait`, unless the caller stops waiting before.
    this.#creation.catch(() => undefined);
  }

  /** 0 until `wait` has resolved. */
  get createRevision(): number {
    return this.#created.createRevision;
  }

  /** Whether the key was in the queue already, because its session was resumed after a restart of the process. */
  get existedBefore(): boolean {
    return this.#created.existedBefore;
  }

  /** Aborts when the key is released or deleted, or its lease is lost. */
  get signal(): AbortSignal {
    this.session.lease.tracked.endIfExpired();
    return this.#end.signal;
  }

  /** True while the key exists in the cluster. */
  get exists(): Condition {
    return this.#space.when.create(this.key).eq(this.createRevision);
  }

  /** Resolves when the key has reached the position that the strategy requires. @throws EtcdError */
  wait(
    { name, blockers = new Candidates(this.#space, name), strategy = waitUntilOldest }: WaitQueue,
    options: WaitOptions,
  ): Promise<void> {
    const wait: Wait<void> = async (signal, onMustWait) => {
      this.#created = await unlessAborted(this.#creation, signal);
      await strategy(this.#space, { blockers, own: this, signal }, onMustWait);
      this.signal.throwIfAborted();
      whenGone(this.#space, this, this.signal, (error) => this.#lose(error));
    };
    return withWaitLimit(this.#space.connection.calls, options, name, wait, this.signal);
  }

  /** Asks the clock and the cluster whether the key was held until this call. @returns why it was not */
  async verify(): Promise<EtcdError | undefined> {
    if (this.signal.aborted) return this.signal.reason;
    const error = await this.#space.get(this.key, { as: 'none', timeout: VERIFY_TIMEOUT_MS }).then(
      (kv) => (kv?.createRevision === this.createRevision ? undefined : keyGone(this.key)),
      (cause: EtcdError) => (isOutage(cause) ? undefined : keyUnreadable(this.key, cause)),
    );
    if (error !== undefined) this.#lose(error);
    return error;
  }

  /** Deletes the key. Never throws, and takes at most 3 s; then it is retried until the session ends. Idempotent. */
  release(): Promise<void> {
    this.#release ??= this.#releaseKey();
    return this.#release;
  }

  #lose(error: EtcdError): void {
    this.#end.abort(error);
    void this.release();
  }

  async #create(value: string | Uint8Array): Promise<CreatedKey> {
    const { key, session } = this;
    const space = this.#space;
    const txn = space
      .txn()
      .if((t) => [t.missing(key)])
      .then((t) => [t.put(key, value, { lease: session.lease })])
      .else((t) => [t.get(key, { as: 'none' })]);
    let mayArriveLate = false;
    // Continues when the caller stops waiting: a key that is created after its release would block the queue.
    const result = await retryUntilAnswered(
      space.connection.calls,
      session.signal,
      () => txn.commit(),
      (error) => {
        mayArriveLate ||= mayBeApplied(error);
        // Like the grant of a session, this fails at once: `wait` only limits the wait for other holders.
        if (needsOperator(error)) throw error;
      },
    ).catch((error: unknown) => {
      this.#mayExist = mayArriveLate;
      throw error;
    });
    if (result.succeeded) return { createRevision: result.revision, existedBefore: false, mayArriveLate };
    return { createRevision: result.results[0].kv!.createRevision, existedBefore: true, mayArriveLate };
  }

  async #releaseKey(): Promise<void> {
    this.#end.abort(new EtcdError('CLOSED', `${this.key} was released`));
    if (this.#ownsSession) return this.session.close();
    const { calls } = this.#space.connection;
    const timeout = new LinkedAbortController();
    const deleted = this.#delete().finally(() => timeout.abort(undefined));
    // The sleep rejects when it is aborted or the client is closed.
    await Promise.race([deleted, calls.sleep(RELEASE_TIMEOUT_MS, timeout.signal).catch(() => undefined)]);
  }

  async #delete(): Promise<void> {
    const { key, session } = this;
    const space = this.#space;
    try {
      const { createRevision, mayArriveLate } = await this.#creation;
      // Compares the create revision, because a late attempt must not delete a newer key of this session.
      const txn = space
        .txn()
        .if((t) => [t.create(key).eq(createRevision)])
        .then((t) => [t.delete(key)]);
      await retryUntilRepaired(space.connection.calls, `release ${key}`, session.signal, () => txn.commit());
      if (mayArriveLate) return void deleteLatePuts(space, key, createRevision + 1, session.signal);
    } catch {
      // The key was never created, or the session or the client is closed and the key expires.
      if (this.#mayExist) return deleteUncertainPut(space, key, session.signal);
    }
    session.releaseKeyName(key);
  }
}

/** Whether the cluster has not answered. That must not fail work that has ended within its lease. */
function isOutage(error: unknown): boolean {
  return isTransient(error) || isEtcdError(error, 'DEADLINE_EXCEEDED', 'CLOSED');
}

/** A client that may not read its key cannot watch it either, so it may have missed the deletion long ago. */
function keyUnreadable(key: string, cause: EtcdError): EtcdError {
  const message = `${key} may be gone: the cluster refuses to read it (${cause.message}). Check the user's permissions`;
  return new EtcdError('LEASE_LOST', message, { cause });
}

/** @throws EtcdError `INVALID_ARGUMENT` */
export function checkAcquireOptions(options: AcquireOptions): void {
  checkOptions(options, ACQUIRE_OPTIONS);
  if (options.session !== undefined && options.ttl !== undefined) {
    throw new EtcdError('INVALID_ARGUMENT', 'a session has its ttl: give one or the other');
  }
}

/** Creates a key and waits for its turn. @throws EtcdError after releasing the key */
export async function acquireInOrder(space: Namespace, queue: WaitQueue, options: AcquireOptions): Promise<QueuedKey> {
  checkAcquireOptions(options);
  const { session: shared, ttl, signal } = options;
  const session = shared ?? (await openSession(space, { ttl, signal }));
  const queuedKey = new QueuedKey(space, queue, session, shared === undefined);
  try {
    await queuedKey.wait(queue, options);
    return queuedKey;
  } catch (error) {
    await queuedKey.release();
    throw error;
  }
}
