import type { Member } from '@kontiki/cluster';
import { type Clock, Semaphore } from '@kontiki/std';

/** Each request takes a connection, and stays open while the leader does not respond. */
export const MAX_OPEN_REQUESTS = { batches: 8, others: 256 } as const;
const MAX_BATCH_LEASES = 4096;

/** For each lease of a batch its TTL; `undefined` if it must be renewed separately, which waits or finds the error. */
export type RenewedBatch = readonly (number | undefined)[];

/** Remaining and granted time of a lease, in whole seconds. */
export interface LeaseTimes {
  readonly ttlSeconds: number;
  readonly grantedSeconds: number;
}

/** The follower that forwards a batch, and its term after the last renewal has joined. */
export interface BatchSender {
  readonly id: bigint;
  readonly term: number;
}

/** Lease requests to another member. */
export interface RemoteLeases {
  /** @returns the TTL; 0 if the lease does not exist */
  renew(leader: Member, id: bigint, timeoutMs: number, signal?: AbortSignal): Promise<number>;
  /**
   * @param ids  complete: no lease joins after the call
   * @returns undefined if the leader takes no batches, as etcd does not
   */
  renewBatch(
    leader: Member,
    ids: readonly bigint[],
    timeoutMs: number,
    authRevision?: number,
  ): Promise<RenewedBatch | undefined>;
  /** @returns undefined if the lease does not exist */
  timeToLive(leader: Member, id: bigint, timeoutMs: number): Promise<LeaseTimes | undefined>;
}

interface Batch {
  readonly ids: bigint[];
  readonly authRevision: number | undefined;
  readonly renewed: Promise<RenewedBatch>;
}

/**
 * The lease requests of all clients to the leader of one term. Few are open at a time; others wait, and renewals that
 * wait become one request. The next term has its own, so that a silent leader keeps nobody from its successor.
 */
export class LeaderLeases {
  readonly #remote: RemoteLeases;
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #batches = new Semaphore(MAX_OPEN_REQUESTS.batches);
  readonly #others = new Semaphore(MAX_OPEN_REQUESTS.others);
  /** The last batch, until it is sent. */
  #unsent: Batch | undefined;
  /** A leader cannot be upgraded without another election. */
  #takesBatches = true;

  constructor(remote: RemoteLeases, clock: Pick<Clock, 'monotonic'>) {
    this.#remote = remote;
    this.#clock = clock;
  }

  /** @returns no TTLs if the leader takes no batches */
  async renewBatch(
    leader: Member,
    ids: readonly bigint[],
    timeoutMs: number,
    authRevision?: number,
  ): Promise<RenewedBatch> {
    if (!this.#takesBatches) return [];
    const unsent = this.#unsent;
    const fits =
      unsent !== undefined &&
      unsent.authRevision === authRevision &&
      unsent.ids.length + ids.length <= MAX_BATCH_LEASES;
    const batch = fits ? unsent : this.#begin(leader, timeoutMs, authRevision);
    const end = batch.ids.push(...ids);
    return (await batch.renewed).slice(end - ids.length, end);
  }

  renew(leader: Member, id: bigint, timeoutMs: number, signal?: AbortSignal): Promise<number> {
    return this.#inTurn(this.#others, timeoutMs, (leftMs) => this.#remote.renew(leader, id, leftMs, signal));
  }

  timeToLive(leader: Member, id: bigint, timeoutMs: number): Promise<LeaseTimes | undefined> {
    return this.#inTurn(this.#others, timeoutMs, (leftMs) => this.#remote.timeToLive(leader, id, leftMs));
  }

  #begin(leader: Member, timeoutMs: number, authRevision: number | undefined): Batch {
    const ids: bigint[] = [];
    const renewed = this.#inTurn(this.#batches, timeoutMs, async (leftMs) => {
      // The caller adds its leases first.
      await undefined;
      if (this.#unsent?.ids === ids) this.#unsent = undefined;
      const ttls = await this.#remote.renewBatch(leader, ids, leftMs, authRevision);
      this.#takesBatches &&= ttls !== undefined;
      return ttls ?? [];
    });
    this.#unsent = { ids, authRevision, renewed };
    return this.#unsent;
  }

  /** @param send  gets what the wait has left of the timeout */
  #inTurn<T>(semaphore: Semaphore, timeoutMs: number, send: (leftMs: number) => Promise<T>): Promise<T> {
    const deadlineMs = this.#clock.monotonic() + timeoutMs;
    return semaphore.run(() => send(Math.max(1, deadlineMs - this.#clock.monotonic())));
  }
}
