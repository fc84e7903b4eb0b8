import { CORRUPT } from '@kontiki/cluster';
import { readCorruptionMark, setCorruptionMark } from '@kontiki/datadir';
import type { CorruptionCheck } from '../maintenance/corruption-check.js';
import { CorruptionGuard } from '../maintenance/corruption-guard.js';
import type { Parts } from '../member-parts.js';
import type { MemberStorage } from './open-storage.js';
import type { StartContext } from './start-context.js';

const INTERVAL_MS = 1000;

/** Makes the trouble `corruption` last beyond a restart. */
export async function keepCorruptionMark(context: StartContext, { dataDir }: MemberStorage): Promise<void> {
  const { trouble, dependencies, onStop } = context;
  const { fileSystem, logger } = dependencies;
  const reason = await readCorruptionMark(fileSystem, dataDir.snap);
  if (reason !== undefined) trouble.begin('corruption', reason);
  let saved = Promise.resolve();
  let isStopped = false;
  const save = (): void => {
    if (isStopped) return;
    saved = saved
      .then(() => setCorruptionMark(fileSystem, dataDir.snap, trouble.reasonOf('corruption')))
      .catch((error: unknown) => {
        logger('storage/database').warn('cannot record whether the data is corrupt', { error: String(error) });
      });
  };
  if (trouble.has('corruption')) save();
  trouble.onChange((kind) => kind === 'corruption' && save());
  onStop(() => {
    isStopped = true;
    return saved;
  });
}

/** Acts on corrupt data of this member until it stops. */
export function guardData(
  context: StartContext,
  member: Parts<'consensus' | 'alarms' | 'clusterTrouble'>,
  checks: CorruptionCheck,
): void {
  const { options, dependencies, trouble, onStop } = context;
  const { clock, logger } = dependencies;
  const { consensus, alarms } = member;
  const { memberId } = consensus;
  const guard = new CorruptionGuard({
    trouble,
    isVoter: () => consensus.isVoter,
    majority: () => member.clusterTrouble.majority('corruption'),
    isSound: () => checks.isSound(),
    hasAlarm: () => alarms.hasOf(memberId, CORRUPT),
    setAlarm: (isActive) =>
      isActive ? consensus.raiseAlarm(memberId, CORRUPT) : consensus.endAlarm(memberId, CORRUPT),
    keepsAlarm: options.tuning.corruptCheckIntervalMs > 0 || options.tuning.compactHashCheck,
    clock,
    logger: logger('node/corruption-check'),
  });
  const timer = clock.every(INTERVAL_MS, () => void guard.check());
  onStop(async () => timer.cancel());
}
