import { NOSPACE } from '@kontiki/cluster';
import { SpaceGuard } from '../maintenance/space-guard.js';
import { SpaceMonitor } from '../maintenance/space-monitor.js';
import type { Parts } from '../member-parts.js';
import type { StartContext } from './start-context.js';

const INTERVAL_MS = 1000;

/** Watches the space of this member until it stops. */
export function guardSpace(
  { options, dependencies, trouble, onStop }: StartContext,
  member: Parts<'consensus' | 'alarms' | 'database' | 'quota' | 'clusterTrouble'>,
): void {
  const { clock, logger, fileSystem, waitingFiles } = dependencies;
  const { consensus, alarms, database, quota } = member;
  const { memberId } = consensus;
  const { dataDirectory, walDirectory = dataDirectory } = options.member;
  const availableIn = async (directory: string): Promise<number> =>
    (await fileSystem.availableBytes?.(directory)) ?? Number.POSITIVE_INFINITY;
  const hasAlarm = (): boolean => alarms.hasOf(memberId, NOSPACE);
  const disk = new SpaceMonitor(
    {
      // The log may have a disk of its own.
      availableBytes: async () => Math.min(await availableIn(dataDirectory), await availableIn(walDirectory)),
      isWaiting: () => waitingFiles?.isFull === true,
      isOverOwnQuota: () =>
        consensus.isLearner && database.sizeBytes() >= (quota.limitBytes ?? Number.POSITIVE_INFINITY),
      trouble,
    },
    hasAlarm(),
  );
  const guard = new SpaceGuard({
    quotaBytes: quota.limitBytes,
    sizeBytes: () => database.sizeBytes(),
    sizeInUseBytes: () => database.sizeInUseBytes(),
    disk,
    isVoter: () => consensus.isVoter,
    majority: () => member.clusterTrouble.majority('low_space'),
    hasAlarm,
    setAlarm: (isActive) =>
      isActive ? consensus.raiseAlarm(memberId, NOSPACE) : consensus.endAlarm(memberId, NOSPACE),
    defragment: () => quota.unlessDiskFull(() => database.defragment()),
    logger: logger('cluster/space'),
  });
  const check = async (): Promise<void> => {
    await disk.check();
    if (options.clustering.recoversFromNoSpace) await guard.check();
  };
  const timer = clock.every(INTERVAL_MS, () => void check());
  waitingFiles?.onFull(() => void check());
  onStop(async () => timer.cancel());
}
