import { type Member, storageVersionOf } from '@kontiki/cluster';
import type { Backend } from '@kontiki/mvcc';
import { decodeChange, stepsOf } from '@kontiki/raft/internal';
import type { Clock, FileSystem, Logger } from '@kontiki/std';
import { bumpRevision, raisedRevision } from '../database/bump-revision.js';
import { DataDirError, type DataDirPaths, isFile } from '../layout/data-dir.js';
import { isDatabaseName } from '../layout/database-dirs.js';
import { hasEtcdDatabase } from '../layout/etcd-database.js';
import { findFormat } from '../layout/format.js';
import { checkMarkers } from '../layout/markers.js';
import { setCorruptionMark } from '../layout/marks.js';
import { MemberRemovedError } from '../layout/member-removed-error.js';
import { NAMES } from '../layout/names.js';
import { writePlaceholder } from '../layout/placeholder.js';
import { hasLog } from '../log/open-log.js';
import { isRestored, OriginChecksum, writeOrigin } from '../log/origin.js';
import { createRaftLog, type RecoveredRaftLog } from '../log/raft-log.js';
import { loadSnapshotFile } from '../snapshot/snapshot-file.js';
import { MembersTable } from '../tables/members.js';
import { appliedIn, MetaTable } from '../tables/meta.js';
import { checkNotFoundedBeside } from './leftovers.js';
import { completeSwitch, migrationPaths, removeCopies, switchDirectories } from './migration-switch.js';
import type { EtcdDatabase } from './read-database.js';
import { checkPages, isRemovedMember, openForConversion, openLoneDatabase } from './read-directory.js';
import { correctMembers, type EtcdMembers, readMembers } from './read-members.js';
import { hasReplacedDatabase, openReplacedDatabase } from './replaced-database.js';
import { areRevisionsKept, RestoredRevision } from './restored-revision.js';
import { v2DataError } from './v2-data.js';
import { commandsToGoBack, commandsToReplace, quoted } from './way-back.js';

export interface EtcdMigrationOptions {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Creates a database. */
  openBackend(directory: string): Promise<Backend>;
  /** Removes a directory with its contents; does nothing if it does not exist. */
  remove(directory: string): Promise<void>;
  /** A file that a running etcd has locked; undefined if there is none. */
  findEtcdLock(database: string, walDirectory: string): Promise<string | undefined>;
  /** A database without a log is converted too, for `--force-new-cluster`. Default false. */
  readonly allowMissingLog?: boolean;
  /** A directory with data of the v2 API is converted without that data. By default it is refused. */
  readonly discardsV2Data?: boolean | undefined;
  /** What to add to the revision of a member that another tool has restored alone. Default: see `raisedRevision`. */
  readonly bumpAmount?: number | undefined;
}

/** What is converted. */
interface Source {
  readonly database: EtcdDatabase;
  readonly log: RecoveredRaftLog | undefined;
  /** The part of the log that is converted. Default: all. */
  readonly kept?: RecoveredRaftLog;
  readonly membership: EtcdMembers;
  readonly v2Path?: string | undefined;
}

/**
 * Converts the data directory of a stopped etcd member, which then continues as the same member. etcd's files are read and checked, converted beside
 * the originals, and then moved aside unchanged: see `migration-switch.ts`. So is a database of etcd beside a log of Kontiki: see
 * `replaced-database.ts`. Does nothing for other directories.
 *
 * Call {@link checkNotRunning} before.
 *
 * @throws DataDirError, ClusterTooNewError, MemberRemovedError; the directory is unchanged then
 */
export async function migrateFromEtcd(dataDir: DataDirPaths, options: EtcdMigrationOptions): Promise<void> {
  const { fileSystem, logger } = options;
  const paths = migrationPaths(dataDir);
  await checkMarkers(fileSystem, dataDir, 'start', logger);
  if (await completeSwitch(paths, options)) {
    logger.info("completed an interrupted conversion of etcd's data directory; etcd's files are kept unchanged", {
      'data-dir': dataDir.root,
    });
  }
  if (!(await hasEtcdDatabase(fileSystem, dataDir.snap)) || (await findFormat(fileSystem, dataDir)) !== 'etcd') return;
  await checkNotFoundedBeside(fileSystem, dataDir);
  const isReplaced = await hasReplacedDatabase(fileSystem, dataDir);
  logger.info(isReplaced ? 'converting the database file beside the log' : 'converting the data directory of etcd', {
    'data-dir': dataDir.root,
  });
  const source: Source =
    options.allowMissingLog === true && !(await hasLog(fileSystem, dataDir.wal))
      ? await withoutLog(await openLoneDatabase(fileSystem, `${dataDir.snap}/db`))
      : await (isReplaced ? openReplacedDatabase : openForConversion)(fileSystem, dataDir);
  const { database, log, membership, v2Path } = source;
  const { members } = membership;
  try {
    if (log !== undefined && isRemovedMember({ log, database, membership })) throw new MemberRemovedError();
    if (v2Path !== undefined) {
      if (options.discardsV2Data !== true) throw v2DataError(dataDir.root, v2Path);
      logger.warn("discarding data of etcd's v2 API, as --v2-deprecation allows; it remains only in etcd's files", {
        path: v2Path,
      });
    }
    logger.info('opened the files of etcd; writing the converted ones', {
      'applied-index': appliedIn(database.tables).index,
      'database-size-bytes': database.reader.sizeBytes,
    });
    await convert(source, dataDir, options);
  } finally {
    await database.close();
  }
  // A mark is about the database that this file has replaced.
  await setCorruptionMark(fileSystem, dataDir.snap, undefined);
  const hadOwn = (await fileSystem.list(dataDir.snap)).some((name) => isDatabaseName(name));
  const kept = await switchDirectories(paths, options);
  const keptDirectories = [kept.snap, ...(kept.wal === undefined ? [] : [kept.wal])];
  if (isReplaced) {
    logger.warn(
      'a file was put in the place of member/snap/db and is the database now; check the data before you remove the replaced files',
      {
        'kept-in': keptDirectories,
      },
    );
    return;
  }
  if (hadOwn) {
    logger.warn(
      'the directory had files of both etcd and Kontiki; those of etcd came last and are used. Writes that only Kontiki had are set aside',
      {
        'kept-in': keptDirectories,
      },
    );
  }
  const self = members.find(({ id }) => id === log?.metadata.nodeId);
  logger.info("converted the data directory of etcd; etcd's files are kept unchanged", {
    'kept-in': keptDirectories,
    note: `etcd's files do not receive new writes; to return to etcd with the current data, see docs/guides/move-out-to-etcd.md`,
    'to-go-back':
      self !== undefined && isOneOfSeveral(log!, members)
        ? `stop this server, then: ${commandsToReplace(paths, kept, self)}; start etcd with --initial-cluster-state=existing`
        : `stop this server, then: ${await commandsToGoBack(fileSystem, paths, kept)}`,
    'to-remove-them': `when you will not go back${hadOwn ? ', and need no write that only Kontiki had' : ''}${v2Path === undefined ? '' : ', and need none of the v2 data'}: rm -r ${keptDirectories.map(quoted).join(' ')}`,
  });
}

async function withoutLog(database: EtcdDatabase): Promise<Source> {
  const membership = await readMembers(database.tables, { confState: undefined, entries: [] });
  return { database, log: undefined, membership };
}

/** Whether there are other members, or have been since the last snapshot. */
function isOneOfSeveral(log: RecoveredRaftLog, members: readonly Member[]): boolean {
  const changes = log.entries.flatMap((entry) => (entry.kind === 'normal' ? [] : stepsOf(decodeChange(entry))));
  return [...members.map(({ id }) => id), ...changes.map(({ node }) => node)].some((id) => id !== log.metadata.nodeId);
}

/**
 * Checks that no etcd runs on the files of an etcd member. Does nothing for other directories.
 * @throws DataDirError if one does
 */
export async function checkNotRunning(
  { root, snap, wal }: DataDirPaths,
  { fileSystem, findEtcdLock }: Pick<EtcdMigrationOptions, 'fileSystem' | 'findEtcdLock'>,
): Promise<void> {
  if (!(await isFile(fileSystem, `${snap}/db`))) return;
  const locked = await findEtcdLock(`${snap}/db`, wal);
  if (locked === undefined) return;
  throw new DataDirError(`${root} is in use: a running etcd has locked ${locked}. Nothing was changed. Stop it first`);
}

/** Writes the converted files, or none if it fails. */
async function convert(source: Source, dataDir: DataDirPaths, options: EtcdMigrationOptions): Promise<void> {
  const { database, kept: log = source.log } = source;
  const { fileSystem, clock } = options;
  const paths = migrationPaths(dataDir);
  const { snap, wal } = paths;
  try {
    await fileSystem.makeDirectory(snap.converted);
    const origin = log !== undefined && isRestored(log) ? new OriginChecksum() : undefined;
    const isAlone = origin !== undefined && source.membership.members.length === 1;
    const mayRaise = isAlone && options.bumpAmount !== 0 && !(await areRevisionsKept(fileSystem, dataDir.snap));
    const restored = mayRaise ? new RestoredRevision() : undefined;
    const applied = await convertDatabase(source, `${snap.converted}/${NAMES.database}`, { origin, restored }, options);
    if (origin !== undefined) await writeOrigin(fileSystem, snap.converted, String(origin));
    if (log !== undefined) {
      // etcd may have applied entries whose commit index it had not stored yet.
      const hardState = log.hardState && { ...log.hardState, commit: Math.max(log.hardState.commit, applied) };
      await createRaftLog({ fileSystem, clock, directory: wal.converted }, { ...log, ...(hardState && { hardState }) });
      await writePlaceholder(fileSystem, wal.path, wal.converted);
      await fileSystem.syncDirectory(wal.converted);
    }
    for (const parent of [snap.converted, snap.staging, snap.path]) await fileSystem.syncDirectory(parent);
    // It may have been started meanwhile.
    await checkNotRunning(dataDir, options);
  } catch (error) {
    await removeCopies(paths, options);
    if (!isDiskFull(error)) throw error;
    throw new DataDirError(
      `there is no space to convert the data directory of etcd: it takes about ${megabytes(database)} MB beside etcd's own ` +
        `files, which are kept. Nothing was changed`,
      { cause: error },
    );
  }
}

/** @returns the applied index */
async function convertDatabase(
  { database, membership }: Source,
  path: string,
  {
    origin,
    restored,
  }: { readonly origin: OriginChecksum | undefined; readonly restored: RestoredRevision | undefined },
  { openBackend, bumpAmount, clock, logger }: EtcdMigrationOptions,
): Promise<number> {
  const backend = await openBackend(path);
  try {
    const loading = loadSnapshotFile(database.reader, backend, (table, records) => {
      origin?.add(table, records);
      restored?.add(table, records);
    });
    // The check comes last, when it has little left to read. Its error replaces others, since it has the remedy.
    await loading.finally(() => checkPages(database));
    const meta = new MetaTable(backend);
    await correctMembers(backend, membership);
    if (membership.members.length > 0) meta.saveConfState(membership.confState);
    const { clusterVersion } = await new MembersTable(backend).load();
    if (meta.storageVersion() === undefined) meta.saveStorageVersion(storageVersionOf(clusterVersion));
    const latest = restored?.unraised(backend);
    if (latest !== undefined) {
      const revision = bumpAmount === undefined ? raisedRevision(latest, clock.now()) : latest + bumpAmount;
      await bumpRevision(backend, revision);
      logger.warn(
        'raised the revision of the restored data and dropped its history, so that watchers read their keys again',
        {
          'latest-revision': latest,
          'new-latest-revision': revision,
          note: 'to keep both, restore again, and start with --force-new-cluster-bump-amount=0',
        },
      );
    }
    await backend.commit({ sync: true });
    return meta.applied().index;
  } finally {
    await backend.close();
  }
}

function megabytes(database: EtcdDatabase): number {
  return Math.ceil(database.reader.sizeBytes / 1_000_000);
}

function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code } = error as NodeJS.ErrnoException;
  return code === 'ENOSPC' || code === 'EDQUOT' || isDiskFull(error.cause);
}
