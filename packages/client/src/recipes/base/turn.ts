import { unlessAborted } from '../../async/cancellation.js';
import { backOff } from '../../calls/outage.js';
import { isTransient } from '../../error-table.js';
import type { Keys } from '../../kv/open-watch.js';
import type { Backoff } from '../../policy/retry.js';
import type { Key } from '../../values/key.js';
import { idOfKey, PerClient } from './per-client.js';

/** The callers that compete for a key. */
interface WaitList {
  readonly id: string;
  holder: Turn;
  /** In the order of their arrival, each with the function that lets it continue. */
  readonly waiters: Map<Turn, () => void>;
}

const WAIT_LISTS: PerClient<WaitList> = new PerClient();
/** For repeated conflicts with other clients. */
const CONFLICT: Backoff = { baseMs: 4, maxMs: 500 };
/** After so long an attempt, all waiters continue, because its request may be lost. */
const MAX_ATTEMPT_MS = 500;
/** Added for each waiter, whose earlier requests may be ahead of the attempt. */
const ATTEMPT_MS_PER_WAITER = 1;

/** Runs a call that may have to take turns. */
export async function withTurn<T>(
  store: Keys<unknown, Key>,
  signal: AbortSignal | undefined,
  call: (turn: Turn) => Promise<T>,
): Promise<T> {
  const turn = new Turn(store, signal);
  try {
    return await call(turn);
  } catch (error) {
    // In an outage, the timeouts of the waiters must not run one after the other.
    if (isTransient(error)) turn.releaseAll();
    throw error;
  } finally {
    turn.end();
  }
}

/**
 * Lets the calls of one client that compete for a key retry one after the other. If all retried at once, only one would
 * succeed in each round. Each call has its own `Turn`.
 *
 * A turn only saves requests, and excludes nobody: each call still sends its own conditional writes.
 */
export class Turn {
  readonly #store: Keys<unknown, Key>;
  readonly #signal: AbortSignal | undefined;
  #list: WaitList | undefined;
  #timer: { cancel(): void } | undefined;
  #conflicts = 0;
  #isSlow = false;

  constructor(store: Keys<unknown, Key>, signal: AbortSignal | undefined) {
    this.#store = store;
    this.#signal = signal;
  }

  /**
   * Waits until the next attempt is due: for its turn, or with a backoff if it has lost in its turn.
   *
   * @param key  the key that another caller has changed, if it is known
   * @returns whether it has waited, so that what the caller has read is outdated
   * @throws EtcdError `CANCELED`, `CLOSED`
   */
  async afterConflict(key: string | undefined): Promise<boolean> {
    if (key === undefined || this.#isSlow) this.end();
    else if (await this.take(key, 'write')) return true;
    return this.backOff();
  }

  /** Waits after each conflict but the first, and keeps the turn. @returns whether it has waited */
  async backOff(): Promise<boolean> {
    const failures = this.#conflicts++;
    if (failures > 0) await this.idle(backOff(this.#store.connection.calls, CONFLICT, failures, this.#signal));
    return failures > 0;
  }

  resetBackoff(): void {
    this.#conflicts = 0;
  }

  /**
   * Waits for the earlier callers with this key and purpose, unless it has the turn already.
   *
   * @returns whether it has waited
   * @throws EtcdError `CANCELED`
   */
  async take(key: string, purpose: string): Promise<boolean> {
    const id = `${purpose}:${idOfKey(this.#store, key)}`;
    if (this.#list?.id !== id) this.end();
    const lists = WAIT_LISTS.of(this.#store);
    const list = lists.get(id) ?? { id, holder: this, waiters: new Map() };
    lists.set(id, list);
    this.#list = list;
    if (list.holder === this) {
      this.#limitAttempt();
      return false;
    }
    await unlessAborted(new Promise<void>((resolve) => list.waiters.set(this, resolve)), this.#signal);
    return true;
  }

  /** Keeps the turn during a wait that the other callers would have, too. */
  async idle(waiting: Promise<void>): Promise<void> {
    this.#timer?.cancel();
    await waiting;
    this.#limitAttempt();
  }

  /** Runs a function of the application. If that waits for anything, such as a nested call, the call takes no more turns. */
  async run<T>(callback: () => Promise<T>): Promise<T> {
    if (this.#list === undefined) return callback();
    const timer = this.#store.connection.calls.options.clock.after(0, () => {
      this.#isSlow = true;
      this.end();
    });
    return callback().finally(() => timer.cancel());
  }

  /** Passes the turn on, or stops waiting for it. Idempotent. */
  end(): void {
    const list = this.#list;
    if (list === undefined) return;
    this.#list = undefined;
    this.#timer?.cancel();
    if (list.waiters.delete(this)) return;
    const [next] = list.waiters;
    if (next === undefined) return void WAIT_LISTS.of(this.#store).delete(list.id);
    const [turn, resume] = next;
    list.waiters.delete(turn);
    list.holder = turn;
    turn.#limitAttempt();
    resume();
  }

  #limitAttempt(limitMs = MAX_ATTEMPT_MS, passedMs = 0): void {
    const list = this.#list;
    if (list === undefined) return;
    this.#timer?.cancel();
    this.#timer = this.#store.connection.calls.options.clock.after(limitMs - passedMs, () => {
      const extendedMs = MAX_ATTEMPT_MS + list.waiters.size * ATTEMPT_MS_PER_WAITER;
      if (extendedMs > limitMs) return this.#limitAttempt(extendedMs, limitMs);
      this.releaseAll();
      this.end();
    });
  }

  /** Lets all waiters continue without a turn. */
  releaseAll(): void {
    if (this.#list?.holder !== this) return;
    const { waiters } = this.#list;
    for (const [turn, resume] of waiters) {
      turn.#list = undefined;
      resume();
    }
    waiters.clear();
  }
}
