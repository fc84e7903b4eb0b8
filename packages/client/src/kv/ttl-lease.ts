import { equals, warnOnce } from '@kontiki/std';
import type { RequestOptions } from '../calls/call-executor.js';
import { mayBeApplied } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import { grantLease, leaseStatus, revokeLease } from '../lease/lease.js';
import { renewOnce } from '../lease/renew-once.js';
import { type DurationWithUnit, toMs } from '../values/duration.js';
import { type LeaseId, leaseId } from '../values/ids.js';
import type { Connection } from './connection.js';

/** A write of one key with a `ttl`. */
export interface TtlWrite<Result> {
  /** With the prefix of its namespace. */
  readonly key: Uint8Array;
  /** Reads the lease of the version that the write would replace. */
  readonly currentLease?: (limits: RequestOptions) => Promise<LeaseId | undefined>;
  readonly send: (lease: LeaseId, limits: RequestOptions) => Promise<Result>;
  /** For a conditional write. */
  readonly isWritten?: (result: Result) => boolean;
}

/** Returns the options for a request that starts now. */
type Limits = () => RequestOptions & { readonly timeout: number };

const WRITE_ONLY_WARNING =
  '@kontiki/client leaves a lease behind with each ttl, until it expires: let the user read the keys that it writes';

/**
 * Writes a key with a lease of its own: the one that it has, renewed, or else a new one.
 *
 * A lease that a key has ever had is never revoked. Another client may have read it and can attach a key at any moment,
 * and etcd's API has no conditional revocation.
 */
export async function writeWithTtl<Result>(
  connection: Connection,
  options: RequestOptions & { readonly ttl?: DurationWithUnit | undefined },
  write: TtlWrite<Result>,
): Promise<Result> {
  const { clock, timeoutMs } = connection.calls.options;
  const { signal, timeout = timeoutMs } = options;
  const deadlineMs = clock.monotonic() + toMs(timeout, 'timeout');
  const limits: Limits = () => {
    const leftMs = deadlineMs - clock.monotonic();
    if (leftMs <= 0) throw new EtcdError('DEADLINE_EXCEEDED', 'there was no lease for the ttl in time');
    return { signal, timeout: leftMs };
  };
  try {
    const renewed = await renewOwnLease(connection, options.ttl!, write, limits);
    if (renewed !== undefined) return await write.send(renewed, limits());
  } catch (error) {
    // The lease has just ended, and nothing was written.
    if (!isEtcdError(error, 'LEASE_NOT_FOUND')) throw error;
  }
  return writeWithNewLease(connection, options.ttl!, write, limits);
}

/** Renews the key's lease if it was granted for this key and `ttl`, has no other keys, and this client has not adopted it. */
async function renewOwnLease<Result>(
  { calls, leases }: Connection,
  ttl: DurationWithUnit,
  { key, currentLease }: TtlWrite<Result>,
  limits: Limits,
): Promise<LeaseId | undefined> {
  try {
    const lease = await currentLease?.(limits());
    if (lease === undefined || lease !== idFor(key, ttl, lease >> 32n) || leases.isTracked(lease)) return undefined;
    const { keys } = await leaseStatus(calls, lease, { ...limits(), keys: true });
    if (keys.some((other) => !equals(other, key))) return undefined;
    const { signal, timeout } = limits();
    // The other half of the time remains for a new lease.
    const leftMs = await renewOnce(calls, lease, timeout / 2, signal);
    // If etcd's gRPC proxy cannot renew a lease, it responds with the remaining time.
    return leftMs >= toMs(ttl, 'ttl') ? lease : undefined;
  } catch (error) {
    if (!isEtcdError(error, 'PERMISSION_DENIED')) throw error;
    warnOnce('KONTIKI_TTL_LEASES', WRITE_ONLY_WARNING);
    return undefined;
  }
}

async function writeWithNewLease<Result>(
  { calls, leases }: Connection,
  ttl: DurationWithUnit,
  { key, send, isWritten }: TtlWrite<Result>,
  limits: Limits,
): Promise<Result> {
  const id = idFor(key, ttl, BigInt.asUintN(31, calls.options.random.bits64()) || 1n);
  await grantLease(calls, leases, { ttl, keepAlive: false, ...limits() }, id);
  // Its timer would keep the process alive.
  leases.end(id, new EtcdError('CLOSED', 'nothing relies on the lease'));
  const revokeUnused = async (): Promise<void> => {
    try {
      await revokeLease(calls, leases, id, limits());
    } catch {
      // The lease expires, and the result of the write stands.
    }
  };
  try {
    const result = await send(id, limits());
    if (isWritten?.(result) === false) await revokeUnused();
    return result;
  } catch (error) {
    if (isRejection(error)) await revokeUnused();
    throw error;
  }
}

/** Whether the write has certainly not been applied. The client raises some errors only after the response. */
function isRejection(error: unknown): boolean {
  if (!isEtcdError(error) || error.code === 'INTERNAL' || mayBeApplied(error)) return false;
  return error.grpcCode !== undefined;
}

/**
 * 31 random bits, followed by a 32-bit FNV-1a hash of the TTL in seconds and the key, which is seeded with them. Every
 * process can thus tell such a lease from one of the application. Clients of 0.2.0 revoke leases with a hash of the key
 * alone, so the ids must differ from theirs.
 */
function idFor(key: Uint8Array, ttl: DurationWithUnit, nonce: bigint): LeaseId {
  const prime = 0x01000193;
  let hash = Math.imul(0x811c9dc5 ^ Number(nonce) ^ Math.ceil(toMs(ttl, 'ttl') / 1_000), prime);
  for (const byte of key) hash = Math.imul(hash ^ byte, prime);
  return leaseId((nonce << 32n) | BigInt(hash >>> 0));
}
