import type { rpc } from '@kontiki/proto';
import type { CallExecutor } from '../calls/call-executor.js';
import type { LeaseId } from '../values/ids.js';
import { Lease } from './lease.js';
import type { LeaseStream } from './stream.js';

export interface KeepAliveOptions {
  /** Must not throw. */
  readonly onRenewal?: (response: rpc.LeaseKeepAliveResponse) => void;
  /** A lease that cannot be renewed counts as lost this long before it can expire. Must be below its TTL. Default 0. */
  readonly marginMs?: number;
}

/**
 * Renews an existing lease at once, and keeps it alive. Unlike `leases.adopt`, it waits for a server without a limit,
 * and saves a lease in its last second.
 *
 * @returns after the first renewal
 * @throws EtcdError `LEASE_LOST` if there is no such lease, or the reason why the first renewal is refused
 */
export function keepAlive(
  { calls, leases }: { readonly calls: CallExecutor; readonly leases: LeaseStream },
  leaseId: bigint,
  { onRenewal, marginMs = 0 }: KeepAliveOptions,
): Promise<Lease> {
  const id = leaseId as LeaseId;
  const sentMs = calls.options.clock.monotonic();
  let lease: Lease | undefined;
  return new Promise((resolve, reject) => {
    const { signal } = leases.observe(id, {
      renewed: (response) => {
        const ttlMs = response.TTL * 1_000;
        // Only the result of this function sets the deadline.
        lease ??= new Lease(calls, leases, { id, ttlMs, leftMs: 0, sentMs, autoRenew: true });
        resolve(lease);
        onRenewal?.(response);
        return ttlMs - marginMs;
      },
      refused: (error) => {
        if (lease === undefined) leases.end(id, error);
      },
    });
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
}
