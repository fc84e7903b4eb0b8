import { ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';

/**
 * Rejects a write before it is proposed if the disk of this member is full, or its database exceeds its quota.
 * @param cost  estimated bytes that the request adds
 * @throws ServerError NoSpace
 */
export function checkSpace(member: Parts<'autopilot' | 'quota'>, cost: number): void {
  if (cost === 0) return;
  if (member.quota.isDiskFull()) throw new ServerError('NoSpace');
  if (member.quota.admits(cost)) return;
  member.autopilot.notify({ hasRefusedWrite: true });
  throw new ServerError('NoSpace');
}
