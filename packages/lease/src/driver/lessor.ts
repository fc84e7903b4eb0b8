import {
  type AsyncClosable,
  assert,
  type Clock,
  checkOptionNames,
  Deferred,
  type Logger,
  noopLogger,
  type Timer,
} from '@kontiki/std';
import { checkExtension } from '../checks.js';
import { LeaseError } from '../errors.js';
import type { LeaseTable } from '../lease-table.js';
import type { CountdownStep, LeaseId } from '../types.js';
import { LESSOR_OPTIONS, type LessorOptions } from './lessor-options.js';

/** Maximum number of leases in one call of `onCheckpoint` or `onCountdown`. */
const CHECKPOINT_BATCH = 1000;
/** Renewals wait no longer for an earlier confirmation. On a slow disk each takes seconds, and two can outlast a lease. */
const MAX_PROOF_WAIT_MS = 50;

/**
 * Drives a lease table by a clock: on the primary it revokes expired leases and records checkpoints. It never changes the
 * replicated state itself; changes go through the callbacks, which apply them to the table.
 *
 *   idle --promote--> primary: check every `checkMs` --demote--> idle: queue cleared, pending calls fail with NOT_PRIMARY
 *
 * Invariants: nothing is started after `demote`; at most `maxInFlight` revokes run and `maxRevokesPerCheck` wait.
 *
 * No lease expires before its holder expects it, if the holder counts the TTL from when it sent the renewal. Let the renewal
 * arrive here at t, and its response be sent after `confirmPrimary`, called at t or later, has resolved.
 * - On this member the lease expires no earlier than one TTL after t.
 * - A later primary was promoted after t, as `confirmPrimary` confirms, and starts every lease with its full TTL. Only a
 *   checkpoint or a countdown can shorten it, and an existing one is removed before the response is sent.
 * - Revokes by an earlier primary took effect before this one was promoted, or never will (`onExpired`).
 * This requires clocks that run at the same rate, but not the same time of day, timely elections or processes that are never
 * suspended. The extension of `promote` only helps holders that could not reach a primary.
 */
export class Lessor implements AsyncClosable {
  readonly #table: LeaseTable;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #onExpired: (id: LeaseId) => Promise<void>;
  readonly #onCheckpoint: LessorOptions['onCheckpoint'];
  readonly #onCountdown: LessorOptions['onCountdown'];
  readonly #confirmPrimary: (() => Promise<void>) | undefined;
  readonly #checkMs: number;
  readonly #maxRevokesPerCheck: number;
  readonly #maxInFlight: number;
  readonly #removeListener: () => void;

  /** Number of promotions and demotions. Asynchronous work compares it before it continues. */
  #generation = 0;
  #timer: Timer | undefined;
  /** Runs on a single member until `promote` or `demote` is called. */
  #selfPromotion: Timer | undefined;
  /** The last step of the countdowns. One that has failed may still take effect. */
  #lastStep: 'recorded' | 'running' | 'failed' = 'recorded';
  #checkedMs = 0;
  #confirming = false;
  /** The latest running call of `confirmPrimary` for renewals, and the next one, which has not started. */
  #currentProof: Promise<void> | undefined;
  #nextProof: Promise<void> | undefined;
  /** Expired leases whose revoke has not started. */
  #queue: LeaseId[] = [];
  /** All tasks that have not settled, of any generation. */
  readonly #tasks = new Set<Promise<void>>();
  readonly #revoking = new Set<LeaseId>();
  /** Leases whose checkpoint is being recorded or removed. The promise resolves when that is done. */
  readonly #recording = new Map<LeaseId, Promise<void>>();
  /** Leases whose checkpoint failed to be recorded, but may still take effect while this member is the primary. */
  readonly #uncertain = new Set<LeaseId>();
  readonly #waiters = new Map<LeaseId, Set<Deferred<void>>>();

  constructor(options: LessorOptions) {
    checkOptionNames('new Lessor', options, LESSOR_OPTIONS);
    this.#table = options.table;
    this.#clock = options.clock;
    this.#logger = options.logger ?? noopLogger;
    this.#onExpired = options.onExpired;
    this.#onCheckpoint = options.onCheckpoint;
    this.#onCountdown = options.onCountdown;
    this.#confirmPrimary = options.confirmPrimary;
    this.#checkMs = options.checkMs ?? 500;
    this.#maxRevokesPerCheck = options.maxRevokesPerCheck ?? 500;
    this.#maxInFlight = options.maxInFlight ?? 16;
    assert(this.#checkMs > 0 && this.#maxRevokesPerCheck >= 1 && this.#maxInFlight >= 1, 'limits must be above 0');
    assert(!this.#table.checkpoints || this.#onCheckpoint !== undefined, 'a table with checkpoints needs onCheckpoint');
    assert(
      this.#table.idleMs === undefined || (this.#onCheckpoint !== undefined && this.#onCountdown !== undefined),
      'a table with idleMs needs onCountdown and onCheckpoint',
    );
    this.#removeListener = this.#table.onRemoved((id) => this.#onLeaseRemoved(id));
    if (this.#confirmPrimary === undefined)
      this.#selfPromotion = this.#clock.every(this.#checkMs, () => this.#promoteIfSingle());
  }

  /** Waits for the first lease, because a table cannot be restored on a primary. */
  #promoteIfSingle(): void {
    if (this.#selfPromotion !== undefined && this.#table.size > 0) this.promote(0);
  }

  /** Makes this member the primary, and extends all leases by `extendMs`. Call it after it has applied all earlier changes. */
  promote(extendMs: number): void {
    checkExtension(extendMs);
    this.#halt();
    const nowMs = this.#clock.monotonic();
    this.#table.promote(nowMs, extendMs);
    this.#checkedMs = nowMs;
    this.#timer = this.#clock.every(this.#checkMs, () => this.#check());
  }

  /** Ends the role of primary. Idempotent. Call it as soon as another member may be the primary. */
  demote(): void {
    this.#halt();
    this.#table.demote();
    for (const waiters of this.#waiters.values()) for (const waiter of waiters) waiter.reject(notPrimary());
    this.#waiters.clear();
  }

  /** Calls {@link demote}, and resolves when all tasks have ended. The lessor cannot be used afterwards. */
  async stop(): Promise<void> {
    this.demote();
    this.#removeListener();
    while (this.#tasks.size > 0) await Promise.all(this.#tasks);
  }

  /** Like {@link stop}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /**
   * Renews leases with one call of `confirmPrimary`. Renewals that arrive while one is running share the next.
   * @returns for each lease the result of {@link renewNow}, which can be sent to its holder
   * @throws the error of `confirmPrimary`, or LeaseError NOT_PRIMARY if this member was demoted during the call
   */
  async renewAll(ids: readonly LeaseId[]): Promise<readonly (number | undefined)[]> {
    this.#promoteIfSingle();
    const generation = this.#generation;
    const nowMs = this.#now();
    const renewed = ids.map((id) => {
      const ttlSeconds = this.renewNow(id, nowMs);
      // `renew` continues after the confirmation; the lease must not expire before.
      if (ttlSeconds === undefined && this.#confirmPrimary !== undefined) this.#table.hold(id, nowMs);
      return ttlSeconds;
    });
    await this.#confirmRenewals();
    // The confirmation of a member that was demoted meanwhile may come from the next primary: a raft follower forwards reads.
    if (generation !== this.#generation) {
      throw new LeaseError('NOT_PRIMARY', 'this member was demoted during the renewal');
    }
    // Other members may have applied a revoke, and told its caller, before the renewal arrived here.
    return renewed.map((ttlSeconds, i) => (this.#table.has(ids[i]!) ? ttlSeconds : undefined));
  }

  /**
   * Renews a lease synchronously. The response may be sent only after a confirmation, at a later time, that this member is
   * the primary. {@link renewAll} includes it; a single member needs none.
   * @param nowMs the present time of the clock, if the caller has just read it
   * @returns the TTL in seconds from now; undefined if {@link renew} is needed, which waits or reports the error
   */
  renewNow(id: LeaseId, nowMs: number = this.#clock.monotonic()): number | undefined {
    this.#promoteIfSingle();
    if (this.#recording.size > 0 && this.#recording.has(id)) return undefined;
    if (this.#uncertain.size > 0 && this.#uncertain.has(id)) return undefined;
    return this.#table.renewNow(id, this.#now(nowMs));
  }

  /**
   * Renews a lease for its full TTL. If it has expired, waits for its revoke and throws NOT_FOUND.
   * @returns the TTL in seconds, counted from the call or later
   * @throws LeaseError NOT_FOUND, NOT_PRIMARY; the error of `confirmPrimary` or `onCheckpoint`; the signal's reason
   */
  async renew(id: LeaseId, signal?: AbortSignal): Promise<number> {
    const [renewed] = await this.renewAll([id]);
    if (renewed !== undefined) return renewed;
    for (;;) {
      signal?.throwIfAborted();
      if (this.#table.has(id) && this.#table.expired(id, this.#now())) {
        await this.revoked(id, signal);
        continue;
      }
      // A checkpoint or a countdown would shorten the renewed lease at the next promotion, so it is removed first.
      const recording = this.#recording.get(id);
      if (recording !== undefined) await recording;
      else if (this.#isShortened(id) || this.#uncertain.has(id)) {
        await this.#record([id], () => this.#onCheckpoint!([{ id, remainingSeconds: 0 }]));
        assert(!this.#isShortened(id), 'onCheckpoint must resolve only after the checkpoint was applied here');
      } else return this.#table.renew(id, this.#now());
    }
  }

  /**
   * Resolves when the lease was removed or the signal is aborted.
   * @throws LeaseError NOT_PRIMARY, also if this member is demoted during the call
   */
  async revoked(id: LeaseId, signal?: AbortSignal): Promise<void> {
    this.#promoteIfSingle();
    if (!this.#table.primary) throw notPrimary();
    if (!this.#table.has(id) || signal?.aborted) return;
    const waiter = new Deferred<void>();
    const waiters = this.#waiters.get(id) ?? new Set();
    this.#waiters.set(id, waiters.add(waiter));
    const onAbort = (): void => {
      waiters.delete(waiter);
      if (waiters.size === 0 && this.#waiters.get(id) === waiters) this.#waiters.delete(id);
      waiter.resolve();
    };
    signal?.addEventListener('abort', onAbort, { once: true });
    try {
      await waiter.promise;
    } finally {
      signal?.removeEventListener('abort', onAbort);
    }
  }

  #isShortened(id: LeaseId): boolean {
    const lease = this.#table.get(id);
    return (lease?.remainingSeconds ?? lease?.endSeconds) !== undefined;
  }

  /** Resolves after a call of `confirmPrimary` that starts after this one. */
  #confirmRenewals(): Promise<void> {
    if (this.#confirmPrimary === undefined) return Promise.resolve();
    if (this.#currentProof === undefined) return this.#beginProof(this.#confirmPrimary);
    const begin = (): Promise<void> => {
      this.#nextProof = undefined;
      return this.#beginProof(this.#confirmPrimary!);
    };
    this.#nextProof ??= this.#waitBriefly(this.#currentProof).then(begin);
    return this.#nextProof;
  }

  #waitBriefly(proof: Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#clock.after(MAX_PROOF_WAIT_MS, resolve);
      const end = (): void => {
        timer.cancel();
        resolve();
      };
      proof.then(end, end);
    });
  }

  #beginProof(confirm: () => Promise<void>): Promise<void> {
    const proof = confirm();
    this.#currentProof = proof;
    const end = (): void => {
      if (this.#currentProof === proof) this.#currentProof = undefined;
    };
    proof.then(end, end);
    return proof;
  }

  /** Starts no further work of the present generation. */
  #halt(): void {
    this.#generation++;
    this.#selfPromotion?.cancel();
    this.#selfPromotion = undefined;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#queue = [];
    // The next primary has applied all earlier checkpoints; the others have no effect.
    this.#uncertain.clear();
  }

  /**
   * Returns the time. If a check is late by more than its interval, the process was suspended and renewals may be waiting in
   * its sockets. All deadlines are then postponed by the delay, before the next check or renewal.
   */
  #now(nowMs: number = this.#clock.monotonic()): number {
    const lateMs = nowMs - this.#checkedMs - this.#checkMs;
    if (lateMs > this.#checkMs && this.#timer !== undefined) {
      this.#checkedMs += lateMs;
      this.#table.extendAll(lateMs);
      this.#logger.warn('lease expiry was delayed; all deadlines were extended by the delay', { lateMs });
    }
    return nowMs;
  }

  #check(): void {
    const nowMs = this.#now();
    this.#checkedMs = nowMs;
    if (this.#table.nextDueMs <= nowMs) this.#track(this.#revokeDue(nowMs));
    if (this.#onCheckpoint !== undefined) {
      const due = this.#table.dueCheckpoints(nowMs, CHECKPOINT_BATCH);
      const free = due.filter(({ id }) => !this.#recording.has(id));
      if (free.length > 0)
        void this.#recordOrWarn(
          free.map(({ id }) => id),
          () => this.#onCheckpoint!(free),
        );
    }
    if (this.#lastStep === 'running') return;
    const step = this.#table.dueCountdowns(nowMs, this.#lastStep === 'failed' ? 0 : CHECKPOINT_BATCH);
    if (step !== undefined) void this.#recordStep(step);
  }

  /** @param dueMs time before `confirmPrimary`: renewals of leases that expire later may be unread in the sockets */
  async #revokeDue(dueMs: number): Promise<void> {
    if (this.#confirming) return;
    const generation = this.#generation;
    if (this.#confirmPrimary !== undefined) {
      this.#confirming = true;
      try {
        await this.#confirmPrimary();
      } catch (error) {
        this.#logger.warn('expired leases are not revoked: leadership could not be confirmed', { error });
        return;
      } finally {
        this.#confirming = false;
      }
    }
    if (generation !== this.#generation) return;
    this.#queue.push(...this.#table.due(dueMs, this.#maxRevokesPerCheck - this.#queue.length));
    this.#startRevokes();
  }

  #startRevokes(): void {
    while (this.#revoking.size < this.#maxInFlight) {
      const id = this.#queue.shift();
      if (id === undefined) return;
      // The lease may have been revoked in the meantime, or an earlier attempt, perhaps of an earlier generation, still runs.
      if (this.#table.has(id) && !this.#revoking.has(id)) this.#track(this.#revoke(id));
    }
  }

  async #revoke(id: LeaseId): Promise<void> {
    this.#revoking.add(id);
    try {
      await this.#onExpired(id);
    } catch (error) {
      this.#logger.warn('revoking an expired lease failed; it will be retried', { lease: id.toString(), error });
    } finally {
      this.#revoking.delete(id);
      this.#startRevokes();
    }
  }

  async #recordStep(due: CountdownStep): Promise<void> {
    const idle = due.idle.filter((id) => !this.#recording.has(id));
    const ends = due.ends.filter(({ id }) => !this.#recording.has(id));
    const ids = [...idle, ...ends.map(({ id }) => id)];
    this.#lastStep = 'running';
    const isRecorded = await this.#recordOrWarn(ids, () => this.#onCountdown!({ ...due, idle, ends }));
    this.#lastStep = isRecorded ? 'recorded' : 'failed';
  }

  /** @returns whether it has succeeded */
  async #recordOrWarn(ids: readonly LeaseId[], write: () => Promise<void>): Promise<boolean> {
    try {
      await this.#record(ids, write);
      return true;
    } catch (error) {
      this.#logger.warn('recording lease checkpoints failed', { leases: ids.length, error });
      return false;
    }
  }

  /** None of the leases may be in `#recording`: a checkpoint and its removal must not overtake each other. */
  async #record(ids: readonly LeaseId[], write: () => Promise<void>): Promise<void> {
    const settled = new Deferred<void>();
    this.#track(settled.promise);
    for (const id of ids) this.#recording.set(id, settled.promise);
    try {
      await write();
      for (const id of ids) this.#uncertain.delete(id);
    } catch (error) {
      for (const id of ids) if (this.#table.has(id)) this.#uncertain.add(id);
      throw error;
    } finally {
      for (const id of ids) this.#recording.delete(id);
      settled.resolve();
    }
  }

  #track(task: Promise<void>): void {
    const running = task.finally(() => this.#tasks.delete(running));
    this.#tasks.add(running);
  }

  #onLeaseRemoved(id: LeaseId): void {
    this.#uncertain.delete(id);
    const waiters = this.#waiters.get(id);
    this.#waiters.delete(id);
    for (const waiter of waiters ?? []) waiter.resolve();
  }
}

function notPrimary(): LeaseError {
  return new LeaseError('NOT_PRIMARY', 'this member is not the primary');
}
