/*
 * A database that commands read without its log: a file of etcd, or the directory of a Kontiki member, in its place or copied.
 */
import type { Records } from '@kontiki/mvcc';
import type { FileSystem, Logger } from '@kontiki/std';
import type { DatabaseContent } from '../etcd/small-tables.js';
import { dataDirPaths, isDirectory } from '../layout/data-dir.js';
import { listDatabases } from '../layout/database-dirs.js';
import { NAMES } from '../layout/names.js';
import type { CommandOptions, Phase } from '../progress.js';
import { DatabaseFile } from '../snapshot/database-file.js';
import { admitCommand, findNames, findOwner, isEtcdValid, refuseRunningMember } from './data-directory.js';
import { DatabaseDirectory } from './database-directory.js';

/** All methods throw OfflineError `OFFLINE_CORRUPT`. */
export interface StoredDatabase {
  /** Whether a SHA-256 follows the database. */
  readonly hasChecksum: boolean;
  verifyChecksum(options: CommandOptions, how?: { readonly inBackground: boolean }): Promise<void>;
  /** Verifies the structure of the whole database. */
  check(options: CommandOptions): Promise<void>;
  /** Runs `work` on the database and reports its reads as one phase. */
  read<T>(options: CommandOptions, phase: Phase, work: (content: DatabaseContent) => Promise<T>): Promise<T>;
  /** Rows of the `key` bucket, reported as one phase. */
  history(options: CommandOptions, phase: Phase, how?: { readonly reuseMemory: boolean }): AsyncIterable<Records>;
  close(): Promise<void>;
}

/** @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE`, `OFFLINE_CORRUPT` */
export async function openStoredDatabase(
  fileSystem: FileSystem,
  path: string,
  logger?: Logger,
): Promise<StoredDatabase> {
  const owner = await findOwner(path);
  if (owner !== undefined) {
    await refuseRunningMember(owner);
    await admitCommand(fileSystem, dataDirPaths(owner, undefined), 'read', logger);
  }
  const newest = await newestFor(fileSystem, path);
  if (await isDirectory(fileSystem, newest)) return DatabaseDirectory.open(fileSystem, newest);
  return DatabaseFile.open(fileSystem, path);
}

/** `snap/db` stands for the database of a member, whose name depends on the format, and changes with a snapshot of the leader. */
async function newestFor(fileSystem: FileSystem, path: string): Promise<string> {
  const [, snap, name] = /^((?:.*[\\/])?snap)[\\/]+(db|kontiki-db)[\\/]*$/.exec(path) ?? [];
  if (snap === undefined || !(await isDirectory(fileSystem, snap))) return path;
  const names = name === NAMES.database ? NAMES : await findNames(fileSystem, { snap, wal: `${snap}/../wal` });
  if (name !== NAMES.database && (await isEtcdValid(fileSystem, snap))) return path;
  return (await listDatabases(fileSystem, snap, names)).at(-1)!.path;
}
