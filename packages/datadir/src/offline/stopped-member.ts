/*
 * The data of a stopped Kontiki member: its log, which is only read, and its database, opened as the server opens it.
 */

import type { Backend } from '@kontiki/mvcc';
import { findFileBackend } from '@kontiki/mvcc/internal';
import { type Logger, noopLogger } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { readWal, WalError, type WalRecord } from '@kontiki/wal';
import { type DatabaseDependencies, findDatabase } from '../database/find-database.js';
import { OfflineError } from '../errors.js';
import { dataDirPaths } from '../layout/data-dir.js';
import type { Command } from '../layout/markers.js';
import type { Names } from '../layout/names.js';
import { type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { checkRecord, decodeEntry, decodeSnapshotMark, ENTRY, SNAPSHOT } from '../log/raft-records.js';
import { admitCommand, findNames, isDirectory } from './data-directory.js';
import { whileLocked } from './while-locked.js';

export interface StoppedMember {
  readonly log: RecoveredRaftLog;
  readonly backend: Backend;
}

interface StoppedMemberOptions {
  readonly dataDirectory: string;
  /** Where the log is, when it is not in the data directory. */
  readonly walDirectory?: string | undefined;
  readonly logger?: Logger | undefined;
}

/**
 * Runs `work` on a member, which cannot start meanwhile.
 * @throws OfflineError `OFFLINE_IN_USE`, `OFFLINE_NOT_FOUND`, `OFFLINE_CORRUPT`
 */
export function withStoppedMember<T>(
  command: Command,
  { dataDirectory, walDirectory, logger }: StoppedMemberOptions,
  work: (member: StoppedMember) => Promise<T>,
): Promise<T> {
  const paths = dataDirPaths(dataDirectory, walDirectory);
  const { snap, wal } = paths;
  return whileLocked(paths, async () => {
    if (!(await isDirectory(wal))) {
      const remedy = 'if the server was started with --wal-dir, it is needed here, too';
      throw new OfflineError('OFFLINE_NOT_FOUND', `open ${wal}: no such file or directory: ${remedy}`);
    }
    await admitCommand(nodeFileSystem, paths, command, logger);
    const names = await findNames(nodeFileSystem, paths);
    const member = await openDatabase(snap, wal, await readLog(wal, names), names);
    return work(member).finally(() => member.backend.close());
  });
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
): Promise<StoppedMember> {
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
