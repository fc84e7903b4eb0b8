import { checkClusterVersion, ETCD_VERSION, isReadableStorageVersion } from '@kontiki/cluster';
import type { ConfState } from '@kontiki/raft';
import { decodeChange, stepsOf } from '@kontiki/raft/internal';
import type { FileSystem } from '@kontiki/std';
import { mayBeCutShort, WalError } from '@kontiki/wal';
import { DataDirError } from '../layout/data-dir.js';
import { REBUILD_OR_FORCE, REBUILD_OR_RESTORE } from '../layout/remedies.js';
import { fitLog } from '../log/fit-log.js';
import type { RecoveredRaftLog } from '../log/raft-log.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { appliedIn } from '../tables/meta.js';
import { AppliedEntries } from './applied-entries.js';
import { type EtcdDatabase, openEtcdDatabase } from './read-database.js';
import { ETCD_SEGMENT_BYTES, readEtcdLog } from './read-log.js';
import { type EtcdMembers, readMembers } from './read-members.js';
import { readMembersHistory } from './read-snapshot-file.js';
import { findV2Data } from './v2-data.js';

/** The log and the database of a stopped etcd member. */
export interface EtcdDirectory {
  readonly log: RecoveredRaftLog;
  readonly database: EtcdDatabase;
  readonly membership: EtcdMembers;
  /** The path of some data of the v2 API, if the directory has any. */
  readonly v2Path?: string | undefined;
}

const encoder = new TextEncoder();

/**
 * Opens the directory of a stopped etcd member for reading, and checks it: the whole log, every page of the database, and that the two belong
 * together. Changes no file. The caller must close the database.
 *
 * @param directories  `wal` with the log, `snap` with the database
 * @param applied  limits the memory for the log
 * @throws DataDirError with the file and the remedy
 */
export async function openEtcdDirectory(
  fileSystem: FileSystem,
  directories: { readonly wal: string; readonly snap: string },
  applied?: AppliedEntries,
): Promise<EtcdDirectory> {
  const directory = await openWithUncheckedPages(fileSystem, directories, applied);
  try {
    await checkPages(directory.database);
    return directory;
  } catch (error) {
    await directory.database.close();
    throw error;
  }
}

/**
 * Checks every page of the database. The largest bucket that was read to its end is not read again.
 * @throws DataDirError with the file and the remedy
 */
export function checkPages({ path, reader }: EtcdDatabase): Promise<void> {
  return explained(unreadable(path), () => reader.check());
}

async function openWithUncheckedPages(
  fileSystem: FileSystem,
  { wal, snap }: { readonly wal: string; readonly snap: string },
  applied?: AppliedEntries,
): Promise<EtcdDirectory> {
  const written = await readLog(fileSystem, wal, applied);
  const database = await openDatabaseFor(fileSystem, snap, written);
  try {
    checkVersion(database);
    checkHasTerm(database);
    const log = await fitTogether(fileSystem, written, database, wal);
    const v2Path = findV2Data(await readMembersHistory(fileSystem, snap, written));
    return { log, database, v2Path, membership: await findMembers(fileSystem, snap, database, { written, log }) };
  } catch (error) {
    await database.close();
    throw error;
  }
}

/**
 * Like {@link openEtcdDirectory}, within bounded memory for applied entries. Only `kept` may be written. The caller must
 * call {@link checkPages} after it has read the database, and before its copy takes effect.
 */
export async function openForConversion(
  fileSystem: FileSystem,
  directories: { readonly wal: string; readonly snap: string },
): Promise<EtcdDirectory & { readonly kept: RecoveredRaftLog }> {
  // An unreadable database is reported after the log has been checked.
  const applied = new AppliedEntries(await appliedIndexOf(fileSystem, `${directories.snap}/db`).catch(() => 0));
  const directory = await openWithUncheckedPages(fileSystem, directories, applied);
  return { ...directory, kept: applied.cut(directory.log, directory.membership.confState) };
}

async function appliedIndexOf(fileSystem: FileSystem, path: string): Promise<number> {
  const database = await openEtcdDatabase(fileSystem, path);
  await database.close();
  return appliedIn(database.tables).index;
}

/**
 * Opens a snapshot or a database that has no log, and checks it: its checksum if it has one, and every page. The caller must close it.
 * @throws DataDirError with the file and the remedy
 */
export async function openLoneDatabase(fileSystem: FileSystem, path: string): Promise<EtcdDatabase> {
  const database = await explained(`cannot read ${path}; nothing was changed. Use another snapshot`, async () => {
    const file = await DatabaseFile.open(fileSystem, path);
    try {
      if (file.hasChecksum) await file.verifyChecksum({});
      await file.check({});
    } finally {
      await file.close();
    }
    return openEtcdDatabase(fileSystem, path);
  });
  try {
    checkVersion(database);
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

/** The members as of the applied index. @param logs  the log as it was read, and as it continues the database */
export async function findMembers(
  fileSystem: FileSystem,
  snap: string,
  database: EtcdDatabase,
  { written, log }: { readonly written: RecoveredRaftLog; readonly log: RecoveredRaftLog },
): Promise<EtcdMembers> {
  const membersBy = async (one: RecoveredRaftLog): Promise<EtcdMembers> =>
    readMembers(database.tables, await readMembersHistory(fileSystem, snap, one));
  const membership = await membersBy(written);
  // The entries that a log lacks behind its end may have changed the members.
  return log === written || isSameConfState(membership.confState, log.snapshot!.confState)
    ? membership
    : membersBy(log);
}

function isSameConfState(a: ConfState, b: ConfState): boolean {
  const print = ({ voters, learners }: ConfState): string => `${voters.toSorted()} ${learners.toSorted()}`;
  return print(a) === print(b);
}

/** Whether the member was removed from its cluster: by what its database has, or by a committed entry that etcd had not applied yet. */
export function isRemovedMember({ log, database: { tables }, membership }: EtcdDirectory): boolean {
  const self = log.metadata.nodeId;
  if (membership.removed.includes(self)) return true;
  const applied = appliedIn(tables).index;
  const committed = log.hardState?.commit ?? 0;
  return log.entries.some(
    (entry) =>
      entry.kind !== 'normal' &&
      entry.index > applied &&
      entry.index <= committed &&
      stepsOf(decodeChange(entry)).some(({ action, node }) => action === 'remove' && node === self),
  );
}

/**
 * The database that belongs to the log. It is `db`, unless the member stopped between receiving a snapshot from its leader and replacing `db` by
 * it; etcd completes that when it starts.
 */
async function openDatabaseFor(fileSystem: FileSystem, snap: string, log: RecoveredRaftLog): Promise<EtcdDatabase> {
  const open = (path: string): Promise<EtcdDatabase> =>
    explained(unreadable(path), () => openEtcdDatabase(fileSystem, path));
  const database = await open(`${snap}/db`);
  const { index = 0 } = log.snapshot ?? {};
  if (appliedIn(database.tables).index >= index) return database;
  const received = `${snap}/${index.toString(16).padStart(16, '0')}.snap.db`;
  if (!(await fileSystem.exists(received))) return database;
  await database.close();
  return open(received);
}

/** @throws DataDirError, ClusterTooNewError */
function checkVersion(database: EtcdDatabase): void {
  const text = (table: string, key: string): string | undefined => {
    const value = database.tables.get(table, encoder.encode(key));
    return value && new TextDecoder().decode(value);
  };
  const storageVersion = text('meta', 'storageVersion');
  if (storageVersion !== undefined && !isReadableStorageVersion(storageVersion)) {
    throw new DataDirError(
      `${database.path} was written by etcd ${storageVersion}, which is newer than this program (${ETCD_VERSION}). ` +
        'Nothing was changed. Start that version of etcd, or a newer version of this program',
    );
  }
  const clusterVersion = text('cluster', 'clusterVersion');
  if (clusterVersion !== undefined) checkClusterVersion(clusterVersion);
}

/** A snapshot may have been put in the place of the database. @throws DataDirError */
async function fitTogether(
  fileSystem: FileSystem,
  log: RecoveredRaftLog,
  database: EtcdDatabase,
  wal: string,
): Promise<RecoveredRaftLog> {
  try {
    const files = { fileSystem, directory: wal, segmentBytes: ETCD_SEGMENT_BYTES };
    return await fitLog(log, database.tables, wal, () => mayBeCutShort(files));
  } catch (error) {
    throw new DataDirError(`${(error as Error).message}. ${REBUILD_OR_FORCE}`);
  }
}

/** etcd 3.5 was the first to store the term beside the applied index. @throws DataDirError */
function checkHasTerm(database: EtcdDatabase): void {
  const { index, term } = appliedIn(database.tables);
  if (index > 0 && term === 0) {
    throw new DataDirError(
      `${database.path} was written by etcd 3.4 or older. Nothing was changed. ` +
        'Upgrade the cluster to etcd 3.5 first, one minor version at a time, or move the data by snapshot ' +
        '("By snapshot" in docs/guides/move-in-from-etcd.md)',
    );
  }
}

async function readLog(fileSystem: FileSystem, wal: string, applied?: AppliedEntries): Promise<RecoveredRaftLog> {
  try {
    return await readEtcdLog(fileSystem, wal, applied && ((record) => applied.thin(record)));
  } catch (error) {
    const isMissing = error instanceof WalError && error.code === 'WAL_MISSING';
    const hint = isMissing ? `. If etcd had a --wal-dir, start with the same. ${REBUILD_OR_FORCE}` : '';
    throw new DataDirError(`cannot read the log of etcd in ${wal}; nothing was changed${hint}`, { cause: error });
  }
}

function unreadable(path: string): string {
  return `cannot read the database of etcd in ${path}; nothing was changed. ${REBUILD_OR_RESTORE}`;
}

/** Wraps an error: the cause says what is wrong and where. */
async function explained<T>(message: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw new DataDirError(message, { cause: error });
  }
}
