import { BackupError } from '../errors.js';
import { BUMP_STEP } from './bump-step.js';
import { recoveryBump } from './recovery-bump.js';
import type { RestorePoint } from './restore-point.js';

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
