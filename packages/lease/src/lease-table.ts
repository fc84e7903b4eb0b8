import { assert, checkOptionNames, type OptionNames } from '@kontiki/std';
import { Attachments } from './attachments.js';
import { checkExtension, checkGrant, checkId, checkRemaining } from './checks.js';
import { CountdownSchedule } from './countdown-schedule.js';
import { Deadlines } from './deadlines.js';
import { LeaseError } from './errors.js';
import { LeaseRows, NO_ROW, UNKNOWN_END } from './lease-rows.js';
import { sortedRows } from './sorted-rows.js';
import { spread } from './spread.js';
import type { CountdownStep, Lease, LeaseCheckpoint, LeaseId } from './types.js';

export interface LeaseTableOptions {
  /** Shorter TTLs are raised to this integer. Default 1. Must be the same on all members. */
  readonly minTtlSeconds?: number;
  /** Interval after which an expired lease that still exists is returned by {@link LeaseTable.due} again. Default 7000. */
  readonly retryMs?: number;
  /** Interval at which the remaining time of long leases is recorded. Default: never. */
  readonly checkpointMs?: number;
  /** Time without a renewal after which a lease gets a {@link CountdownStep countdown}. Default: never. */
  readonly idleMs?: number;
  /** Maximum number of leases that expire within one second after a promotion. Default 750. */
  readonly expiriesPerSecond?: number;
}

const OPTIONS: OptionNames<LeaseTableOptions> = {
  minTtlSeconds: true,
  retryMs: true,
  checkpointMs: true,
  idleMs: true,
  expiriesPerSecond: true,
};

/**
 * Leases and the keys attached to them.
 *
 * The replicated part (grant, revoke, attach, detach, checkpoint, countDown, restore) is deterministic: the same calls result in the
 * same state on all members. Deadlines exist on the primary only and are never replicated. `nowMs` is always the time of the
 * same monotonic clock.
 *
 * Invariants: a key is attached to at most one lease, which exists; on the primary every lease has a deadline, on other
 * members none; a lease that was returned as due is never renewed.
 */
export class LeaseTable {
  readonly #minTtlSeconds: number;
  readonly #retryMs: number;
  readonly #checkpointMs: number;
  readonly #expiriesPerSecond: number;
  /** The option `idleMs`. If it is set, {@link dueCountdowns} returns steps, which must be recorded. */
  readonly idleMs: number | undefined;
  #leases = new LeaseRows();
  readonly #attachments = new Attachments();
  readonly #removalListeners = new Set<(id: LeaseId) => void>();
  /** Set on the primary only. */
  #deadlines: Deadlines | undefined;
  #schedule: CountdownSchedule | undefined;

  constructor(options: LeaseTableOptions = {}) {
    checkOptionNames('new LeaseTable', options, OPTIONS);
    const { minTtlSeconds = 1, retryMs = 7000, checkpointMs, idleMs, expiriesPerSecond = 750 } = options;
    assert(Number.isSafeInteger(minTtlSeconds) && minTtlSeconds >= 1, 'minTtlSeconds must be an integer above 0');
    assert(retryMs > 0, 'retryMs must be above 0');
    assert(checkpointMs === undefined || checkpointMs > 0, 'checkpointMs must be above 0');
    assert(idleMs === undefined || idleMs > 0, 'idleMs must be above 0');
    assert(Number.isSafeInteger(expiriesPerSecond) && expiriesPerSecond >= 1, 'expiriesPerSecond must be an integer');
    this.#minTtlSeconds = minTtlSeconds;
    this.#retryMs = retryMs;
    this.idleMs = idleMs;
    this.#checkpointMs = checkpointMs ?? Number.POSITIVE_INFINITY;
    this.#expiriesPerSecond = expiriesPerSecond;
  }

  get size(): number {
    return this.#leases.size;
  }

  /** Number of keys that are attached to a lease. */
  get attachedCount(): number {
    return this.#attachments.size;
  }

  /** The length of these keys together. */
  get attachedKeyBytes(): number {
    return this.#attachments.keyBytes;
  }

  get primary(): boolean {
    return this.#deadlines !== undefined;
  }

  /** Whether {@link dueCheckpoints} can return checkpoints, which must then be recorded. */
  get checkpoints(): boolean {
    return this.#checkpointMs !== Number.POSITIVE_INFINITY;
  }

  /** Number of leases with a countdown. */
  get countdowns(): number {
    return this.#leases.countdowns;
  }

  has(id: LeaseId): boolean {
    return this.#leases.find(id) !== NO_ROW;
  }

  get(id: LeaseId): Lease | undefined {
    const row = this.#leases.find(id);
    return row === NO_ROW ? undefined : this.#leases.leaseOf(row);
  }

  leaseOf(key: string): LeaseId | undefined {
    return this.#attachments.leaseOf(key);
  }

  /** All attached keys, unordered. Valid until the next change. */
  attached(): Iterable<readonly [key: string, id: LeaseId]> {
    return this.#attachments.all();
  }

  /** The keys of a lease, unordered; empty if it does not exist. Valid until the next change. */
  keys(id: LeaseId): Iterable<string> {
    return this.#attachments.keysOf(id);
  }

  /**
   * Creates a lease. A TTL below the minimum, also a negative one, is raised to it.
   * @throws LeaseError INVALID_ID, TTL_TOO_LARGE, EXISTS
   */
  grant(id: LeaseId, ttlSeconds: number, nowMs: number): Lease {
    checkGrant(id, ttlSeconds, this.#leases);
    assert(
      !this.primary || Number.isFinite(nowMs),
      'a grant on the primary needs the time of its clock: clock.monotonic()',
    );
    const lease: Lease = { id, ttlSeconds: Math.max(ttlSeconds, this.#minTtlSeconds) };
    const row = this.#leases.add(id, lease.ttlSeconds, 0);
    this.#deadlines?.start(row, nowMs + lease.ttlSeconds * 1000, nowMs);
    this.#schedule?.add(row, nowMs);
    return lease;
  }

  /**
   * Removes a lease that was revoked or has expired.
   * @returns its keys in byte order. They are detached; the caller must delete them.
   * @throws LeaseError NOT_FOUND
   */
  revoke(id: LeaseId): readonly string[] {
    const row = this.#row(id);
    this.#leases.remove(row);
    this.#deadlines?.remove(row, this.#leases.size);
    this.#schedule?.remove(row, this.#leases.size);
    const keys = this.#attachments.detachAll(id);
    this.#notifyRemoved(id);
    return keys;
  }

  /** Attaches a key, and detaches it from its previous lease. @throws LeaseError NOT_FOUND */
  attach(id: LeaseId, key: string): void {
    this.#row(id);
    assert(typeof key === 'string', 'a key is a latin1 string: convert bytes with toLatin1(bytes)');
    this.#attachments.attach(id, key);
  }

  /** Detaches a key from its lease, if any. */
  detach(key: string): void {
    this.#attachments.detach(key);
  }

  /**
   * Sets the deadline to the full TTL from now, and removes the checkpoint and the countdown. They must have been removed on the
   * other members before, or the next primary would expire the lease too early; {@link Lessor} ensures that.
   * @returns the TTL in seconds
   * @throws LeaseError NOT_PRIMARY, NOT_FOUND, EXPIRED
   */
  renew(id: LeaseId, nowMs: number): number {
    const deadlines = this.#requireDeadlines();
    const row = this.#row(id);
    const ttlSeconds = this.#leases.ttlSecondsOf(row);
    if (!deadlines.renew(row, ttlSeconds * 1000, nowMs)) {
      throw new LeaseError('EXPIRED', `lease ${id} expired and is being revoked`);
    }
    this.checkpoint(id, 0);
    return ttlSeconds;
  }

  /** Like {@link renew}, but returns undefined if the lease has a checkpoint or a countdown, or `renew` would throw. */
  renewNow(id: LeaseId, nowMs: number): number | undefined {
    const row = this.#leases.find(id);
    if (this.#deadlines === undefined || row === NO_ROW || this.#leases.isShortened(row)) return undefined;
    const ttlSeconds = this.#leases.ttlSecondsOf(row);
    return this.#deadlines.renew(row, ttlSeconds * 1000, nowMs) ? ttlSeconds : undefined;
  }

  /**
   * Postpones the deadline to the full TTL from now while a renewal is pending. No effect if the lease does not exist or has
   * expired.
   */
  hold(id: LeaseId, nowMs: number): void {
    const row = this.#leases.find(id);
    if (row !== NO_ROW) this.#deadlines?.renew(row, this.#leases.ttlSecondsOf(row) * 1000, nowMs);
  }

  /** Records the remaining time for the next promotion; 0 removes it, and the countdown. @throws LeaseError NOT_FOUND */
  checkpoint(id: LeaseId, remainingSeconds: number): void {
    const row = this.#row(id);
    checkRemaining(remainingSeconds);
    this.#leases.setRemainingSeconds(row, remainingSeconds);
    if (remainingSeconds === 0) this.#leases.setEndSeconds(row, 0);
  }

  /** Applies a step of {@link dueCountdowns}. Leases that no longer exist are skipped. */
  countDown({ clockSeconds, idle, ends }: CountdownStep): void {
    const leases = this.#leases;
    leases.clockSeconds = clockSeconds;
    for (const id of idle) if (this.has(id)) leases.setEndSeconds(leases.find(id), UNKNOWN_END);
    for (const { id, endSeconds } of ends) {
      if (this.get(id)?.endSeconds !== undefined) leases.setEndSeconds(leases.find(id), endSeconds);
    }
  }

  /** Removes all countdowns. Required if a lease may have been renewed without the removal of its countdown. */
  discardCountdowns(): void {
    this.#leases.discardCountdowns();
  }

  /** Seconds until the deadline, rounded down; negative after it. @throws LeaseError NOT_PRIMARY, NOT_FOUND */
  remainingSeconds(id: LeaseId, nowMs: number): number {
    const deadlines = this.#requireDeadlines();
    return Math.floor(deadlines.remainingMs(this.#row(id), nowMs) / 1000);
  }

  /** Whether the lease has expired and can only be revoked. @throws LeaseError NOT_PRIMARY, NOT_FOUND */
  expired(id: LeaseId, nowMs: number): boolean {
    const deadlines = this.#requireDeadlines();
    return deadlines.expired(this.#row(id), nowMs);
  }

  /**
   * Makes this member the primary. The deadline of each lease is its checkpoint, its countdown or its full TTL, plus `extendMs`
   * for the time in which holders could not reach a primary; then deadlines are spread. On a primary all deadlines restart.
   */
  promote(nowMs: number, extendMs: number): void {
    assert(Number.isFinite(nowMs), 'the time of a promotion must be a number of milliseconds');
    checkExtension(extendMs);
    const leases = this.#leases;
    const rows = sortedRows(leases, (row) => leases.initialTtlSecondsOf(row));
    const times = new Float64Array(rows.length);
    for (let i = 0; i < rows.length; i++) times[i] = nowMs + leases.initialTtlSecondsOf(rows[i]!) * 1000 + extendMs;
    spread(times, this.#expiriesPerSecond);
    const deadlines = new Deadlines(this.#retryMs, this.#checkpointMs);
    for (let i = 0; i < rows.length; i++) deadlines.start(rows[i]!, times[i]!, nowMs);
    this.#deadlines = deadlines;
    if (this.idleMs !== undefined) this.#schedule = new CountdownSchedule(leases, deadlines, this.idleMs, nowMs);
  }

  /** Discards all deadlines: this member is no longer the primary. */
  demote(): void {
    this.#deadlines = undefined;
    this.#schedule = undefined;
  }

  /** The earliest `nowMs` at which {@link due} returns a lease; Infinity if there is none, or this is not the primary. */
  get nextDueMs(): number {
    return this.#deadlines?.nextDueMs ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Returns at most `limit` leases to revoke, earliest deadline first: those that have expired and were not returned in the
   * last `retryMs`. Empty if this member is not the primary.
   */
  due(nowMs: number, limit: number): readonly LeaseId[] {
    return this.#deadlines?.due(nowMs, limit).map((row) => this.#leases.idOf(row)) ?? [];
  }

  /**
   * Returns at most `limit` checkpoints to record: leases that have run for `checkpointMs` since they were started or last
   * returned, have more than that left, and less than the other members assume. Seconds are rounded up, so that no lease
   * becomes shorter.
   */
  dueCheckpoints(nowMs: number, limit: number): readonly LeaseCheckpoint[] {
    const due = this.#deadlines?.dueCheckpoints(nowMs, limit) ?? [];
    return due
      .map(({ row, remainingMs }) => ({ row, remainingSeconds: Math.ceil(remainingMs / 1000) }))
      .filter(({ row, remainingSeconds }) => remainingSeconds < this.#leases.initialTtlSecondsOf(row))
      .map(({ row, remainingSeconds }) => ({ id: this.#leases.idOf(row), remainingSeconds }));
  }

  /**
   * Returns the step to record, with at most `limit` leases; undefined if none is due. All earlier steps must have been
   * applied, or be lost for good. A limit of 0 gives a step at any time, whose success proves that.
   */
  dueCountdowns(nowMs: number, limit: number): CountdownStep | undefined {
    return this.#schedule?.due(nowMs, limit);
  }

  /**
   * Postpones all deadlines by `ms`, for a primary that could not receive renewals during that time. Leases that were
   * returned as due remain expired. No effect if this member is not the primary.
   */
  extendAll(ms: number): void {
    checkExtension(ms);
    this.#deadlines?.extendAll(ms);
  }

  /** All leases, on the primary by remaining time and then by id, on other members by id. */
  list(nowMs: number): readonly Lease[] {
    return Array.from(this.#sortedRows(nowMs), (row) => this.#leases.leaseOf(row));
  }

  /** The ids of {@link list}, without an object for each. */
  ids(nowMs: number): BigInt64Array {
    const rows = this.#sortedRows(nowMs);
    const ids = new BigInt64Array(rows.length);
    for (let at = 0; at < rows.length; at++) ids[at] = this.#leases.idOf(rows[at]!);
    return ids;
  }

  #sortedRows(nowMs: number): Uint32Array {
    return sortedRows(this.#leases, (row) => this.#deadlines?.remainingMs(row, nowMs) ?? 0);
  }

  /**
   * Replaces all leases; keys must be attached again. Not allowed on the primary. TTLs are not raised to the minimum, because
   * they were when granted.
   * @param clockSeconds  of the last {@link countDown}
   * @throws LeaseError INVALID_ID, TTL_TOO_LARGE, EXISTS (duplicate id), without any change
   */
  restore(leases: Iterable<Lease>, clockSeconds = 0): void {
    assert(!this.primary, 'a primary must not be restored');
    const restored = new LeaseRows();
    for (const { id, ttlSeconds, remainingSeconds = 0, endSeconds = 0 } of leases) {
      checkGrant(id, ttlSeconds, restored);
      checkRemaining(remainingSeconds);
      checkRemaining(endSeconds);
      restored.setEndSeconds(restored.add(id, ttlSeconds, remainingSeconds), endSeconds);
    }
    restored.clockSeconds = clockSeconds;
    const before = this.#leases;
    this.#leases = restored;
    this.#attachments.clear();
    if (this.#removalListeners.size === 0) return;
    for (let row = 0; row < before.size; row++) {
      const id = before.idOf(row);
      if (restored.find(id) === NO_ROW) this.#notifyRemoved(id);
    }
  }

  /**
   * Calls `listener` after a lease was removed by {@link revoke} or {@link restore}. Its exceptions are uncaught exceptions, as those of the
   * listeners of an `EventTarget`: the caller of `revoke` still gets the keys, and other listeners are called.
   * @returns removes the listener
   */
  onRemoved(listener: (id: LeaseId) => void): () => void {
    assert(typeof listener === 'function', 'onRemoved needs a function');
    this.#removalListeners.add(listener);
    return () => void this.#removalListeners.delete(listener);
  }

  #notifyRemoved(id: LeaseId): void {
    for (const listener of this.#removalListeners) {
      try {
        listener(id);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  #row(id: LeaseId): number {
    const row = this.#leases.find(id);
    if (row === NO_ROW) checkId(id);
    if (row === NO_ROW) throw new LeaseError('NOT_FOUND', `there is no lease ${id}`);
    return row;
  }

  #requireDeadlines(): Deadlines {
    if (this.#deadlines === undefined) throw new LeaseError('NOT_PRIMARY', 'this member is not the primary');
    return this.#deadlines;
  }
}
