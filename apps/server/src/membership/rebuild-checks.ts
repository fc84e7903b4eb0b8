import { hexId, isRunning, isStarted, type Member, type Membership } from '@kontiki/cluster';
import { quorum } from './reconfiguration.js';

/** A rebuild was not begun. The message names the cause and the remedy. */
export class RebuildRefusedError extends Error {
  override readonly name = 'RebuildRefusedError';

  /** @param isTransient  whether the cause may end by itself within seconds */
  constructor(
    reason: string,
    readonly isTransient: boolean = false,
  ) {
    super(`${reason}. Nothing was changed`);
  }
}

/** Whether a voter has been connected for some seconds, and is not in trouble. */
export type IsHealthy = (id: bigint) => boolean;

/** With fewer, the data would have a single copy during the rebuild. */
const MIN_VOTERS = 3;

/**
 * Checks what the cluster needs for every step of a rebuild.
 * @throws RebuildRefusedError
 */
export function checkRebuild(target: Member, membership: Membership, isHealthy: IsHealthy): void {
  if (membership.downgrade.enabled) {
    throw new RebuildRefusedError(
      'a downgrade is enabled, so a member of this version could not join: complete it, or run "downgrade cancel"',
    );
  }
  const other = membership
    .rebuilds()
    .find((rebuild) => rebuild.isVoter && isRunning(rebuild) && rebuild.replacementId !== target.id);
  if (other !== undefined) {
    throw new RebuildRefusedError(
      `the rebuild of ${JSON.stringify(other.name)} has not ended: wait for it, ` +
        `or give it up with "member remove ${hexId(other.replacementId)}"`,
    );
  }
  if (target.isLearner) return;
  const voters = membership.voters();
  if (voters.length < MIN_VOTERS) {
    throw new RebuildRefusedError('a member can be rebuilt only if at least two other voters have the data');
  }
  const missing = missingForNewVoter(
    voters.filter(({ id }) => id !== target.id),
    isHealthy,
  );
  if (missing.length === 0) return;
  throw new RebuildRefusedError(
    'unhealthy cluster: the other voters must be a majority while the member is rebuilt, but ' +
      `${missing.map(({ id }) => hexId(id)).join(', ')} cannot be counted on. See "endpoint health --cluster"`,
    true,
  );
}

/** @returns nothing if the healthy voters stay a majority beside a new one without data; else those that are in the way */
export function missingForNewVoter(voters: readonly Member[], isHealthy: IsHealthy): readonly Member[] {
  const unhealthy = voters.filter((voter) => !isStarted(voter) || !isHealthy(voter.id));
  if (voters.length - unhealthy.length >= quorum(voters.length + 1)) return [];
  return unhealthy.length > 0 ? unhealthy : voters;
}
