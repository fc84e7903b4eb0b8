import { LeaseError, type LeaseTable, type Lessor } from '@kontiki/lease';
import { ServerError } from '../errors.js';
import { asLeader, callLeader, type LeaderCallOptions, untilLeaderChanges } from './call-leader.js';
import {
  type BatchSender,
  LeaderLeases,
  type LeaseTimes,
  type RemoteLeases,
  type RenewedBatch,
} from './leader-leases.js';

/** TTL in the response to a keepalive of a lease that does not exist. */
export const LEASE_NOT_FOUND_TTL = 0;

/** Renewals of one batch that are requested separately at the same time. */
export const MAX_SEPARATE_RENEWALS = 128;

/** Whether the leader has refused renewals because they were admitted with other users and roles than its own. */
export function isStaleAuth(error: unknown): boolean {
  return error instanceof ServerError && error.condition === 'AuthOldRevision';
}

export interface TimeToLive extends LeaseTimes {
  /** Attached keys; empty if they were not requested. */
  readonly keys: readonly string[];
}

export interface LeaseForwarderOptions extends LeaderCallOptions {
  readonly table: LeaseTable;
  readonly auth: { readonly enabled: boolean; readonly revision: number };
  /** Its `confirmPrimary` must be the read barrier of this member. */
  readonly lessor: Lessor;
  readonly remote: RemoteLeases;
  /** Whether this member leads, has applied all committed entries, and is the only voter. */
  isCurrent(): boolean;
  /** Whether this member leads in the sender's term, is a quorum with it, and has applied all acknowledged entries. */
  isCurrentFor(sender: BatchSender): boolean;
  /**
   * Resolves when a quorum has confirmed the leader after this call, and all entries committed before it are applied on
   * this member.
   */
  readBarrier(): Promise<void>;
}

/**
 * Lease renewals and queries, handled by the leader or forwarded to it: only the leader counts the remaining time of
 * leases.
 *
 * Neither a timer nor the local raft state proves that this member still leads: a process that was suspended or
 * partitioned believes it for longest. So the response to a renewal that arrived at t waits for a round of heartbeats
 * that began after t. It proves that a quorum was in this leader's term after t. A later leader needs a vote of that
 * quorum, so it was elected after t and counts full TTLs from then on. Therefore {@link Lessor} can promise that no
 * lease expires before t + TTL. Renewals of one event-loop iteration share the round; a leader that is the only voter
 * needs none. Nor does the batch of a follower that is a quorum with the leader: its term is the same proof, with t as
 * the time at which the follower sent it. That proof holds for no other renewal.
 */
export class LeaseForwarder {
  readonly #options: LeaseForwarderOptions;
  #latest: { readonly term: number; readonly leases: LeaderLeases } | undefined;

  constructor(options: LeaseForwarderOptions) {
    this.#options = options;
  }

  /** Identifies the users and roles of this member; 0 while authentication is disabled. */
  get authRevision(): number {
    const { enabled, revision } = this.#options.auth;
    return enabled ? revision : 0;
  }

  /**
   * Renews a lease synchronously, which is possible on a leader that is the only voter.
   * @returns the TTL; undefined if the caller must use {@link renew}
   */
  renewNow(id: bigint): number | undefined {
    const { lessor, isCurrent } = this.#options;
    return isCurrent() ? lessor.renewNow(id) : undefined;
  }

  /**
   * Renews a lease, locally or on the leader.
   * @returns the TTL; {@link LEASE_NOT_FOUND_TTL} if the lease does not exist
   */
  renew(id: bigint, signal?: AbortSignal): Promise<number> {
    return callLeader(this.#options, {
      local: () => this.renewAsLeader(id, signal),
      forward: (leader, timeoutMs) => this.#leaderLeases().renew(leader, id, timeoutMs, signal),
      ...(signal !== undefined && { signal }),
    });
  }

  /**
   * Renews leases with one request to the leader and one heartbeat round for all. Those that this leaves out are renewed
   * separately, {@link MAX_SEPARATE_RENEWALS} at a time.
   * @param respond  called with the result of {@link renew} for each lease, in order; the next call waits for the
   *   returned promise
   * @param authRevision  at which the renewals were admitted; absent if that was after a read barrier
   * @throws before any response, an error for which {@link isStaleAuth} holds
   */
  async renewAll(
    ids: readonly bigint[],
    respond: (id: bigint, ttlSeconds: number) => void | Promise<void>,
    signal?: AbortSignal,
    authRevision?: number,
  ): Promise<void> {
    if (ids.length === 0) return;
    const renewed = await callLeader(this.#options, {
      local: () => this.renewBatchAsLeader(ids, authRevision),
      forward: (leader, timeoutMs) => this.#leaderLeases().renewBatch(leader, ids, timeoutMs, authRevision),
      ...(signal !== undefined && { signal }),
    });
    // One request for each lease, because the results of two could contradict each other in the order of the responses.
    const separate = new Map<bigint, Promise<number>>();
    let requested = 0;
    for (const [i, id] of ids.entries()) {
      for (const end = Math.min(ids.length, i + MAX_SEPARATE_RENEWALS); requested < end; requested++) {
        const next = ids[requested]!;
        if (renewed[requested] !== undefined || separate.has(next)) continue;
        const renewal = this.renew(next, signal);
        // Its error is thrown in its turn, unless an earlier one has ended the batch.
        renewal.catch(() => {});
        separate.set(next, renewal);
      }
      const written = respond(id, renewed[i] ?? (await separate.get(id)!));
      if (written !== undefined) await written;
    }
  }

  /** @returns undefined if the lease does not exist */
  timeToLive(id: bigint, keys: boolean): Promise<TimeToLive | undefined> {
    const { table, readBarrier } = this.#options;
    return callLeader(this.#options, {
      local: () => this.timeToLiveAsLeader(id, keys),
      forward: async (leader, timeoutMs) => {
        const lease = await this.#leaderLeases().timeToLive(leader, id, timeoutMs);
        if (lease === undefined || !keys) return lease && { ...lease, keys: [] };
        // They may be all keys of the store, which this member need not receive: it has them.
        await readBarrier();
        return table.has(id) ? { ...lease, keys: [...table.keys(id)] } : undefined;
      },
    });
  }

  #leaderLeases(): LeaderLeases {
    const { leadership, remote, clock } = this.#options;
    const { term } = leadership;
    if (this.#latest?.term !== term) this.#latest = { term, leases: new LeaderLeases(remote, clock) };
    return this.#latest.leases;
  }

  /** Handles a renewal that another member may have forwarded. @throws LeaderUnavailableError, ServerError */
  renewAsLeader(id: bigint, signal?: AbortSignal): Promise<number> {
    return this.#whileLeading(async () => {
      try {
        return await this.#options.lessor.renew(id, signal);
      } catch (error) {
        if (error instanceof LeaseError && error.code === 'NOT_FOUND') return LEASE_NOT_FOUND_TTL;
        throw error;
      }
    });
  }

  /** Handles a batch that another member may have forwarded. @throws LeaderUnavailableError, ServerError */
  renewBatchAsLeader(ids: readonly bigint[], authRevision?: number, sender?: BatchSender): Promise<RenewedBatch> {
    const { lessor, isCurrentFor } = this.#options;
    const checkAuth = (): void => {
      if (authRevision !== undefined && authRevision !== this.authRevision) throw new ServerError('AuthOldRevision');
    };
    return this.#whileLeading(async () => {
      checkAuth();
      if (sender !== undefined && isCurrentFor(sender)) {
        const ttls = ids.map((id) => lessor.renewNow(id));
        if (!ttls.includes(undefined)) return ttls;
      }
      const renewed = await lessor.renewAll(ids);
      // Only now has this member applied all that was committed before the request.
      checkAuth();
      return renewed;
    });
  }

  /** Handles a query that another member may have forwarded. @throws LeaderUnavailableError, ServerError */
  timeToLiveAsLeader(id: bigint, keys: boolean): Promise<TimeToLive | undefined> {
    const { table, clock, readBarrier } = this.#options;
    return this.#whileLeading(async () => {
      await readBarrier();
      const lease = table.get(id);
      if (lease === undefined) return undefined;
      return {
        ttlSeconds: Math.max(0, table.remainingSeconds(id, clock.monotonic())),
        grantedSeconds: lease.ttlSeconds,
        keys: keys ? [...table.keys(id)] : [],
      };
    });
  }

  /** The read barrier of a deposed leader waits until it has caught up, and a lease can expire in that time. */
  #whileLeading<T>(work: () => Promise<T>): Promise<T> {
    return untilLeaderChanges(this.#options.leadership, asLeader(work));
  }
}
