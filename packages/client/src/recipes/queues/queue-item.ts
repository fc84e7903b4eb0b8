import type { AsyncClosable } from '@kontiki/std';
import { check, listOf, refuseSurplus } from '../../arguments.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { mayBeApplied } from '../../error-table.js';
import { EtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Condition } from '../../txn/condition.js';
import { type Op, stepKind } from '../../txn/op.js';
import { retryUntilAnswered, retryUntilRepaired } from '../base/retry-until-answered.js';
import { deleteLatePuts } from '../sessions/delete-late-puts.js';
import { whenGone } from '../sessions/own-key.js';
import type { Session } from '../sessions/session.js';

const RESULTS = listOf(stepKind('client.op.put(key, value)'));

/** An item that a consumer has taken. `key` is deleted with its lease. */
export interface Claim<V> {
  readonly item: string;
  readonly key: string;
  readonly value: V;
  readonly revision: number;
  /** The value of `key`, unique for each attempt. */
  readonly id: string;
  /** An attempt was not answered, so the key may be put again later. */
  readonly mayArriveLate: boolean;
}

/**
 * An item that was taken from a queue. It stays in the queue until it is `done`. If it is disposed of or its lease is
 * lost, other consumers can take it. So it may be processed twice, but `done` succeeds once, and so do the writes that
 * belong to it.
 */
export class QueueItem<V> implements AsyncClosable {
  readonly value: V;
  readonly #space: Namespace;
  readonly #claim: Claim<V>;
  readonly #session: Session;
  readonly #ownsSession: boolean;
  readonly #end: LinkedAbortController;
  /** Must be called before this object deletes the claim, which is no loss. */
  #stopWatching: () => void;
  /** An attempt of `done` was not answered. */
  #mayBeDone = false;

  /** @internal */
  constructor(space: Namespace, claim: Claim<V>, session: Session, ownsSession: boolean) {
    this.#space = space;
    this.#claim = claim;
    this.value = claim.value;
    this.#session = session;
    this.#ownsSession = ownsSession;
    this.#end = new LinkedAbortController(session.signal);
    this.#stopWatching = this.#watchClaim();
  }

  /**
   * Aborts when other consumers can take the item: with `LEASE_LOST`, or with `CLOSED` after it is done or returned.
   */
  get signal(): AbortSignal {
    this.#session.lease.tracked.endIfExpired();
    return this.#end.signal;
  }

  /** Increases each time the item is taken. For other systems. */
  get fencingToken(): number {
    return this.#claim.revision;
  }

  /** Whether the item is held, as far as this process knows: false once `signal` has aborted. Writes need `guard`. */
  get isHeld(): boolean {
    return !this.signal.aborted;
  }

  /** Condition for transactions: true while no other consumer can take the item. */
  get guard(): Condition {
    return this.#space.when.create(this.#claim.key).eq(this.#claim.revision);
  }

  /**
   * Deletes the item, and writes results in the same revision: `done([client.op.put('sum', '7')])`.
   *
   * @throws EtcdError `LEASE_LOST` if other consumers can have it, or it was edited or deleted; then nothing is written.
   * `MAYBE_APPLIED` if a response was lost, and the cluster cannot be reached or no longer has the item
   */
  async done(results: readonly Op[] = []): Promise<void> {
    check('results', results, RESULTS);
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[1], 'done takes only the operations, and retries while the item is held');
    const { item, key, revision } = this.#claim;
    // An edit after the claim has not been processed, and must not be deleted. A missing key has revision 0.
    const txn = this.#space
      .txn()
      .if(() => [this.guard, this.#space.when.exists(item), this.#space.when.mod(item).lt(revision)])
      .then((t) => [t.delete(item), t.delete(key), ...results])
      .else((t) => [t.get(item, { as: 'none' })]);
    this.#stopWatching();
    const result = await retryUntilAnswered(
      this.#space.connection.calls,
      this.signal,
      () => txn.commit(),
      (error) => {
        this.#mayBeDone ||= mayBeApplied(error);
      },
    ).catch((error: unknown) => {
      this.#stopWatching = this.#watchClaim();
      const cause: unknown = this.signal.aborted ? this.signal.reason : error;
      throw this.#mayBeDone ? unknownOutcome(item, cause) : cause;
    });
    if (result.succeeded) {
      this.#mayBeDone = false;
      return this.#release();
    }
    const { kv } = result.results[0];
    // An earlier attempt may have deleted the item, but so may an operator or the next consumer.
    if (this.#mayBeDone && (kv === undefined || kv.createRevision > revision)) {
      await this.#deleteClaim();
      await this.#release();
      throw unknownOutcome(item);
    }
    this.#mayBeDone = false;
    const wasEdited = (kv?.modRevision ?? 0) > revision;
    if (wasEdited || kv === undefined) await this.#deleteClaim();
    const problem =
      kv === undefined
        ? 'was deleted after it was taken, or done by another consumer: nothing was written'
        : `${wasEdited ? 'was changed after it was taken' : 'is not held any more'}: others may have it`;
    const loss = new EtcdError('LEASE_LOST', `${item} ${problem}`);
    await this.#lose(loss);
    throw loss;
  }

  /** Returns the item to the queue unless it is done. Never throws, and takes at most 3 s. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#end.signal.aborted) return;
    this.#stopWatching();
    const { key, revision, id, mayArriveLate } = this.#claim;
    await this.#deleteClaim();
    if (mayArriveLate && !this.#ownsSession) {
      void deleteLatePuts(this.#space, key, revision + 1, this.#session.signal, id);
    }
    await this.#release();
  }

  /** Only needed in a shared session: the item's own session is closed, which deletes the claim. Never throws. */
  async #deleteClaim(): Promise<void> {
    if (this.#ownsSession) return;
    const { key } = this.#claim;
    const { signal } = this.#session;
    // Compares the revision, so that a later claim of another consumer is not deleted.
    const txn = this.#space
      .txn()
      .if(() => [this.guard])
      .then((t) => [t.delete(key)]);
    const release = (): Promise<unknown> => txn.commit({ timeout: '3s' });
    // Retried until the session ends, which deletes the claim, too.
    await release().catch(() => {
      void retryUntilRepaired(this.#space.connection.calls, `release ${key}`, signal, release).catch(() => undefined);
    });
  }

  #watchClaim(): () => void {
    const { key, revision } = this.#claim;
    return whenGone(this.#space, { key, createRevision: revision }, this.signal, (loss) => void this.#lose(loss));
  }

  #lose(error: EtcdError): Promise<void> {
    const { key, revision, id, mayArriveLate } = this.#claim;
    if (mayArriveLate) void deleteLatePuts(this.#space, key, revision + 1, this.#session.signal, id);
    this.#end.abort(error);
    return this.#release();
  }

  async #release(): Promise<void> {
    this.#end.abort(new EtcdError('CLOSED', `${this.#claim.item} is done or given back`));
    if (this.#ownsSession) await this.#session.close();
  }
}

function unknownOutcome(item: string, cause?: unknown): EtcdError {
  const message = `${item} may be done, but the response was lost: read what done would have written to find out`;
  return new EtcdError('MAYBE_APPLIED', message, cause === undefined ? {} : { cause });
}
