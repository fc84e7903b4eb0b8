import type { AsyncClosable } from '@kontiki/std';
import { check, checkOptions, isObject, type Kind, type KindsOf, OBJECT } from '../../arguments.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import { EtcdError } from '../../errors.js';
import { NAMESPACE, type Namespace } from '../../kv/namespace.js';
import { DISPOSE_TIMEOUT_MS, type Lease } from '../../lease/lease.js';
import { type DurationWithUnit, TTL } from '../../values/duration.js';
import { candidateKey } from './candidates.js';

/** Default time until the keys of a crashed process are released. */
const DEFAULT_TTL = '15s';

/** Options of a session. */
export interface SessionOptions extends RequestOptions {
  /**
   * Time until the session of a crashed process ends. Default 15 s. A short one releases its keys earlier, but
   * tolerates only short connection failures.
   */
  readonly ttl?: DurationWithUnit | undefined;
}

/** A shared session, or the TTL of a new one. */
export type SessionOrTtl =
  | { readonly session?: undefined; readonly ttl?: DurationWithUnit | undefined }
  | { readonly session: Session; readonly ttl?: undefined };

/**
 * A lease and everything that is held by it. When the session ends, by `close` or because its lease was not renewed for
 * `ttl`, all its keys are released.
 */
export class Session implements AsyncClosable {
  readonly lease: Lease;
  readonly #end: LinkedAbortController;
  #isClosed = false;

  constructor(lease: Lease) {
    this.lease = lease;
    this.#end = new LinkedAbortController(lease.signal);
  }

  /**
   * Aborts when nothing held by the session is reliable any more: with `LEASE_LOST`, or with `CLOSED` after `close`.
   */
  get signal(): AbortSignal {
    this.lease.tracked.endIfExpired();
    return this.#end.signal;
  }

  /** Releases everything. Never throws, and takes at most 3 s; then it continues in the background. Idempotent. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const { lease } = this;
    if (this.#end.signal.aborted) return lease.tracked.isAbandonedWhenLost ? undefined : lease.tracked.abandon();
    this.#end.abort(new EtcdError('CLOSED', 'the session is closed'));
    await lease.revoke({ timeout: DISPOSE_TIMEOUT_MS }).catch(lease.tracked.abandon);
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /**
   * Reserves a key below `name` that nothing else on this lease uses: the lease id in hexadecimal, as in etcd's client.
   *
   * @internal
   */
  reserveKeyName(name: string): string {
    const { id, tracked } = this.lease;
    let key = candidateKey(name, id, 1);
    if (tracked.keyNames.has(key)) key = candidateKey(name, id, ++tracked.keyNumber);
    tracked.keyNames.add(key);
    return key;
  }

  /** @internal */
  releaseKeyName(key: string): void {
    this.lease.tracked.keyNames.delete(key);
  }
}

export const SESSION: Kind = {
  description: 'a session, as openSession() returns it',
  accepts: (value) => isObject(value) && 'reserveKeyName' in value,
};
const SESSION_OPTIONS: KindsOf<SessionOptions> = { ...REQUEST_OPTIONS, ttl: TTL };
/** An id is not sufficient: the client must renew the lease. */
const TRACKED: Kind = {
  description: 'a lease, as client.lease() and client.leases.adopt() return it',
  accepts: (value) => isObject(value) && 'tracked' in value,
};

/**
 * Opens a session, for several things that are held and lost together.
 *
 * @example
 * await using session = await openSession(client, { ttl: '10s' });
 * const leadership = await election(client, 'leader').campaign('me', { session });
 * @param options  of a new lease; or an existing lease, after a restart of the process: `client.leases.adopt(id)`
 * @throws EtcdError
 */
export async function openSession(client: Namespace, options: SessionOptions | Lease = {}): Promise<Session> {
  check('client', client, NAMESPACE);
  check('options', options, OBJECT);
  if ('id' in options) {
    check('lease', options, TRACKED);
    return new Session(options);
  }
  checkOptions(options, SESSION_OPTIONS);
  const lease = await client.lease({ ...options, ttl: options.ttl ?? DEFAULT_TTL });
  // Only here, because the caller's own lease may have keys that must last until it expires.
  lease.tracked.isAbandonedWhenLost = true;
  return new Session(lease);
}
