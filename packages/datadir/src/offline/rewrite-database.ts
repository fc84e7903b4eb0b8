import { OfflineError } from '../errors.js';
import { SmallTables } from '../etcd/small-tables.js';
import { bucketsOf, writeDatabase } from '../etcd/write-database.js';
import type { CommandOptions } from '../progress.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { refuseRunningEtcd } from './data-directory.js';
import type { Host } from './host.js';

/** etcd removes files with this prefix when it starts. */
const UNFINISHED = 'tmp-db-';

export interface RewriteOptions extends CommandOptions {
  readonly dataDirectory: string;
  /** Default: `member/wal` in the data directory. */
  readonly walDirectory?: string;
}

/**
 * Copies the database of a stopped etcd without its free pages, and replaces it by the copy.
 *
 * @param change  may change the small tables; returns false to cancel
 * @returns sizes in bytes before and after; undefined if `change` cancelled
 * @throws OfflineError `OFFLINE_IN_USE`, `OFFLINE_CORRUPT`
 */
export async function rewriteDatabase(
  host: Host,
  { dataDirectory, walDirectory, ...options }: RewriteOptions,
  change: (tables: SmallTables, sizeBytes: number) => boolean | Promise<boolean> = () => true,
): Promise<{ readonly before: number; readonly after: number } | undefined> {
  const { fileSystem } = host;
  const snap = `${dataDirectory}/member/snap`;
  await refuseRunningEtcd(dataDirectory, walDirectory);
  for (const name of await fileSystem.list(snap))
    if (name.startsWith(UNFINISHED)) await fileSystem.remove(`${snap}/${name}`);
  // Closes the file after each use: Windows cannot replace an open file, and a reader caches the transaction id.
  const withDatabase = async <T>(use: (database: DatabaseFile) => Promise<T>): Promise<T> => {
    const database = await DatabaseFile.open(fileSystem, `${snap}/db`);
    return use(database).finally(() => database.close());
  };
  const path = `${snap}/${UNFINISHED}${host.uniqueName()}`;
  try {
    const copy = await withDatabase(async (database) => {
      const tables = await database.read({}, 'check', SmallTables.read);
      if (!(await change(tables, database.sizeBytes))) return undefined;
      return database.read(options, 'write', async (reader) => {
        const { sizeBytes } = await writeDatabase(fileSystem, path, bucketsOf(reader, { tables }));
        return { sizes: { before: database.sizeBytes, after: sizeBytes }, txid: reader.txid };
      });
    });
    if (copy === undefined) return undefined;
    // etcd may have started meanwhile, or even stopped again.
    await refuseRunningEtcd(dataDirectory, walDirectory);
    const txid = await withDatabase((database) => database.read({}, 'check', async (reader) => reader.txid));
    if (txid !== copy.txid) {
      throw new OfflineError('OFFLINE_IN_USE', `${snap}/db was changed by another process meanwhile`);
    }
    await fileSystem.rename(path, `${snap}/db`);
    await fileSystem.syncDirectory(snap);
    await host.adoptOwner(dataDirectory);
    return copy.sizes;
  } catch (error) {
    if (await fileSystem.exists(path)) await fileSystem.remove(path);
    throw error;
  }
}
