import { ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';
import { lackOfMemory } from './errors.js';

/**
 * Rejects a write before it is proposed if the disk or the memory of this member is full, or its database exceeds its quota.
 * @param cost  estimated bytes that the request adds
 * @param needsMemory  false for a request that is served at the memory budget, too
 * @throws ServerError NoSpace, RpcError ResourceExhausted
 */
export function checkQuota(member: Parts<'autopilot' | 'quota' | 'memory'>, cost: number, needsMemory = true): void {
  if (cost === 0) return;
  if (member.quota.isDiskFull()) throw new ServerError('NoSpace');
  if (needsMemory && member.memory?.admits('growth') === false) throw lackOfMemory();
  if (member.quota.admits(cost)) return;
  member.autopilot.notify({ hasRefusedWrite: true });
  throw new ServerError('NoSpace');
}
