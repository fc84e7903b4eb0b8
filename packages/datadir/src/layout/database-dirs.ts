import { assert, type FileSystem, type Logger } from '@kontiki/std';
import { ETCD_NAMES, NAMES, type Names } from './names.js';

/**
 * One database of a member. `kontiki-db` is the initial one; `kontiki-db-<index>` was created from a snapshot that the leader sent. One is in use; another exists
 * only while it is being written, or until it is removed.
 *
 * The log decides which one is in use: the database of a snapshot is complete before its mark is written to the log, and the previous one is
 * removed afterwards.
 */
export interface DatabaseDir {
  readonly path: string;
  /** Index of the snapshot from which it was created; 0 for the initial one. */
  readonly index: number;
}

const FIRST = NAMES.database;
const UNFINISHED = '.tmp';

export function databaseDirOf(directory: string, index: number): string {
  return `${directory}/${FIRST}-${index.toString(16).padStart(16, '0')}`;
}

/** Whether a complete database can have this name. */
export function isDatabaseName(name: string, names: Names = NAMES): boolean {
  return name === names.database || indexIn(name, names) !== undefined;
}

/** Whether a database of either format can have this name. */
export function isAnyDatabaseName(name: string): boolean {
  return isDatabaseName(name) || isDatabaseName(name, ETCD_NAMES);
}

/** @returns undefined unless the database was created from a snapshot */
function indexIn(name: string, { database }: Names): number | undefined {
  const [, first, index] = /^(.*)-([0-9a-f]{16})$/.exec(name) ?? [];
  return first === database ? Number.parseInt(index!, 16) : undefined;
}

/** Whether this is a database that is being written or removed. */
export function isUnfinishedName(name: string, { database }: Names): boolean {
  return name.startsWith(database) && name.endsWith(UNFINISHED);
}

/** The temporary name of a database while it is being written. */
export function unfinishedOf(path: string): string {
  return `${path}${UNFINISHED}`;
}

/**
 * Removes a database that is not open; does nothing if it does not exist. It is renamed first and the rename is fsynced, so that what a crash
 * leaves is not taken for a database and is removed by the next start.
 *
 * @param remove  removes a directory with its contents, in any order; does nothing if it does not exist
 */
export async function removeDatabaseDir(
  fileSystem: FileSystem,
  path: string,
  remove: (directory: string) => Promise<void>,
): Promise<void> {
  assert(!/(^|\/)(member|snap|wal)\/*$/.test(path), 'a directory that the operator may have chosen is never removed');
  if (path.endsWith(UNFINISHED)) return remove(path);
  if (!(await fileSystem.exists(path))) return;
  const nameless = unfinishedOf(`${path}.removed`);
  await remove(nameless);
  await fileSystem.rename(path, nameless);
  await fileSystem.syncDirectory(path.slice(0, path.lastIndexOf('/')));
  await remove(nameless);
}

/**
 * Names the only database of a stopped member `kontiki-db` again, where runbooks look for it. That name fits every log, and the database before it was
 * removed only after the log had the mark of this one. A failure is logged: the other name works as well.
 */
export async function restoreDatabaseName(fileSystem: FileSystem, directory: string, logger: Logger): Promise<void> {
  try {
    const [only, ...others] = (await fileSystem.list(directory)).filter((name) => isDatabaseName(name));
    if (only === undefined || only === FIRST || others.length > 0) return;
    await fileSystem.rename(`${directory}/${only}`, `${directory}/${FIRST}`);
    await fileSystem.syncDirectory(directory);
  } catch (error) {
    logger.warn('cannot rename the database', { directory, error: String(error) });
  }
}

/** Complete databases, ordered by index. The initial one is always included, although it may not exist yet. */
export async function listDatabases(
  fileSystem: FileSystem,
  directory: string,
  names: Names = NAMES,
): Promise<readonly DatabaseDir[]> {
  const later = (await fileSystem.list(directory)).flatMap((name): DatabaseDir[] => {
    const index = indexIn(name, names);
    return index === undefined ? [] : [{ path: `${directory}/${name}`, index }];
  });
  return [{ path: `${directory}/${names.database}`, index: 0 }, ...later.sort((a, b) => a.index - b.index)];
}

/**
 * Finds the databases that fit a log whose last snapshot mark is `markIndex`: those that are not ahead of it. The one with the highest applied
 * index is in use; the others are superseded.
 * @returns `candidates`: those databases; `unfinished`: directories to remove, because they are incomplete or have no mark in the log
 */
export async function databasesUpTo(
  fileSystem: FileSystem,
  directory: string,
  markIndex: number,
  names: Names = NAMES,
): Promise<{ readonly candidates: readonly string[]; readonly unfinished: readonly string[] }> {
  const databases = await listDatabases(fileSystem, directory, names);
  const present: DatabaseDir[] = [];
  for (const database of databases) if (await fileSystem.exists(database.path)) present.push(database);
  const candidates = present.filter(({ index }) => index <= markIndex);
  // A new member has no database yet.
  const fresh = present.length === 0 ? databases : candidates;
  const making = (await fileSystem.list(directory)).filter((name) => isUnfinishedName(name, names));
  return {
    candidates: fresh.map(({ path }) => path),
    unfinished: [
      ...present.filter(({ index }) => index > markIndex).map(({ path }) => path),
      ...making.map((name) => `${directory}/${name}`),
    ],
  };
}
