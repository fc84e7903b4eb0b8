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
  const database = await DatabaseFile.open(fileSystem, `${snap}/db`);
  const path = `${snap}/${UNFINISHED}${host.uniqueName()}`;
  try {
    const tables = await database.read({}, 'check', SmallTables.read);
    if (!(await change(tables, database.sizeBytes))) return undefined;
    const { sizeBytes: after, txid } = await database.read(options, 'write', async (reader) => ({
      ...(await writeDatabase(fileSystem, path, bucketsOf(reader, { tables }))),
      txid: reader.txid,
    }));
    // etcd may have started meanwhile, or even stopped again.
    await refuseRunningEtcd(dataDirectory, walDirectory);
    if ((await database.read({}, 'check', async (reader) => reader.txid)) !== txid) {
      throw new OfflineError('OFFLINE_IN_USE', `${snap}/db was changed by another process meanwhile`);
    }
    await fileSystem.rename(path, `${snap}/db`);
    await fileSystem.syncDirectory(snap);
    await host.adoptOwner(dataDirectory);
    return { before: database.sizeBytes, after };
  } catch (error) {
    if (await fileSystem.exists(path)) await fileSystem.remove(path);
    throw error;
  } finally {
    await database.close();
  }
}
