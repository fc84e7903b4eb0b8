/*
 * The data of a stopped Kontiki member: its log, which is only read, and its database, opened as the server opens it.
 */
import type { Backend } from '@kontiki/mvcc';
import { findFileBackend } from '@kontiki/mvcc/files';
import { type DirectoryLock, noopLogger } from '@kontiki/std';
import { nodeFileSystem, stayAlive, systemClock } from '@kontiki/std/node';
import { readWal, WalError, type WalRecord } from '@kontiki/wal';
import { type DatabaseDependencies, findDatabase } from '../database/find-database.js';
import { OfflineError } from '../errors.js';
import type { Names } from '../layout/names.js';
import { type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { checkRecord, decodeEntry, decodeSnapshotMark, ENTRY, SNAPSHOT } from '../log/raft-records.js';
import { findNames, isDirectory, lockDirectory } from './data-directory.js';
import { nodeHost } from './host.js';

export interface StoppedMember {
  readonly log: RecoveredRaftLog;
  readonly backend: Backend;
  /** Closes the files and releases the locks, which keep a server from starting. */
  close(): Promise<void>;
}

/**
 * @param walDirectory  where the log is, when it is not in the data directory
 * @throws OfflineError `OFFLINE_IN_USE`, `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT`
 */
export async function openStoppedMember(
  dataDirectory: string,
  walDirectory: string = `${dataDirectory}/member/wal`,
): Promise<StoppedMember> {
  const snap = `${dataDirectory}/member/snap`;
  const locks: DirectoryLock[] = [];
  const end = stayAlive();
  const release = async (): Promise<void> => {
    end();
    for (const lock of locks.splice(0).reverse()) await lock.release();
  };
  try {
    locks.push(await lockDirectory(dataDirectory));
    if (!(await isDirectory(walDirectory))) {
      const remedy = 'if the server was started with --wal-dir, it is needed here, too';
      throw new OfflineError('OFFLINE_NOT_FOUND', `open ${walDirectory}: no such file or directory: ${remedy}`);
    }
    locks.push(await lockDirectory(walDirectory));
    const names = await findNames(nodeFileSystem, { snap, wal: walDirectory });
    const { log, backend } = await openDatabase(snap, walDirectory, await readLog(walDirectory, names), names);
    return {
      log,
      backend,
      async close() {
        try {
          await backend.close();
        } finally {
          await release();
          for (const directory of [dataDirectory, walDirectory]) await nodeHost.adoptOwner(directory);
        }
      },
    };
  } catch (error) {
    await release();
    throw error;
  }
}

/** Holds the entries after the last snapshot only: the segments before them may be large. */
async function readLog(directory: string, { logSuffix: suffix }: Names): Promise<RecoveredRaftLog> {
  try {
    const records = await readWal({ fileSystem: nodeFileSystem, directory, suffix, check: checkRecord });
    let snapshotIndex = 0;
    for await (const { type, data } of records) if (type === SNAPSHOT) snapshotIndex = decodeSnapshotMark(data).index;
    return await recoverRaftLog(entriesFrom(snapshotIndex, records));
  } catch (error) {
    throw damaged(error);
  }
}

/** The records without entries before `index`. */
async function* entriesFrom(index: number, records: AsyncIterable<WalRecord>): AsyncGenerator<WalRecord> {
  for await (const record of records) {
    if (record.type !== ENTRY || decodeEntry(record.data).index >= index) yield record;
  }
}

/** The database that a start would choose. */
async function openDatabase(
  snap: string,
  wal: string,
  written: RecoveredRaftLog,
  names: Names,
): Promise<Omit<StoppedMember, 'close'>> {
  const dependencies: DatabaseDependencies = {
    fileSystem: nodeFileSystem,
    logger: () => noopLogger,
    findBackend: (directory, _, canReplay) =>
      findFileBackend({ fileSystem: nodeFileSystem, directory, clock: systemClock, ...(canReplay && { canReplay }) }),
  };
  try {
    const { inUse, log } = await findDatabase(dependencies, { snap, wal }, written, () => {}, names);
    return { log, backend: await inUse.found.open() };
  } catch (error) {
    throw damaged(error);
  }
}

function damaged(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof OfflineError) return error;
  const isMissing = error instanceof WalError && error.code === 'WAL_MISSING';
  return new OfflineError(isMissing ? 'OFFLINE_NOT_FOUND' : 'OFFLINE_CORRUPT', error.message, { cause: error });
}
