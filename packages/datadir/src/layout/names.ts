/** What the database and the segments of the log are called in a format of the data directory. */
export interface Names {
  /** The first database, in `member/snap`. Others begin with it. */
  readonly database: string;
  readonly logSuffix: string;
}

/** Those of etcd, which format 1 had too. */
export const ETCD_NAMES: Names = { database: 'db', logSuffix: '.wal' };

/** etcd ignores both. It takes the segments for a sign that the directory has a member, because they end with `.wal`. */
export const NAMES: Names = { database: 'kontiki-db', logSuffix: '.kontiki.wal' };

/** A file in `member/snap` during an upgrade or a rollback. While it exists, files with both sets of names belong together. */
export const UPGRADE_MARK = 'kontiki-upgrade';

/** A folder in `member/snap` with what `kontikictl repair` has set aside. It lets a start build a missing database from the log. */
export const BEFORE_REPAIR = 'before-repair';

/** Whether this is a segment of a log with these names. */
export function isSegmentName(name: string, { logSuffix }: Names): boolean {
  return /^[0-9a-f]{16}-[0-9a-f]{16}(.*)$/.exec(name)?.[1] === logSuffix;
}

/** A file in a separate log directory while a restore writes it. No log has so many segments. */
export const UNFINISHED_LOG_MARK: string = `${'f'.repeat(16)}-${'0'.repeat(16)}.wal`;

/** The folders in `member/snap` and beside the log in which a conversion from etcd works. */
export const STAGING = { snap: 'etcd-db.tmp', wal: 'etcd.tmp' } as const;

/** Whether an interrupted restore left this name in a data directory. Earlier releases chose a random middle part. */
export function isRestoreLeftover(name: string): boolean {
  return /^member\.[^.]+\.tmp$/.test(name);
}
