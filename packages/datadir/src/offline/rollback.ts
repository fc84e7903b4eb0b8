import { hexId, parseMember } from '@kontiki/cluster';
import { findFileBackend } from '@kontiki/mvcc/internal';
import type { Clock, FileSystem, Logger } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import type { DatabaseDependencies } from '../database/find-database.js';
import { findMember } from '../database/find-member.js';
import { OfflineError } from '../errors.js';
import { type DataDirError, type DataDirPaths, dataDirPaths } from '../layout/data-dir.js';
import { downgradeFormat, formatOf, missingLog, namesIn, upgradeFormat } from '../layout/format.js';
import { readInventory } from '../layout/inventory.js';
import { checkMarkers } from '../layout/markers.js';
import type { Names } from '../layout/names.js';
import type { Rows } from '../tables/meta.js';
import { whileLocked } from './while-locked.js';

/** Of a longer log, only the entries that the database lacks are held in memory. */
const MAX_ENTRY_BYTES = 8 * 2 ** 20;

export interface RollbackOptions {
  readonly dataDirectory: string;
  /** Where the log is, when it is not in the data directory. */
  readonly walDirectory?: string;
  /** The member that must own the log. Required with `walDirectory`, since a database does not record its member. */
  readonly name?: string | undefined;
  /** The newest format that the earlier release opens. */
  readonly format: 1 | 2;
  readonly logger: Logger;
}

interface RollbackDependencies {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Converts the directory of a stopped or killed member to an earlier format, with all its data. If this is interrupted,
 * it can be repeated, and this release still starts on the directory.
 *
 * @returns the format that the directory has now
 * @throws OfflineError `OFFLINE_IN_USE`, `OFFLINE_NOT_FOUND`, `OFFLINE_OPTION`; DataDirError; WalError
 */
export async function rollBack(options: RollbackOptions): Promise<1 | 2> {
  const { dataDirectory, walDirectory, name, format, logger } = options;
  if (walDirectory !== undefined && name === undefined) {
    throw new OfflineError(
      'OFFLINE_OPTION',
      "--wal-dir requires the member's --name, to check that the log is its own",
    );
  }
  const paths = dataDirPaths(dataDirectory, walDirectory);
  return whileLocked(paths, () =>
    rollBackFiles(paths, format, { fileSystem: nodeFileSystem, clock: systemClock, logger }, name),
  );
}

/** {@link rollBack} on directories that are locked. */
export async function rollBackFiles(
  paths: DataDirPaths,
  target: 1 | 2,
  dependencies: RollbackDependencies,
  name?: string,
): Promise<1 | 2> {
  const { fileSystem } = dependencies;
  await checkMarkers(fileSystem, paths, 'rollback', dependencies.logger);
  const inventory = await readInventory(fileSystem, paths);
  const format = formatOf(inventory);
  const { earlier, current } = inventory;
  if (format === 'etcd' || earlier.databases.length + current.databases.length === 0) {
    const finding = format === 'etcd' ? 'has a database of etcd, not of Kontiki' : 'has no database';
    throw new OfflineError('OFFLINE_NOT_FOUND', `${paths.snap} ${finding}: check --data-dir`);
  }
  if (earlier.log.length + current.log.length === 0) throw logIsMissing(paths);
  const isFormat1 = format === 'format 1' && current.log.length === 0;
  // An interrupted rename is undone first, so that the files can be checked under one set of names.
  if (!isFormat1) await upgradeFormat(paths, { ...dependencies, allowMissingLog: false });
  await recover(paths, namesIn(isFormat1 ? 'format 1' : 'format 2'), dependencies, name);
  if (isFormat1) return 1;
  if (target === 1) await downgradeFormat(paths, dependencies);
  return target;
}

function logIsMissing({ snap, wal }: DataDirPaths): DataDirError {
  return missingLog(wal, `there is a database in ${snap}`);
}

/** Checks and repairs the files as a start does: an earlier release may lack some of these repairs. Loads no keys. */
async function recover(
  paths: DataDirPaths,
  names: Names,
  { fileSystem, clock, logger }: RollbackDependencies,
  name: string | undefined,
): Promise<void> {
  const dependencies: DatabaseDependencies = {
    fileSystem,
    logger: () => logger,
    findBackend: (directory, _, canReplay) =>
      findFileBackend({ fileSystem, directory, clock, logger, ...(canReplay && { canReplay }) }),
  };
  const { wal, log, databases, alignLog } = await findMember(dependencies, paths, {
    fileSystem,
    names,
    founding: () => Promise.reject(logIsMissing(paths)),
    wal: { clock, logger },
    maxSegments: 0,
    maxEntryBytes: MAX_ENTRY_BYTES,
    // `close` reports it.
    fail: () => {},
  });
  try {
    const { found } = databases.inUse;
    const owner = nameOf(log.metadata.nodeId, found);
    if (name !== undefined && owner !== name) {
      await found.close();
      const finding = `the log in ${paths.wal} belongs to member "${owner}", not to "${name}"`;
      throw new OfflineError('OFFLINE_OPTION', `${finding}: check --wal-dir and --name`);
    }
    await (await found.open()).close();
    await alignLog();
  } finally {
    await wal.close();
  }
}

/** @returns the hexadecimal id if the database has no name for the member */
function nameOf(id: bigint, database: Rows): string {
  const row = database.get('members', new TextEncoder().encode(hexId(id)));
  return (row && parseMember(id, new TextDecoder().decode(row)).name) || hexId(id);
}
