import type { FileSystem } from '@kontiki/std';

/** A file that every LevelDB database has, and no other one. */
const LEVEL_FILE = 'CURRENT';

/**
 * The problem with a folder of databases, if one of them is in LevelDB's format: only versions before the first release wrote it.
 *
 * @param directory  need not exist
 */
export async function levelDatabaseProblem(fileSystem: FileSystem, directory: string): Promise<string | undefined> {
  if (!(await fileSystem.exists(directory))) return undefined;
  for (const name of await fileSystem.list(directory)) {
    if (!(await fileSystem.exists(`${directory}/${name}/${LEVEL_FILE}`))) continue;
    return (
      `${directory}/${name} is a LevelDB database, which only versions before the first release wrote. ` +
      'To keep its data, start the version that wrote it, save a snapshot (etcdctl snapshot save), restore that into a new data directory ' +
      '(kontikictl snapshot restore), and start this version there'
    );
  }
  return undefined;
}
