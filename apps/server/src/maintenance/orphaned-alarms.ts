import { type Alarms, hexId, type Membership, NOSPACE } from '@kontiki/cluster';
import type { rpc } from '@kontiki/proto';
import type { Clock, Logger } from '@kontiki/std';
import type { Quota } from '../apply/quota.js';
import type { Consensus } from '../consensus/consensus.js';
import type { LeaderTask } from '../consensus/leader-tasks.js';
import { PeriodicLeaderTask } from '../consensus/periodic-leader-task.js';
import type { Database } from '../storage/database.js';
import type { ClusterTrouble } from './cluster-trouble.js';
import { isClearlyBelowQuota } from './space-guard.js';

export interface OrphanedAlarmsOptions {
  readonly consensus: Pick<Consensus, 'endAlarm'>;
  readonly alarms: Alarms;
  readonly membership: Membership;
  readonly clusterTrouble: ClusterTrouble;
  readonly database: Database;
  readonly quota: Quota;
  /** Whether the log of a member follows that of the leader. */
  keepsUp(id: bigint): Promise<boolean>;
  /** `--nospace-recovery`. */
  readonly recoversFromNoSpace: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
}

const INTERVAL_MS = 1000;

/**
 * Ends alarms that their member cannot end itself: all of a removed member, and, while a majority has space, NOSPACE of
 * one that does not respond, cannot follow the log, or is low on space and may not reach those that have some. If that
 * one still has a reason, it raises the alarm again.
 */
export function orphanedAlarms(options: OrphanedAlarmsOptions): LeaderTask {
  const { consensus, alarms, membership, clusterTrouble, database, quota, recoversFromNoSpace, clock, logger } =
    options;
  const reasonToEnd = async ({ memberID, alarm }: rpc.AlarmMember): Promise<string | undefined> => {
    if (membership.isRemoved(memberID)) return 'the member was removed';
    // An id that never was a member's is an operator's choice.
    if (alarm !== NOSPACE || !recoversFromNoSpace || membership.member(memberID) === undefined) return undefined;
    if (!isClearlyBelowQuota(database.sizeBytes(), quota.limitBytes)) return undefined;
    const kinds = await clusterTrouble.of(memberID);
    const canDecide = kinds !== undefined && !kinds.includes('disk_stall') && !kinds.includes('low_space');
    if (canDecide && (await options.keepsUp(memberID))) return undefined;
    const hasSpace = (await clusterTrouble.majority('low_space')) === 'healthy';
    return hasSpace ? 'a majority of the voters has space' : undefined;
  };
  return new PeriodicLeaderTask({
    clock,
    logger,
    everyMs: INTERVAL_MS,
    purpose: 'end the alarm of another member',
    async run(stillLeads) {
      for (const active of alarms.list(0)) {
        const reason = await reasonToEnd(active);
        if (!stillLeads()) return;
        if (reason === undefined) continue;
        logger.info('ending an alarm that its member cannot end', { 'member-id': hexId(active.memberID), reason });
        await consensus.endAlarm(active.memberID, active.alarm);
      }
    },
  });
}
