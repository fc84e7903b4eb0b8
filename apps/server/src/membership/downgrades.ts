import {
  type Downgrade,
  formatClusterVersion,
  type Membership,
  type MinorVersion,
  parseMinorVersion,
  shortVersion,
} from '@kontiki/cluster';
import { ServerError } from '../errors.js';

export interface DowngradingMember {
  readonly membership: Pick<Membership, 'clusterVersion' | 'downgrade'>;
  /** Resolves when every write acknowledged before this call is applied on this member. */
  readBarrier(): Promise<void>;
  /** Proposes the change. */
  setDowngrade(downgrade: Downgrade): Promise<unknown>;
}

/**
 * Downgrades of the cluster to the previous minor version. While one is enabled, the cluster version is the target
 * version, and an operator replaces the members one at a time by older ones. All methods return the cluster version, as
 * `3.7`.
 */
export class Downgrades {
  readonly #member: DowngradingMember;

  constructor(member: DowngradingMember) {
    this.#member = member;
  }

  /**
   * Checks whether the cluster can be downgraded.
   * @param target  `3.6` or `3.6.0`
   * @throws ServerError WrongDowngradeVersionFormat, ClusterVersionUnavailable, InvalidDowngradeTargetVersion,
   *   DowngradeInProcess
   */
  async validate(target: string): Promise<string> {
    await this.#check(parseTarget(target));
    return this.#clusterVersion();
  }

  /** @throws as {@link validate} */
  async enable(target: string): Promise<string> {
    const version = parseTarget(target);
    await this.#check(version);
    await this.#member.setDowngrade({ enabled: true, targetVersion: formatClusterVersion(version) });
    return this.#clusterVersion();
  }

  /** Does nothing if no downgrade is enabled, as in etcd. @throws ServerError ClusterVersionUnavailable */
  async cancel(): Promise<string> {
    await this.#member.readBarrier();
    if (this.#member.membership.downgrade.enabled) {
      await this.#member.setDowngrade({ enabled: false, targetVersion: '' });
    }
    return this.#clusterVersion();
  }

  async #check(target: MinorVersion): Promise<void> {
    // Checked first: a cluster without a version may have no leader, and the read barrier would wait for one.
    this.#clusterVersion();
    await this.#member.readBarrier();
    const { clusterVersion, downgrade } = this.#member.membership;
    if (!isOneMinorBelow(target, parseMinorVersion(clusterVersion!)!)) {
      throw new ServerError('InvalidDowngradeTargetVersion');
    }
    if (downgrade.enabled) throw new ServerError('DowngradeInProcess');
  }

  #clusterVersion(): string {
    const { clusterVersion } = this.#member.membership;
    if (clusterVersion === undefined) throw new ServerError('ClusterVersionUnavailable');
    return shortVersion(clusterVersion);
  }
}

/** Whether `target` is the minor version before `version`, of the same major version. */
export function isOneMinorBelow(target: MinorVersion, version: MinorVersion): boolean {
  return target.major === version.major && target.minor === version.minor - 1;
}

function parseTarget(text: string): MinorVersion {
  const version = parseMinorVersion(text) ?? parseMinorVersion(`${text}.0`);
  if (version === undefined) throw new ServerError('WrongDowngradeVersionFormat');
  return version;
}
