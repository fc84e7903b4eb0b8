/*
 * Starts a member whose database is older than the last snapshot mark of its log, by applying the retained entries again.
 * The log on the disk keeps that mark, so a start after a kill finds the same case, with fewer entries to apply.
 */
import { hexId } from '@kontiki/cluster';
import type { FileSystem } from '@kontiki/std';
import { WalError } from '@kontiki/wal';
import { DataDirError } from '../layout/data-dir.js';
import { databasesUpTo } from '../layout/database-dirs.js';
import type { Paths } from '../layout/inventory.js';
import { readCorruptionMark } from '../layout/marks.js';
import { BEFORE_REPAIR } from '../layout/names.js';
import { boundsOf } from '../log/open-log.js';
import type { RecoveredRaftLog } from '../log/raft-log.js';
import { type LogFiles, type RetainedLog, readEntriesAfter, scanRetainedLog } from '../log/retained-log.js';
import { appliedIn, confStateIn, type Rows } from '../tables/meta.js';
import { type DatabaseDependencies, type FoundDatabases, findOne } from './find-database.js';

export const EMPTY_DATABASE: Rows = { get: () => undefined };

/** @returns why the entries may not lead from this database to the member's last state; `undefined` if they do */
export async function findReplayObstacle(
  fileSystem: FileSystem,
  snap: string,
  { first, terms, gap, mayLackEnd }: RetainedLog,
  database: Rows,
): Promise<string | undefined> {
  if (mayLackEnd) return 'its end may be missing';
  if ((await readCorruptionMark(fileSystem, snap)) !== undefined) {
    return 'the member has run with corrupt data, and the log does not show which writes it rejected because of that';
  }
  const { index, term } = appliedIn(database);
  if (index === 0) return gap;
  return terms[index - first] === term
    ? undefined
    : `it lacks entry ${index} of term ${term}, which the database has applied`;
}

/** Whether a start accepts this database although it is older than the last snapshot mark. Changes nothing. */
export async function isReplayable(
  files: LogFiles,
  snap: string,
  log: RecoveredRaftLog,
  database: Rows,
): Promise<boolean> {
  const { fileSystem } = files;
  const { index } = appliedIn(database);
  if (index >= boundsOf(log).base) return false;
  // A missing database may be on a disk that is not mounted, so the operator must ask for a new one.
  const isOwn =
    index === 0
      ? await fileSystem.exists(`${snap}/${BEFORE_REPAIR}`)
      : database.get('members', new TextEncoder().encode(hexId(log.metadata.nodeId))) !== undefined &&
        confStateIn(database) !== undefined;
  try {
    return isOwn && (await findReplayObstacle(fileSystem, snap, await scanRetainedLog(files), database)) === undefined;
  } catch (error) {
    if (error instanceof WalError) return false;
    throw error;
  }
}

/**
 * For a directory that `findDatabase` has refused. Changes nothing.
 * @returns the database with a log that begins at its applied index; `undefined` unless it {@link isReplayable}
 */
export async function findReplayableDatabase(
  dependencies: DatabaseDependencies,
  { snap, wal }: Paths,
  log: RecoveredRaftLog,
  fail: (error: unknown) => void,
): Promise<FoundDatabases | undefined> {
  const { fileSystem } = dependencies;
  const { metadata, hardState } = log;
  const { base } = boundsOf(log);
  const { candidates, unfinished } = await databasesUpTo(fileSystem, snap, base);
  const [path] = candidates;
  if (path === undefined || candidates.length > 1 || hardState === undefined) return undefined;
  // No earlier state of damaged files is accepted, because opening it would delete the later files.
  const found = await findOne(dependencies, path, fail, () => false).catch((error: unknown) => {
    if (!(error instanceof DataDirError)) throw error;
  });
  if (found === undefined) return undefined;
  let result: FoundDatabases | undefined;
  try {
    const files = { ...dependencies.limits?.wal, fileSystem, directory: wal };
    if (!(await isReplayable(files, snap, log, found))) return undefined;
    const applied = appliedIn(found);
    dependencies
      .logger('storage/database')
      .warn('the database lacks changes that it once had; applying them again from the log', {
        'applied-index': applied.index,
        'snapshot-index': base,
      });
    const replayed: RecoveredRaftLog = {
      metadata,
      entries: await readEntriesAfter(files, applied.index),
      hardState: { ...hardState, commit: Math.max(hardState.commit, base) },
      ...(applied.index > 0 && { snapshot: { ...applied, confState: confStateIn(found)! } }),
    };
    result = { inUse: { path, found, applied: applied.index }, log: replayed, others: unfinished };
    return result;
  } finally {
    if (result === undefined) await found.close();
  }
}
