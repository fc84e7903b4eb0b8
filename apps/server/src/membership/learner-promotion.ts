import { hexId, type Member, type Membership } from '@kontiki/cluster';
import type { Clock, Logger } from '@kontiki/std';
import type { LeaderTask } from '../consensus/leader-tasks.js';
import { PeriodicLeaderTask } from '../consensus/periodic-leader-task.js';
import { ServerError } from '../errors.js';

export interface LearnerPromotionOptions {
  /** Time for which a learner must have kept up; 0 disables the task. */
  readonly afterMs: number;
  /** Whether the operator has set `afterMs`, and so asked for the promotion of every learner. */
  readonly isExplicit: boolean;
  readonly membership: Pick<Membership, 'list' | 'voters' | 'rebuilds'>;
  /** Whether the learner has started, keeps up with the log, is not in trouble, and is no read replica. Must not reject. */
  isReady(id: bigint): Promise<boolean>;
  promote(id: bigint): Promise<unknown>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const INTERVAL_MS = 1000;
/** No tool is about to promote a rebuilt voter, and the cluster survives one failure less until it votes. */
const REBUILT_AFTER_MS = 5000;

/**
 * Leader task that makes learners voters once they have kept up for some time. That is long enough for whatever
 * promotes them itself, as tools for etcd do.
 *
 * A learner may be meant to stay one, such as a standby at another site. Unless somebody has asked for its promotion,
 * it gets its vote only if the cluster then survives more failures.
 */
export function learnerPromotion(options: LearnerPromotionOptions): LeaderTask {
  const { afterMs, isExplicit, membership, isReady, promote, clock, logger } = options;
  /** Since when each learner has kept up, in monotonic milliseconds. */
  let readySince = new Map<bigint, number>();
  const isWanted = ({ isLearner, autoPromote }: Member): boolean =>
    isLearner && (isExplicit || autoPromote === true || membership.voters().length % 2 === 0);
  const waitMsOf = (id: bigint): number =>
    !isExplicit && membership.rebuilds().some(({ replacementId, isVoter }) => replacementId === id && isVoter)
      ? REBUILT_AFTER_MS
      : afterMs;

  const task = new PeriodicLeaderTask({
    clock,
    logger,
    everyMs: afterMs === 0 ? 0 : INTERVAL_MS,
    purpose: 'promote a learner',
    async run(stillLeads) {
      const learners = membership.list().filter(isWanted);
      const areReady = await Promise.all(learners.map(({ id }) => isReady(id)));
      if (!stillLeads()) return;
      const nowMs = clock.monotonic();
      const ready = learners.filter((_, i) => areReady[i]);
      readySince = new Map(ready.map(({ id }) => [id, readySince.get(id) ?? nowMs]));
      // One in each round, because a promotion changes which others are wanted.
      const due = ready.find((each) => isWanted(each) && nowMs - readySince.get(each.id)! >= waitMsOf(each.id));
      if (due === undefined) return;
      const { id, name } = due;
      try {
        await promote(id);
        logger.info('promoted a learner that has caught up', { 'member-id': hexId(id), name });
      } catch (error) {
        // Not now: it fell behind, or the cluster would be less available. The time starts again.
        if (!(error instanceof ServerError)) throw error;
        readySince.delete(id);
        logger.info('a learner cannot be promoted yet', { 'member-id': hexId(id), reason: error.message });
      }
    },
  });
  return {
    start() {
      // Nothing is known about the time in which another member has led.
      readySince.clear();
      task.start();
    },
    stop: () => task.stop(),
  };
}
