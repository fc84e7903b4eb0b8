import { raisedRevision } from '@kontiki/datadir/offline';
import { bumpAbove } from './bump-step.js';

/**
 * What a recovery that one machine decides adds to `revision`. The result is well beyond `highest`, the last revision that
 * is known to have been used, and follows the clock, which covers those that nothing has recorded.
 */
export function recoveryBump(revision: number, highest: number, nowMs: number): number {
  return Math.max(bumpAbove(revision, highest), raisedRevision(revision, nowMs) - revision);
}
