import { applyAuth } from './auth.js';
import { applyAndRead, applyCompaction } from './kv.js';
import { applyLeaseGrant, applyLeaseRevoke } from './lease.js';
import type { Reply, Request, State } from './state.js';

/**
 * Applies a validated and authorized request synchronously. Deterministic: the same requests result in the same state on all
 * members.
 *
 * @param index of the log entry; part of a token that the request may issue
 * @returns undefined for requests that do not concern keys, leases, users or roles, which have no effect
 * @throws RequestError, MvccError, LeaseError, AuthError: the response to the client; the state is unchanged. The
 *   exception is a failed read of a value that only the response needs: the write is then applied, as on the other members
 */
export function applyRequest(request: Request, state: State, index: number): Reply | undefined {
  if ((request.put ?? request.txn ?? request.deleteRange) !== undefined) return applyAndRead(request, state);
  if (request.compaction !== undefined) return applyCompaction(request.compaction, state);
  if (request.leaseGrant !== undefined) return applyLeaseGrant(request.leaseGrant, state);
  if (request.leaseRevoke !== undefined) return applyLeaseRevoke(request.leaseRevoke, state);
  return applyAuth(request, state, index);
}
