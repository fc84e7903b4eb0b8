import { WrongPasswords } from '@kontiki/auth';
import { Backoff } from '@kontiki/auth/internal';
import { RpcError } from '@kontiki/daemon/grpc';
import { GrpcCallError } from '@kontiki/grpc/client';
import { errors, type rpc } from '@kontiki/proto';
import type { Clock } from '@kontiki/std';

const { AuthFailed, RequestTooManyRequests } = errors.etcdErrors;
/** Eight times the delays of servers, which have therefore ended long before a client may fail again. */
const DELAYS = { firstMs: 2000, maxMs: 120_000 };
/** Logins of one address that may wait for the one before. */
const MAX_WAITING = 10_000;
/** Characters of a user name that are kept. */
const MAX_NAME_LENGTH = 256;
/** Logins with longer credentials never run together, to limit the memory of the keys. */
const MAX_SHARED_LENGTH = 1024;

/** The pending logins of one address. Its promises tell whether a login has succeeded. */
interface Queue {
  last: Promise<boolean>;
  length: number;
  /** The first pending login of each user and password. */
  readonly firsts: Map<string, Promise<boolean>>;
}

/**
 * Delays the logins of a client that keeps guessing. Servers do that by address, and all clients of a proxy have
 * the same there: one that guesses would keep all others from logging in. A repeated wrong password is not counted, but
 * still forwarded, because only a server knows whether it has become valid.
 */
export class Logins {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #users = new Backoff(DELAYS);
  readonly #addresses = new Backoff({ ...DELAYS, freeFailures: 25 });
  /** The logins of an address run one by one, so that concurrent ones cannot avoid the delays. */
  readonly #queues = new Map<string, Queue>();
  /** By user alone, as servers see them: a password that is new to a server must count here too. */
  readonly #wrong = new WrongPasswords();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  /** @param logIn  asks a server. @throws its error, or RpcError with that of a server for a client that must wait */
  async attempt<T>(address: string, request: rpc.AuthenticateRequest, logIn: () => Promise<T>): Promise<T> {
    const queue: Queue = this.#queues.get(address) ?? { last: Promise.resolve(false), length: 0, firsts: new Map() };
    if (queue.length > MAX_WAITING) throw RpcError.of(RequestTooManyRequests);
    this.#queues.set(address, queue);
    queue.length++;
    try {
      return await inTurn(queue, request, () => this.#run(address, request, logIn));
    } finally {
      if (--queue.length === 0) this.#queues.delete(address);
    }
  }

  async #run<T>(address: string, { name, password }: rpc.AuthenticateRequest, logIn: () => Promise<T>): Promise<T> {
    const pair = `${address} ${name.slice(0, MAX_NAME_LENGTH)}`;
    const nowMs = this.#clock.monotonic();
    if (this.#users.waitMs(pair, nowMs) > 0 || this.#addresses.waitMs(address, nowMs) > 0) {
      throw RpcError.of(RequestTooManyRequests);
    }
    try {
      const response = await logIn();
      this.#wrong.delete(name, password);
      this.#users.succeeded(pair);
      return response;
    } catch (error) {
      if (!(error instanceof GrpcCallError) || error.message !== AuthFailed.message) throw error;
      if (this.#wrong.find(name, password) === undefined) {
        this.#users.failed(pair, this.#clock.monotonic());
        this.#addresses.failed(address, this.#clock.monotonic());
      }
      this.#wrong.add(name, password);
      throw error;
    }
  }
}

/**
 * Runs a login after the earlier ones of its queue. When one succeeds, those with the same credentials are no guesses:
 * they run together, so that the server can check their password once.
 */
async function inTurn<T>(queue: Queue, { name, password }: rpc.AuthenticateRequest, run: () => Promise<T>): Promise<T> {
  const key = name.length + password.length <= MAX_SHARED_LENGTH ? JSON.stringify([name, password]) : '';
  const first = queue.firsts.get(key);
  if (first !== undefined && (await first)) return run();
  const result = queue.last.then(run);
  // The caller gets the error.
  queue.last = result.then(
    () => true,
    () => false,
  );
  if (key === '' || queue.firsts.has(key)) return result;
  queue.firsts.set(key, queue.last);
  return result.finally(() => queue.firsts.delete(key));
}
