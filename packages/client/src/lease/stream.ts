import { BinaryWriter, rpc } from '@kontiki/proto';
import { LeaseKeepAliveRequestTag } from '@kontiki/proto/tags';
import type { Clock, Timer } from '@kontiki/std';
import type { CallExecutor } from '../calls/call-executor.js';
import { ReconnectingStream } from '../calls/reconnecting-stream.js';
import { EtcdError } from '../errors.js';
import { RenewalSchedule } from '../policy/renewal-schedule.js';
import type { LeaseId } from '../values/ids.js';
import { AbandonedLeases } from './abandoned-leases.js';

export const KEEP_ALIVE = '/etcdserverpb.Lease/LeaseKeepAlive';

/** A lease that this client relies on, shared by all of its `Lease` objects. */
export interface TrackedLease {
  /** Aborts when the lease cannot be relied on any more. */
  readonly signal: AbortSignal;
  /** Keys that are named after the lease, so that two sessions on it do not use the same one. */
  readonly keyNames: Set<string>;
  /** The last number that has told two of these keys apart. */
  keyNumber: number;
  /** Aborts `signal` if the deadline has passed. After the event loop was blocked, the timer has not done that yet. */
  endIfExpired(): void;
  /** Revokes the lease in the background, unless it was adopted again. For one that has ended in this client. */
  abandon(): void;
  /** Whether to {@link abandon} the lease if it ends while the cluster may still have it. */
  isAbandonedWhenLost: boolean;
}

/** Follows the renewals of one lease. */
export interface RenewalObserver {
  /** Called after each renewal. @returns for how many milliseconds after its request the lease may be relied on */
  renewed(response: rpc.LeaseKeepAliveResponse): number;
  /** The stream has failed, and a new one would fail in the same way. */
  refused(error: EtcdError): void;
}

interface Entry extends TrackedLease {
  readonly ended: AbortController;
  observer?: RenewalObserver;
}

/**
 * Keeps the leases of a client alive on one stream, and notifies every holder exactly once when a lease ends:
 *
 * - There is one `AbortController` for each lease. Handles, sessions, locks and elections follow its signal.
 * - A lease leaves `#tracked` only in {@link end}, which aborts its signal: after a revocation by this client, a
 *   response with TTL 0, a missed deadline, a new history of the cluster, or when the client is closed.
 * - A tracked lease always has a deadline in `#schedule`, and `#timer` is set to the earliest one. Deadlines count from
 *   when a request was sent, so none is later than the server's. After {@link observe}, the first response sets it.
 * - After `close` nothing is tracked: a lease granted by a late response has ended already.
 */
export class LeaseStream {
  readonly #clock: Clock;
  readonly #schedule: RenewalSchedule<LeaseId> = new RenewalSchedule();
  readonly #tracked: Map<LeaseId, Entry> = new Map();
  readonly #stream: ReconnectingStream;
  readonly #abandoned: AbandonedLeases;
  #closed: EtcdError | undefined;
  #timer: Timer | undefined;
  /** Time for which the timer is set. */
  #timerMs: number | undefined;
  /** Why the latest stream ended. */
  #failure: EtcdError | undefined;

  constructor(calls: CallExecutor) {
    this.#clock = calls.options.clock;
    this.#abandoned = new AbandonedLeases(calls);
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
      closed: (error, isFinal) => {
        this.#failure = error;
        this.#schedule.disconnected();
        if (isFinal) for (const { observer } of this.#tracked.values()) observer?.refused(error);
        this.#setTimer();
      },
    });
    // A restored cluster may have the lease, but other keys on it, and other holders of its locks.
    calls.history.onChange(
      (cause) => {
        const error = new EtcdError('LEASE_LOST', cause.message, { cause });
        for (const id of [...this.#tracked.keys()]) this.#lose(id, error);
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
    const tracked = this.#entryOf(id);
    if (tracked.signal.aborted) return tracked;
    this.#schedule.add(id, term.ttlMs, term.sentMs, term.autoRenew);
    if (term.autoRenew) this.#stream.ensureOpen();
    this.#setTimer();
    return tracked;
  }

  /** Starts to track a lease whose TTL is unknown, and renews it at once. Nothing may rely on it before the response. */
  observe(id: LeaseId, observer: RenewalObserver): TrackedLease {
    const tracked = this.#entryOf(id);
    if (tracked.signal.aborted) return tracked;
    tracked.observer = observer;
    this.#schedule.addUnconfirmed(id, this.#clock.monotonic());
    this.#stream.ensureOpen();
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

  #entryOf(id: LeaseId): Entry {
    const known = this.#tracked.get(id);
    if (known !== undefined) return known;
    const ended = new AbortController();
    const endIfExpired = (): void => {
      if (this.#schedule.isExpired(id, this.#clock.monotonic())) this.#expire(id);
    };
    const abandon = (): void => {
      if (!this.#tracked.has(id)) this.#abandoned.add(id);
    };
    const { signal } = ended;
    const entry: Entry = {
      ended,
      signal,
      keyNames: new Set(),
      keyNumber: 1,
      endIfExpired,
      abandon,
      isAbandonedWhenLost: false,
    };
    this.#abandoned.delete(id);
    if (this.#closed === undefined) this.#tracked.set(id, entry);
    else ended.abort(this.#closed);
    return entry;
  }

  #received(message: Uint8Array): void {
    const response = rpc.LeaseKeepAliveResponse.decode(message);
    const id = response.ID as LeaseId;
    const ttlMs = response.TTL > 0 ? (this.#tracked.get(id)?.observer?.renewed(response) ?? response.TTL * 1_000) : 0;
    // A late response for an earlier lease with the same id.
    if (!this.#schedule.renewed(id, ttlMs) || ttlMs > 0) return;
    this.end(
      id,
      new EtcdError('LEASE_LOST', 'the server has no such lease any more: it was revoked, or it has expired'),
    );
  }

  /** Sends due renewals and ends expired leases. */
  #tick(): void {
    const { renew, lost, isStuck } = this.#schedule.due(this.#clock.monotonic());
    for (const id of renew) this.#stream.send(new BinaryWriter().tag(LeaseKeepAliveRequestTag.ID).int64(id).finish());
    for (const id of lost) this.#expire(id);
    if (isStuck) this.#stream.leaveHungEndpoint();
    this.#setTimer();
  }

  #expire(id: LeaseId): void {
    this.#lose(id, new EtcdError('LEASE_LOST', 'the lease was not renewed in time', { cause: this.#failure }));
  }

  /** Ends a lease that the cluster may still have. */
  #lose(id: LeaseId, error: EtcdError): void {
    const tracked = this.#tracked.get(id);
    this.end(id, error);
    if (tracked?.isAbandonedWhenLost) tracked.abandon();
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
