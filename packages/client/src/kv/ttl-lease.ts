import { equals } from '@kontiki/std';
import type { RequestOptions } from '../call-executor.js';
import { type Duration, toMs } from '../duration.js';
import { mayBeApplied } from '../error-table.js';
import { EtcdError, isEtcdError } from '../errors.js';
import { type LeaseId, leaseId } from '../ids.js';
import { grantLease, leaseStatus, revokeLease } from '../lease/lease.js';
import type { Connection } from './connection.js';

/** The result of a write with a new lease. */
export interface TtlWrite<Result> {
  readonly result: Result;
  /** The lease that the key had before; the new one if nothing was written. */
  readonly unused: LeaseId | undefined;
}

/** Waits for the leader, which reports the keys of a lease, and may apply a write later than the member that was called. */
const LEADER_DELAYS_MS = [0, 5, 50, 500];

/**
 * Writes a key with a lease of its own, and revokes the one that this replaces. A lease that cannot be revoked in time,
 * or whose write has an unknown outcome, is left to expire.
 *
 * @param key  with the prefix of its namespace
 * @param write  `limits` returns the options for a request that starts now
 */
export async function writeWithTtl<Result>(
  connection: Connection,
  key: Uint8Array,
  options: RequestOptions & { readonly ttl?: Duration | undefined },
  write: (lease: LeaseId, limits: () => RequestOptions) => Promise<TtlWrite<Result>>,
): Promise<Result> {
  const { calls, leases } = connection;
  const { clock, random, timeoutMs } = calls.options;
  const { signal, timeout = timeoutMs } = options;
  const deadlineMs = clock.monotonic() + toMs(timeout, 'timeout');
  const limits = (): RequestOptions => {
    const leftMs = deadlineMs - clock.monotonic();
    if (leftMs <= 0) throw new EtcdError('DEADLINE_EXCEEDED', 'there was no lease for the ttl in time');
    return { signal, timeout: leftMs };
  };
  const id = idForKey(key, BigInt.asUintN(31, random.bits64()) || 1n);
  await grantLease(calls, leases, { ttl: options.ttl!, keepAlive: false, signal, timeout }, id);
  // Its timer would keep the process alive.
  leases.end(id, new EtcdError('CLOSED', 'nothing relies on the lease'));
  const release = async (lease: LeaseId): Promise<void> => {
    try {
      if (lease !== id && !(await isAbandoned(connection, key, lease, limits))) return;
      await revokeLease(calls, leases, lease, limits());
    } catch {
      // The lease expires, and the result of the write stands.
    }
  };
  try {
    const { result, unused } = await write(id, limits);
    if (unused !== undefined) await release(unused);
    return result;
  } catch (error) {
    if (isRejection(error)) await release(id);
    throw error;
  }
}

/** Whether the write has certainly not been applied. The client raises some errors only after the response. */
function isRejection(error: unknown): boolean {
  if (!isEtcdError(error) || error.code === 'INTERNAL' || mayBeApplied(error)) return false;
  return error.grpcCode !== undefined;
}

/** Whether the lease was granted for the `ttl` of this key, has no keys, and is not adopted by this client. */
async function isAbandoned(
  { calls, leases }: Connection,
  key: Uint8Array,
  lease: LeaseId,
  limits: () => RequestOptions,
): Promise<boolean> {
  if (lease !== idForKey(key, lease >> 32n)) return false;
  for (const delayMs of LEADER_DELAYS_MS) {
    if (delayMs > 0) await calls.sleep(delayMs, limits().signal);
    const { keys } = await leaseStatus(calls, lease, { ...limits(), keys: true });
    if (keys.length === 0) return !leases.isTracked(lease);
    if (keys.some((other) => !equals(other, key))) break;
  }
  return false;
}

/**
 * 31 random bits, followed by a 32-bit FNV-1a hash of the key that is seeded with them. Every process can thus tell such
 * a lease from one of the application. Clients of different releases must agree on this format.
 */
function idForKey(key: Uint8Array, nonce: bigint): LeaseId {
  let hash = 0x811c9dc5 ^ Number(nonce);
  for (const byte of key) hash = Math.imul(hash ^ byte, 0x01000193);
  return leaseId((nonce << 32n) | BigInt(hash >>> 0));
}
