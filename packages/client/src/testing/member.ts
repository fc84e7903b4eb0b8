import { AuthState, type Identity } from '@kontiki/auth';
import { LeaseError, LeaseTable } from '@kontiki/lease';
import { type Backend, MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import {
  applyRequest,
  CallerPermissions,
  checkRequestPermission,
  type LeaseStore,
  type Reply,
  type Request,
  RequestError,
  type State,
} from '@kontiki/rules';
import { assert, type Clock, type Timer } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import type { Leadership } from './leadership.js';
import type { PlainTokens } from './tokens.js';

export interface MemberOptions {
  readonly clock: Clock;
  readonly leadership: Leadership;
  readonly tokens: PlainTokens;
}

/** The caller of a request. */
export interface RequestContext {
  /** Length of the encoded request. */
  readonly requestBytes: number;
  readonly by: Identity | undefined;
  /** Aborts when the response is no longer needed. */
  readonly signal: AbortSignal;
}

/** etcd's limit for a log entry, and the overhead of an entry. */
const MAX_ENTRY_BYTES = 1.5 * 1024 * 1024;
const ENTRY_OVERHEAD_BYTES = 18;

/** Leases are not persisted. */
const noLeaseStore: LeaseStore = { save() {}, remove() {} };

/** A healthy member without log and disk. Applies requests immediately, with the state of the Kontiki server. */
export class Member implements State {
  /** The ids of an etcd that was started without flags. */
  readonly clusterId = 0xcdf8_1819_4e3a_8c32n;
  readonly memberId = 0x8e9e_05c5_2164_694dn;
  readonly leases: LeaseTable = new LeaseTable();
  readonly leaseStore: LeaseStore = noLeaseStore;
  readonly auth: AuthState = new AuthState();
  readonly tokens: PlainTokens;
  readonly leadership: Leadership;
  readonly store: MvccStore;
  readonly backend: Backend;
  readonly #clock: Clock;
  /** Index of the last request, as if there were a log. */
  #index = 4;
  #expiry: Timer | undefined;

  private constructor({ clock, leadership, tokens }: MemberOptions, backend: Backend, store: MvccStore) {
    this.#clock = clock;
    this.leadership = leadership;
    this.tokens = tokens;
    this.backend = backend;
    this.store = store;
    leadership.onChange(() => this.#countTime());
    this.#countTime();
  }

  static async open(options: MemberOptions): Promise<Member> {
    // Never advances: the store uses time only to yield during long operations and for disk writes.
    const clock = new ManualClock(0);
    const backend = await openMemoryBackend({ clock });
    const store = await MvccStore.open({
      backend,
      clock,
      compactionBatchLimit: Number.POSITIVE_INFINITY,
      compactionHashes: 10,
    });
    return new Member(options, backend, store);
  }

  get index(): number {
    return this.#index;
  }

  term(): number {
    return this.leadership.term;
  }

  revision(): number {
    return this.store.revision;
  }

  nowMs(): number {
    return this.#clock.monotonic();
  }

  /**
   * Waits for a leader, checks permissions and applies the request.
   * @throws RequestError, MvccError, LeaseError, AuthError; the signal's reason
   */
  async propose(request: Request, { requestBytes, by, signal }: RequestContext): Promise<Reply> {
    if (requestBytes + ENTRY_OVERHEAD_BYTES > MAX_ENTRY_BYTES) throw new RequestError('RequestTooLarge');
    await this.leadership.leader(signal, 'ContextDeadlineExceeded');
    // Permissions may have changed while the request waited.
    if (this.auth.enabled) checkRequestPermission(request, new CallerPermissions(this, by));
    return this.#apply(request);
  }

  /** @returns the TTL in seconds; 0 if the lease does not exist */
  renew(id: bigint): number {
    this.#expire();
    try {
      const ttlSeconds = this.leases.renew(id, this.nowMs());
      this.#awaitExpiry();
      return ttlSeconds;
    } catch (error) {
      if (error instanceof LeaseError && error.code === 'NOT_FOUND') return 0;
      throw error;
    }
  }

  /** Stops all timers. */
  async close(): Promise<void> {
    this.#expiry?.cancel();
    this.leases.demote();
    await this.store.close();
    await this.backend.close();
  }

  #apply(request: Request): Reply {
    const reply = applyRequest(request, this, ++this.#index);
    assert(reply !== undefined, 'only requests with a rule are proposed');
    this.#awaitExpiry();
    return reply;
  }

  /** Leases expire only while there is a leader. A new one extends all leases by their full TTL. */
  #countTime(): void {
    if (this.leadership.hasLeader) this.leases.promote(this.nowMs(), 0);
    else this.leases.demote();
    this.#awaitExpiry();
  }

  /** Exact to the millisecond. Servers check twice per second. */
  #awaitExpiry(): void {
    this.#expiry?.cancel();
    const { nextDueMs } = this.leases;
    if (nextDueMs === Number.POSITIVE_INFINITY) return;
    this.#expiry = this.#clock.after(Math.max(0, nextDueMs - this.nowMs()), () => {
      this.#expire();
      this.#awaitExpiry();
    });
  }

  #expire(): void {
    for (const ID of this.leases.due(this.nowMs(), Number.POSITIVE_INFINITY)) {
      applyRequest({ leaseRevoke: { ID } }, this, ++this.#index);
    }
  }
}
