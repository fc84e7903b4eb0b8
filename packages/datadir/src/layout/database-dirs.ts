import type { FileSystem, Logger } from '@kontiki/std';

/**
 * One database of a member. `db` is the initial one; `db-<index>` was created from a snapshot that the leader sent. One is in use; another exists
 * only while it is being written, or until it is removed.
 *
 * The log decides which one is in use: the database of a snapshot is complete before its mark is written to the log, and the previous one is
 * removed afterwards.
 */
export interface DatabaseDir {
  readonly path: string;
  /** Index of the snapshot from which it was created; 0 for `db`. */
  readonly index: number;
}

const FIRST = 'db';
const LATER = /^db-([0-9a-f]{16})$/;
const UNFINISHED = '.tmp';

export function databaseDirOf(directory: string, index: number): string {
  return `${directory}/${FIRST}-${index.toString(16).padStart(16, '0')}`;
}

/** Whether a complete database can have this name. */
export function isDatabaseName(name: string): boolean {
  return name === FIRST || LATER.test(name);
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
  if (path.endsWith(UNFINISHED)) return remove(path);
  if (!(await fileSystem.exists(path))) return;
  const nameless = unfinishedOf(`${path}.removed`);
  await remove(nameless);
  await fileSystem.rename(path, nameless);
  await fileSystem.syncDirectory(path.slice(0, path.lastIndexOf('/')));
  await remove(nameless);
}

/**
 * Names the only database of a stopped member `db` again, where runbooks look for it. That name fits every log, and the database before it was
 * removed only after the log had the mark of this one. A failure is logged: the other name works as well.
 */
export async function restoreDatabaseName(fileSystem: FileSystem, directory: string, logger: Logger): Promise<void> {
  try {
    const [only, ...others] = (await fileSystem.list(directory)).filter(isDatabaseName);
    if (only === undefined || only === FIRST || others.length > 0) return;
    await fileSystem.rename(`${directory}/${only}`, `${directory}/${FIRST}`);
    await fileSystem.syncDirectory(directory);
  } catch (error) {
    logger.warn('cannot rename the database', { directory, error: String(error) });
  }
}

/** Complete databases, ordered by index. `db` is always included, although it may not exist yet. */
export async function listDatabases(fileSystem: FileSystem, directory: string): Promise<readonly DatabaseDir[]> {
  const later = (await fileSystem.list(directory)).flatMap((name): DatabaseDir[] => {
    const index = LATER.exec(name)?.[1];
    return index === undefined ? [] : [{ path: `${directory}/${name}`, index: Number.parseInt(index, 16) }];
  });
  return [{ path: `${directory}/${FIRST}`, index: 0 }, ...later.sort((a, b) => a.index - b.index)];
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
): Promise<{ readonly candidates: readonly string[]; readonly unfinished: readonly string[] }> {
  const databases = await listDatabases(fileSystem, directory);
  const present: DatabaseDir[] = [];
  for (const database of databases) if (await fileSystem.exists(database.path)) present.push(database);
  const candidates = present.filter(({ index }) => index <= markIndex);
  // A new member has no database yet.
  const fresh = present.length === 0 ? databases : candidates;
  const making = (await fileSystem.list(directory)).filter(
    (name) => name.startsWith(FIRST) && name.endsWith(UNFINISHED),
  );
  return {
    candidates: fresh.map(({ path }) => path),
    unfinished: [
      ...present.filter(({ index }) => index > markIndex).map(({ path }) => path),
      ...making.map((name) => `${directory}/${name}`),
    ],
  };
}
