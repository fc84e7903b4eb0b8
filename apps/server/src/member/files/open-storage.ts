import { hexId } from '@kontiki/cluster';
import {
  checkNotRunning,
  DataDirError,
  dataDirPaths,
  type EtcdMigrationOptions,
  explainDenial,
  explainRefusal,
  MetaTable,
  migrateFromEtcd,
  openDataDir,
  openOrigin,
  type RaftLog,
  restoreDatabaseName,
} from '@kontiki/datadir';
import type { ConfState } from '@kontiki/raft';
import type { MemberFiles } from '../../recovery/context.js';
import { ForcedStart } from '../../recovery/forced-start.js';
import { OwnDirectory } from '../../recovery/own-directory.js';
import { type Started, startFromFiles } from '../../recovery/start.js';
import { defragmentAtBoot } from '../../storage/boot-defrag.js';
import { type Database, databaseOf } from '../../storage/database.js';
import { SwappableBackend } from '../../storage/swappable-backend.js';
import type { StartContext } from '../context/start-context.js';
import { openStorage } from './open-files.js';

export const NO_MEMBERS: ConfState = { voters: [], learners: [] };

/** The open data directory of a member. */
export interface MemberStorage extends MemberFiles, Started {
  readonly backend: SwappableBackend;
  /** The directory of the database in use. */
  readonly databasePath: string;
  readonly database: Database;
  /** Appends to the log. */
  readonly raftLog: RaftLog;
  readonly directory: OwnDirectory;
  readonly force: ForcedStart;
}

/**
 * Locks the data directory, converts it if etcd wrote it, and opens its log and its database, or creates both for a new
 * member.
 * @throws DataDirError, DirectoryLockedError, WalError, MvccError, ClusterBootstrapError; MemberRemovedError
 */
export async function openMemberStorage(context: StartContext): Promise<MemberStorage> {
  const { dataDirectory, walDirectory } = context.options.member;
  const paths = dataDirPaths(dataDirectory, walDirectory);
  let force: ForcedStart | undefined;
  try {
    force = await ForcedStart.open(context, paths.snap);
    return await open(context, force);
  } catch (error) {
    const advice = force?.repeatAdvice;
    // The remedy for a missing log is the flag that has just been ignored.
    if (
      advice !== undefined &&
      error instanceof DataDirError &&
      /--force-new-cluster(?! has acted)/.test(error.message)
    )
      throw new DataDirError(`${error.message}. That flag is set, but has acted already. ${advice}`, { cause: error });
    throw explainDenial(error, paths);
  }
}

async function open(context: StartContext, force: ForcedStart): Promise<MemberStorage> {
  const { options, dependencies, onStop, fail } = context;
  const { fileSystem, clock, logger, metrics } = dependencies;
  const { dataDirectory, walDirectory } = options.member;
  const migration: EtcdMigrationOptions = {
    fileSystem,
    clock,
    logger: logger('storage/etcd-migration'),
    openBackend: async (directory) => (await dependencies.findBackend(directory)).open(),
    remove: (directory) => dependencies.removeDatabase(directory),
    findEtcdLock: async (database, wal) => dependencies.findEtcdLock?.(database, wal),
    allowMissingLog: force.isFirst,
    discardsV2Data: options.clustering.discardsV2Data,
    bumpAmount: options.clustering.forceBumpAmount,
  };
  // Before anything is created in the directory, including locks.
  const paths = dataDirPaths(dataDirectory, walDirectory);
  await explainRefusal(dataDirectory, () => checkNotRunning(paths, migration));
  const dataDir = await openDataDir(fileSystem, dataDirectory, walDirectory, () => migrateFromEtcd(paths, migration));
  onStop(() => dataDir.release());
  let isLockLost = false;
  void dataDir.lost.then((error) => {
    isLockLost = true;
    fail(error);
  });
  const opened = await openStorage(options, dependencies, dataDir, force, fail);
  // Runs when the database and the log are closed.
  onStop(async () => {
    if (!isLockLost) await restoreDatabaseName(fileSystem, dataDir.snap, logger('storage/database'));
  });
  // A callback that refers to `opened` would keep this database in memory after a snapshot has replaced it.
  const { wal } = opened;
  onStop(() => wal.close());
  const backend = new SwappableBackend(opened.backend);
  onStop(() => backend.close());
  const database = databaseOf(backend, clock, metrics.database);
  // Before the tables are loaded: nothing else uses the database yet.
  await defragmentAtBoot(database, options.tuning.bootstrapDefragThresholdMegabytes, logger('storage/boot-defrag'));
  const meta = new MetaTable(backend);
  const applied = meta.applied().index;
  const isNew = opened.isNew || opened.hasRejoined;
  const started = await startFromFiles(context, dataDir, force, { ...opened, backend, isNew });
  const { log } = started;
  const { nodeId: memberId, clusterId } = log.metadata;
  logger('storage/bootstrap').info(opened.isNew ? 'created a new member' : 'recovered a member', {
    'data-dir': dataDir.root,
    'local-member-id': hexId(memberId),
    'cluster-id': hexId(clusterId),
    'applied-index': applied,
    'last-index': log.entries.at(-1)?.index ?? log.snapshot?.index ?? 0,
  });
  return {
    memberId,
    clusterId,
    origin: await openOrigin(fileSystem, dataDir.snap, opened.log),
    dataDir,
    backend,
    databasePath: opened.path,
    database,
    raftLog: opened.raftLog,
    knownMembers: opened.known,
    isNew: opened.isNew,
    ...started,
    directory: await OwnDirectory.open(fileSystem, dataDir.snap),
    force,
  };
}
