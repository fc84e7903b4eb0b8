/*
 * Finds and changes the format of a data directory. The formats differ in the names of their files: see classify.ts.
 * Files that are not valid are set aside, and never removed.
 */
import { assert, type FileSystem, type Logger } from '@kontiki/std';
import { classify, type Format, isRefusal, REFUSALS } from './classify.js';
import { DataDirError, UnusableFilesError } from './data-dir.js';
import { type Inventory, type Paths, readInventory } from './inventory.js';
import { freeName, moveAll } from './move-files.js';
import { ETCD_NAMES, NAMES, type Names, UPGRADE_MARK } from './names.js';
import { REBUILD_OR_FORCE } from './remedies.js';

/** The folder, in `member/snap` and beside the log, for files that a copy has replaced. */
const REPLACED = 'replaced';

interface FormatOptions {
  readonly fileSystem: FileSystem;
  readonly logger: Logger;
}

/** @throws DataDirError if the files leave open which are valid */
export async function findFormat(fileSystem: FileSystem, paths: Paths): Promise<Format> {
  return formatOf(await readInventory(fileSystem, paths));
}

/** @throws DataDirError if the files leave open which are valid */
function formatOf(inventory: Inventory): Format {
  const classification = classifyOrRefuse(inventory);
  return classification === 'superseded' ? 'format 2' : classification;
}

function classifyOrRefuse(inventory: Inventory): Format | 'superseded' {
  const classification = classify(inventory);
  if (isRefusal(classification)) throw new UnusableFilesError(...REFUSALS[classification](inventory));
  return classification;
}

/**
 * Moves the files away over which a copy of format 2 was put, once that copy is known to be usable. Can be repeated after a crash at any
 * point. The directories must be locked.
 */
export async function setAsideSuperseded(paths: Paths, options: FormatOptions): Promise<void> {
  const inventory = await readInventory(options.fileSystem, paths);
  if (classifyOrRefuse(inventory) !== 'superseded') return;
  const superseded = inventory.earlier;
  const snapshots = (await options.fileSystem.list(paths.snap)).filter((name) => /\.snap(\.db)?$/.test(name));
  // The database first: alone it would be taken for one that is to continue the log of format 2.
  await setAside(paths.snap, [...superseded.databases, ...superseded.unfinished, ...snapshots], options);
  await setAside(paths.wal, superseded.log, options);
}

/** The names of the files that are valid. */
export function namesIn(format: Format): Names {
  return format === 'format 2' || format === 'upgrading' ? NAMES : ETCD_NAMES;
}

export interface UpgradeOptions extends FormatOptions {
  /** Called with the present names, before the first change. If it rejects, the directory keeps its format. */
  readonly check?: (names: Names) => Promise<void>;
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
  const inventory = await readInventory(fileSystem, paths);
  const format = formatOf(inventory);
  assert(format !== 'etcd', 'a directory of etcd is converted first');
  if (format === 'format 2') return;
  const { earlier, current, placeholders } = inventory;
  if (earlier.log.length + current.log.length === 0 && !options.allowMissingLog) {
    // With a wrong --wal-dir the log would keep its names, and be taken for one of etcd later.
    throw missingLog(wal, `there is a database in ${snap}`);
  }
  if (format === 'format 1') {
    // Otherwise no earlier release could start on the directory either.
    if (earlier.log.length > 0 && earlier.databases.length > 0 && placeholders.length === 0)
      await options.check?.(ETCD_NAMES);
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
  logger.info('the data directory has format 2 now, which earlier releases refuse', {
    directory: snap,
  });
}

/** @param finding  why the directory is not that of a new member */
export function missingLog(wal: string, finding: string): DataDirError {
  return new DataDirError(
    `${wal} has no log, but ${finding}: the log was removed or --wal-dir points elsewhere. Put it back if you can. ${REBUILD_OR_FORCE}`,
  );
}

async function setAside(
  directory: string,
  names: readonly string[],
  { fileSystem, logger }: FormatOptions,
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
