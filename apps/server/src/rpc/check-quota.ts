import type { Node } from '../consensus/node.js';
import { ServerError } from '../errors.js';

/**
 * Rejects a write before it is proposed if the disk of this member is full, or its database exceeds its quota.
 * @param cost  estimated bytes that the request adds
 * @throws ServerError NoSpace
 */
export function checkQuota(node: Node, cost: number): void {
  if (cost === 0) return;
  if (node.quota.isDiskFull()) throw new ServerError('NoSpace');
  if (node.quota.admits(cost)) return;
  node.onOverQuota();
  throw new ServerError('NoSpace');
}
