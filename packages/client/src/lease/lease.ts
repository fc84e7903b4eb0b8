import { rpc } from '@kontiki/proto';
import type { AsyncClosable } from '@kontiki/std';
import { check, checkOptions, FLAG, type KindsOf, required } from '../arguments.js';
import { canceled } from '../async/cancellation.js';
import { type CallExecutor, type Method, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { EtcdError, isEtcdError } from '../errors.js';
import { type DurationWithUnit, TTL, toMs } from '../values/duration.js';
import { LEASE_ID, type LeaseId, leaseId } from '../values/ids.js';
import { withJsonIds } from '../values/json-ids.js';
import { REVOKE } from './abandoned-leases.js';
import { renewOnce } from './renew-once.js';
import type { LeaseStream, TrackedLease } from './stream.js';

/** Options of a new lease. */
export interface LeaseOptions extends RequestOptions {
  /** Time until the lease expires without a renewal, rounded up to whole seconds. The server may extend it. */
  readonly ttl: DurationWithUnit;
  /** Whether to renew the lease until it is revoked, disposed of or lost. Default true. */
  readonly keepAlive?: boolean | undefined;
  /** Default: a random id. `ALREADY_EXISTS` if it is in use. */
  readonly id?: LeaseId | undefined;
}

/** Options of a status request. `keys`: return the keys of the lease. */
export type StatusOptions = RequestOptions & { readonly keys?: boolean | undefined };

/** The state of a lease on the server. */
export interface LeaseStatus {
  /** Remaining time, in whole seconds. */
  readonly ttlMs: number;
  readonly grantedTtlMs: number;
  /** The keys of the lease, if requested. Absolute, without regard to namespaces. */
  readonly keys: readonly Uint8Array[];
}

/** A lease lasts for at least `leftMs` after `sentMs`. */
interface Term {
  readonly id: LeaseId;
  readonly ttlMs: number;
  readonly leftMs: number;
  readonly sentMs: number;
  readonly autoRenew: boolean;
}

const LEASE_OPTIONS: KindsOf<LeaseOptions> = { ...REQUEST_OPTIONS, ttl: required(TTL), keepAlive: FLAG, id: LEASE_ID };
const STATUS_OPTIONS: KindsOf<StatusOptions> = { ...REQUEST_OPTIONS, keys: FLAG };

// All are idempotent: the client chooses the id, and a lease ends only once.
const GRANT: Method = { path: '/etcdserverpb.Lease/LeaseGrant', isRepeatable: true, isLinearizable: true };
const TIME_TO_LIVE: Method = { path: '/etcdserverpb.Lease/LeaseTimeToLive', isRepeatable: true };

/** Maximum time of the revocation when a lease is disposed of. If it fails, the lease expires. */
export const DISPOSE_TIMEOUT_MS = 3_000;

/**
 * A lease. Keys that were put with it are deleted when it ends. It is renewed until it is disposed of. If that fails
 * for too long, `signal` aborts, at the latest when the server lets the lease expire.
 *
 * @example
 * await using lease = await client.lease({ ttl: '15s' });
 * await client.put('workers/1', address, { lease });
 * await work({ signal: lease.signal });
 */
export class Lease implements AsyncClosable {
  readonly id: LeaseId;
  /** As granted by the server. */
  readonly ttlMs: number;
  /** Aborts when the lease is no longer reliable, with an EtcdError as the reason, usually `LEASE_LOST`. */
  declare readonly signal: AbortSignal;
  /** Shared by all `Lease` objects of this id in the client. @internal */
  readonly tracked: TrackedLease;
  readonly #calls: CallExecutor;
  readonly #stream: LeaseStream;

  /** @internal */
  constructor(calls: CallExecutor, stream: LeaseStream, term: Term) {
    this.id = term.id;
    this.ttlMs = term.ttlMs;
    this.#calls = calls;
    this.#stream = stream;
    this.tracked = stream.track(term.id, { ...term, ttlMs: term.leftMs });
    const get = (): AbortSignal => {
      this.tracked.endIfExpired();
      return this.tracked.signal;
    };
    // An own property, so that `{ ...lease }` has it.
    Object.defineProperty(this, 'signal', { get, enumerable: true, configurable: true });
    withJsonIds(this, ['id', 'ttlMs']);
  }

  /** @throws EtcdError `LEASE_NOT_FOUND` */
  status(options?: StatusOptions): Promise<LeaseStatus> {
    return leaseStatus(this.#calls, this.id, options);
  }

  /**
   * Ends the lease and deletes its keys. `signal` aborts immediately, before other clients can acquire anything held by
   * the lease. If no server can be reached, the lease expires. Does nothing if the lease has ended.
   */
  async revoke(options?: RequestOptions): Promise<void> {
    await revokeLease(this.#calls, this.#stream, this.id, options).catch((error: unknown) => {
      if (!isEtcdError(error, 'LEASE_NOT_FOUND')) throw error;
    });
  }

  /** Revokes the lease. Never throws, and takes at most 3 s: without a server, the lease expires. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.revoke({ timeout: DISPOSE_TIMEOUT_MS }).catch(() => undefined);
  }
}

/** @param randomId  replaces the default id @throws EtcdError */
export async function grantLease(
  calls: CallExecutor,
  stream: LeaseStream,
  options: LeaseOptions,
  randomId?: LeaseId,
): Promise<Lease> {
  checkOptions(options, LEASE_OPTIONS);
  const { ttl, keepAlive = true, id: chosen, ...request } = options;
  const requestedMs = toMs(ttl, 'ttl');
  const { clock, random } = calls.options;
  // Chosen by the client, so that a retry after a lost response does not create a second lease.
  const id = chosen ?? randomId ?? leaseId(BigInt.asUintN(63, random.bits64()) || 1n);
  const message = rpc.LeaseGrantRequest.encode({ ID: id, TTL: Math.ceil(requestedMs / 1_000) }).finish();
  const sentMs = clock.monotonic();
  let ttlMs: number;
  try {
    ttlMs = rpc.LeaseGrantResponse.decode(await calls.unary(GRANT, message, request)).TTL * 1_000;
  } catch (error) {
    // An earlier attempt has succeeded.
    if (chosen !== undefined || !isEtcdError(error, 'ALREADY_EXISTS') || error.attempts === 1) throw error;
    ttlMs = (await leaseStatus(calls, id, request)).grantedTtlMs;
  }
  return startLease(calls, stream, { id, ttlMs, leftMs: ttlMs, sentMs, autoRenew: keepAlive }, request);
}

/**
 * A term counts from before the login and all retries of its call. If those have used up much of it, the lease is
 * renewed first, so that no key is put with a lease that this client is about to give up.
 *
 * @throws EtcdError `DEADLINE_EXCEEDED` if the term is over and the renewal fails
 */
export async function startLease(
  calls: CallExecutor,
  stream: LeaseStream,
  term: Term,
  { signal, timeout = calls.options.timeoutMs }: RequestOptions = {},
): Promise<Lease> {
  const { clock } = calls.options;
  const sentMs = clock.monotonic();
  const elapsedMs = sentMs - term.sentMs;
  if (!term.autoRenew || elapsedMs < term.ttlMs / 2) return new Lease(calls, stream, term);
  const leftMs = await renewOnce(calls, term.id, Math.max(1, toMs(timeout, 'timeout') - elapsedMs), signal);
  const latest = leftMs > 0 ? { ...term, leftMs, sentMs } : term;
  if (signal?.aborted) throw canceled(signal);
  if (clock.monotonic() < latest.sentMs + latest.leftMs) return new Lease(calls, stream, latest);
  throw new EtcdError(
    'DEADLINE_EXCEEDED',
    'the lease was not confirmed within its ttl: try again, or use a longer ttl',
  );
}

/** @throws EtcdError `LEASE_NOT_FOUND` */
export async function leaseStatus(calls: CallExecutor, id: bigint, options: StatusOptions = {}): Promise<LeaseStatus> {
  check('id', id, LEASE_ID);
  checkOptions(options, STATUS_OPTIONS);
  const { keys = false } = options;
  const message = rpc.LeaseTimeToLiveRequest.encode({ ID: id, keys }).finish();
  const response = rpc.LeaseTimeToLiveResponse.decode(await calls.unary(TIME_TO_LIVE, message, options));
  if (response.TTL < 0) throw new EtcdError('LEASE_NOT_FOUND', `there is no lease ${id.toString(16)}`);
  return {
    ttlMs: response.TTL * 1_000,
    grantedTtlMs: response.grantedTTL * 1_000,
    keys: response.keys.map((key) => key.slice()),
  };
}

/** Notifies everything in this client that relies on the lease, then revokes it. @throws EtcdError `LEASE_NOT_FOUND` */
export async function revokeLease(
  calls: CallExecutor,
  stream: LeaseStream,
  id: LeaseId,
  options?: RequestOptions,
): Promise<void> {
  check('id', id, LEASE_ID);
  if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
  stream.end(id, new EtcdError('LEASE_LOST', 'the lease was revoked'));
  try {
    await calls.unary(REVOKE, rpc.LeaseRevokeRequest.encode({ ID: id }).finish(), options);
  } catch (error) {
    // An earlier attempt has succeeded.
    if (!isEtcdError(error, 'LEASE_NOT_FOUND') || error.attempts === 1) throw error;
  }
}
