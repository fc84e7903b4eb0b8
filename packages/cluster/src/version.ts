/**
 * The etcd version that this server is compatible with. `Status`, `/version` and the version metric report it, because
 * clients such as Kubernetes enable features by it.
 */
export const ETCD_VERSION = '3.7.5';

/** Reported before a leader has set the cluster version. */
export const CLUSTER_VERSION_UNDECIDED = 'not_decided';

/** Kontiki's own version. A test checks that it is equal to that in package.json. */
export const KONTIKI_VERSION = '0.8.0';

/** A version without its patch level, which has no influence on compatibility. */
export interface MinorVersion {
  readonly major: number;
  readonly minor: number;
}

/** Parses `3.7.5` or `3.7.5-rc.1+build`; `undefined` if the text is not a version. */
export function parseMinorVersion(text: string): MinorVersion | undefined {
  const match = /^(\d{1,9})\.(\d{1,9})\.\d+(?:[-+].*)?$/.exec(text);
  return match === null ? undefined : { major: Number(match[1]), minor: Number(match[2]) };
}

/** @returns a negative number if `a` is older */
export function compareMinorVersions(a: MinorVersion, b: MinorVersion): number {
  return a.major - b.major || a.minor - b.minor;
}

/** Formats a cluster version as it is stored: `3.7.0`. */
export function formatClusterVersion({ major, minor }: MinorVersion): string {
  return `${major}.${minor}.0`;
}

/** Formats a cluster version as clients see it: `3.7` for `3.7.0`. */
export function shortVersion(clusterVersion: string): string {
  return clusterVersion.split('.').slice(0, 2).join('.');
}

/** The highest cluster version that this server supports. */
export const OWN_MINOR_VERSION: MinorVersion = parseMinorVersion(ETCD_VERSION)!;

/** The oldest supported storage version. etcd 3.6 was the first to store one. */
const FIRST_STORAGE_VERSION: MinorVersion = { major: 3, minor: 6 };

/**
 * The storage version to use with a cluster version. It is not the server's own version, so that older servers can open
 * the database until the cluster version rises, and again after a downgrade.
 */
export function storageVersionOf(clusterVersion: string | undefined): string {
  const cluster = clusterVersion === undefined ? undefined : parseMinorVersion(clusterVersion);
  const isOlder = cluster === undefined || compareMinorVersions(cluster, FIRST_STORAGE_VERSION) < 0;
  return formatClusterVersion(isOlder ? FIRST_STORAGE_VERSION : cluster);
}

/** Whether this server can open a database with that storage version. */
export function isReadableStorageVersion(text: string): boolean {
  const version = parseMinorVersion(text);
  return (
    version !== undefined &&
    compareMinorVersions(version, FIRST_STORAGE_VERSION) >= 0 &&
    compareMinorVersions(version, OWN_MINOR_VERSION) <= 0
  );
}

/** The cluster version is higher than the version of this server, so the member must stop. */
export class ClusterTooNewError extends Error {
  override readonly name = 'ClusterTooNewError';

  constructor(clusterVersion: string) {
    super(
      `invalid downgrade; server version is lower than determined cluster version: this program is ${ETCD_VERSION}, ` +
        `the cluster is at ${shortVersion(clusterVersion)}. Start a newer program on this data`,
    );
  }
}

/**
 * Checks that this server supports a cluster version.
 * @throws ClusterTooNewError
 */
export function checkClusterVersion(clusterVersion: string): void {
  const cluster = parseMinorVersion(clusterVersion);
  if (cluster !== undefined && compareMinorVersions(cluster, OWN_MINOR_VERSION) > 0) {
    throw new ClusterTooNewError(clusterVersion);
  }
}
