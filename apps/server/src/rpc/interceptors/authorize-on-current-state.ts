import { election, health, kontiki, lock, rpc } from '@kontiki/proto';
import type { Consensus } from '../../consensus/consensus.js';
import type { Interceptor } from './interceptors.js';

const KV = rpc.KVDefinition.methods;
const LEASE = rpc.LeaseDefinition.methods;
const MAINTENANCE = rpc.MaintenanceDefinition.methods;

/** Methods that may be admitted by this member's copy of the users and roles, even if it is out of date. */
const ADMITTED_LOCALLY: ReadonlySet<string> = new Set(
  [
    // The entry names the caller and the auth revision, and every member checks both when it applies the entry.
    ...[KV.put, KV.deleteRange, KV.txn],
    // The leader refuses a renewal that was admitted with other users and roles than its own.
    LEASE.leaseKeepAlive,
    // These pass the barrier themselves, after the check that reports an unhealthy cluster instead of a timeout.
    ...[rpc.ClusterDefinition.methods.memberAdd, rpc.ClusterDefinition.methods.memberRemove],
    // These read the local copy. Linearizable requests are checked again after their own read barrier.
    ...[KV.range, KV.rangeStream, rpc.WatchDefinition.methods.watch, kontiki.UsageDefinition.methods.measure],
    ...[LEASE.leaseLeases, LEASE.leaseTimeToLive, rpc.ClusterDefinition.methods.memberList],
    kontiki.QuotasDefinition.methods.list,
    // These concern only this member, and must work without a quorum.
    ...[MAINTENANCE.status, MAINTENANCE.hash, MAINTENANCE.hashKV, MAINTENANCE.snapshot, MAINTENANCE.defragment],
    kontiki.ClientsDefinition.methods.list,
    // These need no permission. Locks and elections call other methods on behalf of their caller.
    ...[rpc.AuthDefinition.methods.authenticate, rpc.AuthDefinition.methods.authStatus],
    ...[health.HealthDefinition, lock.LockDefinition, election.ElectionDefinition].flatMap(({ methods }) =>
      Object.values<{ readonly path: string }>(methods),
    ),
  ].map(({ path }) => path),
);

/**
 * Makes every other method, and so any new one, pass a read barrier before it is authorized. A member that was down or
 * partitioned may have missed that a role was revoked. It may also have missed that authentication was enabled, so the
 * barrier is needed even while authentication seems to be off.
 */
export function authorizeOnCurrentState(consensus: Pick<Consensus, 'isCurrent' | 'readBarrier'>): Interceptor {
  const check = (): Promise<void> | undefined => (consensus.isCurrent ? undefined : consensus.readBarrier());
  return (_service, method) => (ADMITTED_LOCALLY.has(method.path) ? undefined : check);
}
