import { raisedRevision } from '@kontiki/datadir/offline';
import { BackupError } from '../errors.js';
import { BUMP_STEP, bumpAbove } from './bump-step.js';
import type { RestorePoint } from './restore-point.js';

/**
 * What a recovery that one machine decides adds to `revision`. The result is well beyond `highest`, the last revision that
 * is known to have been used, and follows the clock, which covers those that nothing has recorded.
 */
export function recoveryBump(revision: number, highest: number, nowMs: number): number {
  return Math.max(bumpAbove(revision, highest), raisedRevision(revision, nowMs) - revision);
}

/**
 * What a restore adds to the revision if no flag says so. The backup may go on between the restores of two members, and see the cluster
 * that the first ones have formed. So one of several members gets the first step or none.
 * @throws BackupError `UNKNOWN_POINT`
 */
export function defaultBump({ revision, bumpRevision }: RestorePoint, isOneOfSeveral: boolean, nowMs: number): number {
  const decided = Math.max(bumpRevision, recoveryBump(revision, 0, nowMs));
  if (!isOneOfSeveral) return decided;
  if (bumpRevision === BUMP_STEP) return bumpRevision;
  throw new BackupError(
    'UNKNOWN_POINT',
    `the backup has seen a cluster far beyond revision ${revision}, such as a restored one, and all members need the same ` +
      `--bump-revision. To restore all members anew, give each --bump-revision ${decided}. If others were restored ` +
      'before this one, give the flags that their restore has printed',
  );
}
