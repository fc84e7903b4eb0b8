/*
 * Data directories of etcd and Kontiki. Both keep their data in `member`: see `layout/format.ts`.
 */

import { type DirectoryLock, DirectoryLockedError, type FileSystem, type Logger } from '@kontiki/std';
import { findLockHolder, nodeFileSystem } from '@kontiki/std/node';
import { OfflineError } from '../errors.js';
import { findEtcdLock } from '../etcd/etcd-lock.js';
import { OccupiedError } from '../etcd/write-directory.js';
import {
  DataDirError,
  type DataDirPaths,
  dataDirPaths,
  isDirectory as isDirectoryOn,
  listIfExists,
} from '../layout/data-dir.js';
import { isAnyDatabaseName } from '../layout/database-dirs.js';
import { hasEtcdDatabase } from '../layout/etcd-database.js';
import { findFormat, namesIn } from '../layout/format.js';
import { type Command, checkMarkers, readMarkers } from '../layout/markers.js';
import { lockMemberDirectory } from '../layout/member-lock.js';
import { type Names, UPGRADE_MARK } from '../layout/names.js';
import { nodeHost } from './host.js';

export type DataDirectory =
  | { readonly kind: 'kontiki' }
  /** `database` is `member/snap/db`. */
  | { readonly kind: 'etcd'; readonly database: string };

/** @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT` */
export async function findDataDirectory(path: string): Promise<DataDirectory> {
  const snap = `${path}/member/snap`;
  const database = `${snap}/db`;
  if (await isEtcdValid(nodeFileSystem, snap)) return { kind: 'etcd', database };
  const names = await listIfExists(nodeFileSystem, snap);
  for (const name of names.filter(isAnyDatabaseName))
    if (await isDirectory(`${snap}/${name}`)) return { kind: 'kontiki' };
  // A procedure that did not finish may be the reason. A directory that cannot be read shows none.
  const [marker] = await readMarkers(nodeFileSystem, dataDirPaths(path, undefined)).catch(() => []);
  const reason = marker === undefined ? '' : `: ${marker.problem}. ${marker.remedy}`;
  throw new OfflineError('OFFLINE_NOT_FOUND', `stat ${database}: no such file or directory${reason}`);
}

/** Whether `db` is of etcd, and no copy of Kontiki was put over it. @throws OfflineError `OFFLINE_CORRUPT` */
export async function isEtcdValid(fileSystem: FileSystem, snap: string): Promise<boolean> {
  if (!(await hasEtcdDatabase(fileSystem, snap))) return false;
  return (await findFormat(fileSystem, { snap, wal: `${snap}/../wal` }).catch(throwAsCorrupt)) === 'etcd';
}

/** Finds the data directory of a Kontiki member by the path of a database, or by `member/snap/db`, which stands for the one in use. */
export async function findOwner(database: string): Promise<string | undefined> {
  const path = nodeHost.resolvePath(database);
  const [, parent = '', name = ''] = /^(.*)[\\/]member[\\/]snap[\\/]([^\\/]+)$/.exec(path) ?? [];
  if (!isAnyDatabaseName(name)) return undefined;
  const dataDirectory = parent || '/';
  const found = await findDataDirectory(dataDirectory).catch(() => undefined);
  return found?.kind === 'kontiki' ? dataDirectory : undefined;
}

/**
 * The names of the valid files of a Kontiki member. Commands leave the format as it is.
 * @throws OfflineError `OFFLINE_CORRUPT`
 */
export async function findNames(fileSystem: FileSystem, paths: Pick<DataDirPaths, 'snap' | 'wal'>): Promise<Names> {
  const format = await findFormat(fileSystem, paths).catch(throwAsCorrupt);
  if (format !== 'upgrading') return namesIn(format);
  throw new OfflineError(
    'OFFLINE_CORRUPT',
    `${paths.snap}/${UPGRADE_MARK} is left from an upgrade or a rollback that did not finish: start and stop kontikid once`,
  );
}

/** Warns of the markers of a directory, or refuses them. @throws OfflineError `OFFLINE_CORRUPT` */
export function admitCommand(
  fileSystem: FileSystem,
  paths: DataDirPaths,
  command: Command,
  logger: Logger | undefined,
): Promise<void> {
  return checkMarkers(fileSystem, paths, command, logger).catch(throwAsCorrupt);
}

function throwAsCorrupt(error: unknown): never {
  throw error instanceof DataDirError ? new OfflineError('OFFLINE_CORRUPT', error.message, { cause: error }) : error;
}

export function isDirectory(path: string): Promise<boolean> {
  return isDirectoryOn(nodeFileSystem, path);
}

/** Keeps Kontiki from starting on a directory. @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE` */
export async function lockDirectory(path: string): Promise<DirectoryLock> {
  if (!(await isDirectory(path))) {
    throw new OfflineError('OFFLINE_NOT_FOUND', `open ${path}: no such file or directory`);
  }
  return lockMemberDirectory(path).catch((error: unknown) => Promise.reject(explainLock(error)));
}

/** Takes no lock, so Kontiki may start right after this. @throws OfflineError `OFFLINE_IN_USE` */
export async function refuseRunningMember(directory: string): Promise<void> {
  const holder = await findLockHolder(directory);
  if (holder !== undefined) throw explainLock(new DirectoryLockedError(directory, holder));
}

/**
 * Gives the errors of `writeDirectory` their codes; other errors stay as they are.
 * @param occupied  the message for each directory that has data
 */
export function explainWriting(error: unknown, occupied: Readonly<Record<'data' | 'wal', string>>): unknown {
  return error instanceof OccupiedError
    ? new OfflineError('OFFLINE_EXISTS', occupied[error.directory])
    : explainLock(error);
}

function explainLock(error: unknown): unknown {
  if (!(error instanceof DirectoryLockedError)) return error;
  return new OfflineError('OFFLINE_IN_USE', `${error.message}: stop the server first`, { cause: error });
}

/** Refuses the database file of a running etcd: it changes while it is read. @throws OfflineError `OFFLINE_IN_USE` */
export async function refuseLockedFile(path: string): Promise<void> {
  if ((await findEtcdLock(path, undefined)) === undefined) return;
  throw new OfflineError('OFFLINE_IN_USE', `${path} is in use by a running process: stop it, or take a snapshot`);
}

/** etcd may start right after this. Call it again before a file is replaced. @throws OfflineError `OFFLINE_IN_USE` */
export async function refuseRunningEtcd(
  dataDirectory: string,
  walDirectory: string = `${dataDirectory}/member/wal`,
): Promise<void> {
  const locked = await findEtcdLock(`${dataDirectory}/member/snap/db`, walDirectory);
  if (locked === undefined) return;
  throw new OfflineError(
    'OFFLINE_IN_USE',
    `${dataDirectory} is in use by a running etcd, which holds ${locked}: stop it first`,
  );
}
