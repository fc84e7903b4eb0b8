import { compareMinorVersions, type MinorVersion, OWN_MINOR_VERSION, parseMinorVersion } from './version.js';

export interface RunningCluster {
  /** The cluster version as reported by each member that responded; `not_decided` if it is not set yet. */
  readonly clusterVersions: readonly string[];
  readonly isDowngrading: boolean;
}

/**
 * Returns the reason why a server of this version cannot join a running cluster, or `undefined`.
 *
 * The cluster version is never higher than the version of a member. During a downgrade only servers of the target
 * version can join: the cluster version is one minor version above theirs until the leader has lowered it.
 */
export function incompatibilityOf(
  { clusterVersions, isDowngrading }: RunningCluster,
  own: MinorVersion = OWN_MINOR_VERSION,
): string | undefined {
  const known = clusterVersions.flatMap((text) => {
    const version = parseMinorVersion(text);
    return version === undefined ? [] : [{ text, version }];
  });
  if (known.length === 0) return 'no member that responded knows the version of the cluster';
  const newest = isDowngrading ? { major: own.major, minor: own.minor + 1 } : own;
  for (const { text, version } of known) {
    if (compareMinorVersions(version, newest) > 0) return `the cluster is at ${text}, newer than this program`;
    if (isDowngrading && compareMinorVersions(version, own) < 0) {
      return `the cluster is downgraded to ${text}, older than this program`;
    }
  }
  return undefined;
}
