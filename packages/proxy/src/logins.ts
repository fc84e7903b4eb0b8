import { Backoff } from '@kontiki/auth';
import { RpcError } from '@kontiki/daemon/grpc';
import { GrpcCallError } from '@kontiki/grpc/client';
import { errors } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';

const { AuthFailed, RequestTooManyRequests } = errors.etcdErrors;
/** Eight times the delays of servers, which have therefore ended long before a client may fail again. */
const DELAYS = { firstMs: 2000, maxMs: 120_000 };
/** Logins of one address that may wait for the one before. */
const MAX_WAITING = 1000;
/** Characters of a user name that are kept. */
const MAX_NAME_LENGTH = 256;

/**
 * Delays the logins of a client that keeps failing. Servers do that by address, and all clients of a proxy have
 * the same there: one with an outdated password in a loop would keep all others from logging in.
 */
export class Logins {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #users = new Backoff(DELAYS);
  readonly #addresses = new Backoff({ ...DELAYS, freeFailures: 25 });
  /** The logins of an address run one by one, so that concurrent ones cannot avoid the delays. */
  readonly #queues = new Map<string, { last: Promise<unknown>; length: number }>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  /** @param logIn  asks a server. @throws its error, or RpcError with that of a server for a client that must wait */
  async attempt<T>(address: string, user: string, logIn: () => Promise<T>): Promise<T> {
    const queue = this.#queues.get(address) ?? { last: Promise.resolve(), length: 0 };
    if (queue.length > MAX_WAITING) throw RpcError.of(RequestTooManyRequests);
    this.#queues.set(address, queue);
    queue.length++;
    const result = queue.last.then(() => this.#run(address, `${address} ${user.slice(0, MAX_NAME_LENGTH)}`, logIn));
    // The caller gets the error.
    queue.last = result.catch(() => {});
    try {
      return await result;
    } finally {
      if (--queue.length === 0) this.#queues.delete(address);
    }
  }

  async #run<T>(address: string, pair: string, logIn: () => Promise<T>): Promise<T> {
    const nowMs = this.#clock.monotonic();
    if (this.#users.waitMs(pair, nowMs) > 0 || this.#addresses.waitMs(address, nowMs) > 0) {
      throw RpcError.of(RequestTooManyRequests);
    }
    try {
      const response = await logIn();
      this.#users.succeeded(pair);
      return response;
    } catch (error) {
      if (error instanceof GrpcCallError && error.message === AuthFailed.message) {
        this.#users.failed(pair, this.#clock.monotonic());
        this.#addresses.failed(address, this.#clock.monotonic());
      }
      throw error;
    }
  }
}
