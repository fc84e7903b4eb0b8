import { RpcError } from '@kontiki/daemon/grpc';
import type { Key } from '@kontiki/mvcc';
import { errors, type rpc } from '@kontiki/proto';
import { type Clock, Deferred, toLatin1 } from '@kontiki/std';
import { putsOf } from '../../apply/puts-of.js';
import type { Waiter } from '../../apply/waiter.js';
import { ServerError } from '../../errors.js';
import type { Parts } from '../../member-parts.js';
import { copiesOverRate, overQuota } from '../errors.js';
import type { WriteCall } from '../write-call.js';
import { type Account, Reservation } from './account.js';
import { estimateGrowth, type Growth, measureGrowth, type WriteRequest } from './growth.js';
import type { QuotaTable } from './quota-table.js';
import { MAX_DEBT_SECONDS } from './token-bucket.js';
import { measureWritten } from './written-bytes.js';

/** The memory of a waiting call without its request. It also keeps their number well below the limit of open calls. */
const CALL_BYTES = 8 * 1024;
/** The memory of a decoded compare or operation. */
const OPERATION_BYTES = 1024;
/** Kubernetes marks an object before it deletes it. Such an update may exceed the limit of bytes by this share. */
const SMALL_UPDATE = { maxGrowthBytes: 4 * 1024, margin: 0.1 };
/** A longer timer would fire at once. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export interface QuotaGateOptions {
  readonly table: QuotaTable;
  readonly clock: Clock;
  /** The memory for the waiting writes of all prefixes. */
  readonly maxWaitingBytes: number;
  readonly maxRequestBytes: number;
}

/** The puts of one write to one prefix. */
interface Share {
  readonly account: Account;
  readonly puts: rpc.PutRequest[];
  putBytes: number;
}

/** Enforces the quotas of prefixes. An admitted write must be proposed with the returned waiter, or that must be failed. */
export class QuotaGate {
  readonly #member: Parts<'store' | 'consensus'>;
  readonly #table: QuotaTable;
  readonly #clock: Clock;
  readonly #maxRequestBytes: number;
  #freeBytes: number;

  constructor(
    member: Parts<'store' | 'consensus'>,
    { table, clock, maxWaitingBytes, maxRequestBytes }: QuotaGateOptions,
  ) {
    this.#member = member;
    this.#table = table;
    this.#clock = clock;
    this.#freeBytes = maxWaitingBytes;
    this.#maxRequestBytes = maxRequestBytes;
  }

  get any(): boolean {
    return this.#table.accounts.length > 0;
  }

  /**
   * Like {@link tryTxn} for one put. Far from the limits, it does not look up the key.
   * @param putBytes  of key and value; `undefined` if the put keeps the stored value
   */
  tryPut(key: Key, putBytes: number | undefined, call: WriteCall, waiter: Waiter): Waiter | undefined {
    const account = this.#table.accountOf(key);
    if (account === undefined) return waiter;
    if (account.delayMs(call.startedMs) > 0) return undefined;
    if (putBytes === undefined && account.limits.maxWriteBytes > 0) return undefined;
    const bytes = putBytes ?? this.#member.store.totals.sizeOf(key) ?? 0;
    if (account.hasRoom(1, bytes)) return new Reservation(account, 1, bytes, waiter).reserveRoom(1, bytes);
    const grows = bytes > (this.#member.store.totals.sizeOf(key) ?? 0);
    return grows ? undefined : new Reservation(account, 1, bytes, waiter);
  }

  /** Admits a transaction that is certainly within its quotas. @returns `undefined` if {@link admit} must decide */
  tryTxn(request: rpc.TxnRequest, call: WriteCall, waiter: Waiter): Waiter | undefined {
    const shares = this.#sharesOf(request);
    if (shares.some((share) => hasLimitedCopies(share) || share.account.delayMs(call.startedMs) > 0)) return undefined;
    const reservations = reserveRate(shares, waiter);
    if (shares.every((share, at) => this.#tryReserveRoom(share, reservations[at]!)))
      return reservations.at(-1) ?? waiter;
    for (const reservation of reservations) reservation.release();
    return undefined;
  }

  /**
   * Resolves when a write is within the rates, and has room.
   * @throws RpcError FailedPrecondition, Canceled; ServerError if too many writes wait, or the read barrier fails
   */
  async admit(request: WriteRequest, call: WriteCall, waiter: Waiter): Promise<Waiter> {
    const shares = this.#sharesOf(request);
    const heldBytes =
      CALL_BYTES + call.message.length + ('key' in request ? 0 : OPERATION_BYTES * operationsOf(request));
    // A prefix takes only as much as it leaves to the others.
    if (shares.some(({ account }) => account.waitingBytes >= this.#freeBytes))
      throw new ServerError('RequestTooManyRequests');
    this.#hold(shares, heldBytes);
    let reservations: readonly Reservation[] = [];
    try {
      if (shares.some(hasLimitedCopies)) await this.#measureCopies(request, shares);
      for (let isDue = false, isFirst = true; !isDue; isFirst = false) {
        const delayMs = this.#delayOf(shares, isFirst);
        // A write that may miss its deadline takes no place in the queue. Otherwise such writes would delay each other
        // until all time out, and the rate would go unused.
        const remainingMs = (call.deadlineMs ?? Number.POSITIVE_INFINITY) - this.#clock.monotonic();
        const isQueued = delayMs === 0 || delayMs <= remainingMs / 2;
        reservations = isQueued ? reserveRate(shares, waiter) : [];
        isDue = delayMs === 0 || ((await this.#sleep(delayMs, shares, reservations, call)) && isQueued);
        checkNotCancelled(call);
        if (delayMs > 0 && shares.some(hasLimitedCopies) && (await this.#measureCopies(request, shares))) {
          for (const reservation of reservations) reservation.release();
          isDue = false;
        }
      }
      // All writes take the accounts in the same order, so none waits for a write that waits for it.
      for (const [at, share] of shares.entries()) await this.#reserveRoom(request, share, reservations[at]!, call);
      checkNotCancelled(call);
      return reservations.at(-1) ?? waiter;
    } catch (error) {
      for (const reservation of reservations) reservation.release();
      throw error;
    } finally {
      this.#hold(shares, -heldBytes);
    }
  }

  /** In the order of their prefixes. */
  #sharesOf(request: WriteRequest): readonly Share[] {
    const shares = new Map<Account, Share>();
    for (const put of 'key' in request ? [request] : putsOf(request)) {
      const key = toLatin1(put.key);
      const account = this.#table.accountOf(key);
      if (account === undefined) continue;
      const share = shares.getOrInsertComputed(account, () => ({ account, puts: [], putBytes: 0 }));
      share.puts.push(put);
      share.putBytes += put.ignoreValue ? (this.#member.store.totals.sizeOf(key) ?? 0) : key.length + put.value.length;
    }
    return [...shares.values()].sort((a, b) => (a.account.prefix < b.account.prefix ? -1 : 1));
  }

  /**
   * Updates `putBytes` with the current values.
   * @returns whether they have more than doubled, so that a write that has waited must queue again
   * @throws RpcError FailedPrecondition if the other members would forgive a part of the write
   */
  async #measureCopies(request: WriteRequest, shares: readonly Share[]): Promise<boolean> {
    // This member may not have applied the puts of the values yet.
    await this.#member.consensus.readBarrier();
    let hasGrown = false;
    for (const share of shares.filter(hasLimitedCopies)) {
      const { account, puts } = share;
      const maxBytes = Math.max(this.#maxRequestBytes, MAX_DEBT_SECONDS * account.limits.maxWriteBytes);
      const bytes = await measureWritten(this.#member.store.totals, request, new Set(puts));
      if (bytes > maxBytes && puts.length > 1) {
        account.refusedWrites++;
        throw copiesOverRate(account.prefix, maxBytes);
      }
      hasGrown ||= bytes > 2 * share.putBytes;
      share.putBytes = bytes;
    }
    return hasGrown;
  }

  #hold(shares: readonly Share[], bytes: number): void {
    this.#freeBytes -= bytes;
    for (const { account } of shares) account.waitingBytes += bytes;
  }

  #delayOf(shares: readonly Share[], isCounted: boolean): number {
    let longestMs = 0;
    for (const { account } of shares) {
      const delayMs = account.delayMs(this.#clock.monotonic());
      if (delayMs > 0 && isCounted) account.delayedWrites++;
      longestMs = Math.max(longestMs, delayMs);
    }
    return Math.min(Math.ceil(longestMs), MAX_DELAY_MS);
  }

  /** @returns false, with the reservations released, if the call is cancelled or a quota has changed */
  async #sleep(
    delayMs: number,
    shares: readonly Share[],
    reservations: readonly Reservation[],
    call: WriteCall,
  ): Promise<boolean> {
    const ended = new Deferred<boolean>();
    let isSleeping = true;
    const end = (isDue: boolean): void => {
      if (!isSleeping) return;
      isSleeping = false;
      timer.cancel();
      for (const { account } of shares) account.onChange.delete(interrupt);
      if (!isDue) for (const reservation of reservations) reservation.release();
      ended.resolve(isDue);
    };
    const interrupt = (): void => end(false);
    const timer = this.#clock.after(delayMs, () => end(true));
    for (const { account } of shares) account.onChange.add(interrupt);
    call.onCancel(interrupt);
    return ended.promise;
  }

  #tryReserveRoom({ account, puts }: Share, reservation: Reservation): boolean {
    const { keys, bytes } = estimateGrowth(this.#member.store.totals, puts);
    const hasRoom = account.hasRoom(keys, bytes);
    if (hasRoom) reservation.reserveRoom(keys, bytes);
    return hasRoom;
  }

  async #reserveRoom(request: WriteRequest, share: Share, reservation: Reservation, call: WriteCall): Promise<void> {
    if (this.#tryReserveRoom(share, reservation)) return;
    const { totals } = this.#member.store;
    const { account } = share;
    // This member may not have applied a delete or a higher limit yet.
    await this.#member.consensus.readBarrier();
    await account.decisions.run(async () => {
      checkNotCancelled(call);
      if (this.#tryReserveRoom(share, reservation)) return;
      account.isDeciding = true;
      try {
        // Reservations are upper bounds, and a write in flight may delete the keys that this one counts on.
        await account.drained();
        const written = { keys: share.puts.length, bytes: share.putBytes };
        const growth = await measureGrowth(totals, request, { prefix: account.prefix, written });
        if (growth.keys > 0 || growth.bytes > 0) await totals.settled(account.prefix);
        checkGrowth(account, growth, request);
        reservation.reserveRoom(written.keys, written.bytes);
      } finally {
        account.isDeciding = false;
      }
    });
  }
}

function hasLimitedCopies({ account, puts }: Share): boolean {
  return account.limits.maxWriteBytes > 0 && puts.some(({ ignoreValue }) => ignoreValue);
}

/** Each reservation passes the outcome on to the one before it, and the first to `waiter`. */
function reserveRate(shares: readonly Share[], waiter: Waiter): readonly Reservation[] {
  const reservations: Reservation[] = [];
  for (const { account, puts, putBytes } of shares)
    reservations.push(new Reservation(account, puts.length, putBytes, reservations.at(-1) ?? waiter));
  return reservations;
}

function operationsOf({ compare, success, failure }: rpc.TxnRequest): number {
  return [...success, ...failure].reduce(
    (count, { request }) => count + 1 + (request?.$case === 'requestTxn' ? operationsOf(request.value) : 0),
    compare.length,
  );
}

function checkGrowth(account: Account, growth: Growth, request: WriteRequest): void {
  const { prefix, limits, total } = account;
  const isSmallUpdate = !('key' in request) && growth.keys <= 0 && growth.bytes <= SMALL_UPDATE.maxGrowthBytes;
  const check = (unit: keyof Growth, limit: number, margin: number): void => {
    if (limit === 0 || growth[unit] <= 0 || total[unit] + growth[unit] <= limit * (1 + margin)) return;
    account.refusedWrites++;
    throw overQuota(prefix, limit, unit);
  };
  check('keys', limits.maxKeys, 0);
  check('bytes', limits.maxBytes, isSmallUpdate ? SMALL_UPDATE.margin : 0);
}

function checkNotCancelled({ cancelled }: WriteCall): void {
  if (cancelled) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
}
