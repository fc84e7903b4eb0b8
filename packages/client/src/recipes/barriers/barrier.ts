import { checkOptions, POSITIVE, required } from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import { EtcdError } from '../../errors.js';
import { historyChanged } from '../../history/history.js';
import type { Namespace } from '../../kv/namespace.js';
import { idOf, LEASE, type LeaseRef } from '../../values/ids.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { WAIT_OPTIONS, type WaitOptions, withWaitLimit } from '../base/wait-limit.js';
import { Candidates } from '../sessions/candidates.js';
import { HeldKey } from '../sessions/held-key.js';
import { ACQUIRE_OPTIONS, type AcquireOptions, acquireInOrder, type QueuedKey } from '../sessions/queued-key.js';
import { type ReadKeys, waitUntilFewerThan, waitUntilNone } from '../sessions/wait-strategy.js';
import { waitUntilComplete } from './barrier-arrivals.js';

/** A barrier: callers of `wait` are blocked as long as its key exists. */
export class Barrier {
  readonly #space: Namespace;
  readonly name: string;

  /** @internal */
  constructor(space: Namespace, name: string) {
    this.#space = space;
    this.name = name;
  }

  /**
   * Creates the key. It is deleted by `release`, or when the lease ends. Idempotent.
   *
   * @throws EtcdError `ALREADY_EXISTS` if the key has another lease, so that it would open while the caller relies on it
   */
  async hold(options?: RequestOptions & { readonly lease?: LeaseRef | undefined }): Promise<void> {
    if (options !== undefined) checkOptions(options, { ...REQUEST_OPTIONS, lease: LEASE });
    const result = await this.#space.create(this.name, '', options);
    if (result.ok || (result.current.lease ?? 0n) === idOf(options?.lease)) return;
    const holder = result.current.lease === undefined ? 'without a lease' : 'with another lease';
    throw new EtcdError('ALREADY_EXISTS', `the barrier ${this.name} is held ${holder}: await wait(), and hold it then`);
  }

  /** Deletes the key. Idempotent. */
  async release(options?: RequestOptions): Promise<void> {
    await this.#space.delete(this.name, options);
  }

  /** Resolves when the key does not exist. @throws EtcdError `DEADLINE_EXCEEDED` after `wait` */
  async wait(options: WaitOptions = {}): Promise<void> {
    checkOptions(options, WAIT_OPTIONS);
    const { name } = this;
    const space = this.#space;
    return withWaitLimit(space.connection.calls, options, name, async (signal, onMustWait) => {
      const read = space.txn().then((t) => [t.get(name, { as: 'none' })]);
      const { revision, results } = await read.commit({ signal });
      if (results[0].kv === undefined) return;
      onMustWait();
      await waitUntilFewerThan(
        space,
        { start: name, end: `${name}\0` },
        { keys: [name], revision, fewerThan: 1 },
        signal,
      );
    });
  }
}

/** Returns the barrier with this name, without a request. */
export function barrier(client: Namespace, name: string): Barrier {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[2]);
  return new Barrier(client, name);
}

/** Options of {@link doubleBarrier}. */
export type DoubleBarrierOptions = AcquireOptions & {
  /** Number of participants. */
  readonly parties: number;
};

/** A participant of a double barrier. */
export class BarrierParticipant extends HeldKey {
  readonly #space: Namespace;
  readonly #name: string;

  /** @internal */
  constructor(queuedKey: QueuedKey, space: Namespace, name: string) {
    super(queuedKey);
    this.#space = space;
    this.#name = name;
  }

  /** Resolves when all participants have left. One that crashes has left when its lease expires. */
  async leave(options: WaitOptions = {}): Promise<void> {
    checkOptions(options, WAIT_OPTIONS);
    await this.queuedKey.release();
    const space = this.#space;
    const { calls } = space.connection;
    await withWaitLimit(calls, options, this.#name, async (signal, onMustWait) => {
      const blockers = new Candidates(space, this.#name);
      /** Keys that are created after the first read are not waited for. */
      let first: { readonly revision: number; readonly generation: number } | undefined;
      const read = async (limit: number): Promise<ReadKeys> => {
        // The newest usually leaves last. If not, the random order of lease ids keeps the number of reads logarithmic.
        const sort = first === undefined ? (['create', 'desc'] as const) : undefined;
        const query = { limit, maxCreateRevision: first?.revision, sort };
        const txn = blockers.store.txn().then((t) => [t.get({ prefix: '' }, query)]);
        const commit = () => txn.commit({ signal });
        const { revision, results } = await (first ? retryUntilAnswered(calls, signal, commit) : commit());
        first ??= { revision, generation: calls.history.generation };
        if (first.generation !== calls.history.generation) throw historyChanged();
        return { ...results[0], revision };
      };
      await waitUntilNone({ blockers, signal }, read, onMustWait);
    });
  }
}

/**
 * Resolves when all participants have arrived, so that they start together. {@link BarrierParticipant.leave} lets them
 * end together. A name can be used once.
 *
 * @throws EtcdError `FAILED_PRECONDITION` if there are too many participants; else like {@link lock}
 */
export async function doubleBarrier(
  client: Namespace,
  name: string,
  options: DoubleBarrierOptions,
): Promise<BarrierParticipant> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  checkOptions<DoubleBarrierOptions>(options, { ...ACQUIRE_OPTIONS, parties: required(POSITIVE) });
  const { parties, ...acquire } = options;
  return new BarrierParticipant(
    await acquireInOrder(client, { name, strategy: waitUntilComplete(parties) }, acquire),
    client,
    name,
  );
}
