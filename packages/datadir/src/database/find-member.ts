import { DataDirError } from '../layout/data-dir.js';
import type { Paths } from '../layout/inventory.js';
import { NAMES, type Names } from '../layout/names.js';
import { skipTo } from '../log/fit-log.js';
import { type BootstrapOptions, type Bootstrapped, bootstrap, boundsOf } from '../log/open-log.js';
import { type RecoveredRaftLog, recoverRaftLog } from '../log/raft-log.js';
import { readUnapplied } from '../log/read-bounded.js';
import { confStateIn } from '../tables/meta.js';
import { type DatabaseDependencies, type FoundDatabases, findDatabase } from './find-database.js';
import { findReplayableDatabase } from './replay-database.js';

export interface FindMemberOptions extends Omit<BootstrapOptions, 'accept' | 'walDirectory' | 'logSuffix'> {
  /** Default: those of the current format. */
  readonly names?: Names;
  /** Whether the caller applies the entries, so that a database before the last snapshot mark can do. Default: no. */
  readonly replays?: boolean;
  /** Called if the database fails after it was opened. */
  readonly fail: (error: unknown) => void;
}

/** The open log of a member, and its database, which the caller must open or close. */
export interface FoundMember extends Bootstrapped {
  readonly databases: FoundDatabases;
  /** Makes the log on the disk begin where `log` does. The database must be open, which makes it durable. */
  alignLog(): Promise<void>;
}

/**
 * Opens the log and finds the database that belongs to it. Both are checked before any file is changed.
 * @throws DataDirError, WalError
 */
export async function findMember(
  dependencies: DatabaseDependencies,
  paths: Paths,
  { names = NAMES, replays = false, fail, ...options }: FindMemberOptions,
): Promise<FoundMember> {
  let databases: FoundDatabases | undefined;
  let isAhead = false;
  const accept: BootstrapOptions['accept'] = async (log, records) => {
    try {
      databases = await findDatabase(dependencies, paths, log, fail, names);
    } catch (error) {
      if (replays && error instanceof DataDirError)
        databases = await findReplayableDatabase(dependencies, paths, log, fail);
      if (databases === undefined) throw error;
      return;
    }
    isAhead = databases.log !== log;
    if (isAhead || records === undefined) return;
    const { found, applied } = databases.inUse;
    const confState = confStateIn(found);
    databases = {
      ...databases,
      log: await (confState === undefined ? recoverRaftLog(records) : readUnapplied(records, applied, confState)),
    };
  };
  const opened = await bootstrap({ ...options, walDirectory: paths.wal, logSuffix: names.logSuffix, accept }).catch(
    async (error: unknown) => {
      await databases?.inUse.found.close();
      throw error;
    },
  );
  const log: RecoveredRaftLog = databases!.log;
  const { raftLog } = opened;
  const isShortened = boundsOf(log).base > boundsOf(opened.log).base;
  const alignLog = async (): Promise<void> => {
    if (isAhead) {
      await skipTo(log, raftLog);
      dependencies
        .logger('storage/format')
        .warn('the database is ahead of the log, as in a copy of a running member; the log continues behind it', {
          'applied-index': log.snapshot?.index,
        });
    } else if (isShortened) {
      await raftLog.append({ entries: [], hardState: log.hardState!, compacted: log.snapshot!, mustSync: true });
    }
  };
  const member = { ...opened, log, databases: databases!, alignLog };
  // The open log keeps `accept`, and would keep the tables of a database that a snapshot has replaced.
  databases = undefined;
  return member;
}
