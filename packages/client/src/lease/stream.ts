import { BinaryWriter, rpc } from '@kontiki/proto';
import { LeaseKeepAliveRequestTag } from '@kontiki/proto/tags';
import type { Clock, Timer } from '@kontiki/std';
import type { CallExecutor } from '../call-executor.js';
import { EtcdError } from '../errors.js';
import type { LeaseId } from '../ids.js';
import { RenewalSchedule } from '../policy/renewal-schedule.js';
import { ReconnectingStream } from '../reconnecting-stream.js';

export const KEEP_ALIVE = '/etcdserverpb.Lease/LeaseKeepAlive';

/** A lease that this client relies on, shared by all of its `Lease` objects. */
export interface TrackedLease {
  /** Aborts when the lease cannot be relied on any more. */
  readonly signal: AbortSignal;
  /** Keys that are named after the lease, so that two sessions on it do not use the same one. */
  readonly keyNames: Set<string>;
}

/**
 * Keeps the leases of a client alive on one stream, and notifies every holder exactly once when a lease ends:
 *
 * - There is one `AbortController` for each lease. Handles, sessions, locks and elections follow its signal.
 * - A lease leaves `#tracked` only in {@link end}, which aborts its signal: after a revocation by this client, a
 *   response with TTL 0, a missed deadline, a new history of the cluster, or when the client is closed.
 * - A tracked lease always has a deadline in `#schedule`, and `#timer` is set to the earliest one. Deadlines count from
 *   when a request was sent, so none is later than the server's.
 * - After `close` nothing is tracked: a lease granted by a late response has ended already.
 */
export class LeaseStream {
  readonly #clock: Clock;
  readonly #schedule: RenewalSchedule<LeaseId> = new RenewalSchedule();
  readonly #tracked: Map<LeaseId, TrackedLease & { readonly ended: AbortController }> = new Map();
  readonly #stream: ReconnectingStream;
  #closed: EtcdError | undefined;
  #timer: Timer | undefined;
  /** Time for which the timer is set. */
  #timerMs: number | undefined;
  /** Why the latest stream ended. */
  #failure: EtcdError | undefined;

  constructor(calls: CallExecutor) {
    this.#clock = calls.options.clock;
    this.#stream = new ReconnectingStream(calls, KEEP_ALIVE, {
      isNeeded: () => this.#schedule.size > 0,
      opened: () => {
        this.#failure = undefined;
        this.#schedule.connected();
        this.#tick();
      },
      received: (messages) => {
        for (const message of messages) this.#received(message);
        this.#setTimer();
      },
      // Whether final or not: leases stay valid until their deadlines.
      closed: (error) => {
        this.#failure = error;
        this.#schedule.disconnected();
        this.#setTimer();
      },
    });
    // A restored cluster may have the lease, but other keys on it, and other holders of its locks.
    calls.history.onChange(
      (cause) => {
        const error = new EtcdError('LEASE_LOST', cause.message, { cause });
        for (const id of [...this.#tracked.keys()]) this.end(id, error);
      },
      { includesBumps: true },
    );
  }

  /**
   * Starts to track a lease.
   *
   * @param sentMs  when the request was sent whose response contained `ttlMs`
   * @param autoRenew  whether to renew the lease; else it ends at its deadline
   */
  track(id: LeaseId, term: { ttlMs: number; sentMs: number; autoRenew: boolean }): TrackedLease {
    let tracked = this.#tracked.get(id);
    if (tracked === undefined) {
      const ended = new AbortController();
      tracked = { ended, signal: ended.signal, keyNames: new Set() };
      if (this.#closed !== undefined) {
        ended.abort(this.#closed);
        return tracked;
      }
      this.#tracked.set(id, tracked);
    }
    this.#schedule.add(id, term.ttlMs, term.sentMs, term.autoRenew);
    if (term.autoRenew) this.#stream.ensureOpen();
    this.#setTimer();
    return tracked;
  }

  isTracked(id: LeaseId): boolean {
    return this.#tracked.has(id);
  }

  /** Notifies everything that relies on the lease. Does nothing if this client does not track it. */
  end(id: LeaseId, error: EtcdError): void {
    const tracked = this.#tracked.get(id);
    this.#tracked.delete(id);
    this.#schedule.remove(id);
    this.#setTimer();
    this.#stream.release();
    tracked?.ended.abort(error);
  }

  /** Ends all leases in this client. They are no longer renewed. */
  close(error: EtcdError): void {
    this.#closed ??= error;
    for (const id of [...this.#tracked.keys()]) this.end(id, error);
  }

  #received(message: Uint8Array): void {
    const { ID, TTL } = rpc.LeaseKeepAliveResponse.decode(message);
    const id = ID as LeaseId;
    // A late response for an earlier lease with the same id.
    if (!this.#schedule.renewed(id, TTL * 1_000) || TTL > 0) return;
    this.end(
      id,
      new EtcdError('LEASE_LOST', 'the server has no such lease any more: it was revoked, or it has expired'),
    );
  }

  /** Sends due renewals and ends expired leases. */
  #tick(): void {
    const { renew, lost, isStuck } = this.#schedule.due(this.#clock.monotonic());
    for (const id of renew) this.#stream.send(new BinaryWriter().tag(LeaseKeepAliveRequestTag.ID).int64(id).finish());
    for (const id of lost) {
      this.end(id, new EtcdError('LEASE_LOST', 'the lease was not renewed in time', { cause: this.#failure }));
    }
    if (isStuck) this.#stream.reopen();
    this.#setTimer();
  }

  /** Sets the timer to the earliest deadline. */
  #setTimer(): void {
    const { nextMs } = this.#schedule;
    if (nextMs === this.#timerMs) return;
    this.#timer?.cancel();
    this.#timerMs = nextMs;
    if (nextMs === undefined) return;
    this.#timer = this.#clock.after(Math.max(0, nextMs - this.#clock.monotonic()), () => {
      this.#timerMs = undefined;
      this.#tick();
    });
  }
}
