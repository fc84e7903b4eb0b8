import { rowsOf } from '@kontiki/mvcc';
import { HISTORY_TABLE, readMarks } from '@kontiki/mvcc/internal';
import { nodeFileSystem } from '@kontiki/std/node';
import { SmallTables } from '../etcd/small-tables.js';
import { type CommandOptions, Meter } from '../progress.js';
import { findDataDirectory, findOwner, isDirectory, refuseLockedFile, refuseRunningEtcd } from './data-directory.js';
import { hasDatabaseFiles } from './database-directory.js';
import { type HashKvResult, hashHistory } from './hash-history.js';
import { withStoppedMember } from './stopped-member.js';
import { openStoredDatabase } from './stored-database.js';
import { whileVerifying } from './while-verifying.js';

export type { HashKvResult };

export interface HashKvOptions extends CommandOptions {
  /** A snapshot, the data directory of a stopped etcd or Kontiki, `member/snap/db` in it, or a copy of that. */
  readonly path: string;
  /** Where the log of that server is, when it was started with `--wal-dir`. */
  readonly walDirectory?: string;
  /** Up to which history is hashed. Default, and 0: the latest. */
  readonly revision?: number;
}

/**
 * The checksum that HashKV of a server with this data gives. After a crash the log may have later revisions than the database, which is
 * hashed as it is. If a snapshot ends with a SHA-256, that must be right.
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE`, `OFFLINE_CORRUPT`, `OFFLINE_REVISION`
 */
export async function hashKv(options: HashKvOptions): Promise<HashKvResult> {
  const { path, walDirectory } = options;
  // The database of Kontiki is a directory. It is hashed together with the rest of its member.
  const owner = await findOwner(path);
  if (owner !== undefined) return hashMember(owner, options);
  if (!(await isDirectory(path)) || (await hasDatabaseFiles(nodeFileSystem, path))) return hashFile(path, options);
  const directory = await findDataDirectory(path);
  if (directory.kind === 'kontiki') return hashMember(path, options);
  await refuseRunningEtcd(path, walDirectory);
  return hashFile(directory.database, options);
}

async function hashFile(path: string, options: HashKvOptions): Promise<HashKvResult> {
  await refuseLockedFile(path);
  const database = await openStoredDatabase(nodeFileSystem, path);
  const hash = async (): Promise<HashKvResult> => {
    const { scheduled = -1, finished = -1 } = readMarks(await database.read({}, 'check', SmallTables.read));
    const compactedRevision = Math.max(scheduled, finished);
    const scan = (phase: 'check' | 'hash') => database.history(options, phase);
    return hashHistory({ compactedRevision, scan }, options.revision ?? 0);
  };
  try {
    return await (database.hasChecksum ? whileVerifying(database, options, hash) : hash());
  } finally {
    await database.close();
  }
}

async function hashMember(path: string, options: HashKvOptions): Promise<HashKvResult> {
  return withStoppedMember('read', { ...options, dataDirectory: path }, async ({ backend }) => {
    const { scheduled = -1, finished = -1 } = readMarks(backend);
    return await hashHistory(
      {
        compactedRevision: Math.max(scheduled, finished),
        async *scan(phase) {
          const meter = new Meter(options, phase, backend.sizeInUseBytes());
          for await (const records of rowsOf(backend, HISTORY_TABLE)) {
            yield records;
            meter.add(records.reduce((sum, [, value]) => sum + value.length, 0));
          }
          meter.finish();
        },
      },
      options.revision ?? 0,
    );
  });
}
