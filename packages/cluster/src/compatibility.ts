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

/** Older members of etcd crash on the entry with which a member publishes its name, also at every later start. */
export const MIN_PEER_VERSION = '3.5.0';

/** What a member reports about itself and its cluster. */
export interface PeerVersions {
  readonly server: string;
  readonly cluster: string;
}

/** Finds a version that shows a member older than {@link MIN_PEER_VERSION}, also one that has not responded. */
export function findUnsupportedVersion(peers: readonly PeerVersions[]): string | undefined {
  const oldest = parseMinorVersion(MIN_PEER_VERSION)!;
  // A new cluster of any release is at 3.0.0 until all its members have started.
  const clusters = peers.map(({ cluster }) => cluster).filter((cluster) => cluster !== '3.0.0');
  return [...peers.map(({ server }) => server), ...clusters].find(
    (text) => compareMinorVersions(parseMinorVersion(text) ?? oldest, oldest) < 0,
  );
}
