/*
 * What an interrupted restore or conversion leaves. It shows that a directory is meant to have data, so it must not serve an empty store.
 */
import type { FileSystem } from '@kontiki/std';
import { DataDirError, type DataDirPaths, listIfExists, UnusableFilesError } from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { hasEtcdDatabase } from '../layout/etcd-database.js';
import { isRestoreLeftover, isSegmentName, NAMES } from '../layout/names.js';
import { listEtcdSegments } from '../layout/placeholder.js';

/** What a conversion, or the start on a copy, writes and keeps in `member/snap` and beside the log. */
const OF_CONVERSION = /^(etcd(-db\.tmp|\.tmp)|(etcd|replaced)(-\d+)?)$/;
/** What the conversion of earlier releases wrote and kept beside `member`. */
const OF_EARLIER_CONVERSION = /^member\.(tmp|new(\.removed\.tmp)?|etcd(-\d+)?)$/;

/**
 * Checks that a directory without a log may found a new cluster.
 * @throws DataDirError if it has the leftover of a restore or conversion
 */
export async function checkNoLeftover(fileSystem: FileSystem, { root, snap, wal }: DataDirPaths): Promise<void> {
  const restore = (await listIfExists(fileSystem, root)).find(isRestoreLeftover);
  if (restore !== undefined) {
    throw new DataDirError(
      `${root}/${restore} is left from a restore that did not finish, so no empty cluster is founded here. Run the ` +
        'restore again; or remove that directory, if the cluster is to begin without data',
    );
  }
  for (const [directory, pattern] of [
    [root, OF_EARLIER_CONVERSION],
    [snap, OF_CONVERSION],
    [wal, OF_CONVERSION],
  ] as const) {
    const name = (await listIfExists(fileSystem, directory)).find((one) => pattern.test(one));
    if (name === undefined) continue;
    throw new DataDirError(
      `${directory}/${name} is left from the conversion of a member whose data is missing now, so no empty cluster is ` +
        'founded here. Put the data back or restore a backup; or remove that directory, if the cluster is to begin without data',
    );
  }
}

/**
 * etcd founds an empty cluster where it sees no log: if that was removed, or its `--wal-dir` was forgotten. Such files have the ids of the
 * member, and must not take the place of Kontiki's database. A copy that is put back leaves Kontiki's log, and adds none elsewhere.
 * @throws DataDirError
 */
export async function checkNotFoundedBeside(fileSystem: FileSystem, { root, snap, wal }: DataDirPaths): Promise<void> {
  if (!(await hasEtcdDatabase(fileSystem, snap))) return;
  const own = (await fileSystem.list(snap)).find((name) => isDatabaseName(name));
  const hasEtcdLog = async (directory: string): Promise<boolean> =>
    (await listEtcdSegments(fileSystem, directory)).segments.length > 0;
  const etcdLog = (await hasEtcdLog(wal)) ? wal : `${root}/member/wal`;
  if (own === undefined || !(await hasEtcdLog(etcdLog))) return;
  if ((await fileSystem.list(etcdLog)).some((name) => isSegmentName(name, NAMES))) return;
  throw new UnusableFilesError(
    `${snap}/db and the log in ${etcdLog} are of etcd, which may have started without data beside the database ${snap}/${own}`,
    `To go on with the data of Kontiki, move those files of etcd away; to go on with etcd's, move ${own} away`,
  );
}
