import { type Clock, Deferred } from '@kontiki/std';
import type { AuthState } from '../auth-state.js';
import { Backoff, type BackoffOptions } from '../backoff.js';
import { AuthError } from '../errors.js';
import type { Passwords } from '../passwords.js';
import type { Identity } from '../types.js';

export interface AuthenticatorOptions {
  readonly state: Pick<AuthState, 'enabled' | 'revision' | 'find'>;
  readonly passwords: Passwords;
  readonly clock: Clock;
  /** Delays for failures of one user from one address. */
  readonly perUser?: BackoffOptions;
  /** Delays for failures of all users from one address. */
  readonly perAddress?: BackoffOptions;
  /** Maximum number of pending attempts per address. Default 1,000. */
  readonly maxWaiting?: number;
}

/** The pending attempts of one address. They run one by one, so that concurrent guesses cannot avoid the delays. */
interface Queue {
  last: Promise<void>;
  length: number;
}

/**
 * Authenticates users by password. Failed attempts cause increasing delays, but only for the address they come from, so an attacker
 * cannot lock a user out elsewhere. Attempts from one address are processed one at a time, so they do not delay others. Unknown
 * users, users without password and wrong passwords result in the same error after the same time.
 */
export class Authenticator {
  readonly #options: AuthenticatorOptions;
  readonly #users: Backoff;
  readonly #addresses: Backoff;
  readonly #queues = new Map<string, Queue>();

  constructor(options: AuthenticatorOptions) {
    this.#options = options;
    this.#users = new Backoff(options.perUser);
    this.#addresses = new Backoff({ freeFailures: 50, ...options.perAddress });
  }

  /**
   * @param address the caller's IP address
   * @param isAbandoned asked when the attempt has its turn: no password is checked for a caller that has given up
   * @returns the user, with the revision before the password was verified: if it has changed since, authenticate again
   * @throws AuthError NOT_ENABLED, AUTHENTICATION_FAILED, TRY_LATER
   */
  async authenticate(user: string, password: string, address: string, isAbandoned?: () => boolean): Promise<Identity> {
    const { maxWaiting = 1000 } = this.#options;
    const queue = this.#queues.get(address) ?? { last: Promise.resolve(), length: 0 };
    if (queue.length > maxWaiting) throw new AuthError('TRY_LATER', `too many pending attempts from ${address}`);
    const finished = new Deferred<void>();
    const previous = queue.last;
    queue.last = finished.promise;
    queue.length++;
    this.#queues.set(address, queue);
    try {
      await previous;
      if (isAbandoned?.() === true) throw new AuthError('TRY_LATER', 'the caller has given up waiting');
      return await this.#attempt(user, password, address);
    } finally {
      if (--queue.length === 0) this.#queues.delete(address);
      finished.resolve();
    }
  }

  async #attempt(user: string, password: string, address: string): Promise<Identity> {
    const { state, passwords, clock } = this.#options;
    if (!state.enabled) throw new AuthError('NOT_ENABLED', 'authentication is not enabled');
    const pair = `${address} ${user}`;
    const nowMs = clock.monotonic();
    if (this.#users.waitMs(pair, nowMs) > 0 || this.#addresses.waitMs(address, nowMs) > 0) {
      throw new AuthError('TRY_LATER', `too many failed attempts from ${address}`);
    }
    const { revision } = state;
    if (!(await passwords.verify(password, state.find(user)?.passwordHash))) {
      this.#users.failed(pair, clock.monotonic());
      this.#addresses.failed(address, clock.monotonic());
      throw new AuthError('AUTHENTICATION_FAILED', 'unknown user or wrong password');
    }
    this.#users.succeeded(pair);
    return { user, revision };
  }
}
