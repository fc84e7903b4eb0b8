import {
  compareMinorVersions,
  type Downgrade,
  formatClusterVersion,
  type MinorVersion,
  NO_DOWNGRADE,
  parseMinorVersion,
} from '@kontiki/cluster';
import type { Clock, Logger } from '@kontiki/std';
import { PeriodicLeaderTask } from '../consensus/periodic-leader-task.js';
import { isOneMinorBelow } from './downgrades.js';

/** Cluster version until all members have reported theirs. Members of every version support it. */
const MIN_CLUSTER_VERSION = '3.0.0';

const EVERY_MS = 4000;

/** The replicated version of the cluster. */
export interface AgreedVersion {
  /** `undefined` in a new cluster. */
  readonly clusterVersion: string | undefined;
  readonly downgrade: Downgrade;
}

/** The server version of each member; `undefined` for a member that did not respond. */
export type ServerVersions = readonly (MinorVersion | undefined)[];

/**
 * The cluster version to set; `undefined` if the current one is right.
 *
 * It is the lowest server version, once all members have responded. A member that restarts with an older version does
 * not lower it; only a downgrade does, immediately, so that older members can join. The major version never changes.
 */
export function nextClusterVersion(
  { clusterVersion, downgrade }: AgreedVersion,
  members: ServerVersions,
): string | undefined {
  const lowest = lowestOf(members);
  const current = clusterVersion === undefined ? undefined : parseMinorVersion(clusterVersion);
  if (current === undefined) return lowest === undefined ? MIN_CLUSTER_VERSION : formatClusterVersion(lowest);
  if (lowest === undefined) return undefined;
  if (downgrade.enabled) {
    const target = parseMinorVersion(downgrade.targetVersion);
    const isNext = target !== undefined && isOneMinorBelow(target, current) && isOneMinorBelow(target, lowest);
    return isNext ? formatClusterVersion(target) : undefined;
  }
  return lowest.major === current.major && lowest.minor > current.minor ? formatClusterVersion(lowest) : undefined;
}

/** Whether every member has the target version of the downgrade. */
export function isDowngraded({ enabled, targetVersion }: Downgrade, members: ServerVersions): boolean {
  const target = parseMinorVersion(targetVersion);
  return (
    enabled &&
    target !== undefined &&
    members.every((version) => version !== undefined && compareMinorVersions(version, target) === 0)
  );
}

function lowestOf(members: ServerVersions): MinorVersion | undefined {
  const known = members.filter((version) => version !== undefined);
  return known.length < members.length ? undefined : known.sort(compareMinorVersions)[0];
}

export interface VersionMonitorOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Must settle. */
  versions(): Promise<ServerVersions>;
  agreed(): AgreedVersion;
  /** Both propose the change and reject if it is not applied. */
  setClusterVersion(version: string): Promise<unknown>;
  setDowngrade(downgrade: Downgrade): Promise<unknown>;
}

/** Leader task that sets the cluster version: when this member becomes the leader, and every 4 s. */
export function clusterVersionMonitor(options: VersionMonitorOptions): PeriodicLeaderTask {
  const { clock, logger, versions, agreed } = options;
  return new PeriodicLeaderTask({
    clock,
    logger,
    everyMs: EVERY_MS,
    atOnce: true,
    purpose: 'set the cluster version',
    async run(stillLeads) {
      const members = await versions();
      if (!stillLeads()) return;
      const version = nextClusterVersion(agreed(), members);
      if (version === undefined) return;
      logger.info('setting the cluster version', { from: agreed().clusterVersion ?? '', to: version });
      await options.setClusterVersion(version);
    },
  });
}

/** Leader task that completes a downgrade when every member has the target version. @param everyMs  0 to disable it */
export function downgradeMonitor(options: VersionMonitorOptions, everyMs: number): PeriodicLeaderTask {
  const { clock, logger, versions, agreed } = options;
  return new PeriodicLeaderTask({
    clock,
    logger,
    everyMs,
    purpose: 'end the downgrade',
    async run(stillLeads) {
      if (!agreed().downgrade.enabled) return;
      const members = await versions();
      const { downgrade } = agreed();
      if (!stillLeads() || !isDowngraded(downgrade, members)) return;
      logger.info('the cluster has been downgraded', { 'cluster-version': downgrade.targetVersion });
      await options.setDowngrade(NO_DOWNGRADE);
    },
  });
}
