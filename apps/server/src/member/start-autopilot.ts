import { NOSPACE } from '@kontiki/cluster';
import { Autopilot } from '../autopilot/autopilot.js';
import type { Patience } from '../autopilot/facts.js';
import type { AutopilotParts } from '../autopilot/gatherer.js';
import { SpaceMonitor } from '../maintenance/space-monitor.js';
import type { MemberDependencies } from './context/dependencies.js';
import type { StartContext } from './context/start-context.js';

type Parts = Omit<AutopilotParts, keyof MemberDependencies | 'disk' | 'settings'>;

function patienceOf(electionMs: number): Patience {
  const steadyMs = 10 * electionMs;
  return { steadyMs, maxSteadyMs: Math.max(steadyMs, 30 * 60_000), afterMoveMs: 10 * 60_000 };
}

export function startAutopilot(
  { options, dependencies, sharedClock: clock, onStop }: StartContext,
  parts: Parts,
): Autopilot {
  const { fileSystem, waitingFiles } = dependencies;
  const { consensus, alarms, database, quota, trouble } = parts;
  const { electionMs, heartbeatMs, dataDirectory, walDirectory = dataDirectory } = options.member;
  const { recoversFromNoSpace = false, promoteLearnersAfterMs = 0, promotesAllLearners = false } = options.clustering;
  const keepsCorruptAlarm = options.tuning.corruptCheckIntervalMs > 0 || options.tuning.compactHashCheck;
  const settings = {
    ...{ electionMs, recoversFromNoSpace, keepsCorruptAlarm, promoteLearnersAfterMs, promotesAllLearners },
    priority: parts.candidacies.priority,
    patience: dependencies.limits?.patience ?? patienceOf(electionMs),
  };
  const isOverOwnQuota = (): boolean => consensus.isLearner && database.sizeBytes() >= (quota.limitBytes ?? Infinity);
  const ports = { fileSystem, directories: [dataDirectory, walDirectory], quota, trouble, isOverOwnQuota };
  const disk = new SpaceMonitor(ports, alarms.hasOf(consensus.memberId, NOSPACE));
  const measuring = clock.every(1000, () => void disk.check());
  waitingFiles?.onFull(() => void disk.check());
  onStop(async () => measuring.cancel());
  const readsWaitForDisks = options.featureGates.get('FollowerCommit') === true;
  const autopilot = new Autopilot({ ...dependencies, ...parts, clock, disk, settings, readsWaitForDisks }, heartbeatMs);
  onStop(async () => autopilot.stop());
  return autopilot;
}
