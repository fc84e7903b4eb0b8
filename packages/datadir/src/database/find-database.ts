import type { Backend } from '@kontiki/mvcc';
import { MvccError } from '@kontiki/mvcc';
import type { CanReplay, FileBackend } from '@kontiki/mvcc/files';
import type { FileSystem, Logger } from '@kontiki/std';
import { mayBeCutShort } from '@kontiki/wal';
import { type DataDir, DataDirError } from '../layout/data-dir.js';
import { databasesUpTo } from '../layout/database-dirs.js';
import { NAMES, type Names } from '../layout/names.js';
import { REBUILD_OR_RESTORE, REPAIR_OR_REBUILD } from '../layout/remedies.js';
import { canContinue, fitLog } from '../log/fit-log.js';
import { isCovered } from '../log/open-log.js';
import type { RecoveredRaftLog } from '../log/raft-log.js';
import { appliedIn } from '../tables/meta.js';

/** A backend that other threads can read. */
export type MemberBackend = Backend & Pick<FileBackend, 'readView' | 'saveIndexCache' | 'loadIndexCache'>;

/** A database that is open for reading only. */
export interface FoundDatabase {
  get(table: string, key: Uint8Array): Uint8Array | undefined;
  /** Opens it for writing and creates it if it does not exist. */
  open(): Promise<MemberBackend>;
  close(): Promise<void>;
}

export interface Candidate {
  readonly path: string;
  readonly found: FoundDatabase;
  readonly applied: number;
}

/** The databases of a member, opened for reading only. */
export interface FoundDatabases {
  readonly inUse: Candidate;
  /** The log that continues it: see `fitLog`. */
  readonly log: RecoveredRaftLog;
  /** Superseded, incomplete and corrupt databases. */
  readonly others: readonly string[];
}

/** What it takes to find a member's database. */
export interface DatabaseDependencies {
  readonly fileSystem: FileSystem;
  /** Must read and check the database in `directory` without changing a file. */
  findBackend(directory: string, onError?: (error: unknown) => void, canReplay?: CanReplay): Promise<FoundDatabase>;
  logger(name: string): Logger;
  readonly limits?: { readonly wal?: { readonly segmentBytes?: number } };
}

/**
 * Finds the database with the highest applied index that the log covers; or else one that is ahead of it, as in a copy of a running member.
 *
 * A corrupt database is ignored if there is another one that the log covers: releases up to 0.1 removed databases file by file, and a crash could
 * leave some of the files. Replaying the log brings any covered database up to date.
 *
 * @throws DataDirError if there is none
 */
export async function findDatabase(
  world: DatabaseDependencies,
  { snap, wal }: Pick<DataDir, 'snap' | 'wal'>,
  log: RecoveredRaftLog,
  fail: (error: unknown) => void,
  names: Names = NAMES,
): Promise<FoundDatabases> {
  const { fileSystem } = world;
  const { candidates, unfinished } = await databasesUpTo(fileSystem, snap, log.snapshot?.index ?? 0, names);
  const readable: Candidate[] = [];
  const corrupt: unknown[] = [];
  try {
    for (const path of candidates) {
      try {
        const found = await findOne(world, path, fail, (rows) => canContinue(log, appliedIn(rows)));
        readable.push({ path, found, applied: appliedIn(found).index });
      } catch (error) {
        if (!isCorruption(error)) throw error;
        corrupt.push(error);
      }
    }
    readable.sort((a, b) => a.applied - b.applied);
    const inUse = readable.findLast(({ applied }) => isCovered(log, applied)) ?? readable.at(-1);
    if (inUse === undefined || (corrupt.length > 0 && !isCovered(log, inUse.applied))) {
      throw (
        corrupt[0] ?? new DataDirError(`no database in ${snap} belongs to the log in ${wal}. ${REBUILD_OR_RESTORE}`)
      );
    }
    const files = { ...world.limits?.wal, fileSystem, directory: wal, suffix: names.logSuffix };
    const fitted = await fitLog(log, inUse.found, wal, () => mayBeCutShort(files));
    for (const one of readable) if (one !== inUse) await one.found.close();
    for (const error of corrupt) {
      world
        .logger('storage/database')
        .warn('an unused database is corrupt and will be removed', { error: String(error) });
    }
    return { inUse, log: fitted, others: [...candidates, ...unfinished].filter((path) => path !== inUse.path) };
  } catch (error) {
    for (const { found } of readable) await found.close();
    throw error;
  }
}

function isCorruption(error: unknown): boolean {
  const cause = (error as Error).cause;
  return cause instanceof MvccError && cause.code === 'CORRUPT';
}

export async function findOne(
  world: Pick<DatabaseDependencies, 'findBackend'>,
  path: string,
  fail: (error: unknown) => void,
  canReplay?: CanReplay,
): Promise<FoundDatabase> {
  try {
    return await world.findBackend(path, fail, canReplay);
  } catch (error) {
    const reason = error instanceof Error ? rootMessage(error) : String(error);
    throw new DataDirError(
      `the database in ${path} cannot be opened: ${reason}. Nothing was changed. ${REPAIR_OR_REBUILD}`,
      {
        cause: error,
      },
    );
  }
}

function rootMessage(error: Error): string {
  return error.cause instanceof Error ? rootMessage(error.cause) : error.message;
}
