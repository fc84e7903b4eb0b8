import { isEtcdError } from '../../errors.js';
import type { Connection } from '../../kv/connection.js';
import { leaseStatus } from '../../lease/lease.js';

/** Only so short a window can be much shorter than its lease, which is worth a request. */
const MAX_SHORT_WINDOW_MS = 10_000;

/** The key of a time window. */
export interface WindowKey {
  readonly createRevision: number;
  readonly lease: bigint;
}

/**
 * Tells when a time window of a rate limiter has certainly lasted long enough. Its lease alone would end it late: a
 * server grants no less than its minimum TTL, two seconds by default, and looks for expired leases only now and then.
 * No clocks are compared; only durations are measured.
 */
export class WindowAge {
  readonly #connection: Connection;
  readonly #perMs: number;
  /** The latest window that was seen, and the monotonic time by which it had begun. */
  #known: (WindowKey & { begunMs: number; isLeaseRead: boolean }) | undefined;

  constructor(connection: Connection, perMs: number) {
    this.#connection = connection;
    this.#perMs = perMs;
  }

  /** The window exists now. */
  seen({ createRevision, lease }: WindowKey): { begunMs: number; isLeaseRead: boolean } {
    if (this.#known?.createRevision !== createRevision || this.#known.lease !== lease) {
      this.#known = { createRevision, lease, begunMs: this.#nowMs(), isLeaseRead: this.#perMs > MAX_SHORT_WINDOW_MS };
    }
    return this.#known;
  }

  /** @returns the time after which the window may be ended; at most 0 if it may be now */
  async leftMs(window: WindowKey, signal: AbortSignal): Promise<number> {
    const known = this.seen(window);
    const leftMs = (): number => known.begunMs + this.#perMs - this.#nowMs();
    if (known.isLeaseRead || leftMs() <= 0) return leftMs();
    known.isLeaseRead = true;
    try {
      // The window may be much older than this object. The remaining TTL is rounded down to whole seconds.
      const { grantedTtlMs, ttlMs } = await leaseStatus(this.#connection.calls, window.lease, { signal });
      known.begunMs = Math.min(known.begunMs, this.#nowMs() - (grantedTtlMs - ttlMs - 1_000));
    } catch (error) {
      // Without the answer, the window only ends later.
      if (!isEtcdError(error)) throw error;
    }
    return leftMs();
  }

  #nowMs(): number {
    return this.#connection.calls.options.clock.monotonic();
  }
}
