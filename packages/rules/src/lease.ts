import type { rpc } from '@kontiki/proto';
import { synchronous } from '@kontiki/std';
import type { State } from './state.js';
import { revisionHeader } from './txn-conversion.js';

export function applyLeaseGrant(request: rpc.LeaseGrantRequest, state: State): rpc.LeaseGrantResponse {
  const lease = state.leases.grant(request.ID, request.TTL, state.nowMs());
  synchronous(state.leaseStore.save(lease.id, lease.ttlSeconds), 'LeaseStore.save');
  return { header: revisionHeader(state.store.revision), ID: lease.id, TTL: lease.ttlSeconds, error: '' };
}

/** Deletes all keys of the lease in a single revision, in byte order. The reply lists them. */
export function applyLeaseRevoke(
  request: rpc.LeaseRevokeRequest,
  state: State,
): rpc.LeaseRevokeResponse & { readonly deletedKeys: readonly string[] } {
  const keys = state.leases.revoke(request.ID);
  synchronous(state.leaseStore.remove(request.ID), 'LeaseStore.remove');
  const revision = state.store.deleteKeys(keys, { lease: request.ID }).revision;
  return { header: revisionHeader(revision), deletedKeys: keys };
}
