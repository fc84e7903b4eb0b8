import { rpc } from '@kontiki/proto';
import { ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';
import type { Interceptor } from './interceptors.js';

const { put, txn } = rpc.KVDefinition.methods;
const WRITES: ReadonlySet<string> = new Set([put.path, txn.path, rpc.LeaseDefinition.methods.leaseGrant.path]);

/** Delays the writes of a member at its quota or memory budget while an emergency compaction makes room. */
export function waitForRoom({ emergencyCompaction }: Parts<'emergencyCompaction'>): Interceptor {
  return (_service, { path }) =>
    emergencyCompaction !== undefined && WRITES.has(path) ? () => emergencyCompaction.waitForRoom() : undefined;
}

/**
 * Rejects a write before it is proposed if the disk of this member is full, or its database exceeds its quota.
 * @param cost  estimated bytes that the request adds
 * @throws ServerError NoSpace
 */
export function checkQuota(member: Parts<'autopilot' | 'quota'>, cost: number): void {
  if (cost === 0) return;
  if (member.quota.isDiskFull()) throw new ServerError('NoSpace');
  if (member.quota.admits(cost)) return;
  member.autopilot.notify({ hasRefusedWrite: true });
  throw new ServerError('NoSpace');
}
