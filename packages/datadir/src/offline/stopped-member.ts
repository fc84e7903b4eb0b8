/*
 * The data of a stopped Kontiki member: its log, which is only read, and its database, opened as the server opens it.
 */
import type { Backend } from '@kontiki/mvcc';
import { findFileBackend } from '@kontiki/mvcc/files';
import { type DirectoryLock, noopLogger } from '@kontiki/std';
import { nodeFileSystem, stayAlive, systemClock } from '@kontiki/std/node';
import { readWal, WalError, type WalRecord } from '@kontiki/wal';
import { findDatabase } from '../database/find-database.js';
import { OfflineError } from '../errors.js';
import { levelDatabaseProblem } from '../layout/leveldb.js';
import { type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { checkRecord, decodeEntry, decodeSnapshotMark, ENTRY, SNAPSHOT } from '../log/raft-records.js';
import { isDirectory, lockDirectory } from './data-directory.js';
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
    const problem = await levelDatabaseProblem(nodeFileSystem, snap);
    if (problem !== undefined) throw new OfflineError('OFFLINE_VERSION', problem);
    if (!(await isDirectory(walDirectory))) {
      const remedy = 'if the server was started with --wal-dir, it is needed here, too';
      throw new OfflineError('OFFLINE_NOT_FOUND', `open ${walDirectory}: no such file or directory: ${remedy}`);
    }
    locks.push(await lockDirectory(walDirectory));
    const log = await readLog(walDirectory);
    const backend = await openDatabase(snap, walDirectory, log);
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
async function readLog(walDirectory: string): Promise<RecoveredRaftLog> {
  try {
    const records = await readWal({ fileSystem: nodeFileSystem, directory: walDirectory, check: checkRecord });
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
async function openDatabase(snap: string, wal: string, log: RecoveredRaftLog): Promise<Backend> {
  const dependencies = {
    fileSystem: nodeFileSystem,
    logger: () => noopLogger,
    findBackend: (directory: string) => findFileBackend({ fileSystem: nodeFileSystem, directory, clock: systemClock }),
  };
  try {
    const { inUse } = await findDatabase(dependencies, { snap, wal }, log, () => {});
    return await inUse.found.open();
  } catch (error) {
    throw damaged(error);
  }
}

function damaged(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof OfflineError) return error;
  const isMissing = error instanceof WalError && error.code === 'WAL_MISSING';
  return new OfflineError(isMissing ? 'OFFLINE_NOT_FOUND' : 'OFFLINE_CORRUPT', error.message, { cause: error });
}
