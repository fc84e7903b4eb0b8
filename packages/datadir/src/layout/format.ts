/*
 * Whose files a data directory has. After a copy was put back over it there may be those of two programs, or of two formats:
 *
 *                `member/snap/db`     database              log
 *   etcd         its database         `db`                  `….wal`
 *   format 1     its database         `db/`, `db-…/`        `….wal`
 *   format 2     the format file      `kontiki-db…/`        `….kontiki.wal`
 *
 * `db` is the only name that format 2 shares with the others, so the last copy has replaced it, and it decides. Files of the other side are
 * set aside and never removed.
 */
import { assert, type FileSystem, type Logger } from '@kontiki/std';
import { DataDirError, type DataDirPaths, listIfExists } from './data-dir.js';
import { isDatabaseName, isUnfinishedName } from './database-dirs.js';
import { kindOfDb, NOT_A_BACKUP, writeFormatFile } from './format-file.js';
import { freeName, moveAll } from './move-files.js';
import { ETCD_NAMES, isSegmentName, NAMES, type Names } from './names.js';

/** `upgrading`: some files have the names of format 1, others those of format 2. `format 2` may be empty. */
export type Format = 'etcd' | 'format 1' | 'upgrading' | 'format 2';

type Paths = Pick<DataDirPaths, 'snap' | 'wal'>;

/** The format file before it has its name. While it exists, files with the names of both formats belong together. */
export const NEW_FORMAT_FILE = 'db.new';
/** The folder, in `member/snap` and beside the log, for files that a copy has replaced. */
const REPLACED = 'replaced';

/** @throws DataDirError if the files leave open which are valid */
export async function findFormat(fileSystem: FileSystem, paths: Paths): Promise<Format> {
  const { snap, wal } = paths;
  const kind = await kindOfDb(fileSystem, `${snap}/db`);
  if (kind === 'database') return 'etcd';
  const earlier = await filesOf(fileSystem, paths, ETCD_NAMES);
  if (kind === 'format file') {
    const other = earlier.databases.find((name) => name !== 'db');
    if (other === undefined) return 'format 2';
    throw new DataDirError(
      `${snap}/${other} is a database of an earlier release, but ${snap}/db is of this one: a copy was put back over the ` +
        `directory. Nothing was changed. If the copy is of the earlier release, remove ${snap}/db; otherwise move ${other} away`,
    );
  }
  if (await fileSystem.exists(`${snap}/${NEW_FORMAT_FILE}`)) return 'upgrading';
  if (earlier.databases.length > 0) return 'format 1';
  if (earlier.log.length === 0) return 'format 2';
  const current = await filesOf(fileSystem, paths, NAMES);
  if (current.databases.length + current.log.length === 0) return 'format 1';
  throw new DataDirError(
    `${snap}/db is missing, and ${wal}/${earlier.log[0]} is of etcd or an earlier release, beside files of this one. Nothing ` +
      'was changed. Put the copy back into an empty directory, or move the log away that is not to be used',
  );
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
  const [earlier, current] = [await filesOf(fileSystem, paths, ETCD_NAMES), await filesOf(fileSystem, paths, NAMES)];
  if (format === 'format 2') return checkHasData(paths, earlier, current);
  if (earlier.log.length + current.log.length === 0 && !options.allowMissingLog) {
    // With a wrong --wal-dir the log would keep its names, and be taken for one of etcd later.
    throw missingLog(wal, `there is a database in ${snap}`);
  }
  if (format === 'format 1') {
    await setAside(snap, current.databases, options);
    // A log in a directory of its own may not have been part of the copy.
    if (earlier.log.length > 0) await setAside(wal, current.log, options);
  }
  await writeFormatFile(fileSystem, `${snap}/${NEW_FORMAT_FILE}`);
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
  await publishFormatFile(fileSystem, snap);
  logger.info('the data directory has format 2 now, which earlier releases refuse', { directory: snap });
}

/**
 * Writes the format file if it is missing, and sets files of etcd aside: they would spoil a copy of etcd that is put back later. To be called
 * when the log and the database are open.
 */
export async function claimDirectory(
  { snap, wal }: Paths,
  options: Omit<UpgradeOptions, 'allowMissingLog'>,
): Promise<void> {
  const { fileSystem } = options;
  if (!(await fileSystem.exists(`${snap}/db`))) {
    await writeFormatFile(fileSystem, `${snap}/${NEW_FORMAT_FILE}`);
    await publishFormatFile(fileSystem, snap);
  }
  const isStale = (name: string): boolean => name.endsWith('.snap') || name === NEW_FORMAT_FILE;
  await setAside(snap, (await fileSystem.list(snap)).filter(isStale), options);
  await setAside(wal, (await filesOf(fileSystem, { snap, wal }, ETCD_NAMES)).log, options);
}

/** @param finding  why the directory is not that of a new member */
export function missingLog(wal: string, finding: string): DataDirError {
  return new DataDirError(
    `${wal} has no log, but ${finding}: the log was removed or --wal-dir points elsewhere. Put it back, restore the data ` +
      'directory from a backup, or found a new cluster on the database alone with --force-new-cluster',
  );
}

/** The format file is written after the log, so without one it is a copy, or all that is left. */
function checkHasData({ snap, wal }: Paths, earlier: Files, current: Files): void {
  if (current.log.length > 0) return;
  if (earlier.log.length > 0) {
    throw new DataDirError(
      `${snap}/db is of Kontiki, but the log in ${wal} is of etcd or an earlier release. Nothing was changed. Put both back ` +
        'from one copy',
    );
  }
  if (current.databases.length > 0 || !earlier.databases.includes('db')) return;
  throw new DataDirError(
    `${snap}/db is no database, and there is no other data. ${NOT_A_BACKUP}; or remove that file, if the member is to ` +
      'begin without data',
  );
}

async function publishFormatFile(fileSystem: FileSystem, snap: string): Promise<void> {
  assert(!(await fileSystem.exists(`${snap}/db`)), 'the format file replaces no database');
  await fileSystem.rename(`${snap}/${NEW_FORMAT_FILE}`, `${snap}/db`);
  await fileSystem.syncDirectory(snap);
}

interface Files {
  readonly databases: readonly string[];
  readonly unfinished: readonly string[];
  readonly log: readonly string[];
}

async function filesOf(fileSystem: FileSystem, { snap, wal }: Paths, names: Names): Promise<Files> {
  const inSnap = await listIfExists(fileSystem, snap);
  return {
    databases: inSnap.filter((name) => isDatabaseName(name, names)),
    unfinished: inSnap.filter((name) => isUnfinishedName(name, names)),
    log: (await listIfExists(fileSystem, wal)).filter((name) => isSegmentName(name, names)),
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
  logger.warn('a copy was put back over the data directory; the files that it has replaced can be removed', {
    'kept-in': folder,
  });
}
