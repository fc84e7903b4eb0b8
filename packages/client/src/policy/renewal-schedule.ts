import { Heap } from '@kontiki/std';

/** Until the TTL of a lease is known, this one decides when a response is overdue. */
const ASSUMED_TTL_MS = 15_000;

/** Actions that are due. */
export interface Due<L> {
  /** To be renewed now. */
  readonly renew: readonly L[];
  /** Past their deadline, so the server may have let them expire. Already removed from the schedule. */
  readonly lost: readonly L[];
  /** The response to a renewal is overdue: the server hangs, and another one should be used. */
  readonly isStuck: boolean;
}

/**
 * Decides when to renew leases and when to give them up. All times are of one monotonic clock.
 *
 * A server counts the TTL from when it processes a request, and this class from when the request was sent. So a lease
 * never ends later here than on the server.
 */
export class RenewalSchedule<L> {
  readonly #leases: Map<L, LeaseTiming> = new Map();
  /** Ordered by the next renewal or the expiry, whichever is first. */
  readonly #deadlines: Heap<L> = new Heap();
  /** Without a connection, only expiries are due. */
  #isConnected = false;

  get size(): number {
    return this.#leases.size;
  }

  /** When {@link due} has the next action; `undefined` if never. */
  get nextMs(): number | undefined {
    const nextMs = this.#deadlines.peek()?.priority;
    return nextMs === Number.POSITIVE_INFINITY ? undefined : nextMs;
  }

  /**
   * Adds or updates a lease. The later of both deadlines applies.
   *
   * @param sentMs   when the request was sent whose response contained `ttlMs`
   * @param autoRenew   whether to renew the lease; cannot be disabled again
   */
  add(lease: L, ttlMs: number, sentMs: number, autoRenew: boolean): void {
    const expiresMs = sentMs + ttlMs;
    const renewMs = sentMs + ttlMs / 3;
    const timing = this.#leases.get(lease) ?? { ttlMs, autoRenew, expiresMs, renewMs, sentMs: undefined };
    timing.expiresMs = Math.max(timing.expiresMs, expiresMs);
    if (autoRenew && !timing.autoRenew) Object.assign(timing, { autoRenew, renewMs });
    this.#leases.set(lease, timing);
    this.#schedule(lease, timing);
  }

  /** Adds a lease whose TTL is unknown. It is renewed at once, and has no deadline before the first response. */
  addUnconfirmed(lease: L, nowMs: number): void {
    const expiresMs = Number.POSITIVE_INFINITY;
    const timing = { ttlMs: ASSUMED_TTL_MS, autoRenew: true, expiresMs, renewMs: nowMs, sentMs: undefined };
    this.#leases.set(lease, timing);
    this.#schedule(lease, timing);
  }

  remove(lease: L): void {
    this.#leases.delete(lease);
    this.#deadlines.delete(lease);
  }

  has(lease: L): boolean {
    return this.#leases.has(lease);
  }

  isExpired(lease: L, nowMs: number): boolean {
    const timing = this.#leases.get(lease);
    return timing !== undefined && timing.expiresMs <= nowMs;
  }

  due(nowMs: number): Due<L> {
    const renew: L[] = [];
    const lost: L[] = [];
    let isStuck = false;
    for (
      let next = this.#deadlines.peek();
      next !== undefined && next.priority <= nowMs;
      next = this.#deadlines.peek()
    ) {
      const lease = next.key;
      const timing = this.#leases.get(lease)!;
      if (timing.expiresMs <= nowMs) {
        lost.push(lease);
        this.remove(lease);
        continue;
      }
      if (timing.sentMs === undefined) {
        renew.push(lease);
        timing.sentMs = nowMs;
      } else isStuck = true;
      timing.renewMs = nowMs + timing.ttlMs / 3;
      this.#schedule(lease, timing);
    }
    return { renew, lost, isStuck };
  }

  /**
   * Processes the response to a renewal.
   *
   * @param ttlMs  counted from when the renewal was sent; 0 if the lease does not exist, which removes it
   * @returns false if no renewal is pending: its time is unknown, so the response is ignored
   */
  renewed(lease: L, ttlMs: number): boolean {
    const timing = this.#leases.get(lease);
    if (timing?.sentMs === undefined) return false;
    if (ttlMs <= 0) {
      this.remove(lease);
      return true;
    }
    timing.ttlMs = ttlMs;
    timing.expiresMs = timing.sentMs + ttlMs;
    timing.renewMs = timing.sentMs + ttlMs / 3;
    timing.sentMs = undefined;
    this.#schedule(lease, timing);
    return true;
  }

  /** Enables renewals. */
  connected(): void {
    this.#isConnected = true;
    for (const [lease, timing] of this.#leases) this.#schedule(lease, timing);
  }

  /** Pending renewals get no response. All are due after the next connection, whose server may not have the leases. */
  disconnected(): void {
    this.#isConnected = false;
    for (const [lease, timing] of this.#leases) {
      timing.renewMs = Math.min(timing.renewMs, timing.sentMs ?? timing.expiresMs - timing.ttlMs);
      timing.sentMs = undefined;
      this.#schedule(lease, timing);
    }
  }

  #schedule(lease: L, { autoRenew, renewMs, expiresMs }: LeaseTiming): void {
    this.#deadlines.set(lease, autoRenew && this.#isConnected ? Math.min(renewMs, expiresMs) : expiresMs);
  }
}

interface LeaseTiming {
  ttlMs: number;
  autoRenew: boolean;
  expiresMs: number;
  renewMs: number;
  /** When the pending renewal was sent. */
  sentMs: number | undefined;
}
