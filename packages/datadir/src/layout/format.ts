/*
 * Whose files a data directory has. After a copy was put back over it there may be those of two programs, or of two formats:
 *
 *              database              log
 *   etcd       the file `db`         `….wal`
 *   format 1   `db/`, `db-…/`        `….wal`
 *   format 2   `kontiki-db…/`        `….kontiki.wal`
 *
 * A start leaves no database of the first two kinds in place. So one that is there has been in use since, or is of a copy that was put back,
 * and it is the valid one, unless the files of format 2 were put there after it, or its copy has left the placeholder (`placeholder.ts`).
 * The others are set aside and never removed.
 */
import { assert, type FileSystem, type Logger } from '@kontiki/std';
import { arrivalOf, findLast, isWrittenBetween, type Parts } from './arrival.js';
import { DataDirError, type DataDirPaths, isFile, listIfExists } from './data-dir.js';
import { isDatabaseName, isUnfinishedName } from './database-dirs.js';
import { hasEtcdDatabase, isSnapshotFile } from './etcd-database.js';
import { freeName, moveAll } from './move-files.js';
import { ETCD_NAMES, isSegmentName, NAMES, type Names } from './names.js';
import { listEtcdSegments } from './placeholder.js';
import { REBUILD_OR_FORCE } from './remedies.js';

/** `upgrading`: some files have the names of format 1, others those of format 2. `format 2` may be empty. */
export type Format = 'etcd' | 'format 1' | 'upgrading' | 'format 2';

type Paths = Pick<DataDirPaths, 'snap' | 'wal'>;

/** A file in `member/snap`. While it exists, files with the names of both formats belong together. */
export const UPGRADE_MARK = 'kontiki-upgrade';
/** The folder, in `member/snap` and beside the log, for files that a copy has replaced. */
const REPLACED = 'replaced';

/** @throws DataDirError if the files leave open which are valid */
export async function findFormat(fileSystem: FileSystem, paths: Paths): Promise<Format> {
  const { snap, wal } = paths;
  if ((await findSuperseded(fileSystem, paths)) !== undefined) return 'format 2';
  if (await hasEtcdDatabase(fileSystem, snap)) return 'etcd';
  if (await fileSystem.exists(`${snap}/${UPGRADE_MARK}`)) return 'upgrading';
  const earlier = await filesOf(fileSystem, paths, ETCD_NAMES);
  if (earlier.databases.length > 0) return 'format 1';
  if (earlier.log.length === 0) return 'format 2';
  const current = await filesOf(fileSystem, paths, NAMES);
  if (current.databases.length + current.log.length === 0) return 'format 1';
  throw new DataDirError(
    `${snap}/db is missing or has no data, and ${wal}/${earlier.log[0]} is of etcd or an earlier release, beside files of this one. Nothing ` +
      'was changed. Put the copy back into an empty directory, or move the log away that is not to be used',
  );
}

/**
 * The files of etcd or of format 1, if a copy of format 2 was put over them, or they were only added to it.
 * @throws DataDirError if both are whole, and their times do not tell which came last
 */
async function findSuperseded(fileSystem: FileSystem, paths: Paths): Promise<Files | undefined> {
  const { snap, wal } = paths;
  const [earlier, current] = [await filesOf(fileSystem, paths, ETCD_NAMES), await filesOf(fileSystem, paths, NAMES)];
  if (current.log.length === 0 || current.databases.length === 0) return undefined;
  const isEtcd = await hasEtcdDatabase(fileSystem, snap);
  const placeholders = isEtcd ? (await listEtcdSegments(fileSystem, wal)).placeholders : [];
  const isLone = earlier.log.length === 0;
  if (isLone && placeholders.length === 0) return undefined;
  // etcd has founded a cluster without its `--wal-dir`: see `checkNotFoundedBeside`.
  const defaultWal = snap.replace(/snap$/, 'wal');
  if (isLone && (await listEtcdSegments(fileSystem, defaultWal)).segments.length > 0) return undefined;
  if (!isEtcd && (await fileSystem.exists(`${snap}/${UPGRADE_MARK}`))) return undefined;
  const other = isEtcd ? { ...earlier, databases: ['db', ...earlier.databases] } : earlier;
  const arrivals = ({ databases, log }: Files) =>
    Promise.all([arrivalOf(fileSystem, snap, databases), arrivalOf(fileSystem, wal, log)]);
  const sets = { current: await arrivals(current), earlier: await arrivals(other) };
  const last = findLast(sets);
  if (last === 'current') return other;
  // The placeholder may have overwritten the only segment of a database with another history, which this log must not continue.
  if (isLone) return (await isSnapshotFile(fileSystem, `${snap}/db`)) ? undefined : other;
  if (isWrittenBetween(sets, await arrivalOf(fileSystem, wal, placeholders))) return other;
  if (other.databases.length === 0 || (last === 'earlier' && placeholders.length === 0)) return undefined;
  if (placeholders.length > 0) {
    throw new DataDirError(
      `${snap}/db is of etcd, but the start of its log, ${wal}/${placeholders[0]}, is the placeholder of ` +
        'Kontiki: a copy has skipped that file, as "cp -n" does, or one of Kontiki has overwritten it. Nothing was changed. To go on ' +
        `with ${current.databases[0]}, move db* and the *.wal without "kontiki" in their names away; to go back to a copy, put it ` +
        'into an empty directory',
    );
  }
  const writtenAt = (parts: Parts): string =>
    `last written ${new Date(Math.max(...parts.map((times) => times?.modified ?? 0))).toISOString()}`;
  throw new DataDirError(
    `${snap} and ${wal} have a database and a log of ${isEtcd ? 'etcd' : 'an earlier release'} and also of this one, and their ` +
      `times do not tell which were put there last. Nothing was changed. To go on with ${other.databases[0]} (${writtenAt(sets.earlier)}), ` +
      `move ${NAMES.database}* and *${NAMES.logSuffix} away; to go on with ${current.databases[0]} (${writtenAt(sets.current)}), ` +
      'move db* and the other *.wal away',
  );
}

/**
 * Moves the files away over which a copy of format 2 was put, once that copy is known to be usable. Can be repeated after a crash at any
 * point. The directories must be locked.
 */
export async function setAsideSuperseded(
  paths: Paths,
  options: Omit<UpgradeOptions, 'allowMissingLog'>,
): Promise<void> {
  const superseded = await findSuperseded(options.fileSystem, paths);
  if (superseded === undefined) return;
  const snapshots = (await options.fileSystem.list(paths.snap)).filter((name) => /\.snap(\.db)?$/.test(name));
  // The database first: alone it would be taken for one that is to continue the log of format 2.
  await setAside(paths.snap, [...superseded.databases, ...superseded.unfinished, ...snapshots], options);
  await setAside(paths.wal, superseded.log, options);
}

/** The names of the files that are valid. */
export function namesIn(format: Format): Names {
  return format === 'format 2' || format === 'upgrading' ? NAMES : ETCD_NAMES;
}

export interface UpgradeOptions {
  readonly fileSystem: FileSystem;
  readonly logger: Logger;
  /** A database without a log is upgraded too, for `--force-new-cluster`. */
  readonly allowMissingLog: boolean;
}

/**
 * Gives the files of format 1 the names of format 2; their content stays. Can be repeated after a crash at any point. The directories must be
 * locked, and those of etcd converted.
 *
 * @throws DataDirError if the directory cannot be used; nothing has changed then
 */
export async function upgradeFormat(paths: Paths, options: UpgradeOptions): Promise<void> {
  const { fileSystem, logger } = options;
  const { snap, wal } = paths;
  const format = await findFormat(fileSystem, paths);
  assert(format !== 'etcd', 'a directory of etcd is converted first');
  if (format === 'format 2') return;
  const [earlier, current] = [await filesOf(fileSystem, paths, ETCD_NAMES), await filesOf(fileSystem, paths, NAMES)];
  if (earlier.log.length + current.log.length === 0 && !options.allowMissingLog) {
    // With a wrong --wal-dir the log would keep its names, and be taken for one of etcd later.
    throw missingLog(wal, `there is a database in ${snap}`);
  }
  if (format === 'format 1') {
    await setAside(snap, current.databases, options);
    // A log in a directory of its own may not have been part of the copy.
    if (earlier.log.length > 0) await setAside(wal, current.log, options);
    await (await fileSystem.open(`${snap}/${UPGRADE_MARK}`, 'create')).close();
  }
  await fileSystem.syncDirectory(snap);
  // The oldest first: an earlier release that is started meanwhile finds the end of its log, or none.
  for (const name of earlier.log) {
    await fileSystem.rename(`${wal}/${name}`, `${wal}/${name.replace(/\.wal$/, NAMES.logSuffix)}`);
    await fileSystem.syncDirectory(wal);
  }
  await fileSystem.syncDirectory(wal);
  for (const name of [...earlier.unfinished, ...earlier.databases.toReversed()]) {
    const renamed = NAMES.database + name.slice(ETCD_NAMES.database.length);
    if (await fileSystem.exists(`${snap}/${renamed}`)) await setAside(snap, [renamed], options);
    await fileSystem.rename(`${snap}/${name}`, `${snap}/${renamed}`);
  }
  await fileSystem.syncDirectory(snap);
  await fileSystem.remove(`${snap}/${UPGRADE_MARK}`);
  await fileSystem.syncDirectory(snap);
  logger.info('the data directory has format 2 now, which earlier releases refuse', { directory: snap });
}

/** @param finding  why the directory is not that of a new member */
export function missingLog(wal: string, finding: string): DataDirError {
  return new DataDirError(
    `${wal} has no log, but ${finding}: the log was removed or --wal-dir points elsewhere. Put it back if you can. ${REBUILD_OR_FORCE}`,
  );
}

interface Files {
  readonly databases: readonly string[];
  readonly unfinished: readonly string[];
  readonly log: readonly string[];
}

/** Without the file `db` of etcd. */
async function filesOf(fileSystem: FileSystem, { snap, wal }: Paths, names: Names): Promise<Files> {
  const hasFile = await isFile(fileSystem, `${snap}/db`);
  const inSnap = (await listIfExists(fileSystem, snap)).filter((name) => !(hasFile && name === 'db'));
  return {
    databases: inSnap.filter((name) => isDatabaseName(name, names)),
    unfinished: inSnap.filter((name) => isUnfinishedName(name, names)),
    log:
      names === ETCD_NAMES
        ? (await listEtcdSegments(fileSystem, wal)).segments
        : (await listIfExists(fileSystem, wal)).filter((name) => isSegmentName(name, names)),
  };
}

async function setAside(
  directory: string,
  names: readonly string[],
  { fileSystem, logger }: Omit<UpgradeOptions, 'allowMissingLog'>,
): Promise<void> {
  if (names.length === 0) return;
  const folder = await freeName(fileSystem, `${directory}/${REPLACED}`);
  await fileSystem.makeDirectory(folder);
  await fileSystem.syncDirectory(directory);
  await moveAll(fileSystem, names, directory, folder);
  logger.warn(
    'a copy was put back over the data directory, and the files that do not count are set aside; check the data before you remove them',
    {
      'kept-in': folder,
    },
  );
}
