/*
 * The last step of a migration from etcd: the converted files take the place of etcd's, which are moved aside. `member`, `member/snap` and
 * the directory of the log may each be a link or a mount point, so none of them is renamed, and no file leaves its directory:
 *
 *   <staging>/new/         the converted files, while they are written
 *   <staging>/original/    etcd's files, while they are moved aside          -> <directory>/etcd/
 *   <staging>/ready/       `new`, when all of etcd's files are out of the way -> <directory>/
 *
 * The database is switched first, then the log. The move of etcd's `db` decides. After a crash before it, etcd's files are untouched and the
 * copies are removed; after a crash behind it, the next start completes the switch.
 */

import { assert, type FileSystem } from '@kontiki/std';
import { DataDirError, type DataDirPaths, isFile, listIfExists } from '../layout/data-dir.js';
import { isAnyDatabaseName } from '../layout/database-dirs.js';
import { freeName, moveAll } from '../layout/move-files.js';
import { STAGING } from '../layout/names.js';

/** A directory whose files are replaced. */
export interface SwitchedDirectory {
  readonly path: string;
  /** Has everything that is not in its final place. */
  readonly staging: string;
  /** Where the converted files are written. */
  readonly converted: string;
  /** Matches the names of etcd's files. */
  readonly etcdFiles: RegExp;
}

/** Where a migration writes, and what it replaces. */
export interface MigrationPaths {
  readonly root: string;
  readonly snap: SwitchedDirectory;
  readonly wal: SwitchedDirectory;
}

/** Where etcd's files were moved. */
export interface KeptFiles {
  readonly snap: string;
  /** Undefined if there was a database only. */
  readonly wal: string | undefined;
}

interface SwitchOptions {
  readonly fileSystem: FileSystem;
  remove(directory: string): Promise<void>;
}

/** The database, snapshots, and their unfinished or rejected copies. Also the data of Kontiki, if a copy of etcd's was put back over it. */
const ETCD_SNAP_FILE = /^db(-.*)?$|^kontiki-(db|upgrade|origin|revisions)|\.snap(\.db|\.broken)?$|^(db\.)?tmp/;
/** Segments, those being prepared, and the copies of repaired ones. */
const ETCD_LOG_FILE = /\.wal$|^(?!etcd).*\.tmp$|\.broken$/;
const KEPT = 'etcd';

export function migrationPaths({ root, snap, wal }: DataDirPaths): MigrationPaths {
  const switched = (path: string, name: string, etcdFiles: RegExp): SwitchedDirectory => {
    return { path, staging: `${path}/${name}`, converted: `${path}/${name}/new`, etcdFiles };
  };
  return { root, snap: switched(snap, STAGING.snap, ETCD_SNAP_FILE), wal: switched(wal, STAGING.wal, ETCD_LOG_FILE) };
}

/**
 * Moves etcd's files aside and the converted ones into place. Everything converted must be durable.
 * @throws DataDirError if etcd's database cannot be moved; nothing has changed then
 */
export async function switchDirectories(paths: MigrationPaths, options: SwitchOptions): Promise<KeptFiles> {
  const { fileSystem } = options;
  const { snap, wal } = paths;
  const original = `${snap.staging}/original`;
  try {
    await fileSystem.makeDirectory(original);
    await fileSystem.syncDirectory(snap.staging);
    await fileSystem.rename(`${snap.path}/db`, `${original}/db`);
  } catch (error) {
    if (await fileSystem.exists(`${original}/db`)) throw error;
    await removeCopies(paths, options);
    throw new DataDirError(`cannot move ${snap.path}/db aside to replace it by its conversion; nothing was changed`, {
      cause: error,
    });
  }
  return {
    snap: await switchFiles(snap, options),
    wal: (await fileSystem.exists(wal.staging)) ? await switchFiles(wal, options) : undefined,
  };
}

/**
 * Completes a switch that a crash interrupted, and removes what an interrupted conversion left.
 * @returns whether there was a switch to complete
 * @throws DataDirError if the files were changed since in a way that leaves open which are valid; nothing has changed then
 */
export async function completeSwitch(paths: MigrationPaths, options: SwitchOptions): Promise<boolean> {
  const { fileSystem } = options;
  const { root, snap, wal } = paths;
  const database = `${snap.path}/db`;
  let isCompleted = await completeEarlierSwitch(root, options);
  const isDecided = await hasAny(fileSystem, snap.staging, ['original/db', 'ready']);
  const isLogMoved = await hasAny(fileSystem, wal.staging, ['original', 'ready']);
  // While the converted files have not moved, a directory `db` is not theirs.
  const isOfCopy = isDecided && (await fileSystem.exists(snap.converted)) && (await fileSystem.exists(database));
  if (isOfCopy || ((isDecided || isLogMoved) && (await isFile(fileSystem, database)))) {
    throw new DataDirError(
      `a conversion of ${root} was interrupted after etcd's database had been moved aside, and there is a new ${database} ` +
        `since. Nothing was changed. If that file is of a copy that was put back, or etcd has served from it, remove ` +
        `${snap.staging} and ${wal.staging}; otherwise remove the file`,
    );
  }
  if (isDecided) {
    await switchFiles(snap, options);
    isCompleted = true;
  }
  if (await fileSystem.exists(wal.staging)) {
    const isPending = (await fileSystem.exists(snap.converted)) || (await isFile(fileSystem, database));
    if (!isPending && (await listIfExists(fileSystem, snap.path)).some(isAnyDatabaseName)) {
      await switchFiles(wal, options);
      isCompleted = true;
    } else if (isLogMoved) {
      throw new DataDirError(
        `${wal.staging} has the log of an interrupted conversion, but its converted database in ${snap.path} is missing. ` +
          `Nothing was changed. Start with the same --data-dir as then, or empty ${wal.path} to give up that log`,
      );
    }
  }
  await removeCopies(paths, options);
  return isCompleted;
}

/** Removes the converted files. None of etcd's files may have been moved. */
export async function removeCopies(
  { snap, wal }: MigrationPaths,
  { fileSystem, remove }: SwitchOptions,
): Promise<void> {
  for (const { path, staging } of [wal, snap]) {
    if (!(await fileSystem.exists(staging))) continue;
    assert(!(await hasAny(fileSystem, staging, ['original/db', 'ready'])), 'the switch has not begun');
    await remove(staging);
    await fileSystem.syncDirectory(path);
  }
}

/**
 * Earlier releases converted into `member.tmp`, renamed that to `member.new`, then `member` to `member.etcd`, then `member.new` to `member`.
 * Their switch of a separate log is the same as today.
 */
async function completeEarlierSwitch(root: string, { fileSystem, remove }: SwitchOptions): Promise<boolean> {
  const names = await fileSystem.list(root);
  const member = `${root}/member`;
  if (!names.includes('member')) {
    if (!names.includes('member.new')) return false;
    await fileSystem.rename(`${member}.new`, member);
    await fileSystem.syncDirectory(root);
    return true;
  }
  // Without etcd's database they are what shows that this is not a new member.
  if (!(await isFile(fileSystem, `${member}/snap/db`))) return false;
  for (const name of ['member.tmp', 'member.new.removed.tmp', 'member.new']) {
    if (names.includes(name)) await remove(`${root}/${name}`);
  }
  return false;
}

/** Can be repeated after a crash at any point. @returns where etcd's files are */
async function switchFiles(directory: SwitchedDirectory, { fileSystem, remove }: SwitchOptions): Promise<string> {
  const { path, staging, converted, etcdFiles } = directory;
  const [ready, original] = [`${staging}/ready`, `${staging}/original`];
  if (await fileSystem.exists(converted)) {
    await fileSystem.makeDirectory(original);
    await fileSystem.syncDirectory(staging);
    const names = (await fileSystem.list(path)).filter((name) => etcdFiles.test(name));
    await moveAll(fileSystem, names, path, original);
    await fileSystem.rename(converted, ready);
    await fileSystem.syncDirectory(staging);
  }
  if (await fileSystem.exists(ready)) await moveAll(fileSystem, await fileSystem.list(ready), ready, path);
  const kept = await freeName(fileSystem, `${path}/${KEPT}`);
  if (await fileSystem.exists(original)) {
    await fileSystem.rename(original, kept);
    await fileSystem.syncDirectory(path);
  }
  assert(!(await hasAny(fileSystem, staging, ['new', 'original'])), 'no data is left in the folder that is removed');
  await remove(staging);
  return kept;
}

async function hasAny(fileSystem: FileSystem, directory: string, names: readonly string[]): Promise<boolean> {
  for (const name of names) if (await fileSystem.exists(`${directory}/${name}`)) return true;
  return false;
}
