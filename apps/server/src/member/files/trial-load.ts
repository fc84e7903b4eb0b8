import { type DataDir, findMember, missingLog, type Names } from '@kontiki/datadir';
import type { ServerOptions } from '../../config/options.js';
import { checkLoadable } from '../../storage/open-tables.js';
import type { MemberDependencies } from '../context/dependencies.js';
import { awaitCollection } from '../context/make-room.js';

/**
 * Loads a directory of an earlier format and discards the result. If this fails, or the process is killed for its memory,
 * the earlier release still starts: only what a crash has left is repaired, and its saved index stays.
 *
 * The data is loaded again after the upgrade, because not every system can rename a directory with open files.
 */
export async function trialLoad(
  options: ServerOptions,
  dependencies: MemberDependencies,
  dataDir: DataDir,
  names: Names,
): Promise<void> {
  const { fileSystem, clock, logger } = dependencies;
  logger('storage/format').info('loading the data before the format is upgraded', { 'data-dir': dataDir.root });
  const { wal, databases } = await findMember(dependencies, dataDir, {
    fileSystem: dependencies.waitingFiles?.fileSystem ?? fileSystem,
    names,
    founding: () => Promise.reject(missingLog(dataDir.wal, `there is a database in ${dataDir.snap}`)),
    wal: { clock, logger: logger('wal'), ...dependencies.limits?.wal },
    maxSegments: 0,
    maxEntryBytes: dependencies.shares.replay,
    // `close` reports it.
    fail: () => {},
  });
  try {
    const backend = await databases.inUse.found.open();
    await checkLoadable(backend, clock).finally(() => backend.close());
  } finally {
    await wal.close();
  }
  await awaitCollection(options, dependencies);
}
